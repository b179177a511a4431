// verdicts - guards the verdicts of replicated volumes (runtime/api/replicas/verdict.h).
//
// An exported volume that is applied again has an old verdict, or none. It keeps the stored one, as
// an object keeps its status. After a restore, the only change that passes is the start of a doubt.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/replicas/verdict.h"

static bool is_volume_write(const deciding_t *d) {
    return d->r->stored == &persistentvolume_kind && d->change != CHANGE_DELETE &&
           volume_is_replicated((const Core__PersistentVolume *)d->obj);
}

bool verdicts_mutate(deciding_t *d) {
    verdict_t old, next;
    if (!is_volume_write(d) || !d->old || d->r->who.node ||
        !verdict_of(d->arena, (const void *)d->old, &old) ||
        (verdict_of(d->arena, (const void *)d->obj, &next) && next.epoch > old.epoch))
        return true;
    object_set_annotation(d->arena, d->obj, ANNOTATION_VERDICT,
                          object_annotation(d->old, ANNOTATION_VERDICT));
    return true;
}

static const char *volume_refusal(const deciding_t *d) {
    const Core__PersistentVolume *volume = (const void *)d->obj;
    const char *text = or_empty(object_annotation(d->obj, ANNOTATION_VERDICT));
    verdict_t old, next;
    if (!d->old && !identity_is_role(&d->r->who, "controllers"))
        return "only a claim of the class " REPLICATED_CLASS " makes a replicated volume";
    if (!streq(volume_local_folder(volume), volume->metadata->name) ||
        strchr(volume->metadata->name, '.'))
        return "a replicated volume needs the name of its folder, without a dot";
    if (d->old && *text && streq(text, or_empty(object_annotation(d->old, ANNOTATION_VERDICT))))
        return NULL;
    if (!verdict_of(d->arena, volume, &next))
        return "its annotation " ANNOTATION_VERDICT " is not valid";
    if (!d->old || !verdict_of(d->arena, (const void *)d->old, &old))
        return d->r->who.node ? "it has no verdict" : NULL;
    return verdict_refusal(&old, &next, d->r->who.node, d->world->allocs_revision);
}

// The claim's validation permits this one change of its class, for `troupe volume move`.
static const char *claim_refusal(const deciding_t *d) {
    const Core__PersistentVolumeClaim *claim = (const void *)d->obj, *old = (const void *)d->old;
    if (!old || !old->spec || !claim->spec || !old->spec->storageclassname ||
        streq(old->spec->storageclassname, or_empty(claim->spec->storageclassname)))
        return NULL;
    const Core__PersistentVolume *volume =
        decide_find(d, &persistentvolume_kind, "", or_empty(old->spec->volumename));
    return volume && volume_is_replicated(volume) && volume_is_for(volume, old)
               ? NULL
               : "its class changes only by `troupe volume move --replicate`";
}

bool verdicts_validate(deciding_t *d) {
    const bool is_claim = d->r->stored == &persistentvolumeclaim_kind && d->change == CHANGE_UPDATE;
    const char *why = is_volume_write(d) ? volume_refusal(d) : is_claim ? claim_refusal(d) : NULL;
    return !why || plugin_forbid(d, why);
}
