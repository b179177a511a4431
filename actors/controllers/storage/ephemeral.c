// ephemeral - makes the claims of a pod's ephemeral volumes; they go with the pod. Keys: "NS/NAME".
#include "actors/controllers/common/owned.h"
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/volumes.h"

enum { PODS, CLAIMS };
static const follow_t follows[] = {
    [PODS] = {"", "v1", "Pod"},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim"},
    {0},
};

static bool has_ephemeral(const Core__Pod *pod) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++)
        if (pod->spec->volumes[i]->volumesource && pod->spec->volumes[i]->volumesource->ephemeral)
            return true;
    return false;
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (is && (!was || !streq(was->uid, is->uid)) && has_ephemeral(RECORD_AS(Core__Pod, is)))
        controller_touch_record(arg, is);
}

// A deleted claim is created again.
static void on_claim(void *arg, const record_t *was, const record_t *is) {
    const Meta__OwnerReference *owner = is ? NULL : object_controller(was->object);
    if (owner && owner_is(owner, "", "Pod"))
        controller_touch(arg, arena_printf(controller_arena(arg), "%s/%s", was->namespace_,
                                           or_empty(owner->name)));
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
}

static void make(controller_t *c, const record_t *pod, const char *name,
                 const Core__PersistentVolumeClaimTemplate *template) {
    arena_t *arena = controller_arena(c);
    const Meta__ObjectMeta *meta = object_meta_read(&template->base);
    Core__PersistentVolumeClaim *claim =
        MSG_NEW(arena, Core__PersistentVolumeClaim, core__persistent_volume_claim__descriptor);
    Meta__ObjectMeta *own = object_meta(arena, &claim->base);
    own->namespace_ = pod->namespace_;
    own->name = name;
    own->n_labels = meta->n_labels;
    own->labels = meta->labels;
    own->n_annotations = meta->n_annotations;
    own->annotations = meta->annotations;
    own->ownerreferences = ARENA_ARRAY(arena, Meta__OwnerReference *, 1);
    own->ownerreferences[own->n_ownerreferences++] =
        controller_reference(arena, "v1", "Pod", object_meta_read(pod->object));
    claim->spec = template->spec;
    controller_create(c, controller_kind(c, CLAIMS), &claim->base);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, PODS), key);
    if (!r || object_meta_read(r->object)->deletiontimestamp) return;
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const Core__VolumeSource *source = pod->spec->volumes[i]->volumesource;
        if (!source || !source->ephemeral || !source->ephemeral->volumeclaimtemplate) continue;
        const char *name = pod_claim_name(controller_arena(c), pod, pod->spec->volumes[i]);
        const record_t *claim = informer_get(controller_cache(c, CLAIMS), r->namespace_, name);
        if (!claim) {
            make(c, r, name, source->ephemeral->volumeclaimtemplate);
            continue;
        }
        const Meta__OwnerReference *owner = object_controller(claim->object);
        if (owner && streq(or_empty(owner->uid), r->uid)) continue;
        controller_retry(c); // the deletion of that claim does not touch this pod
        controller_event(c, controller_kind(c, PODS), r->object, EVENT_WARNING, "FailedBinding",
                         "ephemeral volume %s: PVC %s/%s was not created for pod %s/%s (pod is "
                         "not owner)",
                         or_empty(pod->spec->volumes[i]->name), r->namespace_, name, r->namespace_,
                         r->name);
    }
}

const controller_def_t ephemeral_controller = {
    .name = "ephemeral_volume",
    .follows = follows,
    .start = start,
    .sync = sync,
};
