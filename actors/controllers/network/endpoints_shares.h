// endpoints_shares - divides the cluster's limits for generated endpoints among namespaces. Pure.
//
// Each Service gets endpoints for all pods that it selects, and each master and node keeps them in
// memory. The costs become known one sync at a time. A division sorts all Services, so it waits
// until the costs have grown by a hundredth of a limit, or until the owner asks for it.
#pragma once
#include "actors/controllers/network/endpoints_plan.h"
#include "runtime/api/shares.h"
#include "runtime/base/map.h"

typedef enum {
    ENDPOINTS_COST_ENDPOINTS,   // pods × ports, or pods if there is no port
    ENDPOINTS_COST_LABEL_BYTES, // the Service's labels, which each further slice repeats
    ENDPOINTS_COSTS,
} endpoints_cost_t;
extern const share_limit_t endpoints_limits[ENDPOINTS_COSTS];

typedef struct {
    map_t services; // key -> endpoints_share_t, owned; only those with costs
    uint64_t totals[ENDPOINTS_COSTS];
    uint64_t growths[ENDPOINTS_COSTS]; // of served Services, since the last division
    size_t losers_len;
} endpoints_shares_t;

// Notes the present costs of a Service. Returns true if a division may now change a verdict.
bool endpoints_shares_set(endpoints_shares_t *self, const char *key, const endpoints_view_t *view);
// Returns true if no endpoints may be written before the next division.
bool endpoints_shares_must_divide(const endpoints_shares_t *self);
// Calls `changed` for each Service that loses from now on, or no longer.
void endpoints_shares_divide(endpoints_shares_t *self, void (*changed)(void *arg, const char *key),
                             void *arg);
bool endpoints_shares_serves(const endpoints_shares_t *self, const char *key);
// Calls `report` for the first losers of each namespace, unless their last event is recent. Returns
// false if there is no loser.
bool endpoints_shares_report(endpoints_shares_t *self, int64_t now_ms,
                             void (*report)(void *arg, const char *key, const share_limit_t *limit),
                             void *arg);
void endpoints_shares_done(endpoints_shares_t *self);
