#include "actors/proxy/overlay/tunnel_findings.h"

static void report(host_findings_t *findings, const char *name, const char *message,
                   const char *cure) {
    host_findings_add(findings, (host_finding_t){name, HOST_WARNING, message, cure});
}

void tunnel_report_failures(const tunnel_plan_t *plan, const char *device_error,
                            const char *wg_error, const char *nft_error, arena_t *arena,
                            host_findings_t *findings) {
    bool is_wireguard = plan->kind == TUNNEL_WIREGUARD;
    if (device_error)
        report(findings, "PodsUnreachable",
               arena_printf(arena, "the tunnel to other nodes does not work: %s", device_error),
               arena_printf(arena,
                            "`sudo modprobe %s` must succeed, and no other tunnel may use UDP "
                            "port %d",
                            is_wireguard ? "wireguard" : "vxlan",
                            is_wireguard ? TUNNEL_WIREGUARD_PORT : TUNNEL_VXLAN_PORT));
    if (wg_error)
        report(findings, "PodsUnreachable",
               arena_printf(arena, "WireGuard cannot be configured: %s", wg_error),
               arena_printf(arena,
                            "`sudo apt install wireguard-tools`; no other program may use UDP "
                            "port %d",
                            TUNNEL_WIREGUARD_PORT));
    if (nft_error)
        report(findings, "TunnelRulesMissing",
               arena_printf(arena, "the tunnel has no rules, so %s: %s",
                            is_wireguard ? "unencrypted packets with a pod's address are accepted"
                                         : "its port is open to all, and large packets need ICMP",
                            nft_error),
               "sudo apt install nftables");
}

void tunnel_report_peers(const tunnel_plan_t *plan, const wireguard_peer_t *unconnected,
                         arena_t *arena, host_findings_t *findings) {
    if (plan->cut_off)
        report(findings, "PodsUnreachable",
               arena_printf(arena,
                            "the direct route to the pods of node %s drops packets, and that node "
                            "offers no tunnel",
                            plan->cut_off),
               "start or upgrade Troupe on that node, or turn off the network's check of source "
               "addresses");
    if (plan->kind != TUNNEL_WIREGUARD) return;
    for (size_t i = 0; i < plan->peers_len; i++) {
        if (plan->peers[i].offer.public_key) continue;
        const char *node = plan->peers[i].node.name;
        report(
            findings, "PodsUnreachable",
            arena_printf(arena, "no tunnel to the pods of node %s: it has no WireGuard key", node),
            arena_printf(arena,
                         "start or upgrade Troupe on that node; see `troupectl describe node %s`",
                         node));
        break;
    }
    if (unconnected)
        report(
            findings, "PodsUnreachable",
            arena_printf(arena, "no tunnel to the pods of node %s: no WireGuard handshake with %s",
                         unconnected->node, *unconnected->endpoint ? unconnected->endpoint : "it"),
            arena_printf(arena,
                         "open UDP port %d between the nodes; if both are behind NAT, forward "
                         "the port to one, and annotate it with " TUNNEL_ENDPOINT_KEY "=ADDRESS",
                         TUNNEL_WIREGUARD_PORT));
}
