#include "actors/kubelet/drivers/csi_growth.h"
#include "actors/kubelet/drivers/csi_requests.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"

#define STORAGE    "storage"
#define NODE_ERROR "NodeResizeError"

static const char *state_of(const Core__PersistentVolumeClaim *claim) {
    const Core__PersistentVolumeClaimStatus *s = claim->status;
    return or_empty(
        s ? str_entry_find(s->allocatedresourcestatuses, s->n_allocatedresourcestatuses, STORAGE)
          : NULL);
}

csi_growth_t csi_growth(const Core__PersistentVolumeClaim *claim,
                        const Core__PersistentVolume *volume) {
    const char *state = state_of(claim);
    if (!claim->spec || !claim->status || !volume_is_for(volume, claim)) return GROWTH_DONE;
    if (streq(state, "NodeResizePending") || streq(state, "NodeResizeInProgress"))
        return GROWTH_DUE;
    if (*state) return GROWTH_WAITS;
    if (quantity_cmp(claim_present_size(claim), volume_size(volume)) < 0)
        return claim->status->n_allocatedresources ? GROWTH_WAITS : GROWTH_DUE;
    bool is_shared = REPEATED_HAS(claim->spec, accessmodes, "ReadWriteMany");
    bool is_needless =
        object_annotation(&claim->base, "volume.kubernetes.io/node-expansion-not-required");
    return is_shared && !is_needless ? GROWTH_DUE_HERE : GROWTH_DONE;
}

const char *csi_growth_size(const Core__PersistentVolumeClaim *claim,
                            const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeClaimStatus *s = claim->status;
    const char *allocated =
        quantity_entry_find(s->allocatedresources, s->n_allocatedresources, STORAGE);
    if (allocated && *state_of(claim)) return allocated;
    return or_empty(quantity_entry_find(volume->spec->capacity, volume->spec->n_capacity, STORAGE));
}

// Changes a state that is there. NULL removes it.
static void set_state(Core__PersistentVolumeClaimStatus *s, const char *state) {
    size_t kept = 0;
    for (size_t i = 0; i < s->n_allocatedresourcestatuses; i++) {
        bool is_storage = streq(or_empty(s->allocatedresourcestatuses[i]->key), STORAGE);
        if (is_storage) s->allocatedresourcestatuses[i]->value = state;
        if (!is_storage || state)
            s->allocatedresourcestatuses[kept++] = s->allocatedresourcestatuses[i];
    }
    s->n_allocatedresourcestatuses = kept;
}

static Core__PersistentVolumeClaim *if_changed(Core__PersistentVolumeClaim *next,
                                               const Core__PersistentVolumeClaim *claim) {
    return msg_equal(&next->status->base, &claim->status->base) ? NULL : next;
}

Core__PersistentVolumeClaim *csi_growth_begun(arena_t *arena,
                                              const Core__PersistentVolumeClaim *claim) {
    Core__PersistentVolumeClaim *next = msg_dup(arena, &claim->base);
    set_state(next->status, "NodeResizeInProgress");
    return if_changed(next, claim);
}

Core__PersistentVolumeClaim *
csi_growth_ended(arena_t *arena, const Core__PersistentVolumeClaim *claim, const char *size) {
    static const char *const ended[] = {"Resizing", "FileSystemResizePending",
                                        "ControllerResizeError", NODE_ERROR, NULL};
    Core__PersistentVolumeClaim *next = msg_dup(arena, &claim->base);
    Core__PersistentVolumeClaimStatus *s = next->status;
    set_state(s, NULL);
    for (size_t i = 0; i < s->n_capacity; i++)
        if (streq(or_empty(s->capacity[i]->key), STORAGE) && s->capacity[i]->value)
            s->capacity[i]->value->string = size;
    size_t kept = 0;
    for (size_t i = 0; i < s->n_conditions; i++)
        if (!str_list_ended_has(ended, or_empty(s->conditions[i]->type)))
            s->conditions[kept++] = s->conditions[i];
    s->n_conditions = kept;
    return if_changed(next, claim);
}

Core__PersistentVolumeClaim *csi_growth_failed(arena_t *arena,
                                               const Core__PersistentVolumeClaim *claim, int code,
                                               const char *error, int64_t now_wall_ms) {
    enum { INVALID_ARGUMENT = 3, NOT_FOUND = 5, OUT_OF_RANGE = 11 };
    if (!csi_error_is_final(code) || !*state_of(claim)) return NULL;
    Core__PersistentVolumeClaim *next = msg_dup(arena, &claim->base);
    Core__PersistentVolumeClaimStatus *s = next->status;
    // The resizer takes up a request that the user has changed only after this state.
    const char *allocated =
        quantity_entry_find(s->allocatedresources, s->n_allocatedresources, STORAGE);
    quantity_t tried;
    bool is_outdated = allocated && !quantity_parse(allocated, &tried) &&
                       quantity_cmp(tried, claim_size(claim)) != 0;
    if (is_outdated || code == INVALID_ARGUMENT || code == NOT_FOUND || code == OUT_OF_RANGE)
        set_state(s, "NodeResizeInfeasible");
    Core__PersistentVolumeClaimCondition *c = CONDITION_OF(s, NODE_ERROR);
    if (!c) {
        c = msg_new(arena, &core__persistent_volume_claim_condition__descriptor);
        c->type = NODE_ERROR;
        c->status = "True";
        c->lasttransitiontime = time_new(arena, now_wall_ms);
        REPEATED_ADD(arena, s, conditions, c);
    }
    c->message = arena_printf(arena, "failed to expand pvc with %s", error);
    return if_changed(next, claim);
}
