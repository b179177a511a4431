// node_routing - reduces a Node to the fields that a proxy needs for its routes. Pure.
//
// The key of every worker may act as its proxy. So that key reads no taints, capacity, conditions
// or images of other nodes, and of their labels only the zone.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/bytes.h"

// Returns a packed Node with only name, uid, resourceVersion, zone, pod ranges, internal addresses
// and the annotations of tunnel_offer.h. The result is *returned*.
blob_t *node_routing_pack(const Core__Node *node) MUST_USE;
