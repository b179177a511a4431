// From endpoints to servers, and from HAProxy's state to commands.
#include "actors/proxy/ingress/haproxy_servers.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define AT(i, ip) "endpoints[" #i "].addresses[0]=" ip ";"
#define LEAVING(i)                                                                         \
    "endpoints[" #i "].conditions.ready=false; endpoints[" #i "].conditions.serving=true;" \
    "endpoints[" #i "].conditions.terminating=true;"

// The slice is given twice, as while endpoints move.
static void expect_servers(ingress_protocol_t protocol, const char *service_text,
                           const char *slice_text, const char *wanted) {
    arena_t arena = {0};
    const Core__Service *service =
        build(&arena, &core__service__descriptor,
              arena_printf(&arena, "spec.ports[0].port=80;%s", service_text));
    const Discovery__EndpointSlice *slice =
        build(&arena, &discovery__endpoint_slice__descriptor,
              arena_printf(&arena, "ports[0].port=8;%s", slice_text));
    haproxy_servers_t servers = {0};
    haproxy_servers_add(&arena, &servers,
                        &(ingress_upstream_t){"b", "", service, service->spec->ports[0], protocol},
                        (const Discovery__EndpointSlice *[]){slice, slice}, 2);
    text_t names = {.arena = &arena};
    for (size_t i = 0; i < servers.len; i++) text_addf(&names, "%s ", servers.at[i].name);
    cr_expect_str_eq(text_str(&names), wanted);
    vec_done(&servers);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define expect_names(...) expect_servers(INGRESS_PROTOCOL_HTTP, __VA_ARGS__)

Test(haproxy_servers, terminating_endpoints_serve_only_when_none_is_ready)
{
    expect_names("", AT(0, "10.0.0.2") AT(1, "10.0.0.1") AT(2, "10.0.0.3") LEAVING(2),
                 "10.0.0.1:8 10.0.0.2:8 ");
    expect_names("",
                 AT(0, "10.0.0.3") LEAVING(0)
                     AT(1, "10.0.0.4") "endpoints[1].conditions.ready=false",
                 "10.0.0.3:8 ");
}

Test(haproxy_servers, only_addresses_of_the_port_and_the_first_family_count)
{
    expect_names("", AT(0, "example.com backup") AT(1, "fd00::1"), "fd00::1:8 ");
    expect_names("spec.ports[0].name=other", AT(0, "10.0.0.1"), "");
    expect_names("spec.selector[a]=b; spec.ipFamilies[0]=IPv4",
                 "addressType=IPv6;" AT(0, "fd00::1"), "");
}

Test(haproxy_servers, another_protocol_is_another_server)
{
    expect_servers(INGRESS_PROTOCOL_H2C, "", AT(0, "10.0.0.1"), "10.0.0.1:8-h2c ");
    expect_servers(INGRESS_PROTOCOL_TLS, "", AT(0, "10.0.0.1"), "10.0.0.1:8-tls ");
    expect_servers(INGRESS_PROTOCOL_BY_PORT, "", AT(0, "10.0.0.1"), "10.0.0.1:8 ");
    expect_servers(INGRESS_PROTOCOL_BY_PORT, "", "ports[0].port=9443;" AT(0, "10.0.0.1"),
                   "10.0.0.1:9443-tls ");
}

#define HEAD                                                                                      \
    "New server registered.\n\nName: HAProxy\nPid: 7\ndescription: v1\n\n# name\nb\nold\n\n1\n# " \
    "be_id be_name\n"
#define ROW(backend, server, admin, age) \
    "3 " backend " 1 " server " 10.0.0.1 2 " #admin " 1 1 " #age " 1 0\n"

static ingress_upstream_t backends[] = {{"b"}, {"later"}};
static const ingress_plan_t plan = {.backends = {backends, 2}};

Test(haproxy_servers, new_servers_are_enabled_before_old_ones_are_disabled)
{
    arena_t arena = {0};
    haproxy_server_t wanted[] = {
        {"b", "kept", "k"}, {"b", "new", "n"}, {"b", "back", "b"}, {"later", "l", "l"}};
    const char *answer =
        HEAD ROW("b", "gone", 0, 99) ROW("b", "kept", 0, 99) ROW("b", "back", 1, 99)
            ROW("b", "draining", 1, 5) ROW("b", "drained", 1, 60) ROW("old", "o", 0, 1) "\n";
    haproxy_difference_t d =
        haproxy_servers_compare(&arena, answer, &plan, &(haproxy_servers_t){wanted, 4});
    cr_expect_eq(d.pid, 7);
    cr_expect_str_eq(d.version, "v1");
    cr_expect_str_eq(
        d.commands,
        "add server b/new n;enable server b/new;enable server b/back;disable server b/gone;");
    cr_expect_str_eq(d.deletions, "del server b/drained;");
    cr_expect_eq(d.changes_len, 3);
    cr_expect_eq(haproxy_servers_compare(&arena, HEAD "3 b", &plan, &(haproxy_servers_t){0}).pid, 0,
                 "it is cut");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(haproxy_servers, many_commands_are_sent_in_parts)
{
    arena_t arena = {0};
    haproxy_servers_t servers = {0};
    for (int i = 0; i < 2000; i++)
        vec_push(&servers, ((haproxy_server_t){"b", arena_printf(&arena, "s%d", i), "a"}));
    const char *commands =
        haproxy_servers_compare(&arena, HEAD ROW("b", "gone", 0, 1) "\n", &plan, &servers).commands;
    cr_expect_lt(strlen(commands), HAPROXY_COMMANDS_MAX_BYTES + 100);
    cr_expect_null(strstr(commands, "disable"));
    vec_done(&servers);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static haproxy_slices_t same_slice(void *slice, const char *service_key) {
    return (haproxy_slices_t){slice, 1};
}

Test(haproxy_servers, the_namespace_beyond_its_share_loses_backends)
{
    enum { ENDPOINTS = 100, BACKENDS = 501 };
    arena_t arena = {0};
    text_t text = {.arena = &arena};
    for (int i = 0; i < ENDPOINTS; i++)
        text_addf(&text, "endpoints[%d].addresses[0]=10.0.0.%d;", i, i + 1);
    const Discovery__EndpointSlice *slice =
        build(&arena, &discovery__endpoint_slice__descriptor,
              arena_printf(&arena, "%s ports[0].port=8", text.at));
    ingress_upstream_t all[BACKENDS];
    for (int i = 0; i < BACKENDS; i++) {
        const Core__Service *service =
            build(&arena, &core__service__descriptor,
                  i + 1 < BACKENDS ? "metadata.namespace=loud; spec.ports[0].port=80"
                                   : "metadata.namespace=quiet; spec.ports[0].port=80");
        const char *name = arena_printf(&arena, "%d", i);
        all[i] = (ingress_upstream_t){name, name, service, service->spec->ports[0]};
    }
    map_t losers = {0};
    haproxy_servers_t servers =
        haproxy_servers_of(&arena, &(ingress_plan_t){.backends = {all, BACKENDS}}, same_slice,
                           &slice, &losers);
    cr_assert_eq(servers.len, haproxy_servers_limit.max);
    cr_expect_str_eq(servers.at[servers.len - 1].backend, "500");
    cr_expect(map_len(&losers) == 1 && map_get(&losers, "499"));
    for (int i = 0; i < BACKENDS; i++) all[i].protocol = INGRESS_PROTOCOL_TLS;
    vec_done(&servers);
    servers = haproxy_servers_of(&arena, &(ingress_plan_t){.backends = {all, BACKENDS}}, same_slice,
                                 &slice, NULL);
    cr_expect_eq(servers.len, haproxy_servers_limit.max / 5);
    for (int i = 0; i < BACKENDS; i++) all[i].authority_len = 160;
    vec_done(&servers);
    servers = haproxy_servers_of(&arena, &(ingress_plan_t){.backends = {all, BACKENDS}}, same_slice,
                                 &slice, NULL);
    cr_expect_eq(servers.len, haproxy_servers_limit.max / 25);
    map_done(&losers);
    vec_done(&servers);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
