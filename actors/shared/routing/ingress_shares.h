// ingress_shares - decides which Ingresses lose when they exceed a node's limits. Pure.
#pragma once
#include "actors/shared/routing/ingress_plan.h"
#include "runtime/api/helpers/ingress_costs.h"
#include "runtime/base/map.h"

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
