// endpoints - keeps the Endpoints and EndpointSlices of each Service. A key is the service's
// "ns/name", or SHARES for the division of the cluster's limits.
#include "actors/controllers/network/endpoints.h"
#include "actors/controllers/common/may_select.h"
#include "actors/controllers/network/endpoints_abandoned.h"
#include "actors/controllers/network/endpoints_shares.h"
#include "actors/controllers/rows.h"
#include "runtime/client/records.h"

#define SHARES "shares"

enum { SERVICES, PODS, ENDPOINTS, SLICES, NODES };
static const follow_t follows[] = {
    [SERVICES] = {"", "v1", "Service", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    [ENDPOINTS] = {"", "v1", "Endpoints"},
    [SLICES] = {"discovery.k8s.io", "v1", "EndpointSlice", {index_by_service_name}},
    [NODES] = {"", "v1", "Node"},
    {0},
};

static bool is_managed(const record_t *slice) {
    const char *by = object_label(slice->object, "endpointslice.kubernetes.io/managed-by");
    return by && streq(by, "endpointslice-controller.k8s.io");
}

static bool has_managed_objects(controller_t *c, const record_t *service) {
    const records_t slices = controller_by(c, SLICES, index_by_service_name, service->key);
    for (size_t i = 0; i < slices.len; i++)
        if (is_managed(slices.at[i])) return true;
    const record_t *endpoints = informer_get_key(controller_cache(c, ENDPOINTS), service->key);
    return endpoints && endpoints_are_managed(endpoints->object);
}

static void touch_services(controller_t *c, const record_t *pod) {
    records_t services = controller_by(c, SERVICES, index_by_namespace, pod->namespace_);
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if ((service->spec && service->spec->n_selector > MAY_SELECT_ENTRIES_MAX) ||
            service_selects(service, pod->object) ||
            (service_is_abandoned(service) && has_managed_objects(c, services.at[i])))
            controller_touch_record(c, services.at[i]);
    }
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && endpoints_pods_alike(RECORD_AS(Core__Pod, was), RECORD_AS(Core__Pod, is)))
        return;
    if (was) touch_services(arg, was);
    if (is) touch_services(arg, is);
}

// The pod may have ended, and another one may get its address.
static void on_set_aside_pod(void *arg, const record_t *was, const record_t *is) {
    controller_touch_namespace(arg, SERVICES, is->namespace_);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    const char *keys[INDEX_KEYS_MAX];
    const record_t *r = is ? is : was;
    if (is_managed(r) && index_by_service_name(r->object, keys)) controller_touch(arg, keys[0]);
}

static const char *zone_of(const record_t *node) {
    return node ? or_empty(object_label(node->object, "topology.kubernetes.io/zone")) : "";
}

static const char *find_zone(void *arg, const char *node) {
    const char *zone = zone_of(informer_get(controller_cache(arg, NODES), "", node));
    return *zone ? zone : NULL;
}

static zone_share_t share_of(const record_t *node) {
    return node ? zone_share_of(RECORD_AS(Core__Node, node)) : (zone_share_t){0};
}

// A new node has no pods yet, but it changes the shares of the zones.
static void on_node(void *arg, const record_t *was, const record_t *is) {
    bool has_moved = was && is && !streq(zone_of(was), zone_of(is));
    zone_share_t before = share_of(was), now = share_of(is);
    if (!has_moved && !before.name == !now.name && before.cpu_milli == now.cpu_milli) return;
    records_t services = informer_all(controller_cache(arg, SERVICES));
    for (size_t i = 0; i < services.len; i++)
        if (has_moved || zone_hints_are_wanted(RECORD_AS(Core__Service, services.at[i])))
            controller_touch_record(arg, services.at[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, SERVICES);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe_to_set_aside(controller_cache(c, PODS), on_set_aside_pod, c);
    controller_touch_each(c, ENDPOINTS);
    informer_subscribe(controller_cache(c, SLICES), on_slice, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
}

static void perform(controller_t *c, const endpoints_action_t *a) {
    bool is_slice = a->object->descriptor == &discovery__endpoint_slice__descriptor;
    const kind_t *kind = is_slice ? &endpointslice_kind : &endpoints_kind;
    const Meta__ObjectMeta *meta = object_meta_read(a->object);
    switch (a->verb) {
    case ENDPOINTS_CREATE: controller_create(c, kind, a->object); break;
    case ENDPOINTS_UPDATE: controller_update(c, kind, NULL, a->object); break;
    case ENDPOINTS_DELETE:
        controller_delete(c, kind, meta->namespace_, meta->name,
                          &(api_delete_options_t){.uid = meta->uid});
        break;
    }
}

void endpoints_perform(controller_t *c, const endpoints_plan_t *plan) {
    for (size_t i = 0; i < plan->actions_len; i++) perform(c, &plan->actions[i]);
}

void endpoints_on_outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                          const api_failure_t *failure) {
    if (failure && w->verb == WRITE_UPDATE &&
        (failure->err == ERR_TOO_LARGE || failure->err == ERR_INVALID))
        controller_delete_target(c, w);
}

static void on_verdict(void *arg, const char *key) { controller_touch(arg, key); }

static void report_loss(void *arg, const char *key, const share_limit_t *limit) {
    const record_t *service = informer_get_key(controller_cache(arg, SERVICES), key);
    if (!service) return;
    controller_event(arg, &service_kind, service->object, EVENT_WARNING, SHARE_EVENT_REASON,
                     "this Service gets no endpoints: namespace %s exceeds its share of the "
                     "cluster's %llu %s; delete or shrink some of its services",
                     service->namespace_, (unsigned long long)limit->max, limit->what);
}

static void sync_shares(controller_t *c) {
    enum { REST_MS = 200 };
    endpoints_shares_t *shares = controller_state(c);
    endpoints_shares_divide(shares, on_verdict, c);
    if (endpoints_shares_report(shares, actor_now_ms(controller_actor(c)), report_loss, c))
        controller_touch_after(c, SHARES, SHARE_REPORT_AGAIN_MS);
    controller_rest(c, REST_MS);
}

// Returns false if the service's namespace exceeds its share, and the service loses.
static bool take_share(controller_t *c, const char *key, const endpoints_view_t *view) {
    endpoints_shares_t *shares = controller_state(c);
    if (endpoints_shares_set(shares, key, view)) controller_touch(c, SHARES);
    if (endpoints_shares_must_divide(shares)) endpoints_shares_divide(shares, on_verdict, c);
    return endpoints_shares_serves(shares, key);
}

static void sync(controller_t *c, const char *key) {
    if (streq(key, SHARES)) return sync_shares(c);
    arena_t *arena = controller_arena(c);
    const char *slash = strchr(key, '/');
    assert(slash);
    endpoints_view_t view = {.namespace_ = arena_strndup(arena, key, (size_t)(slash - key)),
                             .name = arena_strdup(arena, slash + 1),
                             .zone = find_zone,
                             .zone_arg = c};
    const record_t *service = informer_get_key(controller_cache(c, SERVICES), key);
    const record_t *endpoints = informer_get_key(controller_cache(c, ENDPOINTS), key);
    if (service) view.service = RECORD_AS(Core__Service, service);
    if (service && zone_hints_are_wanted(view.service)) {
        records_t nodes = informer_all(controller_cache(c, NODES));
        view.zones = zone_shares_of(arena, records_objects(arena, nodes), nodes.len);
    }
    // People may write Endpoints without a Service, and these must stay.
    if (endpoints && (service || endpoints_are_managed(endpoints->object)))
        view.endpoints = RECORD_AS(Core__Endpoints, endpoints);
    records_t pods = controller_by(c, PODS, index_by_namespace, view.namespace_);
    const Core__Pod **list = ARENA_ARRAY(arena, const Core__Pod *, pods.len + 1);
    for (size_t i = 0; service && i < pods.len; i++)
        list[view.pods_len++] = RECORD_AS(Core__Pod, pods.at[i]);
    view.pods = list;
    records_t slices = controller_by(c, SLICES, index_by_service_name, key);
    const Discovery__EndpointSlice **managed =
        ARENA_ARRAY(arena, const Discovery__EndpointSlice *, slices.len + 1);
    for (size_t i = 0; i < slices.len; i++)
        if (is_managed(slices.at[i]))
            managed[view.slices_len++] = RECORD_AS(Discovery__EndpointSlice, slices.at[i]);
    view.slices = managed;
    if (!take_share(c, key, &view)) view.pods_len = 0;
    endpoints_plan_t plan;
    endpoints_plan(&view, arena, &plan);
    endpoints_perform(c, &plan);
}

// Other pods may get the addresses that the Service has had.
static void close_service(controller_t *c, const char *key) {
    const record_t *endpoints = informer_get_key(controller_cache(c, ENDPOINTS), key);
    if (endpoints && endpoints_are_managed(endpoints->object) &&
        RECORD_AS(Core__Endpoints, endpoints)->n_subsets)
        controller_patch(c, &endpoints_kind, endpoints->namespace_, endpoints->name, NULL,
                         "{\"subsets\":null}", 0);
    records_t slices = controller_by(c, SLICES, index_by_service_name, key);
    for (size_t i = 0; i < slices.len; i++) {
        const record_t *slice = slices.at[i];
        if (is_managed(slice) && RECORD_AS(Discovery__EndpointSlice, slice)->n_endpoints)
            controller_patch(c, &endpointslice_kind, slice->namespace_, slice->name, NULL,
                             "{\"endpoints\":[]}", 0);
    }
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    const record_t *service = informer_get_key(controller_cache(c, SERVICES), w->key);
    bool is_slice = w->kind == controller_kind(c, SLICES);
    endpoints_on_outcome(c, w, obj, failure);
    // Collisions and conflicts are part of the work: the next sync sees what stands there.
    if (!service || !failure || failure->is_unknown || failure->err == ERR_CONFLICT ||
        failure->err == ERR_EXISTS || failure->err == ERR_NOT_FOUND)
        return;
    const kind_t *kind = controller_kind(c, SERVICES);
    const char *reason = is_slice                  ? "FailedToUpdateEndpointSlices"
                         : w->verb == WRITE_CREATE ? "FailedToCreateEndpoint"
                                                   : "FailedToUpdateEndpoint";
    const char *what = is_slice                  ? "Error updating Endpoint Slices for Service"
                       : w->verb == WRITE_CREATE ? "Failed to create endpoint for service"
                                                 : "Failed to update endpoint";
    controller_event(c, kind, service->object, EVENT_WARNING, reason, "%s %s: %s", what, w->key,
                     failure->why);
}

static void stop(controller_t *c) { endpoints_shares_done(controller_state(c)); }

const controller_def_t endpoints_controller = {
    .name = "endpoint-slice-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .state_size = sizeof(endpoints_shares_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .close = close_service,
    .outcome = outcome,
    .stop = stop,
};
