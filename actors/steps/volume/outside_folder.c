#include "actors/steps/volume/outside_folder.h"
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/drivers/mount_records.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/user_disk.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/shared/volumes/folder_content.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/base/str_list.h"
#include "runtime/io/beneath.h"
#include "runtime/linux/mountinfo.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

constexpr size_t MOUNTS_MAX = 20;
constexpr int FOLDER_FLAGS = O_RDONLY | O_DIRECTORY | O_CLOEXEC;

const char *outside_folder_files(arena_t *arena, int fd) {
    return arena_strdup(arena, beneath_path(fd).text);
}

// ---- a joined folder ----------------------------------------------------------------------------
static err_t check_apart(const char *path, const char *own, why_t *why) {
    CLEANUP(free_charp) char *real = realpath(own, nullptr);
    if (!real) return why_errno(why, errno, "%s", own);
    if (!mounts_is_at_or_below(path, real) && !mounts_is_at_or_below(real, path)) return ERR_OK;
    return why_set(why, ERR_INVALID, "%s overlaps Troupe's own folder %s", path, real);
}

static err_t open_joined(const node_step_t *step, outside_folder_t *folder, why_t *why) {
    const char *path = folder->path;
    if (*path != '/') return why_set(why, ERR_MALFORMED, "the step's volume lacks `path`");
    err_t err = check_apart(path, step->node.data, why);
    if (!err) err = check_apart(path, step->node.run, why);
    if (!err) err = user_disk_guard(step->node.data, path, why);
    if (err) return err;
    CLEANUP(close_fdp) int found = beneath_find("/", path + 1);
    if (found >= 0) folder->fd = beneath_reopen(found, FOLDER_FLAGS);
    if (folder->fd >= 0 || errno == ENOENT) return ERR_OK;
    if (errno == ENXIO) return why_set(why, ERR_INVALID, "%s is no folder", path);
    if (errno != ELOOP) return why_errno(why, errno, "%s", path);
    return why_set(why, ERR_INVALID,
                   "the way to %s has a link, which a pod might change. `realpath` there prints "
                   "the folder that can join",
                   path);
}

// ---- the mount of a driver ----------------------------------------------------------------------
typedef struct {
    const char *path;
    int held; // the driver's own mount
    int copy; // one that is attached nowhere
} driver_mount_t;

// The folder of a mount that has failed is empty, and must not count as the volume.
static err_t hold_mount(void *arg, why_t *why) {
    driver_mount_t *m = arg;
    CLEANUP(close_fdp) int fd = open(m->path, FOLDER_FLAGS | O_NOFOLLOW);
    if (fd < 0) return why_errno(why, errno, "%s", m->path);
    if (!mounts_has(beneath_path(fd).text))
        return why_set(why, ERR_NOT_FOUND, "its driver has mounted nothing at %s", m->path);
    m->copy = open_tree(fd, "", AT_EMPTY_PATH | OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    if (m->copy < 0) return why_errno(why, errno, "copy the mount at %s", m->path);
    m->held = x_steal_fd(&fd);
    return ERR_OK;
}

static bool is_writable(const driver_mount_t *m) {
    struct statvfs disk;
    return !fstatvfs(m->held, &disk) && !(disk.f_flag & ST_RDONLY);
}

// Takes the mount of any pod, and a writable one if there is one.
static err_t choose_mount(const node_step_t *step, const char *name, driver_mount_t *best,
                          why_t *why) {
    const pid_t runtime =
        containerd_find(&(kubelet_args_t){.data_dir = step->node.data, .run_dir = step->node.run});
    Node__MountRecord **all;
    size_t damaged;
    const size_t len = mount_records_read(step->node.data, step->arena, &all, &damaged);
    (void)why_set(why, ERR_NOT_FOUND, "no pod of this node has it mounted");
    for (size_t i = 0; i < len && !is_writable(best); i++) {
        const Node__MountRecord *r = all[i];
        driver_mount_t m = {.path = r->path, .held = -1, .copy = -1};
        if (!streq(r->name, name) || !*r->pod_uid || r->is_inline) continue;
        if (r->is_block) return why_set(why, ERR_UNSUPPORTED, "a block device cannot be copied");
        if (mounts_call(runtime, hold_mount, &m, why)) continue;
        close_fdp(&best->held);
        close_fdp(&best->copy);
        *best = m;
    }
    return best->held < 0 ? ERR_NOT_FOUND : ERR_OK;
}

// The runtime may have a mount namespace of its own, so this process attaches a copy of the mount.
static err_t open_mount(const node_step_t *step, size_t index, outside_folder_t *folder,
                        why_t *why) {
    const char *point = arena_printf(step->arena, "driver-%zu", index);
    driver_mount_t m = {.held = -1, .copy = -1};
    CLEANUP(close_fdp) int here = open(".", FOLDER_FLAGS);
    err_t err = choose_mount(step, step->request->volumes[index]->name, &m, why);
    if (fchdir(here)) return why_errno(why, errno, "return to the working folder");
    if (!err) err = fs_make_dirs(point, 0700, why);
    if (err) return err;
    folder->path = m.path;
    if (!move_mount(m.copy, "", here, point, MOVE_MOUNT_F_EMPTY_PATH))
        folder->fd = beneath_reopen(m.copy, FOLDER_FLAGS);
    return folder->fd < 0 ? why_errno(why, errno, "attach %s", m.path) : ERR_OK;
}

static err_t open_images(const node_step_t *step, outside_folder_t *folder, why_t *why) {
    folder->path = step->request->images_dir;
    folder->fd = open(folder->path, FOLDER_FLAGS);
    if (folder->fd < 0) return why_errno(why, errno, "the images folder %s", folder->path);
    if (fs_has_content(folder->path)) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "%s is empty. `sudo troupe restore --images` fills it",
                   folder->path);
}

err_t outside_folder_open(const node_step_t *step, size_t index, outside_folder_t *ret,
                          why_t *why) {
    const Steps__Volume *volume = step->request->volumes[index];
    *ret = (outside_folder_t){.path = volume->path, .fd = -1};
    err_t err;
    switch (volume->place) {
    case STEPS__VOLUME__PLACE__FOLDER: err = open_joined(step, ret, why); break;
    case STEPS__VOLUME__PLACE__MOUNT: err = open_mount(step, index, ret, why); break;
    case STEPS__VOLUME__PLACE__IMAGES: err = open_images(step, ret, why); break;
    default: return why_set(why, ERR_UNHANDLED, "this release has no place %d", (int)volume->place);
    }
    ret->is_mount = !err && ret->fd >= 0 && mounts_has(beneath_path(ret->fd).text);
    return err;
}

// ---- its content --------------------------------------------------------------------------------
const char *outside_folder_filling_mark(const node_step_t *step, size_t index) {
    return arena_printf(step->arena, VOLUME_FILLING,
                        arena_printf(step->arena, "%s/" VOLUMES_FOLDER, step->node.data),
                        csi_hash(step->arena, step->request->volumes[index]->name));
}

bool outside_folder_has_data(const node_step_t *step, size_t index,
                             const outside_folder_t *folder) {
    if (folder->fd < 0 || !fs_is_missing(outside_folder_filling_mark(step, index))) return false;
    return folder_content_read(folder->fd).has_data;
}

err_t outside_folder_find_mounts(arena_t *arena, const char *path, const char ***ret, why_t *why) {
    CLEANUP(free_charp) char *real = realpath(path, nullptr);
    if (!real) return why_errno(why, errno, "%s", path);
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(MOUNTINFO_OWN);
    const char **all = *ret = ARENA_ARRAY(arena, const char *, MOUNTS_MAX + 1);
    size_t len = 0;
    for (mountinfo_t m; mountinfo_next(&table, &m);)
        if (len < MOUNTS_MAX && mounts_is_at_or_below(m.point, real) && !streq(m.point, real) &&
            !str_list_has(all, len, m.point))
            all[len++] = arena_strdup(arena, m.point);
    return mountinfo_is_at_end(&table) ? ERR_OK : why_errno(why, errno, MOUNTINFO_OWN);
}

const char **outside_folder_find_links(arena_t *arena, const outside_folder_t *folder) {
    const char **all = ARENA_ARRAY(arena, const char *, MOUNTS_MAX + 1);
    DIR *dir = opendir(beneath_path(folder->fd).text);
    struct stat entry;
    size_t len = 0;
    for (const struct dirent *e; dir && len < MOUNTS_MAX && (e = readdir(dir));)
        if (!fstatat(folder->fd, e->d_name, &entry, AT_SYMLINK_NOFOLLOW) && S_ISLNK(entry.st_mode))
            all[len++] = arena_printf(arena, "%s/%s", folder->path, e->d_name);
    if (dir) closedir(dir);
    return all;
}

const char **outside_folder_find_linked(const node_step_t *step, size_t index) {
    const Steps__Volume *volume = step->request->volumes[index];
    const char **all = ARENA_ARRAY(step->arena, const char *, MOUNTS_MAX + 1);
    size_t len = 0;
    for (size_t i = 0; len < MOUNTS_MAX && i < volume->n_mounted; i++) {
        CLEANUP(free_charp) char *real = realpath(volume->mounted[i], nullptr);
        if (real && !mounts_is_at_or_below(real, volume->path) && !str_list_has(all, len, real))
            all[len++] = arena_strdup(step->arena, real);
    }
    return all;
}
