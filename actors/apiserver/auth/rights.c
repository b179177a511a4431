#include "actors/apiserver/auth/rights.h"
#include "actors/apiserver/auth/ingress_rights.h"
#include "actors/apiserver/auth/node_rights.h"
#include "actors/apiserver/auth/rule_words.h"
#include "actors/shared/network/api_address.h"
#include "actors/shared/network/proxy_roles.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/ingress_plan.h"
#include "runtime/actor/timeouts.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/base/text.h"

// ---- the rules of the cluster's own parts -------------------------------------------------------
#define AUTHENTICATION "authentication.k8s.io"

RULES(all_rules) = {RULE(MAY("*"), GROUP("*"), ON("*")), RULE(MAY("*"), PATHS("*"))};
RULES(health_rules) = {RULE(MAY("get"), PATHS("/healthz", "/livez", "/readyz"))};
// The informers of a process follow for those that run in it: the topology says where.
RULES(read_rules) = {RULE(MAY(READ), GROUP("*"), ON("*"))};
RULES(gateway_rules) = {
    RULE(MAY("impersonate"), GROUP(""), ON("users", "groups", "serviceaccounts")),
    RULE(MAY("impersonate"), GROUP(AUTHENTICATION), ON("*")),
    RULE(MAY(WRITE), GROUP("coordination.k8s.io"), ON("leases")), // where it is
    RULE(MAY(READ), GROUP("apiregistration.k8s.io"), ON("apiservices")),
    RULE(MAY(READ), GROUP("flowcontrol.apiserver.k8s.io"), ON("*")),
    RULE(MAY(READ), GROUP(""), ON("services")), // its own, for its certificate
    RULE(MAY(READ, WRITE), GROUP("cluster.troupe.io"), ON("machines")), // that join
    RULE(MAY("get"), GROUP("actors.troupe.io"), ON("actors")),          // a lost one has none
    RULE(MAY("get", "create"), GROUP("troupe.io"), ON("restores")),     // for its volumes
};
RULES(gateway_address_rules) = {RULE(MAY(READ), GROUP(""), ON("configmaps"),
                                     WORDS(n_resourcenames, resourcenames, API_ADDRESS_NAME))};
RULES(chaos_rules) = {
    RULE(MAY(READ), GROUP("*"), ON("*")),
    RULE(MAY(WRITE), GROUP("chaos.troupe.io"), ON("experiments/status")),
    RULE(MAY(WRITE, "delete"), GROUP(""), ON("configmaps")), // its witness
    RULE(MAY("delete"), GROUP(""), ON("pods")),
    RULE(MAY("create"), GROUP(""), ON("pods/loss")),
};
RULES(scheduler_rules) = {
    RULE(MAY(READ), GROUP("*"), ON("*")),
    RULE(MAY("create"), GROUP(""), ON("pods/binding")),
    RULE(MAY("update", "patch"), GROUP(""), ON("pods/status")),
    RULE(MAY("delete"), GROUP(""), ON("pods")),                  // preemption
    RULE(MAY("patch"), GROUP(""), ON("persistentvolumeclaims")), // the node of a claim's first pod
    RULE(MAY("create", "update", "delete"), GROUP("resource.k8s.io"),
         ON("resourceclaims", "resourceclaims/status", "resourceclaims/binding")),
    RULE(MAY(WRITE), GROUP(""), ON("events")),
    RULE(MAY(WRITE), GROUP("coordination.k8s.io"), ON("leases")),
};
// The key of a worker may act as its proxy and its DNS server, so both get only what they use.
RULES(proxy_rules) = {
    RULE(MAY(READ), GROUP(""), ON("services")),
    RULE(MAY(READ), GROUP("discovery.k8s.io"), ON("endpointslices")),
    RULE(MAY("watch"), GROUP(""), ON("nodes")),              // only the fields of node_routing.h
    RULE(MAY("watch"), GROUP(""), ON("pods", "namespaces")), // only the fields of pod_routing.h
    RULE(MAY("watch"), GROUP("networking.k8s.io"), ON("networkpolicies")),
    RULE(MAY("create", "patch"), GROUP(""), ON("events")),
};
RULES(network_settings_rules) = {
    RULE(MAY(READ), GROUP(""), ON("configmaps"),
         WORDS(n_resourcenames, resourcenames, NETWORK_SETTINGS_NAME))};
// For the proxy's child ingress/NODE; ingress_rights.h adds Secrets. The same key may already write
// events as its kubelet.
RULES(ingress_rules) = {
    RULE(MAY(READ), GROUP("networking.k8s.io"), ON("ingresses", "ingressclasses")),
    RULE(MAY("watch"), GROUP(GATEWAY_API_GROUP),
         ON("gatewayclasses", "gateways", "listenersets", "referencegrants", "backendtlspolicies",
            "httproutes", "grpcroutes", "tlsroutes", "tcproutes")),
    // The access policies of other controllers, whose targets a node closes.
    RULE(MAY("watch"), GROUP("gateway.envoyproxy.io"),
         ON("securitypolicies", "clienttrafficpolicies", "envoyextensionpolicies")),
    RULE(MAY("watch"), GROUP("security.istio.io"), ON("authorizationpolicies")),
    RULE(MAY("watch"), GROUP("kuadrant.io"), ON("authpolicies")),
    RULE(MAY("watch"), GROUP("gateway.kgateway.dev"), ON("trafficpolicies")),
    RULE(MAY("watch"), GROUP("agentgateway.dev"), ON("agentgatewaypolicies")),
    RULE(MAY("watch"), GROUP("gateway.nginx.org"), ON("snippetspolicies")),
    RULE(MAY("create", "patch"), GROUP(""), ON("events")),
};
RULES(ingress_certificates_rules) = {
    RULE(MAY(READ), GROUP(""), ON("configmaps"),
         WORDS(n_resourcenames, resourcenames, INGRESS_CERTIFICATES_NAME, GATEWAY_API_MAP))};
// Whose keys a machine accepts.
RULES(machines_rules) = {RULE(MAY(READ), GROUP("cluster.troupe.io"), ON("machines"))};
RULES(machines_timeouts_rules) = {RULE(MAY(READ), GROUP(""), ON("configmaps"),
                                       WORDS(n_resourcenames, resourcenames, TIMEOUTS_CONFIGMAP))};
// A new master registers itself, and what its administrator prepared. A master stores the new
// addresses of members.
RULES(machines_master_rules) = {
    RULE(MAY(READ, "create", "patch"), GROUP("cluster.troupe.io"), ON("machines"))};
// For the event about an object that a process has set aside.
RULES(process_rules) = {RULE(MAY("create"), GROUP(""), ON("events"))};
RULES(dns_rules) = {
    RULE(MAY(READ), GROUP(""), ON("services", "namespaces")),
    RULE(MAY(READ), GROUP("discovery.k8s.io"), ON("endpointslices")),
};
// Where it can be found, and its configuration. Admission checks the name of what it creates.
RULES(dns_service_rules) = {
    RULE(MAY("create"), GROUP(""), ON("services", "endpoints")),
    RULE(MAY("patch"), GROUP(""), ON("endpoints"),
         WORDS(n_resourcenames, resourcenames, "kube-dns")),
    RULE(MAY(READ), GROUP(""), ON("configmaps"), WORDS(n_resourcenames, resourcenames, "kube-dns")),
};

#define USER_MACHINES_MASTER "system:machines:master"
#define BIND(rules)          NULL, rules, LENGTH_OF(rules)
static const binding_t bindings[] = {
    {NULL, GROUP_MASTERS, BIND(all_rules)},
    // Controllers reconcile every kind; like Kubernetes' controller manager they may touch them
    // all.
    {"system:kube-controller-manager", NULL, BIND(all_rules)},
    {"system:kube-scheduler", NULL, BIND(scheduler_rules)},
    {"system:informers", NULL, BIND(read_rules)},
    {"system:kube-proxy", NULL, BIND(proxy_rules)},
    {"system:kube-proxy", NULL, NETWORK_SETTINGS_NAMESPACE, network_settings_rules,
     LENGTH_OF(network_settings_rules)},
    {"system:kube-proxy", NULL, BIND(ingress_rules)},
    {"system:kube-proxy", NULL, INGRESS_CERTIFICATES_NAMESPACE, ingress_certificates_rules,
     LENGTH_OF(ingress_certificates_rules)},
    {NULL, GROUP_NODES, NETWORK_SETTINGS_NAMESPACE, network_settings_rules,
     LENGTH_OF(network_settings_rules)},
    {"system:machines", NULL, BIND(machines_rules)},
    {USER_MACHINES_MASTER, NULL, BIND(machines_master_rules)},
    {"system:machines", NULL, TIMEOUTS_NAMESPACE, machines_timeouts_rules,
     LENGTH_OF(machines_timeouts_rules)},
    {USER_MACHINES_MASTER, NULL, TIMEOUTS_NAMESPACE, machines_timeouts_rules,
     LENGTH_OF(machines_timeouts_rules)},
    {"system:dns", NULL, BIND(dns_rules)},
    {"system:dns", NULL, "kube-system", dns_service_rules, LENGTH_OF(dns_service_rules)},
    {"system:dns", NULL, NETWORK_SETTINGS_NAMESPACE, network_settings_rules,
     LENGTH_OF(network_settings_rules)},
    {"system:process", NULL, BIND(process_rules)},
    {"system:chaos", NULL, BIND(chaos_rules)},
    {"system:gateway", NULL, BIND(gateway_rules)},
    {"system:gateway", NULL, API_ADDRESS_NAMESPACE, gateway_address_rules,
     LENGTH_OF(gateway_address_rules)},
    {NULL, GROUP_AUTHENTICATED, BIND(health_rules)},
    {NULL, GROUP_UNAUTHENTICATED, BIND(health_rules)},
};
const rights_t rights_builtin = {bindings, LENGTH_OF(bindings)};

// ---- users -------------------------------------------------------------------------------------
static const struct {
    const char *role, *user, *group;
    bool is_elected;
} users[] = {
    // The person at the keyboard; and a test in this process. No topology can start that role.
    {"cli", "kubernetes-admin", GROUP_MASTERS, false},
    {"test", "kubernetes-admin", GROUP_MASTERS, false},
    // The API server itself: first objects, the Lease objects of elections.
    {"apiserver", "system:apiserver", GROUP_MASTERS, false},
    {"controllers", "system:kube-controller-manager", NULL, true},
    {"scheduler", "system:kube-scheduler", NULL, true},
    {"chaos", "system:chaos", NULL, true},
    {"informers", "system:informers", NULL, false},
    {"proxy", "system:kube-proxy", NULL, false},
    {"dns", "system:dns", NULL, false},
    {"system", "system:process", NULL, false},
    {"gateway", "system:gateway", NULL, false},
    {"machines", "system:machines", NULL, false},
    {"webhooks", "system:apiserver", GROUP_MASTERS, false}, // a part of the API server
};

static void set_groups(arena_t *arena, identity_t *who, const char *first) {
    const char **groups = ARENA_ARRAY(arena, const char *, 2);
    if (first) groups[who->groups_len++] = first;
    groups[who->groups_len++] =
        streq(who->user, USER_ANONYMOUS) ? GROUP_UNAUTHENTICATED : GROUP_AUTHENTICATED;
    who->groups = groups;
}

identity_t rights_identify(arena_t *arena, const char *from, const char *principal) {
    const char *slash = strchr(from, '/');
    size_t role_len = slash ? (size_t)(slash - from) : strlen(from);
    identity_t who = {.role = arena_strndup(arena, from, role_len),
                      .user = USER_ANONYMOUS,
                      .uid = ""};
    const char *group = NULL;
    if (proxy_roles_is_part(from)) who.role = "proxy";
    if (streq(who.role, "kubelet") && slash) {
        // Children of an actor ("kubelet/n1/pods") act for it.
        who.node = arena_strndup(arena, slash + 1, strcspn(slash + 1, "/"));
        who.user = arena_printf(arena, USER_NODE "%s", who.node);
        group = GROUP_NODES;
    }
    for (size_t i = 0; i < LENGTH_OF(users); i++) {
        if (!streq(users[i].role, who.role) || (principal && streq(who.role, "test"))) continue;
        who.user = users[i].user;
        who.is_elected = users[i].is_elected;
        group = users[i].group;
    }
    // Only a master has an API server in its own processes.
    bool is_local = !principal || streq(principal, "part");
    if (is_local && streq(who.role, "machines")) who.user = USER_MACHINES_MASTER;
    // A command line reached the administrators' socket: its principal says so; a named key is
    // shown as the user it belongs to.
    bool named = principal && !streq(principal, "admin") && !streq(principal, "part");
    if (named && streq(who.role, "cli")) who.user = arena_strdup(arena, principal);
    set_groups(arena, &who, group);
    return who;
}

// ---- what may it do -----------------------------------------------------------------------------
typedef struct {
    const access_t *what;
    const rbac_binding_t *by; // that allows it
} search_t;

static bool look_at(void *arg, const rbac_binding_t *by, const Rbac__PolicyRule *rule) {
    search_t *search = arg;
    if (!rights_rules_allow(&rule, 1, search->what)) return true;
    search->by = by;
    return false;
}

const rbac_binding_t *rights_binding(const rights_t *rights, const identity_t *who,
                                     const access_t *what) {
    search_t search = {what, NULL};
    if (rights->rbac) rbac_index_visit(rights->rbac, who, what->ns, look_at, &search);
    return search.by;
}

bool rights_allow(const rights_t *rights, const identity_t *who, const access_t *what) {
    if (who->node && !node_refusal(rights->nodes, who, what)) return true;
    for (size_t i = 0; i < rights->len; i++) {
        const binding_t *b = &rights->bindings[i];
        bool is_bound =
            b->user ? !who->is_client && streq(b->user, who->user) : identity_is_in(who, b->group);
        if (!is_bound || (b->ns && !streq(b->ns, or_empty(what->ns)))) continue;
        if (rights_rules_allow(b->rules, b->len, what)) return true;
    }
    // RBAC's system:node-proxier reads whole Nodes. It is meant for a kube-proxy that uses HTTPS.
    if (identity_is_role(who, "proxy")) return ingress_rights_allow(rights->cache, what);
    return rights_binding(rights, who, what) != NULL;
}

static Meta__Status *check_own(arena_t *arena, const rights_t *rights, const identity_t *who,
                               const access_t *what) {
    if (rights_allow(rights, who, what)) return NULL;
    if (rights->is_loading)
        return status_new(arena, 503, "ServiceUnavailable",
                          "the API server is reading the cluster's roles; try again");
    const char *why = rights_refusal(arena, who, what);
    const char *node_why = who->node ? node_refusal(rights->nodes, who, what) : "";
    if (*node_why)
        why = arena_printf(arena, "%s: %s", why, node_why_text(arena, who, what, node_why));
    if (!what->path) return status_forbidden(arena, what->group, what->plural, what->name, why);
    Meta__Status *status =
        status_new(arena, 403, "Forbidden", arena_printf(arena, "forbidden: %s", why));
    status->details = MSG_NEW(arena, Meta__StatusDetails, meta__status_details__descriptor);
    return status;
}

static Meta__Status *check_limit(arena_t *arena, const rights_t *rights,
                                 const identity_limit_t *limit, const access_t *what) {
    Meta__Status *status = NULL;
    access_t on = *what;
    for (size_t i = 0; i < limit->modes_len; i++) {
        on.verb = arena_printf(arena, "impersonate-on:%s:%s", limit->modes[i], what->verb);
        status = rights_check(arena, rights, &limit->by, &on);
        if (!status) break;
    }
    return status;
}

Meta__Status *rights_check(arena_t *arena, const rights_t *rights, const identity_t *who,
                           const access_t *what) {
    Meta__Status *status = who->limit ? check_limit(arena, rights, who->limit, what) : NULL;
    return status ? status : check_own(arena, rights, who, what);
}

access_t rights_access(arena_t *arena, const policy_right_t *right, const char *ns) {
    if (right->url) return (access_t){.verb = right->verb, .path = right->url};
    size_t len = strcspn(right->resource, "/");
    return (access_t){.verb = right->verb,
                      .group = right->group,
                      .plural = arena_strndup(arena, right->resource, len),
                      .subresource = right->resource + len + (right->resource[len] == '/'),
                      .ns = ns,
                      .name = right->name};
}

bool rights_cover(arena_t *arena, Rbac__PolicyRule *const *rules, size_t len,
                  const policy_right_t *right) {
    access_t access = rights_access(arena, right, NULL);
    return rights_rules_allow((const Rbac__PolicyRule *const *)rules, len, &access);
}

const char *rights_refusal(arena_t *arena, const identity_t *who, const access_t *what) {
    const char *sub = or_empty(what->subresource);
    if (what->path)
        return arena_printf(arena, "User \"%s\" cannot %s path \"%s\"", who->user, what->verb,
                            what->path);
    text_t out = {.arena = arena};
    text_addf(&out, "User \"%s\" cannot %s resource \"%s%s%s\" in API group \"%s\"", who->user,
              what->verb, what->plural, *sub ? "/" : "", sub, or_empty(what->group));
    if (is_empty(what->ns))
        text_add(&out, " at the cluster scope");
    else
        text_addf(&out, " in the namespace \"%s\"", what->ns);
    return text_str(&out);
}
