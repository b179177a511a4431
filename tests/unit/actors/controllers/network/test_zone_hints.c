// zone_hints: zones and endpoints go in, and the zone that each endpoint serves comes out.
#include "actors/controllers/network/zone_hints.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

enum { ITEMS_MAX = 16 };

// Each letter is a zone: of a node with one processor, or of an endpoint. "-" is none.
static const char *hints_of(arena_t *arena, const char *nodes, const char *endpoints) {
    const Core__Node *list[ITEMS_MAX];
    const char *zones[ITEMS_MAX];
    for (size_t i = 0; nodes[i]; i++)
        list[i] =
            build(arena, &core__node__descriptor,
                  arena_printf(arena,
                               "metadata.labels[%s]=%c; status.allocatable[cpu]=1;"
                               "status.conditions[0].type=Ready; status.conditions[0].status=True",
                               nodes[i] == '-'   ? "other"
                               : nodes[i] == 'M' ? "node-role.kubernetes.io/control-plane"
                                                 : "topology.kubernetes.io/zone",
                               nodes[i]));
    for (size_t i = 0; endpoints[i]; i++)
        zones[i] = endpoints[i] == '-' ? NULL : arena_strndup(arena, endpoints + i, 1);
    if (!zone_hints_assign(arena, zone_shares_of(arena, list, strlen(nodes)), zones,
                           strlen(endpoints)))
        return "none";
    text_t out = {.arena = arena};
    for (size_t i = 0; endpoints[i]; i++) text_add(&out, zones[i]);
    return text_str(&out);
}

Test(zone_hints, endpoints_are_divided_like_the_processors)
{
    static const char *const rows[][3] = {
        {"abc", "cab", "cab"}, {"abM", "ab", "ab"},   {"ab", "aaaa", "aabb"},
        {"aab", "bbb", "baa"}, {"ab", "ax", "ab"},    {"ab", "aaaaaaa", "aaaabbb"},
        {"ab", "aab", "none"}, {"abc", "ab", "none"}, {"aa", "aa", "none"},
        {"ab-", "ab", "none"}, {"ab", "a-", "none"},  {"ab", "", "none"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *got = hints_of(&arena, rows[i][0], rows[i][1]);
        cr_expect_str_eq(got, rows[i][2], "nodes %s, endpoints %s: %s", rows[i][0], rows[i][1],
                         got);
    }
    arena_done(&arena);
}
