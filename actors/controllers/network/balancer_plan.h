// balancer_plan - gives Services of type LoadBalancer their addresses. Pure.
//
// Without a pool a service gets its ports on the addresses of all nodes. With a pool it gets an
// address of its own in each family, which one node announces. A service keeps what it has; free
// ports and addresses go to the oldest service that asks for them. If a pool is too small for
// all, its free addresses go to the namespaces below their share (shares.h).
#pragma once
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/network_settings.h"

enum { BALANCER_NODE_ADDRESSES_MAX = 64 }; // in the status of a service

typedef struct {
    const char *name;
    ip_t ip;            // IPv4; IP_NONE: it has none
    bool is_eligible;   // ready, and not excluded from load balancers by its label
    ip_t ipv6;          // IP_NONE: it has none
    ip_t external;      // listed in place of the node's own address of that family; IP_NONE: none
    bool lacks_ingress; // its HAProxy cannot start, or lacks port 80 or 443
    const char *taken_ports; // as in port_list.h; NULL: HAProxy has no port at all
} balancer_candidate_t;

typedef struct {
    network_settings_t settings;
    const Core__Service *const *services; // of all types
    size_t services_len;
    const balancer_candidate_t *nodes; // sorted by name
    size_t nodes_len;
    const Core__Pod *const *pods; // those that have a host port
    size_t pods_len;
    bool has_ingresses; // that Troupe serves; they want TCP ports 80 and 443 of the nodes
    // Returns true if the node has a ready endpoint of the service.
    bool (*has_endpoint)(void *arg, const Core__Service *service, const char *node);
    void *has_endpoint_arg;
    const char *api_address;                  // the masters' virtual address; may be ""
    const Machines__Machine *const *machines; // a witness has an address, but no node
    size_t machines_len;
    int64_t now_wall_ms;
} balancer_view_t;

typedef struct {
    const Core__Service *service;
    Core__ServiceStatus *status;
    const Meta__Condition *new_condition; // NULL: it stays as it is, or is removed
} balancer_action_t;
// The service is served, but not as an annotation asks.
typedef struct {
    const Core__Service *service;
    const char *reason, *message;
} balancer_warning_t;
typedef struct {
    balancer_action_t *at; // only for services whose status changes
    size_t len;
    balancer_warning_t *warnings; // also for the others
    size_t warnings_len;
} balancer_plan_t;

void balancer_plan(const balancer_view_t *view, arena_t *arena, balancer_plan_t *ret_plan);
