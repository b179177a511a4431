// refused-traffic - lists the connections that network policies have refused in the last minutes.
#include "actors/shared/network/node_dns.h"
#include "cli/troupectl/node_page.h"
#include "cli/troupectl/traffic.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/print/page.h"

typedef struct {
    const char *node, *from, *to, *protocol;
    int port;
    long packets, age_s;
} refused_flow_t;
typedef VEC(refused_flow_t) refused_flows_t;

static const char *name_of(const traffic_t *traffic, const char *address) {
    const Core__Pod *pod = traffic_pod_at(traffic, ip_parse(address));
    if (!pod) return address;
    return arena_printf(&traffic->ctl->arena, "%s/%s", pod->metadata->namespace_,
                        pod->metadata->name);
}

static void add_flow(const traffic_t *traffic, const char *node, char *line,
                     refused_flows_t *flows) {
    enum { FROM, TO, PROTOCOL, PORT, PACKETS, AGE, WORDS };
    const char *words[WORDS];
    for (size_t i = 0; i < WORDS; i++)
        if (!(words[i] = strsep(&line, " "))) return;
    refused_flow_t flow = {node,
                           name_of(traffic, words[FROM]),
                           name_of(traffic, words[TO]),
                           words[PROTOCOL],
                           (int)strtol(words[PORT], NULL, 10),
                           strtol(words[PACKETS], NULL, 10),
                           strtol(words[AGE], NULL, 10)};
    const Core__Service *service = traffic_service_at(traffic, ip_parse(words[TO]));
    if (service && traffic_is_node_dns(service) && flow.port == NODE_DNS_PORT)
        flow.port = NODE_DNS_ASKED_PORT;
    vec_push(flows, flow);
}

// Without arguments, nodes that are not ready are left out: they would not answer.
static int read_nodes(traffic_t *traffic, refused_flows_t *flows) {
    ctl_t *ctl = traffic->ctl;
    objects_t nodes = {.len = ctl->words.len};
    failure_t failure;
    int code = 0;
    if (!nodes.len && ctl_list(ctl, &node_kind, "", NULL, NULL, &nodes, &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < nodes.len; i++) {
        const Core__Node *node = nodes.at ? (const Core__Node *)nodes.at[i] : NULL;
        const char *name = node ? node->metadata->name : ctl->words.at[i];
        text_t page = {.arena = &ctl->arena};
        if (node && !node_is_ready(node->status))
            fprintf(stderr, "Warning: node %s is not ready and is left out\n", name);
        else if (read_node_page(ctl, name, POLICY_REFUSED_PAGE, &page))
            code = EXIT_FAILED;
        for (char *rest = page.at, *line; (line = strsep(&rest, "\n"));)
            add_flow(traffic, name, line, flows);
    }
    return code;
}

static int oldest_first(const void *left, const void *right) {
    const refused_flow_t *a = left, *b = right;
    return (a->age_s < b->age_s) - (a->age_s > b->age_s);
}

static void print_flows(ctl_t *ctl, refused_flows_t *flows) {
    page_t page = {.arena = &ctl->arena, .raw = {.arena = &ctl->arena}};
    text_t out = {.arena = &ctl->arena};
    qsort(flows->at, flows->len, sizeof *flows->at, oldest_first);
    if (!ctl->o.no_headers) page_add(&page, 0, "LAST SEEN\tNODE\tFROM\tTO\tPACKETS\n");
    for (size_t i = 0; i < flows->len; i++) {
        const refused_flow_t *flow = &flows->at[i];
        bool is_v6 = strchr(flow->to, ':') != NULL;
        page_add(&page, 0, "%lds\t%s\t%s\t%s%s%s:%d/%s\t%ld\n", flow->age_s, flow->node, flow->from,
                 is_v6 ? "[" : "", flow->to, is_v6 ? "]" : "", flow->port, flow->protocol,
                 flow->packets);
    }
    page_print(&page, &out);
    fputs(text_str(&out), stdout);
}

int cmd_refused_traffic(ctl_t *ctl) {
    traffic_t traffic CLEANUP(traffic_done) = {.ctl = ctl};
    refused_flows_t flows = {0};
    int code = traffic_load_addresses(&traffic);
    if (code) return code;
    if (traffic_is_turned_off(ctl)) return refuse(NETWORK_POLICIES_OFF);
    code = read_nodes(&traffic, &flows);
    if (flows.len)
        print_flows(ctl, &flows);
    else if (!code)
        fprintf(stderr, "No connections were refused in the last %d minutes.\n",
                POLICY_REFUSED_KEPT_S / 60);
    vec_done(&flows);
    return code;
}
