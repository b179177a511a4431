// port_rivals - finds the pods and Services that take a port from Ingresses or Gateways. Pure.
//
// The rules for a hostPort or an external IP act before a packet reaches HAProxy. That is their
// contract, so the owner of the object gets an event.
#pragma once
#include "actors/controllers/network/balancer_plan.h"

typedef struct {
    const kind_t *kind;
    const ProtobufCMessage *object;
    const char *message; // in the arena
} port_rival_t;
typedef VEC(port_rival_t) port_rivals_t;

// Returns each object once. The caller ends with vec_done.
port_rivals_t port_rivals_find(arena_t *arena, const balancer_view_t *view);
