// kubelet_vanished - protects the data of a pod that has left the API while it still runs.
//
// A restore does that to each pod that is newer than the backup, and brings back the pod that had
// its claims before. No controller orders the two, so the node does.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/number.h"

static const Core__Pod *last_known(const entry_t *e) {
    const Core__Pod *pod = e->gone && !e->is_static && e->own ? RECORD_AS(Core__Pod, e->own) : NULL;
    return pod && pod->spec ? pod : NULL;
}

// The pod is known only from its sandbox, which has a grace period if the pod has data.
static bool has_unknown_data(const Core__Pod *pod) {
    return !pod->spec->n_containers && pod->spec->has_terminationgraceperiodseconds;
}

int64_t kubelet_vanished_grace_s(const entry_t *e) {
    const Core__Pod *pod = last_known(e);
    if (!pod || e->was_forced || !(has_unknown_data(pod) || pod_has_lasting_data(pod)))
        return KUBELET_ORPHAN_GRACE_S;
    const Meta__ObjectMeta *meta = pod->metadata;
    int64_t grace_s = meta->has_deletiongraceperiodseconds ? meta->deletiongraceperiodseconds
                                                           : pod_grace_s(pod->spec);
    return grace_s > KUBELET_ORPHAN_GRACE_S ? grace_s : KUBELET_ORPHAN_GRACE_S;
}

// Returns the name of a claim, the path of a `hostPath`, or NULL.
static const char *data_of(arena_t *arena, const Core__Pod *pod, const Core__Volume *volume) {
    const Core__VolumeSource *source = volume->volumesource;
    return source && source->hostpath ? source->hostpath->path : pod_claim_name(arena, pod, volume);
}

static bool may_use_any(arena_t *arena, const Core__Pod *pod, const map_t *places) {
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *place = data_of(arena, pod, pod->spec->volumes[i]);
        if (place && map_get(places, place)) return true;
    }
    return false;
}

// Such a pod may use any data of its namespace. One whose mount hangs must not hold them for ever.
static bool may_still_run(const entry_t *e, int64_t now_ms) {
    enum { KILL_MS = 30 * 1000 };
    return !e->gone_since_ms ||
           now_ms - e->gone_since_ms - KILL_MS < number_duration_ms(kubelet_vanished_grace_s(e));
}

bool kubelet_waits_for_vanished(actor_t *me, const entry_t *e) {
    const kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    if (!e->record || e->is_static) return false;
    const Core__Pod *pod = RECORD_AS(Core__Pod, e->record);
    CLEANUP(map_done) map_t places = {.borrows_keys = true};
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const char *place = data_of(arena, pod, pod->spec->volumes[i]);
        if (place) map_put(&places, place, &places);
    }
    if (!map_len(&places)) return false;
    if (informer_is_listing(self->pods)) return true; // its end tells which pods have vanished
    size_t at = 0;
    for (const entry_t *other; (other = kubelet_next_entry(self, &at));) {
        const bool may_run = (other->spawned || other->was_set_aside) && !other->done;
        const Core__Pod *gone = may_run ? last_known(other) : NULL;
        if (gone && streq(other->own->namespace_, e->record->namespace_) &&
            (has_unknown_data(gone) ? may_still_run(other, actor_now_ms(me))
                                    : may_use_any(arena, gone, &places)))
            return true;
    }
    return false;
}
