// operations - the kinds of troupe.io: long work that a controller carries out.
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/api/kinds/kind.h"

// ---- preparation --------------------------------------------------------------------------------
static void operation_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    ((operation_t *)obj)->status = NULL;
    add_finalizer(arena, obj, OPERATION_FINALIZER);
    run_once_stamp(arena, obj, NULL);
}

static void operation_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                     const ProtobufCMessage *old) {
    const operation_t *was = (const operation_t *)old;
    keep_status(arena, obj, old);
    // `kubectl replace` would drop it. Once the object is deleted, an administrator may remove it.
    if (!was->metadata->deletiontimestamp) add_finalizer(arena, obj, OPERATION_FINALIZER);
    run_once_stamp(arena, obj, old);
}

static void operation_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                     const ProtobufCMessage *old) {
    keep_spec(arena, obj, old);
    run_once_stamp(arena, obj, old);
}

// ---- validation ---------------------------------------------------------------------------------
static void require(field_errors_t *e, const path_t *item, const char *field, const char *value) {
    if (is_empty(value)) tell_required(e, PATH(item, field), "");
}

// The plans rely on these fields.
static void check_status(const operation_t *op, field_errors_t *e) {
    const Operations__OperationStatus *s = operation_status(op);
    const path_t *status = PATH(ROOT, "status");
    for (size_t i = 0; i < s->n_steps; i++) {
        const path_t *item = PATH_AT(PATH(status, "steps"), i);
        require(e, item, "name", s->steps[i]->name);
        require(e, item, "state", s->steps[i]->state);
    }
    for (size_t i = 0; i < s->n_volumes; i++) {
        const path_t *item = PATH_AT(PATH(status, "volumes"), i);
        require(e, item, "name", s->volumes[i]->name);
        require(e, item, "state", s->volumes[i]->state);
        if (!s->volumes[i]->claim) tell_required(e, PATH(item, "claim"), "");
        if (!s->volumes[i]->node && op->base.descriptor == &operations__volume_move__descriptor)
            tell_required(e, PATH(item, "node"), "");
    }
}

static void check_operation(const operation_t *op, const operation_t *old, field_errors_t *e) {
    check_meta(e, &op->base, old ? &old->base : NULL, false, rule_dns_subdomain);
    if (!old) return;
    check_status(op, e);
    Operations__BackupSpec *was = msg_dup(e->arena, old->spec); // all specs begin with `cancel`
    was->has_cancel = ((const Operations__BackupSpec *)op->spec)->has_cancel;
    was->cancel = ((const Operations__BackupSpec *)op->spec)->cancel;
    if (!msg_equal(op->spec, &was->base))
        tell_forbidden(e, PATH(ROOT, "spec"), "only `cancel` can change; create another object");
    if (operation_has_ended(old) && !operation_has_ended(op))
        tell_forbidden(e, PATH(ROOT, "status"), "an operation that has ended cannot run again");
}

static void check_name(field_errors_t *e, const char *field, const char *name, bool is_required) {
    const path_t *path = PATH(PATH(ROOT, "spec"), field);
    if (!is_empty(name))
        check_rule(e, path, name, rule_dns_subdomain);
    else if (is_required)
        tell_required(e, path, "");
}

static void backup_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    const Operations__BackupSpec *spec = ((const Operations__Backup *)obj)->spec;
    check_operation((const operation_t *)obj, (const operation_t *)old, e);
    check_name(e, "node", spec->node, spec->reusefile);
    if (spec->verifyonly &&
        (spec->scheduled || spec->reusefile || spec->localonly || spec->n_acceptedlosses))
        tell_forbidden(e, PATH(ROOT, "spec"), "`verifyOnly` goes only with `node`");
}

static void volumemove_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const Operations__VolumeMoveSpec *spec = ((const Operations__VolumeMove *)obj)->spec;
    check_operation((const operation_t *)obj, (const operation_t *)old, e);
    check_name(e, "namespace", spec->namespace_, true);
    check_name(e, "claim", spec->claim, true);
    check_name(e, "node", spec->node, true);
}

static void check_part(const Operations__RestorePart *only, field_errors_t *e) {
    const path_t *path = PATH(PATH(ROOT, "spec"), "only");
    const char *const names[][2] = {{"namespace", only->namespace_},
                                    {"claim", only->claim},
                                    {"newNamespace", only->newnamespace},
                                    {"newClaim", only->newclaim},
                                    {"node", only->node}};
    require(e, path, "namespace", only->namespace_);
    if (!is_empty(only->newclaim)) require(e, path, "claim", only->claim);
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (!is_empty(names[i][1]))
            check_rule(e, PATH(path, names[i][0]), names[i][1], rule_dns_subdomain);
}

// The plan checks the form of a folder.
static void check_folder(const Operations__RestoreFolder *folder, field_errors_t *e) {
    const path_t *path = PATH(PATH(ROOT, "spec"), "folder");
    require(e, path, "source", folder->source);
    if (!strchr(or_empty(folder->source), ':')) require(e, path, "volume", folder->volume);
    if (!is_empty(folder->volume))
        check_rule(e, PATH(path, "volume"), folder->volume, rule_dns_subdomain);
}

static void restore_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    const Operations__RestoreSpec *spec = ((const Operations__Restore *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_operation((const operation_t *)obj, (const operation_t *)old, e);
    check_name(e, "node", spec->node, false);
    if (!!spec->deleted + !!spec->only + !!spec->folder + !!spec->missingvolumes != 1)
        tell_required(e, path, "set one of `deleted`, `only`, `folder` and `missingVolumes`");
    if (spec->missingvolumes && (spec->n_namespaceuids || !is_empty(spec->planhash)))
        tell_forbidden(e, path, "`missingVolumes` has no `namespaceUIDs` and no `planHash`");
    check_name(e, "volumesOf", spec->volumesof, false);
    if (!is_empty(spec->volumesof) && !spec->missingvolumes)
        tell_forbidden(e, path, "`volumesOf` needs `missingVolumes`");
    if (spec->folder) check_folder(spec->folder, e);
    if (spec->only) check_part(spec->only, e);
    if (!spec->deleted) return;
    require(e, PATH(path, "deleted"), "resource", spec->deleted->resource);
    require(e, PATH(path, "deleted"), "name", spec->deleted->name);
    if (spec->before || !is_empty(spec->node) || !is_empty(spec->backup))
        tell_forbidden(e, path, "`deleted` has no `before`, no `backup` and no `node`");
}

static void upgrade_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    enum { SHA256_DIGITS = 64 };
    const Operations__UpgradeSpec *spec = ((const Operations__Upgrade *)obj)->spec;
    const path_t *files = PATH(PATH(ROOT, "spec"), "files");
    check_operation((const operation_t *)obj, (const operation_t *)old, e);
    check_name(e, "node", spec->node, false);
    if (!spec->n_files) tell_required(e, files, "");
    for (size_t i = 0; i < spec->n_files; i++) {
        const char *path = or_empty(spec->files[i]->path), *sum = or_empty(spec->files[i]->sha256);
        if (*path != '/')
            tell_invalid(e, PATH(PATH_AT(files, i), "path"), path, "must be an absolute path");
        if (strlen(sum) != SHA256_DIGITS || sum[strspn(sum, "0123456789abcdef")])
            tell_invalid(e, PATH(PATH_AT(files, i), "sha256"), sum,
                         "must be 64 hexadecimal digits in lower case");
    }
    if (spec->has_timeoutseconds && spec->timeoutseconds < UPGRADE_TIMEOUT_MIN_S)
        tell_invalid_int(e, PATH(PATH(ROOT, "spec"), "timeoutSeconds"), spec->timeoutseconds,
                         "must be at least 10");
}

// ---- columns ------------------------------------------------------------------------------------
CELL(phase_cell, operation_t) { return operation_phase(o); }
CELL(state_cell, operation_t) { return operation_state(a, o); }
CELL(master_cell, operation_t) { return or_none(o->status ? o->status->node : NULL); }
CELL(move_node, Operations__VolumeMove) { return o->spec ? o->spec->node : NULL; }
CELL(move_claim, Operations__VolumeMove) {
    if (!o->spec) return NULL;
    return arena_printf(a, "%s/%s", or_empty(o->spec->namespace_), or_empty(o->spec->claim));
}
CELL(restore_subject, Operations__Restore) {
    const Operations__RestoreDeleted *deleted = o->spec ? o->spec->deleted : NULL;
    const Operations__RestorePart *only = o->spec ? o->spec->only : NULL;
    if (deleted)
        return arena_printf(a, "deleted %s/%s", or_empty(deleted->resource),
                            or_empty(deleted->name));
    if (o->spec && o->spec->folder) return o->spec->folder->source;
    if (!only) return "missing volumes";
    return arena_printf(a, "%s%s%s", or_empty(only->namespace_), is_empty(only->claim) ? "" : "/",
                        or_empty(only->claim));
}

#define OPERATION_COLUMNS                                                           \
    {"Phase", "What it does now, or how it has ended.", 0, phase_cell}, COLUMN_AGE, \
        {"State", "Its step, what it waits for, or its failure.", 0, state_cell}, COLUMNS_END

static const column_t backup_columns[] = {
    COLUMN_NAME,
    {"Node", "The master that writes the file.", 0, master_cell},
    OPERATION_COLUMNS,
};
static const column_t restore_columns[] = {
    COLUMN_NAME,
    {"Subject", "What comes back.", 0, restore_subject},
    OPERATION_COLUMNS,
};
static const column_t volumemove_columns[] = {
    COLUMN_NAME,
    {"Claim", "The claim that moves.", 0, move_claim},
    {"Node", "The node that gets it.", 0, move_node},
    OPERATION_COLUMNS,
};
static const column_t upgrade_columns[] = {
    COLUMN_NAME,
    {"Node", "The master that has the files.", 0, master_cell},
    OPERATION_COLUMNS,
};

// ---- the rows -----------------------------------------------------------------------------------
#define OPERATION_KIND                                                                      \
    .group = OPERATION_GROUP, .version = "v1", .verbs = ALL_VERBS, .strategy = WITH_STATUS, \
    .categories = "operations", .subresources = with_status, .defaults = spec_defaults,     \
    .prepare_create = operation_prepare_create, .prepare_update = operation_prepare_update, \
    .prepare_status = operation_prepare_status

const kind_t backup_kind = {
    OPERATION_KIND,
    .name = "Backup",
    .plural = "backups",
    .singular = "backup",
    .type = &operations__backup__descriptor,
    .list_type = &operations__backup_list__descriptor,
    .storage_prefix = OPERATION_GROUP "/backups",
    .columns = backup_columns,
    .validate = backup_validate,
    .validate_status = backup_validate,
};

const kind_t restore_kind = {
    OPERATION_KIND,
    .name = "Restore",
    .plural = "restores",
    .singular = "restore",
    .type = &operations__restore__descriptor,
    .list_type = &operations__restore_list__descriptor,
    .storage_prefix = OPERATION_GROUP "/restores",
    .columns = restore_columns,
    .validate = restore_validate,
    .validate_status = restore_validate,
};

const kind_t volumemove_kind = {
    OPERATION_KIND,
    .name = "VolumeMove",
    .plural = "volumemoves",
    .singular = "volumemove",
    .type = &operations__volume_move__descriptor,
    .list_type = &operations__volume_move_list__descriptor,
    .storage_prefix = OPERATION_GROUP "/volumemoves",
    .columns = volumemove_columns,
    .validate = volumemove_validate,
    .validate_status = volumemove_validate,
};

const kind_t upgrade_kind = {
    OPERATION_KIND,
    .name = "Upgrade",
    .plural = "upgrades",
    .singular = "upgrade",
    .type = &operations__upgrade__descriptor,
    .list_type = &operations__upgrade_list__descriptor,
    .storage_prefix = OPERATION_GROUP "/upgrades",
    .columns = upgrade_columns,
    .validate = upgrade_validate,
    .validate_status = upgrade_validate,
};
