// policy - enforces NetworkPolicy objects on one node: policy/NODE, a child of the proxy.
//
//     policy_view ─► policy_render ─► policy_table_print_change ─► nft -f - ─► answers to new pods
//
// It changes nothing until its caches are complete, so the rules of an earlier run stay in force.
// It sends its parent a HostFinding when it cannot enforce, and one without a name when it can.
#pragma once
#include "actors/proxy/parts.h"

extern const proxy_part_t policy_part;
