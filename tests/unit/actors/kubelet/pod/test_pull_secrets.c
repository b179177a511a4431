// Credentials of image pull secrets fit the images that they fit in Kubernetes.
#include "actors/kubelet/pod/pull_secrets.h"
#include "support/leaks.h"

static Core__Secret secret_of(arena_t *arena, const char *type, const char *key, const char *json) {
    Core__Secret s = {.base.descriptor = &core__secret__descriptor, .type = type};
    s.data = ARENA_ARRAY(arena, Core__Secret__DataEntry *, 1);
    s.data[s.n_data++] = ARENA_NEW(arena, Core__Secret__DataEntry);
    s.data[0]->key = key;
    s.data[0]->value = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    return s;
}

// The users of all credentials that fit, in their order.
static const char *users(arena_t *arena, const char *names, const char *image) {
    text_t json = {.arena = arena};
    text_add(&json, "{\"auths\": {");
    char *rest = arena_strdup(arena, names);
    for (const char *name, *comma = ""; (name = strsep(&rest, " ")); comma = ",")
        text_addf(&json, "%s\"%s\": {\"username\": \"%s\", \"password\": \"p\"}", comma, name,
                  name);
    text_add(&json, "}}");
    Core__Secret secret =
        secret_of(arena, "kubernetes.io/dockerconfigjson", ".dockerconfigjson", text_str(&json));
    const Core__Secret *all[] = {&secret};
    pull_credential_t *found;
    size_t len = pull_credentials(arena, all, 1, image, &found);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? " " : "", found[i].auth.username);
    return text_str(&out);
}

Test(pull_secrets, fit_as_in_kubernetes)
{
    struct {
        const char *names, *image, *users;
    } table[] = {
        {"a.io", "a.io/x:1", "a.io"},
        {"a.io", "b.io/x", ""},
        {"https://a.io/v1/", "a.io/x", "https://a.io/v1/"},
        {"a.io:5000", "a.io/x", ""},
        {"a.io:5000", "a.io:5000/x@sha256:00", "a.io:5000"},
        {"a.io a.io/team", "a.io/team/x", "a.io/team a.io"},
        {"a.io a.io/team", "a.io/other/x", "a.io"},
        {"*.a.io", "eu.a.io/x", "*.a.io"},
        {"*.a.io", "a.io/x", ""},
        {"*.a.io", "x.eu.a.io/x", ""},
        {"https://index.docker.io/v1/", "nginx", "https://index.docker.io/v1/"},
        {"https://index.docker.io/v1/", "me/app:2", "https://index.docker.io/v1/"},
        {"https://index.docker.io/v1/", "a.io/nginx", ""},
        {"docker.io", "nginx", "docker.io"},
        {"docker.io/library index.docker.io", "nginx", "docker.io/library"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(table); i++)
        cr_expect_str_eq(users(&arena, table[i].names, table[i].image), table[i].users, "%s for %s",
                         table[i].names, table[i].image);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pull_secrets, are_read_in_both_formats)
{
    arena_t arena = {0};
    pull_credential_t *found;
    Core__Secret old = secret_of(&arena, "kubernetes.io/dockercfg", ".dockercfg",
                                 "{\"a.io\": {\"auth\": \"dXNlcjpwYTpzcw==\"}, "
                                 "\"b.io\": {\"auth\": \"dXNlcjpwYTpzcw\"}, "
                                 "\"c.io\": {\"auth\": \"bm9jb2xvbg==\"}}");
    Core__Secret broken =
        secret_of(&arena, "kubernetes.io/dockerconfigjson", ".dockerconfigjson", "{\"auths\":");
    Core__Secret other = secret_of(&arena, "Opaque", ".dockercfg", "{\"a.io\": {}}");
    const Core__Secret *all[] = {&broken, &other, &old};
    for (const char *const *image = (const char *const[]){"a.io/x", "b.io/x", NULL}; *image;
         image++) {
        cr_assert_eq(pull_credentials(&arena, all, 3, *image, &found), 1, "%s", *image);
        cr_expect_str_eq(found->auth.username, "user");
        cr_expect_str_eq(found->auth.password, "pa:ss", "only the first colon divides");
    }
    cr_expect_eq(pull_credentials(&arena, all, 3, "c.io/x", &found), 0);
    cr_expect_eq(pull_credentials(&arena, all, 3, "no name", &found), 0);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pull_secrets, a_refusal_is_an_answer_of_the_registry)
{
    static const char *const answers[] = {
        "pulling from host r.example failed with status code [manifests 1]: 401 Unauthorized",
        "unexpected status from HEAD request to https://r.example/v2/a/manifests/1: 403 Forbidden",
        "pull access denied, repository does not exist or may require authorization",
        "failed to authorize: failed to fetch anonymous token: failed to do request: EOF",
        "r.example/a:1: not found",
    };
    for (size_t i = 0; i < LENGTH_OF(answers); i++)
        cr_expect_eq(pull_failure_of(ERR_INTERNAL, answers[i]), PULL_OTHER, "%s", answers[i]);
    cr_expect_eq(pull_failure_of(ERR_NOT_FOUND, "r.example/a:1: not found"), PULL_UNKNOWN_NAME);
    cr_expect_eq(pull_failure_of(ERR_INTERNAL, "failed to do request: dial tcp: no such host"),
                 PULL_NO_ANSWER);
    cr_expect_eq(pull_failure_of(ERR_TIMEOUT, "failed to do request: dial tcp: i/o timeout"),
                 PULL_NO_ANSWER);
}

Test(pull_secrets, a_download_that_fails_or_takes_too_long_had_a_registry)
{
    cr_expect_eq(pull_failure_of(ERR_NOT_FOUND,
                                 "failed to copy: httpReadSeeker: failed open: content at "
                                 "http://127.0.0.1:40627/v2/a/manifests/sha256:54 not found"),
                 PULL_OTHER);
    cr_expect_eq(pull_failure_of(ERR_INTERNAL, "failed to copy: failed to do request: EOF"),
                 PULL_OTHER);
    cr_expect_eq(pull_failure_of(ERR_TIMEOUT, "context deadline exceeded"), PULL_OTHER);
}

static size_t count_for(arena_t *arena, const char *json, size_t times, const char *image) {
    const Core__Secret secret = secret_of(arena, "kubernetes.io/dockercfg", ".dockercfg", json);
    const Core__Secret **all = ARENA_ARRAY(arena, const Core__Secret *, times);
    pull_credential_t *found;
    for (size_t i = 0; i < times; i++) all[i] = &secret;
    return pull_credentials(arena, all, times, image, &found);
}

Test(pull_secrets, sizes_are_limited)
{
    arena_t arena = {0};
    const char *json = "{\"*.io\": {}}", *large = arena_printf(&arena, "%-1000000s", json);
    cr_expect_eq(count_for(&arena, json, 100, "a.io/x"), 64);
    cr_expect_eq(count_for(&arena, large, 10, "a.io/x"), 4);
    cr_expect_eq(count_for(&arena, json, 1, arena_printf(&arena, "%063d.io/x", 0)), 1);
    cr_expect_eq(count_for(&arena, json, 1, arena_printf(&arena, "%064d.io/x", 0)), 0);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
