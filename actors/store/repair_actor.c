#include "actors/store/repair_actor.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/store_alarms.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "store/aside.h"
#include "store/damage.h"
#include "troupe/raft.pb-c.h"

enum { ASK_MS = 1000, HEARD_MS = 1000, LATELY_MS = 24 * 3600 * 1000 };

repair_verdict_t repair_judge(const repair_view_t *view) {
    if (!view->leader) return REPAIR_NO_MAJORITY;
    size_t voters = 0, up = 0;
    bool is_member = false;
    for (size_t i = 0; i < view->leader->n_members; i++) {
        const Store__PeerStatus *m = view->leader->members[i];
        bool is_self = streq(m->member, view->member);
        is_member |= is_self;
        if (streq(m->role, "learner")) continue;
        voters++;
        up += !is_self && m->last_heard_ms >= 0 && m->last_heard_ms < HEARD_MS;
    }
    if (2 * up <= voters) return REPAIR_NO_MAJORITY;
    if (!is_member || view->needs_person) return REPAIR_NEEDS_PERSON;
    return view->was_repaired_lately ? REPAIR_TOO_OFTEN : REPAIR_NOW;
}

typedef struct {
    const store_args_t *args;
    damage_t damage;
    bool was_repaired_lately;
    repair_verdict_t verdict;
    bool is_reported; // the verdict is in the log
    why_t refusal;    // why the folder could not be set aside; empty: it was not tried
} repairer_t;

// A cluster that was made by hand has no eras, and no line of `join`.
static const char *cure_of(actor_t *me) {
    const repairer_t *self = actor_state(me);
    if (!eras_role(link_cluster_eras(actor_cluster(me))))
        return "there: `sudo troupe store rebuild`";
    return arena_printf(actor_arena(me),
                        "`sudo troupe token create --replace %s` on another master, and its line "
                        "there",
                        self->args->member);
}

// Returns a list with one problem.
static problems_t alarm_of(actor_t *me) {
    static const char *const steps[] = {
        [REPAIR_NOW] = "It is being rebuilt from the other members",
        [REPAIR_NO_MAJORITY] =
            "It is rebuilt when a majority serves without it, so start the other masters. If too "
            "few are left: `sudo troupe down` there, then `sudo troupe recover` on a sound "
            "master. If none is sound: `sudo troupe restore FILE`",
        [REPAIR_NEEDS_PERSON] = "Type ",
        [REPAIR_TOO_OFTEN] = "That is the second time within a day, so check its disk. Then type "};
    const repairer_t *self = actor_state(me);
    const char *obstacle =
        *self->refusal.text
            ? arena_printf(actor_arena(me), "It could not be set aside: %s. ", self->refusal.text)
            : "";
    problems_t alarm = {.arena = actor_arena(me)};
    const bool needs_cure =
        self->verdict == REPAIR_NEEDS_PERSON || self->verdict == REPAIR_TOO_OFTEN;
    PROBLEMS_REPORT(&alarm, PROBLEM_STORE_DAMAGED, .name = self->args->member,
                    .cause = self->damage.reason,
                    .next_step = arena_printf(alarm.arena, "%s%s%s.", obstacle,
                                              steps[self->verdict], needs_cure ? cure_of(me) : ""));
    return alarm;
}

static void set_aside(actor_t *me) {
    repairer_t *self = actor_state(me);
    why_t said;
    if (aside_move(self->args->data_dir, DISK_REJOIN_MARK, &said)) {
        self->refusal = said;
        log_error(actor_address(me), "cannot set the damaged store aside: %s", self->refusal.text);
        self->damage.needs_person = true;
        return;
    }
    actor_exit_process(me,
                       arena_printf(actor_arena(me), "the damaged store is now in %s", said.text));
}

static void decide(actor_t *me, const Store__MemberReply *leader) {
    repairer_t *self = actor_state(me);
    repair_verdict_t verdict =
        repair_judge(&(repair_view_t){.member = self->args->member,
                                      .leader = leader,
                                      .needs_person = self->damage.needs_person,
                                      .was_repaired_lately = self->was_repaired_lately});
    bool is_new = verdict != self->verdict || !self->is_reported;
    self->verdict = verdict;
    self->is_reported = true;
    if (is_new) log_error(actor_address(me), "%s", problem_text(actor_arena(me), alarm_of(me).at));
    if (verdict == REPAIR_NOW) set_aside(me);
    actor_timer(me, 0, ASK_MS);
}

static void on_members(actor_t *me, const message_t *msg, const void *body) { decide(me, body); }
static void on_failure(actor_t *me, const message_t *msg, const void *body) { decide(me, NULL); }

// The first question comes after HEARD_MS, when the leader has noticed who is missing.
static void on_timer(actor_t *me, uint64_t tag) {
    const repairer_t *self = actor_state(me);
    if (damage_read(self->args->data_dir, NULL))
        actor_ask(me, "store", msg_new(actor_arena(me), &store__member_list__descriptor), ASK_MS,
                  0);
    else
        actor_exit_process(me, "the damaged store was replaced");
}

static void on_status(actor_t *me, const message_t *msg, const void *body) {
    const repairer_t *self = actor_state(me);
    const char *asked = ((const Store__StatusRequest *)body)->member;
    if (!is_empty(asked) && !streq(asked, self->args->member)) {
        actor_fail(me, msg, ERR_UNAVAILABLE, "this member's store is damaged");
        return;
    }
    Store__StatusReply *reply =
        MSG_NEW(actor_arena(me), Store__StatusReply, store__status_reply__descriptor);
    reply->member = self->args->member;
    reply->role = STORE_ROLE_DAMAGED;
    const problems_t alarm = alarm_of(me);
    store_alarms_write(&alarm, reply);
    actor_reply(me, msg, &reply->base);
}

// The leader goes on sending these.
static void on_raft(actor_t *me, const message_t *msg, const void *body) {}

static err_t start(actor_t *me, const void *args, why_t *why) {
    repairer_t *self = actor_state(me);
    self->args = args;
    self->verdict = REPAIR_NO_MAJORITY;
    (void)damage_read(self->args->data_dir, &self->damage);
    self->was_repaired_lately =
        aside_find(actor_arena(me), self->args->data_dir, actor_wall_ms(me) - LATELY_MS);
    actor_gauge(me, "store_damaged", 1);
    actor_timer(me, 0, HEARD_MS);
    return ERR_OK;
}

static const handler_t handlers[] = {
    {&store__status_request__descriptor, on_status, "apiserver admin cli store gateway"},
    {&store__member_reply__descriptor, on_members, "store"},
    {&raftpb__message__descriptor, on_raft, "store", .control = true, .bears_reorder = true},
    {&raftpb__append__descriptor, on_raft, "store", .bears_reorder = true},
    {&actor__failure__descriptor, on_failure},
    {0},
};

const actor_def_t repair_actor = {
    .role = "store",
    .state_size = sizeof(repairer_t),
    .may_block = true,
    .starts_unready = true, // requests for the role go to the other members
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
};
