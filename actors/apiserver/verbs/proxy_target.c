#include "actors/apiserver/verbs/proxy_target.h"
#include "actors/apiserver/cache/selection.h"
#include "actors/apiserver/server/server.h"
#include "k8s/discovery_v1.pb-c.h"

typedef struct {
    const char *pod;
    uint32_t port;
} proxy_target_t;

static const Meta__Status *unavailable(arena_t *arena, const char *why) {
    return status_new(arena, 503, "ServiceUnavailable", why);
}

// The service's port by name or number; without one, its only port.
static const Core__ServicePort *port_of(const Core__ServiceSpec *spec, const char *wanted) {
    if (!*wanted) return spec->n_ports == 1 ? spec->ports[0] : NULL;
    for (size_t i = 0; i < spec->n_ports; i++) {
        char number[16];
        snprintf(number, sizeof number, "%d", spec->ports[i]->port);
        if (streq(wanted, or_empty(spec->ports[i]->name)) || streq(wanted, number))
            return spec->ports[i];
    }
    return NULL;
}

// Counts the slice's ready pods that have the port. Each pod counted so far is equally likely to be
// the one in `ret`.
static void draw_from_slice(actor_t *me, const Discovery__EndpointSlice *slice,
                            const char *port_name, size_t *count, proxy_target_t *ret) {
    uint32_t port = 0;
    for (size_t i = 0; i < slice->n_ports; i++)
        if (streq(or_empty(slice->ports[i]->name), port_name))
            port = (uint32_t)slice->ports[i]->port;
    for (size_t i = 0; i < slice->n_endpoints && port; i++) {
        const Discovery__Endpoint *endpoint = slice->endpoints[i];
        const Core__ObjectReference *ref = endpoint->targetref;
        bool is_ready = !endpoint->conditions || !endpoint->conditions->has_ready ||
                        endpoint->conditions->ready;
        if (!is_ready || !ref || !streq(or_empty(ref->kind), "Pod")) continue;
        if (rng_below(actor_rng(me), ++*count)) continue;
        ret->pod = ref->name;
        ret->port = port;
    }
}

static bool find_ready_pod(actor_t *me, const Api__PodExec *request, const char *port_name,
                           proxy_target_t *ret) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    enum { DRAWN_PODS_MAX = 100 }; // further slices are not unpacked
    selection_t selection;
    why_t why;
    const char *label = arena_printf(arena, "kubernetes.io/service-name=%s", request->service);
    err_t err = selection_parse(arena, &endpointslice_kind, request->namespace_, "", label, "",
                                &selection, &why);
    cached_list_t slices = {0};
    if (!err) err = selection_snapshot(&selection, &s->cache, NULL, 0, 0, &slices);
    size_t count = 0;
    for (size_t i = 0; !err && i < slices.len && count < DRAWN_PODS_MAX; i++)
        if (selection_matches(&selection, arena, slices.at[i]))
            draw_from_slice(me, cached_object(arena, slices.at[i]), port_name, &count, ret);
    cached_list_done(&slices);
    return count > 0;
}

static const Meta__Status *target_of_service(actor_t *me, const Api__PodExec *request,
                                             proxy_target_t *ret) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *name = request->service;
    const cached_t *cached = cache_get(&s->cache, &service_kind,
                                       arena_printf(arena, "%s/%s", request->namespace_, name));
    if (!cached) return status_not_found(arena, "", "services", name);
    const Core__Service *service = cached_object(arena, cached);
    const Core__ServicePort *port =
        service->spec ? port_of(service->spec, or_empty(request->service_port)) : NULL;
    if (!port)
        return unavailable(arena,
                           arena_printf(arena, "no service port \"%s\" found for service \"%s\"",
                                        or_empty(request->service_port), name));
    if (find_ready_pod(me, request, or_empty(port->name), ret)) return NULL;
    return unavailable(arena,
                       arena_printf(arena, "no endpoints available for service \"%s\"", name));
}

// The first port that a container names; 80 without any.
static uint32_t first_port(actor_t *me, const Api__PodExec *request) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *path = arena_printf(arena, "%s/%s", request->namespace_, request->pod);
    const cached_t *cached = cache_get(&s->cache, &pod_kind, path);
    const Core__Pod *pod = cached ? cached_object(arena, cached) : NULL;
    for (size_t i = 0; pod && pod->spec && i < pod->spec->n_containers; i++)
        if (pod->spec->containers[i]->n_ports)
            return (uint32_t)pod->spec->containers[i]->ports[0]->containerport;
    return 80;
}

const Meta__Status *proxy_target(actor_t *me, const Api__PodExec *request,
                                 ProtobufCMessage **ret_body) {
    proxy_target_t target = {.pod = request->pod, .port = request->port};
    const Meta__Status *status = NULL;
    if (!is_empty(request->service))
        status = target_of_service(me, request, &target);
    else if (!target.port)
        target.port = first_port(me, request);
    if (status) return status;
    Api__PodExec *body = arena_dup(actor_arena(me), request, sizeof *request);
    body->pod = target.pod;
    body->port = target.port;
    *ret_body = &body->base;
    return NULL;
}
