// service_families - fits the IP families of a Service to those of the cluster. Pure.
//
// The kind's strategy and validation have done what does not depend on the cluster.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

// Adds the second family if the service wants it, or reports a family that the cluster lacks.
// A service whose families do not change stays as it is. `old` may be NULL.
void service_fit_families(arena_t *arena, Core__ServiceSpec *spec, const Core__ServiceSpec *old,
                          bool has_ipv6, field_errors_t *errors);
