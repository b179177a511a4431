#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define STOP_PODS                                                                          \
    "stop the pods of claim %s first, for example with `troupectl scale --replicas=0`. A " \
    "StatefulSet with `whenScaled: Delete` would lose its claims, so change that before"

static volume_folder_t *folder_of(const volume_folders_t *all, volume_state_t state,
                                  const char *namespace_, const char *claim) {
    for (size_t i = 0; i < all->len; i++)
        if (!all->at[i].is_in_trash && all->at[i].record.state == state &&
            volume_record_names(&all->at[i].record, namespace_, claim))
            return &all->at[i];
    return NULL;
}

// A namespace outlasts its claims, so a bound volume has the UID of the present one. NULL: none.
static const char *namespace_uid_of(const volume_folders_t *all, const char *namespace_) {
    for (size_t i = 0; i < all->len; i++) {
        const volume_record_t *record = &all->at[i].record;
        if (!all->at[i].is_in_trash && record->state == VOLUME_STATE_BOUND &&
            streq(or_empty(record->namespace_), namespace_) && !is_empty(record->namespace_uid))
            return record->namespace_uid;
    }
    return NULL;
}

// The folder of a plain volume is open to all users, and a pod may have put any name there. So one
// without a record is sized only if it is closed, and its image is a regular file of root.
static bool is_sized(volume_folders_t *all, const volume_folder_t *folder) {
    if (volume_record_has_class(&folder->record)) return folder->record.is_sized;
    const char *path = volume_folder_path(all, folder);
    struct stat st;
    return !stat(path, &st) && st.st_uid == geteuid() && !(st.st_mode & (S_IWGRP | S_IWOTH)) &&
           !lstat(arena_printf(&all->arena, "%s/" VOLUME_IMAGE, path), &st) &&
           S_ISREG(st.st_mode) && st.st_uid == geteuid();
}

// Mounts show neither a pod between two runs of its container, nor a folder behind a link.
static err_t check_pods(volume_folders_t *all, const volume_folder_t *folder, const char *data_dir,
                        why_t *why) {
    const char *pods = arena_printf(&all->arena, "%s/pods", data_dir);
    DIR *dir = opendir(pods);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "read %s", pods);
    err_t err = ERR_OK;
    for (const struct dirent *e; !err && (e = readdir(dir));) {
        const char *mark = arena_printf(&all->arena, "%s/%s/" POD_CLAIMS_FOLDER "/%s", pods,
                                        e->d_name, folder->name);
        char pod[PATH_MAX];
        if (*e->d_name == '.' || access(mark, F_OK)) continue;
        (void)fs_read_start(mark, pod, sizeof pod);
        err =
            why_set(why, ERR_CONFLICT, "pod %s uses %s, or has ended only seconds ago; " STOP_PODS,
                    pod, folder->name, volume_record_claim(&all->arena, &folder->record));
    }
    closedir(dir);
    return err;
}

static err_t check_unused(volume_folders_t *all, const volume_folder_t *folder, why_t *why) {
    const char *data_dir =
        arena_strndup(&all->arena, all->root, (size_t)(strrchr(all->root, '/') - all->root));
    err_t err = folder->is_in_trash ? ERR_OK : check_pods(all, folder, data_dir, why);
    if (err) return err;
    pid_t user = volume_user(volume_folder_path(all, folder));
    if (!user) return ERR_OK;
    return why_set(why, ERR_CONFLICT, "process %d uses %s; " STOP_PODS, user, folder->name,
                   volume_record_claim(&all->arena, &folder->record));
}

// `present`: the claim's folder, or NULL.
static err_t check(volume_folders_t *all, const volume_folder_t *folder,
                   const volume_folder_t *present, volume_target_t target, why_t *why) {
    if (!folder->is_in_trash && folder->record.state == VOLUME_STATE_BOUND)
        return why_set(why, ERR_CONFLICT, "%s is the present volume of claim %s", folder->name,
                       volume_record_claim(&all->arena, &folder->record));
    if (!folder->is_in_trash && folder->record.is_replicated &&
        volume_loop_of(&all->arena, volume_folder_path(all, folder)))
        return why_set(why, ERR_CONFLICT, "%s is a copy that claim %s still uses", folder->name,
                       volume_record_claim(&all->arena, &folder->record));
    if (present && target.present_uid &&
        !streq(target.present_uid, or_empty(present->record.claim_uid)))
        return why_set(why, ERR_CONFLICT,
                       "another claim %s was created meanwhile, and keeps its data",
                       volume_record_claim(&all->arena, &present->record));
    if (present && !target.is_typed && !is_empty(target.namespace_uid) &&
        !streq(target.namespace_uid, or_empty(present->record.namespace_uid)))
        return why_set(
            why, ERR_CONFLICT,
            "%s is of an earlier namespace %s, which may have had another owner. To give "
            "the data to the present one, add %s/%s",
            folder->name, target.namespace_, target.namespace_, target.claim);
    if (!present && is_empty(target.namespace_uid))
        return why_set(why, ERR_NOT_FOUND,
                       "the data must not go to a later namespace %s, and this node does not know "
                       "the present one. Add "
                       "--namespace-uid with the output of `troupectl get namespace %s -o "
                       "jsonpath={.metadata.uid}`",
                       target.namespace_, target.namespace_);
    if (present && present->record.is_sized != is_sized(all, folder))
        return why_set(why, ERR_INVALID, "%s needs a claim of the class %s", folder->name,
                       present->record.is_sized ? "local-path" : "local-sized or replicated");
    err_t err = check_unused(all, folder, why);
    return err || !present ? err : check_unused(all, present, why);
}

// The new name is that of no PersistentVolume, so the deletion of the old one has no effect on it.
static err_t make_waiting(volume_folders_t *all, volume_folder_t *folder, volume_target_t target,
                          why_t *why) {
    const char *namespace_ = target.namespace_, *claim = target.claim;
    const volume_record_t *old = &folder->record;
    const volume_folder_t to = {
        .name = volume_folders_free_name(
            all, arena_printf(&all->arena, "restored-%.100s-%.100s", namespace_, claim), false),
        .record = {.state = VOLUME_STATE_RESTORED,
                   .namespace_ = namespace_,
                   .namespace_uid = target.namespace_uid,
                   .claim = claim,
                   .origin = is_empty(old->claim_uid) ? old->origin : old->claim_uid,
                   .is_sized = is_sized(all, folder)}};
    volume_folder_t *earlier = folder_of(all, VOLUME_STATE_RESTORED, namespace_, claim);
    if (earlier == folder) return volume_folder_write(all, folder, &to.record, why);
    if (earlier) {
        volume_record_t record = earlier->record;
        record.state = VOLUME_STATE_UNCLAIMED;
        if (volume_folder_write(all, earlier, &record, why)) return ERR_IO;
    }
    return volume_folder_move(all, folder, &to, why);
}

// The node of a replicated volume finds the mark, and replaces the other copy too.
static err_t mark_restored(volume_folders_t *all, const volume_folder_t *folder, why_t *why) {
    const char *path = volume_folder_path(all, folder);
    (void)unlink(arena_printf(&all->arena, "%s/" VOLUME_REPLICA, path));
    return fs_replace(arena_printf(&all->arena, "%s/" VOLUME_RESTORED, path), "", 0, 0600, why);
}

err_t volume_restore(volume_folders_t *all, volume_folder_t *folder, volume_target_t target,
                     volume_restored_t *ret, why_t *why) {
    volume_folder_t *present = folder_of(all, VOLUME_STATE_BOUND, target.namespace_, target.claim);
    *ret = (volume_restored_t){0};
    if (is_empty(target.namespace_uid) && !present)
        target.namespace_uid = namespace_uid_of(all, target.namespace_);
    err_t err = check(all, folder, present, target, why);
    if (present) target.namespace_uid = present->record.namespace_uid;
    if (!err) err = make_waiting(all, folder, target, why);
    if (!err && present && present->record.is_replicated) err = mark_restored(all, folder, why);
    if (err || !present) return err;
    volume_folder_t place = *present;
    place.record.origin = folder->record.origin;
    present->record.claim_uid = NULL; // so these data do not return from the trash by themselves
    err = volume_trash_put(all, present, 0, why);
    if (err == ERR_UNSUPPORTED)
        return why_set(why, err,
                       "%1$s is a disk of its own, so the data are in %2$s, until you delete "
                       "them. Empty that disk, and type on its node: sudo cp -a %2$s/. %1$s",
                       volume_folder_path(all, present), volume_folder_path(all, folder));
    if (!err) err = volume_folder_move(all, folder, &place, why);
    if (err) return why_wrap(why, err, "the data are in %s", volume_folder_path(all, folder));
    *ret = volume_restore_result(folder);
    ret->replaced = present->name;
    return ERR_OK;
}

volume_folder_t *volume_restore_find(const volume_folders_t *all, volume_target_t target,
                                     const char *origin) {
    static const volume_state_t states[] = {VOLUME_STATE_RESTORED, VOLUME_STATE_BOUND};
    for (size_t i = 0; !is_empty(origin) && i < LENGTH_OF(states); i++) {
        volume_folder_t *found = folder_of(all, states[i], target.namespace_, target.claim);
        if (found && streq(or_empty(found->record.origin), origin)) return found;
    }
    return NULL;
}

volume_restored_t volume_restore_result(const volume_folder_t *folder) {
    volume_restored_t done = {.is_in_place = true};
    if (folder->record.is_replicated)
        (void)snprintf(done.replica, sizeof done.replica, "%s", folder->name);
    return done;
}
