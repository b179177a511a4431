#include "actors/steps/volume/own_volumes.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/steps/volume/volume_action.h"
#include "actors/steps/volume/volume_changed.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include "runtime/format/human_bytes.h"

constexpr size_t COLUMNS = 4;

static err_t open_folders(volume_folders_t *all, const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" VOLUMES_FOLDER, vars->data);
    const err_t err = volume_folders_init(all, path, why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

static bool is_half_synced(volume_folders_t *all, const volume_folder_t *folder) {
    return folder->record.is_replicated &&
           drbd_is_incomplete(
               arena_printf(&all->arena, "%s/" VOLUME_IMAGE, volume_folder_path(all, folder)));
}

// ---- list ---------------------------------------------------------------------------------------
static const char *state_of(volume_folders_t *all, const volume_folder_t *folder) {
    if (folder->is_in_trash)
        return arena_printf(&all->arena, "in the trash for %s%s",
                            human_duration(&all->arena,
                                           volume_record_age_ms(&folder->record, all->now)),
                            folder->record.is_spare ? "; another node may have newer data" : "");
    switch (folder->record.state) {
    case VOLUME_STATE_BOUND: return "bound";
    case VOLUME_STATE_RELEASED: return "retained";
    case VOLUME_STATE_SECOND: return "second copy";
    case VOLUME_STATE_AWAITED:
    case VOLUME_STATE_RESTORED: return "waits for its claim";
    default:
        return folder->record.is_replicated ? "without a claim, may be outdated"
                                            : "without a claim";
    }
}

static const char *class_of(const volume_record_t *record) {
    if (is_empty(record->claim)) return "unknown";
    return record->is_replicated ? REPLICATED_CLASS
           : record->is_sized    ? "local-sized"
                                 : "local-path";
}

static const char *describe_device(arena_t *arena, const Replicas__Facts *facts) {
    const Replicas__Device *d = facts->device;
    if (!d) return "stopped";
    const char *peer =
        facts->record && *facts->record->peer ? facts->record->peer : "the other node";
    if (d->disk < REPLICAS__DEVICE__DISK__UNKNOWN) return "its disk has failed";
    if (d->is_suspended) return "writes are held";
    if (d->connection == REPLICAS__DEVICE__CONNECTION__SYNCING)
        return arena_printf(arena, "syncing with %s, %s left", peer,
                            human_bytes(arena, (uint64_t)d->behind_bytes));
    const bool is_equal = d->connection == REPLICAS__DEVICE__CONNECTION__CONNECTED &&
                          d->disk == REPLICAS__DEVICE__DISK__GOOD && d->peer_disk == d->disk;
    return arena_printf(arena, is_equal ? "in sync with %s" : "NOT in sync with %s", peer);
}

static const char *describe_term(arena_t *arena, const Replicas__Record *record) {
    if (!record) return "";
    return arena_printf(
        arena, "; last primary %s (term %lld)%s", record->leader, (long long)record->term,
        record->different_bytes ? "; the copies DIFFERED, and this may be the sound one" : "");
}

static const char *describe_trashed_copy(arena_t *arena, const topology_vars_t *vars,
                                         const char *name) {
    const replica_files_t files = replica_files_of(arena, vars->data, vars->run,
                                                   arena_printf(arena, VOLUME_TRASH "/%s", name));
    return describe_term(arena, replica_record_read(&files));
}

// It reads the kernel, so it also works without the masters.
static const char *describe_copy(arena_t *arena, const topology_vars_t *vars, const char *name) {
    const replica_files_t files = replica_files_of(arena, vars->data, vars->run, name);
    Replicas__Facts *facts;
    why_t why;
    if (replica_facts_read(&files, NULL, &facts, &why)) return arena_strdup(arena, why.text);
    return arena_printf(arena, "%s%s", describe_device(arena, facts),
                        describe_term(arena, facts->record));
}

static void list(volume_folders_t *all, const topology_vars_t *vars, text_t *out) {
    static const char *const heads[COLUMNS] = {"NAME", "CLAIM", "CLASS", "STATE"};
    const char **cells = ARENA_ARRAY(&all->arena, const char *, (all->len + 1) * COLUMNS);
    for (size_t k = 0; k < COLUMNS; k++) cells[k] = heads[k];
    for (size_t i = 0; i < all->len; i++) {
        const volume_folder_t *folder = &all->at[i];
        const char *state = state_of(all, folder);
        if (folder->record.is_replicated && !folder->is_in_trash)
            state = arena_printf(&all->arena, "%s; %s", state,
                                 describe_copy(&all->arena, vars, folder->name));
        else if (folder->record.is_replicated)
            state = arena_printf(&all->arena, "%s%s", state,
                                 describe_trashed_copy(&all->arena, vars, folder->name));
        if (is_half_synced(all, folder))
            state = arena_printf(&all->arena, "%s; NOT USABLE: its sync has not ended", state);
        const char *row[COLUMNS] = {arena_printf(&all->arena, "%s%s",
                                                 folder->is_in_trash ? VOLUME_IN_TRASH : "",
                                                 folder->name),
                                    volume_record_claim(&all->arena, &folder->record),
                                    class_of(&folder->record), state};
        for (size_t k = 0; k < COLUMNS; k++) cells[(i + 1) * COLUMNS + k] = row[k];
    }
    if (all->len) table_print_cells(cells, all->len + 1, COLUMNS, NULL, out);
}

err_t own_volumes_list(const topology_vars_t *vars, text_t *out, why_t *why) {
    volume_folders_t all CLEANUP(volume_folders_done);
    const err_t err = open_folders(&all, vars, why);
    if (!err) list(&all, vars, out);
    return err;
}

// ---- restore ------------------------------------------------------------------------------------
static bool is_name(const char *text) {
    return !is_empty(text) && *text != '.' &&
           !text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-.")];
}

static err_t restore(arena_t *arena, volume_folders_t *all, const topology_vars_t *vars,
                     const char *name, const char *target, const char *uid,
                     own_volume_restored_t *ret, why_t *why) {
    bool in_trash = has_prefix(name, VOLUME_IN_TRASH);
    volume_folder_t *folder =
        volume_folders_find(all, name + (in_trash ? strlen(VOLUME_IN_TRASH) : 0), in_trash);
    if (!folder)
        return why_set(why, ERR_NOT_FOUND, "this node has no \"%s\"; see `troupe volume list`",
                       name);
    if (is_half_synced(all, folder))
        return why_set(why, ERR_CONFLICT,
                       "%s is from the middle of a sync, and has old and new blocks. Use the copy "
                       "of another node, or a backup",
                       name);
    char *claim = arena_printf(&all->arena, "%s",
                               target ? target : volume_record_claim(&all->arena, &folder->record));
    const char *namespace_ = strsep(&claim, "/");
    // Without the UID, the present namespace of that name may have another owner.
    if (!is_name(namespace_) || !is_name(claim) ||
        (!target && is_empty(folder->record.namespace_uid)))
        return why_set(why, ERR_USAGE, "name the claim that gets the data: NAMESPACE/CLAIM");
    volume_restored_t done;
    const volume_target_t to = {.namespace_ = namespace_,
                                .claim = claim,
                                .is_typed = target != NULL,
                                .namespace_uid = target ? uid : folder->record.namespace_uid};
    err_t err = volume_restore(all, folder, to, &done, why);
    volume_folders_unlock(all);
    if (!err)
        err =
            volume_changed_await(&(step_node_t){.data = vars->data, .run = vars->run}, &done, why);
    if (err) return err;
    *ret = (own_volume_restored_t){.claim = arena_printf(arena, "%s/%s", namespace_, claim),
                                   .folder = arena_strdup(arena, folder->name),
                                   .is_sized = folder->record.is_sized};
    if (done.is_in_place) ret->replaced = arena_printf(arena, VOLUME_IN_TRASH "%s", done.replaced);
    return ERR_OK;
}

err_t own_volumes_restore(arena_t *arena, const topology_vars_t *vars, const char *name,
                          const char *target, const char *uid, own_volume_restored_t *ret,
                          why_t *why) {
    volume_folders_t all CLEANUP(volume_folders_done);
    err_t err = open_folders(&all, vars, why);
    if (err) return err;
    err = restore(arena, &all, vars, name, target, uid, ret, why);
    volume_changed_notify(&(step_node_t){.run = vars->run});
    return err;
}
