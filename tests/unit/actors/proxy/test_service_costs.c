// The costs of a Service cover what both modes make of it.
#include "actors/proxy/nftables/nft_elements.h"
#include "actors/proxy/service_costs.h"
#include "actors/proxy/view.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define TWO_PORTS                                                             \
    "spec.clusterIP=10.96.0.9; spec.ports[0].port=80; spec.ports[0].name=a; " \
    "spec.ports[1].port=81; spec.ports[1].name=b;"
#define EXTERNAL "spec.externalIPs[0]=192.0.2.1; spec.externalIPs[1]=192.0.2.2;"
#define BALANCER "spec.type=LoadBalancer; status.loadBalancer.ingress[0].ip=192.0.2.3;"
#define STICKY \
    "spec.sessionAffinity=ClientIP; spec.ports[0].nodePort=30000; spec.ports[1].nodePort=30001;"

static arena_t arena;
static void finish(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(service_costs, .fini = finish);

static const Core__Service *service_of(const char *namespace_name, const char *name,
                                       const char *fields) {
    return build(&arena, &core__service__descriptor,
                 arena_printf(&arena, "metadata.namespace=%s; metadata.name=%s; " TWO_PORTS "%s",
                              namespace_name, name, fields));
}

// Has three endpoints on the node n1.
static const Discovery__EndpointSlice *slice_of(const char *family) {
    text_t text = {.arena = &arena};
    text_addf(
        &text,
        "metadata.namespace=d; metadata.labels[kubernetes.io/service-name]=web; addressType=%s;"
        "ports[0].name=a; ports[0].port=1; ports[1].name=b; ports[1].port=2",
        family);
    for (int i = 0; i < 3; i++)
        text_addf(&text, "; endpoints[%d].addresses[0]=10.0.0.%d; endpoints[%d].nodeName=n1", i,
                  i + 1, i);
    return build(&arena, &discovery__endpoint_slice__descriptor, text_str(&text));
}

Test(service_costs, sizes_are_multiplied)
{
    static const char *const rows[][2] = {
        {"", "2 6 0 0 0 0 "},
        {EXTERNAL, "2 6 4 12 0 0 "},
        {BALANCER "spec.loadBalancerSourceRanges[0]=::/1; spec.loadBalancerSourceRanges[1]=::/2",
         "2 6 6 6 50 0 "},
        {BALANCER
         "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]=a,b",
         "2 6 6 6 50 0 "},
        {EXTERNAL "spec.clusterIP=None", "0 0 0 0 0 0 "},
    };
    const Discovery__EndpointSlice *slices[] = {slice_of("IPv4"), slice_of("IPv6")};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        share_item_t item =
            service_costs_of(&arena, service_of("d", "web", rows[i][0]), slices, 2, true);
        text_t costs = {.arena = &arena};
        for (size_t k = 0; k < SERVICE_COSTS; k++)
            text_addf(&costs, "%llu ", (unsigned long long)item.costs[k]);
        cr_expect_str_eq(text_str(&costs), rows[i][1], "row %zu: %s", i, text_str(&costs));
    }
}

Test(service_costs, the_weight_for_iptables_has_chains_and_external_addresses)
{
    const Discovery__EndpointSlice *slice = slice_of("IPv4");
    cr_expect_eq(service_costs_weigh(&arena, service_of("d", "web", ""), &slice, 1), 2 + 6);
    cr_expect_eq(service_costs_weigh(&arena, service_of("d", "web", EXTERNAL), &slice, 1),
                 2 + 6 + 4);
}

Test(service_costs, the_rules_for_affinity_are_those_that_nft_gets)
{
    const Core__Service *service =
        service_of("d", "web", EXTERNAL BALANCER STICKY "spec.externalTrafficPolicy=Local");
    const Discovery__EndpointSlice *slice = slice_of("IPv4");
    proxy_view_t view;
    proxy_view(&(proxy_objects_t){.node = "n1",
                                  .services = &service,
                                  .services_len = 1,
                                  .slices = &slice,
                                  .slices_len = 1},
               &arena, &view);
    nft_elements_t out = {{&arena}, {&arena}, {&arena}, {&arena}};
    nft_elements(&view, &arena, &out);
    uint64_t rules = 0;
    for (const char *c = arena_printf(&arena, "%s%s", out.inside.at, out.outside.at); *c; c++)
        rules += *c == '\n';
    cr_expect_eq(service_costs_of(&arena, service, &slice, 1, true).costs[SERVICE_COST_NFT_RULES],
                 rules);
    cr_expect_eq(service_costs_of(&arena, service, &slice, 1, false).costs[SERVICE_COST_NFT_RULES],
                 0);
}

Test(service_costs, chains_count_only_with_iptables)
{
    const Core__Service *service = service_of("d", "web", "");
    for (int uses_nftables = 0; uses_nftables < 2; uses_nftables++) {
        share_item_t item = service_costs_of(&arena, service, NULL, 0, uses_nftables);
        cr_assert_gt(item.costs[SERVICE_COST_PORTS], 0);
        cr_expect_eq(item.costs[SERVICE_COST_IPTABLES_CHAINS],
                     uses_nftables ? 0 : item.costs[SERVICE_COST_PORTS]);
    }
}

Test(service_costs, an_endpoint_with_affinity_counts_for_twenty_chains)
{
    const Discovery__EndpointSlice *slice = slice_of("IPv4");
    share_item_t item = service_costs_of(&arena, service_of("d", "web", STICKY), &slice, 1, false);
    cr_assert_gt(item.costs[SERVICE_COST_ENDPOINTS], 0);
    cr_expect_eq(item.costs[SERVICE_COST_IPTABLES_CHAINS],
                 2 + 20 * item.costs[SERVICE_COST_ENDPOINTS]);
}

Test(service_costs, only_the_services_of_the_cluster_are_exempt)
{
    cr_expect(
        service_costs_of(&arena, service_of("kube-system", "web", ""), NULL, 0, false).is_exempt);
    cr_expect(service_costs_of(&arena, service_of("default", "kubernetes", ""), NULL, 0, false)
                  .is_exempt);
    cr_expect_not(
        service_costs_of(&arena, service_of("default", "web", ""), NULL, 0, false).is_exempt);
    cr_expect_not(
        service_costs_of(&arena, service_of("d", "kubernetes", ""), NULL, 0, false).is_exempt);
}
