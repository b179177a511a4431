// tunnel_findings - describes the problems of a tunnel for the node's conditions. Pure.
#pragma once
#include "actors/proxy/overlay/wireguard.h"

// Adds a finding for each error that is not NULL: of the device, of `wg` and of `nft`.
void tunnel_report_failures(const tunnel_plan_t *plan, const char *device_error,
                            const char *wg_error, const char *nft_error, arena_t *arena,
                            host_findings_t *findings);
// Adds findings for a peer that is cut off, for WireGuard peers without a key, and for
// `unconnected` unless it is NULL.
void tunnel_report_peers(const tunnel_plan_t *plan, const wireguard_peer_t *unconnected,
                         arena_t *arena, host_findings_t *findings);
