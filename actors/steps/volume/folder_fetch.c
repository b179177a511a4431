// folder_fetch - brings the copy of a joined folder, or of a driver's claim, to its place.
//
//     restic ─► FETCHED          the present content ─► REPLACED ─► the trash
//                  └─────────────────────► takes its place
//
// Both work folders lie beside the folder, so it appears by one rename. A mount point cannot be
// renamed. They then lie inside it, and its entries move one by one. After a kill, the next attempt
// first takes REPLACED to the trash, so no data are lost.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/volumes/lost_paths.h"
#include "actors/steps/volume/outside_folder.h"
#include "actors/steps/volume/volume_changed.h"
#include "actors/steps/volume/volume_history.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/human_bytes.h"
#include "runtime/io/beneath.h"
#include "runtime/io/tree_remove.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

constexpr int FOLDER_FLAGS = O_RDONLY | O_DIRECTORY | O_CLOEXEC;
constexpr int64_t RESERVE_BYTES = INT64_C(16) << 20;
constexpr int64_t PROGRESS_MS = INT64_C(5) * 1000;

typedef struct {
    const node_step_t *step;
    arena_t *arena;
    const Steps__Volume *volume;
    outside_folder_t folder;
    int home;                       // the folder that has the next three; open until the step ends
    const char *name;               // nullptr: `home` is the folder itself, a mount point
    const char *fetched, *replaced; // the names of the work folders
    bool is_tight;                  // the files fit only if they have holes
    int64_t reported_ms;
} folder_fetch_t;

static int open_work_folder(const folder_fetch_t *f, const char *name) {
    return openat(f->home, name, FOLDER_FLAGS | O_NOFOLLOW);
}

static err_t remove_fetched(const folder_fetch_t *f, why_t *why) {
    return tree_remove(arena_printf(f->arena, "%s/%s", beneath_path(f->home).text, f->fetched),
                       TREE_MOUNTS_STAY, why);
}

// ---- the trash ----------------------------------------------------------------------------------
// Returns ERR_UNSUPPORTED if the trash is on another file system.
static err_t move_to_trash(const folder_fetch_t *f, int parent, const char *name, why_t *why) {
    const volume_target_t owner = volume_step_target(f->step);
    const volume_record_t record = {.state = VOLUME_STATE_DELETED,
                                    .namespace_ = owner.namespace_,
                                    .claim = owner.claim};
    CLEANUP(volume_folders_done) volume_folders_t all;
    err_t err =
        volume_folders_init(&all, arena_printf(f->arena, "%s/" VOLUMES_FOLDER, f->step->node.data),
                            why);
    if (err) return err;
    volume_folder_t to = {.name = volume_folders_free_name(&all, f->volume->name, true),
                          .is_in_trash = true};
    const char *path = arena_strdup(f->arena, volume_folder_path(&all, &to));
    err = volume_folder_write(&all, &to, &record, why);
    if (err) return err;
    if (renameat2(parent, name, AT_FDCWD, path, RENAME_NOREPLACE)) {
        const int code = errno;
        volume_folder_forget(&all, &to);
        return code == EXDEV ? ERR_UNSUPPORTED : why_errno(why, code, "move it to %s", path);
    }
    f->step->result->note =
        arena_printf(f->arena, "its former content is in that node's trash, %s", path);
    volume_changed_notify(&f->step->node);
    return fs_sync_disk(path, why);
}

static const char *watch_copy(void *arg) {
    folder_fetch_t *f = arg;
    if (clock_monotonic_ms() >= f->reported_ms + PROGRESS_MS) {
        node_step_progress(0, "%s: copying its former content to the trash", f->volume->claim);
        f->reported_ms = clock_monotonic_ms();
    }
    const mirror_size_t room = volume_step_room(f->step);
    return room.bytes < 0 || room.inodes < 0 ? "the disk of the trash has no room" : nullptr;
}

static err_t copy_to_trash(folder_fetch_t *f, int replaced, why_t *why) {
    const char *to = arena_printf(f->arena, "%s" VOLUME_COPIES "/replaced", f->step->node.data);
    CLEANUP(volume_mirror_done)
    volume_mirror_t m = {.arena = f->arena,
                         .to = to,
                         .links = arena_printf(f->arena, "%s.links", to),
                         .quiet_wall_ms = INT64_MIN,
                         .flush_wall_ms = clock_wall_ms(),
                         .check = watch_copy,
                         .check_arg = f};
    mirror_size_t needed = {};
    err_t err = volume_stage_show_source(beneath_path(replaced).text, why);
    if (!err) err = volume_mirror_measure(&m, VOLUME_SOURCE, &needed, why);
    if (!err && needed.bytes > volume_step_room(f->step).bytes)
        err = why_set(why, ERR_DISK_FULL, "the disk of the trash cannot spare %s",
                      human_bytes(f->arena, (uint64_t)needed.bytes));
    if (!err) err = volume_mirror_update(&m, VOLUME_SOURCE, false, why);
    (void)!volume_stage_show_source(nullptr, nullptr);
    (void)!tree_remove(m.links, TREE_MOUNTS_STAY, nullptr);
    if (!err) err = fs_sync_disk(to, why);
    if (!err) err = move_to_trash(f, AT_FDCWD, to, why);
    (void)!tree_remove(to, TREE_MOUNTS_STAY, nullptr);
    return err;
}

// Removes both work folders. REPLACED loses its name first, so no rest of it goes to the trash.
static err_t clear_work_folders(folder_fetch_t *f, why_t *why) {
    err_t err = remove_fetched(f, why);
    if (err || !unlinkat(f->home, f->replaced, AT_REMOVEDIR) || errno == ENOENT) return err;
    CLEANUP(close_fdp) int replaced = open_work_folder(f, f->replaced);
    err = replaced < 0 ? why_errno(why, errno, "open it")
                       : move_to_trash(f, f->home, f->replaced, why);
    if (err == ERR_UNSUPPORTED) {
        err = copy_to_trash(f, replaced, why);
        if (!err && renameat(f->home, f->replaced, f->home, f->fetched))
            err = why_errno(why, errno, "remove it");
        if (!err) return remove_fetched(f, why);
    }
    return err ? why_wrap(why, err, "its former content stays in %s %s it, until you delete that",
                          f->replaced, f->name ? "beside" : "inside")
               : ERR_OK;
}

// ---- the download -------------------------------------------------------------------------------
static int64_t free_bytes(const folder_fetch_t *f) {
    struct statvfs disk;
    if (fstatvfs(f->home, &disk) || !disk.f_blocks) return INT64_MAX; // a share may not report it
    return (int64_t)(disk.f_bavail * disk.f_frsize);
}

static const char *watch_room(void *arg) {
    const folder_fetch_t *f = arg;
    return f->is_tight && free_bytes(f) < RESERVE_BYTES ? "its disk has no room for the copy"
                                                        : nullptr;
}

static err_t check_room(folder_fetch_t *f, const restic_t *restic, const char *id, why_t *why) {
    const int64_t room = free_bytes(f);
    f->is_tight = volume_step_copy_size(restic, id, "restore-size") > room;
    const int64_t least = f->is_tight ? volume_step_copy_size(restic, id, "raw-data") : 0;
    if (least <= room) return ERR_OK;
    return why_set(why, ERR_DISK_FULL,
                   "the copy needs %s beside the present content, and the disk has room for %s",
                   human_bytes(f->arena, (uint64_t)least), human_bytes(f->arena, (uint64_t)room));
}

static err_t download(folder_fetch_t *f, const char *id, int *ret_fd, why_t *why) {
    restic_t restic = volume_step_restic(f->step, 0);
    err_t err = check_room(f, &restic, id, why);
    if (err) return err;
    restic.check = watch_room;
    restic.check_arg = f;
    if (!mkdirat(f->home, f->fetched, 0700)) *ret_fd = open_work_folder(f, f->fetched);
    if (*ret_fd < 0) return why_errno(why, errno, "make a work folder for %s", f->folder.path);
    err = volume_stage_show(beneath_path(*ret_fd).text, why);
    if (!err) err = restic_snapshots_restore(&restic, id, "/" VOLUME_STAGE, why);
    (void)!volume_stage_show(nullptr, nullptr);
    return err ? err : fs_sync_disk(beneath_path(*ret_fd).text, why);
}

// ---- the exchange -------------------------------------------------------------------------------
// A pod with a mount at or below the folder would go on with the former content.
static err_t check_unused(const folder_fetch_t *f, why_t *why) {
    const char **mounts = nullptr;
    const pid_t user = f->name ? volume_user(f->folder.path) : 0;
    if (user)
        return why_set(why, ERR_CONFLICT,
                       "process %d has it mounted, and would not see the copy. Stop its pod", user);
    // On a new machine pods wait for an empty disk, while their status is still that of the lost
    // one.
    const char *mark = arena_printf(f->arena, "%s/" LOST_PATHS_MARK, f->step->node.data);
    if (!f->name && f->volume->n_pods && fs_is_missing(mark))
        return why_set(why, ERR_CONFLICT, "a pod uses it, although it has no data. Stop that pod");
    if (f->folder.fd < 0) return ERR_OK;
    const err_t err =
        outside_folder_find_mounts(f->arena, beneath_path(f->folder.fd).text, &mounts, why);
    if (err || !*mounts) return err;
    return why_set(why, ERR_CONFLICT, "it contains the mount %s. Unmount that first", *mounts);
}

static err_t move_entries(const folder_fetch_t *f, int from, int to, why_t *why) {
    struct dirent **entries = nullptr;
    const int len = scandirat(from, ".", &entries, nullptr, nullptr);
    err_t err = len < 0 ? why_errno(why, errno, "read %s", f->folder.path) : ERR_OK;
    for (int i = 0; i < len; i++) {
        const char *name = entries[i]->d_name;
        const bool stays = streq(name, ".") || streq(name, "..") || streq(name, f->fetched) ||
                           streq(name, f->replaced);
        if (!err && !stays && renameat(from, name, to, name))
            err = why_errno(why, errno, "move %s/%s", f->folder.path, name);
        free(entries[i]);
    }
    free(entries);
    return err;
}

// A share may refuse to change the owner or the mode of its top.
static err_t exchange_entries(const folder_fetch_t *f, int fetched, why_t *why) {
    struct stat top;
    assert(fetched >= 0);
    (void)unlinkat(fetched, "lost+found", AT_REMOVEDIR);
    const bool had_lost = !unlinkat(f->home, "lost+found", AT_REMOVEDIR);
    CLEANUP(close_fdp)
    int replaced = mkdirat(f->home, f->replaced, 0700) ? -1 : open_work_folder(f, f->replaced);
    if (replaced < 0 || fstat(fetched, &top)) return why_errno(why, errno, "%s", f->folder.path);
    err_t err = move_entries(f, f->home, replaced, why);
    if (!err) err = move_entries(f, fetched, f->home, why);
    if (had_lost) (void)mkdirat(f->home, "lost+found", 0700);
    if (!err &&
        (fchown(f->home, top.st_uid, top.st_gid) || fchmod(f->home, top.st_mode & ALLPERMS)))
        node_step_warn("%s keeps its owner or its mode", f->volume->claim);
    return err;
}

static err_t exchange_folder(const folder_fetch_t *f, why_t *why) {
    if (f->folder.fd >= 0 && renameat(f->home, f->name, f->home, f->replaced))
        return why_errno(why, errno, "move %s aside", f->folder.path);
    // A share may lack the flag. Without it, the call replaces only an empty folder.
    if (!renameat2(f->home, f->fetched, f->home, f->name, RENAME_NOREPLACE) ||
        (errno == EINVAL && !renameat(f->home, f->fetched, f->home, f->name)))
        return ERR_OK;
    return why_errno(why, errno, "%s", f->folder.path);
}

// Data from another repository continue the history of their new place.
static void set_history(const folder_fetch_t *f, int fd, restic_snapshots_t all) {
    if (f->volume->place == STEPS__VOLUME__PLACE__FOLDER &&
        streq(f->volume->owner, f->volume->claim))
        volume_history_begin(f->arena, beneath_path(fd).text, all);
    else
        volume_history_forget(beneath_path(fd).text);
}

static err_t write_mark(const folder_fetch_t *f, why_t *why) {
    const char *records =
        arena_printf(f->arena, "%s/" VOLUMES_FOLDER "/" VOLUME_RECORDS, f->step->node.data);
    const err_t err = fs_make_dirs(records, 0700, why);
    return err ? err : fs_replace(outside_folder_filling_mark(f->step, 0), "", 0, 0600, why);
}

static err_t put_in_place(const folder_fetch_t *f, int fetched, restic_snapshots_t all,
                          why_t *why) {
    const char *mark = outside_folder_filling_mark(f->step, 0);
    err_t err = f->name ? ERR_OK : write_mark(f, why);
    if (err) return err;
    set_history(f, f->name ? fetched : f->home, all);
    err = f->name ? exchange_folder(f, why) : exchange_entries(f, fetched, why);
    if (!err) err = fs_sync_disk(beneath_path(f->home).text, why);
    if (!err && !unlink(mark)) fs_sync_parent(mark);
    return err;
}

// ---- the step -----------------------------------------------------------------------------------
static err_t open_home(folder_fetch_t *f, why_t *why) {
    const char *path = f->folder.path, *hash = csi_hash(f->arena, f->volume->name);
    f->fetched = arena_printf(f->arena, LOST_PATHS_FETCHED "%.8s", hash);
    f->replaced = arena_printf(f->arena, ".troupe-replaced-%.8s", hash);
    f->home = f->folder.fd;
    if (!f->name) return ERR_OK;
    const char *parent = arena_strndup(f->arena, path, (size_t)(f->name - path));
    CLEANUP(close_fdp) int found = beneath_make("/", parent + 1, 0755);
    f->home = found < 0 ? -1 : beneath_reopen(found, FOLDER_FLAGS);
    return f->home < 0 ? why_errno(why, errno, "%s", parent) : ERR_OK;
}

// Without the mark, a download that is killed would make an empty mount point look as if it had
// data.
static err_t download_marked(folder_fetch_t *f, const char *id, int *ret_fd, why_t *why) {
    const char *mark = outside_folder_filling_mark(f->step, 0);
    const bool marks = !f->name && !f->volume->replaces && fs_is_missing(mark);
    err_t err = marks ? write_mark(f, why) : ERR_OK;
    if (!err) err = download(f, id, ret_fd, why);
    if (!err) err = check_unused(f, why);
    if (err && marks && !remove_fetched(f, nullptr)) (void)unlink(mark);
    return err;
}

static err_t fetch(folder_fetch_t *f, const char *id, restic_snapshots_t all, why_t *why) {
    CLEANUP(close_fdp) int fetched = -1;
    why_t cause;
    err_t err = clear_work_folders(f, why);
    if (!err) err = download_marked(f, id, &fetched, why);
    if (!err) err = put_in_place(f, fetched, all, why);
    close_fdp(&fetched);
    if (!clear_work_folders(f, &cause)) return err;
    if (err) return why_wrap(why, err, "%s; the first error", cause.text);
    f->step->result->note = arena_strdup(f->arena, cause.text);
    return ERR_OK;
}

err_t volume_step_fetch_folder(const node_step_t *step, why_t *why) {
    folder_fetch_t f = {.step = step, .arena = step->arena, .volume = step->request->volumes[0]};
    const restic_t restic = volume_step_restic(step, 0);
    restic_snapshot_t snapshot = {};
    restic_snapshots_t all = {};
    if (f.volume->place == STEPS__VOLUME__PLACE__IMAGES || !*f.volume->name ||
        strchr(f.volume->name, '/'))
        return why_set(why, ERR_MALFORMED, "the step names no folder that it can fetch");
    err_t err = volume_stage_lock(step->arena, &step->node, why);
    if (!err) err = volume_stage_enter(step->arena, &step->node, why);
    if (!err) err = outside_folder_open(step, 0, &f.folder, why);
    if (err) return err;
    if (!f.volume->replaces && outside_folder_has_data(step, 0, &f.folder)) {
        NODE_STEP_RESULT(step, fetch)->keptfolder = true;
        return ERR_OK;
    }
    if (!f.folder.is_mount) f.name = strrchr(f.folder.path, '/') + 1;
    err = check_unused(&f, why);
    if (!err) err = restic_snapshots_list(&restic, &all, why);
    if (!err) err = volume_step_choose_copy(step, all, &snapshot, why);
    if (!err) err = open_home(&f, why);
    if (err) return err;
    NODE_STEP_RESULT(step, fetch)->timemillis = snapshot.wall_ms;
    return fetch(&f, snapshot.id, all, why);
}
