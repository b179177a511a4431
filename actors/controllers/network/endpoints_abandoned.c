#include "actors/controllers/network/endpoints_abandoned.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"

bool service_is_abandoned(const Core__Service *service) {
    const Core__ServiceSpec *spec = service->spec;
    return !spec || !spec->n_selector || streq(or_empty(spec->type), "ExternalName") ||
           object_meta_read(&service->base)->deletiontimestamp;
}

static const char *key_of(arena_t *arena, const char *uid, const char *ip) {
    return arena_printf(arena, "%s %s", or_empty(uid), or_empty(ip));
}

static const char *key_of_endpoint(arena_t *arena, const Discovery__Endpoint *e) {
    return key_of(arena, e->targetref ? e->targetref->uid : "",
                  e->n_addresses ? *e->addresses : "");
}

bool endpoints_are_managed(const ProtobufCMessage *endpoints) {
    return streq(or_empty(object_label(endpoints, "endpoints.kubernetes.io/managed-by")),
                 "endpoint-controller");
}

static void add_addresses(arena_t *arena, Core__EndpointAddress *const *at, size_t len,
                          map_t *keys) {
    for (size_t i = 0; i < len; i++)
        if (at[i]->targetref && streq(or_empty(at[i]->targetref->kind), "Pod"))
            map_put(keys, key_of(arena, at[i]->targetref->uid, at[i]->ip), at[i]);
}

// The keys are those of the endpoints whose pod does not have that address.
static map_t find_lost(const endpoints_view_t *view, arena_t *arena) {
    const Core__Endpoints *old = view->endpoints;
    map_t lost = {.borrows_keys = true};
    for (size_t i = 0; old && endpoints_are_managed(&old->base) && i < old->n_subsets; i++) {
        const Core__EndpointSubset *s = old->subsets[i];
        add_addresses(arena, s->addresses, s->n_addresses, &lost);
        add_addresses(arena, s->notreadyaddresses, s->n_notreadyaddresses, &lost);
    }
    for (size_t i = 0; i < view->slices_len; i++)
        for (size_t k = 0; k < view->slices[i]->n_endpoints; k++) {
            const Discovery__Endpoint *e = view->slices[i]->endpoints[k];
            if (e->targetref) map_put(&lost, key_of_endpoint(arena, e), (void *)e);
        }
    for (size_t i = 0; map_len(&lost) && i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (!pod->status || pod_has_ended(pod)) continue;
        map_remove(&lost, key_of(arena, pod->metadata->uid, pod->status->podip));
        for (size_t k = 0; k < pod->status->n_podips; k++)
            map_remove(&lost, key_of(arena, pod->metadata->uid, pod->status->podips[k]->ip));
    }
    return lost;
}

// Returns true if it has removed any.
static bool remove_addresses(arena_t *arena, const map_t *lost, Core__EndpointAddress **at,
                             size_t *len) {
    const size_t before = *len;
    *len = 0;
    for (size_t i = 0; i < before; i++)
        if (!at[i]->targetref || !map_get(lost, key_of(arena, at[i]->targetref->uid, at[i]->ip)))
            at[(*len)++] = at[i];
    return *len < before;
}

// Returns NULL if the object has no lost address.
static Core__Endpoints *without_lost(arena_t *arena, const map_t *lost,
                                     const Core__Endpoints *was) {
    Core__Endpoints *e = (Core__Endpoints *)msg_dup(arena, &was->base);
    bool has_changed = false;
    e->n_subsets = 0;
    for (size_t i = 0; i < was->n_subsets; i++) {
        Core__EndpointSubset *s = e->subsets[i];
        has_changed |= remove_addresses(arena, lost, s->addresses, &s->n_addresses);
        has_changed |= remove_addresses(arena, lost, s->notreadyaddresses, &s->n_notreadyaddresses);
        if (s->n_addresses || s->n_notreadyaddresses) e->subsets[e->n_subsets++] = s;
    }
    return has_changed ? e : NULL;
}

static void plan_slice(arena_t *arena, const map_t *lost, const Discovery__EndpointSlice *was,
                       endpoints_plan_t *plan) {
    Discovery__EndpointSlice *slice = arena_dup(arena, was, sizeof *was);
    slice->endpoints = ARENA_ARRAY(arena, Discovery__Endpoint *, was->n_endpoints + 1);
    slice->n_endpoints = 0;
    for (size_t i = 0; i < was->n_endpoints; i++)
        if (!map_get(lost, key_of_endpoint(arena, was->endpoints[i])))
            slice->endpoints[slice->n_endpoints++] = was->endpoints[i];
    if (slice->n_endpoints == was->n_endpoints) return;
    plan->actions[plan->actions_len++] =
        (endpoints_action_t){.verb = slice->n_endpoints ? ENDPOINTS_UPDATE : ENDPOINTS_DELETE,
                             .object = &slice->base};
}

// Endpoints may have lost their label. The slices then tell which addresses are the controller's,
// so they change last.
void endpoints_plan_abandoned(const endpoints_view_t *view, arena_t *arena,
                              endpoints_plan_t *plan) {
    CLEANUP(map_done) map_t lost = find_lost(view, arena);
    if (!map_len(&lost)) return;
    const Core__Endpoints *e = view->endpoints ? without_lost(arena, &lost, view->endpoints) : NULL;
    if (e)
        plan->actions[plan->actions_len++] =
            (endpoints_action_t){.verb = ENDPOINTS_UPDATE, .object = &e->base};
    for (size_t i = 0; !e && i < view->slices_len; i++)
        plan_slice(arena, &lost, view->slices[i], plan);
}
