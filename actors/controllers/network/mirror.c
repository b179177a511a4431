// mirror - repeats Endpoints that were written by hand as EndpointSlices, which is what proxies
// read. A key is the "ns/name" of a Service and its Endpoints.
#include "actors/controllers/network/endpoints.h"
#include "actors/controllers/network/mirror_plan.h"
#include "actors/controllers/rows.h"

enum { SERVICES, ENDPOINTS, SLICES };
static const follow_t follows[] = {
    [SERVICES] = {"", "v1", "Service"},
    [ENDPOINTS] = {"", "v1", "Endpoints"},
    [SLICES] = {"discovery.k8s.io", "v1", "EndpointSlice", {index_by_service_name}},
    {0},
};

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    const char *keys[INDEX_KEYS_MAX];
    const record_t *r = is ? is : was;
    if (mirror_made(r->object) && index_by_service_name(r->object, keys))
        controller_touch(arg, keys[0]);
}

static void start(controller_t *c) {
    controller_touch_each(c, SERVICES);
    controller_touch_each(c, ENDPOINTS);
    informer_subscribe(controller_cache(c, SLICES), on_slice, c);
}

static void sync(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const record_t *service = informer_get_key(controller_cache(c, SERVICES), key);
    const record_t *endpoints = informer_get_key(controller_cache(c, ENDPOINTS), key);
    records_t all = controller_by(c, SLICES, index_by_service_name, key);
    const Discovery__EndpointSlice **slices =
        ARENA_ARRAY(arena, const Discovery__EndpointSlice *, all.len + 1);
    mirror_view_t view = {.slices = slices};
    if (service) view.service = RECORD_AS(Core__Service, service);
    if (endpoints) view.endpoints = RECORD_AS(Core__Endpoints, endpoints);
    for (size_t i = 0; i < all.len; i++)
        if (mirror_made(all.at[i]->object))
            slices[view.slices_len++] = RECORD_AS(Discovery__EndpointSlice, all.at[i]);
    endpoints_plan_t plan;
    mirror_plan(&view, arena, &plan);
    endpoints_perform(c, &plan);
}

const controller_def_t mirror_controller = {
    .name = "endpoint-slice-mirroring-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = endpoints_on_outcome,
};
