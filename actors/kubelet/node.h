// node - what the API is told about this machine: its Node object.
//
// node_facts reads the machine once; the rest is pure.
#pragma once
#include "actors/kubelet/pod/plan/pressure.h"
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "troupe/node.pb-c.h"

// Texts live in the arena they were read into.
typedef struct {
    const char *machine_id, *boot_id, *kernel, *os_image;
    int64_t cpu_milli, memory_bytes, disk_bytes;
    const char *build; // version_build(); NULL on a simulated node, which is the same in all builds
} node_facts_t;
void node_facts(arena_t *arena, const kubelet_args_t *args, const char *node,
                node_facts_t *ret_facts);

typedef struct {
    bool runtime_ready, network_ready, is_shutting_down;
    bool is_restarting; // Troupe stops, and the containers keep running
    const char *runtime_name, *runtime_version;
    const char *message; // why the runtime or the network is not ready
    const char *ipv6;    // the second InternalIP; NULL or "": none
    int64_t now_ms;      // wall
    // The last check of the machine. NULL: there was none yet; the old findings stay.
    const Node__HostCheckReply *check;
    const char *pending; // why a node that is not Ready does not become so yet; NULL: it does
    const pressure_t *pressure;     // NULL: not measured yet; the old conditions stay
    const Core__NodeStatus *images; // only this field of it; NULL: the old ones stay
    const Cri__StatusResponse *runtime; // its handlers and features; NULL: the old ones stay
    int32_t port;                       // of the kubelet's pages; 0: none; -1: the old one stays
} node_state_t;

// The object as it is registered: labels, taints, status.
Core__Node *node_object(const kubelet_args_t *args, const char *node, const node_facts_t *facts,
                        const node_state_t *state, arena_t *arena);
// `old`: as the API has it; times of conditions move only with their status. NULL: none.
Core__NodeStatus *node_status(const kubelet_args_t *args, const char *node,
                              const node_facts_t *facts, const node_state_t *state,
                              const Core__NodeStatus *old, arena_t *arena);
// Are the pressure conditions those that were measured? One that is Unknown counts as False.
bool node_shows_pressure(const Core__NodeStatus *status, const pressure_t *pressure);
// Is exactly the capacity of extended resources, which users write, allocatable? Else a new status
// is due.
bool node_offers_all(const Core__NodeStatus *status);
