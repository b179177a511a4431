// kubelet_volumes - deletes the folders of deleted volumes that the built-in provisioner made here.
//
//     PersistentVolume is being deleted ─► host/NODE removes DATA/volumes/NAME ─► its finalizer
//     goes
//
// The folder stays unless the reclaim policy is Delete. Nothing happens while a claim is bound.
//
// Volumes are followed from the first pod on that uses a claim: most nodes of a simulation never
// need to. One folder is removed at a time; what is left after a restart is found in the API.
#include "actors/kubelet/agent/kubelet_state.h"
#include "actors/kubelet/plan/pod_config.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include <unistd.h>

typedef struct {
    informer_t *volumes; // NULL: no pod has used a claim yet
    char *removing;      // the volume whose folder is being removed; NULL: none
    bool volumes_dirty;
} kubelet_volumes_t;

// ---- which volume is next -----------------------------------------------------------------------
static bool has_finalizer(const record_t *r) {
    const Meta__ObjectMeta *meta = object_meta_read(r->object);
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (streq(meta->finalizers[i], LOCAL_PATH)) return true;
    return false;
}

static bool is_to_be_removed(actor_t *me, const record_t *r) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, r);
    const char *folder = local_volume_folder(&self->args, volume, actor_arena(me));
    bool is_bound = volume->status && streq(or_empty(volume->status->phase), "Bound");
    return node && folder && !is_bound && object_meta_read(r->object)->deletiontimestamp &&
           has_finalizer(r) && volume_nodes(volume) &&
           node_is_selected(volume_nodes(volume), RECORD_AS(Core__Node, node));
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    kubelet_volumes_t *k = module_state(arg, MODULE_VOLUMES);
    ((kubelet_t *)actor_state(arg))->volumes_changed = true;
    k->volumes_dirty |= !is || object_meta_read(is->object)->deletiontimestamp;
}

static void follow(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (k->volumes) return;
    k->volumes = informers_add(&self->informers,
                               &(informer_spec_t){.kind = &persistentvolume_kind,
                                                  .tag = kubelet_informer_tag(MODULE_VOLUMES)});
    informer_subscribe(k->volumes, on_volume, me);
    informer_start(k->volumes, me);
}

static void start(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const char *folder = arena_printf(actor_arena(me), "%s/" VOLUMES_FOLDER, self->args.data_dir);
    if (!self->args.simulated && access(folder, F_OK) == 0) follow(me);
}

void kubelet_volumes_of_pod(actor_t *me, const Core__Pod *pod) {
    kubelet_t *self = actor_state(me);
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        if (!pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i])) continue;
        follow(me);
        self->volumes_changed = true;
    }
}

static bool is_in_use(actor_t *me, const entry_t *e, const char *claim) {
    size_t at = 0;
    for (entry_t *other; (other = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = other == e || !other->record ? NULL : kubelet_running_pod(other);
        if (pod && pod->status && streq(or_empty(pod->status->phase), "Running") &&
            streq(other->record->namespace_, e->record->namespace_) &&
            pod_uses_claim(actor_arena(me), pod, claim))
            return true;
    }
    return false;
}

const char *kubelet_claims_in_use(actor_t *me, const entry_t *e) {
    const Core__Pod *pod = e->record ? kubelet_running_pod(e) : NULL;
    if (!pod || !pod->spec->securitycontext || !pod->spec->securitycontext->has_fsgroup) return "";
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *claim = pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i]);
        if (claim && is_in_use(me, e, claim))
            text_addf(&names, "%s%s/", names.len ? "" : "/", claim);
    }
    return text_str(&names);
}

informer_t *kubelet_volumes(actor_t *me) {
    return ((kubelet_volumes_t *)module_state(me, MODULE_VOLUMES))->volumes;
}

// ---- one after the other ------------------------------------------------------------------------
static void drop_finalizer(actor_t *me, const record_t *r) {
    const Meta__ObjectMeta *meta = object_meta_read(r->object);
    text_t json = {.arena = actor_arena(me)};
    json_addf(&json, "{'metadata':{'finalizers':[");
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], LOCAL_PATH)) json_addf(&json, ",'%s'", meta->finalizers[i]);
    text_add(&json, "]}}");
    api_patch(me, &persistentvolume_kind, NULL, r->name, NULL, API__PATCH__TYPE__MERGE,
              text_str(&json), r->revision, module_tag(MODULE_VOLUMES, 0));
}

static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    if (!k->volumes_dirty || k->removing) return;
    k->volumes_dirty = false;
    records_t all = informer_all(k->volumes);
    for (size_t i = 0; i < all.len && !k->removing; i++) {
        if (!is_to_be_removed(me, all.at[i])) continue;
        const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, all.at[i]);
        k->removing = str_dup(all.at[i]->name);
        if (!streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete")) {
            drop_finalizer(me, all.at[i]);
            return;
        }
        const char *path = local_volume_folder(&self->args, volume, actor_arena(me));
        Node__HostRemove remove = {.base.descriptor = &node__host_remove__descriptor,
                                   .n_paths = 1,
                                   .paths = &path};
        actor_ask(me, self->host_address, &remove.base, KUBELET_VOLUME_TIMEOUT_MS,
                  module_tag(MODULE_VOLUMES, 0));
    }
}

static void next(actor_t *me) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    free(k->removing);
    k->removing = NULL;
    k->volumes_dirty = true;
}

static void on_folder_removed(actor_t *me, const message_t *msg, const void *body) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    const record_t *r = k->removing ? informer_get(k->volumes, "", k->removing) : NULL;
    if (!r) {
        next(me);
        return;
    }
    drop_finalizer(me, r);
}

static void on_patched(actor_t *me, const message_t *msg, const void *body) { next(me); }
static void on_timer(actor_t *me, uint64_t id) { next(me); }

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    if (failure->err == ERR_NOT_FOUND) {
        next(me);
        return;
    }
    log_debug(actor_address(me), "volume folder: %s",
              api_failure(actor_arena(me), failure->body).why);
    actor_timer(me, module_tag(MODULE_VOLUMES, 0), KUBELET_RETRY_MS);
}

static void stop(actor_t *me) {
    kubelet_volumes_t *k = module_state(me, MODULE_VOLUMES);
    free(k->removing);
}

const module_t kubelet_volumes_module = {.state_size = sizeof(kubelet_volumes_t),
                                         .start = start,
                                         .stop = stop,
                                         .settle = settle,
                                         .on_timer = on_timer,
                                         .replies = {{&node__host_remove_reply__descriptor,
                                                      on_folder_removed},
                                                     {&api__reply__descriptor, on_patched}},
                                         .on_failure = on_failure};
