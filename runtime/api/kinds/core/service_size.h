// service_size - counts what the lists of a Service multiply to on each node. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

enum { SERVICE_ADDRESS_RULES_MAX = 100000 }; // of all Services on a node

typedef struct {
    uint64_t addresses;     // external IPs, and those of the load balancer
    uint64_t address_rules; // one for each port and address, and for each source range of these
    uint64_t range_lists;   // one for each port and address that has source ranges
} service_size_t;

// Counts both address families together.
service_size_t service_size_of(arena_t *arena, const Core__Service *service);
