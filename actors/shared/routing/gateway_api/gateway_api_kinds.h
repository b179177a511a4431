// gateway_api_kinds - names the kinds of the Gateway API, and reads what the controller publishes
// for the nodes. Pure.
//
// While a Gateway of Troupe's class exists, the controller keeps a ConfigMap in kube-system:
//
//     version.PLURAL    the version of each kind that is defined
//     authority.UID     the certificate authorities of a BackendTLSPolicy
//     forbidden.UID     a Gateway whose first Service the API server has refused
//     ID                "NAMESPACE/NAME" of a usable Secret, as in the list of the Ingresses
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

#define GATEWAY_API_GROUP         "gateway.networking.k8s.io"
#define GATEWAY_API_CLASS         "troupe"
#define GATEWAY_API_CONTROLLER    "troupe.io/gateway"
#define GATEWAY_API_NAMESPACE     "kube-system"
#define GATEWAY_API_MAP           "troupe-gateway-api"
#define GATEWAY_API_VERSION       "version."
#define GATEWAY_API_AUTHORITY     "authority."
#define GATEWAY_API_FORBIDDEN     "forbidden."
#define GATEWAY_API_CLAIMS        "claims" // hashes, each before a space
// A finding of a node about other ports than 80 and 443. It moves no address.
#define GATEWAY_API_PORT_TAKEN    "ListenerPortTaken"
// The reason of a condition: an access policy of another controller targets the object.
#define GATEWAY_API_PROTECTED     "UnsupportedProtection"
// On a route that had that reason when it was deleted or backed up. Without a policy it stays
// closed.
#define GATEWAY_API_WAS_PROTECTED "troupe.io/was-protected"
// Kong names its logins in this annotation.
#define GATEWAY_API_KONG_PLUGINS  "konghq.com/plugins"

enum { GATEWAY_API_PORTS_MAX = 64 }; // for one Gateway with its ListenerSets

typedef enum {
    GATEWAY_API_CLASSES,
    GATEWAY_API_GATEWAYS,
    GATEWAY_API_SETS,
    GATEWAY_API_GRANTS,
    GATEWAY_API_POLICIES,
    GATEWAY_API_HTTP, // the routes, from here on
    GATEWAY_API_GRPC,
    GATEWAY_API_TLS,
    GATEWAY_API_TCP,
    GATEWAY_API_ENVOY_SECURITY, // the policies of other controllers, from here on
    GATEWAY_API_ENVOY_CLIENTS,
    GATEWAY_API_ENVOY_EXTENSIONS,
    GATEWAY_API_ISTIO,
    GATEWAY_API_KUADRANT,
    GATEWAY_API_KGATEWAY,
    GATEWAY_API_AGENTGATEWAY,
    GATEWAY_API_NGINX_SNIPPETS,
    GATEWAY_API_KINDS,
    GATEWAY_API_FIRST_FOREIGN = GATEWAY_API_ENVOY_SECURITY,
} gateway_api_kind_t;

typedef struct {
    const char *name, *plural, *group; // no two have the same plural
} gateway_api_names_t;
extern const gateway_api_names_t gateway_api_names[GATEWAY_API_KINDS];

// Returns true if the plan reads the objects of this kind.
bool gateway_api_reads(const char *group, const char *plural);
// Returns the kind of access policy whose objects lie at this place of the store, which is
// GROUP/PLURAL/…; or nullptr.
const char *gateway_api_policy_at(const char *place);
// Returns a row that suffices to list and watch the kind. It borrows `version`.
kind_t gateway_api_kind(gateway_api_kind_t kind, const char *version);
// Returns the value of PREFIX + NAME in the ConfigMap, or NULL. `map` may be NULL.
const char *gateway_api_published(const Core__ConfigMap *map, const char *prefix, const char *name);
// Returns true for a port of SSH, DNS, Troupe or the node ports. No listener gets it.
bool gateway_api_is_reserved_port(int64_t port);
