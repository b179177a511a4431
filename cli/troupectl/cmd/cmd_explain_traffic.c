// explain-traffic - names the network policies that allow or deny one connection.
#include "cli/troupectl/traffic.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/format/number.h"

#define USAGE "usage: troupectl explain-traffic FROM TO:PORT[/PROTOCOL], as in `web shop/db:5432`"
enum { EXIT_DENIED = 2 };

typedef struct {
    policy_end_t end;
    const Core__Pod *named; // also one on the host's network; NULL: an address was given
    ip_t ips[2];
    size_t ips_len;
} traffic_end_t;

// ---- arguments ----------------------------------------------------------------------------------
// Splits "TO:PORT[/PROTOCOL]"; an IPv6 address stands in brackets.
static int parse_target(ctl_t *ctl, const char *word, const char **ret_to, const char **ret_port,
                        const char **ret_protocol) {
    static const char *const protocols[] = {"TCP", "UDP", "SCTP"};
    char *to = arena_strdup(&ctl->arena, word), *port = strrchr(to, ':');
    if (!port || port == to || !port[1] || has_suffix(word, "]"))
        return refuse("\"%s\" has no port; " USAGE, word);
    *port++ = 0;
    if (*to == '[' && has_suffix(to, "]"))
        to = arena_strndup(&ctl->arena, to + 1, strlen(to) - 2);
    else if (strchr(to, ':'))
        return refuse("\"%s\": write an IPv6 address in brackets, as in [fd00::1]:80", word);
    *ret_to = to;
    *ret_port = strsep(&port, "/");
    for (size_t i = 0; i < LENGTH_OF(protocols); i++) {
        *ret_protocol = protocols[i];
        if (!port || strcasecmp(port, protocols[i]) == 0) return 0;
    }
    return refuse("unknown protocol \"%s\"; use tcp, udp or sctp", port);
}

static int find_pod(ctl_t *ctl, const char *word, traffic_end_t *ret) {
    const char *slash = strchr(word, '/'), *name = slash ? slash + 1 : word;
    const char *ns =
        slash ? arena_strndup(&ctl->arena, word, (size_t)(slash - word)) : ctl_namespace(ctl);
    if (!*ns || !*name || strpbrk(name, "/:"))
        return refuse("\"%s\" is neither an address nor a pod; name a pod as [NAMESPACE/]NAME",
                      word);
    ProtobufCMessage *found;
    failure_t failure;
    if (ctl_get(ctl, &pod_kind, ns, name, &found, &failure))
        return failure.err == ERR_NOT_FOUND
                   ? refuse("there is no pod \"%s\" in the namespace \"%s\"; name a pod as "
                            "[NAMESPACE/]NAME, or give an address",
                            name, ns)
                   : refuse_failure(&failure);
    ret->named = (const Core__Pod *)found;
    if (pod_has_ended(ret->named)) return refuse("pod %s/%s has ended", ns, name);
    ret->ips_len = policy_pod_addresses(ret->named, ret->ips);
    if (!ret->ips_len) return refuse("pod %s/%s has no address yet", ns, name);
    ret->end.pod = policy_covers_pod(ret->named) ? ret->named : NULL;
    return 0;
}

static int find_end(traffic_t *traffic, const char *word, traffic_end_t *ret) {
    *ret = (traffic_end_t){.ips = {ip_parse(word)}, .ips_len = 1};
    if (ret->ips[0].family == IP_NONE) return find_pod(traffic->ctl, word, ret);
    int code = traffic_load_addresses(traffic);
    ret->end.pod = traffic_pod_at(traffic, ret->ips[0]);
    return code;
}

static int choose_family(traffic_end_t *from, traffic_end_t *to) {
    for (size_t i = 0; i < 4; i++) {
        if (i / 2 >= to->ips_len || i % 2 >= from->ips_len) continue;
        to->end.ip = to->ips[i / 2];
        from->end.ip = from->ips[i % 2];
        if (to->end.ip.family == from->end.ip.family) return 0;
    }
    return refuse("FROM and TO have no address family in common");
}

// Returns NULL if there is no pod or no node, or if the node cannot be read.
static const Core__Node *node_of(ctl_t *ctl, const Core__Pod *pod) {
    ProtobufCMessage *node;
    failure_t failure;
    if (!pod || is_empty(pod->spec->nodename) ||
        ctl_get(ctl, &node_kind, "", pod->spec->nodename, &node, &failure))
        return NULL;
    return (const Core__Node *)node;
}

// Policies see a connection after the translation, so a service's address has no verdict.
static int check_service(traffic_t *traffic, policy_flow_t *flow) {
    const Core__Service *service = flow->to.pod ? NULL : traffic_service_at(traffic, flow->to.ip);
    if (!service) return 0;
    if (traffic_is_node_dns(service)) {
        flow->to.pod = policy_dns_pod(&traffic->ctl->arena);
        flow->to.pod_ip =
            policy_dns_pod_ip(node_of(traffic->ctl, flow->from.pod), flow->to.ip.family);
        return 0;
    }
    return refuse("%s is the address of service %s/%s; policies apply to its endpoints, so name "
                  "one of its pods and the target port",
                  ip_print(&traffic->ctl->arena, flow->to.ip), service->metadata->namespace_,
                  service->metadata->name);
}

static int find_port(const char *word, const traffic_end_t *to, policy_flow_t *flow) {
    int64_t number;
    const Core__Pod *pod = to->named ? to->named : flow->to.pod;
    if (number_parse(word, 1, 65535, &number))
        flow->port = (int)number;
    else if (pod && *word)
        flow->port = policy_pod_port(pod, word, flow->protocol);
    return flow->port
               ? 0
               : refuse("port \"%s\" is neither a number from 1 to 65535 nor the name of a %s "
                        "port of TO",
                        word, flow->protocol);
}

static int read_flow(traffic_t *traffic, policy_flow_t *flow) {
    ctl_t *ctl = traffic->ctl;
    const char *to_word = "", *port = "";
    traffic_end_t from = {0}, to = {0};
    if (ctl->words.len != 2) return refuse(USAGE);
    int code = parse_target(ctl, ctl->words.at[1], &to_word, &port, &flow->protocol);
    if (!code) code = find_end(traffic, ctl->words.at[0], &from);
    if (!code) code = find_end(traffic, to_word, &to);
    if (!code) code = choose_family(&from, &to);
    if (code) return code;
    flow->from = from.end;
    flow->to = to.end;
    code = check_service(traffic, flow);
    return code ? code : find_port(port, &to, flow);
}

// ---- the answer ---------------------------------------------------------------------------------
static void warn_of_node(ctl_t *ctl, const Core__Pod *pod) {
    const Core__Node *node = node_of(ctl, pod);
    const Core__NodeCondition *condition =
        node ? node_condition(node->status, POLICY_FINDING) : NULL;
    if (condition)
        fprintf(stderr, "Warning: node %s: %s\n", pod->spec->nodename,
                or_empty(condition->message));
}

int cmd_explain_traffic(ctl_t *ctl) {
    traffic_t traffic CLEANUP(traffic_done) = {.ctl = ctl};
    policy_flow_t flow = {0};
    traffic_verdict_t egress, ingress;
    int code = read_flow(&traffic, &flow);
    if (!code) code = traffic_judge(&traffic, POLICY_EGRESS, flow, &egress);
    if (!code) code = traffic_judge(&traffic, POLICY_INGRESS, flow, &ingress);
    if (code) return code;
    bool is_allowed = egress.is_allowed && ingress.is_allowed;
    printf("%s -> %s port %d/%s: %s\n", traffic_end_text(&ctl->arena, &flow.from),
           traffic_end_text(&ctl->arena, &flow.to), flow.port, flow.protocol,
           is_allowed ? "allowed" : "denied");
    printf("  egress:  %s\n  ingress: %s\n", egress.reason, ingress.reason);
    fflush(stdout);
    if (traffic_is_turned_off(ctl)) fprintf(stderr, "Warning: " NETWORK_POLICIES_OFF "\n");
    warn_of_node(ctl, flow.from.pod);
    if (!flow.from.pod || !flow.to.pod ||
        !streq(or_empty(flow.from.pod->spec->nodename), or_empty(flow.to.pod->spec->nodename)))
        warn_of_node(ctl, flow.to.pod);
    return is_allowed ? 0 : EXIT_DENIED;
}
