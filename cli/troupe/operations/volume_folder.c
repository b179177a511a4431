#include "cli/troupe/operations/volume_folder.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/call/step_client.h"

static err_t connect_for(const topology_vars_t *vars, const char *folder, client_t **ret_client,
                         why_t *why) {
    const char *mistake = joined_folder_mistake(folder);
    if (mistake) return why_set(why, ERR_USAGE, "%s: %s", folder, mistake);
    return admin_connect(vars, 0, ret_client, why);
}

// A mistyped path would otherwise show only in the next backup.
static err_t examine(arena_t *arena, const topology_vars_t *vars, const char *folder, why_t *why) {
    const Steps__Report *report;
    Steps__Step *step = local_volume_examine_step(arena, folder);
    const err_t err =
        step_client_call((step_client_t){.arena = arena, .vars = vars}, step, &report, why);
    if (err || report->n_folders) return err;
    return why_set(why, ERR_NOT_FOUND, "that node has no such folder");
}

err_t volume_folder_add(arena_t *arena, const topology_vars_t *vars, const char *typed,
                        why_t *why) {
    CLEANUP(client_destroy) client_t *client = nullptr;
    const char *folder = joined_folder_trim(arena, typed);
    void *node;
    err_t err = connect_for(vars, folder, &client, why);
    if (err) return err;
    err = admin_get(client, arena, &node_kind, "", joined_folder_node(arena, folder), &node, why);
    if (!err) err = examine(arena, vars, folder, why);
    if (!err) err = admin_apply(client, arena, joined_folder_manifest(arena, folder), why);
    if (err) return why_wrap(why, err, "%s has not joined", folder);
    printf("%s is in each backup that goes to the backup repository from now on.\n"
           "For the first copy, type: sudo troupe backup\n",
           folder);
    return ERR_OK;
}

err_t volume_folder_remove(arena_t *arena, const topology_vars_t *vars, const char *typed,
                           why_t *why) {
    CLEANUP(client_destroy) client_t *client = nullptr;
    const char *folder = joined_folder_trim(arena, typed);
    err_t err = connect_for(vars, folder, &client, why);
    if (err) return err;
    err = admin_delete(client, arena, &persistentvolume_kind, "",
                       joined_folder_volume_name(arena, folder), why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, err, "%s has not joined. `troupectl get pv` lists those that have",
                       folder);
    if (!err)
        printf("%s is in no further backup. Its files stay, and earlier backups keep their "
               "copies.\n",
               folder);
    return err;
}
