#include "actors/scheduler/static_claims.h"
#include "runtime/api/kinds.h"
#include "runtime/base/vec.h"

typedef struct {
    const Core__PersistentVolumeClaim *claim;
    const Core__PersistentVolume *volume;
} static_match_t;
typedef VEC(static_match_t) static_matches_t;

static bool is_static(const Core__PersistentVolumeClaim *claim, const volume_source_t *source) {
    if (!claim || !claim->spec || !is_empty(claim->spec->volumename)) return false;
    const char *name = claim_class(claim);
    const Storage__StorageClass *class = is_empty(name) ? NULL : source->class(source->arg, name);
    return class && streq(or_empty(class->provisioner), NO_PROVISIONER);
}

static static_claim_t with_volumes(arena_t *arena, const Core__PersistentVolumeClaim *claim,
                                   const volume_source_t *source) {
    size_t len = 0;
    const Core__PersistentVolume *const *all =
        source->volumes(source->arg, claim_class(claim), &len);
    const Core__PersistentVolume *reserved = volume_for(arena, claim, all, len, NULL, true);
    static_claim_t ret = {.claim = claim,
                          .volumes = ARENA_ARRAY(arena, const Core__PersistentVolume *, len + 1)};
    if (reserved) ret.volumes[ret.volumes_len++] = reserved;
    for (size_t i = 0; !reserved && i < len; i++)
        if (volume_for(arena, claim, &all[i], 1, NULL, false))
            ret.volumes[ret.volumes_len++] = all[i];
    return ret;
}

static_claims_t static_claims_of(arena_t *arena, const Core__Pod *pod,
                                 const volume_source_t *source) {
    const char *ns = or_empty(object_meta_read(&pod->base)->namespace_);
    static_claims_t ret = {.at = ARENA_ARRAY(arena, static_claim_t, pod->spec->n_volumes + 1)};
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(arena, pod, pod->spec->volumes[i]);
        const Core__PersistentVolumeClaim *claim =
            name ? source->claim(source->arg, ns, name) : NULL;
        if (is_static(claim, source)) ret.at[ret.len++] = with_volumes(arena, claim, source);
    }
    return ret;
}

static bool is_taken(const static_matches_t *matches, const Core__PersistentVolume *volume) {
    for (size_t i = 0; i < matches->len; i++)
        if (matches->at[i].volume == volume) return true;
    return false;
}

// Takes the smallest volume, as the controller that binds the claim does.
static bool take_volume(static_matches_t *matches, const static_claim_t *wanted,
                        const Core__Node *node) {
    for (size_t i = 0; i < matches->len; i++)
        if (matches->at[i].claim == wanted->claim) return true;
    const Core__PersistentVolume *best = NULL;
    for (size_t i = 0; i < wanted->volumes_len; i++) {
        const Core__PersistentVolume *volume = wanted->volumes[i];
        if (!node_is_selected(volume_nodes(volume), node) || is_taken(matches, volume)) continue;
        if (!best || quantity_cmp(volume_size(volume), volume_size(best)) < 0) best = volume;
    }
    if (best) vec_push(matches, ((static_match_t){.claim = wanted->claim, .volume = best}));
    return best != NULL;
}

bool static_claims_fit(const static_claims_t *pods, size_t len, const Core__Node *node) {
    static_matches_t matches = {0};
    bool fits = true;
    for (size_t p = 0; p < len; p++) {
        fits = true;
        for (size_t i = 0; i < pods[p].len; i++)
            fits &= take_volume(&matches, &pods[p].at[i], node);
    }
    vec_done(&matches);
    return fits;
}
