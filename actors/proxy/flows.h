// flows - which flows that the kernel remembers lead to an endpoint that is no longer one. Pure.
//
// A flow is a service's when it was sent to one of its addresses and ports, or to its node port at
// an address of this node. It is stale when who answers it is not among the service's endpoints: a
// UDP client would go on speaking to nobody for as long as it speaks (kube-proxy's rule, too); a
// TCP client that has no answer yet would ask that endpoint, and none of the living ones, until it
// gives up, and so would the next one with its port number. What is connected is left to end by
// itself.
#pragma once
#include "actors/proxy/rules.h"
#include "runtime/linux/conntrack.h"

typedef struct {
    uint8_t protocol; // IPPROTO_TCP, IPPROTO_UDP
    uint16_t port, server_port;
    ip_t ip;     // all zero but the family: any, a node port
    ip_t server; // IP_NONE: there is none
} flow_road_t;
typedef struct {
    flow_road_t *at; // sorted; one row per way in and endpoint, at least one per way in
    size_t len;
    const ip_t *own_ips; // addresses of this node; the caller sets them
    size_t own_ips_len;
} flow_roads_t;

void flow_roads(const proxy_view_t *view, arena_t *arena, flow_roads_t *ret_roads);
bool flow_is_stale(const flow_roads_t *roads, const flow_t *flow);
// Returns true if the change can make no flow of the protocol stale: at most, a port that had
// endpoints has got more.
bool flow_roads_keep_flows(const flow_roads_t *was, const flow_roads_t *now, uint8_t protocol);
