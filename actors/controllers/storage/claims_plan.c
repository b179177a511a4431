#include "actors/controllers/storage/claims_plan.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

#define PROTECTION "kubernetes.io/pvc-protection"
#define IN_TREE    "kubernetes.io/"

static claim_plan_t say(bool is_warning, const char *reason, const char *text) {
    return (claim_plan_t){.is_warning = is_warning, .reason = reason, .text = text};
}

static const char *phase_of(const Core__PersistentVolumeClaim *claim) {
    return claim->status ? or_empty(claim->status->phase) : "";
}

static claim_plan_t with_phase(const claim_view_t *v, const char *phase, claim_plan_t plan) {
    if (streq(phase_of(v->claim), phase)) return plan;
    plan.step = CLAIM_STEP_SET_STATUS;
    plan.phase = phase;
    return plan;
}

// ---- bound claims -------------------------------------------------------------------------------
// A request that the node could not meet may be lowered again, down to above the present size.
static bool needs_other_size(const claim_view_t *v) {
    quantity_t asked = claim_size(v->claim), present = claim_present_size(v->claim);
    int order = quantity_cmp(volume_size(v->named), asked);
    if (order < 0) return volume_local_folder(v->named) != NULL;
    return order > 0 && volume_is_sized(v->named) && present.nano > 0 &&
           quantity_cmp(present, asked) < 0;
}

// A copy that takes over has the size of its file, until it has mounted the file system.
static bool has_grown_copies(arena_t *arena, const Core__PersistentVolume *volume) {
    verdict_t verdict;
    return verdict_of(arena, volume, &verdict) && verdict.primary.state == COPY_SERVING &&
           verdict.primary.bytes >= quantity_value(volume_size(volume));
}

static claim_plan_t plan_bound(arena_t *arena, const claim_view_t *v) {
    if (!v->named)
        return with_phase(v, "Lost",
                          streq(phase_of(v->claim), "Lost")
                              ? (claim_plan_t){0}
                              : say(true, "ClaimLost",
                                    "Bound claim has lost its PersistentVolume. Data on the volume "
                                    "is lost!"));
    const Core__ObjectReference *ref = v->named->spec ? v->named->spec->claimref : NULL;
    if (!ref) return (claim_plan_t){.step = CLAIM_STEP_RESERVE, .volume = v->named};
    if (!volume_is_for(v->named, v->claim))
        return with_phase(v, "Lost",
                          streq(phase_of(v->claim), "Lost")
                              ? (claim_plan_t){0}
                              : say(true, "ClaimMisbound",
                                    "Two claims are bound to the same volume, this one is bound "
                                    "incorrectly"));
    if (is_empty(ref->uid)) return (claim_plan_t){.step = CLAIM_STEP_RESERVE, .volume = v->named};
    quantity_t size = volume_size(v->named);
    if (needs_other_size(v)) return (claim_plan_t){.step = CLAIM_STEP_GROW, .volume = v->named};
    // The size of a volume that others made grow is written by those who did, such as its node.
    bool has_size = (volume_local_folder(v->named) && !volume_is_sized(v->named)) ||
                    has_grown_copies(arena, v->named);
    bool is_known = quantity_cmp(claim_present_size(v->claim), size) == 0 ||
                    (claim_present_size(v->claim).nano > 0 && !has_size);
    if (streq(phase_of(v->claim), "Bound") && is_known && volume_csi(v->named) &&
        quantity_cmp(size, claim_size(v->claim)) < 0)
        return say(false, "ExternalExpanding",
                   "waiting for an external controller to expand this PVC");
    if (streq(phase_of(v->claim), "Bound") && is_known)
        return v->is_first_use ? (claim_plan_t){.step = CLAIM_STEP_MARK_USED, .volume = v->named}
                               : (claim_plan_t){0};
    return (claim_plan_t){.step = CLAIM_STEP_SET_STATUS, .phase = "Bound", .volume = v->named};
}

// ---- claims without a volume --------------------------------------------------------------------
static claim_plan_t take(const claim_view_t *v, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *ref = volume->spec ? volume->spec->claimref : NULL;
    bool is_reserved = ref && !is_empty(ref->uid) && volume_is_for(volume, v->claim);
    return (claim_plan_t){.step = is_reserved ? CLAIM_STEP_NAME : CLAIM_STEP_RESERVE,
                          .volume = volume};
}

static claim_plan_t plan_named(arena_t *arena, const claim_view_t *v) {
    const Core__PersistentVolume *volume = v->named;
    const char *name = v->claim->spec->volumename;
    if (!volume) return with_phase(v, "Pending", (claim_plan_t){0});
    if (volume->spec && volume->spec->claimref) {
        if (volume_is_for(volume, v->claim)) return take(v, volume);
        return with_phase(
            v, "Pending",
            say(true, "FailedBinding",
                arena_printf(arena, "volume \"%s\" already bound to a different claim.", name)));
    }
    const char *why = object_meta_read(&volume->base)->deletiontimestamp
                          ? "the volume is marked for deletion"
                          : volume_mismatch(volume, v->claim);
    if (!why) return take(v, volume);
    return with_phase(v, "Pending",
                      say(true, "VolumeMismatch",
                          arena_printf(arena, "Cannot bind to requested volume \"%s\": %s", name,
                                       why)));
}

static bool waits_for_pod(const claim_view_t *v) {
    return v->class && streq(or_empty(v->class->volumebindingmode), "WaitForFirstConsumer") &&
           !v->node;
}

static claim_plan_t plan_made(arena_t *arena, const claim_view_t *v) {
    const char *class = claim_class(v->claim);
    if (is_empty(class))
        return say(false, "FailedBinding",
                   "no persistent volumes available for this claim and no storage class is set");
    if (!v->class)
        return say(true, "ProvisioningFailed",
                   arena_printf(arena, "storageclass.storage.k8s.io \"%s\" not found", class));
    const char *provisioner = or_empty(v->class->provisioner);
    if (class_is_local(v->class) && (v->claim->spec->datasource || v->claim->spec->datasourceref))
        return say(true, "ProvisioningFailed",
                   arena_printf(arena,
                                "%s cannot fill a volume from a dataSource; create the claim "
                                "without one, and copy the files",
                                provisioner));
    if (class_is_replicated(v->class) && v->class->n_parameters)
        return say(true, "ProvisioningFailed",
                   arena_printf(arena, "%s has no parameter \"%s\"; create the class without it",
                                provisioner, or_empty(v->class->parameters[0]->key)));
    if (class_is_local(v->class))
        return v->node ? (claim_plan_t){.step = CLAIM_STEP_MAKE}
                       : say(true, "ProvisioningFailed", "no node is ready for a new volume");
    if (has_prefix(provisioner, IN_TREE))
        return say(true, "ProvisioningFailed",
                   arena_printf(arena, "no volume plugin matched name: %s", provisioner));
    claim_plan_t plan = say(
        false, "ExternalProvisioning",
        arena_printf(arena,
                     "Waiting for a volume to be created either by the external provisioner '%s' "
                     "or manually by the system administrator. If volume creation is delayed, "
                     "please verify that the provisioner is running and correctly registered.",
                     provisioner));
    const char *asked =
        object_annotation(&v->claim->base, "volume.kubernetes.io/storage-provisioner");
    if (!asked || !streq(asked, provisioner)) {
        plan.step = CLAIM_STEP_ASK;
        plan.provisioner = provisioner;
    }
    return plan;
}

static const Core__PersistentVolume *find_made(const claim_view_t *v) {
    for (size_t i = 0; i < v->volumes_len; i++)
        if (volume_is_for(v->volumes[i], v->claim) && !is_empty(v->volumes[i]->spec->claimref->uid))
            return v->volumes[i];
    return NULL;
}

// Data that wait on a node go only into a new volume. A reservation by the user comes first, unless
// a command has just brought the data.
static const Core__PersistentVolume *find_volume(arena_t *arena, const claim_view_t *v,
                                                 bool waits) {
    if (object_annotation(&v->claim->base, ANNOTATION_NEEDS_NEW)) return find_made(v);
    const bool has_data = v->node && v->class && class_is_local(v->class) &&
                          node_awaits_claim(arena, v->node, v->claim);
    return volume_for(arena, v->claim, v->volumes, v->volumes_len, v->node, waits || has_data);
}

static claim_plan_t plan_unbound(arena_t *arena, const claim_view_t *v) {
    if (!is_empty(v->claim->spec->volumename)) return plan_named(arena, v);
    if (!claim_class(v->claim) && v->default_class)
        return (claim_plan_t){.step = CLAIM_STEP_SET_CLASS, .class = v->default_class};
    bool waits = waits_for_pod(v);
    const Core__PersistentVolume *volume = find_volume(arena, v, waits);
    if (volume) return take(v, volume);
    bool is_static = v->class && streq(or_empty(v->class->provisioner), NO_PROVISIONER);
    if (is_static && object_annotation(&v->claim->base, ANNOTATION_SELECTED_NODE))
        return (claim_plan_t){.step = CLAIM_STEP_UNSELECT};
    if (v->lacks_nodes)
        return with_phase(v, "Pending",
                          say(true, "ProvisioningFailed",
                              "a replicated volume needs two nodes with the kernel module drbd and "
                              "the package drbd-utils; `troupectl get nodes --show-labels` shows "
                              "what each one lacks, in " LABEL_DRBD));
    if (!waits) return with_phase(v, "Pending", plan_made(arena, v));
    return with_phase(v, "Pending",
                      v->waiting_pod
                          ? say(false, "WaitForPodScheduled",
                                arena_printf(arena, "waiting for pod %s to be scheduled",
                                             v->waiting_pod))
                          : say(false, "WaitForFirstConsumer",
                                "waiting for first consumer to be created before binding"));
}

// ---- all ----------------------------------------------------------------------------------------
static bool is_protected(const Core__PersistentVolumeClaim *claim) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    return REPEATED_HAS(meta, finalizers, PROTECTION);
}

claim_plan_t claims_plan(arena_t *arena, const claim_view_t *view) {
    assert(view->claim);
    if (!view->claim->spec) return (claim_plan_t){0};
    if (object_meta_read(&view->claim->base)->deletiontimestamp) {
        bool may_go = is_protected(view->claim) && !view->is_used;
        return (claim_plan_t){.step = may_go ? CLAIM_STEP_UNPROTECT : CLAIM_STEP_NONE};
    }
    return claim_is_bound(view->claim) ? plan_bound(arena, view) : plan_unbound(arena, view);
}

const char *claims_plan_print(arena_t *arena, const claim_plan_t *plan) {
    static const char *const steps[] = {
        [CLAIM_STEP_NONE] = "nothing to do",     [CLAIM_STEP_SET_CLASS] = "set class",
        [CLAIM_STEP_RESERVE] = "reserve",        [CLAIM_STEP_NAME] = "name",
        [CLAIM_STEP_SET_STATUS] = "status",      [CLAIM_STEP_MAKE] = "make a volume",
        [CLAIM_STEP_ASK] = "ask provisioner",    [CLAIM_STEP_GROW] = "grow",
        [CLAIM_STEP_UNPROTECT] = "let go",       [CLAIM_STEP_UNSELECT] = "forget the node",
        [CLAIM_STEP_MARK_USED] = "mark as used",
    };
    const char *volume = plan->volume ? object_meta_read(&plan->volume->base)->name : NULL;
    text_t out = {.arena = arena};
    text_add(&out, steps[plan->step]);
    if (plan->phase) text_addf(&out, " %s", plan->phase);
    if (plan->class) text_addf(&out, " %s", plan->class);
    if (plan->provisioner) text_addf(&out, " %s", plan->provisioner);
    if (volume) text_addf(&out, " %s", volume);
    if (plan->reason) text_addf(&out, "; %s: %s", plan->reason, plan->text);
    return text_str(&out);
}
