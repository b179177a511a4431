#include "cli/troupe/config/cluster_ops.h"
#include "actors/machine/admin/timeouts_ops.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/topology/vars.h"
#include "runtime/api/message/fill.h"

// ---- reading ------------------------------------------------------------------------------------
err_t cluster_ops_connect(arena_t *arena, topology_vars_t *vars, client_t **ret_client,
                          why_t *why) {
    vars_follow_socket(arena, vars);
    err_t err = admin_vars_complete(arena, vars, why);
    return err ? err : admin_connect(vars, 0, ret_client, why);
}

err_t cluster_ops_read(client_t *client, arena_t *arena, cluster_values_t *ret, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &configmap_kind, NETWORK_SETTINGS_NAMESPACE,
                           "metadata.name=" NETWORK_SETTINGS_NAME, &found, why);
    ret->network = !err && found.len ? (const Core__ConfigMap *)found.at[0] : NULL;
    if (!err) err = timeouts_get(client, arena, &ret->timeouts, why);
    return err ? err : api_address_get(client, arena, &ret->address, why);
}

const char *cluster_values_get(arena_t *arena, const cluster_values_t *values,
                               const network_option_t *option) {
    if (streq(option->key, CLUSTER_KEY_TIMEOUTS)) return values->timeouts;
    if (streq(option->key, CLUSTER_KEY_ADDRESS))
        return *values->address.host ? values->address.host : "none";
    const Core__ConfigMap *map = values->network;
    const char *value = map ? str_entry_find(map->data, map->n_data, option->key) : NULL;
    return value ? value : arena_strndup(arena, option->values, strcspn(option->values, " "));
}

// ---- changing -----------------------------------------------------------------------------------
// Only machines that have a Machine object follow the timeouts. Any cluster may undo a setting
// that a manifest has made.
static err_t check_timeouts(client_t *client, arena_t *arena, const timeouts_t *wanted,
                            const char *old_name, why_t *why) {
    if (streq(wanted->name, "standard") && !is_empty(old_name) && !streq(old_name, wanted->name))
        return ERR_OK;
    admin_list_t machines;
    err_t err = admin_list(client, arena, &machine_kind, NULL, "", &machines, why);
    if (err || machines.len) return err;
    return why_set(
        why, ERR_CONFLICT,
        "this cluster has no Machine objects. On a single machine type `troupe "
        "init --workload --timeouts NAME`; its data stay. Otherwise set nodeSilentAfter and "
        "similar keys in config.yaml");
}

static err_t set_network(client_t *client, arena_t *arena, const char *data, why_t *why) {
    err_t err =
        admin_patch_in(client, arena, &configmap_kind, NETWORK_SETTINGS_NAMESPACE,
                       NETWORK_SETTINGS_NAME, arena_printf(arena, "{\"data\":%s}", data), why);
    if (err != ERR_NOT_FOUND) return err;
    return admin_apply(client, arena,
                       arena_printf(arena,
                                    "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, "
                                    "namespace: %s}, data: %s}",
                                    NETWORK_SETTINGS_NAME, NETWORK_SETTINGS_NAMESPACE, data),
                       why);
}

static err_t set_address(client_t *client, arena_t *arena, topology_vars_t vars,
                         api_address_t address, why_t *why) {
    err_t err = api_address_set(client, arena, address, why);
    if (*address.host) vars.node_ip = address.host; // the server that admin.conf shall name
    return err ? err : own_kubeconfig_follow(arena, &vars, NULL, why);
}

// The network comes first, since only the API server can check its keys against each other.
// The timeouts come last, since machines may reconnect then.
static err_t apply(client_t *client, arena_t *arena, const topology_vars_t *vars,
                   const cluster_change_t *change, cluster_values_t *values, why_t *why) {
    api_address_t address = {.host = ""};
    err_t err = ERR_OK;
    if (change->timeouts)
        err = check_timeouts(client, arena, change->timeouts, values->timeouts, why);
    if (!err && !is_empty(change->address))
        err = api_address_choose(arena, vars, change->address, change->is_external,
                                 &values->address, &address, why);
    if (!err && change->network) err = set_network(client, arena, change->network, why);
    if (!err && change->network) err = cluster_ops_read(client, arena, values, why);
    if (!err && change->address) err = set_address(client, arena, *vars, address, why);
    if (!err && change->timeouts) err = timeouts_set(client, arena, change->timeouts, why);
    if (change->address) values->address = address;
    if (change->timeouts) values->timeouts = change->timeouts->name;
    return err;
}

err_t cluster_ops_change(arena_t *arena, topology_vars_t *vars, const cluster_change_t *change,
                         cluster_values_t *ret_old, cluster_values_t *ret_new, why_t *why) {
    client_t *client = NULL;
    *ret_old = (cluster_values_t){0};
    err_t err = cluster_ops_connect(arena, vars, &client, why);
    if (!err) err = cluster_ops_read(client, arena, ret_old, why);
    *ret_new = *ret_old;
    if (!err) err = apply(client, arena, vars, change, ret_new, why);
    client_destroy(&client);
    return err;
}

// ---- answers ------------------------------------------------------------------------------------
void cluster_values_print_timeouts(arena_t *arena, const cluster_values_t *old,
                                   const cluster_values_t *now) {
    const timeouts_t *was = NULL, *is = NULL;
    puts(timeouts_describe(arena, now->timeouts, false));
    if (timeouts_find(now->timeouts, &is, NULL)) return;
    if (timeouts_find(old->timeouts, &was, NULL) || was->toleration_s != is->toleration_s)
        puts("Existing pods keep their tolerations. `troupectl rollout restart` replaces them.");
}

void cluster_values_print_address(arena_t *arena, const topology_vars_t *vars,
                                  const cluster_values_t *now) {
    if (*now->address.host)
        printf("The API is at https://%s, %s.\n", token_address(arena, vars, now->address.host),
               now->address.is_virtual ? "held by the leading master"
                                       : "which must lead to the masters");
    else
        puts("The API has no address of its own; clients use that of one master.");
    puts("Type the same line on the other masters, for their admin.conf.");
}
