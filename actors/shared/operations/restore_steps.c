// restore_steps - the steps and the notes that all forms of a Restore use. Pure.
#include "actors/shared/operations/restore_phases.h"
#include "runtime/api/message/repeated.h"

enum { NOTES_MAX = 200, LAST_MS_OF_SECOND = 999 };

const Operations__RestoreSpec *restore_spec(const operation_plan_t *p) {
    return ((const Operations__Restore *)p->view->op)->spec;
}

// A Backup that ran during the question or a wait may have copied the damage that is to be undone.
static int64_t before_ms_of(const operation_plan_t *p) {
    const Operations__RestoreSpec *spec = restore_spec(p);
    const int64_t created_ms = time_wall_ms(p->view->op->metadata->creationtimestamp);
    int64_t before_ms = spec->before ? time_wall_ms(spec->before) : (INT64_MAX / 1000 - 1) * 1000;
    if (spec->shownat && time_wall_ms(spec->shownat) < before_ms)
        before_ms = time_wall_ms(spec->shownat);
    if (plan_find(p, RESTORE_WAIT_STEP) && created_ms < before_ms) before_ms = created_ms;
    return before_ms + LAST_MS_OF_SECOND;
}

void restore_note_wait(operation_plan_t *p) {
    if (!is_empty(operation_status(p->view->op)->waitingfor) && !plan_find(p, RESTORE_WAIT_STEP))
        (void)plan_add_done(p, RESTORE_WAIT_STEP);
}

Steps__Fetch *restore_fetch(const operation_plan_t *p) {
    Steps__Fetch *fetch = msg_new(p->arena, &steps__fetch__descriptor);
    fetch->before_ms = before_ms_of(p);
    fetch->has_time = restore_spec(p)->before != NULL;
    return fetch;
}

// Each master with the same backupLocation can give the passwords.
static const char *ready_master(const operation_plan_t *p) {
    const char *own = or_empty(p->status->node);
    for (size_t i = 0; !cluster_ready_node(p->cluster, own) && i < p->view->masters_len; i++)
        if (cluster_ready_node(p->cluster, p->view->masters[i]) &&
            !plan_find(p, STEP_KEY(STEP_ID_RESTORE_REFUSED, p->view->masters[i])))
            return p->view->masters[i];
    return *own ? own : NULL;
}

restore_client_t *restore_client_at(const operation_plan_t *p, const char *moment) {
    p->view->client->moment = moment;
    return p->view->client;
}

bool restore_goes_on(operation_plan_t *p, err_t err, const why_t *why) {
    if (err == RESTORE_PENDING || p->view->client->wanted_len) return false;
    return !err || plan_fail(p, "%s", why->text);
}

void restore_note(const operation_plan_t *p, const char *format, ...) {
    text_t text = {.arena = p->arena};
    va_list args;
    if (p->status->n_notes > NOTES_MAX) return;
    va_start(args, format);
    text_addv(&text, format, args);
    va_end(args);
    const char *note = problem_escape(p->arena, text_str(&text));
    if (REPEATED_HAS(p->status, notes, note)) return;
    if (p->status->n_notes == NOTES_MAX) note = "Further notes are left out.";
    REPEATED_ADD(p->arena, p->status, notes, note);
}

Steps__Step *restore_master_step(const operation_plan_t *p, Steps__Step__Action action) {
    const Operations__RestoreSpec *spec = restore_spec(p);
    Steps__Step *step = plan_node_step(p, or_empty(p->status->node), action);
    step->part = msg_new(p->arena, &steps__part__descriptor);
    step->part->name = operation_part_name(p->view->op);
    step->part->namespace_ = or_empty(spec->only ? spec->only->namespace_ : NULL);
    step->part->claim = or_empty(spec->only ? spec->only->claim : NULL);
    step->part->before_ms = before_ms_of(p);
    step->part->has_time = spec->before != NULL;
    step->part->backup = or_empty(spec->backup);
    const Operations__OpenResult opened =
        STEP_RESULT(step_result(plan_find(p, RESTORE_OPEN_STEP)), open);
    step->part->repository = or_empty(opened.repository);
    step->part->planned_backup = or_empty(opened.backup);
    return step;
}

const Operations__OperationStep *restore_try_on_node(operation_plan_t *p, step_key_t key,
                                                     Steps__Step *step, int64_t patience_ms) {
    // A master's refusal stays in the status under another key, and the step begins anew.
    Operations__OperationStep *refused = plan_find(p, key);
    const step_key_t asked = STEP_KEY(STEP_ID_RESTORE_REFUSED, or_empty(ready_master(p)));
    if (step_has_failed_with(refused, ERR_FORBIDDEN) && !plan_find(p, asked))
        step_key_set(p->arena, refused, asked);
    const char *master = ready_master(p);
    step_request_t request = {.step = step, .patience_ms = patience_ms};
    if (step->fetch) {
        request.grant = restore_master_step(p, STEPS__STEP__ACTION__GRANT_ACCESS);
        request.grant->node = or_empty(master);
        request.grant->operation = ""; // so that no node keeps its result
        request.grant->volumes = step->volumes;
        request.grant->n_volumes = step->n_volumes;
    }
    return plan_try(p, key, request);
}
