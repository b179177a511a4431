#include "actors/kubelet/volumes/sized_volume.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_image.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/loop.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { MIB = 1 << 20, IMAGE_MIN_MIB = 16, SPARE_MAX_MIB = 2048, SPARE_PART = 10, STAT_BLOCK = 512 };

typedef struct {
    const char *folder, *image, *mount;
    int64_t mib;
    pid_t mounts_of;
} sized_volume_t;

static sized_volume_t volume_of(const Node__HostStep *step, arena_t *arena) {
    int64_t mib = step->size_limit / MIB + (step->size_limit % MIB != 0);
    return (sized_volume_t){step->path, arena_printf(arena, "%s/" VOLUME_IMAGE, step->path),
                            arena_printf(arena, "%s/" SIZED_VOLUME_MOUNT, step->path),
                            mib > IMAGE_MIN_MIB ? mib : IMAGE_MIN_MIB};
}

static err_t run(const char *const *argv, why_t *why) {
    text_t errors CLEANUP(text_done) = TEXT_HEAP;
    int code = program_run(argv, NULL, NULL, &errors);
    if (code == PROGRAM_NOT_FOUND)
        return why_set(why, ERR_UNSUPPORTED,
                       "%s is missing; install the packages e2fsprogs and mount", argv[0]);
    for (size_t i = 0; i < errors.len; i++)
        if (errors.at[i] == '\n') errors.at[i] = ' ';
    return code ? why_set(why, ERR_IO, "%s failed: %s", argv[0], text_str(&errors)) : ERR_OK;
}

// Each pod is prepared on a thread of its own. `ret_fd` holds the lock until it is closed.
static err_t lock_folder(const char *folder, int *ret_fd, why_t *why) {
    *ret_fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return *ret_fd < 0 || flock(*ret_fd, LOCK_EX) ? why_errno(why, errno, "lock %s", folder)
                                                  : ERR_OK;
}

// Two volumes must not count on the same free space.
static err_t lock_all_volumes(const sized_volume_t *v, int *ret_fd, why_t *why) {
    char *all CLEANUP(free_charp) = str_dup(v->folder);
    *strrchr(all, '/') = 0;
    return lock_folder(all, ret_fd, why);
}

// ---- the file -----------------------------------------------------------------------------------
// Twice the default threshold of eviction stays free, since no eviction would relieve the disk.
static err_t measure_room(const sized_volume_t *v, int64_t *ret_mib, why_t *why) {
    struct statvfs disk;
    if (statvfs(v->folder, &disk)) return why_errno(why, errno, "%s", v->folder);
    int64_t spare_mib = (int64_t)(disk.f_blocks * disk.f_frsize / MIB / SPARE_PART);
    if (spare_mib > SPARE_MAX_MIB) spare_mib = SPARE_MAX_MIB;
    *ret_mib = (int64_t)(disk.f_bavail * disk.f_frsize / MIB) - spare_mib;
    return ERR_OK;
}

static err_t check_room(const sized_volume_t *v, int64_t has_mib, why_t *why) {
    int64_t room_mib = 0;
    err_t err = measure_room(v, &room_mib, why);
    if (err || v->mib - has_mib <= room_mib) return err;
    return why_set(why, ERR_DISK_FULL, "the volume needs %lld MiB more, and the node has %lld MiB",
                   (long long)(v->mib - has_mib), (long long)(room_mib > 0 ? room_mib : 0));
}

// A volume on a disk of its own gains nothing from the trash.
static void take_room_of_trash(const sized_volume_t *v, volume_folders_t *all) {
    int64_t room_mib = 0;
    struct stat own, root;
    if (stat(v->folder, &own) || stat(all->root, &root) || own.st_dev != root.st_dev ||
        measure_room(v, &room_mib, NULL))
        return;
    const volume_folder_t *folder = volume_folders_find(all, strrchr(v->folder, '/') + 1, false);
    if (folder && v->mib > room_mib && v->mib - room_mib < INT64_MAX / MIB)
        volume_trash_make_room(all, or_empty(folder->record.namespace_), (v->mib - room_mib) * MIB,
                               v->mounts_of);
}

// On a file system that cannot allocate in advance, such as ZFS, the file stays sparse.
static err_t allocate(int fd, const sized_volume_t *v, why_t *why) {
    int failed = fallocate(fd, 0, 0, v->mib * MIB);
    if (failed && errno == EOPNOTSUPP) failed = ftruncate(fd, v->mib * MIB);
    return failed || fsync(fd) ? why_errno(why, errno, "allocate %s", v->image) : ERR_OK;
}

// On btrfs each write would need a new block. Only an empty file can get this flag.
static void forbid_copy_on_write(int fd) {
    int flags = 0;
    if (ioctl(fd, FS_IOC_GETFLAGS, &flags)) return;
    flags |= FS_NOCOW_FL;
    (void)ioctl(fd, FS_IOC_SETFLAGS, &flags); // other file systems refuse it
}

static err_t format(const sized_volume_t *v, const char *path, why_t *why) {
    // Without -T a small file would get small blocks, and keep them when it grows.
    const char *argv[] = {
        "mkfs.ext4", "-qF", "-Tdefault", "-m0", "-Enodiscard,assume_storage_prezeroed=1",
        path,        NULL};
    int fd CLEANUP(close_fdp) = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0) return why_errno(why, errno, "%s", path);
    forbid_copy_on_write(fd);
    err_t err = check_room(v, 0, why);
    if (!err && ftruncate(fd, v->mib * MIB)) err = why_errno(why, errno, "%s", path);
    if (!err) err = run(argv, why);
    return err ? err : allocate(fd, v, why);
}

// The file gets its name when it is complete, so a power cut leaves no half-made volume.
static err_t create(const sized_volume_t *v, why_t *why) {
    char *part CLEANUP(free_charp) = str_printf("%s.new", v->image);
    CLEANUP(free_charp)
    char *root = str_dup_n(v->folder, (size_t)(strrchr(v->folder, '/') - v->folder));
    volume_folders_t all CLEANUP(volume_folders_done); // has the lock of all volumes
    err_t err = volume_folders_init(&all, root, why);
    if (!err) take_room_of_trash(v, &all);
    if (!err) err = format(v, part, why);
    int folder CLEANUP(close_fdp) = open(v->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (!err && (folder < 0 || rename(part, v->image) || fsync(folder)))
        err = why_errno(why, errno, "%s", v->image);
    if (err) (void)unlink(part);
    return err;
}

// Another pod may have created the file while this one waited for the lock.
static err_t create_once(const sized_volume_t *v, why_t *why) {
    struct stat st;
    if (stat(v->image, &st) == 0) return st.st_size ? ERR_OK : create(v, why);
    return errno == ENOENT ? create(v, why) : why_errno(why, errno, "%s", v->image);
}

// `fstrim` on the mount gives blocks back. Without room the volume is still usable.
static void fill_holes(const sized_volume_t *v) {
    struct stat st;
    int fd CLEANUP(close_fdp) = open(v->image, O_RDWR | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st) || st.st_blocks * STAT_BLOCK >= st.st_size) return;
    sized_volume_t present = *v;
    present.mib = st.st_size / MIB;
    why_t why;
    int lock CLEANUP(close_fdp) = -1;
    err_t err = lock_all_volumes(v, &lock, &why);
    if (!err) err = check_room(&present, st.st_blocks / (MIB / STAT_BLOCK), &why);
    if (!err && fallocate(fd, 0, 0, st.st_size) && errno != EOPNOTSUPP)
        err = why_errno(&why, errno, "allocate");
    if (err) log_warn("host", "the space of %s is not reserved: %s", v->image, why.text);
}

// ---- the mount ----------------------------------------------------------------------------------
// A file that still has a loop device may be mounted in another namespace, and must not be checked.
static err_t check_file_system(const sized_volume_t *v, why_t *why) {
    enum { FSCK_CORRECTED = 1, FSCK_CORRECTED_ROOT = 2 };
    arena_t arena CLEANUP(arena_done) = {0};
    // Without the mount, a container that restarts must not get an empty folder.
    (void)!symlink("data", arena_printf(&arena, "%s/data", v->mount));
    const volume_loop_t *loop = volume_loop_of(&arena, v->folder);
    if (loop && loop->has_errors)
        return why_set(why, ERR_UNAVAILABLE,
                       "%s has errors, and is checked when no process has it mounted. Delete its "
                       "pods, and any pod of the node with a hostPath above it",
                       v->image);
    if (loop) return ERR_OK;
    const char *argv[] = {"e2fsck", "-p", v->image, NULL};
    int code = program_run(argv, NULL, NULL, NULL);
    if (code == PROGRAM_NOT_FOUND)
        return why_set(why, ERR_UNSUPPORTED, "e2fsck is missing; install the package e2fsprogs");
    char *root = arena_strdup(&arena, v->folder), *name = strrchr(root, '/');
    *name++ = 0;
    const char *mark = arena_printf(&arena, VOLUME_UNSOUND, root, name);
    if (code < 0 || code > (FSCK_CORRECTED | FSCK_CORRECTED_ROOT)) {
        (void)!fs_write(mark, "", 0, NULL);
        struct stat st;
        // e2fsck refuses a file that is shorter than its file system.
        const char *lengthen =
            !stat(v->image, &st) && st.st_size / MIB < v->mib
                ? arena_printf(&arena, "sudo truncate -s %lldM %s; ", (long long)v->mib, v->image)
                : "";
        return why_set(why, ERR_IO,
                       "the volume's file system could not be repaired automatically; on the node, "
                       "copy the file, and run: %ssudo flock %s e2fsck -fy %s",
                       lengthen, v->folder, v->image);
    }
    (void)unlink(mark);
    if (code) log_warn("host", "e2fsck has repaired %s", v->image);
    return ERR_OK;
}

// mount(8) takes the loop device that has the file already, if a container still holds one.
// Trimming, and zeroing the tables of inodes, would make holes in the file.
static err_t mount_image(void *arg, why_t *why) {
    const sized_volume_t *v = arg;
    const char *argv[] = {
        "mount",  "-text4", "-oloop,errors=remount-ro,noinit_itable,X-fstrim.notrim",
        v->image, v->mount, NULL};
    if (mounts_has(v->mount)) return ERR_OK;
    err_t err = check_file_system(v, why);
    return err ? err : run(argv, why);
}

static bool needs_repair(const sized_volume_t *v, arena_t *arena) {
    const volume_loop_t *loop = volume_loop_of(arena, v->folder);
    return loop && loop->has_errors && !volume_user(v->folder);
}

// A repair may move all files to lost+found, which no pod sees and no backup has.
static err_t check_not_orphaned(const sized_volume_t *v, arena_t *arena, why_t *why) {
    const char *data = arena_printf(arena, "%s/data", v->mount);
    const char *found = arena_printf(arena, "%s/lost+found", v->mount);
    if (!fs_is_missing(data) || !fs_has_content(found)) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND,
                   "a repair has left the volume's files in %s. On the node, make the folder %s "
                   "with mode 777, and move them there. Or type `troupe restore --only`",
                   found, data);
}

// The step for this folder does not make it for a volume that has been used.
static err_t make_empty_data(const sized_volume_t *v, arena_t *arena, why_t *why) {
    const char *data = arena_printf(arena, "%s/data", v->mount);
    if (mkdir(data, 0700)) return errno == EEXIST ? ERR_OK : why_errno(why, errno, "make %s", data);
    return chmod(data, 0777) ? why_errno(why, errno, "chmod %s", data) : fs_sync_disk(data, why);
}

static err_t require_mount(void *arg, why_t *why) {
    if (mounts_has(arg)) return ERR_OK;
    return why_set(
        why, ERR_UNAVAILABLE,
        "this node does not serve the replicated volume; the events of its claim say why");
}

// A write past DRBD would make the copies differ. A volume of another class takes the file over.
static err_t check_not_replica(const Node__HostStep *step, arena_t *arena, why_t *why) {
    const char *record = arena_printf(arena, "%s/" VOLUME_REPLICA, step->path);
    if (fs_is_missing(record) ||
        (step->volume && !volume_loop_of(arena, step->path) && !unlink(record)))
        return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "%s is a copy of a replicated volume, and is not mounted",
                   step->path);
}

err_t sized_volume_create(const Node__HostStep *step, pid_t mounts_of, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    sized_volume_t v = volume_of(step, &arena);
    v.mounts_of = mounts_of;
    err_t err = volume_image_check_links(v.folder, why);
    if (!err) err = fs_make_dirs(v.mount, 0700, why);
    return err ? err : create_once(&v, why);
}

err_t sized_volume_put(const Node__HostStep *step, pid_t mounts_of, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    sized_volume_t v = volume_of(step, &arena);
    v.mounts_of = mounts_of;
    if (volume_image_check_links(v.folder, why)) return ERR_INVALID;
    if (step->volume && step->volume->is_replicated) {
        err_t err = mounts_share(mounts_of, v.mount, require_mount, (void *)v.mount, why);
        return err ? err : check_not_orphaned(&v, &arena, why);
    }
    if (check_not_replica(step, &arena, why)) return ERR_UNAVAILABLE;
    struct stat st;
    bool exists = stat(v.image, &st) == 0;
    if (!exists && errno != ENOENT) return why_errno(why, errno, "%s", v.image);
    const char *order = arena_printf(&arena, "%s/" VOLUME_START_EMPTY, v.folder);
    bool lacks_data = !exists || !st.st_size;
    if (lacks_data && step->must_exist && access(order, F_OK))
        return why_set(why, ERR_NOT_FOUND,
                       "the volume's file %s is missing or empty; restore it. To start without its "
                       "data, type on the node: sudo troupe accept loss %s",
                       v.image, v.image);
    err_t err = fs_make_dirs(v.mount, 0700, why);
    int lock CLEANUP(close_fdp) = -1;
    if (!err) err = lock_folder(v.folder, &lock, why);
    if (!err && lacks_data) err = create_once(&v, why);
    if (!err) (void)unlink(order); // it holds for one loss
    if (!err) fill_holes(&v);
    if (!err && (volume_image_is_other(v.folder) || needs_repair(&v, &arena))) {
        mounts_remove(mounts_of, v.mount);
        if (mounts_of) mounts_remove(0, v.mount);
    }
    if (!err) err = mounts_share(mounts_of, v.mount, mount_image, &v, why);
    if (!err && lacks_data && step->must_exist) err = make_empty_data(&v, &arena, why);
    return err ? err : check_not_orphaned(&v, &arena, why);
}

// ---- growth -------------------------------------------------------------------------------------
static err_t enlarge_file(const sized_volume_t *v, why_t *why) {
    if (volume_image_check_links(v->folder, why)) return ERR_INVALID;
    struct stat st;
    int fd CLEANUP(close_fdp) = open(v->image, O_RDWR | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st)) return why_errno(why, errno, "%s", v->image);
    if (st.st_size / MIB >= v->mib) return ERR_OK;
    int lock CLEANUP(close_fdp) = -1;
    err_t err = lock_all_volumes(v, &lock, why);
    if (!err) err = check_room(v, st.st_blocks / (MIB / STAT_BLOCK), why);
    return err ? err : allocate(fd, v, why);
}

void sized_volume_fill_holes(const Node__HostStep *step) {
    arena_t arena CLEANUP(arena_done) = {0};
    const sized_volume_t v = volume_of(step, &arena);
    fill_holes(&v);
}

err_t sized_volume_enlarge_file(const Node__HostStep *step, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    const sized_volume_t v = volume_of(step, &arena);
    return enlarge_file(&v, why);
}

err_t sized_volume_grow(const Node__HostStep *step, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    sized_volume_t v = volume_of(step, &arena);
    if (!mounts_has(v.mount)) return why_set(why, ERR_NOT_FOUND, "%s is not mounted", v.mount);
    int lock CLEANUP(close_fdp) = -1;
    err_t err = lock_folder(v.folder, &lock, why);
    if (!err) err = enlarge_file(&v, why);
    if (err) return err;
    const char *argv[] = {"resize2fs", volume_image_device(&arena, v.mount), NULL};
    int loop CLEANUP(close_fdp) = open(argv[1], O_RDONLY | O_CLOEXEC);
    if (loop < 0 || ioctl(loop, LOOP_SET_CAPACITY, 0))
        return why_set(why, ERR_IO, "enlarge the loop device of %s: %s", v.mount, strerror(errno));
    return run(argv, why);
}
