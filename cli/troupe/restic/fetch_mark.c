#include "cli/troupe/restic/fetch_mark.h"
#include "actors/kubelet/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/format/shell_word.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *volumes_root(const volume_step_t *step) {
    return arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->vars->data);
}

static const char *mark_path(const volume_step_t *step, const node_t *volume) {
    return arena_printf(step->arena, VOLUME_FETCHED, volumes_root(step),
                        or_empty(node_get_str(volume, "folder")));
}

static int64_t newest_copy_ms(const node_t *volume, restic_snapshots_t all) {
    const restic_snapshot_t *newest =
        restic_snapshots_find(all, or_empty(node_get_str(volume, "owner")), INT64_MAX);
    return newest ? newest->wall_ms : 0;
}

err_t fetch_mark_write(const volume_step_t *step, const node_t *volume, const char *fetched,
                       restic_snapshots_t all, why_t *why) {
    struct stat folder;
    if (stat(fetched, &folder)) return why_errno(why, errno, "%s", fetched);
    const char *text =
        arena_printf(step->arena, "newest %lld\ninode %lld\n",
                     (long long)newest_copy_ms(volume, all), (long long)folder.st_ino);
    const err_t err =
        fs_make_dirs(arena_printf(step->arena, "%s/" VOLUME_RECORDS, volumes_root(step)), 0700,
                     why);
    return err ? err : fs_replace(mark_path(step, volume), text, strlen(text), 0600, why);
}

// Other data may have taken the folder's name since. A replicated volume is also copied by its
// other node, and has a record that says which data are current.
bool fetch_mark_exists(const volume_step_t *step, const node_t *volume) {
    const char *path = volume_step_folder(step, volume);
    const int64_t inode = fs_number_after(mark_path(step, volume), "inode ");
    struct stat folder;
    return inode && !stat(path, &folder) && (int64_t)folder.st_ino == inode &&
           fs_is_missing(arena_printf(step->arena, "%s/" VOLUME_REPLICA, path));
}

err_t fetch_mark_check(const volume_step_t *step, const node_t *volume, restic_snapshots_t all,
                       why_t *why) {
    const int64_t newest_ms = newest_copy_ms(volume, all);
    const char *mark = mark_path(step, volume);
    if (!fetch_mark_exists(step, volume) || newest_ms <= fs_number_after(mark, "newest "))
        return ERR_OK;
    char time[TIME_TEXT_MAX];
    text_t word = {.arena = step->arena};
    shell_word_add(&word, mark);
    return why_set(why, ERR_CONFLICT,
                   "its folder is from an earlier restore, and the location has a later copy (%s). "
                   "To take that, stop its pods and type `sudo troupe restore --only %s`. To keep "
                   "the folder, type on its node `sudo rm %s`",
                   rfc3339_of_ms(newest_ms, time), or_empty(node_get_str(volume, "owner")),
                   text_str(&word));
}

void fetch_mark_remove(const volume_step_t *step, const node_t *volume) {
    const char *mark = mark_path(step, volume);
    if (!unlink(mark)) fs_sync_parent(mark);
}
