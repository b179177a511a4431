// usage - how much processor time and memory containers and machine use, from two looks at their
// counters. Pure, but for the look at the machine.
#pragma once
#include "cri/cri.pb-c.h"
#include "runtime/base/arena.h"
#include "troupe/usage.pb-c.h"

// The machine's own counters; all 0: not known.
typedef struct {
    int64_t wall_ms;
    int64_t cpu_ns; // spent since it started, by all processors
    int64_t memory_bytes;
} machine_use_t;
machine_use_t machine_use(int64_t wall_ms);

typedef struct {
    const Cri__ListContainerStatsResponse *containers;
    machine_use_t machine;
} usage_look_t;

// Containers that one of the looks does not show are left out, and those that do not run.
Usage__NodeUsage *usage_between(arena_t *arena, const char *node, const usage_look_t *before,
                                const usage_look_t *after);
