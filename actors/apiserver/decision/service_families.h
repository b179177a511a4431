// service_families - fits the IP families of a Service to those of the cluster. Pure.
//
// The kind's strategy and validation have done what does not depend on the cluster.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "runtime/format/ip.h"

// For a cluster whose first family is IPv6: gives it to a service that implies none. Call it before
// the kind's strategy, which would choose IPv4. `old` may be NULL.
void service_prefer_ipv6(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old);
// Adds the second family if the service wants it, or reports a family that the cluster lacks.
// A service whose families do not change stays as it is. `only` is IP_NONE with dual stack.
void service_fit_families(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old,
                          ip_family_t only, field_errors_t *errors);
