#include "actors/shared/status/operations_status.h"
#include "actors/shared/previous/worded_status.h"
#include "actors/shared/problems/problem_table.h"

// A master and its volumes report a failed backup, also one that has no object.
static void add_failure(const operation_t *op, ProtobufCMessage *const *objects, size_t len,
                        problems_t *out) {
    const Operations__OperationStatus *status = op->status;
    if (!status->n_problems || op->base.descriptor == backup_kind.type) return;
    for (size_t i = 0; i < len; i++)
        if (operation_supersedes((const operation_t *)objects[i], op)) return;
    for (size_t i = 0; i < status->n_problems; i++) {
        const Operations__OperationProblem *p = status->problems[i];
        const bool is_error = streq(or_empty(p->severity), problem_severity_name(PROBLEM_ERROR));
        problems_add(out,
                     (problem_t){.id = or_empty(p->id),
                                 .severity = is_error ? PROBLEM_ERROR : PROBLEM_WARNING,
                                 .subject = or_empty(p->subject),
                                 .name = or_empty(p->name),
                                 .message = or_empty(p->message),
                                 .next_step = arena_printf(
                                     out->arena, "%s (To dismiss this report: troupectl delete %s)",
                                     or_empty(p->nextstep), operation_name(out->arena, op))});
    }
}

void operations_status_add(open_operations_t *open, arena_t *arena,
                           ProtobufCMessage *const *objects, size_t len) {
    const operation_t **at = ARENA_ARRAY(arena, const operation_t *, open->len + len + 1);
    for (size_t i = 0; i < open->len; i++) at[i] = open->at[i];
    open->at = at;
    open->failures.arena = arena;
    for (size_t i = 0; i < len; i++) {
        const operation_t *op = (const operation_t *)objects[i];
        if (operation_has_ended(op))
            add_failure(op, objects, len, &open->failures);
        else
            at[open->len++] = op;
    }
}

const char *operations_status_describe(arena_t *arena, const operation_t *op) {
    const Operations__OperationStep *step = operation_running_step(op);
    const char *state = operation_state(arena, op);
    if (step && !is_empty(step->message))
        state = arena_printf(arena, "%s (%s)", state, step->message);
    return problem_escape(arena, arena_printf(arena, "%s: %s%s%s", operation_name(arena, op),
                                              operation_phase(op), *state ? ", " : "", state));
}

static bool ends_by_itself(const char *reason) {
    return streq(reason, OPERATION_WAIT_OPERATION) || streq(reason, OPERATION_WAIT_ROTATION) ||
           streq(reason, OPERATION_WAIT_SYNC);
}

void operations_status_find_problems(open_operations_t open, problems_t *out) {
    problems_add_all(out, &open.failures);
    for (size_t i = 0; i < open.len; i++) {
        const Operations__OperationStatus *status =
            previous_status_read(out->arena, operation_status(open.at[i]));
        const char *what = or_empty(status->waitingfor);
        if (*what && !ends_by_itself(or_empty(status->waitingreason)))
            PROBLEMS_REPORT(out, PROBLEM_OPERATION_WAITS,
                            .name = operation_name(out->arena, open.at[i]), .cause = what);
    }
}

static const Operations__VolumeMove *as_move(const operation_t *op) {
    return op->base.descriptor == volumemove_kind.type ? (const Operations__VolumeMove *)op : NULL;
}

bool operations_status_moves(open_operations_t open, const char *volume) {
    for (size_t i = 0; i < open.len; i++) {
        const Operations__OperationStatus *status = operation_status(open.at[i]);
        for (size_t k = 0; as_move(open.at[i]) && k < status->n_volumes; k++)
            if (streq(or_empty(status->volumes[k]->name), volume)) return true;
    }
    return false;
}

bool operations_status_moves_to(open_operations_t open, const char *node) {
    for (size_t i = 0; i < open.len; i++) {
        const Operations__VolumeMove *move = as_move(open.at[i]);
        if (move && move->spec && streq(or_empty(move->spec->node), node)) return true;
    }
    return false;
}
