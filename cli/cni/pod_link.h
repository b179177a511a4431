// pod_link - connects a pod to a bridge that is ready, as the plugins bridge and host-local do.
//
// It writes the files of host-local, so these plugins can free the address and remove the link.
#pragma once
#include "cli/cni/call_plan.h"

typedef struct {
    const char *id;     // the sandbox's ID
    const char *netns;  // the path of its network namespace
    const char *device; // the name of its interface
} cni_pod_t;

// Returns true if the bridge is up with the gateway's address, and the machine forwards packets.
bool pod_link_is_prepared(const cni_network_t *network);
// Adds the result to `out`, as JSON. ERR_UNAVAILABLE: it got no address, and has changed nothing.
err_t pod_link_add(arena_t *arena, const cni_network_t *network, const cni_pod_t *pod, text_t *out,
                   why_t *why) MUST_USE;
