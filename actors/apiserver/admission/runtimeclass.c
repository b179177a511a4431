// runtimeclass - a new pod gets the overhead of its RuntimeClass, and goes to nodes that have it.
#include "actors/apiserver/admission/plugins.h"
#include "k8s/node_v1.pb-c.h"
#include "runtime/api/helpers/quantities.h"

// NULL: the pod names none, or one that does not exist.
static const Node__RuntimeClass *class_of(const deciding_t *d, const Core__PodSpec *spec) {
    return is_empty(spec->runtimeclassname)
               ? NULL
               : decide_find(d, &runtimeclass_kind, "", spec->runtimeclassname);
}

static bool same_overhead(arena_t *arena, const Core__PodSpec *spec, const Node__Overhead *o) {
    quantities_t a = quantities_read(arena, spec->overhead, spec->n_overhead);
    quantities_t b = quantities_read(arena, o->podfixed, o->n_podfixed);
    if (a.len != b.len) return false;
    for (size_t i = 0; i < a.len; i++)
        if (!streq(a.at[i].name, b.at[i].name) || quantity_cmp(a.at[i].q, b.at[i].q) != 0)
            return false;
    return true;
}

// False: refused. Both maps are sorted; so is the merged one.
static bool add_node_selector(deciding_t *d, Core__PodSpec *spec, const Node__Scheduling *s) {
    typedef Core__PodSpec__NodeSelectorEntry entry_t;
    entry_t **merged = ARENA_ARRAY(d->arena, entry_t *, spec->n_nodeselector + s->n_nodeselector);
    size_t len = 0, next = 0;
    for (size_t i = 0; i < s->n_nodeselector; i++) {
        const char *key = or_empty(s->nodeselector[i]->key);
        const char *value = or_empty(s->nodeselector[i]->value);
        while (next < spec->n_nodeselector &&
               strcmp(or_empty(spec->nodeselector[next]->key), key) < 0)
            merged[len++] = spec->nodeselector[next++];
        if (next < spec->n_nodeselector && streq(or_empty(spec->nodeselector[next]->key), key)) {
            const char *own = or_empty(spec->nodeselector[next]->value);
            if (streq(own, value)) continue;
            return plugin_forbid(
                d, arena_printf(d->arena,
                                "conflict: runtimeClass.scheduling.nodeSelector[%s] = %s; "
                                "pod.spec.nodeSelector[%s] = %s",
                                key, value, key, own));
        }
        entry_t *entry =
            MSG_NEW(d->arena, entry_t, core__pod_spec__node_selector_entry__descriptor);
        entry->key = arena_strdup(d->arena, key);
        entry->value = arena_strdup(d->arena, value);
        merged[len++] = entry;
    }
    while (next < spec->n_nodeselector) merged[len++] = spec->nodeselector[next++];
    spec->nodeselector = merged;
    spec->n_nodeselector = len;
    return true;
}

// Does `wide` tolerate all that `narrow` does?
static bool covers(const Core__Toleration *wide, const Core__Toleration *narrow) {
    bool exists = streq(or_empty(wide->operator_), "Exists");
    if (!streq(or_empty(wide->key), or_empty(narrow->key)) && !(is_empty(wide->key) && exists))
        return false;
    if (!is_empty(wide->effect) && !streq(wide->effect, or_empty(narrow->effect))) return false;
    if (wide->has_tolerationseconds &&
        !(narrow->has_tolerationseconds && narrow->tolerationseconds <= wide->tolerationseconds))
        return false;
    return exists || (!streq(or_empty(narrow->operator_), "Exists") &&
                      streq(or_empty(wide->value), or_empty(narrow->value)));
}

static void add_tolerations(deciding_t *d, Core__PodSpec *spec, const Node__Scheduling *s) {
    Core__Toleration **merged =
        ARENA_ARRAY(d->arena, Core__Toleration *, spec->n_tolerations + s->n_tolerations + 1);
    size_t len = spec->n_tolerations;
    if (len) memcpy(merged, spec->tolerations, len * sizeof *merged);
    for (size_t i = 0; i < s->n_tolerations; i++) {
        bool is_covered = false;
        for (size_t j = 0; j < spec->n_tolerations && !is_covered; j++)
            is_covered = covers(spec->tolerations[j], s->tolerations[i]);
        if (!is_covered) merged[len++] = msg_dup(d->arena, &s->tolerations[i]->base);
    }
    spec->tolerations = merged;
    spec->n_tolerations = len;
}

bool runtimeclass_mutate(deciding_t *d) {
    Core__PodSpec *spec = plugin_new_pod(d);
    if (!spec || is_empty(spec->runtimeclassname)) return true;
    const Node__RuntimeClass *class = class_of(d, spec);
    if (!class)
        return plugin_forbid(d,
                             arena_printf(d->arena, "pod rejected: RuntimeClass \"%s\" not found",
                                          spec->runtimeclassname));
    if (class->overhead) {
        if (spec->n_overhead && !same_overhead(d->arena, spec, class->overhead))
            return plugin_forbid(
                d, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
        quantities_t overhead =
            quantities_read(d->arena, class->overhead->podfixed, class->overhead->n_podfixed);
        spec->overhead = quantities_write(&overhead, &core__pod_spec__overhead_entry__descriptor);
        spec->n_overhead = overhead.len;
    }
    if (!class->scheduling) return true;
    if (!add_node_selector(d, spec, class->scheduling)) return false;
    add_tolerations(d, spec, class->scheduling);
    return true;
}

bool runtimeclass_validate(deciding_t *d) {
    const Core__PodSpec *spec = plugin_new_pod(d);
    if (!spec || !spec->n_overhead) return true;
    const Node__RuntimeClass *class = class_of(d, spec);
    if (class && class->overhead) return true; // runtimeclass_mutate has compared them
    return plugin_forbid(
        d, "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
}
