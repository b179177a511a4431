// gateway_api_inner - declares what the files of the plan share.
//
// The plan's time and memory must not grow with a product of two tenants' sizes. So each object is
// read once, references are resolved by maps, and a product is counted before it is built.
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "runtime/api/shares.h"
#include "runtime/base/map.h"

// The end of a message about a conflict between two Gateways.
#define GATEWAY_API_RANGE_ADVICE \
    "; with `troupe config set loadBalancer=RANGE`, all Gateways move to addresses of their own"

// A request costs a lookup for each label of its host and each segment of its path, up to these.
enum { GATEWAY_API_LABELS_MAX = 10, GATEWAY_API_SEGMENTS_MAX = 32 };
enum { GATEWAY_API_HTTP_PORT = 80, GATEWAY_API_HTTPS_PORT = 443 };
enum { GATEWAY_API_LISTENERS_MAX = 64 }; // for one Gateway or ListenerSet

typedef struct {
    arena_t *arena;
    arena_t scratch; // for the present route
    const gateway_api_view_t *view;
    gateway_api_plan_t plan;
    map_t parents;    // "KIND NAMESPACE/NAME" -> gateway_api_parent_t
    map_t claims;     // a port, or a port and a hostname -> the listener that owns it
    map_t granted;    // the claims in the ConfigMap
    map_t hosts;      // "ID|HOST" of the routes' hostnames in plan.hosts
    map_t grants;     // namespace -> a list of specs
    map_t permits;    // what the grants allow, for the sources that have asked
    map_t targets;    // "SERVICE|SECTION" -> what the policies for it share
    map_t sections;   // "SERVICE" -> the same for unknown sections; "SERVICE|PORT" -> that pointer
    map_t found;      // name -> ingress_upstream_t
    map_t tenants;    // namespace -> what attaching its routes has found and cost
    map_t protected;  // "KIND NAMESPACE/NAME|SECTION" -> the access policy that names it
    map_t selections; // "KIND NAMESPACE/|SECTION" -> the selectors of access policies
} gateway_api_planner_t;

typedef struct {
    const char *name, *site; // listeners can share a port if they have the same kind of site
    unsigned kinds;          // a bit for each kind of route
} gateway_api_mode_info_t;
extern const gateway_api_mode_info_t gateway_api_modes[]; // by gateway_api_mode_t

#define GATEWAY_API_FENCES "~"       // the path of the fences in the table
#define GATEWAY_API_FAIL   "|fail"   // the only action of a rule that answers 500
#define GATEWAY_API_REFUSE "|refuse" // the same for 403

// One match of a rule, with all that the rule does.
typedef struct gateway_api_match {
    const char *path;                 // as in the table
    const char *conditions, *actions; // steps, each after a "|"; the actions are those of its rule
    size_t bytes;                     // All steps together have this size.
    uint64_t rank;                    // higher ones go first; 0: it has no condition
    bool is_terminated;               // it is for the listeners that end the TLS of a TLSRoute
    struct gateway_api_match *next;
} gateway_api_match_t;

typedef struct gateway_api_use {
    const ingress_upstream_t *backend;
    struct gateway_api_use *next;
} gateway_api_use_t;

typedef struct {
    gateway_api_match_t *matches;
    gateway_api_use_t *uses;
    bool has_guard; // a rule fails for what Troupe lacks, so it may have to keep clients out
} gateway_api_rules_t;

// ---- reading ------------------------------------------------------------------------------------
const char *gateway_api_text(const node_t *map, const char *key, const char *fallback);
int64_t gateway_api_number(const node_t *map, const char *key, int64_t fallback);
bool gateway_api_has_members(const node_t *map, const char *key); // it is a map, and not empty
const node_t *gateway_api_spec(arena_t *arena, const gateway_api_object_t *object);
// Returns the objects of the kinds `first` to `last`, oldest first.
gateway_api_object_t *gateway_api_by_age(gateway_api_planner_t *p, gateway_api_kind_t first,
                                         gateway_api_kind_t last, size_t *ret_len);
// Returns true if the reference names this kind of the core group. `fallback` is its default kind.
bool gateway_api_names_core(const node_t *reference, const char *kind, const char *fallback);
bool gateway_api_is_host(const char *host); // a DNS name, perhaps with "*."
// Returns NULL if it is not a valid label selector.
const selector_t *gateway_api_read_selector(arena_t *arena, const node_t *selector);

// ---- deciding -----------------------------------------------------------------------------------
// Sets the fault unless it is set already. Returns false.
bool gateway_api_fail(gateway_api_planner_t *p, gateway_api_fault_t *fault, const char *reason,
                      const char *format, ...) PRINTF_LIKE(4, 5);
void gateway_api_fail_share(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                            const share_item_t *item);
// Sets the fault if the map has a field that is not in the list, which ends with NULL. Other
// versions of the definitions have fields that restrict access.
void gateway_api_check_fields(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                              const char *reason, const node_t *map, const char *const *known);
// Sets the fault and returns false if an access policy targets this listener or rule of the
// object. `section` "" stands for the whole object.
bool gateway_api_check_protection(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                                  const gateway_api_object_t *object, const char *section);
// The same for the Service of a backend, and for its port.
bool gateway_api_check_backend(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                               const ingress_upstream_t *backend);
// Returns the key of the object that the reference names, or NULL if no ReferenceGrant allows it.
const char *gateway_api_resolve(gateway_api_planner_t *p, const gateway_api_object_t *from,
                                const node_t *reference, const char *kind,
                                gateway_api_fault_t *fault);
bool gateway_api_is_allowed(const gateway_api_planner_t *p, gateway_api_allowed_t allowed,
                            const char *owner_ns, const char *ns);
// Returns NULL if the reference names no Gateway or ListenerSet of Troupe's classes.
gateway_api_parent_t *gateway_api_find_parent(gateway_api_planner_t *p, const node_t *reference,
                                              const char *ns);
const char *gateway_api_hash(arena_t *arena, const char *text); // 16 digits of SHA-256

// ---- the stages ---------------------------------------------------------------------------------
void gateway_api_add_grants(gateway_api_planner_t *p);
void gateway_api_add_protections(gateway_api_planner_t *p);
void gateway_api_add_parents(gateway_api_planner_t *p);
void gateway_api_open_listeners(gateway_api_planner_t *p);
void gateway_api_add_policies(gateway_api_planner_t *p);
void gateway_api_add_routes(gateway_api_planner_t *p);
void gateway_api_add_ancestors(gateway_api_planner_t *p);

// ---- their parts --------------------------------------------------------------------------------
gateway_api_allowed_t gateway_api_read_allowed(gateway_api_planner_t *p, const node_t *rule,
                                               const char *fallback);
void gateway_api_read_addresses(gateway_api_planner_t *p, gateway_api_parent_t *gateway);
void gateway_api_read_claims(gateway_api_planner_t *p, gateway_api_parent_t *parent);
// Decides which ports and hostnames the parent owns, from nothing but the port, protocol and
// hostname of its listeners. It takes either the incumbents or the others. Earlier calls win.
void gateway_api_claim(gateway_api_planner_t *p, gateway_api_parent_t *parent, bool of_incumbents);
// Returns the listener that has exactly this hostname on the port of `l`, or NULL.
gateway_api_listener_t *gateway_api_find_owner(gateway_api_planner_t *p,
                                               const gateway_api_listener_t *l, const char *host);
// Returns the listener of another Gateway that gets all requests for the host, or NULL. The
// hostname of `l` must cover the host.
const gateway_api_listener_t *
gateway_api_find_rival(gateway_api_planner_t *p, const gateway_api_listener_t *l, const char *host);
void gateway_api_add_host(gateway_api_planner_t *p, gateway_api_host_t host);
size_t gateway_api_count_claims(const gateway_api_parent_t *parent);
// Decides which of its listeners are accepted. `ids` has those of earlier listeners.
void gateway_api_accept_listeners(gateway_api_planner_t *p, gateway_api_parent_t *parent,
                                  map_t *ids);
// `modes` has a bit for the mode of each listener that the route is attached to.
gateway_api_rules_t gateway_api_read_rules(gateway_api_planner_t *p, gateway_api_result_t *route,
                                           const node_t *spec, unsigned modes);
// Makes all rules fail.
void gateway_api_close_paths(gateway_api_rules_t *rules);
// Returns rules that fail for the requests that no other route of the host matches. With
// `has_guard` they fail for all requests, since another route may lead to the same pods.
gateway_api_rules_t gateway_api_close_hosts(gateway_api_planner_t *p, gateway_api_kind_t kind,
                                            bool has_guard);
// Returns NULL if requests for this backendRef must fail. The route is then unresolved.
const ingress_upstream_t *gateway_api_find_backend(gateway_api_planner_t *p,
                                                   gateway_api_result_t *route,
                                                   const node_t *reference, bool is_terminated);
