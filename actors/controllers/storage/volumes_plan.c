#include "actors/controllers/storage/volumes_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

#define PROTECTION "kubernetes.io/pv-protection"

static const char *phase_of(const Core__PersistentVolume *volume) {
    return volume->status ? or_empty(volume->status->phase) : "";
}

static volume_plan_t in_phase(const Core__PersistentVolume *volume, const char *phase) {
    if (streq(phase_of(volume), phase)) return (volume_plan_t){0};
    return (volume_plan_t){.step = VOLUME_STEP_SET_STATUS, .phase = phase, .message = ""};
}

static bool is_protected(const Core__PersistentVolume *volume) {
    const Meta__ObjectMeta *meta = object_meta_read(&volume->base);
    return REPEATED_HAS(meta, finalizers, PROTECTION);
}

// ---- the claim is gone --------------------------------------------------------------------------
static volume_plan_t plan_released(arena_t *arena, const Core__PersistentVolume *volume) {
    const char *policy = or_empty(volume->spec->persistentvolumereclaimpolicy);
    const char *phase = phase_of(volume), *name = or_empty(object_meta_read(&volume->base)->name);
    if (!streq(phase, "Released") && !streq(phase, "Failed")) return in_phase(volume, "Released");
    if (streq(policy, "Retain") || *policy == 0 || streq(phase, "Failed"))
        return (volume_plan_t){0};
    if (streq(policy, "Delete") && volume_local_folder(volume))
        return (volume_plan_t){.step = VOLUME_STEP_DELETE};
    // Its provisioner deletes it. That of a CSI driver also deletes volumes that a user has made.
    if (streq(policy, "Delete") &&
        (volume_csi(volume) || object_annotation(&volume->base, ANNOTATION_PROVISIONER)))
        return (volume_plan_t){0};
    bool deletes = streq(policy, "Delete");
    return (volume_plan_t){
        .step = VOLUME_STEP_SET_STATUS,
        .phase = "Failed",
        .reason = deletes ? "VolumeFailedDelete" : "VolumeFailedRecycle",
        .message = deletes ? arena_printf(arena,
                                          "error getting deleter volume plugin for volume \"%s\": "
                                          "no volume plugin matched",
                                          name)
                           : "No recycler plugin found for the volume!"};
}

// ---- all ----------------------------------------------------------------------------------------
volume_plan_t volumes_plan(arena_t *arena, const volume_view_t *view) {
    const Core__PersistentVolume *volume = view->volume;
    assert(volume);
    if (!volume->spec) return (volume_plan_t){0};
    const Core__ObjectReference *ref = volume->spec->claimref;
    if (object_meta_read(&volume->base)->deletiontimestamp && is_protected(volume) &&
        !streq(phase_of(volume), "Bound"))
        return (volume_plan_t){.step = VOLUME_STEP_UNPROTECT};
    if (!ref || is_empty(ref->uid)) return in_phase(volume, "Available");
    bool is_same = view->claim && volume_is_for(volume, view->claim);
    if (!is_same) return plan_released(arena, volume);
    const char *named = view->claim->spec ? or_empty(view->claim->spec->volumename) : "";
    if (streq(named, or_empty(object_meta_read(&volume->base)->name)))
        return in_phase(volume, "Bound");
    if (!*named) return (volume_plan_t){0}; // the claim is about to name it
    // The claim has taken another volume.
    const char *policy = or_empty(volume->spec->persistentvolumereclaimpolicy);
    if (volume_local_folder(volume) && !streq(policy, "Retain"))
        return (volume_plan_t){.step = VOLUME_STEP_DELETE};
    if (object_annotation(&volume->base, ANNOTATION_PROVISIONER) && streq(policy, "Delete"))
        return plan_released(arena, volume);
    return (volume_plan_t){.step = VOLUME_STEP_FREE};
}

const char *volumes_plan_print(arena_t *arena, const volume_plan_t *plan) {
    static const char *const steps[] = {
        [VOLUME_STEP_NONE] = "nothing to do", [VOLUME_STEP_SET_STATUS] = "status",
        [VOLUME_STEP_FREE] = "free",          [VOLUME_STEP_DELETE] = "delete",
        [VOLUME_STEP_UNPROTECT] = "let go",
    };
    text_t out = {.arena = arena};
    text_add(&out, steps[plan->step]);
    if (plan->phase) text_addf(&out, " %s", plan->phase);
    if (!is_empty(plan->message)) text_addf(&out, ": %s", plan->message);
    return text_str(&out);
}
