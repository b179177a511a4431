#include "actors/machine/backup/backup_source.h"
#include "actors/machine/record/data_record.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include <errno.h>
#include <unistd.h>

static char *backup_source_path(const topology_vars_t *vars) {
    return str_printf("%s/" DATA_RECORD_FOLDER "/.restored-from", vars->config);
}

// The file has only signed numbers.
static long long number_of(uint64_t cluster_id) { return (long long)(cluster_id >> 1); }

err_t backup_source_write(const topology_vars_t *vars, int64_t backup_ms, uint64_t cluster_id,
                          why_t *why) {
    // A folder that is read-only gets no files of the backup.
    if (access(vars->config, W_OK) && errno == EROFS) return ERR_OK;
    CLEANUP(free_charp) char *folder = str_printf("%s/" DATA_RECORD_FOLDER, vars->config);
    CLEANUP(free_charp) char *path = backup_source_path(vars);
    CLEANUP(free_charp)
    char *text = str_printf("backup %lld\nrestored %lld\ncluster %lld\n", (long long)backup_ms,
                            (long long)clock_wall_ms(), number_of(cluster_id));
    const err_t err = fs_make_dirs(folder, 0755, why);
    return err ? err : fs_replace(path, text, strlen(text), 0600, why);
}

err_t backup_source_forget(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *path = backup_source_path(vars);
    return unlink(path) ? why_errno(why, errno, "remove %s", path) : ERR_OK;
}

err_t backup_source_check(const topology_vars_t *vars, int64_t backup_ms, uint64_t cluster_id,
                          why_t *why) {
    CLEANUP(free_charp) char *path = backup_source_path(vars);
    const int64_t source_ms = fs_number_after(path, "backup ");
    // After a trial on this machine, the former cluster goes on making backups. The record of
    // the data folder has its id, too.
    const bool is_of_restored = backup_ms >= fs_number_after(path, "restored ") &&
                                number_of(cluster_id) != fs_number_after(path, "cluster ") &&
                                data_record_has(vars, vars->node, cluster_id);
    char when[TIME_TEXT_MAX];
    if (!source_ms || backup_ms <= source_ms || is_of_restored) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "this machine has the settings and manifests of an earlier backup (%s), and they "
        "would undo later changes. Empty it first: `sudo troupe down`, then `sudo troupe reset "
        "--set-aside`. Its volumes may be as old, and stay unless you add --delete-volumes. To "
        "keep all as it is: sudo troupe accept settings",
        rfc3339_of_ms(source_ms, when));
}
