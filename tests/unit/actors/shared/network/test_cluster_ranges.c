// cluster_ranges: which ranges apply, and how that of the pods is divided.
#include "actors/shared/network/cluster_ranges.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

Test(cluster_ranges, a_default_gives_way_to_the_service_kubernetes)
{
#define PUBLISHED "metadata.annotations[" CLUSTER_POD_RANGE_KEY "]="
    static const char *const rows[][3] = {
        {CLUSTER_POD_RANGE, "spec.clusterIP=10.96.0.1", CLUSTER_POD_RANGE},
        {CLUSTER_POD_RANGE, "spec.clusterIP=fd00::1", CLUSTER_POD_RANGE_IPV6},
        {CLUSTER_POD_RANGE_IPV6, "spec.clusterIP=10.96.0.1", CLUSTER_POD_RANGE},
        {CLUSTER_POD_RANGE, PUBLISHED "fd00:1::/48", "fd00:1::/48"},
        {CLUSTER_POD_RANGE, PUBLISHED "10.1.0.0/16 -j DROP", CLUSTER_POD_RANGE},
        {"10.2.0.0/16", PUBLISHED "10.1.0.0/16", "10.2.0.0/16"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(cluster_pod_range(rows[i][0],
                                           build(&arena, &core__service__descriptor, rows[i][1])),
                         rows[i][2], "row %zu", i);
    arena_done(&arena);
}

Test(cluster_ranges, a_service_that_is_made_anew_lacks_the_ranges_of_the_old_one)
{
    arena_t arena = {0};
    const Core__Service *bare = build(&arena, &core__service__descriptor, "spec.type=ClusterIP");
    const Core__Service *ranged =
        build(&arena, &core__service__descriptor, PUBLISHED "10.1.0.0/16");
    cr_expect(cluster_lacks_a_range(ranged, bare));
    cr_expect_not(cluster_lacks_a_range(bare, ranged));
    cr_expect_not(cluster_lacks_a_range(ranged, ranged));
    cr_expect_not(cluster_lacks_a_range(NULL, bare));
    arena_done(&arena);
}

Test(cluster_ranges, a_node_gets_a_part_that_fits)
{
    static const struct {
        const char *range;
        int configured, bits;
    } rows[] = {{"10.0.0.0/16", 24, 24}, {"10.0.0.0/24", 24, 0}, {"10.0.0.0/16", 31, 0},
                {"10.0.0.0/8", 25, 0},   {"fd00::/56", 24, 64},  {"fd00::/48", 24, 64},
                {"fd00::/32", 24, 48},   {"fd00::/64", 24, 72},  {"fd00::/64", 80, 80},
                {"fd00::/120", 24, 0}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cidr_t range;
        cr_assert(cidr_parse(rows[i].range, &range));
        cr_expect_eq(cluster_node_bits(range, rows[i].configured), rows[i].bits, "row %zu", i);
    }
}
