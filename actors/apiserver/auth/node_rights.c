#include "actors/apiserver/auth/node_rights.h"
#include "actors/apiserver/auth/rule_words.h"
#include "runtime/base/text.h"

static const char unrelated[] = "no relationship found between node and this object";
static const char other_node[] = "a node can only read its own Node object";

// ---- rules that need no object ------------------------------------------------------------------
RULES(node_rules) = {
    RULE(MAY(READ), GROUP(""), ON("services")),
    RULE(MAY("get"), GROUP(""), ON("endpoints")),
    RULE(MAY("create", "delete"), GROUP(""), ON("pods")), // mirror pods; the end of a deletion
    RULE(MAY("update", "patch"), GROUP(""), ON("pods/status")),
    RULE(MAY("create"), GROUP(""), ON("pods/eviction")),
    RULE(MAY(WRITE), GROUP("", "events.k8s.io"), ON("events")),
    RULE(MAY(READ), GROUP("node.k8s.io"), ON("runtimeclasses")),
    RULE(MAY(READ), GROUP("storage.k8s.io"), ON("csidrivers")),
    RULE(MAY("create"), GROUP("authentication.k8s.io"), ON("tokenreviews")),
    RULE(MAY("create"), GROUP("authorization.k8s.io"),
         ON("subjectaccessreviews", "localsubjectaccessreviews")),
    RULE(MAY("create", READ), GROUP("certificates.k8s.io"), ON("certificatesigningrequests")),
    RULE(MAY(READ), GROUP("cluster.troupe.io"), ON("machines")), // whose keys it accepts
};
// Only what has the node's name.
RULES(own_rules) = {
    RULE(MAY(WRITE), GROUP(""), ON("nodes")),
    RULE(MAY("update", "patch"), GROUP(""), ON("nodes/status")),
    RULE(MAY("get", WRITE, "delete"), GROUP("storage.k8s.io"), ON("csinodes")),
};
RULES(lease_rules) = {
    RULE(MAY("get", WRITE, "delete"), GROUP("coordination.k8s.io"), ON("leases")),
};
// A kubelet of this program removes the folders of deleted volumes, and then their finalizer.
RULES(part_rules) = {
    RULE(MAY(READ, "patch"), GROUP(""), ON("persistentvolumes")),
};

#define ALLOWS(rules) rights_rules_allow(rules, LENGTH_OF(rules), what)

// ---- what pods use ------------------------------------------------------------------------------
static bool is_read(const char *verb) {
    return streq(verb, "get") || streq(verb, "list") || streq(verb, "watch");
}

static const char *check_use(const node_uses_t *nodes, const char *node, const access_t *what) {
    if (is_empty(what->name)) return "No Object name found";
    bool is_used = nodes && (streq(what->plural, "persistentvolumes")
                                 ? node_uses_volume(nodes, node, what->name)
                                 : node_uses_object(nodes, node, what->plural, or_empty(what->ns),
                                                    what->name));
    return is_used ? NULL : unrelated;
}

static const char *refuse_read(const access_t *what) {
    if (!is_read(what->verb)) return "can only read resources of this type";
    if (!is_empty(what->subresource)) return "cannot read subresource";
    return is_empty(what->ns) ? "can only read namespaced object of this type" : NULL;
}

static const char *refuse_get(const access_t *what) {
    if (!streq(what->verb, "get")) return "can only get individual resources of this type";
    return is_empty(what->subresource) ? NULL : "cannot get subresource";
}

static const char *refuse_account(const access_t *what) {
    if (streq(what->verb, "get") && is_empty(what->subresource)) return NULL;
    if (!streq(what->verb, "create") || is_empty(what->name))
        return "can only create tokens for individual service accounts";
    return streq(or_empty(what->subresource), "token")
               ? NULL
               : "can only create token subresource of serviceaccount";
}

// Kinds of which a node may touch only what its pods use.
static const struct {
    const char *plural;
    const char *(*refuse)(const access_t *what); // before the object is looked at
} used_kinds[] = {
    {"secrets", refuse_read},
    {"configmaps", refuse_read},
    {"persistentvolumeclaims", refuse_get},
    {"persistentvolumes", refuse_get},
    {"serviceaccounts", refuse_account},
};

// ---- pods and nodes -----------------------------------------------------------------------------
static const char *check_pod_read(const node_uses_t *nodes, const char *node,
                                  const access_t *what) {
    bool is_get = streq(what->verb, "get");
    if (!is_get && streq(or_empty(what->on_node), node)) return NULL;
    if (!is_get && is_empty(what->name))
        return "can only list/watch pods with spec.nodeName field selector";
    return check_use(nodes, node, what);
}

// ---- the answer ---------------------------------------------------------------------------------
const char *node_refusal(const node_uses_t *nodes, const identity_t *who, const access_t *what) {
    if (what->path || ALLOWS(node_rules)) return what->path ? "" : NULL;
    if (is_read(what->verb) && is_empty(what->group) && is_empty(what->subresource)) {
        if (streq(what->plural, "pods")) return check_pod_read(nodes, who->node, what);
        if (streq(what->plural, "nodes"))
            return streq(or_empty(what->name), who->node) ? NULL : other_node;
    }
    // What is created has its name in the object: admission looks at that.
    bool is_own = is_empty(what->name) || streq(what->name, who->node);
    if (is_own && ALLOWS(own_rules)) return NULL;
    if (is_own && ALLOWS(lease_rules) && streq(or_empty(what->ns), "kube-node-lease")) return NULL;
    if (!who->is_client && ALLOWS(part_rules)) return NULL;
    for (size_t i = 0; is_empty(what->group) && i < LENGTH_OF(used_kinds); i++) {
        if (!streq(used_kinds[i].plural, what->plural)) continue;
        const char *why = used_kinds[i].refuse(what);
        return why ? why : check_use(nodes, who->node, what);
    }
    return "";
}

const char *node_why_text(arena_t *arena, const identity_t *who, const char *why) {
    return why != unrelated
               ? why
               : arena_printf(arena, "no relationship found between node '%s' and this object",
                              who->node);
}
