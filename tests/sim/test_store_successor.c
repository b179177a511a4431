// Which members of other clusters make a store member stop. The simulator has no links, so an actor
// reports the refused member in their place.
#include "runtime/actor/link_cluster.h"
#include "runtime/base/log.h"
#include "store/lineage.h"
#include "tests/support/leaks.h"
#include "tests/support/store_world.h"

enum { OURS = 7, OTHER = 8, UNRELATED = 9 }; // OURS is the id of a world

static err_t report(actor_t *me, const void *args, why_t *why) {
    link_cluster_note_member(actor_cluster(me), args);
    return ERR_OK;
}

static const handler_t no_handlers[] = {{0}};
static const actor_def_t reporter = {
    .role = "reporter", .state_size = 1, .start = report, .handlers = no_handlers};

// Runs m1 and m2 of three members. Returns true if m1 stops after it has met `name`.
static bool stops_for(const char *name, uint64_t replaces) {
    const link_member_t other = link_member_from(name, OTHER, &replaces, 1);
    world_t w;
    why_t why;
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w, 1, 3, false);
    world_host_start(&w.hosts[0]);
    world_host_start(&w.hosts[1]);
    sim_run_for(w.sim, 2000);
    cr_assert_eq(sim_spawn(w.sim, world_processes[0], world_processes[0], &reporter, "m1", &other,
                           &why),
                 ERR_OK);
    sim_run_for(w.sim, 2000);
    bool stops = lineage_check_replaced(w.hosts[0].files, w.hosts[0].disk.data_dir, &why);
    cr_expect_eq(sim_gave_up(w.sim) != NULL, stops, "its process ends");
    world_close(&w);
    return stops;
}

Test(store_successor, only_a_missing_member_that_runs_a_successor_stops_a_cluster)
{
    cr_expect(stops_for("m3", OURS));
    cr_expect_not(stops_for("m3", UNRELATED), "its cluster does not replace ours");
    cr_expect_not(stops_for("m4", OURS), "it is no member");
    cr_expect_not(stops_for("m2", OURS), "it is a copy of a member that runs");
    cr_expect_not(stops_for("m1", OURS), "it is a copy of this member");
    ASSERT_NO_LEAKS();
}
