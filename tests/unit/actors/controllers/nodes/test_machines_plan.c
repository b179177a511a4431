// Machines: when a member is added to the store, promoted and removed, and what follows.
#include "actors/controllers/nodes/machines_plan.h"
#include "runtime/api/kinds.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define KEY  "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define BOTH MACHINE_FINALIZER_MEMBER ", " MACHINE_FINALIZER_NODE
#define LEARNER                                                                         \
    "; StoreMember=False CatchingUp: The machine gets the data from the other members " \
    "of the store. Then it may vote."

typedef struct {
    const char *role, *finalizers;
    bool is_deleted;
    const char *member; // its role in the store; NULL: none
    uint64_t match, lag;
    int64_t heard_ms;
    const char *refusal;
    bool has_node;
    int64_t removing_ms;
    const char *want;
} machines_plan_row_t;

static const char *step(arena_t *arena, const machines_plan_row_t *row) {
    const char *yaml =
        arena_printf(arena,
                     "apiVersion: cluster.troupe.io/v1\nkind: Machine\n"
                     "metadata: {name: m3, finalizers: [%s]%s}\n"
                     "spec: {role: %s, publicKey: '%s', address: 10.0.0.13}\n",
                     row->finalizers,
                     row->is_deleted ? ", deletionTimestamp: '2026-01-01T00:00:00Z'" : "",
                     row->role, KEY);
    Store__PeerStatus leader = STORE__PEER_STATUS__INIT, member = STORE__PEER_STATUS__INIT;
    Store__PeerStatus *all[] = {&leader, &member};
    Store__MemberReply members = STORE__MEMBER_REPLY__INIT;
    leader.member = "m1";
    leader.role = "voter";
    member.member = "m3";
    member.role = or_empty(row->member);
    member.match_index = row->match;
    member.lag = row->lag;
    member.last_heard_ms = row->heard_ms;
    members.members = all;
    members.n_members = row->member ? 2 : 1;
    machines_view_t view = {.machine = (Machines__Machine *)valid_object(arena, yaml),
                            .members = &members,
                            .refusal = row->refusal,
                            .has_node = row->has_node,
                            .removing_ms = row->removing_ms};
    machines_plan_t plan = machines_plan(&view);
    text_t out = {.arena = arena};
    machines_plan_print(&plan, &out);
    return text_str(&out);
}

static void check(const machines_plan_row_t *rows, size_t len) {
    arena_t arena = {0};
    for (size_t i = 0; i < len; i++)
        cr_expect_str_eq(step(&arena, &rows[i]), rows[i].want, "row %zu", i);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(machines_plan, a_master_becomes_a_learner_and_then_a_voter)
{
    static const machines_plan_row_t rows[] = {
        {.role = "master", .finalizers = BOTH, .want = "add member; StoreMember=False NotMember"},
        {.role = "master",
         .finalizers = BOTH,
         .refusal = "it does not answer",
         .want = "add member; StoreMember=False NotMember: it does not answer"},
        {.role = "master",
         .finalizers = BOTH,
         .member = "learner",
         .heard_ms = -1,
         .want = "wait, again in 500 ms" LEARNER},
        {.role = "master",
         .finalizers = BOTH,
         .member = "learner",
         .match = 10,
         .lag = 5000,
         .want = "wait, again in 500 ms" LEARNER},
        {.role = "master",
         .finalizers = BOTH,
         .member = "learner",
         .match = 10,
         .heard_ms = 5000,
         .want = "wait, again in 500 ms" LEARNER},
        {.role = "master",
         .finalizers = BOTH,
         .member = "learner",
         .match = 5000,
         .lag = 3,
         .want = "promote" LEARNER},
        {.role = "master",
         .finalizers = BOTH,
         .member = "voter",
         .match = 5000,
         .want = "wait, again in 30000 ms; StoreMember=True Voter"},
        {.role = "master",
         .finalizers = BOTH,
         .member = "voter",
         .refusal = "an old one",
         .want = "wait, again in 30000 ms; StoreMember=True Voter"},
        {.role = "witness",
         .finalizers = MACHINE_FINALIZER_MEMBER,
         .want = "add member; StoreMember=False NotMember"},
        {.role = "witness",
         .finalizers = MACHINE_FINALIZER_MEMBER,
         .member = "witness",
         .want = "wait, again in 30000 ms; StoreMember=True Witness"},
        {.role = "worker", .finalizers = MACHINE_FINALIZER_NODE, .want = "wait"},
        {.role = "client", .finalizers = "", .want = "wait"},
    };
    check(rows, LENGTH_OF(rows));
}

Test(machines_plan, a_deleted_machine_leaves_the_store_before_its_node_is_deleted)
{
    static const machines_plan_row_t rows[] = {
        {.role = "master",
         .finalizers = BOTH,
         .is_deleted = true,
         .member = "voter",
         .has_node = true,
         .want = "remove member; StoreMember=True Voter"},
        {.role = "master",
         .finalizers = BOTH,
         .is_deleted = true,
         .member = "voter",
         .refusal = "it is the last voter",
         .want = "remove member; StoreMember=True Voter: it is the last voter"},
        {.role = "master",
         .finalizers = BOTH,
         .is_deleted = true,
         .has_node = true,
         .want = "release " MACHINE_FINALIZER_MEMBER "; StoreMember=False NotMember"},
        {.role = "master",
         .finalizers = MACHINE_FINALIZER_NODE,
         .is_deleted = true,
         .has_node = true,
         .removing_ms = 400,
         .want = "wait, again in 600 ms"},
        {.role = "master",
         .finalizers = MACHINE_FINALIZER_NODE,
         .is_deleted = true,
         .has_node = true,
         .removing_ms = 1000,
         .want = "delete node"},
        {.role = "worker",
         .finalizers = MACHINE_FINALIZER_NODE,
         .is_deleted = true,
         .removing_ms = 1000,
         .want = "release " MACHINE_FINALIZER_NODE},
        {.role = "worker", .finalizers = "example.com/other", .is_deleted = true, .want = "wait"},
    };
    check(rows, LENGTH_OF(rows));
}
