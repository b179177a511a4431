// networkpolicy - NetworkPolicy, also as extensions/v1beta1.
#include "k8s/extensions_v1beta1.pb-c.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"

typedef Networking__NetworkPolicy network_policy_object_t;
typedef Networking__NetworkPolicyPort policy_port_t;
typedef Networking__NetworkPolicyPeer policy_peer_t;

// ---- defaults -----------------------------------------------------------------------------------
static void port_defaults(policy_port_t *const *ports, size_t len) {
    for (size_t i = 0; i < len; i++) FILL_STR_PTR(ports[i]->protocol, "TCP");
}

static void policy_defaults(arena_t *arena, ProtobufCMessage *obj) {
    network_policy_object_t *policy = (network_policy_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, policy->spec, Networking__NetworkPolicySpec,
             networking__network_policy_spec__descriptor);
    Networking__NetworkPolicySpec *spec = policy->spec;
    for (size_t i = 0; i < spec->n_ingress; i++)
        port_defaults(spec->ingress[i]->ports, spec->ingress[i]->n_ports);
    for (size_t i = 0; i < spec->n_egress; i++)
        port_defaults(spec->egress[i]->ports, spec->egress[i]->n_ports);
    if (spec->n_policytypes) return;
    spec->policytypes = ARENA_ARRAY(arena, const char *, 2);
    spec->policytypes[spec->n_policytypes++] = "Ingress";
    if (spec->n_egress) spec->policytypes[spec->n_policytypes++] = "Egress";
}

// ---- validation ---------------------------------------------------------------------------------
static void check_policy_port(field_errors_t *e, const path_t *path, const policy_port_t *p) {
    static const char *const known[] = {"TCP", "UDP", "SCTP", NULL};
    const path_t *port = PATH(path, "port"), *end = PATH(path, "endPort");
    if (p->protocol && !is_one_of(p->protocol, known))
        tell_not_supported(e, PATH(path, "protocol"), p->protocol, known);
    if (!p->port) {
        if (p->has_endport)
            tell_invalid_int(e, end, p->endport,
                             "may not be specified when `port` is not specified");
        return;
    }
    check_port_or_name(e, port, p->port);
    if (!p->has_endport) return;
    if (intstr_is_str(p->port)) {
        tell_invalid_int(e, end, p->endport, "may not be specified when `port` is non-numeric");
        return;
    }
    if (p->endport < p->port->intval) // the value that Kubernetes tells is the port's
        tell_invalid_int(e, end, p->port->intval, "must be greater than or equal to `port`");
    check_port(e, end, p->endport);
}

// Is range `inner` a smaller part of `outer`?
static bool is_strict_part(const char *outer, const char *inner) {
    cidr_t a, b;
    return cidr_parse_sloppy(outer, &a) && cidr_parse_sloppy(inner, &b) && b.bits > a.bits &&
           cidr_contains(a, b.ip);
}

static void check_ip_block(field_errors_t *e, const path_t *path, const Networking__IPBlock *b) {
    const path_t *cidr = PATH(path, "cidr"), *except = PATH(path, "except");
    if (is_empty(b->cidr)) {
        tell_required(e, cidr, NULL);
        return;
    }
    if (cidr_family(b->cidr) == IP_NONE) {
        tell_invalid(e, cidr, b->cidr, TEXT_CIDR);
        return;
    }
    check_ambiguous(e, cidr, b->cidr);
    for (size_t i = 0; i < b->n_except; i++) {
        const char *one = or_empty(b->except[i]);
        check_ambiguous(e, PATH_AT(except, i), one);
        if (cidr_family(one) == IP_NONE)
            tell_invalid(e, PATH_AT(except, i), one, TEXT_CIDR);
        else if (!is_strict_part(b->cidr, one))
            tell_invalid(e, PATH_AT(except, i), one, "must be a strict subset of `cidr`");
    }
}

static void check_peer(field_errors_t *e, const path_t *path, const policy_peer_t *peer) {
    check_label_selector(e, PATH(path, "podSelector"), peer->podselector);
    check_label_selector(e, PATH(path, "namespaceSelector"), peer->namespaceselector);
    if (peer->ipblock) check_ip_block(e, PATH(path, "ipBlock"), peer->ipblock);
    bool selects = peer->podselector || peer->namespaceselector;
    if (!selects && !peer->ipblock) tell_required(e, path, "must specify a peer");
    if (selects && peer->ipblock)
        tell_forbidden(e, path, "may not specify both ipBlock and another peer");
}

static void check_traffic(field_errors_t *e, const path_t *path, const char *to_or_from,
                          policy_port_t *const *ports, size_t ports_len,
                          policy_peer_t *const *peers, size_t peers_len) {
    for (size_t i = 0; i < ports_len; i++)
        check_policy_port(e, PATH_AT(PATH(path, "ports"), i), ports[i]);
    for (size_t i = 0; i < peers_len; i++)
        check_peer(e, PATH_AT(PATH(path, to_or_from), i), peers[i]);
}

typedef struct {
    size_t rules, ranges;
} policy_size_t;

static policy_size_t size_of(const network_policy_t *policy) {
    policy_size_t size = {0};
    for (policy_direction_t way = 0; policy && policy->spec && way < POLICY_DIRECTIONS; way++)
        for (size_t i = 0; i < policy_rules_len(policy, way); i++) {
            policy_rule_t rule = policy_rule(policy, way, i);
            size.rules += 1 + rule.ports_len;
            for (size_t k = 0; k < rule.peers_len; k++)
                if (rule.peers[k]->ipblock) size.ranges += 1 + rule.peers[k]->ipblock->n_except;
        }
    return size;
}

// A stored policy that is too large may stay so, for example while a finalizer is removed.
static void check_size(field_errors_t *e, const char *what, size_t count, size_t stored, int max) {
    if (count <= (size_t)max || count <= stored) return;
    tell_forbidden(e, PATH(ROOT, "spec"),
                   arena_printf(e->arena, "it has %zu %s, and a node has room for %d", count, what,
                                max));
}

static void policy_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    static const char *const types[] = {"Ingress", "Egress", NULL};
    const Networking__NetworkPolicySpec *spec = ((const network_policy_object_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec"), *in = PATH(path, "ingress"),
                 *out = PATH(path, "egress");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!spec) return;
    policy_size_t size = size_of((const network_policy_t *)obj),
                  stored = size_of((const network_policy_t *)old);
    check_size(e, "rules and ports", size.rules, stored.rules, POLICY_RULES_MAX);
    check_size(e, "address ranges", size.ranges, stored.ranges, POLICY_RANGES_MAX);
    check_label_selector(e, PATH(path, "podSelector"), spec->podselector);
    for (size_t i = 0; i < spec->n_ingress; i++)
        check_traffic(e, PATH_AT(in, i), "from", spec->ingress[i]->ports, spec->ingress[i]->n_ports,
                      spec->ingress[i]->from, spec->ingress[i]->n_from);
    for (size_t i = 0; i < spec->n_egress; i++)
        check_traffic(e, PATH_AT(out, i), "to", spec->egress[i]->ports, spec->egress[i]->n_ports,
                      spec->egress[i]->to, spec->egress[i]->n_to);
    if (spec->n_policytypes > 2) {
        tell_invalid_raw(e, PATH(path, "policyTypes"), "[]",
                         "may not specify more than two policyTypes");
        return;
    }
    for (size_t i = 0; i < spec->n_policytypes; i++)
        if (!is_one_of(spec->policytypes[i], types))
            tell_not_supported(e, PATH_AT(PATH(path, "policyTypes"), i), spec->policytypes[i],
                               types);
}

// ---- the old version: all fields have the numbers that they have in v1 --------------------------
REPACK_FN(policy_to_stored, networking__network_policy__descriptor)
REPACK_FN(policy_from_stored, extensions_v1beta1__network_policy__descriptor)

static void old_policy_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "spec"); // the stored version gets the rest
}

// ---- texts --------------------------------------------------------------------------------------
static const Meta__LabelSelector *pods_of(const ProtobufCMessage *obj) {
    const void *spec = field_message(obj, "spec");
    return spec ? field_message(spec, "podSelector") : NULL;
}

static const char *cell_pods(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    const Meta__LabelSelector *selector = pods_of(obj);
    if (!selector) return "<none>";
    return or_none(selector_text(a, selector));
}

static const column_t policy_columns[] = {
    COLUMN_NAME,
    {"Pod-Selector", "The pods that the policy is for.", 0, cell_pods},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the rows -----------------------------------------------------------------------------------
#define POLICY                                                                         \
    .name = "NetworkPolicy", .plural = "networkpolicies", .singular = "networkpolicy", \
    .short_names = "netpol", .verbs = ALL_VERBS, .namespaced = true,                   \
    .strategy = PLAIN | STRATEGY_HAS_GENERATION, .storage_prefix = "networkpolicies",  \
    .columns = policy_columns

const kind_t networkpolicy_kind = {
    POLICY,
    .group = "networking.k8s.io",
    .version = "v1",
    .type = &networking__network_policy__descriptor,
    .list_type = &networking__network_policy_list__descriptor,
    .defaults = policy_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = policy_validate,
};

const kind_t networkpolicy_extensions_kind = {
    POLICY,
    .group = "extensions",
    .version = "v1beta1",
    .type = &extensions_v1beta1__network_policy__descriptor,
    .list_type = &extensions_v1beta1__network_policy_list__descriptor,
    .stored_as = &networkpolicy_kind,
    .to_stored = policy_to_stored,
    .from_stored = policy_from_stored,
    .defaults = old_policy_defaults,
};
