#include "actors/kubelet/host/host.h"
#include "actors/shared/host/cgroup_removal.h"
#include "actors/kubelet/host/payload.h"
#include "actors/kubelet/host/subpath.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/pod_links.h"
#include "actors/kubelet/volumes/sized_volume.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/beneath.h"
#include "runtime/linux/dev_machine.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

enum { CPU_PERIOD_US = 100 * 1000 };
#define CGROUPS HOST_CGROUPS

static bool has_group(const Node__HostStep *s) { return s->owner > 0 || s->owner_is_root; }

// ---- memory-backed folders --------------------------------------------------------------------
static err_t mount_tmpfs(void *arg, why_t *why) {
    const Node__HostStep *s = arg;
    if (mounts_has(s->path)) return ERR_OK;
    char owner[64] = "", size[64] = "", options[192];
    if (has_group(s)) snprintf(owner, sizeof owner, ",gid=%lld", (long long)s->owner);
    if (s->size_limit > 0) snprintf(size, sizeof size, ",size=%lld", (long long)s->size_limit);
    unsigned mode = (s->mode ? s->mode : 0777) | (has_group(s) ? S_ISGID : 0);
    snprintf(options, sizeof options, "mode=%o%s%s,noswap", mode, owner, size);
    // Secrets stay out of the swap space. Linux before 6.4 refuses the option, and logs that.
    static thread_local bool lacks_noswap;
    if (!lacks_noswap && mount("tmpfs", s->path, "tmpfs", 0, options) == 0) return ERR_OK;
    lacks_noswap |= errno == EINVAL;
    *strrchr(options, ',') = 0;
    return mount("tmpfs", s->path, "tmpfs", 0, options)
               ? why_errno(why, errno, "mount tmpfs on %s", s->path)
               : ERR_OK;
}

static err_t put_tmpfs(const Node__HostStep *s, pid_t mounts_of, why_t *why) {
    err_t err = fs_make_dirs(s->path, 0777, why);
    return err ? err : mounts_share(mounts_of, s->path, mount_tmpfs, (void *)s, why);
}

static bool is_empty_folder(const char *path) {
    DIR *dir = opendir(path);
    size_t entries = 0;
    while (dir && entries < 3 && readdir(dir)) entries++;
    if (dir) closedir(dir);
    return entries == 2;
}

// Mounts a tmpfs that this process writes to and the runtime reads.
static err_t put_secrets_folder(const Node__HostStep *s, pid_t mounts_of, why_t *why) {
    err_t err = fs_make_dirs(s->path, s->mode, why);
    // An earlier release has written the files to the disk, and containers use that folder.
    if (err || (!mounts_has(s->path) && !is_empty_folder(s->path))) return err;
    return mounts_share(mounts_of, s->path, mount_tmpfs, (void *)s, why);
}

// ---- hostPath ---------------------------------------------------------------------------------
static err_t require_path(const Node__HostStep *s, why_t *why) {
    struct stat st;
    const char *type = or_empty(s->host_path_type);
    bool exists = stat(s->path, &st) == 0;
    // With no type given the runtime makes a folder of what is missing, as Docker does.
    if (!exists && (!*type || streq(type, "DirectoryOrCreate")))
        return fs_make_dirs(s->path, 0755, why);
    if (!exists && streq(type, "FileOrCreate")) {
        int fd CLEANUP(close_fdp) = open(s->path, O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
        return fd >= 0 ? ERR_OK : why_errno(why, errno, "%s", s->path);
    }
    bool fits = exists && (!*type || (has_prefix(type, "Directory") && S_ISDIR(st.st_mode)) ||
                           (has_prefix(type, "File") && S_ISREG(st.st_mode)) ||
                           (streq(type, "Socket") && S_ISSOCK(st.st_mode)) ||
                           (streq(type, "CharDevice") && S_ISCHR(st.st_mode)) ||
                           (streq(type, "BlockDevice") && S_ISBLK(st.st_mode)));
    if (exists && S_ISBLK(st.st_mode) && streq(type, "Directory"))
        return why_set(why, ERR_NOT_FOUND,
                       "%s is a block device; a local volume mounts it only by a path below /dev",
                       s->path);
    int shown = (int)strlen(type) - (has_suffix(type, "OrCreate") ? (int)strlen("OrCreate") : 0);
    return fits ? ERR_OK
                : why_set(why, ERR_NOT_FOUND, "hostPath type check failed: %s is not a %.*s",
                          s->path, shown, type);
}

// ---- cgroups ----------------------------------------------------------------------------------
bool host_has_memory_cgroup(void) {
    char names[256] = "";
    if (!host_has_cgroup_v2()) return access(CGROUPS "/memory/tasks", F_OK) == 0;
    (void)fs_read_start(CGROUPS "/cgroup.controllers", names, sizeof names);
    return strstr(names, "memory");
}

static bool put_number(const char *dir, const char *file, int64_t value) {
    char path[512], text[32];
    snprintf(path, sizeof path, "%s/%s", dir, file);
    int len = snprintf(text, sizeof text, "%lld", (long long)value);
    int fd CLEANUP(close_fdp) = open(path, O_WRONLY | O_CLOEXEC);
    return fd >= 0 && write(fd, text, (size_t)len) == len;
}

static bool put_text(const char *dir, const char *file, const char *text) {
    char path[512];
    snprintf(path, sizeof path, "%s/%s", dir, file);
    int fd CLEANUP(close_fdp) = open(path, O_WRONLY | O_CLOEXEC);
    return fd >= 0 && write(fd, text, strlen(text)) == (ssize_t)strlen(text);
}

// A kernel may lack this controller; pods run without the limit then.
static void limit_pids(const char *dir, int64_t limit) {
    if (limit > 0 && fs_make_dirs(dir, 0755, NULL) == ERR_OK)
        (void)put_number(dir, "pids.max", limit);
}

static err_t cgroup_v1(const Node__HostStep *s, why_t *why) {
    char *pids CLEANUP(free_charp) = str_printf(CGROUPS "/pids%s", s->path);
    if (access(CGROUPS "/pids/tasks", F_OK) == 0) limit_pids(pids, s->pids_limit);
    char *cpu CLEANUP(free_charp) = str_printf(CGROUPS "/cpu%s", s->path);
    char *memory CLEANUP(free_charp) = str_printf(CGROUPS "/memory%s", s->path);
    err_t err = s->cpu_shares || s->cpu_quota_us ? fs_make_dirs(cpu, 0755, why) : ERR_OK;
    if (!err && s->memory_limit) err = fs_make_dirs(memory, 0755, why);
    if (err) return err;
    bool done = !s->cpu_shares || put_number(cpu, "cpu.shares", s->cpu_shares);
    if (s->cpu_quota_us)
        done &= put_number(cpu, "cpu.cfs_period_us", CPU_PERIOD_US) &&
                put_number(cpu, "cpu.cfs_quota_us", s->cpu_quota_us);
    if (s->memory_limit) done &= put_number(memory, "memory.limit_in_bytes", s->memory_limit);
    return done ? ERR_OK : why_errno(why, errno, "set limits of cgroup %s", s->path);
}

static err_t cgroup_v2(const Node__HostStep *s, why_t *why) {
    char *dir CLEANUP(free_charp) = str_printf(CGROUPS "%s", s->path);
    // Controllers are handed down from the root, level by level.
    for (char *at = dir + strlen(CGROUPS); at; at = strchr(at + 1, '/')) {
        char *level CLEANUP(free_charp) = str_dup_n(dir, (size_t)(at - dir));
        if (mkdir(level, 0755) && errno != EEXIST)
            return why_errno(why, errno, "make cgroup %s", level);
        static const char *const controllers[] = {"+cpu", "+memory", "+pids", "+cpuset", "+io"};
        for (size_t i = 0; i < LENGTH_OF(controllers); i++)
            (void)put_text(level, "cgroup.subtree_control", controllers[i]);
    }
    if (mkdir(dir, 0755) && errno != EEXIST) return why_errno(why, errno, "make cgroup %s", dir);
    limit_pids(dir, s->pids_limit);
    bool done = true;
    // The weight that runc derives from shares: 2…262144 to 1…10000.
    if (s->cpu_shares)
        done &= put_number(dir, "cpu.weight", 1 + (s->cpu_shares - 2) * 9999 / 262142);
    char quota[64];
    snprintf(quota, sizeof quota, "%lld %d", (long long)s->cpu_quota_us, CPU_PERIOD_US);
    if (s->cpu_quota_us) done &= put_text(dir, "cpu.max", quota);
    if (s->memory_limit) done &= put_number(dir, "memory.max", s->memory_limit);
    return done ? ERR_OK : why_errno(why, errno, "set limits of cgroup %s", s->path);
}

static err_t put_cgroup(const Node__HostStep *s, why_t *why) {
    if (dev_machine_lacks_cgroups()) return ERR_OK;
    err_t err = host_has_cgroup_v2() ? cgroup_v2(s, why) : cgroup_v1(s, why);
    if (err && s->memory_limit && !host_has_memory_cgroup())
        return why_set(why, ERR_UNSUPPORTED,
                       "the pod has a memory limit, and this node lacks the cgroup controller "
                       "memory; `troupe check` there says how to turn it on");
    return err;
}

// ---- the steps --------------------------------------------------------------------------------
// Containers have the file mounted, and would not see a new one.
static bool rewrite_file(const Node__HostStep *s) {
    int fd CLEANUP(close_fdp) = open(s->path, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    return fd >= 0 && write(fd, s->data.data, s->data.len) == (ssize_t)s->data.len &&
           !ftruncate(fd, (off_t)s->data.len) && !fchmod(fd, s->mode ? s->mode : 0644);
}

static err_t put_file(const Node__HostStep *s, why_t *why) {
    if (rewrite_file(s)) return ERR_OK;
    char *parent CLEANUP(free_charp) = str_dup(s->path);
    char *slash = strrchr(parent, '/');
    if (slash && slash != parent) {
        *slash = 0;
        err_t err = fs_make_dirs(parent, 0755, why);
        if (err) return err;
    }
    return fs_replace_unsynced(s->path, s->data.data, s->data.len, s->mode ? s->mode : 0644, why);
}

static err_t put_folder(const Node__HostStep *s, why_t *why) {
    mode_t mode = s->mode ? s->mode : 0755;
    err_t err = fs_make_dirs(s->path, mode, why);
    if (!err && has_group(s) && chown(s->path, (uid_t)-1, (gid_t)s->owner))
        err = why_errno(why, errno, "%s", s->path);
    // With this bit, what is made in the folder belongs to its group, too.
    if (has_group(s)) mode |= S_ISGID;
    if (!err && chmod(s->path, mode)) err = why_errno(why, errno, "%s", s->path);
    return err;
}

// A folder that exists keeps its mode: databases check it. An empty folder in place of a lost one
// would look like a new volume to them.
static err_t put_volume(const Node__HostStep *s, why_t *why) {
    struct stat st;
    if (stat(s->path, &st) == 0) return ERR_OK;
    if (!s->must_exist) return put_folder(s, why);
    return why_set(why, ERR_NOT_FOUND,
                   "the volume's folder %s is missing; restore it. `troupe status` says how "
                   "to go on without its data",
                   s->path);
}

// The runtime cannot make it: the volume around it is read-only by then.
static err_t put_mount_point(const Node__HostStep *s, why_t *why) {
    struct stat st;
    if (stat(s->path, &st) == 0) return ERR_OK;
    bool is_file = stat(s->source, &st) == 0 && !S_ISDIR(st.st_mode);
    if (!is_file) return put_folder(s, why);
    // The file is never replaced: another container may have made it and mounted on it meanwhile.
    char *parent CLEANUP(free_charp) = str_dup(s->path);
    *strrchr(parent, '/') = 0;
    err_t err = fs_make_dirs(parent, 0755, why);
    if (err) return err;
    int fd CLEANUP(close_fdp) = open(s->path, O_RDONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644);
    return fd < 0 ? why_errno(why, errno, "%s", s->path) : ERR_OK;
}

err_t host_prepare(const Node__HostPrepare *wanted, pid_t mounts_of, why_t *why) {
    for (size_t i = 0; i < wanted->n_steps; i++) {
        const Node__HostStep *s = wanted->steps[i];
        if (s->path[0] != '/') return why_set(why, ERR_INVALID, "path %s is not absolute", s->path);
        err_t err = ERR_OK;
        switch (s->kind) {
        case NODE__HOST_STEP__KIND__DIRECTORY: err = put_folder(s, why); break;
        case NODE__HOST_STEP__KIND__VOLUME: err = put_volume(s, why); break;
        case NODE__HOST_STEP__KIND__SIZED_VOLUME: err = sized_volume_put(s, mounts_of, why); break;
        case NODE__HOST_STEP__KIND__GROW: err = sized_volume_grow(s, why); break;
        case NODE__HOST_STEP__KIND__MOUNT_POINT: err = put_mount_point(s, why); break;
        case NODE__HOST_STEP__KIND__FILE: err = put_file(s, why); break;
        case NODE__HOST_STEP__KIND__FILES: err = payload_put(s, why); break;
        case NODE__HOST_STEP__KIND__TMPFS: err = put_tmpfs(s, mounts_of, why); break;
        case NODE__HOST_STEP__KIND__SECRETS: err = put_secrets_folder(s, mounts_of, why); break;
        case NODE__HOST_STEP__KIND__CGROUP:
            err = put_cgroup(s, why);
            if (s->is_parent) err = ERR_OK;
            break;
        case NODE__HOST_STEP__KIND__SUBPATH: err = subpath_mount(s, mounts_of, why); break;
        case NODE__HOST_STEP__KIND__IMAGE: break; // user_paths.c has mounted it
        case NODE__HOST_STEP__KIND__POD_LINK: pod_links_put(s->path, s->source); break;
        case NODE__HOST_STEP__KIND__REQUIRE: err = require_path(s, why); break;
        default: err = why_set(why, ERR_INVALID, "unknown step %d", (int)s->kind);
        }
        if (err) return err;
    }
    return ERR_OK;
}

// The trash folder is two levels below the data folder: DATA/pods/.removed. What else is below that
// is on the same file system.
static bool is_of_same_data(const char *path, const char *trash) {
    size_t len = strlen(trash);
    for (int levels = 0; levels < 2; levels++)
        while (len && trash[--len] != '/') {}
    return len && !strncmp(path, trash, len) && path[len] == '/';
}

void host_remove_folder(const char *path) {
    why_t why;
    if (tree_remove(path, TREE_MOUNTS_DETACH, &why)) log_warn("host", "%s", why.text);
}

bool host_remove(const Node__HostRemove *wanted, removal_t *later, pid_t mounts_of) {
    bool is_busy = false;
    for (size_t i = 0; i < wanted->n_cgroups; i++)
        is_busy |= !cgroup_remove(wanted->cgroups[i]);
    if (is_busy) return false;
    if (!is_empty(wanted->links_of)) pod_links_remove(wanted->links_of);
    for (size_t i = wanted->n_paths; i-- > 0;) {
        const char *path = wanted->paths[i];
        if (path[0] != '/' || strlen(path) < 5) continue;
        mounts_remove(mounts_of, path);
        if (mounts_of) mounts_remove(0, path);
        why_t why;
        bool moved = later && is_of_same_data(path, later->trash);
        if (moved && removal_add(later, path, &why)) {
            log_warn("host", "%s", why.text);
            moved = false;
        }
        if (!moved) host_remove_folder(path);
    }
    return true;
}

err_t host_read_fd(int fd, size_t max_bytes, bool tail, text_t *out) {
    struct stat st;
    if (fd < 0 || fstat(fd, &st) || !S_ISREG(st.st_mode)) return ERR_NOT_FOUND;
    if (tail && st.st_size > (off_t)max_bytes)
        (void)lseek(fd, st.st_size - (off_t)max_bytes, SEEK_SET);
    char buf[4096];
    while (out->len < max_bytes) {
        size_t part = max_bytes - out->len < sizeof buf ? max_bytes - out->len : sizeof buf;
        ssize_t got = read(fd, buf, part);
        if (got <= 0) break;
        text_addn(out, buf, (size_t)got);
    }
    return ERR_OK;
}

// The file is opened for reading only when it is known to be no device.
err_t host_read(const char *path, size_t max_bytes, bool tail, text_t *out) {
    int found CLEANUP(close_fdp) = open(path, O_PATH | O_CLOEXEC | O_NOFOLLOW);
    int fd CLEANUP(close_fdp) = beneath_reopen(found, O_RDONLY);
    return host_read_fd(fd, max_bytes, tail, out);
}

err_t host_read_in_volume(const char *volume, const char *path, size_t max_bytes, text_t *out) {
    int root CLEANUP(close_fdp) = beneath_find(volume, "");
    struct open_how how = {.flags = O_PATH | O_CLOEXEC,
                           .resolve = RESOLVE_IN_ROOT | RESOLVE_NO_XDEV};
    int found CLEANUP(close_fdp) = (int)syscall(SYS_openat2, root, path, &how, sizeof how);
    if (found < 0) return errno == ENOSYS || errno == EAGAIN ? ERR_UNAVAILABLE : ERR_NOT_FOUND;
    int fd CLEANUP(close_fdp) = beneath_reopen(found, O_RDONLY);
    return host_read_fd(fd, max_bytes, false, out);
}
