#include "actors/steps/backup/backup_turn.h"
#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/operations/command_lease.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/client/api_client.h"

#define LEASE_NAME "troupe-backup-schedule"

enum { LEASE_WAIT_MS = 20 * 1000, LEASE_POLL_MS = 100 };

// Returns false unless the masters share a schedule.
static bool read_shared(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret) {
    return !backup_config_read(arena, vars, ret, NULL) && ret->is_clusters_location &&
           ret->interval_ms;
}

// With backupHour, all masters decide in the same second. The Lease exists from the list of the
// Backups until the new one is created. One that a killed command has left only delays the next.
static void await_lease(const operation_follower_t *f) {
    ProtobufCMessage *lease = msg_new(f->arena, lease_kind.type);
    object_meta(f->arena, lease)->name = LEASE_NAME;
    const bytes_t packed = msg_pack(f->arena, lease);
    Api__Resource resource = api_resource(&lease_kind, COMMAND_LEASE_NAMESPACE, "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    const int64_t end_ms = clock_monotonic_ms() + LEASE_WAIT_MS;
    while (admin_ask(f->client, f->arena, &request.base, &api__reply__descriptor, &reply, NULL) ==
               ERR_EXISTS &&
           clock_monotonic_ms() < end_ms)
        wait_for(LEASE_POLL_MS);
}

void backup_turn_release(operation_follower_t *f, const topology_vars_t *vars) {
    backup_config_t config;
    if (f->client && read_shared(f->arena, vars, &config))
        (void)!admin_delete(f->client, f->arena, &lease_kind, COMMAND_LEASE_NAMESPACE, LEASE_NAME,
                            NULL);
}

// If the Backups cannot be listed, this master sends its own.
bool backup_turn_take(operation_follower_t *f, const topology_vars_t *vars) {
    Operations__BackupSpec *spec = (Operations__BackupSpec *)f->op->spec;
    backup_config_t config;
    admin_list_t all = {0};
    if (!read_shared(f->arena, vars, &config)) return true;
    await_lease(f);
    if (admin_list(f->client, f->arena, &backup_kind, NULL, "", &all, NULL)) all.len = 0;
    const backup_schedule_t schedule = backup_due_schedule(&config);
    const backup_turn_view_t view = {.node = vars->node,
                                     .place = volume_coverage_place(f->arena, config.location),
                                     .file_wall_ms = backup_last(f->arena, vars).made_wall_ms,
                                     .sent_wall_ms = backup_due_read_sent(f->arena, vars, &config),
                                     .repeats = spec->reusefile,
                                     .backups = (const operation_t *const *)all.at,
                                     .backups_len = all.len};
    const backup_turn_t turn = backup_schedule_turn(&schedule, &view);
    if (turn.sent_wall_ms != view.sent_wall_ms)
        backup_due_write_sent(f->arena, vars, &config, turn.sent_wall_ms);
    if (turn.action == BACKUP_TURN_NONE) backup_turn_release(f, vars);
    if (turn.action != BACKUP_TURN_LOCAL) return turn.action == BACKUP_TURN_SEND;
    // Old objects are deleted by creator, and local ones must not push out those that were sent.
    spec->has_localonly = spec->localonly = true;
    f->op = operation_follow_new(f->arena, &backup_kind, &spec->base, "schedule-local");
    return true;
}

void backup_turn_record(const operation_follower_t *f, const topology_vars_t *vars) {
    const Operations__BackupSpec *spec = (const Operations__BackupSpec *)f->op->spec;
    const Operations__OperationStatus *status = operation_status(f->op);
    const Operations__StepResult *file = status->n_steps ? status->steps[0]->result : NULL;
    const char *repository = STEP_RESULT(file, write).repository;
    backup_config_t config;
    if (!is_empty(repository) && !spec->reusefile && read_shared(f->arena, vars, &config) &&
        streq(repository, volume_coverage_place(f->arena, config.location)))
        backup_due_write_sent(f->arena, vars, &config, backup_last(f->arena, vars).made_wall_ms);
}
