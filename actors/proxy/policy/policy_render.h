// policy_render - turns policies, pods and namespaces into the nftables table of one node. Pure.
//
//     forward ─► egress, ingress ─┬─► map of isolated pods ─► pod_N ─┬─► policy_N ─► ports_N
//     input ───► to_node ─────────┤                                  └─► refuse
//     output ──► from_ingress ────┘
//
// Rules match the addresses and the port of a packet's connection, after the translation of a
// service's address. So they judge replies like requests, and a change also ends open connections.
// Only policies that select a pod of this node are in the table.
//
// If the table would exceed a limit, the namespaces above their shares are closed: their policies
// still isolate the pods that they select, but allow nothing. kube-system is never closed.
#pragma once
#include "actors/proxy/policy/policy_pods.h"
#include "actors/proxy/policy/policy_table.h"
#include "runtime/api/shares.h"

enum {
    // These limits hold for one node, beside the two in network_policy.h:
    POLICY_OBJECTS_MAX = 10000,          // sets and chains; nft's time grows with their square
    POLICY_ELEMENTS_MAX = 500000,        // pods in sets
    POLICY_STEPS_MAX = 20 * 1000 * 1000, // a step is the work of comparing one pod with a selector
    POLICY_REFUSED_MAX = 4096,           // flows of each address family
};
#define POLICY_INGRESS_CHAIN "ingress" // always has rules

typedef struct {
    const char *ip;
    const char *pod;  // "NAMESPACE/NAME"
    bool is_selected; // by a policy
} policy_local_t;

typedef struct {
    const network_policy_t *policy; // the largest one counted; borrowed from the world
    const share_limit_t *limit;
} policy_closed_t;

typedef struct {
    policy_table_t table;
    policy_local_t *locals; // the addresses of this node's pods; in the table's arena
    size_t locals_len;
    policy_closed_t *closed; // one for each closed namespace; in the table's arena
    size_t closed_len;
    const char *set_aside; // "NAMESPACE/NAME" of a policy that is set aside, or NULL; in that arena
    uint64_t steps;        // that the rendering has taken
} policy_rendered_t;

// Objects keep their names from `previous`. The caller ends with policy_table_done.
void policy_render(const policy_world_t *world, const policy_table_t *previous,
                   policy_rendered_t *ret_rendered);
