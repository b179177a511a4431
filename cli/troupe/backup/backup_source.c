#include "cli/troupe/backup/backup_source.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"

static char *backup_source_path(const topology_vars_t *vars) {
    return str_printf("%s/restored-from", vars->data);
}

err_t backup_source_write(const topology_vars_t *vars, int64_t backup_ms, why_t *why) {
    CLEANUP(free_charp) char *path = backup_source_path(vars);
    CLEANUP(free_charp)
    char *text = str_printf("backup %lld\nrestored %lld\n", (long long)backup_ms,
                            (long long)clock_wall_ms());
    return fs_is_missing(path) ? fs_replace(path, text, strlen(text), 0600, why) : ERR_OK;
}

err_t backup_source_check(const topology_vars_t *vars, int64_t backup_ms, why_t *why) {
    CLEANUP(free_charp) char *path = backup_source_path(vars);
    const int64_t source_ms = fs_number_after(path, "backup ");
    char when[TIME_TEXT_MAX];
    if (backup_ms <= source_ms || backup_ms >= fs_number_after(path, "restored ")) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "this machine has the settings and manifests of an earlier backup (%s), and they "
        "would undo later changes. To take those of this one: `troupe down`, `troupe "
        "reset`, move %s away, and restore again. To keep them: rm %s",
        rfc3339_of_ms(source_ms, when), vars->config, path);
}
