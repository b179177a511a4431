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
    const char *folder = volume_local_folder(volume);
    bool is_bound = volume->status && streq(or_empty(volume->status->phase), "Bound");
    return node && folder && !is_bound && !strchr(folder, '/') && path_stays_below(folder) &&
           object_meta_read(r->object)->deletiontimestamp && has_finalizer(r) &&
           volume_nodes(volume) &&
           node_is_selected(volume_nodes(volume), RECORD_AS(Core__Node, node));
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    kubelet_t *self = actor_state(arg);
    self->volumes_dirty |= !is || object_meta_read(is->object)->deletiontimestamp;
}

static void follow(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->volumes || self->args.simulated) return;
    self->volumes =
        informers_add(&self->informers,
                      &(informer_spec_t){.kind = &persistentvolume_kind, .tag = K_TAG_VOLUMES});
    informer_subscribe(self->volumes, on_volume, me);
    informer_start(self->volumes, me);
}

void kubelet_volumes_start(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const char *folder = arena_printf(actor_arena(me), "%s/" VOLUMES_FOLDER, self->args.data_dir);
    if (!self->args.simulated && access(folder, F_OK) == 0) follow(me);
}

void kubelet_volumes_of_pod(actor_t *me, const Core__Pod *pod) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++)
        if (pod_claim_name(actor_arena(me), pod, pod->spec->volumes[i])) follow(me);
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
              text_str(&json), r->revision, K_TAG_VOLUME);
}

void kubelet_volumes_sync(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (!self->volumes_dirty || self->removing) return;
    self->volumes_dirty = false;
    records_t all = informer_all(self->volumes);
    for (size_t i = 0; i < all.len && !self->removing; i++) {
        if (!is_to_be_removed(me, all.at[i])) continue;
        const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, all.at[i]);
        self->removing = str_dup(all.at[i]->name);
        if (!streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Delete")) {
            drop_finalizer(me, all.at[i]);
            return;
        }
        const char *path = arena_printf(actor_arena(me), "%s/" VOLUMES_FOLDER "/%s",
                                        self->args.data_dir, volume_local_folder(volume));
        Node__HostRemove remove = {.base.descriptor = &node__host_remove__descriptor,
                                   .n_paths = 1,
                                   .paths = &path};
        actor_ask(me, arena_printf(actor_arena(me), "host/%s", actor_name(me)), &remove.base,
                  KUBELET_VOLUME_TIMEOUT_MS, K_TAG_VOLUME);
    }
}

static void next(actor_t *me) {
    kubelet_t *self = actor_state(me);
    free(self->removing);
    self->removing = NULL;
    self->volumes_dirty = true;
}

void kubelet_on_folder_removed(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const record_t *r = self->removing ? informer_get(self->volumes, "", self->removing) : NULL;
    if (!r) {
        next(me);
        return;
    }
    drop_finalizer(me, r);
}

bool kubelet_volume_answered(actor_t *me, uint64_t tag, const api_failure_t *failure) {
    if (tag != K_TAG_VOLUME) return false;
    if (failure && failure->err != ERR_NOT_FOUND) {
        log_debug(actor_address(me), "volume folder: %s", failure->why);
        actor_timer(me, K_TAG_VOLUME, KUBELET_RETRY_MS);
    } else {
        next(me);
    }
    return true;
}

bool kubelet_volume_timer(actor_t *me, uint64_t tag) {
    if (tag == K_TAG_VOLUME) next(me);
    return tag == K_TAG_VOLUME;
}
