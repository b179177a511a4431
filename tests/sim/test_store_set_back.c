// The only voter leads, and gets a message from another leader: its folder is an older copy.
#include "runtime/base/log.h"
#include "tests/support/leaks.h"
#include "tests/support/store_world.h"
#include "troupe/raft.pb-c.h"

enum { CLUSTER = 7, LATER_TERM = 100 }; // CLUSTER is the id of a world

static err_t send_message(actor_t *me, const void *args, why_t *why) {
    actor_tell(me, world_stores[0], args);
    return ERR_OK;
}

static const handler_t no_handlers[] = {{0}};
static const actor_def_t other_member = {
    .role = "store", .state_size = 1, .start = send_message, .handlers = no_handlers};

// Returns true if the store of m1 ends after this message of m2.
static bool ends_after(Raftpb__Message__Type type, uint64_t term) {
    const Raftpb__Message message = {.base.descriptor = &raftpb__message__descriptor,
                                     .type = type,
                                     .from = store_member_id("m2"),
                                     .to = store_member_id("m1"),
                                     .term = term,
                                     .cluster_id = CLUSTER};
    world_t w;
    why_t why;
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w, 1, 1, false);
    world_host_start(&w.hosts[0]);
    sim_run_for(w.sim, 2000);
    const uint64_t before = actor_incarnation(sim_actor(w.sim, world_stores[0]));
    cr_assert_eq(sim_spawn(w.sim, world_processes[0], world_processes[0], &other_member, "m2",
                           &message, &why),
                 ERR_OK);
    sim_run_for(w.sim, 2000);
    const actor_t *after = sim_actor(w.sim, world_stores[0]);
    bool ends = !after || actor_incarnation(after) != before;
    world_close(&w);
    return ends;
}

Test(store_set_back, the_only_voter_stops_when_another_member_leads)
{
    cr_expect(ends_after(RAFTPB__MESSAGE__TYPE__HEARTBEAT, LATER_TERM));
    cr_expect_not(ends_after(RAFTPB__MESSAGE__TYPE__HEARTBEAT, 0), "a deposed leader may be late");
    cr_expect_not(ends_after(RAFTPB__MESSAGE__TYPE__VOTE, LATER_TERM), "so may a removed member");
    ASSERT_NO_LEAKS();
}
