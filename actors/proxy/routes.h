// routes - which routes lead to the other nodes' pods (host-gw), and which are ours and lead
// nowhere any more. Pure.
#pragma once
#include "actors/shared/host/host_check.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/format/ip.h"

enum { ROUTES_FAMILIES = IP_V6 + 1 }; // the length of an array with an ip_family_t as its index
#define ROUTES_EACH_FAMILY(f) for (ip_family_t f = IP_V4; (f) <= IP_V6; (f)++)

// What a node lacks has the family IP_NONE.
typedef struct {
    const char *name; // borrowed from the object
    ip_t address;     // its first InternalIP
    ip_t ips[ROUTES_FAMILIES];
    cidr_t ranges[ROUTES_FAMILIES]; // of its pods
} routes_node_t;
routes_node_t routes_node_of(const Core__Node *node);

// The result of the test of a direct route (overlay/route_probes.h).
typedef enum { ROUTE_UNTESTED, ROUTE_WORKS, ROUTE_BLOCKED } route_state_t;
typedef struct {
    ip_t address; // of the peer; IPv4
    route_state_t state;
} route_result_t;

typedef struct {
    const char *node;               // this one
    const char *node_ip;            // "" while unknown
    const char *node_device;        // which has that address; "": no service route
    const char *service_cidr;       // one of each family, with a comma; "": none
    const Core__Node *const *nodes; // all, any order
    size_t nodes_len;
    const route_t *present; // ours, as the kernel has them
    size_t present_len;
    const route_t *others; // the machine's other routes
    size_t others_len;
    const char *pod_ranges;   // of the cluster, in the form of service_cidr
    const route_t *tunnelled; // these take the place of direct routes
    size_t tunnelled_len;
    bool has_no_direct_routes;
    const route_result_t *results;
    size_t results_len;
} routes_view_t;
typedef struct {
    route_t *add;
    size_t add_len;
    route_t *remove;
    size_t remove_len;
} routes_plan_t;

// A service address must have some route, or the kernel refuses before it looks at the rules. It
// leads to the node's own device (over lo, or from pods over their bridge, the rejection of an
// address that no service has is not delivered); what no rule rewrote is rejected before it leaves.
void routes_plan(const routes_view_t *view, arena_t *arena, routes_plan_t *ret_plan);
// Returns true if a route to `range` would cut the node off from its own network. None is planned.
bool routes_would_hide_network(const routes_view_t *view, const char *range);
// Returns true if the gateway of a planned route is not in a network of this machine. That explains
// why the kernel has refused it.
bool routes_is_in_other_segment(const routes_view_t *view, const route_t *route);
// Adds one finding for the refused routes of that kind, unless the administrator has added routes
// for these ranges.
void routes_report_segments(const routes_view_t *view, const route_t *refused, size_t refused_len,
                            arena_t *arena, host_findings_t *findings);
void routes_plan_print(const routes_plan_t *plan, FILE *out);
