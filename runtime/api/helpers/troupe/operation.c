#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/scheme.h"
#include <ctype.h>

static_assert(offsetof(operation_t, status) == offsetof(Operations__Backup, status) &&
                  offsetof(operation_t, status) == offsetof(Operations__VolumeMove, status),
              "the kinds have one layout");
static_assert(offsetof(Operations__BackupSpec, cancel) ==
                  offsetof(Operations__VolumeMoveSpec, cancel),
              "the specs begin alike");
static_assert(offsetof(operation_t, status) == offsetof(Operations__Upgrade, status) &&
                  offsetof(Operations__BackupSpec, cancel) ==
                      offsetof(Operations__UpgradeSpec, cancel),
              "so does Upgrade");
static_assert(offsetof(operation_t, status) == offsetof(Operations__Restore, status) &&
                  offsetof(Operations__BackupSpec, cancel) ==
                      offsetof(Operations__RestoreSpec, cancel),
              "so does Restore");

const Operations__OperationStatus *operation_status(const operation_t *op) {
    static const Operations__OperationStatus none = {.base.descriptor =
                                                         &operations__operation_status__descriptor};
    return op->status ? op->status : &none;
}

bool operation_has_ended(const operation_t *op) { return operation_status(op)->completiontime; }

bool operation_is_cancelled(const operation_t *op) {
    return op->metadata->deletiontimestamp ||
           (op->spec && ((const Operations__BackupSpec *)op->spec)->cancel);
}

bool operation_is_later(const operation_t *a, const operation_t *b) {
    const int64_t a_ms = time_wall_ms(a->status->completiontime);
    const int64_t b_ms = time_wall_ms(b->status->completiontime);
    return a_ms != b_ms ? a_ms > b_ms
                        : strtoll(or_empty(a->metadata->resourceversion), NULL, 0) >
                              strtoll(or_empty(b->metadata->resourceversion), NULL, 0);
}

static const char *text_of_spec(const operation_t *op, const char *name) {
    const ProtobufCFieldDescriptor *field =
        op->spec ? protobuf_c_message_descriptor_get_field_by_name(op->spec->descriptor, name)
                 : NULL;
    if (!field || field->type != PROTOBUF_C_TYPE_STRING ||
        field->label == PROTOBUF_C_LABEL_REPEATED)
        return "";
    return or_empty(*(const char *const *)((const char *)op->spec + field->offset));
}

static bool is_same_text(const char *a, const char *b) { return streq(or_empty(a), or_empty(b)); }

// The kind of a deleted object may be typed in several ways. Custom kinds all count as one.
static bool undeletes_same(const Operations__RestoreDeleted *a,
                           const Operations__RestoreDeleted *b) {
    const kind_t *kind = scheme_by_typed_name(&scheme_compiled, or_empty(a->resource));
    return kind == scheme_by_typed_name(&scheme_compiled, or_empty(b->resource)) &&
           is_same_text(a->name, b->name) &&
           ((kind && !kind->namespaced) ||
            streq(is_empty(a->namespace_) ? "default" : a->namespace_,
                  is_empty(b->namespace_) ? "default" : b->namespace_));
}

static bool restores_same(const Operations__RestoreSpec *a, const Operations__RestoreSpec *b) {
    if (a->deleted && b->deleted) return undeletes_same(a->deleted, b->deleted);
    if (a->folder && b->folder) return is_same_text(a->folder->source, b->folder->source);
    if (a->only && b->only)
        return is_same_text(a->only->namespace_, b->only->namespace_) &&
               is_same_text(a->only->claim, b->only->claim);
    return a->missingvolumes && b->missingvolumes &&
           (is_empty(a->volumesof) || is_same_text(a->volumesof, b->volumesof));
}

bool operation_supersedes(const operation_t *a, const operation_t *b) {
    static const char *const fields[] = {"namespace", "claim"};
    const char *phase = operation_phase(a);
    if (a->base.descriptor != b->base.descriptor || !operation_has_ended(a) ||
        !operation_has_ended(b) || !(streq(phase, OPERATION_SUCCEEDED) || a->status->n_problems))
        return false;
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (!streq(text_of_spec(a, fields[i]), text_of_spec(b, fields[i]))) return false;
    if (a->base.descriptor == &operations__restore__descriptor && a->spec && b->spec &&
        !restores_same((const void *)a->spec, (const void *)b->spec))
        return false;
    return operation_is_later(a, b);
}

const char *operation_name(arena_t *arena, const operation_t *op) {
    char *name = arena_printf(arena, "%s." OPERATION_GROUP "/%s", op->base.descriptor->short_name,
                              or_empty(op->metadata->name));
    for (char *c = name; *c != '.'; c++) *c = (char)tolower(*c);
    return name;
}

const Operations__OperationStep *operation_running_step(const operation_t *op) {
    const Operations__OperationStatus *status = operation_status(op);
    const Operations__OperationStep *last =
        status->n_steps ? status->steps[status->n_steps - 1] : NULL;
    return last && streq(or_empty(last->state), OPERATION_RUNNING) ? last : NULL;
}

const char *operation_phase(const operation_t *op) {
    return is_empty(operation_status(op)->phase) ? "Pending" : op->status->phase;
}

const char *operation_state(arena_t *arena, const operation_t *op) {
    const Operations__OperationStatus *status = operation_status(op);
    const Operations__OperationStep *step = operation_running_step(op);
    if (!is_empty(status->waitingfor))
        return arena_printf(arena, "waits for %s", status->waitingfor);
    if (step && step->percent)
        return arena_printf(arena, "%s: %d%%", or_empty(step->name), step->percent);
    return or_empty(step ? step->name : status->message);
}

const char *operation_part_name(const operation_t *op) {
    return object_label(&op->base, OPERATION_CREATOR) ? op->metadata->name : op->metadata->uid;
}
