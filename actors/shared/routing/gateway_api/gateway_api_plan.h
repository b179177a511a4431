// gateway_api_plan - turns Gateways and their routes into listeners, backends and a table. Pure.
//
// The controller makes the statuses from this plan (gateway_api_status.h). Each node adds it to the
// plan of its Ingresses, and serves both. It relies on no default and no check of the definitions.
//
// The table has four kinds of rows. A site is "ADDRESS:PORT", or "*:PORT" on the nodes' addresses.
//
//     SITE             http, tls or tcp
//     SITE|HOST        ID,MODE of the listener; "closed" is the mode of one that cannot serve
//     ID|HOST          "closed": a route has this host at a listener that cannot serve
//     ID|HOST|PATH     the rules, best first, separated by "!". "=" precedes an exact path.
//                      HOST is as the route names it, so a more specific one goes first.
//                      The path "~" has the fences of failing rules. One goes before all rules of
//                      its host and of wider ones, except those with a path of the length that its
//                      step `spare` names
//
// A rule is a list of steps: "method,GET|set,x-a,b|to,1,default_web_80". Users' text is
// percent-encoded. actors/proxy/ingress/gateway_api.lua performs the steps.
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/ingress_plan.h"
#include "runtime/api/selector.h"
#include "runtime/api/tree/node.h"

// What the filters of a rule may add to a message. HAProxy keeps that much room in each buffer.
enum { GATEWAY_API_FILTERS_MAX_BYTES = 10 << 10 };

typedef struct {
    const ProtobufCMessage *const *at;
    size_t len;
} gateway_api_list_t;

typedef struct {
    gateway_api_list_t lists[GATEWAY_API_KINDS];
    bool is_on;       // the setting `ingress`
    bool has_pool;    // each Gateway has its own address
    bool is_partial;  // a list is missing, which may protect a backend, so all listeners are closed
    bool lacks_hosts; // that list may have hostnames
    gateway_api_list_t services; // on nodes; those that are not of a Gateway may be left out
    // Keys are "NAMESPACE/NAME".
    const Core__Service *(*find_service)(void *arg, const char *key);
    const ProtobufCMessage *(*find_namespace)(void *arg, const char *name);
    const char *(*secret_problem)(void *arg, const char *key); // NULL: it is usable
    // Returns the Secret to use in place of `key`, or NULL (former_certificates.h). Only on nodes.
    const char *(*choose_secret)(void *arg, const char *slot, const char *key);
    // Returns the certificates of a ConfigMap as PEM, or NULL. Nodes have no such function.
    const char *(*find_bundle)(void *arg, const char *key);
    // Returns why a Service that has never existed cannot be created, or NULL. Not on nodes.
    const char *(*service_problem)(void *arg, const char *key);
    // Returns a node that cannot listen on the port, or NULL. `node` "": any one. Not on nodes.
    const char *(*find_taken_port)(void *arg, const char *node, int port);
    const char *claims;               // as the last plan has printed them; NULL: as published
    const Core__ConfigMap *published; // may be NULL
    void *arg;
} gateway_api_view_t;

// The reason and the message of a condition that is not as wanted. Zero: all is well.
typedef struct {
    const char *reason, *message;
} gateway_api_fault_t;

typedef struct {
    gateway_api_kind_t kind;
    const ProtobufCMessage *message;
    const char *ns, *name;
} gateway_api_object_t;

// The namespaces whose objects may attach.
typedef struct {
    const char *from;
    const selector_t *selector; // NULL: none, or not valid
} gateway_api_allowed_t;

typedef enum {
    GATEWAY_API_MODE_NONE,
    GATEWAY_API_MODE_HTTP,
    GATEWAY_API_MODE_HTTPS,
    GATEWAY_API_MODE_TERMINATE,
    GATEWAY_API_MODE_PASSTHROUGH,
    GATEWAY_API_MODE_TCP,
} gateway_api_mode_t;

typedef struct gateway_api_parent gateway_api_parent_t;
typedef struct {
    gateway_api_parent_t *parent;
    const char *name, *host, *id; // the id is a hash in hexadecimal
    const char *claim; // a hash of its Gateway, port, hostname and kind of site; NULL with a pool
    int port;
    gateway_api_mode_t mode;
    unsigned kinds; // a bit for each kind of route
    gateway_api_allowed_t allowed;
    const char **secret_keys;
    size_t secrets_len, routes_len;
    size_t number;          // its place among the owners
    const void *last_route; // so that a route counts once
    gateway_api_fault_t refusal, unresolved;
    bool lacks_certificate;   // none of its Secrets is usable
    bool is_incumbent;        // the ConfigMap lists its claim, so an earlier plan has granted that
    bool is_owner;            // of its port and hostname, whether or not it can serve them
    bool is_accepted;         // it and its parent
    bool is_in_service;       // its port is one of the Gateway's Service
    bool is_open;             // the nodes listen on its port
    bool is_beside_ingresses; // it has its hostname on port 80 or 443 of the nodes' addresses
    bool has_rival;           // another Gateway has a narrower hostname on its port
    const char *closed_cause; // why it lacks that port on all nodes or on one; may be NULL
} gateway_api_listener_t;

// A Gateway or a ListenerSet.
struct gateway_api_parent {
    gateway_api_object_t object;
    const node_t *spec;
    gateway_api_parent_t *gateway;     // itself, for a Gateway
    gateway_api_listener_t *listeners; // NULL: it may claim nothing
    size_t claims_len;                 // listeners that have a port, a protocol and a hostname
    size_t listeners_len;              // 0 if it is refused for another cause than its listeners
    bool is_admitted;                  // false for a ListenerSet that its Gateway does not allow
    gateway_api_fault_t refusal;
    // Only Gateways have the rest.
    gateway_api_fault_t unassigned;
    gateway_api_allowed_t allowed;
    const char *service_name, *wanted_address;
    const Core__Service *service; // NULL: it has none yet
    bool has_unusable_address;    // in its spec, so it is served at no address
    bool is_orphan;               // its Service has no owner, as after a restore, and is adopted
    bool is_name_taken;           // by another Service
    bool is_forbidden; // it cannot get its Service, so it keeps no other Gateway from a host
    size_t sets_len, ports_len;
};

typedef struct gateway_api_link {
    const char *reference; // the parentRef, as JSON
    const gateway_api_parent_t *gateway;
    gateway_api_fault_t refusal;
    gateway_api_fault_t conflict; // another Gateway has one of the route's hostnames
    struct gateway_api_link *next;
} gateway_api_link_t;

typedef struct {
    gateway_api_object_t object;
    gateway_api_link_t *links; // for a policy, its ancestors
    gateway_api_fault_t refusal, unresolved, partial;
} gateway_api_result_t;

typedef struct {
    gateway_api_result_t result;
    const node_t *spec;
    const char *pem; // NULL: not usable
    const char *id;  // a hash of that and the hostname
    size_t certificates_len;
} gateway_api_policy_t;

typedef struct {
    const char *key, *value;
} gateway_api_row_t;

// A hostname of a listener or of one of its routes, whether or not it is served. "" stands for all.
typedef struct {
    const gateway_api_listener_t *listener;
    const char *name;
    const char *route_ns; // the namespace of the oldest route; NULL: it is the listener's hostname
} gateway_api_host_t;

typedef struct gateway_api_plan {
    VEC(gateway_api_result_t) classes;
    VEC(gateway_api_parent_t *) parents;     // Gateways, then ListenerSets; oldest first
    VEC(gateway_api_object_t) others;        // those of the two kinds without a class of Troupe
    VEC(gateway_api_listener_t *) owners;    // all that have won their claim, in that order
    VEC(gateway_api_listener_t *) listeners; // the accepted ones among these
    VEC(gateway_api_result_t) routes;        // also those of other controllers
    VEC(gateway_api_policy_t *) policies;
    VEC(ingress_upstream_t) backends;
    VEC(gateway_api_row_t) rows;
    VEC(gateway_api_host_t) hosts; // only those beside the Ingresses
    bool has_unknown_hosts; // beside the Ingresses, so these get only the hosts that they name
} gateway_api_plan_t;

// Rows, hosts, ids, keys of Secrets and backends are in the arena, but the backends borrow their
// Services. The rest may borrow from the view.
gateway_api_plan_t gateway_api_plan(arena_t *arena, const gateway_api_view_t *view);
void gateway_api_plan_done(gateway_api_plan_t *plan);
// Makes it a part of the plan of the Ingresses, which borrows it.
void gateway_api_plan_merge(const gateway_api_plan_t *plan, ingress_plan_t *into);
bool gateway_api_serves(const gateway_api_listener_t *listener); // false: its hosts are closed
// Returns the value of GATEWAY_API_CLAIMS for the next plan.
const char *gateway_api_print_claims(arena_t *arena, const gateway_api_plan_t *plan);
// Returns the next wider hostname: "a.b.c", "*.b.c", "*.c", "", NULL.
const char *gateway_api_wider_host(arena_t *arena, const char *host);
// Returns true if HAProxy ends TLS for the listener.
bool gateway_api_has_certificates(const gateway_api_listener_t *listener);

// Returns the first item of the list at this key, or NULL.
const node_t *gateway_api_first(const node_t *map, const char *key);
// NOLINTBEGIN(bugprone-macro-parentheses)
#define GATEWAY_API_EACH(item, map, key) \
    for (const node_t *item = gateway_api_first(map, key); item; item = item->next)
// NOLINTEND(bugprone-macro-parentheses)
