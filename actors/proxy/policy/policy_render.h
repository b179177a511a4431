// policy_render - turns policies, pods and namespaces into the nftables table of one node. Pure.
//
//     forward ─► egress, ingress ─┬─► map of isolated pods ─► pod_N ─┬─► policy_N ─► ports_N
//     input ───► to_node ─────────┘                                  └─► refuse
//
// Rules match the addresses and the port of a packet's connection, after the translation of a
// service's address. So they judge replies like requests, and a change also ends open connections.
// Only policies that select a pod of this node are in the table.
#pragma once
#include "actors/proxy/policy/policy_pods.h"
#include "actors/proxy/policy/policy_table.h"

enum {
    POLICY_ELEMENTS_MAX = 2 * 1000 * 1000, // rules and set elements of one node
    POLICY_REFUSED_MAX = 4096,             // flows of each address family
};
#define POLICY_INGRESS_CHAIN "ingress" // always has rules

typedef struct {
    const char *ip;
    const char *pod;  // "NAMESPACE/NAME"
    bool is_selected; // by a policy
} policy_local_t;

typedef struct {
    policy_table_t table;
    policy_local_t *locals; // the addresses of this node's pods; in the table's arena
    size_t locals_len;
    bool is_too_large; // the table is not complete and must not be applied
} policy_rendered_t;

// Objects keep their names from `previous`. The caller ends with policy_table_done.
void policy_render(const policy_world_t *world, const policy_table_t *previous,
                   policy_rendered_t *ret_rendered);
