// verdicts - guards the verdicts of replicated volumes (actors/shared/volumes/verdict.h).
//
// An exported volume that is applied again has an old verdict, or none. It keeps the stored one, as
// an object keeps its status. After a restore, the only change that passes is the start of a doubt.
// The update that cordons a Node gets a warning about the copies there.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/base/budget.h"

enum { NAMED_CLAIMS_MAX = 10 };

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
        return d->r->who.node ? "it has no replication state" : NULL;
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

typedef struct {
    text_t names;
    size_t len;
} warned_claims_t;

static void add_claim(warned_claims_t *claims, const Core__ObjectReference *claim) {
    if (claims->len++ < NAMED_CLAIMS_MAX)
        text_addf(&claims->names, "%s%s/%s", claims->names.len ? ", " : "",
                  or_empty(claim->namespace_), or_empty(claim->name));
}

static void warn_of_claims(deciding_t *d, const char *what, warned_claims_t *claims) {
    if (claims->len > NAMED_CLAIMS_MAX)
        text_addf(&claims->names, " and %zu more", claims->len - NAMED_CLAIMS_MAX);
    if (claims->len)
        warnings_add(&d->warnings, "node %s has %s: %s", d->r->name, what,
                     text_str(&claims->names));
}

static void warn_of_copies(void *arg) {
    deciding_t *d = arg;
    warned_claims_t only = {.names.arena = d->arena}, others = only;
    const found_t volumes = decide_list(d, &persistentvolume_kind, "");
    for (size_t i = 0; i < volumes.len; i++) {
        const Core__PersistentVolume *volume = (const void *)volumes.at[i];
        verdict_t v;
        if (!volume || !verdict_of(d->arena, volume, &v) || !verdict_copy_on(&v, d->r->name) ||
            !volume->spec->claimref)
            continue;
        const bool is_only =
            streq(v.primary.node, d->r->name)
                ? !v.is_whole
                : v.is_whole && (v.is_primary_away || v.primary.state == COPY_FAILED);
        add_claim(is_only ? &only : &others, volume->spec->claimref);
    }
    warn_of_claims(d, "the ONLY current copy of these claims, which stop while it is off", &only);
    warn_of_claims(d, "a copy of these claims, which cannot fail over while it is off", &others);
}

// No eviction asks for a copy whose pod runs elsewhere. The scan has its own budget, so that many
// volumes cannot prevent a cordon.
static void warn_of_cordon(deciding_t *d) {
    if (d->r->stored != &node_kind || d->change != CHANGE_UPDATE || d->r->who.node) return;
    const Core__NodeSpec *spec = ((const Core__Node *)d->obj)->spec;
    const Core__NodeSpec *old = ((const Core__Node *)d->old)->spec;
    if (!spec || !spec->unschedulable || (old && old->unschedulable)) return;
    const budget_t limits = {.bytes = BUDGET_OF_REQUEST.bytes / 2,
                             .steps = BUDGET_OF_REQUEST.steps / 2};
    why_t why;
    if (budget_run(limits, warn_of_copies, d, &why))
        warnings_add(&d->warnings, "node %s was not checked for replicated volumes: the check %s",
                     d->r->name, why.text);
}

bool verdicts_validate(deciding_t *d) {
    warn_of_cordon(d);
    const bool is_claim = d->r->stored == &persistentvolumeclaim_kind && d->change == CHANGE_UPDATE;
    const char *why = is_volume_write(d) ? volume_refusal(d) : is_claim ? claim_refusal(d) : NULL;
    return !why || plugin_forbid(d, why);
}
