#include "cli/dev/containers/port_plan.h"
#include "cli/dev/containers/site_layout.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"

enum { FIRST_OFFSET = 8000, OFFSET_STEP = 1000, ATTEMPTS_MAX = 12, HTTP = 80, HTTPS = 443 };

int port_plan_host_port(int port, int attempt) {
    const int other = attempt ? port + FIRST_OFFSET + (attempt - 1) * OFFSET_STEP : port;
    return attempt < ATTEMPTS_MAX && other <= UINT16_MAX ? other : 0;
}

static const char *text_at(arena_t *arena, const void *object, const char *path) {
    return or_empty(msg_text_at(arena, object, path));
}

// ---- addresses ----------------------------------------------------------------------------------
static bool has_endpoint(arena_t *arena, const port_view_t *view, const Core__Service *service,
                         const char *node, bool must_be_ready) {
    for (size_t i = 0; i < view->slices.len; i++) {
        const Discovery__EndpointSlice *slice = (const void *)view->slices.at[i];
        if (!streq(slice->metadata->namespace_, service->metadata->namespace_) ||
            !streq(text_at(arena, slice, "metadata.labels.kubernetes.io/service-name"),
                   service->metadata->name))
            continue;
        for (size_t k = 0; k < slice->n_endpoints; k++)
            if (streq(or_empty(slice->endpoints[k]->nodename), node) &&
                (!must_be_ready ||
                 !streq(text_at(arena, slice->endpoints[k], "conditions.ready"), "false")))
                return true;
    }
    return false;
}

// Returns NULL unless the machine is up and has a Node.
static const Core__Node *find_node(const port_view_t *view, const dev_switch_machine_t *machine) {
    for (size_t i = 0; machine->is_up && i < view->nodes.len; i++) {
        const Core__Node *node = (const void *)view->nodes.at[i];
        if (streq(node->metadata->name, machine->name) && node->status) return node;
    }
    return NULL;
}

static const char *site_address_of(const Core__Node *node) {
    for (size_t i = 0; i < node->status->n_addresses; i++)
        if (has_prefix(or_empty(node->status->addresses[i]->address), SITE_PREFIX))
            return node->status->addresses[i]->address;
    return "";
}

static const char *find_serving(arena_t *arena, const port_view_t *view,
                                const Core__Service *service, bool must_be_ready) {
    const bool is_local = service && streq(or_empty(service->spec->externaltrafficpolicy), "Local");
    for (size_t i = 0; i < view->machines->len; i++) {
        const Core__Node *node = find_node(view, &view->machines->at[i]);
        if (!node || !*site_address_of(node) || (must_be_ready && !node_is_ready(node->status)))
            continue;
        if (!is_local || has_endpoint(arena, view, service, node->metadata->name, must_be_ready))
            return site_address_of(node);
    }
    return "";
}

// Returns the address of the first machine that serves the Service, or any with NULL. "": none.
// A master that is unplugged reports all other nodes as not ready, while their pods still serve.
static const char *node_for(arena_t *arena, const port_view_t *view, const Core__Service *service) {
    const char *ready = find_serving(arena, view, service, true);
    return *ready ? ready : find_serving(arena, view, service, false);
}

// A status that lists the nodes may still have one that is down.
static const char *address_of(arena_t *arena, const port_view_t *view, const void *object,
                              const Core__Service *service) {
    const char *listed = text_at(arena, object, "status.loadBalancer.ingress[0].ip");
    for (size_t i = 0; i < SITE_MACHINES_MAX; i++)
        if (streq(listed, site_machine_address(arena, i))) return node_for(arena, view, service);
    return has_prefix(listed, SITE_PREFIX) ? listed : "";
}

// ---- ports --------------------------------------------------------------------------------------
static void add_port(arena_t *arena, ports_wanted_t *wanted, port_wanted_t port) {
    port.key = arena_printf(arena, "%s %d %d", port.what, port.port, port.is_udp);
    if (port.port) vec_push(wanted, port);
}

static void add_service(arena_t *arena, const port_view_t *view, const Core__Service *service,
                        ports_wanted_t *wanted) {
    const Meta__ObjectMeta *meta = service->metadata;
    const char *name = arena_printf(arena, "service %s/%s", meta->namespace_, meta->name);
    const char *balancer = address_of(arena, view, service, service);
    for (size_t i = 0; i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        const bool is_udp = streq(or_empty(port->protocol), "UDP");
        if (streq(or_empty(port->protocol), "SCTP")) continue;
        if (streq(or_empty(service->spec->type), "LoadBalancer"))
            add_port(arena, wanted,
                     (port_wanted_t){.what = arena_printf(arena, "%s, load balancer", name),
                                     .is_udp = is_udp,
                                     .port = port->port,
                                     .address = balancer});
        if (port->nodeport)
            add_port(arena, wanted,
                     (port_wanted_t){.what = arena_printf(arena, "%s, node port", name),
                                     .is_udp = is_udp,
                                     .port = port->nodeport,
                                     .address = node_for(arena, view, service)});
    }
}

// Returns a name that stays in a rollout: that of the pod's Deployment or other owner, or its own.
static const char *workload_of(arena_t *arena, const Core__Pod *pod) {
    const char *owner = text_at(arena, pod, "metadata.ownerReferences[0].name");
    const char *hash =
        arena_printf(arena, "-%s", text_at(arena, pod, "metadata.labels.pod-template-hash"));
    if (!*owner) return pod->metadata->name;
    return has_suffix(owner, hash) ? arena_strndup(arena, owner, strlen(owner) - strlen(hash))
                                   : owner;
}

static bool has_port(const ports_wanted_t *wanted, const port_wanted_t *port) {
    for (const port_wanted_t *one = wanted->at; one < wanted->at + wanted->len; one++)
        if (one->port == port->port && one->is_udp == port->is_udp && streq(one->what, port->what))
            return true;
    return false;
}

// The first pod of a workload gets the forward without a node in its name. So that forward follows
// the workload from node to node.
static void add_pod(arena_t *arena, const Core__Pod *pod, ports_wanted_t *wanted) {
    const char *address = text_at(arena, pod, "status.hostIP");
    if (pod_has_ended(pod) || !has_prefix(address, SITE_PREFIX)) return;
    for (size_t c = 0; c < pod->spec->n_containers; c++)
        for (size_t i = 0; i < pod->spec->containers[c]->n_ports; i++) {
            const Core__ContainerPort *port = pod->spec->containers[c]->ports[i];
            if (!port->hostport || streq(or_empty(port->protocol), "SCTP")) continue;
            port_wanted_t one = {.what = arena_printf(arena, "pods of %s/%s, host port",
                                                      pod->metadata->namespace_,
                                                      workload_of(arena, pod)),
                                 .is_udp = streq(or_empty(port->protocol), "UDP"),
                                 .port = port->hostport,
                                 .address = address};
            if (has_port(wanted, &one))
                one.what = arena_printf(arena, "%s of %s", one.what, or_empty(pod->spec->nodename));
            add_port(arena, wanted, one);
        }
}

static bool is_serving(const Core__Pod *pod) {
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    return !pod->metadata->deletiontimestamp && ready && streq(or_empty(ready->status), "True");
}

void port_plan(arena_t *arena, const port_view_t *view, ports_wanted_t *wanted) {
    const char *ingress = "";
    for (size_t i = 0; i < view->ingresses.len && !*ingress; i++)
        ingress = address_of(arena, view, view->ingresses.at[i], NULL);
    if (view->ingresses.len) {
        add_port(arena, wanted,
                 (port_wanted_t){.what = "ingress", .port = HTTP, .address = ingress});
        add_port(arena, wanted,
                 (port_wanted_t){.what = "ingress", .port = HTTPS, .address = ingress});
    }
    for (size_t i = 0; i < view->services.len; i++)
        add_service(arena, view, (const void *)view->services.at[i], wanted);
    for (size_t i = 0; i < view->pods.len; i++)
        if (is_serving((const void *)view->pods.at[i]))
            add_pod(arena, (const void *)view->pods.at[i], wanted);
    for (size_t i = 0; i < view->pods.len; i++)
        if (!is_serving((const void *)view->pods.at[i]))
            add_pod(arena, (const void *)view->pods.at[i], wanted);
}
