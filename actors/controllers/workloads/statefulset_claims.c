#include "actors/controllers/workloads/statefulset_claims.h"
#include "actors/controllers/common/metadata_merge.h"
#include "actors/controllers/common/owned.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"
#include "runtime/format/json_writer.h"

static bool deletes(const char *policy) { return streq(or_empty(policy), "Delete"); }

// The uid of the owner that the policy wants is the set's, the pod's, or none's.
static const ProtobufCMessage *wanted_owner(const Apps__StatefulSet *set, const Core__Pod *pod,
                                            bool surplus) {
    const Apps__StatefulSetPersistentVolumeClaimRetentionPolicy *policy =
        set->spec->persistentvolumeclaimretentionpolicy;
    if (!policy) return NULL;
    if (surplus && deletes(policy->whenscaled)) return pod ? &pod->base : NULL;
    return deletes(policy->whendeleted) ? &set->base : NULL;
}

static const char *claim_name(arena_t *arena, const Apps__StatefulSet *set,
                              const Core__PersistentVolumeClaim *template, int64_t ordinal) {
    return arena_printf(arena, "%s-%s-%lld", or_empty(object_meta_read(&template->base)->name),
                        set->metadata->name, (long long)ordinal);
}

Core__PersistentVolumeClaim *claim_of_template(arena_t *arena, const Apps__StatefulSet *set,
                                               const Core__PersistentVolumeClaim *template,
                                               int64_t ordinal) {
    const Meta__ObjectMeta *from = object_meta_read(&template->base);
    const Meta__LabelSelector *selector = set->spec->selector;
    Core__PersistentVolumeClaim *claim =
        MSG_NEW(arena, Core__PersistentVolumeClaim, core__persistent_volume_claim__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &claim->base);
    meta->name = claim_name(arena, set, template, ordinal);
    meta->namespace_ = set->metadata->namespace_;
    meta->labels = from->labels;
    meta->n_labels = from->n_labels;
    meta->annotations = from->annotations;
    meta->n_annotations = from->n_annotations;
    meta->finalizers = from->finalizers;
    meta->n_finalizers = from->n_finalizers;
    if (selector)
        metadata_merge_labels(arena, &claim->base, selector->matchlabels, selector->n_matchlabels);
    if (wanted_owner(set, NULL, false)) {
        meta->n_ownerreferences = 1;
        meta->ownerreferences = ARENA_NEW(arena, Meta__OwnerReference *);
        meta->ownerreferences[0] =
            controller_reference(arena, "apps/v1", "StatefulSet", set->metadata);
    }
    claim->spec = template->spec;
    return claim;
}

static Core__Volume *volume_of(arena_t *arena, const char *name, const char *claim) {
    Core__Volume *volume = MSG_NEW(arena, Core__Volume, core__volume__descriptor);
    Core__VolumeSource *source =
        MSG_NEW(arena, Core__VolumeSource, core__volume_source__descriptor);
    source->persistentvolumeclaim =
        MSG_NEW(arena, Core__PersistentVolumeClaimVolumeSource,
                core__persistent_volume_claim_volume_source__descriptor);
    source->persistentvolumeclaim->claimname = claim;
    volume->name = name;
    volume->volumesource = source;
    return volume;
}

void claims_mount(arena_t *arena, const Apps__StatefulSet *set, int64_t ordinal,
                  Core__PodSpec *spec) {
    const Apps__StatefulSetSpec *of = set->spec;
    if (!of->n_volumeclaimtemplates) return;
    Core__Volume **all =
        ARENA_ARRAY(arena, Core__Volume *, of->n_volumeclaimtemplates + spec->n_volumes);
    size_t len = 0;
    for (size_t i = 0; i < of->n_volumeclaimtemplates; i++) {
        const Core__PersistentVolumeClaim *template = of->volumeclaimtemplates[i];
        all[len++] = volume_of(arena, or_empty(object_meta_read(&template->base)->name),
                               claim_name(arena, set, template, ordinal));
    }
    CLEANUP(map_done) map_t claimed = {.borrows_keys = true};
    for (size_t i = 0; i < len; i++) map_put(&claimed, all[i]->name, all[i]);
    for (size_t i = 0; i < spec->n_volumes; i++)
        if (!map_get(&claimed, or_empty(spec->volumes[i]->name))) all[len++] = spec->volumes[i];
    spec->volumes = all;
    spec->n_volumes = len;
}

bool claim_is_stale(const Core__PersistentVolumeClaim *claim, const char *pod_name,
                    const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    const char *uid = pod ? or_empty(object_meta_read(&pod->base)->uid) : "";
    if (meta->deletiontimestamp) return true;
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        if (streq(or_empty(meta->ownerreferences[i]->kind), "Pod") &&
            streq(or_empty(meta->ownerreferences[i]->name), pod_name) &&
            !streq(or_empty(meta->ownerreferences[i]->uid), uid))
            return true;
    return false;
}

const char *claim_owner_patch(arena_t *arena, const Apps__StatefulSet *set, const Core__Pod *pod,
                              const Core__PersistentVolumeClaim *claim, bool surplus) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base),
                           *pod_meta = object_meta_read(&pod->base);
    const ProtobufCMessage *wanted = wanted_owner(set, pod, surplus);
    const Meta__OwnerReference *owner = object_controller(&claim->base);
    if (owner && !streq(or_empty(owner->uid), set->metadata->uid) &&
        !streq(or_empty(owner->uid), pod_meta->uid))
        wanted = NULL;
    const char *uid = wanted ? or_empty(object_meta_read(wanted)->uid) : "";
    bool has_it = false, has_other = false;
    text_t json = {.arena = arena};
    json_addf(&json, "{'metadata':{'ownerReferences':[");
    for (size_t i = 0; i < meta->n_ownerreferences; i++) {
        const Meta__OwnerReference *ref = meta->ownerreferences[i];
        const char *of = or_empty(ref->uid);
        bool ours = streq(of, set->metadata->uid) || streq(of, pod_meta->uid);
        bool is_wanted = streq(of, uid) && ref->controller;
        has_it |= ours && is_wanted;
        has_other |= ours && !is_wanted;
        if (ours) continue;
        json_addf(&json, ",");
        json_write_msg(&ref->base, &json);
    }
    if (has_it == (wanted != NULL) && !has_other) return NULL;
    if (wanted) {
        bool is_set = wanted == &set->base;
        json_addf(&json, ",");
        json_write_msg(&controller_reference(arena, is_set ? "apps/v1" : "v1",
                                             is_set ? "StatefulSet" : "Pod",
                                             object_meta_read(wanted))
                            ->base,
                       &json);
    }
    text_add(&json, "]}}");
    return text_str(&json);
}
