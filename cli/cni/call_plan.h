// call_plan - decides whether a call of a CNI plugin needs the standard plugin. Pure.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/format/ip.h"

typedef enum {
    CNI_CALL_STANDARD, // the standard plugin of that name answers
    CNI_CALL_EMPTY,    // there is nothing to do, or to print
    CNI_CALL_PASS,     // the result of the plugin before is printed
    CNI_CALL_CONNECT,  // the pod gets a link to the bridge, and an address
} cni_call_t;

typedef struct {
    const char *bridge, *leases; // the latter is host-local's folder for this network
    uint32_t mtu;
    cidr_t range;
} cni_network_t;

// `plugin` is the name of the program, `command` that of CNI. `ret` is for CNI_CALL_CONNECT.
cni_call_t cni_call_plan(arena_t *arena, const char *plugin, const char *command,
                         const node_t *config, cni_network_t *ret);
// Returns the address that host-local tries after `last`. The first one is the gateway's.
ip_t cni_next_address(cidr_t range, ip_t last);
