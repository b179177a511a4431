// ingress_shares - counts what Ingresses take of a node's limits, and decides which lose. Pure.
#pragma once
#include "runtime/api/ingress/ingress_plan.h"
#include "runtime/api/shares.h"
#include "runtime/base/map.h"

typedef enum {
    INGRESS_COST_ENTRIES,  // rules, paths, and hosts of certificates
    INGRESS_COST_BYTES,    // of the host and the path of each entry
    INGRESS_COST_BACKENDS, // different Services and ports
    INGRESS_COSTS,
} ingress_cost_t;
extern const share_limit_t ingress_limits[INGRESS_COSTS];

// The work is linear in the size of the Ingress. The numbers are upper bounds.
share_item_t ingress_costs_of(const Networking__Ingress *ingress);

// Adds the Ingresses that lose to `closed`, by their address, and adds warnings for them. They keep
// their hosts and paths, and refuse the requests. That takes a second share of the same size.
//
// Those beyond it are removed from `plan->served`. Without a protected Ingress, other routes of its
// namespace could lead to its pods. So if one is removed, its whole namespace is closed.
void ingress_shares_divide(arena_t *arena, const ingress_view_t *view, ingress_plan_t *plan,
                           imap_t *closed);
// Fills a map from the keys of the Secrets that lose to their `const share_limit_t *`.
void ingress_shares_divide_secrets(arena_t *arena, const ingress_view_t *view,
                                   const ingress_plan_t *plan, map_t *left_out);
