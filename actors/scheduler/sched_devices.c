// sched_devices - chooses the node for a pod that needs devices.
//
// Whether devices fit is a costly question, so it is asked last, and for the best nodes first.
// Taking devices never makes room, so a class remembers each refusal until the caller reports
// another change.
#include "actors/scheduler/sched_state.h"
#include "runtime/base/str_list.h"

enum { CANDIDATES_MAX = 64 }; // nodes with devices that are compared

void sched_set_devices(sched_t *s, const sched_devices_t *devices) { s->devices = *devices; }

void sched_devices_changed(sched_t *s) {
    s->devices_changed++;
    s->room++;
}

bool sched_has_resource(const sched_t *s, const char *name) {
    return str_list_has((const char *const *)s->resource_names, s->resources_len, name);
}

size_t sched_resources_len(const sched_t *s) { return s->resources_len; }

void sched_find_served(sched_t *s) {
    bool is_changed = false;
    for (size_t i = RES_FIRST_OTHER; i < s->resources_len; i++) {
        bool is_served = s->devices.serves(s->devices.arg, s->resource_names[i]);
        is_changed |= is_served != s->is_served[i];
        s->is_served[i] = is_served;
    }
    for (uint32_t slot = 0; is_changed && slot < s->slots_len; slot++)
        if (s->nodes[slot].exists) sched_read_allocatable(s, slot);
    sched_devices_changed(s);
}

// ---- refusals -----------------------------------------------------------------------------------
void sched_refusals_done(sched_refusals_t *refusals) {
    size_t at = 0;
    uint64_t slot;
    void *why;
    while (imap_next(&refusals->by_slot, &at, &slot, &why)) free(why);
    imap_done(&refusals->by_slot);
    free(refusals->of_pod);
    *refusals = (sched_refusals_t){0};
}

// The pods of a class fit on the same nodes, so any that has no devices yet can stand for it.
static const sched_pod_t *waiting_pod(const sched_t *s, const sched_class_t *c) {
    if (c->pending_len) return c->pending.at[c->pending_first];
    for (size_t i = 0; i < s->nominated.len; i++)
        if (s->nominated.at[i]->class_ == c) return s->nominated.at[i];
    return NULL;
}

sched_verdict_t sched_devices_try(const sched_t *s, const sched_class_t *c, uint32_t slot) {
    sched_refusals_t *known = c->refusals;
    const sched_pod_t *pod = waiting_pod(s, c);
    if (!s->devices.try_node || !pod)
        return (sched_verdict_t){SCHED_NOT_HERE, "cannot allocate all claims"};
    uint64_t as_of = s->devices_changed + s->nodes_changed;
    if (known->as_of != as_of) sched_refusals_done(known);
    known->as_of = as_of;
    if (known->of_pod) return (sched_verdict_t){SCHED_NOWHERE, known->of_pod};
    const char *why = imap_get(&known->by_slot, slot + UINT64_C(1));
    if (why) return (sched_verdict_t){SCHED_NOT_HERE, why};
    sched_verdict_t verdict = s->devices.try_node(s->devices.arg, pod->key, s->nodes[slot].node);
    if (verdict.kind == SCHED_NOWHERE) verdict.why = known->of_pod = str_dup(verdict.why);
    if (verdict.kind == SCHED_NOT_HERE) {
        verdict.why = str_dup(verdict.why);
        imap_put(&known->by_slot, slot + UINT64_C(1), (void *)verdict.why);
    }
    return verdict;
}

// ---- the best node ------------------------------------------------------------------------------
typedef struct {
    int32_t key;
    uint32_t slot;
} ranked_node_t;

static int best_first(const void *x, const void *y) {
    const ranked_node_t *a = x, *b = y;
    if (a->key != b->key) return a->key > b->key ? -1 : 1;
    return a->slot < b->slot ? -1 : 1;
}

static size_t rank_nodes(const sched_t *s, const sched_class_t *c, ranked_node_t *ret_nodes) {
    size_t len = 0;
    for (uint32_t slot = 0; slot < s->slots_len; slot++) {
        int32_t key = c->shape->keys[slot];
        if (key < 0 || (c->pair_no && c->pair_no[slot])) continue;
        key += sched_pairs_worth(c, slot) - sched_own_pods_cost(c, slot);
        ret_nodes[len++] = (ranked_node_t){key, slot};
    }
    qsort(ret_nodes, len, sizeof *ret_nodes, best_first);
    return len;
}

// More than one node is tried for two reasons: another may serve an earlier alternative, and a
// selector that fails on one of them stops the pod, as in Kubernetes.
uint32_t sched_devices_best(sched_t *s, const sched_class_t *c) {
    ranked_node_t *nodes = mem_new((s->slots_len + 1) * sizeof *nodes);
    size_t len = rank_nodes(s, c, nodes), fitting = 0;
    uint32_t best = UINT32_MAX;
    int best_rank = INT32_MAX;
    s->devices_are_late = false;
    for (size_t i = 0; i < len && fitting < CANDIDATES_MAX && !s->devices_are_late; i++) {
        sched_verdict_t verdict = sched_devices_try(s, c, nodes[i].slot);
        s->devices_are_late = verdict.kind == SCHED_LATER;
        if (verdict.kind == SCHED_NOWHERE) {
            best = UINT32_MAX;
            break;
        }
        if (verdict.kind != SCHED_FITS) continue;
        fitting++;
        if (verdict.rank >= best_rank) continue;
        best = nodes[i].slot;
        best_rank = verdict.rank;
    }
    free(nodes);
    return best;
}
