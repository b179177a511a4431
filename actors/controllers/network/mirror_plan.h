// mirror_plan - the EndpointSlices that repeat Endpoints that were written for a Service without
// a selector. Pure.
//
// A slice for each set of ports and each family of addresses:
//
//     subsets: 192.0.2.7, 2001:db8::1 port 80      ──►  IPv4 192.0.2.7 :80,  IPv6 2001:db8::1 :80
#pragma once
#include "actors/controllers/network/endpoints_plan.h"

enum { MIRRORED_ADDRESSES_MAX = 1000 }; // of a slice; the rest is left out, as in Kubernetes

typedef struct {
    const Core__Service *service;                  // NULL: none
    const Core__Endpoints *endpoints;              // NULL: none
    const Discovery__EndpointSlice *const *slices; // of this service, that were made here
    size_t slices_len;
} mirror_view_t;

void mirror_plan(const mirror_view_t *view, arena_t *arena, endpoints_plan_t *ret_plan);
bool mirror_made(const ProtobufCMessage *slice); // here
