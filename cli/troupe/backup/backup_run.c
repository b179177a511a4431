#include "cli/troupe/backup/backup_run.h"
#include "runtime/base/fs.h"
#include "runtime/io/run_reports.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static char *record_path(const topology_vars_t *vars) {
    return str_printf("%s/last-backup.unfinished", vars->data);
}

backup_run_state_t backup_run_state(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = record_path(vars);
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct flock lock = {.l_type = F_RDLCK};
    struct stat st;
    if (fd < 0) return BACKUP_RUN_NONE;
    if (!fcntl(fd, F_GETLK, &lock) && lock.l_type != F_UNLCK) return BACKUP_RUN_ACTIVE;
    // The run may have ended since the file was opened.
    return !fstat(fd, &st) && !st.st_nlink ? BACKUP_RUN_NONE : BACKUP_RUN_CUT;
}

backup_run_state_t backup_run_report(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *failure = str_printf("%s/" BACKUP_FAILURE_FILE, vars->run);
    const backup_run_state_t state = backup_run_state(vars);
    if (state == BACKUP_RUN_CUT && fs_is_missing(failure))
        (void)!fs_replace_unsynced(failure, BACKUP_RUN_CUT_TEXT, strlen(BACKUP_RUN_CUT_TEXT), 0644,
                                   NULL);
    return state;
}

// The file gets its name, and becomes readable, only when it is locked.
int backup_run_begin(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = record_path(vars);
    CLEANUP(free_charp) char *next = str_printf("%s.new", path);
    (void)unlink(next);
    int fd = open(next, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return -1;
    if (fcntl(fd, F_SETLK, &(struct flock){.l_type = F_WRLCK}) || fchmod(fd, 0644) ||
        rename(next, path))
        close_fdp(&fd);
    fs_sync_parent(path);
    return fd;
}

void backup_run_end(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = record_path(vars);
    if (!unlink(path)) fs_sync_parent(path);
}

backup_run_next_t backup_run_next(backup_run_state_t state, bool is_due, bool is_unsent) {
    if (state == BACKUP_RUN_ACTIVE) return BACKUP_RUN_WAIT;
    if (is_due) return BACKUP_RUN_START;
    if (is_unsent) return BACKUP_RUN_RESEND;
    return state == BACKUP_RUN_CUT ? BACKUP_RUN_START : BACKUP_RUN_WAIT;
}
