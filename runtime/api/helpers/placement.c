#include "runtime/api/helpers/placement.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include "runtime/format/number.h"

// `value` NULL: the node has no such label.
static bool requirement_holds(const Core__NodeSelectorRequirement *r, const char *value) {
    const char *op = or_empty(r->operator_);
    if (streq(op, "In")) return value && REPEATED_HAS(r, values, value);
    if (streq(op, "NotIn")) return !value || !REPEATED_HAS(r, values, value);
    if (streq(op, "Exists")) return value != NULL;
    if (streq(op, "DoesNotExist")) return value == NULL;
    int64_t has, wanted;
    if (r->n_values != 1 || !number_parse(value, INT64_MIN, INT64_MAX, &has) ||
        !number_parse(r->values[0], INT64_MIN, INT64_MAX, &wanted))
        return false;
    if (streq(op, "Gt")) return has > wanted;
    return streq(op, "Lt") && has < wanted;
}

bool node_term_matches(const Core__NodeSelectorTerm *term, const Core__Node *node) {
    if (!term->n_matchexpressions && !term->n_matchfields) return false;
    for (size_t i = 0; i < term->n_matchexpressions; i++) {
        const Core__NodeSelectorRequirement *r = term->matchexpressions[i];
        if (!requirement_holds(r, object_label(&node->base, or_empty(r->key)))) return false;
    }
    for (size_t i = 0; i < term->n_matchfields; i++) {
        const Core__NodeSelectorRequirement *r = term->matchfields[i];
        const char *value =
            streq(or_empty(r->key), "metadata.name") ? object_meta_read(&node->base)->name : NULL;
        if (!requirement_holds(r, value)) return false;
    }
    return true;
}

bool pod_selects_node(const Core__PodSpec *spec, const Core__Node *node) {
    for (size_t i = 0; i < spec->n_nodeselector; i++) {
        const char *has = object_label(&node->base, or_empty(spec->nodeselector[i]->key));
        if (!has || !streq(has, or_empty(spec->nodeselector[i]->value))) return false;
    }
    const Core__NodeAffinity *affinity = spec->affinity ? spec->affinity->nodeaffinity : NULL;
    const Core__NodeSelector *required =
        affinity ? affinity->requiredduringschedulingignoredduringexecution : NULL;
    if (!required) return true;
    for (size_t i = 0; i < required->n_nodeselectorterms; i++)
        if (node_term_matches(required->nodeselectorterms[i], node)) return true;
    return false;
}

bool pod_tolerates(const Core__PodSpec *spec, const Core__Taint *taint) {
    for (size_t i = 0; i < spec->n_tolerations; i++) {
        const Core__Toleration *t = spec->tolerations[i];
        bool exists = streq(or_empty(t->operator_), "Exists");
        if (!is_empty(t->effect) && !streq(t->effect, or_empty(taint->effect))) continue;
        if (is_empty(t->key) ? !exists : !streq(t->key, or_empty(taint->key))) continue;
        if (exists || streq(or_empty(t->value), or_empty(taint->value))) return true;
    }
    return false;
}
