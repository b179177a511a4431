// bridge_check - reports pods that have lost their network with the node's bridge.
//
// Another program may delete the bridge, take it down or remove its address. The node repairs
// that after the first check that finds it. A VPN may also route their addresses elsewhere.
#pragma once
#include "actors/shared/host/host_check.h"

typedef struct {
    unsigned sound_index; // the bridge that was found with all pods on it; 0: none
    bool was_broken;      // at the last check
    bool needs_repair;    // the fault is one of the bridge or its ports
    bool lacks_route;
} bridge_check_t;

// Adds a finding if two checks in a row find a fault: a sandbox that starts looks like one.
void bridge_check_run(bridge_check_t *self, const host_needs_t *needs, const host_facts_t *facts,
                      const char *run_dir, arena_t *arena, host_findings_t *findings);
