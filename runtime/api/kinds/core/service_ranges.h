// service_ranges - reads the source ranges of a load balancer: the clients that may use it. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define SERVICE_RANGES_ANNOTATION "service.beta.kubernetes.io/load-balancer-source-ranges"

typedef struct {
    const char *const *at; // as written, without white space around them; they may be invalid
    size_t len;            // 0: all clients are allowed
} service_ranges_t;

// Returns spec.loadBalancerSourceRanges, or the items of the annotation if that field is empty.
// Only a Service of type LoadBalancer has ranges.
service_ranges_t service_ranges_of(arena_t *arena, const Core__Service *service);
