// gateways - the endpoints of Service default/kubernetes: the gateways whose Lease is renewed.
// There is one key, the name of the service.
#include "actors/controllers/rows.h"
#include "actors/shared/liveness/own_lease.h"
#include "actors/shared/network/api_address.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/base/str_list.h"
#include "runtime/format/ip.h"

#define SERVICE "kubernetes"

enum { LOOK_MS = 10 * 1000, GATEWAYS_MAX = 100 };

enum { LEASES, ENDPOINTS, SLICES };
static const follow_t follows[] = {
    [LEASES] = {"coordination.k8s.io", "v1", "Lease"},
    [ENDPOINTS] = {"", "v1", "Endpoints"},
    [SLICES] = {"discovery.k8s.io", "v1", "EndpointSlice"},
    {0},
};

static void on_lease(void *arg, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was;
    if (api_address_is_gateway_lease(r->object)) controller_touch(arg, SERVICE);
}

static void on_endpoints(void *arg, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was;
    if (streq(r->name, SERVICE) && streq(r->namespace_, "default")) controller_touch(arg, SERVICE);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, LEASES), on_lease, c);
    informer_subscribe(controller_cache(c, ENDPOINTS), on_endpoints, c);
    informer_subscribe(controller_cache(c, SLICES), on_endpoints, c);
}

typedef struct {
    const char *ips[GATEWAYS_MAX];
    size_t len;
    int32_t port; // of the first; a slice has one port, so gateways with another are left out
} gateways_t;

static bool is_alive(const record_t *lease, int64_t now_ms) {
    const Coordination__LeaseSpec *spec = RECORD_AS(Coordination__Lease, lease)->spec;
    if (!spec || is_empty(spec->holderidentity)) return false;
    return own_lease_is_on_demand(lease->object) ||
           microtime_wall_ms(spec->renewtime) + spec->leasedurationseconds * 1000ll > now_ms;
}

static gateways_t gateways_of(controller_t *c) {
    gateways_t found = {.port = 0};
    int64_t now_ms = actor_wall_ms(controller_actor(c));
    records_t all = informer_all(controller_cache(c, LEASES));
    for (size_t i = 0; i < all.len && found.len < GATEWAYS_MAX; i++) {
        const Coordination__LeaseSpec *spec = RECORD_AS(Coordination__Lease, all.at[i])->spec;
        if (!api_address_is_gateway_lease(all.at[i]->object) || !is_alive(all.at[i], now_ms))
            continue;
        const char *colon = strrchr(spec->holderidentity, ':');
        if (!colon) continue;
        const char *ip = object_annotation(all.at[i]->object, GATEWAY_BOUND_IP);
        if (is_empty(ip))
            ip = arena_strndup(controller_arena(c), spec->holderidentity,
                               (size_t)(colon - spec->holderidentity));
        // A gateway that serves this machine alone is no endpoint: Kubernetes refuses loopback.
        if (has_prefix(ip, "127.") || streq(ip, "::1")) continue;
        if (found.len && ip_is_v6(ip) != ip_is_v6(found.ips[0])) continue;
        int32_t port = (int32_t)strtol(colon + 1, NULL, 10);
        if (!found.len) found.port = port;
        if (port == found.port) found.ips[found.len++] = ip;
    }
    str_list_sort(found.ips, found.len);
    return found;
}

static Core__Endpoints *make_endpoints(arena_t *arena, const gateways_t *found) {
    Core__Endpoints *e = MSG_NEW(arena, Core__Endpoints, core__endpoints__descriptor);
    Core__EndpointSubset *subset =
        MSG_NEW(arena, Core__EndpointSubset, core__endpoint_subset__descriptor);
    Core__EndpointPort *port = MSG_NEW(arena, Core__EndpointPort, core__endpoint_port__descriptor);
    port->name = "https";
    port->has_port = true;
    port->port = found->port;
    port->protocol = "TCP";
    subset->ports = arena_dup(arena, &port, sizeof(void *));
    subset->n_ports = 1;
    subset->addresses = ARENA_ARRAY(arena, Core__EndpointAddress *, found->len);
    for (size_t i = 0; i < found->len; i++) {
        Core__EndpointAddress *address =
            MSG_NEW(arena, Core__EndpointAddress, core__endpoint_address__descriptor);
        address->ip = found->ips[i];
        subset->addresses[subset->n_addresses++] = address;
    }
    e->subsets = arena_dup(arena, &subset, sizeof(void *));
    e->n_subsets = 1;
    object_set_label(arena, &e->base, "endpointslice.kubernetes.io/skip-mirror", "true");
    return e;
}

static Discovery__EndpointSlice *make_slice(arena_t *arena, const gateways_t *found) {
    Discovery__EndpointSlice *s =
        MSG_NEW(arena, Discovery__EndpointSlice, discovery__endpoint_slice__descriptor);
    Discovery__EndpointPort *port =
        MSG_NEW(arena, Discovery__EndpointPort, discovery__endpoint_port__descriptor);
    port->name = "https";
    port->has_port = true;
    port->port = found->port;
    port->protocol = "TCP";
    s->addresstype = ip_family_name(ip_parse(found->ips[0]).family);
    s->ports = arena_dup(arena, &port, sizeof(void *));
    s->n_ports = 1;
    s->endpoints = ARENA_ARRAY(arena, Discovery__Endpoint *, found->len);
    for (size_t i = 0; i < found->len; i++) {
        Discovery__Endpoint *one =
            MSG_NEW(arena, Discovery__Endpoint, discovery__endpoint__descriptor);
        one->addresses = arena_dup(arena, &found->ips[i], sizeof(char *));
        one->n_addresses = 1;
        one->conditions = MSG_NEW(arena, Discovery__EndpointConditions,
                                  discovery__endpoint_conditions__descriptor);
        one->conditions->has_ready = one->conditions->ready = true;
        s->endpoints[s->n_endpoints++] = one;
    }
    object_set_label(arena, &s->base, "kubernetes.io/service-name", SERVICE);
    return s;
}

// Creates the object, or gives the one that is there the content of `wanted`.
static void write_object(controller_t *c, size_t what, ProtobufCMessage *wanted, bool is_same) {
    arena_t *arena = controller_arena(c);
    const record_t *now = informer_get(controller_cache(c, what), "default", SERVICE);
    if (now && is_same) return;
    Meta__ObjectMeta *meta = object_meta(arena, wanted);
    meta->name = SERVICE;
    meta->namespace_ = "default";
    if (!now) {
        controller_create(c, controller_kind(c, what), wanted);
        return;
    }
    meta->resourceversion = object_meta_read(now->object)->resourceversion;
    controller_update(c, controller_kind(c, what), NULL, wanted);
}

static bool same_endpoints(const record_t *now, const Core__Endpoints *wanted) {
    const Core__Endpoints *e = now ? RECORD_AS(Core__Endpoints, now) : NULL;
    return e && e->n_subsets == 1 && msg_equal(&e->subsets[0]->base, &wanted->subsets[0]->base);
}

static bool same_slice(const record_t *now, const Discovery__EndpointSlice *wanted) {
    const Discovery__EndpointSlice *s = now ? RECORD_AS(Discovery__EndpointSlice, now) : NULL;
    if (!s || s->n_endpoints != wanted->n_endpoints || s->n_ports != 1) return false;
    bool is_same = msg_equal(&s->ports[0]->base, &wanted->ports[0]->base);
    for (size_t i = 0; i < s->n_endpoints; i++)
        is_same &= s->endpoints[i]->n_addresses == 1 &&
                   streq(s->endpoints[i]->addresses[0], wanted->endpoints[i]->addresses[0]);
    return is_same;
}

// Without any gateway the endpoints stay: an old address is as good as none.
static void sync(controller_t *c, const char *key) {
    gateways_t found = gateways_of(c);
    if (!found.len) return;
    controller_touch_after(c, key, LOOK_MS);
    Core__Endpoints *endpoints = make_endpoints(controller_arena(c), &found);
    Discovery__EndpointSlice *slice = make_slice(controller_arena(c), &found);
    const record_t *old_endpoints =
        informer_get(controller_cache(c, ENDPOINTS), "default", SERVICE);
    const record_t *old_slice = informer_get(controller_cache(c, SLICES), "default", SERVICE);
    write_object(c, ENDPOINTS, &endpoints->base, same_endpoints(old_endpoints, endpoints));
    write_object(c, SLICES, &slice->base, same_slice(old_slice, slice));
}

const controller_def_t gateways_controller = {
    .name = "gateways-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
