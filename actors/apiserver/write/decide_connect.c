// Connections through the API server: exec, attach, port-forward and proxy. Webhooks and policies
// see the options of the request in place of an object.
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/write/stages.h"

#define OPTIONS(name_, kind, resource, message, in_ns)  \
    static const kind_t name_ = {.group = "",           \
                                 .version = "v1",       \
                                 .name = (kind),        \
                                 .plural = (resource),  \
                                 .verbs = "",           \
                                 .namespaced = (in_ns), \
                                 .type = &core__##message##__descriptor}
OPTIONS(exec_options, "PodExecOptions", "pods", pod_exec_options, true);
OPTIONS(attach_options, "PodAttachOptions", "pods", pod_attach_options, true);
OPTIONS(forward_options, "PodPortForwardOptions", "pods", pod_port_forward_options, true);
OPTIONS(pod_proxy_options, "PodProxyOptions", "pods", pod_proxy_options, true);
OPTIONS(service_proxy_options, "ServiceProxyOptions", "services", service_proxy_options, true);
OPTIONS(node_proxy_options, "NodeProxyOptions", "nodes", node_proxy_options, false);

// ---- what is asked ------------------------------------------------------------------------------
static const kind_t *kind_of_options(const Api__PodExec *exec) {
    if (!is_empty(exec->node)) return &node_proxy_options;
    if (!is_empty(exec->proxy_verb))
        return is_empty(exec->service) ? &pod_proxy_options : &service_proxy_options;
    return exec->port ? &forward_options : exec->attach ? &attach_options : &exec_options;
}

request_t connect_request(const identity_t *who, const Api__PodExec *exec, uint64_t seed) {
    const kind_t *k = kind_of_options(exec);
    return (request_t){.verb = VERB_CREATE,
                       .asked = k,
                       .stored = k,
                       .ns = or_empty(exec->namespace_),
                       .name = !is_empty(exec->node)      ? exec->node
                               : !is_empty(exec->service) ? exec->service
                                                          : or_empty(exec->pod),
                       .sub = !is_empty(exec->proxy_verb) ? "proxy"
                              : exec->port                ? "portforward"
                              : exec->attach              ? "attach"
                                                          : "exec",
                       .who = *who,
                       .seed = seed};
}

static void set_ports(arena_t *arena, const Api__PodExec *exec, Core__PodPortForwardOptions *out) {
    const Api__QueryPorts *query = exec->query_ports;
    int32_t port = (int32_t)exec->port;
    out->ports = query ? query->ports : arena_dup(arena, &port, sizeof port);
    out->n_ports = query ? query->n_ports : 1;
}

static ProtobufCMessage *options_of(arena_t *arena, const kind_t *k, const Api__PodExec *exec) {
    ProtobufCMessage *obj = msg_new(arena, k->type);
    const char *path = is_empty(exec->proxy_path) ? NULL : exec->proxy_path;
    if (k == &forward_options) set_ports(arena, exec, (Core__PodPortForwardOptions *)obj);
    if (k == &pod_proxy_options) ((Core__PodProxyOptions *)obj)->path = path;
    if (k == &service_proxy_options) ((Core__ServiceProxyOptions *)obj)->path = path;
    if (k == &node_proxy_options) ((Core__NodeProxyOptions *)obj)->path = path;
    if (k != &exec_options && k != &attach_options) return obj;
    // Both begin with the same fields.
    Core__PodExecOptions *options = (Core__PodExecOptions *)obj;
    options->has_stdin = options->stdin = exec->stdin;
    const Api__QueryOutputs *named = exec->query_outputs;
    options->has_stdout = options->stdout = !named || named->wants_stdout;
    options->has_stderr = options->stderr = named ? named->wants_stderr : !exec->tty;
    options->has_tty = options->tty = exec->tty;
    options->container = exec->container;
    if (k == &exec_options) {
        options->command = exec->command;
        options->n_command = exec->n_command;
    }
    return obj;
}

// ---- the decision -------------------------------------------------------------------------------
static void admit(void *arg) {
    deciding_t *d = arg;
    if (webhooks_mutate(d) && policies_validate(d) && webhooks_validate(d))
        decide_reply(d, d->obj, API__OUTCOME__UNCHANGED);
    convert_decision(d); // for the parameters of policies
}

void connect_decide(arena_t *arena, const request_t *r, const Api__PodExec *exec,
                    const world_t *world, decision_t *ret) {
    static const present_t nothing = {.is_fresh = true};
    deciding_t d = {.arena = arena,
                    .r = r,
                    .present = &nothing,
                    .world = world,
                    .out = ret,
                    .change = CHANGE_CONNECT,
                    .obj = options_of(arena, r->asked, exec),
                    .warnings = {.arena = arena},
                    .conversions = conversions_new(arena)};
    decide_within_budget(arena, &r->who, admit, &d, ret);
}
