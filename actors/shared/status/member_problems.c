#include "actors/shared/status/member_problems.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/store_alarms.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/message/conditions.h"

static bool has_machine(const cluster_status_t *s, const char *member) {
    for (size_t i = 0; i < s->machines_len; i++)
        if (streq(((const Machines__Machine *)s->machines[i])->metadata->name, member)) return true;
    return false;
}

static void find_in_member(const cluster_status_t *s, const Store__PeerStatus *p, problems_t *out) {
    if (status_member_is_damaged(s, p->member)) return; // its alarm has the next step
    if (streq(p->member, or_empty(s->lone_master)))
        return PROBLEMS_REPORT(out, PROBLEM_MEMBER_SPLIT, .name = p->member);
    if (status_member_is_up(s->store, p)) {
        if (!status_member_votes(p))
            PROBLEMS_REPORT(out, PROBLEM_MEMBER_LEARNING, .name = p->member);
        return;
    }
    problem_values_t missing = {.name = p->member};
    if (s->api_problem) // as on a witness: it is not known how the cluster was made
        missing.next_step = "Start it there with `sudo troupe up -d`. If it is lost or damaged, "
                            "type `sudo troupe status` on a master whose API serves.";
    else if (!has_machine(s, p->member)) // the cluster was made by hand
        missing.next_step = arena_printf(
            out->arena,
            "Start it there with `sudo troupe up -d`; after a restore or a recovery, type `sudo "
            "troupe store rebuild` first. If the machine is lost for good: `sudo troupe member "
            "remove %s`.",
            p->member);
    problems_report(out, PROBLEM_MEMBER_MISSING, missing);
}

static void explain_no_leader(const cluster_status_t *s, problems_t *out) {
    const char *empty = status_empty_member(s);
    if (empty) return PROBLEMS_REPORT(out, PROBLEM_MEMBER_EMPTY, .name = empty);
    if (status_member_is_damaged(s, NULL)) return;
    const problem_id_t id = s->lost_members            ? PROBLEM_MEMBERS_FORGOTTEN
                            : s->serving_master        ? PROBLEM_MASTER_LEFT_OUT
                            : s->store->lacks_majority ? PROBLEM_MAJORITY_LOST
                                                       : PROBLEM_LEADER_ELECTING;
    PROBLEMS_REPORT(out, id, .node = s->serving_master, .report = s->lost_members);
}

// Finds the changes of members that the store has refused. The controller repeats them.
static void find_waiting_machines(const cluster_status_t *s, problems_t *out) {
    for (size_t i = 0; i < s->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)s->machines[i];
        const Meta__Condition *member = CONDITION_OF(m->status, MACHINE_CONDITION_MEMBER);
        if (!member || is_empty(member->message)) continue;
        const problem_values_t values = {.name = m->metadata->name, .cause = member->message};
        const bool is_outside = streq(or_empty(member->reason), "NotMember");
        if (m->metadata->deletiontimestamp)
            problems_report(out, PROBLEM_MACHINE_LEAVING, values);
        else if (is_outside && streq(machine_role(m), MACHINE_ROLE_WITNESS) &&
                 status_count_voters(s->store, false) < 2)
            problems_report(out, PROBLEM_WITNESS_WAITING, values);
        else if (is_outside)
            problems_report(out, PROBLEM_MACHINE_NOT_MEMBER, values);
    }
}

static void find_in_cluster(const cluster_status_t *s, problems_t *out) {
    const char *role = or_empty(s->store->role);
    if (streq(role, STORE_ROLE_DAMAGED)) return;
    if (!is_empty(s->store->no_leader)) return explain_no_leader(s, out);
    // A member outside the cluster has neither a leader nor a list of members that are missing.
    if (is_empty(s->store->leader))
        return PROBLEMS_REPORT(out, streq(role, "removed") ? PROBLEM_MASTER_REMOVED
                                                           : PROBLEM_MASTER_NOT_ADDED);
    problems_add_all(out, &s->links.missing);
    for (size_t i = 0; i < s->store->n_peers; i++) find_in_member(s, s->store->peers[i], out);
    find_waiting_machines(s, out);
}

// A member's own alarm has more details than the leader's about it, so the leader comes last.
void member_problems_find(const cluster_status_t *s, problems_t *out) {
    find_in_cluster(s, out);
    for (size_t i = 0; i < s->links.others_len; i++) store_alarms_read(s->links.others[i], out);
    store_alarms_read(s->store, out);
}
