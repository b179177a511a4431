// volume_fetch - brings the copy of a volume from its repository to this node.
//
// The data are written and verified in a hidden folder, which one rename then puts in place.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/restic/restic_snapshots.h"
#include "actors/steps/volume/volume_changed.h"
#include "actors/steps/volume/volume_history.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/base/fs.h"
#include "runtime/format/human_bytes.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define SIZE_KEY "\"total_size\":"

err_t volume_step_choose_copy(const node_step_t *step, restic_snapshots_t all,
                              restic_snapshot_t *ret, why_t *why) {
    const restic_t restic = volume_step_restic(step, 0);
    const Steps__Volume *volume = step->request->volumes[0];
    const Steps__Fetch *fetch = step->request->fetch;
    const int64_t before_ms = fetch->before_ms;
    if (*fetch->refusal) return why_set(why, ERR_NOT_FOUND, "%s", fetch->refusal);
    for (size_t i = 0; i < all.len; i++)
        if (streq(all.at[i].id, fetch->copy)) *ret = all.at[i];
    if (*fetch->copy)
        return ret->id ? ERR_OK
                       : why_set(why, ERR_NOT_FOUND, "%s does not show this node the copy %.8s",
                                 restic.name, fetch->copy);
    const err_t err = fetch->has_time ? ERR_OK : restic_snapshots_check_read(all, why);
    if (err) return err;
    const restic_snapshot_t *own = restic_snapshots_find(all, volume->owner, before_ms);
    const restic_snapshot_t *other = restic_snapshots_find(all, "", before_ms);
    if (own) *ret = *own;
    if (own) return ERR_OK;
    if (!other) return why_set(why, ERR_NOT_FOUND, "%s has no such copy", restic.repository);
    return why_set(why, ERR_NOT_FOUND,
                   "the copies of its volume are of the claim %1$s. If those are the right data, "
                   "restore `--only %1$s`",
                   other->label);
}

int64_t volume_step_copy_size(const restic_t *restic, const char *id, const char *mode) {
    restic_result_t stats;
    if (restic_run(restic, RESTIC_WORDS("stats", id, "--no-lock", "--json", "--mode", mode), &stats,
                   &(why_t){}))
        return 0;
    const char *size = strstr(stats.output, SIZE_KEY);
    return size ? strtoll(size + strlen(SIZE_KEY), nullptr, 10) : 0;
}

static const char *watch_room(void *step) {
    return volume_step_room(step).bytes < 0 ? "the disk has no room for the copy" : nullptr;
}

// A restore that cannot fit would fill the disk, and so empty the trash, before it fails. A
// snapshot does not say how much of its files are holes. So restic may try
// files that are larger than the room, and is watched.
static err_t check_room(const node_step_t *step, const Steps__Volume *volume, const char *id,
                        restic_t *restic, why_t *why) {
    int64_t needed = volume->bytes;
    struct statvfs disk;
    if (!needed && id) needed = volume_step_copy_size(restic, id, "restore-size");
    if (statvfs(arena_printf(step->arena, "%s" VOLUME_COPIES, step->node.data), &disk))
        return ERR_OK;
    const uint64_t room = (uint64_t)disk.f_bavail * disk.f_frsize;
    if ((uint64_t)needed > room && !volume->bytes) {
        needed = volume_step_copy_size(restic, id, "raw-data");
        restic->check = watch_room;
        restic->check_arg = (void *)step;
    }
    if ((uint64_t)needed <= room) return ERR_OK;
    return why_set(why, ERR_DISK_FULL,
                   "the copy needs %s, and the disk has room for %s. `troupe volume list` there "
                   "shows what the trash holds",
                   human_bytes(step->arena, (uint64_t)needed), human_bytes(step->arena, room));
}

// Without `id` the volume stays empty.
static err_t download(const node_step_t *step, const Steps__Volume *volume, const char *id,
                      restic_snapshots_t all, const char *folder, why_t *why) {
    restic_t restic = volume_step_restic(step, 0);
    int64_t bytes = volume->bytes;
    const char *files = folder;
    err_t err = check_room(step, volume, id, &restic, why);
    if (err) return err;
    err = volume_stage_enter(step->arena, &step->node, why);
    if (!err) err = fs_make_dirs(folder, 0755, why);
    if (!err && bytes) err = volume_stage_mount_sized(step->arena, folder, bytes, &files, why);
    if (!err) err = volume_stage_show(files, why);
    if (!err && id) err = restic_snapshots_restore(&restic, id, "/" VOLUME_STAGE, why);
    if (err && bytes && strstr(why->text, "no space left"))
        err = why_wrap(why, err, "the files may need a larger claim than they had");
    if (!err && !id && chmod(VOLUME_STAGE, 0777)) err = why_errno(why, errno, "%s", files);
    if (!err && id) volume_history_begin(step->arena, VOLUME_STAGE, all);
    if (!err) err = fs_sync_disk(files, why);
    (void)!volume_stage_show(NULL, NULL);
    const char *image_mount = arena_printf(step->arena, "%s/" SIZED_VOLUME_MOUNT, folder);
    if (bytes && umount(image_mount) && !err)
        err = why_errno(why, errno, "unmount %s", image_mount);
    return err ? err : fs_sync_disk(folder, why);
}

static err_t put_in_place(const char *from, const char *to, why_t *why) {
    if (renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE))
        return why_errno(why, errno, "%s", to);
    return fs_sync_disk(to, why);
}

static err_t give_to_claim(const node_step_t *step, const Steps__Volume *volume, const char *from,
                           why_t *why) {
    const char *root = arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->node.data);
    const volume_target_t target = volume_step_target(step);
    volume_folders_t all;
    volume_restored_t done = {0};
    err_t err = volume_folders_init(&all, root, why);
    const char *name =
        err ? "" : arena_strdup(step->arena, volume_folders_free_name(&all, "from-backup", false));
    // The class is that of the request. The files are a tenant's, and may have any name.
    const volume_record_t record = {.state = VOLUME_STATE_UNCLAIMED,
                                    .namespace_ = target.namespace_,
                                    .namespace_uid = target.namespace_uid,
                                    .claim = target.claim,
                                    .origin = step->request->operation,
                                    .is_sized = volume->bytes};
    if (!err) err = volume_folder_write(&all, &(volume_folder_t){.name = name}, &record, why);
    if (!err) err = put_in_place(from, arena_printf(step->arena, "%s/%s", root, name), why);
    volume_folders_done(&all);
    if (err) return err;
    err = volume_folders_init(&all, root, why);
    volume_folder_t *folder = err ? NULL : volume_folders_find(&all, name, false);
    if (!err) err = folder ? volume_restore(&all, folder, target, &done, why) : ERR_NOT_FOUND;
    if (err && (!folder || streq(folder->name, name)))
        err = why_wrap(why, err, "`troupe volume list` shows the data as %s", name);
    volume_folders_done(&all);
    return err ? err : volume_changed_await(&step->node, &done, why);
}

// Completes an earlier attempt of this step. Returns ERR_NOT_FOUND if it has not brought the data.
static err_t resume(const node_step_t *step, why_t *why) {
    const char *root = arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->node.data);
    const volume_target_t target = volume_step_target(step);
    volume_folders_t all;
    volume_restored_t done = {0};
    err_t err = volume_folders_init(&all, root, why);
    volume_folder_t *folder =
        err ? NULL : volume_restore_find(&all, target, step->request->operation);
    if (!err && !folder) err = ERR_NOT_FOUND;
    if (folder && folder->record.state == VOLUME_STATE_RESTORED)
        err = volume_restore(&all, folder, target, &done, why);
    else if (folder)
        done = volume_restore_result(folder);
    volume_folders_done(&all);
    return err ? err : volume_changed_await(&step->node, &done, why);
}

// A trial restore leaves its folders, while the real cluster goes on making copies.
static err_t check_present(const node_step_t *step, const Steps__Volume *volume, why_t *why) {
    const restic_t restic = volume_step_restic(step, 0);
    const char *place = volume_step_folder(step, 0);
    const char *files =
        volume->bytes ? arena_printf(step->arena, "%s/" SIZED_VOLUME_MOUNT "/data", place) : place;
    restic_snapshots_t all = {0};
    err_t err = volume_folders_check_own_disk(place, why);
    if (!err && volume_history_is_fetched(step->arena, place)) {
        err = restic_snapshots_list(&restic, &all, why);
        if (!err) err = volume_history_check(step, 0, files, all, why);
    }
    NODE_STEP_RESULT(step, fetch)->keptfolder = !err;
    return err;
}

err_t volume_step_fetch(const node_step_t *step, why_t *why) {
    const Steps__Volume *volume = step->request->volumes[0];
    const restic_t restic = volume_step_restic(step, 0);
    const char *place = volume_step_folder(step, 0);
    const char *hidden = arena_printf(step->arena, "%s" VOLUME_COPIES "/fetched", step->node.data);
    bool is_for_claim = *volume->namespace_uid;
    if (!is_for_claim && !fs_is_missing(place)) return check_present(step, volume, why);
    pid_t user = is_for_claim ? 0 : volume_user(place);
    if (user)
        return why_set(why, ERR_CONFLICT,
                       "process %d of a pod still uses the deleted folder, and would not see the "
                       "copy. Save the data that it has open, and delete the pod",
                       user);
    restic_snapshot_t snapshot = {0};
    restic_snapshots_t all = {0};
    const bool has_data = !step->request->fetch->is_empty;
    err_t err = has_data ? restic_snapshots_list(&restic, &all, why) : ERR_OK;
    if (!err && has_data) err = volume_step_choose_copy(step, all, &snapshot, why);
    if (!err) err = volume_stage_lock(step->arena, &step->node, why);
    if (err) return err;
    NODE_STEP_RESULT(step, fetch)->timemillis = snapshot.wall_ms;
    err = is_for_claim ? resume(step, why) : ERR_NOT_FOUND;
    if (err != ERR_NOT_FOUND) return err;
    err = download(step, volume, snapshot.id, all, hidden, why);
    if (!err && has_data && !is_for_claim)
        err = volume_history_mark_fetched(step, hidden, all, why);
    if (!err)
        err = is_for_claim ? give_to_claim(step, volume, hidden, why)
                           : put_in_place(hidden, place, why);
    (void)!tree_remove(hidden, TREE_MOUNTS_STAY, NULL);
    volume_changed_notify(&step->node);
    return err;
}
