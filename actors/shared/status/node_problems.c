#include "actors/shared/status/node_problems.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/liveness/not_ready.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/helpers/pod.h"

static bool is_true(const Core__NodeCondition *c) {
    return c && streq(or_empty(c->status), "True");
}

// A condition follows a report of its master only after some seconds.
static bool is_read_directly(const cluster_status_t *s, const char *node,
                             const problem_row_t *row) {
    return streq(node, or_empty(s->reader)) && (row == &problem_rows[PROBLEM_BACKUP_FAILED] ||
                                                row == &problem_rows[PROBLEM_MANIFESTS_FAILED] ||
                                                row == &problem_rows[PROBLEM_ADDRESS_AWAITED]);
}

// The type of such a condition is the id of its problem. A node of a later release may have ids
// that the table lacks.
static void add_finding(const cluster_status_t *s, const Core__Node *node,
                        const Core__NodeCondition *c, problem_severity_t severity,
                        problems_t *out) {
    const char *name = node->metadata->name, *id = or_empty(c->type);
    const problem_row_t *row = problem_row_find(id);
    if (problems_find(&s->own, id, name) || is_read_directly(s, name, row)) return;
    if (row == &problem_rows[PROBLEM_UNCLAIMED_VOLUMES] &&
        strstr(or_empty(c->message), ".partial") && operations_status_moves_to(s->operations, name))
        return;
    problem_t problem = {.id = id,
                         .severity = severity,
                         .subject = "node",
                         .name = name,
                         .next_step = row ? row->next_step : "Read troupe.log in its data folder."};
    problem.message =
        problem_split(out->arena, is_empty(c->message) ? id : c->message, &problem.next_step);
    // A restore that undoes the end of an import brings the import's mark back.
    if (row == &problem_rows[PROBLEM_UNCLAIMED_VOLUMES] && s->is_importing)
        problem.next_step = "If a restore has undone `sudo troupe import --finish`, repeat it.";
    problems_add(out, problem);
}

// Returns true if a finding makes the node not Ready.
static bool find_in_conditions(const cluster_status_t *s, const Core__Node *node, problems_t *out) {
    bool has_error = false;
    for (size_t i = 0; i < node->status->n_conditions; i++) {
        const Core__NodeCondition *c = node->status->conditions[i];
        const bool is_error = streq(or_empty(c->reason), HOST_REASON_ERROR);
        if (!is_true(c)) continue;
        if (is_error || streq(or_empty(c->reason), HOST_REASON_WARNING))
            add_finding(s, node, c, is_error ? PROBLEM_ERROR : PROBLEM_WARNING, out);
        else if (has_suffix(or_empty(c->type), "Pressure"))
            PROBLEMS_REPORT(out, PROBLEM_NODE_PRESSURE, .name = node->metadata->name,
                            .value = c->type);
        has_error |= is_error;
    }
    return has_error;
}

// A node that reports this by itself runs, so starting it would not help.
static const char *step_for_not_ready(const Core__NodeCondition *ready) {
    if (not_ready_has_reason(ready, NOT_READY_RUNTIME))
        return "Troupe restarts its own containerd if that exits or hangs. If this lasts, read "
               "containerd.log in the node's data folder.";
    if (not_ready_has_reason(ready, NOT_READY_SHUTTING_DOWN))
        return "After `troupe node stop`, type there: `sudo troupe down; sudo troupe up -d`.";
    return NULL;
}

// The other conditions of a node that does not report are out of date.
void node_problems_find(const cluster_status_t *s, const Core__Node *node, problems_t *out) {
    const char *name = node->metadata->name;
    const Core__NodeCondition *ready = node_condition(node->status, "Ready");
    if (status_awaits_node(s, node))
        return PROBLEMS_REPORT(out, PROBLEM_NODE_NOT_JOINED, .name = name);
    const bool reports = ready && !streq(or_empty(ready->status), "Unknown");
    if (reports && (find_in_conditions(s, node, out) || is_true(ready))) return;
    if (reports && !is_empty(ready->message))
        return PROBLEMS_REPORT(out, PROBLEM_NODE_NOT_READY, .name = name, .cause = ready->message,
                               .next_step = step_for_not_ready(ready));
    static const problem_id_t causes[] = {PROBLEM_MEMBER_MISSING, PROBLEM_MEMBER_SPLIT,
                                          PROBLEM_STORE_DAMAGED,  PROBLEM_FOREIGN_MASTER,
                                          PROBLEM_FOREIGN_WORKER, PROBLEM_OTHER_HISTORY};
    for (size_t i = 0; i < LENGTH_OF(causes); i++)
        if (problems_have(out, causes[i], name)) return;
    PROBLEMS_REPORT(out, PROBLEM_NODE_LOST, .name = name);
}

void node_problems_find_in_actors(const cluster_status_t *s, problems_t *out) {
    for (size_t i = 0; s->faults && i < s->faults->n_set_aside; i++) {
        const Actor__SetAside *aside = s->faults->set_aside[i];
        PROBLEMS_REPORT(out, PROBLEM_OBJECT_SET_ASIDE, .name = aside->object, .value = aside->by,
                        .node = aside->process);
    }
    for (size_t i = 0; s->actors && i < s->actors->n_actors; i++) {
        const Actor__ActorInfo *actor = s->actors->actors[i];
        if (!is_empty(actor->warning))
            PROBLEMS_REPORT(out, PROBLEM_ACTOR_WARNING, .name = actor->address,
                            .report = actor->warning);
    }
}
