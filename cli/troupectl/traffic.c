#include "cli/troupectl/traffic.h"
#include "runtime/api/helpers/network_settings.h"

void traffic_done(traffic_t *traffic) {
    map_done(&traffic->pods);
    map_done(&traffic->services);
}

// ---- addresses ----------------------------------------------------------------------------------
static void add_pod(traffic_t *traffic, const Core__Pod *pod) {
    ip_t ips[2];
    size_t len = policy_covers_pod(pod) ? policy_pod_addresses(pod, ips) : 0;
    for (size_t i = 0; i < len; i++) {
        const Core__Pod *other = traffic_pod_at(traffic, ips[i]);
        if (!other || policy_pod_is_newer(pod, other))
            map_put(&traffic->pods, ip_print(&traffic->ctl->arena, ips[i]), (void *)pod);
    }
}

int traffic_load_addresses(traffic_t *traffic) {
    ctl_t *ctl = traffic->ctl;
    objects_t pods, services;
    failure_t failure;
    if (traffic->has_addresses) return 0;
    traffic->has_addresses = true;
    if (ctl_list(ctl, &pod_kind, "", NULL, NULL, &pods, &failure) ||
        ctl_list(ctl, &service_kind, "", NULL, NULL, &services, &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < pods.len; i++) add_pod(traffic, (const Core__Pod *)pods.at[i]);
    for (size_t i = 0; i < services.len; i++) {
        const Core__ServiceSpec *spec = ((const Core__Service *)services.at[i])->spec;
        for (size_t k = 0; spec && k < spec->n_clusterips; k++)
            map_put(&traffic->services, ip_print(&ctl->arena, ip_parse(spec->clusterips[k])),
                    services.at[i]);
    }
    return 0;
}

const Core__Pod *traffic_pod_at(const traffic_t *traffic, ip_t ip) {
    return map_get(&traffic->pods, ip_print(&traffic->ctl->arena, ip));
}

const Core__Service *traffic_service_at(const traffic_t *traffic, ip_t ip) {
    return map_get(&traffic->services, ip_print(&traffic->ctl->arena, ip));
}

bool traffic_is_node_dns(const Core__Service *service) {
    return streq(service->metadata->namespace_, "kube-system") &&
           streq(service->metadata->name, "kube-dns") && !service->spec->n_selector;
}

bool traffic_is_turned_off(ctl_t *ctl) {
    ProtobufCMessage *map;
    failure_t failure;
    err_t err = ctl_get(ctl, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME,
                        &map, &failure);
    return err ? err == ERR_NOT_FOUND : !network_settings_of((Core__ConfigMap *)map).has_policies;
}

// Only the stand-in of policy_dns_pod has no name.
static bool is_real_pod(const Core__Pod *pod) { return pod && pod->metadata->name; }

const char *traffic_end_text(arena_t *arena, const policy_end_t *end) {
    const char *ip = ip_print(arena, end->ip);
    if (!end->pod) return ip;
    if (!is_real_pod(end->pod)) return arena_printf(arena, "the DNS server (%s)", ip);
    return arena_printf(arena, "%s/%s (%s)", end->pod->metadata->namespace_,
                        end->pod->metadata->name, ip);
}

// ---- verdicts -----------------------------------------------------------------------------------
static bool is_node_of(const Core__Pod *pod, ip_t ip) {
    bool is_found = !ip_compare(ip_parse(pod->status->hostip), ip);
    for (size_t i = 0; i < pod->status->n_hostips; i++)
        is_found |= !ip_compare(ip_parse(pod->status->hostips[i]->ip), ip);
    return is_found;
}

// Returns why no policy is asked; NULL: they decide.
static const char *exemption(policy_direction_t direction, const policy_flow_t *flow) {
    const Core__Pod *pod = direction == POLICY_INGRESS ? flow->to.pod : flow->from.pod;
    if (!is_real_pod(pod)) return "policies apply only to pods with an address of their own";
    if (!ip_compare(flow->from.ip, flow->to.ip)) return "a pod always reaches itself";
    if (direction == POLICY_INGRESS && is_node_of(pod, flow->from.ip))
        return "a node always reaches its own pods";
    return NULL;
}

static traffic_verdict_t judge(arena_t *arena, const objects_t *policies,
                               policy_direction_t direction, const policy_flow_t *flow) {
    const Core__Pod *pod = direction == POLICY_INGRESS ? flow->to.pod : flow->from.pod;
    text_t allowing = {.arena = arena}, selecting = allowing;
    for (size_t i = 0; i < policies->len; i++) {
        const network_policy_t *policy = (const network_policy_t *)policies->at[i];
        if (!policy_selects(arena, policy, direction, pod)) continue;
        const char *name =
            arena_printf(arena, "%s/%s", policy->metadata->namespace_, policy->metadata->name);
        int rule = policy_matching_rule(arena, policy, direction, flow);
        text_addf(&selecting, "%s%s", selecting.len ? ", " : "", name);
        if (rule >= 0)
            text_addf(&allowing, "%s%s (rule %d)", allowing.len ? ", " : "", name, rule + 1);
    }
    if (!selecting.len) return (traffic_verdict_t){true, "allowed: no policy selects the pod"};
    if (allowing.len)
        return (traffic_verdict_t){true, arena_printf(arena, "allowed by %s", allowing.at)};
    return (traffic_verdict_t){false,
                               arena_printf(arena, "denied by %s: no rule matches", selecting.at)};
}

int traffic_judge(traffic_t *traffic, policy_direction_t direction, policy_flow_t flow,
                  traffic_verdict_t *ret_verdict) {
    ctl_t *ctl = traffic->ctl;
    const char *why = exemption(direction, &flow);
    if (why) {
        *ret_verdict = (traffic_verdict_t){true, arena_printf(&ctl->arena, "allowed: %s", why)};
        return 0;
    }
    const policy_end_t *own = direction == POLICY_INGRESS ? &flow.to : &flow.from;
    policy_end_t *peer = direction == POLICY_INGRESS ? &flow.from : &flow.to;
    objects_t policies;
    ProtobufCMessage *namespace_ = NULL;
    failure_t failure;
    if (ctl_list(ctl, &networkpolicy_kind, own->pod->metadata->namespace_, NULL, NULL, &policies,
                 &failure) ||
        (peer->pod && policies.len &&
         ctl_get(ctl, &namespace_kind, "", peer->pod->metadata->namespace_, &namespace_, &failure)))
        return refuse_failure(&failure);
    peer->namespace_ = (const Core__Namespace *)namespace_;
    *ret_verdict = judge(&ctl->arena, &policies, direction, &flow);
    return 0;
}
