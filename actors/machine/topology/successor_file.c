#include "actors/machine/topology/successor_file.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/shell_word.h"
#include "store/folder_link.h"
#include "store/offline.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

static char *successor_file_path(const topology_vars_t *vars) {
    return str_printf("%s/unfinished", vars->data);
}

bool successor_file_read(const topology_vars_t *vars, successor_file_t *ret_file) {
    CLEANUP(free_charp) char *path = successor_file_path(vars);
    if (access(path, F_OK)) return false;
    *ret_file = (successor_file_t){.cluster_id = (uint64_t)fs_number_after(path, "cluster "),
                                   .kept_ms = fs_number_after(path, "kept "),
                                   .backup_ms = fs_number_after(path, "\nbackup "),
                                   .is_new_machine = fs_number_after(path, "new-machine "),
                                   .is_own_backup = fs_number_after(path, "made-here "),
                                   .keeps_settings = fs_number_after(path, "keeps-settings "),
                                   .is_start_pending = fs_number_after(path, "start-pending "),
                                   .has_served = fs_number_after(path, "served ")};
    return true;
}

err_t successor_file_write(const topology_vars_t *vars, const successor_file_t *file, why_t *why) {
    CLEANUP(free_charp) char *path = successor_file_path(vars);
    CLEANUP(free_charp)
    char *text = str_printf(
        "cluster %lld\nkept %lld\nbackup %lld\nnew-machine %d\nmade-here %d\nkeeps-settings %d\n"
        "start-pending %d\nserved %d\n",
        (long long)file->cluster_id, (long long)file->kept_ms, (long long)file->backup_ms,
        file->is_new_machine, file->is_own_backup, file->keeps_settings, file->is_start_pending,
        file->has_served);
    return fs_replace(path, text, strlen(text), 0600, why);
}

void successor_file_remove(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = successor_file_path(vars);
    if (!unlink(path)) fs_sync_parent(path);
}

err_t successor_file_lock(const topology_vars_t *vars, int *ret_fd, why_t *why) {
    CLEANUP(free_charp) char *path = successor_file_path(vars);
    *ret_fd = open(path, O_RDWR | O_CLOEXEC);
    return *ret_fd < 0 || flock(*ret_fd, LOCK_EX) ? why_errno(why, errno, "lock %s", path) : ERR_OK;
}

static bool is_locked(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = successor_file_path(vars);
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    return fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) && errno == EWOULDBLOCK;
}

// With more voters, the cluster was started by hand and has grown since.
bool successor_file_is_in_place(const topology_vars_t *vars, const successor_file_t *file) {
    CLEANUP(free_charp) char *dir = str_printf("%s/store", vars->data);
    return offline_cluster_id(dir) == file->cluster_id && offline_voters(dir).voters <= 1;
}

static const char *store_of(arena_t *arena, const topology_vars_t *vars) {
    return folder_link_follow(arena, arena_printf(arena, "%s/store", vars->data));
}

const char *successor_file_given_up(arena_t *arena, const topology_vars_t *vars,
                                    const successor_file_t *file) {
    return arena_printf(arena, "%s.given-up-%lld", store_of(arena, vars), (long long)file->kept_ms);
}

void successor_file_note_serving(const topology_vars_t *vars) {
    successor_file_t file;
    why_t why;
    if (!successor_file_read(vars, &file) || !file.is_start_pending) return;
    if (!successor_file_is_in_place(vars, &file)) return successor_file_remove(vars);
    file.is_start_pending = false;
    file.has_served = true;
    if (successor_file_write(vars, &file, &why)) log_warn("troupe", "%s", why.text);
}

static bool awaits_command(arena_t *arena, const topology_vars_t *vars,
                           const successor_file_t *file) {
    pid_t parent;
    const bool runs = !lock_holder(vars_pid_file(arena, vars), &parent, NULL);
    return file->is_start_pending && !runs &&
           (successor_file_is_in_place(vars, file) || fs_is_missing(store_of(arena, vars)));
}

// A reset deletes all stores, so it is advised only for a machine that had none.
static const char *way_back(arena_t *arena, const topology_vars_t *vars,
                            const successor_file_t *file, bool lacks_files) {
    const char *dir = store_of(arena, vars);
    const char *kept = arena_printf(arena, "%s.before-%lld", dir, (long long)file->kept_ms);
    const bool has_former = !successor_file_is_in_place(vars, file) && !fs_is_missing(dir);
    if (has_former || !fs_is_missing(kept))
        return arena_printf(arena, "`sudo troupe accept store %s`",
                            shell_word(arena, has_former ? dir : kept));
    return lacks_files || (file->is_new_machine && !file->is_own_backup)
               ? "`sudo troupe reset`"
               : "`sudo troupe store rebuild`, if other masters serve";
}

err_t successor_file_check_start(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    successor_file_t file;
    if (is_locked(vars) || !successor_file_read(vars, &file)) return ERR_OK;
    // A restore on an empty machine writes the file of the last start after all others.
    bool lacks_files = file.is_new_machine && !file.has_served &&
                       fs_is_missing(last_start_file(&arena, vars->data));
    if (!lacks_files && !awaits_command(&arena, vars, &file)) return ERR_OK;
    const char *running = detached_describe(&arena, vars->run);
    if (running) return why_set(why, ERR_NOT_FOUND, "%s", running);
    return why_set(why, ERR_NOT_FOUND, "%s %s is unfinished. Type %s again. To give it up: %s",
                   file.backup_ms ? "a restore into" : "a recovery of", vars->data,
                   file.backup_ms ? "`sudo troupe restore` with the same backup"
                                  : "`sudo troupe recover`",
                   way_back(&arena, vars, &file, lacks_files));
}
