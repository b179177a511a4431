#include "actors/steps/backup/backup_local.h"
#include "actors/shared/steps/step_result.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/backup_file.h"
#include "runtime/api/message/msg.h"

static node_step_t step_of(arena_t *arena, const topology_vars_t *vars, Steps__Backup *backup,
                           Steps__Step__Action action) {
    Steps__Step *request = local_volume_step(arena, vars->node, action);
    request->backup = backup;
    return node_step_new(arena, (step_node_t){}, request);
}

// A typed backup that has written no file has changed nothing, and its user has seen that.
err_t backup_local_run(arena_t *arena, const topology_vars_t *vars, backup_local_t kind,
                       const char **ret_summary, why_t *why) {
    Steps__Backup *backup = msg_new(arena, &steps__backup__descriptor);
    backup->is_local = true;
    backup->is_scheduled = kind != BACKUP_LOCAL_TYPED;
    backup->reuses_file = kind == BACKUP_LOCAL_HOOK;
    const node_step_t write = step_of(arena, vars, backup, STEPS__STEP__ACTION__WRITE_BACKUP);
    const node_step_t hook = step_of(arena, vars, backup, STEPS__STEP__ACTION__RUN_HOOK);
    const node_step_t record = step_of(arena, vars, backup, STEPS__STEP__ACTION__RECORD_BACKUP);
    err_t err = backup_file_step(&write, vars, why);
    *ret_summary = or_empty(write.result->note);
    if (err && kind == BACKUP_LOCAL_TYPED) return err;
    backup->has_file = !err;
    if (!err && STEP_RESULT(write.result, write).hook) err = backup_file_step(&hook, vars, why);
    backup->is_sent = !err;
    backup->failure = err ? arena_strdup(arena, why->text) : "";
    const err_t record_err = backup_file_step(&record, vars, err ? &(why_t){} : why);
    return err ? err : record_err;
}
