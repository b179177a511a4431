#include "actors/apiserver/auth/node_rights.h"
#include "actors/apiserver/auth/rule_words.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/base/text.h"

static const char unrelated[] = "no relationship found between node and this object";
static const char other_node[] = "it is another node";

// ---- rules that need no object ------------------------------------------------------------------
RULES(node_rules) = {
    RULE(MAY(READ), GROUP(""), ON("services")),
    RULE(MAY("get"), GROUP(""), ON("endpoints")),
    RULE(MAY("create", "delete"), GROUP(""), ON("pods")), // mirror pods; the end of a deletion
    RULE(MAY("update", "patch"), GROUP(""), ON("pods/status")),
    RULE(MAY("create"), GROUP(""), ON("pods/eviction")),
    RULE(MAY(WRITE), GROUP(""), ON("events")),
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
};
// A kubelet of this program removes the folders of deleted volumes, and then their finalizer.
RULES(part_rules) = {
    RULE(MAY(READ, "patch"), GROUP(""), ON("persistentvolumes")),
    RULE(MAY(WRITE), GROUP("events.k8s.io"), ON("events")),
    // A new pod asks whether it must wait for network policies.
    RULE(MAY("list"), GROUP("networking.k8s.io"), ON("networkpolicies")),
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
    if (!is_used && nodes && streq(what->plural, "secrets"))
        is_used = node_uses_volume_secret(nodes, node, or_empty(what->ns), what->name);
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

static const char *refuse_claim(const access_t *what) {
    if (!streq(or_empty(what->subresource), "status")) return refuse_get(what);
    bool is_write = streq(what->verb, "update") || streq(what->verb, "patch");
    return is_write ? NULL : "can only get/update/patch this type";
}

// Kinds of which a node may touch only what it or its pods use.
static const struct {
    const char *group, *plural;
    const char *(*refuse)(const access_t *what); // before the object is looked at
} used_kinds[] = {
    {"", "secrets", refuse_read},
    {"", "configmaps", refuse_read},
    {"", "persistentvolumeclaims", refuse_claim},
    {"", "persistentvolumes", refuse_get},
    {"", "serviceaccounts", refuse_account},
    {"resource.k8s.io", "resourceclaims", refuse_get},
    {"storage.k8s.io", "volumeattachments", refuse_get},
};

// ---- objects of the node itself -----------------------------------------------------------------
static bool is_about(const access_t *what, const char *group, const char *plural) {
    return streq(what->plural, plural) && streq(or_empty(what->group), group);
}

static bool is_for_one(const char *verb) {
    return kind_has_word("get create update patch delete", verb);
}

// A create has the name in its object; admission checks that.
static bool is_own(const char *node, const access_t *what) {
    return is_empty(what->name) || streq(what->name, node);
}

static const char *check_lease(const char *node, const access_t *what) {
    if (!is_for_one(what->verb))
        return "can only get, create, update, patch, or delete a node lease";
    if (!streq(or_empty(what->ns), "kube-node-lease"))
        return "can only access leases in the \"kube-node-lease\" system namespace";
    return is_own(node, what)
               ? NULL
               : "can only access node lease with the same name as the requesting node";
}

static const char *check_csi_node(const char *node, const access_t *what) {
    if (!is_for_one(what->verb)) return "can only get, create, update, patch, or delete a CSINode";
    return is_own(node, what) ? NULL
                              : "can only access CSINode with the same name as the requesting node";
}

// Admission checks the node of a new slice.
static const char *check_slice(const node_uses_t *nodes, const char *node, const access_t *what) {
    if (streq(what->verb, "create")) return NULL;
    if (is_for_one(what->verb)) return check_use(nodes, node, what);
    return streq(or_empty(what->on_node), node)
               ? NULL
               : "can only list/watch/deletecollection resourceslices with nodeName field selector";
}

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
    if (is_own(who->node, what) && ALLOWS(own_rules)) return NULL;
    if (is_empty(what->subresource)) {
        if (is_about(what, "coordination.k8s.io", "leases")) return check_lease(who->node, what);
        if (is_about(what, "storage.k8s.io", "csinodes")) return check_csi_node(who->node, what);
        if (is_about(what, "resource.k8s.io", "resourceslices"))
            return check_slice(nodes, who->node, what);
    }
    if (!who->is_client && ALLOWS(part_rules)) return NULL;
    // The UID of this namespace identifies the cluster.
    if (!who->is_client && is_about(what, "", "namespaces") && !refuse_get(what) &&
        streq(or_empty(what->name), "kube-system"))
        return NULL;
    if (!who->is_client && is_about(what, "", "configmaps") && !refuse_read(what) &&
        streq(what->ns, NETWORK_SETTINGS_NAMESPACE) &&
        streq(or_empty(what->name), NETWORK_SETTINGS_NAME))
        return NULL;
    for (size_t i = 0; i < LENGTH_OF(used_kinds); i++) {
        if (!is_about(what, used_kinds[i].group, used_kinds[i].plural)) continue;
        const char *why = used_kinds[i].refuse(what);
        return why ? why : check_use(nodes, who->node, what);
    }
    return "";
}

const char *node_why_text(arena_t *arena, const identity_t *who, const access_t *what,
                          const char *why) {
    if (why == unrelated)
        return arena_printf(arena, "no relationship found between node '%s' and this object",
                            who->node);
    if (why != other_node) return why;
    return arena_printf(arena, "node '%s' cannot read %s, only its own Node object", who->node,
                        is_empty(what->name) ? "all nodes"
                                             : arena_printf(arena, "'%s'", what->name));
}
