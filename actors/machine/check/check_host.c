#include "actors/machine/check/check_host.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/machine/check/host_system.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/fs.h"
#include <sys/utsname.h>

// Collects the TCP ports on which other machines connect.
static void add_ports(arena_t *arena, const topology_t *t, host_needs_t *needs) {
    size_t max = 1;
    for (size_t p = 0; p < t->processes_len; p++) max += t->processes[p].listens_len;
    uint16_t *ports = ARENA_ARRAY(arena, uint16_t, max);
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t i = 0; i < t->processes[p].listens_len; i++) {
            const char *endpoint = t->processes[p].listens[i].endpoint;
            if (has_prefix(endpoint, "tcp://") && !has_prefix(endpoint, "tcp://127."))
                ports[needs->ports_len++] = (uint16_t)strtoul(strrchr(endpoint, ':') + 1, NULL, 10);
        }
    needs->ports = ports;
}

// A worker learns the ranges only from its cluster, so they are not checked before it runs.
static void run_checks(arena_t *arena, const topology_t *t, bool with_firewall,
                       host_findings_t *findings) {
    const kubelet_args_t *given = role_first_args("kubelet", t, arena);
    const controllers_args_t *controllers = role_first_args("controllers", t, arena);
    const apiserver_args_t *server = role_first_args("apiserver", t, arena);
    if (!given || given->simulated) return;
    const kubelet_args_t node = kubelet_args_filled(arena, given, t->vars.node);
    host_needs_t needs = {
        .has_other_runtime = !is_empty(node.socket),
        .pod_range = controllers ? controllers->pod_range : NULL,
        .service_range = server ? server->service_range : NULL,
        .bridge = node.bridge,
        .has_own_bridge = is_empty(node.socket) && !cni_plugin_is_chosen(node.data_dir),
        .data_dir = node.data_dir,
        .resolv_conf = is_empty(node.resolv_conf) ? "/etc/resolv.conf" : node.resolv_conf,
        .with_firewall = with_firewall,
        .is_ipv6 = ip_is_v6(t->vars.node_ip),
    };
    host_facts_t facts;
    add_ports(arena, t, &needs);
    host_facts_read(&needs, arena, &facts);
    host_check(&needs, &facts, arena, findings);
}

void check_host(arena_t *arena, const topology_t *t, host_findings_t *findings) {
    run_checks(arena, t, true, findings);
    struct utsname system = {0};
    (void)uname(&system);
    char mode[2];
    const host_system_t own = {.kernel = system.release,
                               .enforces_selinux =
                                   fs_read_start("/sys/fs/selinux/enforce", mode, sizeof mode) &&
                                   *mode == '1'};
    host_system_check(&own, arena, findings);
}

err_t check_host_ranges(arena_t *arena, const topology_t *t, why_t *why) {
    host_findings_t findings = {0};
    run_checks(arena, t, false, &findings);
    for (size_t i = 0; i < findings.len; i++)
        if (findings.at[i].severity == HOST_ERROR && streq(findings.at[i].name, HOST_RANGE_FINDING))
            return why_set(why, ERR_CONFLICT, "%s", host_finding_text(arena, &findings.at[i]));
    return ERR_OK;
}
