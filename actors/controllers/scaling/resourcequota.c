// resourcequota - counts what the objects of a namespace use, for the status of its ResourceQuotas.
// A key is "ns/name" of a quota.
//
// The API server adds what a new object uses to the status in the transaction that creates it. This
// controller counts anew when objects change or go.
#include "actors/controllers/common/in_namespace.h"
#include "actors/controllers/rows.h"
#include "actors/controllers/scaling/resourcequota_plan.h"
#include "runtime/api/helpers/pod_sizes.h"

enum { QUOTAS, PODS, SERVICES, CLAIMS, DEVICE_CLAIMS, DEVICE_CLASSES };
static const follow_t follows[] = {
    [QUOTAS] = {"", "v1", "ResourceQuota", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    [SERVICES] = {"", "v1", "Service"},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim"},
    [DEVICE_CLAIMS] = {"resource.k8s.io", "v1", "ResourceClaim"},
    [DEVICE_CLASSES] = {"resource.k8s.io", "v1", "DeviceClass"},
    {0},
};

// The caches of two kinds are not equally new. A quota may have been charged for an object that the
// other cache does not have yet: the count waits for it, a few times.
enum { BEHIND_WAIT_MS = 50, BEHIND_WAITS_MAX = 6 };
typedef struct {
    unsigned waits;
} quota_memory_t;

// ---- what touches a quota -----------------------------------------------------------------------
// Only these changes of a pod change what it uses.
static bool uses_the_same(const kind_t *kind, const record_t *was, const record_t *is) {
    if (!was || !is || !streq(was->uid, is->uid)) return false;
    if (kind->type == &core__pod__descriptor)
        return pod_has_ended(RECORD_AS(Core__Pod, was)) ==
                   pod_has_ended(RECORD_AS(Core__Pod, is)) &&
               !pod_is_resized(RECORD_AS(Core__Pod, was), RECORD_AS(Core__Pod, is));
    return kind->type != &core__service__descriptor &&
           kind->type != &core__persistent_volume_claim__descriptor;
}

static void on_change(void *arg, const kind_t *kind, const record_t *was, const record_t *is) {
    const char *ns = (is ? is : was)->namespace_;
    if (is_empty(ns) || uses_the_same(kind, was, is)) return;
    records_t quotas = controller_by(arg, QUOTAS, index_by_namespace, ns);
    for (size_t i = 0; i < quotas.len; i++)
        if (usage_is_limited(RECORD_AS(Core__ResourceQuota, quotas.at[i]), kind))
            controller_touch_record(arg, quotas.at[i]);
}

// A class decides which extended resource its devices count for.
static void on_class(void *arg, const record_t *was, const record_t *is) {
    records_t quotas = informer_all(controller_cache(arg, QUOTAS));
    for (size_t i = 0; i < quotas.len; i++) controller_touch_record(arg, quotas.at[i]);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, DEVICE_CLASSES), on_class, c);
    controller_touch_each(c, QUOTAS);
    controller_follow_all(c, on_change, c);
}

// ---- sync ---------------------------------------------------------------------------------------
static bool limits_kind(const Core__ResourceQuotaSpec *spec, const kind_t *kind) {
    for (size_t i = 0; i < spec->n_hard; i++)
        if (usage_has_resource(kind, or_empty(spec->hard[i]->key))) return true;
    return false;
}

// False: a cache is behind the quota.
static bool add_kinds(controller_t *c, const record_t *quota, quota_view_t *view) {
    arena_t *arena = controller_arena(c);
    const kind_t *kind;
    size_t max = 0;
    bool is_behind = false;
    while (scheme_at(controller_scheme(c), max)) max++;
    quota_objects_t *kinds = ARENA_ARRAY(arena, quota_objects_t, max + 1);
    for (size_t i = 0; (kind = scheme_at(controller_scheme(c), i)); i++) {
        if (kind->stored_as || !kind->namespaced || !limits_kind(view->quota->spec, kind)) continue;
        informer_t *informer = controller_informer_of(c, kind);
        if (!informer) continue;
        is_behind |= informer_revision(informer) < quota->revision;
        records_t objects = kind->type == &core__pod__descriptor
                                ? controller_by(c, PODS, index_by_namespace, quota->namespace_)
                                : controller_in_namespace(c, kind, quota->namespace_);
        kinds[view->kinds_len++] = (quota_objects_t){kind, objects};
    }
    view->kinds = kinds;
    return !is_behind;
}

static const ProtobufCMessage *find(void *arg, const kind_t *k, const char *ns, const char *name) {
    const record_t *r = informer_get(controller_informer_of(arg, k), ns, name);
    return r ? r->object : NULL;
}

// Counting a namespace of many pods each time that one of them changes would take all the time.
enum { OBJECTS_PER_REST_MS = 500 };

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, QUOTAS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    quota_memory_t *m = controller_memory(c, key);
    quota_view_t view = {.quota = RECORD_AS(Core__ResourceQuota, r),
                         .now_wall_ms = actor_wall_ms(controller_actor(c)),
                         .find = find,
                         .find_arg = c};
    if (!view.quota->spec) return;
    if (!add_kinds(c, r, &view) && m->waits++ < BEHIND_WAITS_MAX) {
        controller_touch_after(c, key, BEHIND_WAIT_MS);
        return;
    }
    m->waits = 0;
    size_t counted = 0;
    for (size_t i = 0; i < view.kinds_len; i++) counted += view.kinds[i].objects.len;
    controller_rest(c, (int64_t)(counted / OBJECTS_PER_REST_MS));
    Core__ResourceQuotaStatus *status = resourcequota_plan(&view, controller_arena(c));
    if (status) controller_write_status(c, QUOTAS, &view.quota->base, &status->base);
}

const controller_def_t resourcequota_controller = {
    .name = "resourcequota-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(quota_memory_t),
    .start = start,
    .sync = sync,
};
