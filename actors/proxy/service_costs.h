// service_costs - counts what a Service takes of a node's limits, before any rule is made. Pure.
//
// The numbers are upper bounds: endpoints that are not ready count, too.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/shares.h"
#include "runtime/base/arena.h"

typedef enum {
    SERVICE_COST_PORTS,
    SERVICE_COST_ENDPOINTS,         // ports × endpoints, of the larger family
    SERVICE_COST_ADDRESS_RULES,     // ports × external addresses and source ranges
    SERVICE_COST_ADDRESS_ENDPOINTS, // ports × external addresses × endpoints
    SERVICE_COST_NFT_RULES,         // for session affinity and source ranges
    SERVICE_COST_IPTABLES_CHAINS,   // one for each port and for each of its endpoints
    SERVICE_COSTS,
} service_cost_t;
extern const share_limit_t service_limits[SERVICE_COSTS];

// Older Services rank first. Those of kube-system and default/kubernetes are exempt.
share_item_t service_costs_of(arena_t *arena, const Core__Service *service,
                              const Discovery__EndpointSlice *const *slices, size_t slices_len,
                              bool uses_nftables);

// Returns the cost SERVICE_COST_IPTABLES_CHAINS alone.
uint64_t service_costs_count_chains(const Core__Service *service,
                                    const Discovery__EndpointSlice *const *slices,
                                    size_t slices_len);
// Decides for SERVICE_MODE_AUTO, from the chains of all Services and the node's present mode.
bool service_costs_need_nftables(uint64_t chains, bool uses_nftables);
