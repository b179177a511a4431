#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/fill.h"

enum { PORT_LAST = 65535 };

static const char *namespace_of(const ProtobufCMessage *object) {
    return or_empty(object_meta_read(object)->namespace_);
}

// ---- pods ---------------------------------------------------------------------------------------
bool policy_covers_pod(const Core__Pod *pod) {
    return pod->spec && !pod->spec->hostnetwork && !pod_has_ended(pod);
}

size_t policy_pod_addresses(const Core__Pod *pod, ip_t ret_ips[static 2]) {
    const Core__PodStatus *status = pod->status;
    size_t len = 0;
    if (!status) return 0;
    for (size_t i = 0; i < status->n_podips && len < 2; i++) {
        ret_ips[len] = ip_parse_sloppy(status->podips[i]->ip);
        len += ret_ips[len].family != IP_NONE;
    }
    if (len) return len;
    ret_ips[0] = ip_parse_sloppy(status->podip);
    return ret_ips[0].family != IP_NONE;
}

bool policy_pod_is_newer(const Core__Pod *pod, const Core__Pod *other) {
    const Meta__ObjectMeta *a = object_meta_read(&pod->base), *b = object_meta_read(&other->base);
    if (!a->deletiontimestamp != !b->deletiontimestamp) return !a->deletiontimestamp;
    return strtoll(or_empty(a->resourceversion), NULL, 10) >
           strtoll(or_empty(b->resourceversion), NULL, 10);
}

static int container_port(const Core__Container *container, const char *name,
                          const char *protocol) {
    for (size_t i = 0; i < container->n_ports; i++) {
        const Core__ContainerPort *port = container->ports[i];
        if (streq(or_empty(port->name), name) &&
            streq(is_empty(port->protocol) ? "TCP" : port->protocol, protocol))
            return port->containerport;
    }
    return 0;
}

int policy_pod_port(const Core__Pod *pod, const char *name, const char *protocol) {
    const Core__PodSpec *spec = pod->spec;
    int port = 0;
    for (size_t i = 0; !port && i < spec->n_containers; i++)
        port = container_port(spec->containers[i], name, protocol);
    for (size_t i = 0; !port && i < spec->n_initcontainers; i++)
        if (container_is_sidecar(spec->initcontainers[i]))
            port = container_port(spec->initcontainers[i], name, protocol);
    return port;
}

static const Core__Pod *pod_of_json(arena_t *arena, const char *json) {
    void *pod;
    why_t why;
    err_t err = json_read_msg(arena, pod_kind.type, json, strlen(json), true, &pod, &why);
    assert(!err);
    return pod;
}

const Core__Pod *policy_ingress_pod(arena_t *arena) {
    return pod_of_json(arena,
                       "{\"metadata\":{\"namespace\":\"kube-system\",\"labels\":{"
                       "\"app.kubernetes.io/name\":\"traefik\","
                       "\"app.kubernetes.io/instance\":\"traefik-kube-system\"}},\"spec\":{}}");
}

const Core__Pod *policy_dns_pod(arena_t *arena) {
    static const char json[] =
        "{\"metadata\":{\"namespace\":\"kube-system\",\"labels\":{\"k8s-app\":\"kube-dns\"}},"
        "\"spec\":{\"containers\":[{\"ports\":["
        "{\"name\":\"dns\",\"protocol\":\"UDP\",\"containerPort\":53},"
        "{\"name\":\"dns-tcp\",\"protocol\":\"TCP\",\"containerPort\":53}]}]}}";
    return pod_of_json(arena, json);
}

ip_t policy_dns_pod_ip(const Core__Node *node, ip_family_t family) {
    cidr_t range;
    for (size_t i = 0; node && node->spec && i < node->spec->n_podcidrs; i++)
        if (cidr_parse(node->spec->podcidrs[i], &range) && range.ip.family == family)
            return range.ip;
    return (ip_t){0};
}

// ---- parts of a policy --------------------------------------------------------------------------
bool policy_has_type(const network_policy_t *policy, policy_direction_t direction) {
    const char *type = direction == POLICY_INGRESS ? "Ingress" : "Egress";
    for (size_t i = 0; policy->spec && i < policy->spec->n_policytypes; i++)
        if (streq(policy->spec->policytypes[i], type)) return true;
    return false;
}

size_t policy_rules_len(const network_policy_t *policy, policy_direction_t direction) {
    return direction == POLICY_INGRESS ? policy->spec->n_ingress : policy->spec->n_egress;
}

policy_rule_t policy_rule(const network_policy_t *policy, policy_direction_t direction, size_t at) {
    if (direction == POLICY_INGRESS) {
        const Networking__NetworkPolicyIngressRule *rule = policy->spec->ingress[at];
        return (policy_rule_t){rule->from, rule->n_from, rule->ports, rule->n_ports};
    }
    const Networking__NetworkPolicyEgressRule *rule = policy->spec->egress[at];
    return (policy_rule_t){rule->to, rule->n_to, rule->ports, rule->n_ports};
}

policy_port_range_t policy_port_range(const Networking__NetworkPolicyPort *port) {
    policy_port_range_t range = {is_empty(port->protocol) ? "TCP" : port->protocol, NULL, 0,
                                 PORT_LAST};
    if (port->port && intstr_is_str(port->port)) {
        range.name = or_empty(port->port->strval);
    } else if (port->port) {
        range.first = port->port->intval;
        range.last = port->has_endport ? port->endport : range.first;
    }
    return range;
}

const selector_t *policy_selector(arena_t *arena, const Meta__LabelSelector *selector) {
    static const Meta__LabelSelector all = META__LABEL_SELECTOR__INIT;
    const selector_t *parsed;
    why_t why;
    if (!selector_from_message(arena, selector ? selector : &all, &parsed, &why)) return parsed;
    err_t err = selector_from_message(arena, NULL, &parsed, &why); // selects nothing
    assert(!err);
    return parsed;
}

// ---- one connection -----------------------------------------------------------------------------
bool policy_selects(arena_t *arena, const network_policy_t *policy, policy_direction_t direction,
                    const Core__Pod *pod) {
    return pod && policy_has_type(policy, direction) &&
           streq(namespace_of(&policy->base), namespace_of(&pod->base)) &&
           selector_matches(policy_selector(arena, policy->spec->podselector), &pod->base);
}

static bool is_in(const char *range, ip_t ip) {
    cidr_t cidr;
    return cidr_parse_sloppy(range, &cidr) && cidr_contains(cidr, ip);
}

static bool is_in_block(const Networking__IPBlock *block, ip_t ip) {
    for (size_t i = 0; i < block->n_except; i++)
        if (is_in(block->except[i], ip)) return false;
    return is_in(block->cidr, ip);
}

static bool peer_matches(arena_t *arena, const network_policy_t *policy,
                         const Networking__NetworkPolicyPeer *peer, const policy_end_t *end) {
    if (peer->ipblock)
        return is_in_block(peer->ipblock, end->ip) ||
               (end->pod_ip.family != IP_NONE && is_in_block(peer->ipblock, end->pod_ip));
    if (!end->pod || !selector_matches(policy_selector(arena, peer->podselector), &end->pod->base))
        return false;
    if (!peer->namespaceselector)
        return streq(namespace_of(&policy->base), namespace_of(&end->pod->base));
    return end->namespace_ && selector_matches(policy_selector(arena, peer->namespaceselector),
                                               &end->namespace_->base);
}

static bool port_matches(policy_port_range_t range, const policy_flow_t *flow) {
    if (!streq(range.protocol, flow->protocol)) return false;
    if (!range.name) return range.first <= flow->port && flow->port <= range.last;
    return flow->to.pod && flow->port &&
           policy_pod_port(flow->to.pod, range.name, range.protocol) == flow->port;
}

bool policy_rule_names(arena_t *arena, const network_policy_t *policy, const policy_rule_t *rule,
                       const policy_end_t *end) {
    for (size_t i = 0; i < rule->peers_len; i++)
        if (peer_matches(arena, policy, rule->peers[i], end)) return true;
    return false;
}

bool policy_rule_names_ingress(arena_t *arena, const network_policy_t *policy,
                               const policy_rule_t *rule, policy_end_t ingress,
                               const Core__Node *node) {
    for (size_t i = 0; node && node->status && i < node->status->n_addresses; i++) {
        const Core__NodeAddress *address = node->status->addresses[i];
        if (!streq(or_empty(address->type), "InternalIP")) continue;
        *(ingress.ip.family ? &ingress.pod_ip : &ingress.ip) = ip_parse(address->address);
    }
    return policy_rule_names(arena, policy, rule, &ingress);
}

int policy_matching_rule(arena_t *arena, const network_policy_t *policy,
                         policy_direction_t direction, const policy_flow_t *flow) {
    const policy_end_t *peer = direction == POLICY_INGRESS ? &flow->from : &flow->to;
    for (size_t at = 0; at < policy_rules_len(policy, direction); at++) {
        policy_rule_t rule = policy_rule(policy, direction, at);
        bool has_port = !rule.ports_len;
        for (size_t i = 0; !has_port && i < rule.ports_len; i++)
            has_port = port_matches(policy_port_range(rule.ports[i]), flow);
        if (has_port && (!rule.peers_len || policy_rule_names(arena, policy, &rule, peer)))
            return (int)at;
    }
    return -1;
}
