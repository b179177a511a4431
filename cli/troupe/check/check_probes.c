#include "cli/troupe/check/check_probes.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/tree/node.h"

enum {
    PEERS_MAX = 8, // a client asks the next nodes in a ring, so the work grows linearly
    PROBES_MAX = PEERS_MAX + 5,
    POD_LIFE_S = 3600, // ends the pods of a check that was killed
};

// ---- probes -------------------------------------------------------------------------------------
typedef struct {
    const char *what;
    const char *command; // for the shell, without single quotes
    const char *advice;
} check_probe_t;

static const char *fetch(arena_t *arena, const char *address, const check_target_t *server) {
    return arena_printf(arena, "timeout 3 wget -qO- http://%s:8080/ | grep -qx server-%zu", address,
                        server->number);
}

static size_t list_probes(arena_t *arena, const check_plan_t *plan, size_t target,
                          check_probe_t out[static PROBES_MAX]) {
    const check_target_t *own = &plan->targets[target];
    const check_target_t *next = &plan->targets[(target + 1) % plan->len];
    size_t len = 0;
    out[len++] = (check_probe_t){"pod to a pod on the same node", fetch(arena, own->pod_ip, own),
                                 "Look for a rule that drops it: `iptables -vL FORWARD`"};
    for (size_t i = 1; i < plan->len && i <= PEERS_MAX; i++) {
        const check_target_t *peer = &plan->targets[(target + i) % plan->len];
        out[len++] = (check_probe_t){
            arena_printf(arena, "pod to a pod on node %s", peer->node),
            fetch(arena, peer->pod_ip, peer),
            arena_printf(arena, "Check `ip route get %s` and the firewalls of both machines",
                         peer->pod_ip)};
    }
    out[len++] = (check_probe_t){"pod to a service with its pod on the same node",
                                 fetch(arena, own->service_ip, own),
                                 "Check that br_netfilter is loaded, and the proxy's lines in the "
                                 "node's log. With services=off, check your own proxy"};
    if (next != own)
        out[len++] = (check_probe_t){
            arena_printf(arena, "pod to a service with its pod on node %s", next->node),
            fetch(arena, next->service_ip, next), "Check the proxy's lines in the node's log"};
    out[len++] = (check_probe_t){
        "pod to DNS",
        arena_printf(arena,
                     "timeout 3 nslookup -type=a server-%zu.$domain. | grep -q \"^Address: *%s$\"",
                     own->number, own->service_ip),
        "Check the setting clusterDNS, and that the firewall accepts packets from pods"};
    out[len++] = (check_probe_t){
        "pod to the API",
        "timeout 5 wget -qO- --no-check-certificate https://$KUBERNETES_SERVICE_HOST/version | "
        "grep -q gitVersion",
        "The firewall of each master must accept pods on the API's port (apiPort, by default "
        "6443). If the ClusterRole system:public-info-viewer or its binding was deleted, restart "
        "Troupe on one master"};
    return len;
}

void check_probes_report(check_report_t *report, arena_t *arena, const check_plan_t *plan,
                         size_t target, const char *message) {
    check_probe_t probes[PROBES_MAX];
    size_t len = list_probes(arena, plan, target, probes);
    const char *node = plan->targets[target].node;
    for (size_t i = 0; i < len; i++) {
        if (strstr(message, arena_printf(arena, "[%zu]", i)))
            check_report_ok(report, "node", node, probes[i].what);
        else
            PROBLEMS_REPORT(&report->problems, PROBLEM_TRAFFIC_BLOCKED, .name = node,
                            .object = probes[i].what,
                            .value = arena_printf(arena, "%lld", (long long)plan->retry_s),
                            .next_step = probes[i].advice);
    }
}

// ---- manifests ----------------------------------------------------------------------------------
const char *check_probes_namespace(void) {
    return "{apiVersion: v1, kind: Namespace, metadata: {name: " CHECK_NAMESPACE
           ", labels: {" CHECK_LABEL ": \"\"}}}\n---\n"
           "{apiVersion: v1, kind: ServiceAccount, automountServiceAccountToken: false,\n"
           " metadata: {name: check, namespace: " CHECK_NAMESPACE "}}\n";
}

static void add_pod(text_t *out, const check_plan_t *plan, const check_target_t *target,
                    const char *role, const char *script) {
    text_addf(out,
              "apiVersion: v1\nkind: Pod\n"
              "metadata: {name: %s-%zu, namespace: " CHECK_NAMESPACE ", labels: {%s: \"%zu\"}}\n"
              "spec:\n"
              "  nodeName: \"%s\"\n"
              "  serviceAccountName: check\n"
              "  enableServiceLinks: false\n"
              "  restartPolicy: Never\n"
              "  terminationGracePeriodSeconds: 0\n"
              "  activeDeadlineSeconds: %d\n"
              "  tolerations: [{operator: Exists}]\n"
              "  containers:\n"
              "  - name: main\n"
              "    imagePullPolicy: IfNotPresent\n"
              "    image: ",
              role, target->number, role, target->number, target->node, POD_LIFE_S);
    json_write_string(out, plan->image, strlen(plan->image));
    text_add(out, "\n    command: [sh, -c, ");
    json_write_string(out, script, strlen(script));
    text_add(out, "]\n");
}

const char *check_probes_server(arena_t *arena, const check_plan_t *plan, size_t target) {
    text_t out = {.arena = arena};
    size_t number = plan->targets[target].number;
    add_pod(&out, plan, &plan->targets[target], "server",
            arena_printf(arena, "echo server-%zu > /tmp/index.html; exec httpd -f -p 8080 -h /tmp",
                         number));
    text_addf(&out,
              "---\napiVersion: v1\nkind: Service\n"
              "metadata: {name: server-%zu, namespace: " CHECK_NAMESPACE "}\n"
              "spec: {selector: {server: \"%zu\"}, ports: [{port: 8080}]}\n",
              number, number);
    return text_str(&out);
}

// The probes run in parallel. They are retried because the rules of a new service take a moment.
const char *check_probes_client(arena_t *arena, const check_plan_t *plan, size_t target) {
    check_probe_t probes[PROBES_MAX];
    size_t len = list_probes(arena, plan, target, probes);
    text_t script = {.arena = arena}, out = {.arena = arena};
    text_add(&script, "export domain=`awk '/^search/ {print $2}' /etc/resolv.conf`\n");
    for (size_t i = 0; i < len; i++)
        text_addf(&script,
                  "timeout %lld sh -c 'until %s; do sleep 0.2; done' && "
                  "echo '[%zu]' >> /dev/termination-log &\n",
                  (long long)plan->retry_s, probes[i].command, i);
    text_add(&script, "wait\n");
    add_pod(&out, plan, &plan->targets[target], "client", text_str(&script));
    return text_str(&out);
}
