#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/backup_config.h"
#include "runtime/base/fs.h"
#include <unistd.h>

static const char *hold_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" BACKUP_HOLD_FILE, vars->data);
}

err_t backup_hold_read_policy(arena_t *arena, const topology_vars_t *vars,
                              const Operations__BackupPolicy **ret, why_t *why) {
    CLEANUP(client_destroy) client_t *client = nullptr;
    backup_config_t config;
    void *policy = nullptr;
    *ret = nullptr;
    if (!backup_config_read(arena, vars, &config, nullptr) && !config.has_set_up) return ERR_OK;
    err_t err = admin_connect(vars, 0, &client, why);
    if (err) return err;
    err = admin_get(client, arena, &backuppolicy_kind, "", BACKUP_POLICY_NAME, &policy, why);
    if (!err) *ret = policy;
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

bool backup_hold_is_here(arena_t *arena, const topology_vars_t *vars,
                         const Operations__BackupPolicy *policy) {
    const char *path = hold_file(arena, vars);
    if (fs_is_missing(path)) return false;
    const int64_t number = fs_number_after(path, "");
    return !number || number != backup_policy_number(policy, BACKUP_POLICY_RESUMED);
}

err_t backup_hold_write(arena_t *arena, const topology_vars_t *vars, int64_t number, why_t *why) {
    const char *path = hold_file(arena, vars),
               *line = arena_printf(arena, "%lld\n", (long long)number);
    return fs_number_after(path, "") == number ? ERR_OK
                                               : fs_replace(path, line, strlen(line), 0600, why);
}

void backup_hold_remove(arena_t *arena, const topology_vars_t *vars) {
    (void)unlink(hold_file(arena, vars));
}

err_t backup_hold_check(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const Operations__BackupPolicy *policy;
    const err_t err = backup_hold_read_policy(arena, vars, &policy, why);
    if (backup_hold_is_here(arena, vars, policy) || backup_policy_is_held(policy))
        return why_set(why, ERR_CONFLICT, "this cluster was restored. " BACKUP_HOLD_ADVICE);
    return err;
}
