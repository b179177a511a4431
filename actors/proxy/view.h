// view - from Service and EndpointSlice objects to what the rules are made of. Pure.
#pragma once
#include "actors/proxy/rules.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/base/map.h"

typedef struct {
    const char *node;    // endpoints here are "local"
    const char *node_ip; // "" while unknown
    const char *cluster_cidr, *service_cidr;
    const Core__Service *const *services; // any order
    size_t services_len;
    const Discovery__EndpointSlice *const *slices; // any order
    size_t slices_len;
    const char *dns_ip; // as in proxy_view_t
    bool is_ipv6;       // the family of the view, and of the address and the ranges above
    const char *zone;   // of this node; NULL or "": none
    const map_t *taken_ports; // "80/TCP" that programs of the machine listen on; may be NULL
    // Further addresses of the node at which load balancers serve, of any family. The keys of their
    // taken ports are "ADDRESS 80/TCP".
    const char *const *other_ips;
    size_t other_ips_len;
} proxy_objects_t;

// An endpoint gets traffic when it is ready; when none of a port is, those that still serve while
// they terminate do (KEP-1669). For a Local policy this is decided among the node's own. Services
// without a cluster IP of the family have no rules, nor have those that a label gives to another
// proxy. Hints narrow the ready endpoints to those for this node, else for its zone, if all have
// such hints and one matches. Memory is the arena's; strings may be the objects' own.
void proxy_view(const proxy_objects_t *objects, arena_t *arena, proxy_view_t *ret_view);
// Returns false if the service has no rules in any family.
bool proxy_view_has_rules(const Core__Service *service);
