#include "cli/troupe/view/cluster_parts.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

Test(cluster_parts, links_of_machines_follow_from_their_roles)
{
    static const struct {
        const char *topology, *node;
    } machines[] = {{"@cluster-master", "m2"},
                    {"@cluster-master", "m1"},
                    {"@cluster-worker", "a"},
                    {"@cluster-witness", "w"}};
    arena_t arena = {0};
    topology_t topologies[LENGTH_OF(machines)];
    why_t why;
    for (size_t i = 0; i < LENGTH_OF(machines); i++) {
        topology_vars_t vars = {"/d", "/r", "/c", machines[i].node, "10.0.0.1"};
        cr_assert_eq(topology_load(&arena, machines[i].topology, &vars, &topologies[i], &why),
                     ERR_OK, "%s", why.text);
    }
    cluster_parts_t parts = parts_from_topologies(&arena, topologies, LENGTH_OF(machines));
    text_t links = {.arena = &arena};
    for (size_t i = 0; i < parts.links_len; i++)
        text_addf(&links, "%s>%s ", parts.processes[parts.links[i].from].name,
                  parts.processes[parts.links[i].to].name);
    cr_assert_str_eq(text_str(&links), "m2>m1 a>m2 a>m1 w>m2 w>m1 ");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
