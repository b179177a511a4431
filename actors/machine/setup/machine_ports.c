#include "actors/machine/setup/machine_ports.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/setup/requirements.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/own_address.h"

enum { RESTART_MS = 180 * 1000, POLL_MS = 20 }; // a slow board reads a large store for a minute

static bool is_listening(const char *node_ip) {
    struct sockaddr_storage to;
    socklen_t len = ip_to_sockaddr(ip_parse(node_ip), MASTERS_PORT, &to);
    CLEANUP(close_fdp) int fd = socket(to.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct timeval timeout = {.tv_sec = 1};
    return fd >= 0 && !setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout) &&
           !connect(fd, (struct sockaddr *)&to, len);
}

// ---- before anything is changed -----------------------------------------------------------------
static bool lacks_machine_folder(arena_t *arena, const last_start_t *last) {
    topology_t t;
    return last->topology && !topology_load(arena, last->topology, &last->vars, &t, NULL) &&
           !t.machines;
}

// Checks a cluster whose last start was not that of a closed master, or is not known.
static err_t check_open(client_t *client, arena_t *arena, const last_start_t *last, why_t *why) {
    admin_list_t machines;
    err_t err = admin_list(client, arena, &machine_kind, NULL, "", &machines, why);
    if (err) return err;
    const char *address = NULL;
    for (size_t i = 0; i < machines.len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)machines.at[i];
        if (streq(machine_role(m), MACHINE_ROLE_MASTER)) address = or_empty(m->spec->address);
    }
    if (!address || lacks_machine_folder(arena, last))
        return why_set(why, ERR_CONFLICT,
                       "the topology of this cluster accepts no new machines or users. On a single "
                       "machine, type `sudo troupe init --workload` first; its data stay, and its "
                       "pods keep running");
    if (last->topology || machines.len > 1 || !ip_parse(address).family ||
        !own_address_is_local(address) || is_listening(address))
        return ERR_OK;
    return why_set(why, ERR_PERMISSION,
                   "the ports for machines are closed. To open them, type the command with sudo, "
                   "and with the --data of this cluster");
}

static err_t check_config_folder(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    err_t err = machine_setup_check(vars, why);
    if (err || !machine_setup_is_done(vars) ||
        streq(or_empty(closed_master_opened_data(arena, vars)), vars->data))
        return err;
    return why_set(
        why, ERR_CONFLICT,
        "%1$s/topology.yaml belongs to another cluster. Start this one with another "
        "--config-dir. If that cluster is gone: sudo troupe accept loss %1$s/topology.yaml",
        vars->config);
}

// A master that cannot listen on these ports does not start at all.
static err_t check_ports(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    text_t used = {.arena = arena};
    requirements_port_here(&used, arena_printf(arena, "%d", MACHINES_PORT));
    requirements_port_here(&used, arena_printf(arena, "%d", MASTERS_PORT));
    if (used.len) return why_set(why, ERR_UNAVAILABLE, "%s", text_str(&used));
    if (own_address_is_local(vars->node_ip)) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE,
                   "this machine does not have the address %s. Start it with --node-ip ADDRESS, or "
                   "with --node-ip auto",
                   vars->node_ip);
}

// ---- steps --------------------------------------------------------------------------------------
static err_t set_up(client_t *client, arena_t *arena, const topology_vars_t *vars, why_t *why) {
    machine_entry_t self = {.name = vars->node, .role = MACHINE_MASTER, .address = vars->node_ip};
    const machine_setup_t setup = {.vars = vars,
                                   .role = MACHINE_MASTER,
                                   .takes_workload = true,
                                   .is_of_up = true,
                                   .machines = &self,
                                   .machines_len = 1};
    api_address_t api = {""};
    bool is_new;
    err_t err = closed_master_hand_over(vars, self.public_key, why);
    if (!err) err = token_register_master(client, arena, &self, NULL, why);
    if (!err) err = token_label_master(client, arena, self.name, why);
    if (!err) err = api_address_get(client, arena, &api, why);
    if (!err) err = own_kubeconfig_admin(arena, vars, *api.host ? api.host : self.address, why);
    return err ? err : machine_setup(&setup, &is_new, why);
}

static err_t await_restart(client_t **client, const topology_vars_t *vars, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + RESTART_MS;
    while (!is_listening(vars->node_ip)) {
        if (clock_monotonic_ms() > deadline_ms)
            return why_set(why, ERR_TIMEOUT, "the port %d does not open; see %s/troupe.log",
                           MASTERS_PORT, vars->data);
        wait_for(POLL_MS);
    }
    return admin_connect(vars, RESTART_MS, client, why);
}

err_t machine_ports_open(client_t **client, arena_t *arena, const topology_vars_t *vars,
                         why_t *why) {
    last_start_t last;
    if (last_start_load(arena, vars->data, &last, NULL)) last = (last_start_t){0};
    if (!streq(or_empty(last.topology), BUILTIN_CLOSED_MASTER))
        return check_open(*client, arena, &last, why);
    const topology_vars_t *running = &last.vars;
    topology_t topology;
    err_t err = topology_load(arena, last.topology, running, &topology, why);
    if (!err) err = data_record_check_files(&topology, why);
    if (!err) err = check_config_folder(arena, running, why);
    if (!err) err = check_ports(arena, running, why);
    if (!err) err = config_check_start("@cluster-master", running, 0, why);
    if (!err) err = set_up(*client, arena, running, why);
    if (err) return why_wrap(why, err, "the ports for machines stay closed");
    fprintf(stderr, "Opening the ports %d and %d for other machines. Pods keep running.\n",
            MACHINES_PORT, MASTERS_PORT);
    client_destroy(client);
    closed_master_remove(running);
    return await_restart(client, running, why);
}

err_t machine_ports_check_join(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    last_start_t last;
    topology_t topology;
    if (!closed_master_is_last(vars) || last_start_load(arena, vars->data, &last, NULL) ||
        topology_load(arena, last.topology, &last.vars, &topology, NULL))
        return ERR_OK;
    const gateway_args_t *gateway = role_first_args("gateway", &topology, arena);
    const char *address = gateway ? or_empty(gateway->address) : "";
    if (!has_prefix(address, "127.") && !streq(address, "::1")) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the ports for machines stay closed: the API listens only on %s, so no machine "
                   "could join. Change apiBindAddress, and restart Troupe",
                   address);
}
