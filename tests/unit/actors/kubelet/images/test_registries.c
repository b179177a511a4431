// The mistakes in registries.yaml that are reported, and what containerd gets from a valid file.
#include "actors/kubelet/images/registries.h"
#include "support/leaks.h"

Test(registries, a_mistake_is_reported_with_its_line)
{
    static const char *const rows[][2] = {
        {"mirrors: [a]", "r.yaml:1: mirrors: must be a map"},
        {"mirrors: {a: {endpoint: b}}", "r.yaml:1: endpoint: must be a list"},
        {"mirrors:\n  a:\n    endpoint:\n    - ftp://b", "r.yaml:4: an endpoint must be a URL"},
        {"configs: {a: {auth: {password: [b]}}}", "r.yaml:1: password: must be one value"},
        {"configs: {'*': {auth: {password: b}}}", "r.yaml:1: auth: credentials need a host"},
        {"configs: {a: {tls: {ca_file: ca.crt}}}", "r.yaml:1: ca_file: must be an absolute path"},
        {"configs: {a: {tls: {key_file: /k}}}", "r.yaml:1: tls: cert_file and key_file"},
        {"configs: {a: {tls: {insecure_skip_verify: 3}}}", "r.yaml:1: insecure_skip_verify: "},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena CLEANUP(arena_done) = {0};
        registries_t r;
        why_t why;
        cr_assert_neq(registries_parse(&arena, "r.yaml", rows[i][0], &r, &why), ERR_OK, "%zu", i);
        cr_expect(has_prefix(why.text, rows[i][1]), "%s", why.text);
    }
    ASSERT_NO_LEAKS();
}

#define LOCAL                                                                 \
    "[host.\"http://127.0.0.1:7\"]\ncapabilities = [\"pull\", \"resolve\"]\n" \
    "[host.\"http://127.0.0.1:7\".header]\nAuthorization = \"Bearer x\"\n"
#define MIRROR "capabilities = [\"pull\", \"resolve\"]\noverride_path = true\n"

Test(registries, a_file_of_k3s_becomes_the_configuration_of_containerd)
{
    static const char file[] = "mirrors:\n"
                               "  docker.io:\n"
                               "    endpoint: [m.test, 'https://m.test/', 'http://n.test/v2/hub']\n"
                               "  empty.test:\n"
                               "configs:\n"
                               "  docker.io: {auth: {username: me, password: 0123}}\n"
                               "  m.test: {tls: {cert_file: /c, key_file: /k}}\n"
                               "  n.test: {auth: {identity_token: t}}\n"
                               "  '*': {tls: {insecure_skip_verify: true}}\n"
                               "proxy: {https: 'http://p:3128'}\n";
    arena_t arena = {0};
    registries_t r;
    why_t why;
    const registries_local_t local = {.port = 7, .authorization = "Bearer x"};
    text_t hub = {.arena = &arena}, others = hub;
    cr_assert_eq(registries_parse(&arena, "r.yaml", file, &r, &why), ERR_OK, "%s", why.text);
    const char **names = registries_names(&arena, &r);
    cr_expect(streq(names[1], "docker.io") && streq(names[3], "m.test") && !names[5]);
    registries_hosts(&r, "docker.io", &local, &hub);
    cr_expect_str_eq(hub.at,
                     "skip_verify = true\n" LOCAL "[host.\"https://m.test/v2\"]\n" MIRROR
                     "client = [[\"/c\",\"/k\"]]\n[host.\"http://n.test/v2/hub\"]\n" MIRROR);
    registries_hosts(&r, names[0], &local, &others);
    cr_expect_str_eq(others.at, "skip_verify = true\n" LOCAL);
    text_reset(&others);
    registries_hosts(&r, names[0], NULL, &others);
    cr_expect_str_eq(others.at, "skip_verify = true\n[host]\n");
    const Cri__AuthConfig *mirror = registries_login(&arena, &r, "docker.io", 0);
    const Cri__AuthConfig *own = registries_login(&arena, &r, "docker.io", 1);
    cr_expect(streq(mirror->server_address, "https://n.test") &&
              streq(mirror->identity_token, "t"));
    cr_expect_str_eq(own->server_address, "https://registry-1.docker.io");
    cr_expect(streq(own->username, "me") && streq(own->password, "0123"));
    cr_expect_null(registries_login(&arena, &r, "docker.io", 2));
    cr_expect_null(registries_login(&arena, &r, "quay.io", 0));
    const char **all =
        registries_environment(&arena, &r, (const char *[]){"no_proxy=a", "A=b", NULL});
    cr_expect(streq(all[0], "A=b") && streq(all[1], "HTTPS_PROXY=http://p:3128") && !all[2]);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(registries, parts_without_an_effect_give_notes)
{
    static const char *const rows[][2] = {
        {"auths: {a: {username: b}}", "r.yaml:1: auths: this key has no effect"},
        {"configs:\n  a: {auth: {email: b}}", "r.yaml:2: email: this key has no effect"},
        {"configs:\n  https://a.test: {}", "r.yaml:2: https://a.test: this key has no effect"},
        {"configs: {}\nauths: {}", ""},
        {"configs: {a: {tls: {insecure_skip_verify: null}}}", ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena CLEANUP(arena_done) = {0};
        registries_t r;
        cr_assert_eq(registries_parse(&arena, "r.yaml", rows[i][0], &r, NULL), ERR_OK, "%zu", i);
        cr_expect(*rows[i][1] ? has_prefix(or_empty(r.notes), rows[i][1]) : !r.notes, "%zu", i);
    }
}

Test(registries, a_part_that_would_choose_another_image_is_refused_if_it_has_no_effect)
{
    static const char *const rows[][2] = {
        {"mirrors: {a: {rewrite: {'^x/(.*)': y/$1}}}", "r.yaml:1: rewrite: containerd cannot"},
        {"mirrors: {a: {rewrites: {}}}", "r.yaml:1: rewrites: this key has no effect"},
        {"mirror: {}", "r.yaml:1: mirror: this key has no effect"},
        {"mirrors:\n  https://a.test: {}", "r.yaml:2: https://a.test: this key has no effect"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena CLEANUP(arena_done) = {};
        registries_t r;
        why_t why = {};
        cr_expect_eq(registries_parse(&arena, "r.yaml", rows[i][0], &r, &why), ERR_INVALID);
        cr_expect(has_prefix(why.text, rows[i][1]), "%s", why.text);
    }
}

Test(registries, only_a_host_becomes_the_name_of_a_folder)
{
    arena_t arena CLEANUP(arena_done) = {0};
    registries_t r;
    cr_assert_eq(registries_parse(&arena, "r.yaml", "configs: {..: {}, a/b: {}, 'https://c/': {}}",
                                  &r, NULL),
                 ERR_OK);
    cr_expect_null(registries_names(&arena, &r)[1]);
}

Test(registries, anchors_other_patterns_and_loopback_are_read_as_in_k3s)
{
    arena_t arena CLEANUP(arena_done) = {0};
    text_t hosts = {.arena = &arena};
    registries_t r;
    cr_assert_eq(
        registries_parse(&arena, "r.yaml",
                         "mirrors:\n  a: &m {endpoint: ['localhost:5000', 127.0.0.1.test]}\n"
                         "  b: {<<: *m, rewrite: {'(^.+$)': 'hub/${1}'}}\n  c: *m",
                         &r, NULL),
        ERR_OK);
    registries_hosts(&r, "b", NULL, &hosts);
    const char *secure = strstr(hosts.at, "https://localhost:5000/v2/hub");
    cr_expect(secure && strstr(secure, "http://localhost:5000/v2/hub"), "%s", hosts.at);
    cr_expect_null(strstr(hosts.at, "http://127"), "%s", hosts.at);
    registries_hosts(&r, "c", NULL, &hosts);
    cr_expect(strstr(hosts.at, "https://localhost:5000/v2\""), "%s", hosts.at);
    cr_expect_neq(registries_parse(&arena, "r.yaml", "mirrors: &m {a: *m}", &r, NULL), ERR_OK);
}
