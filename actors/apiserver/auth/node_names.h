// node_names - decides for which names and addresses a kubelet's serving certificate is valid.
// Pure.
//
// Clients of the API trust the same CA. A worker chooses its name when it joins and reports its
// addresses itself, so a name that leads to the API or to another machine is left out.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/format/ip.h"

enum { NODE_NAMES_ADDRESSES_MAX = 4 };

typedef struct {
    const char *name;  // a DNS name, perhaps with "*." in front, or an IP address
    const char *owner; // "the API", "node w2"
} reserved_name_t;

typedef struct {
    const char *node;
    const Core__NodeStatus *status; // may be NULL
    const reserved_name_t *reserved;
    size_t reserved_len;
    cidr_t services;
    // Set if the node runs a gateway itself. Its name and this address are then the API's, too.
    const char *gateway_address;
} node_names_view_t;

typedef struct {
    const char *dns_names[2], *addresses[NODE_NAMES_ADDRESSES_MAX + 1]; // each ends with NULL
    const char *left_out; // a sentence for each name that is missing; "": none is
} node_names_t;

// Returns the first addresses that the node reports, in their usual form, and ends them with NULL.
void node_names_reported(arena_t *arena, const Core__NodeStatus *status,
                         const char *ret_addresses[static NODE_NAMES_ADDRESSES_MAX + 1]);
node_names_t node_names(arena_t *arena, const node_names_view_t *view);
