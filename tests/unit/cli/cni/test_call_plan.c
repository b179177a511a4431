// Which calls of CNI plugins go to the standard programs, and the order of addresses.
#include "cli/cni/call_plan.h"
#include "support/leaks.h"

#define OWN(more) "{'name':'troupe'" more "}"
#define BRIDGE_WITH(more, ranges)                                                                 \
    OWN(more ",'bridge':'b','mtu':1400,'isGateway':true,'hairpinMode':true,'ipam':{'type':'host-" \
             "local','dataDir':'/d','routes':[{'dst':'0.0.0.0/0'}],'ranges':[" ranges "]}")
#define BRIDGE(ranges) BRIDGE_WITH("", ranges)
#define V4             "[{'subnet':'10.244.1.0/24'}]"
#define ASKS(what)     OWN(",'prevResult':{},'runtimeConfig':{" what "}")

Test(call_plan, only_plain_pods_of_troupes_network_avoid_the_standard_plugins)
{
    static const struct {
        const char *plugin, *command, *config;
        cni_call_t call;
    } rows[] = {
        {"bridge", "DEL", BRIDGE(V4), CNI_CALL_STANDARD},
        {"bridge", "CHECK", BRIDGE(V4), CNI_CALL_STANDARD},
        {"bridge", "ADD", BRIDGE(V4 ",[{'subnet':'fd00::/64'}]"), CNI_CALL_STANDARD},
        {"bridge", "ADD", BRIDGE("[{'subnet':'fd00::/64'}]"), CNI_CALL_STANDARD},
        {"bridge", "ADD", BRIDGE("[{'subnet':'10.0.0.0/24','rangeEnd':'10.0.0.9'}]"),
         CNI_CALL_STANDARD},
        {"bridge", "ADD", BRIDGE_WITH(",'ipMasq':true", V4), CNI_CALL_STANDARD},
        {"bridge", "ADD", BRIDGE_WITH(",'vlan':7", V4), CNI_CALL_STANDARD},
        {"portmap", "ADD", ASKS("'portMappings':[{}]"), CNI_CALL_STANDARD},
        {"portmap", "DEL", ASKS("'portMappings':[{}]"), CNI_CALL_STANDARD},
        {"portmap", "ADD", ASKS("'portMappings':[]"), CNI_CALL_PASS},
        {"portmap", "ADD", ASKS("'portMappings':null"), CNI_CALL_PASS},
        {"portmap", "DEL", ASKS(""), CNI_CALL_EMPTY},
        {"portmap", "ADD", "{'name':'flannel','prevResult':{}}", CNI_CALL_STANDARD},
        {"bandwidth", "ADD", ASKS("'bandwidth':{'ingressRate':1}"), CNI_CALL_STANDARD},
        {"bandwidth", "ADD", ASKS(""), CNI_CALL_PASS},
        {"bridge", "ADD", BRIDGE(V4), CNI_CALL_CONNECT},
    };
    arena_t arena = {0};
    cni_network_t network = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        char *json = arena_strdup(&arena, rows[i].config);
        node_t *config;
        for (char *c = json; (c = strchr(c, '\''));) *c = '"';
        cr_assert_eq(node_parse_json(&arena, json, strlen(json), SIZE_MAX, &config, NULL), ERR_OK);
        cr_expect_eq(cni_call_plan(&arena, rows[i].plugin, rows[i].command, config, &network),
                     rows[i].call, "row %zu", i);
    }
    cr_expect_str_eq(network.leases, "/d/troupe");
    cr_expect_eq(network.mtu, 1400);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(call_plan, addresses_go_round_without_gateway_and_broadcast)
{
    static const char *const rows[][2] = {{"", "10.0.1.2"},         {"10.0.1.2", "10.0.1.3"},
                                          {"10.0.1.5", "10.0.1.6"}, {"10.0.1.6", "10.0.1.2"},
                                          {"10.0.1.0", "10.0.1.2"}, {"10.0.2.4", "10.0.1.2"}};
    cidr_t range;
    cr_assert(cidr_parse("10.0.1.0/29", &range));
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(ip_compare(cni_next_address(range, ip_parse(rows[i][0])),
                                ip_parse(rows[i][1])),
                     0, "after %s", rows[i][0]);
}
