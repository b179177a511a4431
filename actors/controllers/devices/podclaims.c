// podclaims - generates the ResourceClaims of a pod from templates and names them in its status.
// It also reserves allocated claims for pods that got their node without a scheduler.
// Keys: "NS/NAME" of pods.
#include "actors/controllers/common/owned.h"
#include "actors/controllers/devices/devices_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/api/message/repeated.h"

enum { PODS, CLAIMS, TEMPLATES };
static const follow_t follows[] = {
    [PODS] = {"", "v1", "Pod"},
    [CLAIMS] = {"resource.k8s.io", "v1", "ResourceClaim", {index_by_controller_uid}},
    [TEMPLATES] = {"resource.k8s.io", "v1", "ResourceClaimTemplate"},
    {0},
};

typedef struct {
    map_t waiting; // keys of pods that wait for a template, or for the allocation of a claim
} podclaims_t;

// ---- what touches a pod -------------------------------------------------------------------------
static void on_pod(void *arg, const record_t *was, const record_t *is) {
    const Core__PodSpec *spec = RECORD_AS(Core__Pod, is ? is : was)->spec;
    if (spec && spec->n_resourceclaims) controller_touch_record(arg, is ? is : was);
}

static void touch_waiting(controller_t *c, const char *ns) {
    podclaims_t *self = controller_state(c);
    size_t at = 0;
    const char *key;
    while (map_next(&self->waiting, &at, &key, NULL))
        if (has_prefix(key, ns) && key[strlen(ns)] == '/') controller_touch(c, key);
}

static void on_template(void *arg, const record_t *was, const record_t *is) {
    if (is) touch_waiting(arg, is->namespace_);
}

// A generated claim that is deleted is generated again.
static void on_claim(void *arg, const record_t *was, const record_t *is) {
    const Meta__OwnerReference *owner = is ? NULL : object_controller(was->object);
    if (is && claim_status(RECORD_AS(Resource__ResourceClaim, is))->allocation)
        touch_waiting(arg, is->namespace_);
    if (owner && owner_is(owner, "", "Pod"))
        controller_touch(arg, arena_printf(controller_arena(arg), "%s/%s", was->namespace_,
                                           or_empty(owner->name)));
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
    informer_subscribe(controller_cache(c, TEMPLATES), on_template, c);
}

static void stop(controller_t *c) { map_done(&((podclaims_t *)controller_state(c))->waiting); }

// ---- sync ---------------------------------------------------------------------------------------
static void wait_for_change(controller_t *c, const record_t *pod) {
    map_put(&((podclaims_t *)controller_state(c))->waiting, pod->key, c);
}

static void create(controller_t *c, const record_t *pod, const Core__PodResourceClaim *item) {
    const record_t *template = informer_get(controller_cache(c, TEMPLATES), pod->namespace_,
                                            item->resourceclaimtemplatename);
    if (!template) {
        controller_event(c, &pod_kind, pod->object, EVENT_WARNING, "FailedResourceClaimCreation",
                         "PodResourceClaim %s: resource claim template \"%s\" not found",
                         item->name, item->resourceclaimtemplatename);
        wait_for_change(c, pod);
        return;
    }
    for (unsigned attempt = 0;; attempt++) {
        Resource__ResourceClaim *claim =
            claim_from_template(controller_arena(c), RECORD_AS(Core__Pod, pod), item,
                                RECORD_AS(Resource__ResourceClaimTemplate, template), attempt);
        if (informer_get(controller_cache(c, CLAIMS), pod->namespace_, claim->metadata->name))
            continue;
        controller_create(c, &resourceclaim_kind, &claim->base);
        return;
    }
}

// Returns the claim that was generated for this item, or NULL.
static const record_t *find_generated(controller_t *c, const record_t *pod, const char *item) {
    records_t own = controller_by(c, CLAIMS, index_by_controller_uid, pod->uid);
    for (size_t i = 0; i < own.len; i++)
        if (streq(own.at[i]->namespace_, pod->namespace_) &&
            streq(or_empty(object_annotation(own.at[i]->object, DEVICE_POD_CLAIM_NAME)), item))
            return own.at[i];
    return NULL;
}

static void set_name(arena_t *arena, Core__PodStatus *status, const char *item, const char *name) {
    Core__PodResourceClaimStatus *one = REPEATED_NAMED(status, resourceclaimstatuses, item);
    if (!one) {
        one = msg_new(arena, &core__pod_resource_claim_status__descriptor);
        one->name = item;
        REPEATED_ADD(arena, status, resourceclaimstatuses, one);
    }
    one->resourceclaimname = name;
}

static void reserve(controller_t *c, const record_t *pod, const Resource__ResourceClaim *claim) {
    const Resource__ResourceClaimStatus *status = claim ? claim_status(claim) : NULL;
    if (claim && claim_is_reserved_for(claim, pod->uid)) return;
    if (!claim || !status->allocation || status->n_reservedfor >= CLAIM_USERS_MAX ||
        object_meta_read(&claim->base)->deletiontimestamp) {
        wait_for_change(c, pod);
        return;
    }
    Resource__ResourceClaim *next = msg_dup(controller_arena(c), &claim->base);
    claim_reserve(controller_arena(c), next, RECORD_AS(Core__Pod, pod));
    controller_update(c, &resourceclaim_kind, "status", &next->base);
}

static void sync(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const record_t *r = informer_get_key(controller_cache(c, PODS), key);
    const Core__Pod *pod = r ? RECORD_AS(Core__Pod, r) : NULL;
    Core__PodStatus *status = NULL;
    map_remove(&((podclaims_t *)controller_state(c))->waiting, key);
    if (!pod || !pod->status || pod->metadata->deletiontimestamp || pod_has_ended(pod)) return;
    size_t used_before = arena->used;
    for (size_t i = 0; i < pod->spec->n_resourceclaims; i++) {
        if (owned_plan_is_full(arena, used_before)) {
            controller_touch(c, key);
            break;
        }
        const Core__PodResourceClaim *item = pod->spec->resourceclaims[i];
        const char *name = pod_device_claim_name(pod, item);
        if (name && !*name) continue;
        const record_t *found =
            name ? informer_get(controller_cache(c, CLAIMS), r->namespace_, name) : NULL;
        const Resource__ResourceClaim *claim =
            found ? RECORD_AS(Resource__ResourceClaim, found) : NULL;
        if (item->resourceclaimname || (claim && claim_is_owned_by(claim, pod))) {
            if (!is_empty(pod->spec->nodename)) reserve(c, r, claim);
        } else if ((found = find_generated(c, r, item->name))) {
            if (!status) status = msg_dup(arena, &pod->status->base);
            set_name(arena, status, item->name, found->name);
        } else {
            create(c, r, item);
        }
    }
    if (status) controller_write_status(c, PODS, r->object, &status->base);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    const record_t *pod = informer_get_key(controller_cache(c, PODS), w->key);
    if (w->verb != WRITE_CREATE || !pod) return;
    if (!failure)
        controller_touch(c, w->key);
    else if (failure->err != ERR_EXISTS)
        controller_event(c, &pod_kind, pod->object, EVENT_WARNING, "FailedResourceClaimCreation",
                         "create ResourceClaim %s: %s", w->name, failure->why);
}

const controller_def_t podclaims_controller = {
    .name = "resource_claim",
    .state_size = sizeof(podclaims_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
    .stop = stop,
};
