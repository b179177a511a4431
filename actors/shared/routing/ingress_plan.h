// ingress_plan - turns Ingresses into routes, certificates and warnings. Pure.
//
// The controller on the masters reports the warnings, and each node serves the rest. Both call this
// plan, so they agree on which Ingress wins a conflict: the older one.
#pragma once
#include "actors/shared/routing/ingress_annotations.h"
#include "actors/shared/routing/ingress_class.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"

// The controller lists the usable Secrets in this ConfigMap: the id of the certificate
// (server_pair.h) -> "NAMESPACE/NAME". Nodes may not watch Secrets, so they watch this list.
#define INGRESS_CERTIFICATES_NAMESPACE "kube-system"
#define INGRESS_CERTIFICATES_NAME      "troupe-ingress-certificates"

enum { INGRESS_PATH_MAX_BYTES = 1000, INGRESS_CLAIMS_MAX = 2000 }; // claims: of one Ingress

typedef enum { INGRESS_EXACT, INGRESS_PREFIX, INGRESS_DEFAULT } ingress_match_t;
typedef struct {
    const char *host; // a valid name, perhaps with "*."; "": any
    const char *path; // any bytes; decoded; a prefix has no slash at its end
    ingress_match_t match;
    const char *backend; // "NAMESPACE_SERVICE_PORT[_PROTOCOL]"; NULL: its requests are refused
    bool redirects;      // from HTTP to HTTPS
    bool is_fenced;      // its requests are refused, because a protected pattern may match them
    const Networking__Ingress *ingress;
    const char *scheme; // "http" or "https" if the plan has schemes, else NULL
    int64_t priority;   // as in ingress_annotations_t
} ingress_route_t;

// Refuses the requests that begin with `start`, in upper or lower case, unless a route with at
// least as long a path matches them (ingress_fence.h).
typedef struct {
    const char *host, *start; // as in a route
    size_t pattern_len;       // 0: the path is no pattern
    const Networking__Ingress *ingress;
    const char *scheme; // as in a route
    int64_t priority;
} ingress_fence_t;

typedef struct {
    const char *name, *service_key;
    const Core__Service *service;  // NULL: there is none
    const Core__ServicePort *port; // NULL: the backend gets no traffic
    ingress_protocol_t protocol;
    // With a BackendTLSPolicy: the certificates to trust, a hash for their file, the pods' name.
    const char *authority, *authority_id, *server_name;
    const char *authority_path; // the node sets it
    size_t authority_len;       // certificates
} ingress_upstream_t;

typedef struct {
    const char *host; // "": for clients that ask for no known name
    const char *secret_key;
    const Networking__Ingress *ingress; // NULL: no `tls` entry names it for this host
} ingress_certificate_t;

typedef struct {
    const Networking__Ingress *ingress;
    const char *reason, *message;
} ingress_warning_t;

typedef struct {
    const Networking__Ingress *const *ingresses; // of all classes
    size_t ingresses_len;
    ingress_classes_t classes;
    // Keys are "NAMESPACE/NAME".
    const Core__Service *(*find_service)(void *arg, const char *key);
    // Returns NULL if the Secret is usable, and "" if that is not known yet.
    const char *(*secret_problem)(void *arg, const char *key);
    void *arg;
    // Returns 0 if there is no such Secret. NULL on nodes: they get only the Secrets that fit.
    size_t (*secret_bytes)(void *arg, const char *key);
    // Returns the Secret to use in place of `key`, or NULL (former_certificates.h). Only on nodes.
    const char *(*choose_secret)(void *arg, const char *slot, const char *key);
} ingress_view_t;

typedef struct {
    VEC(const Networking__Ingress *) served; // oldest first; also those that are closed
    VEC(ingress_route_t) routes;
    VEC(ingress_fence_t) fences;
    VEC(ingress_upstream_t) backends;
    VEC(ingress_certificate_t) certificates;
    VEC(ingress_warning_t) warnings;
    bool has_schemes; // an Ingress is only for port 80, so each port has its own routes and fences
    const char *default_names; // in the default certificate, each before a space; the node sets it
    const struct gateway_api_plan *gateways; // NULL: there are none
} ingress_plan_t;

// Texts are in the arena or borrowed from the view.
ingress_plan_t ingress_plan(arena_t *arena, const ingress_view_t *view);
void ingress_plan_done(ingress_plan_t *plan);
// Returns the path as requests are compared: escapes are decoded and repeated slashes merged.
const char *ingress_normal_path(arena_t *arena, const char *path, ingress_match_t match);
const char *ingress_protocol_suffix(ingress_protocol_t protocol); // for the name of a backend
