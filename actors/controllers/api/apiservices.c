// apiservices - says of each APIService that leads to another server whether it can be reached
// (condition Available). A key is the APIService's name.
#include "actors/controllers/rows.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/api/message/conditions.h"

typedef Apiregistration__APIService api_service_t;
typedef Apiregistration__APIServiceCondition available_t;

enum { API_SERVICES, SERVICES, SLICES };
static const follow_t follows[] = {
    [API_SERVICES] = {"apiregistration.k8s.io", "v1", "APIService"},
    [SERVICES] = {"", "v1", "Service"},
    [SLICES] = {"discovery.k8s.io", "v1", "EndpointSlice", {index_by_service_name}},
    {0},
};

static const Apiregistration__ServiceReference *server_of(const api_service_t *api) {
    return api->spec ? api->spec->service : NULL;
}

// There are few of them.
static void touch_those_of(controller_t *c, const char *ns, const char *service) {
    records_t all = informer_all(controller_cache(c, API_SERVICES));
    for (size_t i = 0; i < all.len; i++) {
        const Apiregistration__ServiceReference *to =
            server_of(RECORD_AS(api_service_t, all.at[i]));
        if (to && streq(or_empty(to->name), service) && streq(or_empty(to->namespace_), ns))
            controller_touch(c, all.at[i]->key);
    }
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was;
    touch_those_of(arg, r->namespace_, r->name);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was;
    const char *service = object_label(r->object, "kubernetes.io/service-name");
    if (service) touch_those_of(arg, r->namespace_, service);
}

static void start(controller_t *c) {
    controller_touch_each(c, API_SERVICES);
    informer_subscribe(controller_cache(c, SERVICES), on_service, c);
    informer_subscribe(controller_cache(c, SLICES), on_slice, c);
}

// ---- can it be reached? -------------------------------------------------------------------------
static bool has_ready_endpoint(controller_t *c, const char *ns, const char *service,
                               bool must_be_pod) {
    const char *key = arena_printf(controller_arena(c), "%s/%s", ns, service);
    records_t slices = controller_by(c, SLICES, index_by_service_name, key);
    for (size_t i = 0; i < slices.len; i++) {
        const Discovery__EndpointSlice *slice = RECORD_AS(Discovery__EndpointSlice, slices.at[i]);
        for (size_t k = 0; k < slice->n_endpoints; k++) {
            const Discovery__EndpointConditions *is = slice->endpoints[k]->conditions;
            const Core__ObjectReference *target = slice->endpoints[k]->targetref;
            if (must_be_pod && !(target && streq(or_empty(target->kind), "Pod"))) continue;
            if (!is || !is->has_ready || is->ready) return true;
        }
    }
    return false;
}

static bool has_port(const Core__Service *service, int32_t port) {
    for (size_t i = 0; service->spec && i < service->spec->n_ports; i++)
        if (service->spec->ports[i]->port == port) return true;
    return false;
}

static void judge(controller_t *c, const Apiregistration__ServiceReference *to, available_t *ret) {
    arena_t *arena = controller_arena(c);
    const char *name = or_empty(to->name), *ns = or_empty(to->namespace_);
    const record_t *service = informer_get(controller_cache(c, SERVICES), ns, name);
    ret->status = "False";
    if (!service) {
        ret->reason = "ServiceNotFound";
        ret->message = arena_printf(arena, "service/%s in \"%s\" is not present", name, ns);
    } else if (!has_port(RECORD_AS(Core__Service, service), to->port)) {
        ret->reason = "ServicePortError";
        ret->message = arena_printf(arena, "service/%s in \"%s\" is not listening on port %d", name,
                                    ns, to->port);
    } else if (!has_ready_endpoint(c, ns, name, false)) {
        ret->reason = "MissingEndpoints";
        ret->message =
            arena_printf(arena, "endpoints for service/%s in \"%s\" have no addresses", name, ns);
    } else if (!has_ready_endpoint(c, ns, name, true)) {
        ret->reason = "EndpointsAccessError";
        ret->message = arena_printf(arena,
                                    "no endpoint of service/%s in \"%s\" is a pod; Troupe does "
                                    "not pass requests to servers outside the cluster",
                                    name, ns);
    } else {
        ret->status = "True";
        ret->reason = "Passed";
        ret->message = "all checks passed";
    }
}

static void sync(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const record_t *r = informer_get_key(controller_cache(c, API_SERVICES), key);
    const api_service_t *api = r ? RECORD_AS(api_service_t, r) : NULL;
    if (!api || !server_of(api) || object_meta_read(&api->base)->deletiontimestamp) return;
    available_t *is =
        MSG_NEW(arena, available_t, apiregistration__apiservice_condition__descriptor);
    is->type = "Available";
    is->lasttransitiontime = time_new(arena, actor_wall_ms(controller_actor(c)));
    judge(c, server_of(api), is);
    const available_t *was = CONDITION_OF(api->status, is->type);
    if (was && streq(or_empty(was->status), is->status)) {
        if (streq(or_empty(was->message), is->message)) return;
        is->lasttransitiontime = was->lasttransitiontime;
    }
    Apiregistration__APIServiceStatus *status =
        MSG_NEW(arena, Apiregistration__APIServiceStatus,
                apiregistration__apiservice_status__descriptor);
    status->conditions = arena_dup(arena, &is, sizeof(void *));
    status->n_conditions = 1;
    controller_write_status(c, API_SERVICES, &api->base, &status->base);
}

const controller_def_t apiservices_controller = {
    .name = "apiservice-controller", .follows = follows, .start = start, .sync = sync};
