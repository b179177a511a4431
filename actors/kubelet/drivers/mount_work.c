#include "actors/kubelet/drivers/mount_work.h"
#include "actors/kubelet/drivers/device_mount.h"
#include "actors/kubelet/drivers/mount_records.h"
#include "actors/kubelet/host/volume_group.h"
#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/utf8.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { OUTPUT_MAX_BYTES = 600 };

// ---- NFS and devices ----------------------------------------------------------------------------
// Sends nothing to the server.
static err_t find_mount(const char *path, bool *ret_is_mounted, why_t *why) {
    struct statx about;
    if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC | AT_SYMLINK_NOFOLLOW, 0, &about))
        return why_errno(why, errno, "%s", path);
    *ret_is_mounted = about.stx_attributes & STATX_ATTR_MOUNT_ROOT;
    return ERR_OK;
}

// mount.nfs outlives a killed process. It inherits the lock, so the next process can wait for it.
static err_t run_mount_nfs(side_work_t *w, int lock, why_t *why) {
    const Node__HostMount *request = w->request;
    const char *const argv[] = {"mount.nfs", request->source,  request->record->path,
                                "-o",        request->options, NULL};
    int output CLEANUP(close_fdp) = memfd_create("mount.nfs", MFD_CLOEXEC);
    if (output < 0) return why_errno(why, errno, "run mount.nfs");
    pid_t pid;
    int code = spawn_start(&(spawn_t){argv, .place = SPAWN_OWN_GROUP,
                                      .fds = {{output, 1}, {output, 2}, {lock, 3}}},
                           &pid);
    if (code == ENOENT)
        return why_set(why, ERR_NOT_FOUND,
                       "the node lacks mount.nfs; install it there: apt install nfs-common");
    if (code) return why_errno(why, code, "run mount.nfs");
    int exit_code = spawn_wait(pid);
    bool is_mounted = false;
    if (!exit_code && !find_mount(request->record->path, &is_mounted, NULL) && is_mounted)
        return ERR_OK;
    char bytes[OUTPUT_MAX_BYTES];
    ssize_t len = pread(output, bytes, sizeof bytes, 0);
    while (len > 0 && bytes[len - 1] == '\n') len--;
    text_t text = {.arena = &w->arena};
    utf8_add_mended(&text, bytes, len > 0 ? (size_t)len : 0);
    return why_set(why, ERR_IO, "%s was not mounted (exit code %d): %s", request->source, exit_code,
                   text_str(&text));
}

static err_t mount_once(side_work_t *w, int lock, why_t *why) {
    const Node__HostMount *request = w->request;
    bool is_mounted = false;
    err_t err = find_mount(request->record->path, &is_mounted, why);
    if (err || is_mounted) return err;
    return request->kind == NODE__HOST_MOUNT__KIND__MOUNT_NFS ? run_mount_nfs(w, lock, why)
                                                              : device_mount(request, why);
}

// A lazy unmount does not need the server.
static err_t unmount(const char *path, why_t *why) {
    while (umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0) {}
    return errno == EINVAL || errno == ENOENT ? ERR_OK : why_errno(why, errno, "unmount %s", path);
}

// The lock is on the folder with the pod's volumes of this kind.
static err_t change_mount(side_work_t *w, why_t *why) {
    const Node__HostMount *request = w->request;
    const char *path = request->record->path;
    bool mounts = request->kind != NODE__HOST_MOUNT__KIND__UNMOUNT;
    const char *folder = arena_strndup(&w->arena, path, (size_t)(strrchr(path, '/') - path));
    int lock CLEANUP(close_fdp) = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0 && errno == ENOENT && !mounts) return ERR_OK;
    if (lock < 0 || flock(lock, LOCK_EX)) return why_errno(why, errno, "lock %s", folder);
    err_t err = mounts ? mount_once(w, lock, why) : unmount(path, why);
    (void)flock(lock, LOCK_UN); // a daemon that mount.nfs has started may have the descriptor
    return err;
}

// ---- usage --------------------------------------------------------------------------------------
static void add_usage(side_work_t *w, Csi__VolumeUsage__Unit unit, uint64_t total, uint64_t unused,
                      uint64_t available) {
    Node__HostMountReply *reply = (Node__HostMountReply *)w->reply;
    Csi__VolumeUsage *usage = msg_new(&w->arena, &csi__volume_usage__descriptor);
    usage->unit = unit;
    usage->total = (int64_t)total;
    usage->used = (int64_t)(total - unused);
    usage->available = (int64_t)available;
    if (!reply->n_usage) reply->usage = ARENA_ARRAY(&w->arena, Csi__VolumeUsage *, 2);
    reply->usage[reply->n_usage++] = usage;
}

static err_t measure(side_work_t *w, const char *path, why_t *why) {
    struct statvfs fs;
    if (statvfs(path, &fs)) return why_errno(why, errno, "%s", path);
    add_usage(w, CSI__VOLUME_USAGE__UNIT__BYTES, fs.f_blocks * fs.f_frsize,
              fs.f_bfree * fs.f_frsize, fs.f_bavail * fs.f_frsize);
    add_usage(w, CSI__VOLUME_USAGE__UNIT__INODES, fs.f_files, fs.f_ffree, fs.f_ffree);
    return ERR_OK;
}

// ---- requests -----------------------------------------------------------------------------------
const char *mount_work_key(arena_t *arena, const Node__HostMount *request) {
    if (request->kind == NODE__HOST_MOUNT__KIND__SET_GROUP)
        return arena_printf(arena, "group %s", request->paths[0]);
    bool measures = request->kind == NODE__HOST_MOUNT__KIND__MEASURE;
    return arena_printf(arena, "%s %s", measures ? "measure" : "change", request->record->path);
}

static err_t perform(void *arg, why_t *why) {
    side_work_t *w = arg;
    const Node__HostMount *request = w->request;
    switch (request->kind) {
    case NODE__HOST_MOUNT__KIND__SAVE:
        return mount_record_save(w->data_dir, w->root_dir, w->node, request->record, why);
    case NODE__HOST_MOUNT__KIND__FORGET:
        return mount_record_forget(w->data_dir, w->root_dir, request->record, why);
    case NODE__HOST_MOUNT__KIND__MOUNT_NFS:
    case NODE__HOST_MOUNT__KIND__MOUNT_DEVICE:
    case NODE__HOST_MOUNT__KIND__UNMOUNT: return change_mount(w, why);
    case NODE__HOST_MOUNT__KIND__MEASURE: return measure(w, request->record->path, why);
    case NODE__HOST_MOUNT__KIND__SET_GROUP:
        for (size_t i = 0; i < request->n_paths; i++)
            volume_group_set_all(request->paths[i], request->group, why);
        return ERR_OK;
    default: return why_set(why, ERR_INVALID, "unknown request %d", (int)request->kind);
    }
}

err_t mount_work_run(side_work_t *w) {
    Node__HostMountReply *reply = msg_new(&w->arena, &node__host_mount_reply__descriptor);
    w->reply = &reply->base;
    err_t err = mounts_call(w->mounts_of, perform, w, &w->why);
    text_t warning = {.arena = &w->arena}; // it may quote a file's name
    utf8_add_mended(&warning, w->why.text, strlen(w->why.text));
    reply->warning = text_str(&warning);
    return err;
}
