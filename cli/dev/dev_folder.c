#include "cli/dev/dev_folder.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/chaos/write_faults.h"
#include "cli/dev/containers/site_layout.h"
#include "cli/dev/containers/user_namespace.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define PREFIX         "troupe-dev-"
#define NAMED_PREFIX   "named-dev-" // earlier releases remove each unused folder with PREFIX
#define DISPOSABLE     "disposable"

#define CACHE_VARIABLE "XDG_CACHE_HOME"
#define STATE_VARIABLE "XDG_STATE_HOME"

enum {
    LEFTOVER_WAIT_MS = 5000,
    MEMORY_FREE_MIN_BYTES = 1 << 30, // in a container /dev/shm usually has 64 MiB
    BASE_LEN_MAX = 60,               // the path of a socket has at most 107 bytes
};

// In memory a sync costs nothing, and a start has about thirty.
static const char *choose_base(arena_t *arena) {
    const char *wanted = getenv("TMPDIR");
    struct statvfs memory;
    if (!is_empty(wanted) && strlen(vars_absolute(arena, wanted)) <= BASE_LEN_MAX)
        return vars_absolute(arena, wanted);
    bool has_room = access("/dev/shm", W_OK | X_OK) == 0 && statvfs("/dev/shm", &memory) == 0 &&
                    (uint64_t)memory.f_bavail * memory.f_frsize >= MEMORY_FREE_MIN_BYTES;
    return has_room ? "/dev/shm" : "/tmp";
}

static const char *user_folder(arena_t *arena, const char *variable, const char *below_home) {
    const char *given = or_empty(getenv(variable)), *home = or_empty(getenv("HOME"));
    if (*given == '/') return arena_printf(arena, "%s/troupe", given);
    return *home == '/' ? arena_printf(arena, "%s/%s/troupe", home, below_home) : NULL;
}

const char *dev_folder_cache(arena_t *arena) {
    return user_folder(arena, CACHE_VARIABLE, ".cache");
}

const char *dev_folder_state(arena_t *arena) {
    return user_folder(arena, STATE_VARIABLE, ".local/state");
}

bool dev_folder_fits_in(const char *base) { return base && strlen(base) <= BASE_LEN_MAX; }

static const char *variable_of(dev_folder_use_t use) {
    if (use.is_named) return STATE_VARIABLE;
    return use.has_containers ? CACHE_VARIABLE : "TMPDIR";
}

static err_t choose_disk(arena_t *arena, dev_folder_use_t use, const char **ret_base, why_t *why) {
    *ret_base = use.is_named ? dev_folder_state(arena) : dev_folder_cache(arena);
    if (!dev_folder_fits_in(*ret_base))
        return why_set(why, ERR_INVALID, "set %s to a folder whose path has at most %zu bytes",
                       variable_of(use), BASE_LEN_MAX - strlen("/troupe"));
    return fs_make_dirs(*ret_base, 0700, why);
}

bool dev_folder_has_containers(const char *path) {
    CLEANUP(free_charp) char *machines = str_printf("%s/" SITE_MACHINES, path);
    return !fs_is_missing(machines);
}

bool dev_folder_is_temporary_name(const char *path) { return has_prefix(basename(path), PREFIX); }

bool dev_folder_is_disposable(const char *path) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" DISPOSABLE, path);
    return access(mark, F_OK) == 0;
}

void dev_folder_keep(const char *path) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" DISPOSABLE, path);
    (void)unlink(mark);
    fs_sync_parent(mark);
    fs_sync_parent(path);
}

err_t dev_folder_give_up(const char *path, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" DISPOSABLE, path);
    return fs_write(mark, "", 0, why);
}

// The mark stays until all files are gone, so a later start can try again.
void dev_folder_remove(const char *path) {
    if (!dev_folder_is_disposable(path)) return;
    CLEANUP(free_charp) char *machines = str_printf("%s/" SITE_MACHINES, path);
    if (dev_folder_has_containers(path)) user_namespace_remove(machines);
    if (!dev_folder_has_containers(path) && tree_remove(path, TREE_MOUNTS_STAY, NULL))
        (void)!dev_folder_give_up(path, NULL);
}

void dev_folder_remove_if_abandoned(const char *path) {
    struct stat st;
    if (lstat(path, &st) < 0 || !S_ISDIR(st.st_mode) || st.st_uid != geteuid() ||
        (st.st_mode & (S_IRWXG | S_IRWXO)) || !dev_mark_is_in(path))
        return;
    CLEANUP(free_charp) char *lock = str_printf("%s/troupe.lock", path);
    CLEANUP(close_fdp) int fd = open(lock, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0) dev_folder_remove(path);
}

static void remove_abandoned(arena_t *arena, const char *base) {
    DIR *dir = opendir(base);
    for (const struct dirent *f; dir && (f = readdir(dir));)
        if (has_prefix(f->d_name, PREFIX) || has_prefix(f->d_name, NAMED_PREFIX))
            dev_folder_remove_if_abandoned(arena_printf(arena, "%s/%s", base, f->d_name));
    if (dir) closedir(dir);
}

err_t dev_folder_open(const char *path, int *ret_lock_fd, why_t *why) {
    CLEANUP(free_charp) char *lock = str_printf("%s/troupe.lock", path);
    return lock_take(lock, LEFTOVER_WAIT_MS, ret_lock_fd, why);
}

err_t dev_folder_make(arena_t *arena, dev_folder_use_t use, const char **ret_path, int *ret_lock_fd,
                      why_t *why) {
    const bool needs_disk = use.has_containers || use.is_named;
    const char *base = choose_base(arena);
    if (needs_disk && choose_disk(arena, use, &base, why)) return ERR_INVALID;
    remove_abandoned(arena, base);
    char *path = arena_printf(arena, "%s/%sXXXXXX", base, use.is_named ? NAMED_PREFIX : PREFIX);
    if (!mkdtemp(path))
        return why_errno(why, errno, "make a folder in %s (%s names another place)", base,
                         variable_of(use));
    err_t err = dev_folder_give_up(path, why);
    if (!err) err = dev_folder_open(path, ret_lock_fd, why);
    if (!err) err = fs_write(arena_printf(arena, "%s/" DEV_MARK, path), "", 0, why);
    if (err) (void)!tree_remove(path, TREE_MOUNTS_STAY, NULL);
    if (!err) *ret_path = path;
    return err;
}
