#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/operations/operation_phases.h"
#include "actors/shared/previous/worded_status.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/api/message/msg.h"

enum {
    STEP_POLL_MS = 1000,
    START_WITHIN_MS = 60 * 60 * 1000,
    STEPS_OF_A_LOST_FUTURE = 1000 * 1000, // nodes may have seen later steps than a restored status
    ENDED_KEPT = 5,                       // for each kind, creator and outcome
};

static const operation_type_t *type_of(const operation_t *op) {
    static const operation_type_t *const types[] = {&backup_type, &move_type, &restore_type,
                                                    &upgrade_type};
    size_t i = 0;
    while (i + 1 < LENGTH_OF(types) && types[i]->type != op->base.descriptor) i++;
    assert(types[i]->type == op->base.descriptor);
    return types[i];
}

// Returns NULL for a last phase, and for one that this release does not know.
static const operation_phase_t *find_phase(const operation_t *op, const char *name) {
    for (const operation_phase_t *phase = type_of(op)->phases; phase->name; phase++)
        if (streq(phase->name, or_empty(name))) return phase;
    return NULL;
}

// ---- running together ---------------------------------------------------------------------------
static unsigned held_locks(const operation_t *op) {
    const Operations__OperationStatus *status = operation_status(op);
    if (operation_has_ended(op) || is_empty(status->phase) || !is_empty(status->waitingfor))
        return 0;
    const operation_phase_t *phase = find_phase(op, status->phase);
    return phase ? phase->locks : UINT32_MAX;
}

bool operation_holds_machines(const operation_t *op) { return held_locks(op) & LOCK_MACHINES; }

// Releasing waits for no lock: until it is done, a database may be locked or a pod stopped.
static operation_wait_t find_blocker(const operation_view_t *v, const operation_phase_t *phase) {
    const unsigned needed = phase->locks & ~held_locks(v->op);
    if (!needed || streq(phase->name, OPERATION_RELEASING) || CANARY(OPERATIONS_IGNORE_LOCKS))
        return (operation_wait_t){};
    for (size_t i = 0; i < v->operations.len; i++) {
        const operation_t *other = (const operation_t *)v->operations.at[i];
        if (!streq(other->metadata->uid, v->op->metadata->uid) && held_locks(other) & needed)
            return (operation_wait_t){.reason = OPERATION_WAIT_OPERATION,
                                      .what = operation_name(v->arena, other)};
    }
    if (needed & LOCK_MACHINES && v->rotation)
        return (operation_wait_t){.reason = OPERATION_WAIT_ROTATION,
                                  .what = arena_printf(v->arena, "`troupe rotate` on %s",
                                                       problem_escape(v->arena, v->rotation))};
    if (v->acquirer)
        return (operation_wait_t){.reason = OPERATION_WAIT_OPERATION, .what = v->acquirer};
    return (operation_wait_t){};
}

// ---- ends ---------------------------------------------------------------------------------------
static void add_problems(const operation_plan_t *p) {
    Operations__OperationStatus *s = p->status;
    problems_t all = {.arena = p->arena};
    type_of(p->view->op)->report(p, &all);
    s->problems = ARENA_ARRAY(p->arena, Operations__OperationProblem *, all.len + 1);
    for (s->n_problems = 0; s->n_problems < all.len; s->n_problems++) {
        const problem_t *from = &all.at[s->n_problems];
        Operations__OperationProblem *to =
            msg_new(p->arena, &operations__operation_problem__descriptor);
        to->id = from->id;
        to->severity = problem_severity_name(from->severity);
        to->subject = from->subject;
        to->name = from->name;
        to->message = from->message;
        to->nextstep = from->next_step;
        s->problems[s->n_problems] = to;
    }
}

static void finish(operation_plan_t *p) {
    Operations__OperationStatus *s = p->status;
    Meta__Condition *condition = msg_new(p->arena, &meta__condition__descriptor);
    plan_cancel_unasked(p);
    if (is_empty(s->outcome)) s->outcome = OPERATION_SUCCEEDED;
    if (streq(s->outcome, OPERATION_FAILED)) add_problems(p);
    s->phase = condition->reason = s->outcome;
    s->completiontime = condition->lasttransitiontime = time_new(p->arena, p->view->now_wall_ms);
    condition->type = streq(s->outcome, OPERATION_SUCCEEDED) ? "Complete" : "Failed";
    condition->status = "True";
    condition->message = s->message;
    s->conditions = ARENA_ARRAY(p->arena, Meta__Condition *, 1);
    s->conditions[0] = condition;
    s->n_conditions = 1;
}

static void give_up(operation_plan_t *p, const char *outcome, const char *message) {
    p->status->outcome = outcome;
    p->status->message = message;
    p->gives_up = true;
}

// Returns why an object that has not begun must not run, or NULL. A backup may have it from the
// moment between its creation and its start.
static const char *refuse_start(const operation_view_t *v) {
    if (run_once_is_copy(&v->op->base)) return RUN_ONCE_COPY_MESSAGE;
    if (v->now_wall_ms - time_wall_ms(v->op->metadata->creationtimestamp) > START_WITHIN_MS)
        return "not run: no controller has begun it within an hour of its creation";
    return NULL;
}

// A command in a pod cannot be stopped, so the command that undoes it must wait for its end.
static void check_goes_on(operation_plan_t *p, const operation_phase_t *phase) {
    const operation_view_t *v = p->view;
    Operations__OperationStatus *s = p->status;
    const Operations__OperationStep *step = operation_running_step(&(operation_t){.status = s});
    const bool is_restored =
        run_once_is_copy(&v->op->base) ||
        (*v->store_id && !is_empty(s->storeid) && !streq(v->store_id, s->storeid));
    if (is_restored && !streq(or_empty(s->outcome), OPERATION_ABANDONED)) {
        give_up(p, OPERATION_ABANDONED, "not continued: a restore has brought this object back");
        s->has_laststep = true;
        s->laststep += STEPS_OF_A_LOST_FUTURE;
        plan_cancel_unasked(p);
    } else if (operation_is_cancelled(v->op) && !phase->ignores_cancel &&
               (!step || is_empty(step->pod))) {
        give_up(p, OPERATION_CANCELLED, "it was given up before its end");
    }
}

// ---- phases -------------------------------------------------------------------------------------
// A node goes on with a step until it gets a later one. One that is away gets it after its return,
// if this phase still has work for it then.
static bool stop_cancelled_step(operation_plan_t *p) {
    for (size_t i = p->status->n_steps; i-- > 0;) {
        const Operations__OperationStep *step = p->status->steps[i];
        if (!step_may_still_run(step) || !cluster_ready_node(p->cluster, step->node)) continue;
        Steps__Step *stop = plan_node_step(p, step->node, STEPS__STEP__ACTION__STOP);
        return plan_try(p, PLAN_STOP_STEP, (step_request_t){.step = stop});
    }
    return true;
}

// Returns the phase after this one, or NULL at the end.
static const operation_phase_t *next_phase(operation_plan_t *p, const operation_phase_t *phase) {
    const operation_phase_t *releasing = find_phase(p->view->op, OPERATION_RELEASING);
    const operation_phase_t *next = p->gives_up && phase < releasing ? releasing : phase + 1;
    plan_cancel_unasked(p);
    p->gives_up = false;
    p->quiet_ms = 0;
    if (is_empty(p->status->outcome)) p->status->message = NULL;
    return next->name && (next <= releasing || is_empty(p->status->outcome)) ? next : NULL;
}

static void run_phases(operation_plan_t *p, const operation_phase_t *phase) {
    if (streq(phase->name, OPERATION_RELEASING)) p->gives_up = false;
    for (; phase; phase = next_phase(p, phase)) {
        p->status->phase = phase->name;
        if (p->gives_up || (phase->is_skipped && phase->is_skipped(p))) continue;
        p->wait = find_blocker(p->view, phase);
        if (p->wait.reason) return;
        if (streq(phase->name, OPERATION_RELEASING) && !stop_cancelled_step(p)) return;
        if (!phase->run(p) && !p->gives_up) return;
    }
    finish(p);
}

static void begin(operation_plan_t *p) {
    const operation_view_t *v = p->view;
    const char *refusal = refuse_start(v);
    p->status->starttime = time_new(p->arena, v->now_wall_ms);
    p->status->storeid = v->store_id;
    p->status->phase = type_of(v->op)->phases->name;
    if (!refusal) return;
    give_up(p, OPERATION_ABANDONED, refusal);
    finish(p);
}

operation_decision_t operation_decide(const operation_view_t *v) {
    if (operation_has_ended(v->op)) return (operation_decision_t){0};
    const Operations__OperationStatus *stored =
        previous_status_read(v->arena, operation_status(v->op));
    operation_plan_t p = {.view = v,
                          .arena = v->arena,
                          .cluster = &v->cluster,
                          .status = msg_dup(v->arena, &stored->base),
                          .quiet_ms = v->quiet_ms};
    if (is_empty(stored->phase)) begin(&p);
    const operation_phase_t *phase = find_phase(v->op, p.status->phase);
    if (!phase && !p.status->completiontime) {
        plan_fail(&p, "this release has no phase %s", p.status->phase);
        phase = find_phase(v->op, OPERATION_RELEASING);
    }
    if (phase) {
        plan_take_progress(&p);
        check_goes_on(&p, phase);
        run_phases(&p, phase);
        plan_cancel_unasked(&p);
        p.status->waitingreason = p.wait.reason;
        p.status->waitingfor = p.wait.what;
    }
    assert(!p.asked || !p.wait.reason);
    const operation_t next = {.base = v->op->base, .status = p.status};
    const Operations__OperationStep *running = operation_running_step(v->op);
    const bool is_stored = p.asked && running && running->number == p.asked->number;
    return (operation_decision_t){
        .status = msg_equal(&p.status->base, &stored->base) ? NULL : p.status,
        .acquires = held_locks(&next) & ~held_locks(v->op),
        .number = is_stored ? running->number : 0,
        .request = p.request,
        .again_ms =
            p.asked || (p.wait.reason && (v->acquirer || v->rotation)) ? STEP_POLL_MS : p.again_ms};
}

// ---- old ones -----------------------------------------------------------------------------------
// Without it, `troupe status` would report that failure again.
static bool is_last_after_failure(const operation_t *op, object_list_t operations) {
    bool follows_failure = false;
    for (size_t i = 0; i < operations.len; i++) {
        const operation_t *other = (const operation_t *)operations.at[i];
        if (operation_supersedes(other, op)) return false;
        follows_failure |= operation_status(other)->n_problems && operation_supersedes(op, other);
    }
    return follows_failure;
}

bool operation_is_outdated(const operation_t *op, object_list_t operations) {
    const char *creator = object_label(&op->base, OPERATION_CREATOR);
    size_t later = 0;
    if (!creator || !operation_has_ended(op)) return false;
    for (size_t i = 0; i < operations.len; i++) {
        const operation_t *other = (const operation_t *)operations.at[i];
        later += other->base.descriptor == op->base.descriptor && operation_has_ended(other) &&
                 streq(or_empty(object_label(&other->base, OPERATION_CREATOR)), creator) &&
                 streq(or_empty(other->status->phase), or_empty(op->status->phase)) &&
                 operation_is_later(other, op);
    }
    return later >= ENDED_KEPT && !is_last_after_failure(op, operations);
}
