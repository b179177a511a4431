#include "actors/controllers/nodes/machines_plan.h"
#include "runtime/api/helpers/troupe/run_once.h"

enum { HEARD_MS = 1000 }; // a member that was heard within this time is reachable

static bool is_deleted(const Machines__Machine *m) {
    return m->metadata && m->metadata->deletiontimestamp;
}

bool machines_plan_needs_members(const Machines__Machine *m) {
    return is_deleted(m) ? machine_has_finalizer(m, MACHINE_FINALIZER_MEMBER)
                         : machine_role_stores(machine_role(m));
}

static const Store__PeerStatus *find_member(const machines_view_t *v) {
    for (size_t i = 0; v->members && i < v->members->n_members; i++)
        if (streq(or_empty(v->members->members[i]->member), or_empty(v->machine->metadata->name)))
            return v->members->members[i];
    return NULL;
}

static bool is_learner(const Store__PeerStatus *member) {
    return streq(or_empty(member->role), "learner");
}

static bool has_caught_up(const Store__PeerStatus *learner) {
    return learner->match_index > 0 && learner->lag <= MACHINES_LAG_MAX &&
           learner->last_heard_ms >= 0 && learner->last_heard_ms <= HEARD_MS;
}

static bool is_witness(const Machines__Machine *m) {
    return streq(machine_role(m), MACHINE_ROLE_WITNESS);
}

// A witness votes as soon as it is added, so an absent one would count as a lost member. The copy
// of a Machine may stand for a master of another cluster.
static bool awaits_link(const machines_view_t *v) {
    return v->members->candidate_lacks_link &&
           (is_witness(v->machine) || run_once_is_copy(&v->machine->base));
}

// ---- the condition ------------------------------------------------------------------------------
static void describe(const machines_view_t *v, const Store__PeerStatus *member,
                     machines_plan_t *plan) {
    plan->is_member = member && !is_learner(member);
    // What was refused does not matter to a member that is to stay.
    plan->message = plan->is_member && !is_deleted(v->machine) ? "" : or_empty(v->refusal);
    if (!member) {
        plan->reason = "NotMember";
        if (!is_deleted(v->machine) && awaits_link(v))
            plan->message = is_witness(v->machine)
                                ? "The witness has not connected to the leader of the store"
                                : "The object is a copy, and its master has not connected. If that "
                                  "one belongs to another cluster, delete the object";
    } else if (is_learner(member)) {
        plan->reason = "CatchingUp";
        if (!v->refusal)
            plan->message = "The machine gets the data from the other members of the store. Then "
                            "it may vote.";
    } else {
        plan->reason = streq(or_empty(member->role), "witness") ? "Witness" : "Voter";
    }
}

// ---- steps --------------------------------------------------------------------------------------
static void plan_member(const machines_view_t *v, const Store__PeerStatus *member,
                        machines_plan_t *plan) {
    if (!member && awaits_link(v))
        plan->again_ms = MACHINES_LEARNER_MS;
    else if (!member)
        plan->step = MACHINES_ADD;
    else if (is_learner(member) && has_caught_up(member))
        plan->step = MACHINES_PROMOTE;
    else
        plan->again_ms = is_learner(member) ? MACHINES_LEARNER_MS : MACHINES_MEMBER_MS;
}

static void plan_removal(const machines_view_t *v, const Store__PeerStatus *member,
                         machines_plan_t *plan) {
    if (machine_has_finalizer(v->machine, MACHINE_FINALIZER_MEMBER)) {
        plan->step = member ? MACHINES_REMOVE : MACHINES_RELEASE;
        plan->finalizer = MACHINE_FINALIZER_MEMBER;
    } else if (machine_has_finalizer(v->machine, MACHINE_FINALIZER_NODE)) {
        plan->step = v->removing_ms < MACHINES_KEY_REFUSED_MS ? MACHINES_WAIT
                     : v->has_node                            ? MACHINES_DELETE_NODE
                                                              : MACHINES_RELEASE;
        plan->finalizer = MACHINE_FINALIZER_NODE;
        if (plan->step == MACHINES_WAIT) plan->again_ms = MACHINES_KEY_REFUSED_MS - v->removing_ms;
    }
}

machines_plan_t machines_plan(const machines_view_t *v) {
    machines_plan_t plan = {.step = MACHINES_WAIT};
    const Store__PeerStatus *member = find_member(v);
    if (machines_plan_needs_members(v->machine)) describe(v, member, &plan);
    if (is_deleted(v->machine))
        plan_removal(v, member, &plan);
    else if (machine_role_stores(machine_role(v->machine)))
        plan_member(v, member, &plan);
    return plan;
}

void machines_plan_print(const machines_plan_t *plan, text_t *out) {
    static const char *const steps[] = {[MACHINES_WAIT] = "wait",
                                        [MACHINES_ADD] = "add member",
                                        [MACHINES_PROMOTE] = "promote",
                                        [MACHINES_REMOVE] = "remove member",
                                        [MACHINES_DELETE_NODE] = "delete node",
                                        [MACHINES_RELEASE] = "release"};
    text_add(out, steps[plan->step]);
    if (plan->step == MACHINES_RELEASE) text_addf(out, " %s", plan->finalizer);
    if (plan->again_ms) text_addf(out, ", again in %lld ms", (long long)plan->again_ms);
    if (plan->reason)
        text_addf(out, "; StoreMember=%s %s%s%s", plan->is_member ? "True" : "False", plan->reason,
                  *plan->message ? ": " : "", plan->message);
}
