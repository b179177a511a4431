// api_address - the one address of the API, as the ConfigMap kube-system/troupe-api-address has it.
#pragma once
#include "k8s/core_v1.pb-c.h"

#define API_ADDRESS_NAMESPACE "kube-system"
#define API_ADDRESS_NAME      "troupe-api-address"

// Each gateway renews a Lease in kube-system that has this label, and its address as the holder.
// The annotation lists the names in its certificate, separated by commas.
#define GATEWAY_LEASE_PREFIX  "gateway-"
#define GATEWAY_LABEL         "troupe.io/gateway"
#define GATEWAY_NAMES         "troupe.io/names"
#define GATEWAY_BOUND_IP      "troupe.io/bound-ip" // "": it listens on all addresses

typedef struct {
    const char *host; // an IPv4 address or a DNS name; "": none is set
    bool is_virtual;  // the masters hold it; else a name server or a balancer leads to them
} api_address_t;

// `map` may be NULL. A host that is not valid counts as none.
api_address_t api_address_of(const Core__ConfigMap *map);
// A tenant can write Leases with the label, too, but only in its own namespace.
bool api_address_is_gateway_lease(const ProtobufCMessage *lease);
