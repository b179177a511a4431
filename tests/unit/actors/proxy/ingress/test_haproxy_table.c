// The Gateways in HAProxy's files. The lab test_gateway_api.sh shows what HAProxy does with them.
#include "actors/proxy/ingress/haproxy_config.h"
#include "actors/proxy/ingress/haproxy_table.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define WEB CLASS GATEWAY("g", LISTENER("a", ""), "") ROUTE("d", "r", "rules: [{" TO(80) "}]")

static haproxy_files_t render(arena_t *arena, const char *yaml, const haproxy_host_t *host) {
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t gateways = rig_plan(arena, yaml);
    CLEANUP(ingress_plan_done) ingress_plan_t plan = {0};
    gateway_api_plan_merge(&gateways, &plan);
    return haproxy_config_render(arena, host, &plan, &(haproxy_servers_t){0});
}

Test(haproxy_table, only_a_new_backend_changes_the_configuration)
{
    arena_t arena = {0};
    const haproxy_host_t host = {.folder = "/run/i"};
    const haproxy_files_t one = render(&arena, WEB, &host);
    const haproxy_files_t two =
        render(&arena,
               WEB ROUTE("d", "s",
                         "hostnames: [x], rules: [{" TO(80) ", timeouts: {request: 1s}}]"),
               &host);
    cr_expect_str_eq(one.config, two.config);
    cr_expect_str_neq(one.table, two.table);
    cr_expect_str_neq(one.version,
                      render(&arena, WEB ROUTE("d", "s", "hostnames: [x], rules: [{" TO(81) "}]"),
                             &host)
                          .version);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_table, only_the_usable_ports_of_listeners_are_bound)
{
    arena_t arena = {0};
    haproxy_host_t host = {.folder = "/run/i"};
    const char *config = render(&arena, WEB, &host).config;
    cr_expect(strstr(config, "bind 0.0.0.0:80\n") && !strstr(config, "bind 0.0.0.0:443"));
    imap_put(&host.closed_ports, 80, &host);
    cr_expect_null(strstr(render(&arena, WEB, &host).config, "bind 0.0.0.0"));
    imap_done(&host.closed_ports);
    arena_done(&arena);
}

static const char *same_id(void *arg, const char *key) { return "id"; }
static const char *odd_names(void *arg, const char *key) { return "a.b *.c [x] !d\n/e  "; }

#define SECURE(references)                                                                    \
    CLASS GATEWAY("g",                                                                        \
                  "{name: a, port: 443, protocol: HTTPS, tls: {certificateRefs: [" references \
                  "]}}",                                                                      \
                  "")

Test(haproxy_table, a_listener_loads_only_the_names_that_choose_a_certificate)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const haproxy_host_t host = {.folder = "/i",
                                 .certificate_id = same_id,
                                 .certificate_names = odd_names};
    const haproxy_files_t one = render(&arena, SECURE("{name: good}"), &host);
    cr_expect_str_eq(one.hashed->text, "/i/certificates/id.pem !*\n");
    cr_expect(strstr(one.config, one.hashed->name) && !strstr(one.config, " crt "));
    cr_expect_str_eq(render(&arena, SECURE("{name: good}, {name: good}"), &host).hashed->text,
                     "/i/certificates/id.pem a.b *.c\n/i/certificates/id.pem a.b *.c\n");
}

Test(haproxy_table, rows_are_deleted_after_all_others_are_in_place)
{
    arena_t arena = {0};
    cr_expect_str_eq(haproxy_table_compare(&arena, "0x1 a 1\n0x2 b 1\n0x3 c 1\n\nName: HAProxy\n",
                                           "a 1\nb 2\nd 1\n", "/m")
                         .commands,
                     "set map /m b 2;add map /m d 1;");
    cr_expect_str_eq(haproxy_table_compare(&arena, "0x1 a 1\n0x3 c 1\n", "a 1\n", "/m").commands,
                     "del map /m c ;");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_table, a_long_row_arrives_in_parts_before_its_key)
{
    arena_t arena = {0};
    text_t value = {.arena = &arena};
    for (int i = 0; i < 4000; i++) text_addf(&value, "%d,", i);
    gateway_api_row_t row = {.key = "key", .value = value.at};
    const gateway_api_plan_t gateways = {.rows = {.at = &row, .len = 1}};
    const char *table = haproxy_table_render(&arena, &(ingress_plan_t){.gateways = &gateways});
    cr_expect(*table == '&' && strstr(table, "\nkey 0,1,2,"));
    const char *commands = haproxy_table_compare(&arena, "", table, "/m").commands;
    cr_expect(*commands && strlen(commands) < HAPROXY_COMMANDS_MAX_BYTES + 100 &&
              !strstr(commands, " key "));
    arena_done(&arena);
}
