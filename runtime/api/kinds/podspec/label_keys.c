#include "runtime/api/kinds/podspec/label_keys.h"
#include "runtime/api/message/repeated.h"

typedef Meta__LabelSelectorRequirement label_requirement_t;

// `value` NULL: any.
static bool has_requirement(const Meta__LabelSelector *selector, const char *key, bool is_match,
                            const char *value) {
    for (size_t i = 0; selector && i < selector->n_matchexpressions; i++) {
        const label_requirement_t *r = selector->matchexpressions[i];
        if (streq(or_empty(r->key), key) && r->n_values == 1 &&
            streq(or_empty(r->operator_), is_match ? "In" : "NotIn") &&
            (!value || streq(r->values[0], value)))
            return true;
    }
    return false;
}

bool label_keys_is_merged(const Meta__LabelSelector *selector, const char *key, bool is_match) {
    return has_requirement(selector, key, is_match, NULL);
}

static void merge_keys(arena_t *arena, Meta__LabelSelector *selector, const char **keys, size_t len,
                       bool is_match, const ProtobufCMessage *pod) {
    for (size_t i = 0; selector && i < len; i++) {
        const char *value = object_label(pod, keys[i]);
        if (!value || has_requirement(selector, keys[i], is_match, value)) continue;
        label_requirement_t *r =
            MSG_NEW(arena, label_requirement_t, meta__label_selector_requirement__descriptor);
        r->key = keys[i];
        r->operator_ = is_match ? "In" : "NotIn";
        REPEATED_ADD(arena, r, values, value);
        REPEATED_ADD(arena, selector, matchexpressions, r);
    }
}

static void merge_term(arena_t *arena, Core__PodAffinityTerm *t, const ProtobufCMessage *pod) {
    if (!t) return;
    merge_keys(arena, t->labelselector, t->matchlabelkeys, t->n_matchlabelkeys, true, pod);
    merge_keys(arena, t->labelselector, t->mismatchlabelkeys, t->n_mismatchlabelkeys, false, pod);
}

// Affinity and anti-affinity have the same fields, but two types.
#define MERGE_TERMS(a)                                                                             \
    do {                                                                                           \
        for (size_t i = 0; (a) && i < (a)->n_requiredduringschedulingignoredduringexecution; i++)  \
            merge_term(arena, (a)->requiredduringschedulingignoredduringexecution[i], pod);        \
        for (size_t i = 0; (a) && i < (a)->n_preferredduringschedulingignoredduringexecution; i++) \
            merge_term(arena,                                                                      \
                       (a)->preferredduringschedulingignoredduringexecution[i]->podaffinityterm,   \
                       pod);                                                                       \
    } while (0)

void label_keys_merge(arena_t *arena, Core__PodSpec *spec, const ProtobufCMessage *pod) {
    if (spec->affinity) MERGE_TERMS(spec->affinity->podaffinity);
    if (spec->affinity) MERGE_TERMS(spec->affinity->podantiaffinity);
    for (size_t i = 0; i < spec->n_topologyspreadconstraints; i++) {
        Core__TopologySpreadConstraint *c = spec->topologyspreadconstraints[i];
        merge_keys(arena, c->labelselector, c->matchlabelkeys, c->n_matchlabelkeys, true, pod);
    }
}

void label_keys_keep(arena_t *arena, Core__PodSpec *spec, const Core__Pod *stored) {
    const Core__PodSpec *old = stored->spec;
    if (!old || (!spec->affinity && !spec->n_topologyspreadconstraints)) return;
    Core__PodSpec *merged = msg_dup(arena, &spec->base);
    label_keys_merge(arena, merged, &stored->base);
    if (old->affinity && merged->affinity &&
        msg_equal(&merged->affinity->base, &old->affinity->base))
        spec->affinity = merged->affinity;
    if (REPEATED_EQUAL(merged, old, topologyspreadconstraints))
        spec->topologyspreadconstraints = merged->topologyspreadconstraints;
}
