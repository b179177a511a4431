// ingress_annotations - reads the annotations of an Ingress, also those that were written for
// other controllers. Pure.
#pragma once
#include "k8s/networking_v1.pb-c.h"
#include "runtime/base/arena.h"

typedef struct {
    bool redirects; // from HTTP to HTTPS
    // Keys without an effect here, separated by commas; "" if there is none.
    const char *protecting; // they may restrict access, so the Ingress must not be served
    const char *ignored;    // the others
    bool protects_hosts;    // a protection may cover all paths of the Ingress's hosts
    bool has_patterns;      // ingress-nginx reads all paths of these hosts as patterns
    bool is_set_aside;      // nothing was read, and all protections are assumed
} ingress_annotations_t;

ingress_annotations_t ingress_annotations_read(arena_t *arena, const Networking__Ingress *ingress);
