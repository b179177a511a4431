// client_route - plans how a master requests a URL so that it fails when a client outside does.
// Pure.
//
// A master translates the external addresses of Services itself, and reaches its own pods without
// its network. So its plain request misses the faults of the machine at which a client enters.
#pragma once
#include "actors/chaos/run.h"
#include "k8s/networking_v1.pb-c.h"

typedef struct {
    const char *master;      // the machine that measures
    const char *host, *path; // the request goes to these
    const Core__Service *const *services;
    const Core__Node *const *nodes;
    const Core__Pod *const *pods;
    const Networking__Ingress *const *ingresses;
    size_t services_len, nodes_len, pods_len, ingresses_len;
    const hit_t *hits; // those whose orders were sent
    size_t hits_len;
    int64_t now_ms;
} client_route_view_t;

// Leads through the node port of the machine at which a client enters. If the master cannot take a
// client's way, the route is closed while a fault may have cut that way. If the Service ties
// clients to pods, it leads to a pod with a fault; through the ingress, it is closed during that
// fault. `announcer` is the last node that could take the address. The caller keeps it between
// calls, from NULL on, and frees it.
url_route_t client_route_plan(const client_route_view_t *view, ip_t ip, uint16_t port,
                              char **announcer);
