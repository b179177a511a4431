#include "cli/troupe/own_kubeconfig.h"
#include "actors/gateway/gateway_actor.h"
#include "cli/troupe/kubeconfig.h"
#include "cli/troupe/role.h"
#include <errno.h>
#include <unistd.h>

const char *own_kubeconfig_path(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/kubeconfig", vars->run);
}

static const topology_actor_t *first_gateway(const topology_t *t) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (streq(at->actors[a].role, "gateway")) return &at->actors[a];
        }
    return NULL;
}

static err_t give_to_caller(const char *path, why_t *why) {
    const char *uid = getenv("SUDO_UID");
    if (!uid || geteuid() != 0 || lchown(path, (uid_t)strtoul(uid, NULL, 10), (gid_t)-1) == 0)
        return ERR_OK;
    return why_errno(why, errno, "give %s to user %s", path, uid);
}

err_t own_kubeconfig_write(arena_t *arena, const topology_t *topology, why_t *why) {
    const char *path = own_kubeconfig_path(arena, &topology->vars);
    const topology_actor_t *actor = first_gateway(topology);
    unlink(path);
    if (!actor) return ERR_OK;
    const void *args;
    err_t err = role_args(role_find("gateway"), topology, actor, arena, &args, why);
    const gateway_args_t *gateway = args;
    if (err || !gateway->port) return err; // 0: the port is not known before the start
    const char *host = !is_empty(gateway->address)   ? gateway->address
                       : !is_empty(gateway->node_ip) ? gateway->node_ip
                                                     : "127.0.0.1";
    // The certificate has this name, whatever the address is.
    const kubeconfig_t config = {.server =
                                     arena_printf(arena, "https://%s:%d", host, (int)gateway->port),
                                 .server_name = is_empty(gateway->address) ? NULL : "kubernetes",
                                 .user = "admin"};
    pki_ca_t *ca = NULL;
    err = pki_open_or_create(gateway->pki_dir, &ca, why);
    pki_close(&ca);
    if (!err) err = kubeconfig_save(path, gateway->pki_dir, &config, "system:masters", why);
    return err ? err : give_to_caller(path, why);
}
