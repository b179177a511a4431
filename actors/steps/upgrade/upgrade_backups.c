#include "actors/steps/upgrade/upgrade_backups.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_set_up.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/shared/steps/step_result.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/base/map.h"

static const char *place_of(const operation_t *op) {
    const Operations__OperationStatus *s = operation_status(op);
    return or_empty(STEP_RESULT(s->n_steps ? s->steps[0]->result : nullptr, write).repository);
}

// Returns another master whose last backup has gone to another place, or NULL.
static const char *find_other_master(admin_list_t backups, const char *own, const char *place) {
    CLEANUP(map_done) map_t last = {};
    for (size_t i = 0; i < backups.len; i++) {
        const operation_t *op = (const operation_t *)backups.at[i];
        const char *node = or_empty(operation_status(op)->node);
        const operation_t *known = map_get(&last, node);
        if (operation_has_ended(op) && *place_of(op) && !streq(node, own) &&
            (!known || operation_is_later(op, known)))
            map_put(&last, node, backups.at[i]);
    }
    void *op;
    for (size_t at = 0; map_next(&last, &at, nullptr, &op);)
        if (!streq(place_of(op), place)) return operation_status(op)->node;
    return nullptr;
}

// A folder with one path may be another one on each machine.
static bool differs_between_nodes(const location_t *l, const backup_summary_t *summary) {
    const Catalog__Catalog *own = location_catalog_last(l);
    const char *id = catalog_cluster(own)->id;
    CATALOG_EACH(r, own, repositories)
        if (r->is_elsewhere && catalog_is_in_use(l->arena, own, r)) return true;
    return *id && !is_empty(summary->repository) && !streq(id, summary->repository);
}

err_t upgrade_backups_check(client_t *client, arena_t *arena, const topology_vars_t *vars,
                            text_t *findings, why_t *why) {
    backup_config_t config;
    backup_set_up_t set_up;
    backup_summary_t summary;
    admin_list_t backups = {};
    // The check of the configuration reports a file that cannot be read.
    if (backup_config_read(arena, vars, &config, nullptr) || is_empty(config.location) ||
        config.is_clusters_location)
        return ERR_OK;
    const location_t l = {.arena = arena, .vars = vars, .url = config.location};
    err_t err = backup_set_up_read(arena, vars, &set_up, why);
    if (!err) err = admin_list(client, arena, &backup_kind, nullptr, "", &backups, why);
    if (!err) err = location_catalog_ask_summary(&l, &summary, why);
    if (err) return err;
    const char *other = find_other_master(backups, vars->node, volume_coverage_place(arena, l.url));
    const char *cause = nullptr;
    if (differs_between_nodes(&l, &summary)) cause = "is another folder on some nodes";
    if (other) cause = arena_printf(arena, "differs from that of the master %s", other);
    if (set_up.env.location) cause = "differs from the cluster's set-up";
    if (cause)
        text_addf(
            findings,
            "backupLocation in %s %s, and a cluster has only one. Choose it with `sudo troupe "
            "backup --set-up ADDRESS --from %s/" BACKUP_ENV_FILE "`, and remove that key\n",
            config.location_file, cause, vars->config);
    return ERR_OK;
}
