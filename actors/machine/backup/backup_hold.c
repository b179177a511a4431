#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/backup_config.h"
#include "runtime/base/fs.h"

#define HOLD_NAMESPACE "kube-system"
#define HOLD_NAME      "troupe-backups-held"

enum { CONNECT_MS = 60 * 1000 };

bool backup_hold_is_here(arena_t *arena, const topology_vars_t *vars) {
    return !fs_is_missing(arena_printf(arena, "%s/" BACKUP_HOLD_FILE, vars->data));
}

static bool may_have_set_up(arena_t *arena, const topology_vars_t *vars) {
    backup_config_t config;
    return backup_config_read(arena, vars, &config, NULL) || config.has_set_up;
}

err_t backup_hold_share(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    if (!backup_hold_is_here(arena, vars) || !may_have_set_up(arena, vars)) return ERR_OK;
    const err_t err = admin_connect(vars, CONNECT_MS, &client, why);
    return err ? err
               : admin_apply(
                     client, arena,
                     "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: " HOLD_NAMESPACE
                     ", name: " HOLD_NAME "}}",
                     why);
}

err_t backup_hold_check(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    void *hold;
    if (backup_hold_is_here(arena, vars))
        return why_set(why, ERR_CONFLICT, "this machine was restored. " BACKUP_HOLD_ADVICE);
    if (!may_have_set_up(arena, vars)) return ERR_OK;
    err_t err = admin_connect(vars, 0, &client, why);
    if (err) return err;
    err = admin_get(client, arena, &configmap_kind, HOLD_NAMESPACE, HOLD_NAME, &hold, why);
    if (!err) return why_set(why, ERR_CONFLICT, "this cluster was restored. " BACKUP_HOLD_ADVICE);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

void backup_hold_end_shared(arena_t *arena, const topology_vars_t *vars) {
    CLEANUP(client_destroy) client_t *client = NULL;
    if (may_have_set_up(arena, vars) && !admin_connect(vars, 0, &client, NULL))
        (void)!admin_delete(client, arena, &configmap_kind, HOLD_NAMESPACE, HOLD_NAME, NULL);
}
