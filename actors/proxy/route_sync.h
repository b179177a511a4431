// route_sync - keeps the kernel's routes and the tunnel equal to the plans of routes.h and
// overlay/tunnel.h. A part of the proxy actor.
//
// A failure is repeated with back-off. Routes and devices that another program removes are noticed
// at once, and all else at the latest after the check interval.
#pragma once
#include "actors/proxy/overlay/route_prober.h"
#include "actors/proxy/overlay/tunnel_programs.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/network/network_follow.h"

enum { ROUTE_SYNC_TAGS = 16 };

typedef struct {
    const proxy_args_t *args;
    uint64_t first_tag; // of ROUTE_SYNC_TAGS
    netlink_t *netlink; // NULL: no routes are made
    int watch_fd;       // notifications of the kernel; -1: none
    int devices_fd;     // more of them, only with a tunnel or with IPv6
    bool is_dirty;      // the proxy sets it when a node, a range or a setting changes
    bool is_host_due;
    bool has_no_check; // no route is wanted, so the timer of the check is not set
    bool is_check_due; // the programs run, even if the plan has not changed
    int64_t host_read_ms, retry_ms;
    int64_t unreachable_since_ms; // when the present problem with a peer began; 0: none
    unsigned failures;            // in a row
    bool hides_network;           // the service range overlaps the node's own network
    tunnel_programs_t programs;
    route_prober_t prober;
    // The result of the last pass, for the kubelet.
    arena_t result_arena;
    const host_finding_t *problem; // NULL: none
    const char *offer;             // NULL: no pass has ended yet
    uint16_t tunnel_port;
} route_sync_t;

typedef struct {
    const char *node, *node_ip;
    const char *pod_range, *service_range; // one of each family, with a comma
    informer_t *nodes;
    const network_settings_t *settings;
} route_sync_input_t;

err_t route_sync_start(route_sync_t *self, actor_t *me, const proxy_args_t *args,
                       uint64_t first_tag, why_t *why) MUST_USE;
void route_sync_stop(route_sync_t *self, actor_t *me); // also without a start
// Both return true if the descriptor or the timer is this module's.
bool route_sync_on_fd(route_sync_t *self, actor_t *me, int fd);
bool route_sync_on_timer(route_sync_t *self, actor_t *me, uint64_t tag);
// Tests the direct routes again. Called when the proxy is awake for another reason.
void route_sync_probe(route_sync_t *self, actor_t *me);
void route_sync_settle(route_sync_t *self, actor_t *me, const route_sync_input_t *input);
// Fills in the fields about routes and the tunnel. The texts are borrowed until the next settle.
void route_sync_describe(const route_sync_t *self, Node__NetworkCheckReply *reply);
