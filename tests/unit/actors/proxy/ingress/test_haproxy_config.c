// From the plan to HAProxy's files. The lab test_ingress.sh shows what HAProxy does with them.
#include "actors/proxy/ingress/haproxy_config.h"
#include "tests/support/leaks.h"

static const char *id_of(void *arg, const char *key) { return key + strlen("d/"); }
static const haproxy_host_t host = {"/run/i", 2, false, id_of};

Test(haproxy_config, paths_are_hexadecimal_and_the_longest_is_first)
{
    arena_t arena = {0};
    ingress_route_t routes[] = {{"h", "", INGRESS_DEFAULT, "d_a_1"},
                                {"h", "/a", INGRESS_PREFIX, "d_b_1", true},
                                {"h", "/a", INGRESS_EXACT, NULL},
                                {"*.h", "", INGRESS_PREFIX, "d_a_1"},
                                {"", "/\n #\xff", INGRESS_PREFIX, "d_a_1"}};
    ingress_plan_t plan = {.routes = {routes, LENGTH_OF(routes)}};
    cr_expect_str_eq(haproxy_config_render(&arena, &host, &plan, &(haproxy_servers_t){0}).routes,
                     "|2F0A2023FF2F d_a_1\n"
                     "h|2F612F. refused\n"
                     "h|2F612F d_b_1+https\n"
                     "h| d_a_1\n"
                     "h!2F d_a_1\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_config, a_certificate_serves_only_its_hosts)
{
    arena_t arena = {0};
    ingress_certificate_t all[] = {{"a", "d/one"}, {"*.b", "d/one"}, {"c", "d/two"}, {"", "d/any"}};
    ingress_plan_t plan = {.certificates = {all, 3}};
    haproxy_servers_t none = {0};
    cr_expect_str_eq(haproxy_config_render(&arena, &host, &plan, &none).certificate_list,
                     "/run/i/self-signed.pem !*\n"
                     "/run/i/certificates/one.pem a *.b\n"
                     "/run/i/certificates/two.pem c\n");
    plan.certificates.len++;
    cr_expect(has_prefix(haproxy_config_render(&arena, &host, &plan, &none).certificate_list,
                         "/run/i/certificates/any.pem !*\n"));
    all[3] = (ingress_certificate_t){"shop.b", "d/two"};
    cr_expect_str_eq(haproxy_config_render(&arena, &host, &plan, &none).certificate_list,
                     "/run/i/self-signed.pem !*\n"
                     "/run/i/certificates/one.pem a\n"
                     "/run/i/certificates/one.pem *.b !shop.b\n"
                     "/run/i/certificates/two.pem c shop.b\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_config, certificates_that_take_turns_share_their_lines)
{
    arena_t arena = {0};
    ingress_certificate_t all[] = {{"*.a", "d/one"}, {"x.a", "d/two"}, {"*.b", "d/one"},
                                   {"x.b", "d/two"}, {"y.a", "d/one"}, {"z", "d/two"}};
    const ingress_plan_t plan = {.certificates = {all, LENGTH_OF(all)}};
    haproxy_servers_t none = {0};
    cr_expect_str_eq(haproxy_config_render(&arena, &host, &plan, &none).certificate_list,
                     "/run/i/self-signed.pem !*\n"
                     "/run/i/certificates/one.pem *.a !x.a !y.a *.b !x.b\n"
                     "/run/i/certificates/two.pem x.a x.b z\n"
                     "/run/i/certificates/one.pem y.a\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_config, servers_do_not_change_the_version)
{
    arena_t arena = {0};
    ingress_upstream_t backends[] = {{"d_a_1"}, {"d_b_1"}};
    haproxy_server_t server = {backends[1].name, "name", "10.0.0.1:80"};
    ingress_plan_t plan = {.backends = {backends, 2}};
    haproxy_servers_t none = {0}, one = {&server, 1};
    haproxy_files_t files = haproxy_config_render(&arena, &host, &plan, &one);
    cr_expect(
        has_suffix(files.config, "backend d_a_1\nbackend d_b_1\n  server name 10.0.0.1:80\n"));
    cr_expect_str_eq(haproxy_config_render(&arena, &host, &plan, &none).version, files.version);
    plan.backends.len--;
    cr_expect_str_neq(haproxy_config_render(&arena, &host, &plan, &none).version, files.version);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_config, fewer_old_processes_stay_with_a_large_configuration)
{
    arena_t arena = {0};
    ingress_plan_t plan = {0};
    cr_expect_eq(
        haproxy_config_render(&arena, &host, &plan, &(haproxy_servers_t){0}).old_processes_max, 8);
    haproxy_servers_t many = {.at = ARENA_ARRAY(&arena, haproxy_server_t, 50000), .len = 50000};
    cr_expect_eq(haproxy_config_render(&arena, &host, &plan, &many).old_processes_max, 2);
    many.at[0].tls_cost = 50000;
    cr_expect_eq(haproxy_config_render(&arena, &host, &plan, &many).old_processes_max, 1);
    arena_done(&arena);
}
