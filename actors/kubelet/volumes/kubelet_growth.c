// kubelet_growth - enlarges the sized volumes that running pods use.
//
//     a volume's capacity changes ─► host/NODE grows its file system ─► the claim's status says so
//
// One volume at a time. After a start of the kubelet each one is done once, since both steps can be
// repeated without harm.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/json_writer.h"

enum { RETRY_MS = 30 * 1000 };

typedef struct {
    const record_t *volume; // as it was when it was last tried
    bool has_failed;
} growth_t;

typedef struct {
    VEC(growth_t) tried; // the last one is in progress while `is_busy`
    bool is_busy;
} kubelet_growth_t;

static const Core__PersistentVolume *volume_of(const growth_t *growth) {
    return RECORD_AS(Core__PersistentVolume, growth->volume);
}

// ---- which volume is next -----------------------------------------------------------------------
static bool is_outdated(actor_t *me, const growth_t *growth) {
    const record_t *is = informer_get(kubelet_volumes(me), "", growth->volume->name);
    return !is || is->revision != growth->volume->revision;
}

static bool is_mounted(actor_t *me, const Core__ObjectReference *claim) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const Core__Pod *pod = e->record ? RECORD_AS(Core__Pod, e->record) : NULL;
        if (pod && pod->spec && pod->status && streq(or_empty(pod->status->phase), "Running") &&
            streq(or_empty(pod->metadata->namespace_), or_empty(claim->namespace_)) &&
            pod_uses_claim(actor_arena(me), pod, or_empty(claim->name)))
            return true;
    }
    return false;
}

// While no pod runs, `troupe volume restore` may give the volume a smaller file.
static void forget(actor_t *me, bool also_failed) {
    kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    for (size_t i = k->tried.len - k->is_busy; i-- > 0;) {
        growth_t *growth = &k->tried.at[i];
        if (!(also_failed && growth->has_failed) && !is_outdated(me, growth) &&
            is_mounted(me, volume_of(growth)->spec->claimref))
            continue;
        record_unref((record_t **)&growth->volume);
        vec_remove(&k->tried, i);
    }
}

static bool is_due(actor_t *me, const record_t *r) {
    const kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    if (!volume_is_sized(volume) || volume_is_replicated(volume) || !volume->spec->claimref ||
        !volume->status || !streq(or_empty(volume->status->phase), "Bound"))
        return false;
    for (size_t i = 0; i < k->tried.len; i++)
        if (streq(k->tried.at[i].volume->name, r->name)) return false;
    return is_mounted(me, volume->spec->claimref);
}

static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    if (!self->volumes_changed || k->is_busy || !kubelet_volumes(me)) return;
    self->volumes_changed = false;
    forget(me, false);
    records_t all = informer_all(kubelet_volumes(me));
    for (size_t i = 0; i < all.len && !k->is_busy; i++) {
        if (!is_due(me, all.at[i])) continue;
        const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, all.at[i]);
        Node__HostStep step = {.base.descriptor = &node__host_step__descriptor,
                               .kind = NODE__HOST_STEP__KIND__GROW,
                               .path = or_empty(
                                   local_volume_folder(&self->args, volume, actor_arena(me))),
                               .size_limit = quantity_value(volume_size(volume))};
        Node__HostPrepare request = {.base.descriptor = &node__host_prepare__descriptor,
                                     .n_steps = 1,
                                     .steps = &(Node__HostStep *){&step}};
        vec_push(&k->tried, ((growth_t){record_ref(all.at[i])}));
        k->is_busy = true;
        actor_ask(me, self->host_address, &request.base, KUBELET_VOLUME_TIMEOUT_MS,
                  module_tag(MODULE_GROWTH, 0));
    }
}

// ---- outcomes -----------------------------------------------------------------------------------
static growth_t *in_progress(actor_t *me) {
    kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    return &k->tried.at[k->tried.len - 1];
}

static void on_grown(actor_t *me, const message_t *msg, const void *body) {
    const Core__PersistentVolumeSpec *spec = volume_of(in_progress(me))->spec;
    const Resource__Quantity *size = spec->n_capacity ? spec->capacity[0]->value : NULL;
    text_t json = {.arena = actor_arena(me)};
    const char *text = size ? or_empty(size->string) : "";
    json_addf(&json,
              "{'status':{'capacity':{'storage':'%s'},'allocatedResources':{'storage':'%s'}}}",
              text, text);
    api_patch(me, &persistentvolumeclaim_kind, spec->claimref->namespace_, spec->claimref->name,
              "status", API__PATCH__TYPE__MERGE, text_str(&json), 0, msg->tag);
}

static void on_reported(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    k->is_busy = false;
    self->volumes_changed = true;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Core__ObjectReference *ref = volume_of(in_progress(me))->spec->claimref;
    ProtobufCMessage *claim = msg_new(arena, persistentvolumeclaim_kind.type);
    Meta__ObjectMeta *meta = object_meta(arena, claim);
    meta->namespace_ = ref->namespace_;
    meta->name = ref->name;
    meta->uid = ref->uid;
    // After a reboot a pod's status says Running before its volume is mounted again.
    if (failure->err != ERR_NOT_FOUND)
        recorder_event(&self->recorder, me, &persistentvolumeclaim_kind, claim, NULL, EVENT_WARNING,
                       "VolumeResizeFailed", "%s", api_failure(arena, failure->body).why);
    in_progress(me)->has_failed = true;
    actor_timer(me, msg->tag, RETRY_MS);
    on_reported(me, msg, NULL);
}

static void on_timer(actor_t *me, uint64_t id) {
    forget(me, true);
    ((kubelet_t *)actor_state(me))->volumes_changed = true;
}

static void stop(actor_t *me) {
    kubelet_growth_t *k = module_state(me, MODULE_GROWTH);
    for (size_t i = 0; i < k->tried.len; i++) record_unref((record_t **)&k->tried.at[i].volume);
    vec_done(&k->tried);
}

const module_t kubelet_growth_module = {.state_size = sizeof(kubelet_growth_t),
                                        .stop = stop,
                                        .settle = settle,
                                        .on_timer = on_timer,
                                        .replies = {{&node__host_prepare_reply__descriptor,
                                                     on_grown},
                                                    {&api__reply__descriptor, on_reported}},
                                        .on_failure = on_failure};
