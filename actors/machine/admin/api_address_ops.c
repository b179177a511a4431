#include "actors/machine/admin/api_address_ops.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include "runtime/linux/neighbours.h"
#include "runtime/linux/own_address.h"
#include <unistd.h>

err_t api_address_choose(arena_t *arena, const topology_vars_t *vars, const char *host,
                         bool is_external, const api_address_t *present, api_address_t *ret,
                         why_t *why) {
    if (!*host || !machine_address_is_valid(host))
        return why_set(why, ERR_USAGE,
                       "\"%s\": want an IP address or a DNS name in lower case, without a port",
                       host);
    if (ip_is_v6(host)) host = ip_print(arena, ip_parse(host));
    *ret = (api_address_t){host, ip_parse(host).family && !is_external};
    if (!ret->is_virtual || (present && present->is_virtual && streq(present->host, host)))
        return ERR_OK;
    const char *device = neighbours_device_for(arena, vars->node_ip, host);
    const own_addresses_t own = own_addresses(arena, ip_parse(host).family);
    err_t err = !device ? why_set(why, ERR_INVALID, "%s is no other address in the subnet of %s",
                                  host, vars->node_ip)
                : own_addresses_find(&own, host)
                    ? why_set(why, ERR_EXISTS, "this machine has the address %s", host)
                    : neighbours_probe(device, host, why);
    if (err != ERR_INVALID && err != ERR_EXISTS) return err;
    return why_wrap(why, err,
                    "choose a free address, or for a load balancer use `troupe config set "
                    "apiAddress=ADDRESS --external`");
}

err_t api_address_get(client_t *client, arena_t *arena, api_address_t *ret, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &configmap_kind, API_ADDRESS_NAMESPACE,
                           "metadata.name=" API_ADDRESS_NAME, &found, why);
    *ret = api_address_of(!err && found.len ? (const Core__ConfigMap *)found.at[0] : NULL);
    return err;
}

err_t api_address_set(client_t *client, arena_t *arena, api_address_t address, why_t *why) {
    if (!*address.host) {
        // The API server refuses to delete an address that is in force.
        err_t err = admin_patch_in(client, arena, &configmap_kind, API_ADDRESS_NAMESPACE,
                                   API_ADDRESS_NAME, "{\"data\":{\"address\":\"\"}}", why);
        if (!err)
            err = admin_delete(client, arena, &configmap_kind, API_ADDRESS_NAMESPACE,
                               API_ADDRESS_NAME, why);
        return err == ERR_NOT_FOUND ? ERR_OK : err;
    }
    return admin_apply(client, arena,
                       json_printf(arena,
                                   "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s',"
                                   "'namespace':'%s'},'data':{'address':'%s','virtual':'%s'}}",
                                   API_ADDRESS_NAME, API_ADDRESS_NAMESPACE, address.host,
                                   address.is_virtual ? "true" : "false"),
                       why);
}

const char *api_address_or_own(arena_t *arena, const topology_vars_t *vars, int64_t wait_ms) {
    constexpr int64_t POLL_MS = 50;
    const int64_t deadline_ms = clock_monotonic_ms() + wait_ms;
    api_address_t address = {""};
    client_t *client = NULL;
    if (!access(arena_printf(arena, "%s/troupe.sock", vars->run), W_OK) &&
        !admin_connect(vars, wait_ms, &client, NULL))
        while (api_address_get(client, arena, &address, NULL) && wait_until(deadline_ms, POLL_MS))
            continue;
    client_destroy(&client);
    return *address.host ? address.host : vars->node_ip;
}
