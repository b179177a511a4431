// operation_steps - keeps the list of steps in the status of an operation.
#include "actors/shared/operations/restore_phases.h"
#include "runtime/api/message/msg.h"

enum {
    PATIENCE_MS = 3 * 60 * 1000, // a reboot takes less
    RETRY_MS = 10 * 1000,
    PROGRESS_MS = 3 * 1000, // between two writes of it
    WAIT_POLL_MS = 1000,
};

#define UNREACHABLE "UNREACHABLE"

static bool has_state(const Operations__OperationStep *step, const char *state) {
    return step && streq(or_empty(step->state), state);
}

bool step_has_succeeded(const Operations__OperationStep *step) {
    return has_state(step, OPERATION_SUCCEEDED);
}

bool step_has_failed_with(const Operations__OperationStep *step, err_t err) {
    return has_state(step, OPERATION_FAILED) && streq(or_empty(step->reason), err_name(err));
}

bool step_may_still_run(const Operations__OperationStep *step) {
    return streq(or_empty(step->state), OPERATION_CANCELLED) ||
           step_has_failed_with(step, ERR_FORBIDDEN);
}

bool step_was_unreachable(const Operations__OperationStep *step) {
    return has_state(step, OPERATION_FAILED) && streq(or_empty(step->reason), UNREACHABLE);
}

const Operations__StepResult *step_result(const Operations__OperationStep *step) {
    static const Operations__StepResult none = {.base.descriptor =
                                                    &operations__step_result__descriptor};
    return step && step->result ? step->result : &none;
}

static Operations__OperationStep *running_step(const operation_plan_t *p) {
    Operations__OperationStep *last =
        p->status->n_steps ? p->status->steps[p->status->n_steps - 1] : NULL;
    return has_state(last, OPERATION_RUNNING) ? last : NULL;
}

Operations__OperationStep *plan_find(const operation_plan_t *p, step_key_t key) {
    return step_key_find(p->status, key);
}

// Returns a copy of the array with room for one more pointer.
static void *grown(arena_t *arena, const void *pointers, size_t len) {
    void **more = ARENA_ARRAY(arena, void *, len + 1);
    return len ? memcpy(more, pointers, len * sizeof *more) : more;
}

static void end_step(operation_plan_t *p, Operations__OperationStep *step, const char *state,
                     const char *message) {
    step->state = state;
    step->message = problem_escape(p->arena, message);
    step->has_percent = step->percent = 0;
    p->quiet_ms = 0;
}

static void fail_step(operation_plan_t *p, Operations__OperationStep *step, err_t err,
                      const char *cause) {
    end_step(p, step, OPERATION_FAILED, is_empty(cause) ? err_text(err) : cause);
    step->reason = err_name(err);
}

void plan_cancel_unasked(operation_plan_t *p) {
    Operations__OperationStep *step = running_step(p);
    if (step && step != p->asked) end_step(p, step, OPERATION_CANCELLED, "");
}

Operations__OperationStep *plan_add_done(operation_plan_t *p, step_key_t key) {
    Operations__OperationStatus *s = p->status;
    Operations__OperationStep *step = msg_new(p->arena, &operations__operation_step__descriptor);
    plan_cancel_unasked(p);
    s->has_laststep = step->has_number = true;
    step->number = ++s->laststep;
    step_key_set(p->arena, step, key);
    step->state = OPERATION_SUCCEEDED;
    s->steps = grown(p->arena, s->steps, s->n_steps);
    return s->steps[s->n_steps++] = step;
}

void plan_drop(operation_plan_t *p, const Operations__OperationStep *step) {
    Operations__OperationStatus *s = p->status;
    size_t kept = 0;
    for (size_t i = 0; i < s->n_steps; i++)
        if (s->steps[i] != step) s->steps[kept++] = s->steps[i];
    s->n_steps = kept;
}

void plan_take_progress(operation_plan_t *p) {
    const step_progress_t *known = &p->view->step;
    Operations__OperationStep *step = running_step(p);
    if (!step || step->number != known->number) return;
    if (known->has_ended && known->err) {
        fail_step(p, step, known->err, known->text);
    } else if (known->has_ended) {
        end_step(p, step, OPERATION_SUCCEEDED, "");
    } else if (p->quiet_ms >= PROGRESS_MS) {
        step->message = problem_escape(p->arena, known->text);
        step->has_percent = (step->percent = known->percent) != 0;
    }
    if (!known->has_ended || !known->result) return;
    step->result = msg_dup(p->arena, &known->result->base);
    step_result_escape(p->arena, step->result);
    // A Restore drops its steps, so only its notes reach the user.
    if (p->view->op->base.descriptor == restore_type.type && !is_empty(known->result->note))
        restore_note(p, "Warning of node %s: %s", or_empty(step->node), known->result->note);
}

Steps__Step *plan_node_step(const operation_plan_t *p, const char *node,
                            Steps__Step__Action action) {
    Steps__Step *step = msg_new(p->arena, &steps__step__descriptor);
    step->node = node;
    step->operation = p->view->op->metadata->uid;
    step->action = action;
    return step;
}

static Operations__OperationStep *begin_step(operation_plan_t *p, step_key_t key,
                                             const step_request_t *request) {
    const Api__PodExec *command = request->command;
    Operations__OperationStep *step = plan_add_done(p, key);
    step->state = OPERATION_RUNNING;
    step->node = request->step ? request->step->node : NULL;
    if (command)
        step->pod = PLAN_TEXT(p, "%s/%s/%s", command->namespace_, command->pod, request->pod_uid);
    return step;
}

static bool is_out_of_patience(const operation_plan_t *p, const Operations__OperationStep *step,
                               const step_request_t *request) {
    return step->number == p->view->step.number &&
           p->view->step.unreachable_ms >=
               (request->patience_ms ? request->patience_ms : PATIENCE_MS);
}

const Operations__OperationStep *plan_try(operation_plan_t *p, step_key_t key,
                                          step_request_t request) {
    Operations__OperationStep *step = plan_find(p, key);
    if (has_state(step, OPERATION_RUNNING) && is_out_of_patience(p, step, &request)) {
        fail_step(p, step, p->view->step.err, p->view->step.text);
        if (err_is_retryable(p->view->step.err)) step->reason = UNREACHABLE;
    }
    const bool repeats = request.must_succeed && has_state(step, OPERATION_FAILED);
    if (repeats && p->quiet_ms < RETRY_MS) {
        plan_wait(p, OPERATION_WAIT_RETRY,
                  PLAN_TEXT(p, "the next attempt to %s: %s", step->name, step->message));
        return NULL;
    }
    if (repeats || has_state(step, OPERATION_CANCELLED)) {
        plan_drop(p, step);
        step = NULL;
    }
    if (!step) step = begin_step(p, key, &request);
    if (!has_state(step, OPERATION_RUNNING)) return step;
    if (request.step) request.step->number = step->number;
    if (request.receiver) request.receiver->number = step->number;
    p->asked = step;
    p->request = request;
    return NULL;
}

const Operations__OperationStep *plan_do(operation_plan_t *p, step_key_t key,
                                         step_request_t request) {
    const Operations__OperationStep *step = plan_try(p, key, request);
    if (!step || step_has_succeeded(step)) return step;
    plan_fail(p, "%s: %s", step->name, step->message);
    return NULL;
}

// Returns when the last operation of this kind has failed on that master, or 0.
static int64_t failed_on_ms(const operation_view_t *v, const char *master) {
    const operation_t *last = NULL;
    for (size_t i = 0; i < v->operations.len; i++) {
        const operation_t *op = (const operation_t *)v->operations.at[i];
        if (op->base.descriptor == v->op->base.descriptor && operation_has_ended(op) &&
            streq(or_empty(op->status->node), master) && (!last || operation_is_later(op, last)))
            last = op;
    }
    if (!last || !streq(or_empty(last->status->phase), OPERATION_FAILED)) return 0;
    return time_wall_ms(last->status->completiontime);
}

const char *plan_find_master(const operation_plan_t *p, step_id_t refusal, const char *except) {
    const char *best = NULL;
    for (size_t i = 0; i < p->view->masters_len; i++) {
        const char *name = p->view->masters[i];
        if (streq(name, except) || !cluster_ready_node(p->cluster, name) ||
            plan_find(p, STEP_KEY(refusal, name)))
            continue;
        if (!best || failed_on_ms(p->view, name) < failed_on_ms(p->view, best)) best = name;
    }
    return best;
}

// A master that is not Ready fails the step after some minutes, which then says so.
bool plan_choose_master(operation_plan_t *p, const char *named, step_id_t refusal) {
    if (is_empty(p->status->node)) p->status->node = named;
    if (is_empty(p->status->node)) p->status->node = plan_find_master(p, refusal, "");
    if (is_empty(p->status->node) && p->view->masters_len) p->status->node = p->view->masters[0];
    return !is_empty(p->status->node) || plan_wait(p, OPERATION_WAIT_MASTER, "a master");
}

const Operations__OperationStep *plan_try_on_master(operation_plan_t *p, const char *named,
                                                    step_id_t refusal, step_key_t key,
                                                    Steps__Step *step) {
    if (!plan_choose_master(p, named, refusal)) return NULL;
    for (;;) {
        step->node = p->status->node;
        const Operations__OperationStep *tried = plan_try(p, key, (step_request_t){.step = step});
        if (!tried || step_has_succeeded(tried) || !is_empty(named)) return tried;
        const char *next = plan_find_master(p, refusal, p->status->node);
        if (!next) return tried;
        step_key_set(p->arena, plan_find(p, key), STEP_KEY(refusal, p->status->node));
        p->status->node = next;
    }
}

bool plan_poll(operation_plan_t *p, int64_t again_ms) {
    p->again_ms = again_ms;
    return false;
}

bool plan_wait(operation_plan_t *p, const char *reason, const char *what) {
    p->wait = (operation_wait_t){.reason = reason, .what = what};
    return plan_poll(p, WAIT_POLL_MS);
}

void plan_note_failure(operation_plan_t *p, const char *cause) {
    if (!is_empty(p->status->outcome)) return;
    p->status->outcome = OPERATION_FAILED;
    p->status->message = problem_escape(p->arena, cause);
}

bool plan_fail(operation_plan_t *p, const char *format, ...) {
    text_t cause = {.arena = p->arena};
    va_list args;
    va_start(args, format);
    text_addv(&cause, format, args);
    va_end(args);
    plan_note_failure(p, text_str(&cause));
    p->gives_up = true;
    return false;
}

Operations__OperationVolume *plan_add_volume(operation_plan_t *p, const char *name,
                                             const char *claim) {
    Operations__OperationStatus *s = p->status;
    Operations__OperationVolume *volume =
        msg_new(p->arena, &operations__operation_volume__descriptor);
    volume->name = name;
    volume->claim = claim;
    volume->state = OPERATION_RUNNING;
    s->volumes = grown(p->arena, s->volumes, s->n_volumes);
    return s->volumes[s->n_volumes++] = volume;
}
