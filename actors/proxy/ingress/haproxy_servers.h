// haproxy_servers - turns endpoints into HAProxy's servers, and finds the commands that bring a
// running HAProxy to them without a reload. Pure.
#pragma once
#include "actors/shared/routing/ingress_plan.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/shares.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"

typedef struct {
    const char *backend; // the pointer that the plan has
    const char *name;    // differs whenever the address or the protocol differs
    const char *arguments;
    size_t tls_cost; // in servers without TLS
} haproxy_server_t;
typedef VEC(haproxy_server_t) haproxy_servers_t;

bool haproxy_servers_have_affinity(const ingress_upstream_t *backend);
// Adds the ready endpoints, or else those that still serve while they terminate.
void haproxy_servers_add(arena_t *arena, haproxy_servers_t *servers,
                         const ingress_upstream_t *backend,
                         const Discovery__EndpointSlice *const *slices, size_t slices_len);

typedef struct {
    const Discovery__EndpointSlice *const *at;
    size_t len;
} haproxy_slices_t;
typedef haproxy_slices_t haproxy_slices_fn(void *arg, const char *service_key);
extern const share_limit_t haproxy_servers_limit;

// Returns the servers of all backends. A backend beyond its namespace's share gets none, so HAProxy
// answers with 503. Its Service is put into `losers` by its key, unless that is NULL.
haproxy_servers_t haproxy_servers_of(arena_t *arena, const ingress_plan_t *plan,
                                     haproxy_slices_fn *find_slices, void *arg, map_t *losers);

#define HAPROXY_QUERY "show info;show backend;show servers state"
enum {
    HAPROXY_COMMANDS_MAX_BYTES = 12 * 1024, // a line must fit into HAProxy's buffer
    HAPROXY_DELETE_AFTER_S = 60,
};

typedef struct {
    int pid;             // 0: the answer is incomplete
    const char *version; // of its files
    // Each command ends with ";". Those that do not fit are found after the next query.
    const char *commands;
    const char *deletions; // of servers that have been disabled for some time; they may fail
    size_t changes_len;    // servers to enable or disable, also those that do not fit
} haproxy_difference_t;

// Compares the answer to HAPROXY_QUERY with the wanted servers. Servers of backends that this
// HAProxy lacks are left to the reload, and so are backends that the plan lacks.
haproxy_difference_t haproxy_servers_compare(arena_t *arena, const char *answer,
                                             const ingress_plan_t *plan,
                                             const haproxy_servers_t *servers);
