// ingress_costs - counts what an Ingress takes of a node's limits. Pure.
#pragma once
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/shares.h"

typedef enum {
    INGRESS_COST_ENTRIES,  // rules, paths, and hosts of certificates
    INGRESS_COST_BYTES,    // of the host and the path of each entry
    INGRESS_COST_BACKENDS, // different Services and ports
    INGRESS_COSTS,
} ingress_cost_t;
extern const share_limit_t ingress_limits[INGRESS_COSTS];

// The work is linear in the size of the Ingress. The numbers are upper bounds.
share_item_t ingress_costs_of(const Networking__Ingress *ingress);
