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

// With SERVICE_MODE_AUTO, a node leaves iptables above this weight of all Services. Replacing
// 48,000 chains takes minutes, and all other changes wait.
enum { SERVICE_WEIGHT_IPTABLES_MAX = 4000 };
// Returns the chains that iptables needs, plus the rules for external addresses and source ranges.
uint64_t service_costs_weigh(arena_t *arena, const Core__Service *service,
                             const Discovery__EndpointSlice *const *slices, size_t slices_len);
