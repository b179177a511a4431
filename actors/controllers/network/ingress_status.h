// ingress_status - the addresses at which Ingresses are served: those of the ready nodes. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/base/arena.h"

enum { INGRESS_ADDRESSES_MAX = 64 };

// A node is listed with its external addresses, or else with its internal ones.
Networking__IngressStatus *ingress_status_of(arena_t *arena, const Core__Node *const *nodes,
                                             size_t len);
Networking__IngressStatus *ingress_status_at(arena_t *arena, const char *ip);
// Returns true if both versions of a node give the same addresses.
bool ingress_status_is_same_node(const Core__Node *a, const Core__Node *b);
uint64_t ingress_status_hash(const Networking__IngressStatus *status); // NULL is an empty status
