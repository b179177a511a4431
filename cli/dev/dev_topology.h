// dev_topology - writes the topology of a development cluster. Pure.
//
//     master-1 ── master-2 ── master-3      each a process and a host; all accept on one socket
//          └─────── nodes ───────┘          one process with kubelet/node-1, kubelet/node-2, …
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

#define DEV_CLUSTER_WORD "dev" // it gives the store of each such cluster its id

enum { DEV_MASTERS_MAX = 7, DEV_NODES_MAX = 5000, DEV_UNSET = -1 };

// A node of a real cluster. 0: the default.
typedef struct {
    const char *name;
    int64_t cpu_milli, memory_bytes, pods;
} dev_node_t;

typedef struct {
    int64_t masters, nodes;
    bool has_controllers;         // and a scheduler
    bool has_containers;          // the masters are then the first of the nodes
    const dev_node_t *real_nodes; // `nodes` of them; NULL: they are node-1, node-2, …
} dev_shape_t;

// Gives `nodes` its default if it is DEV_UNSET. ERR_USAGE: no such cluster can be started.
err_t dev_shape_complete(dev_shape_t *shape, why_t *why) MUST_USE;
// Returns the settings that the API servers of such a cluster need; NULL: none.
const char *dev_shape_apiserver_lines(const dev_shape_t *shape);
// The gateways use the inherited socket `listener_fd`.
void dev_topology_print(text_t *out, const dev_shape_t *shape, int listener_fd);
