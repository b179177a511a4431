// priority - the priority of a new pod is that of its PriorityClass.
#include "actors/apiserver/admission/plugins.h"
#include "k8s/scheduling_v1.pb-c.h"

// The class of pods that name none: of several, the one of lowest value. NULL: there is none.
static const Scheduling__PriorityClass *default_class(const deciding_t *d) {
    const Scheduling__PriorityClass *least = NULL;
    found_t classes = decide_list(d, &priorityclass_kind, "");
    for (size_t i = 0; i < classes.len; i++) {
        const Scheduling__PriorityClass *class = (const Scheduling__PriorityClass *)classes.at[i];
        if (class->globaldefault && (!least || class->value < least->value)) least = class;
    }
    return least;
}

// A manifest that replaces a pod lacks the fields that this plugin has set.
static void keep_priority(const deciding_t *d) {
    if (d->change != CHANGE_UPDATE || d->r->stored != &pod_kind) return;
    Core__PodSpec *spec = ((Core__Pod *)d->obj)->spec;
    const Core__PodSpec *old = ((const Core__Pod *)d->old)->spec;
    if (!spec || !old) return;
    if (!spec->has_priority) {
        spec->has_priority = old->has_priority;
        spec->priority = old->priority;
    }
    if (!spec->preemptionpolicy) spec->preemptionpolicy = old->preemptionpolicy;
}

bool priority_mutate(deciding_t *d) {
    keep_priority(d);
    Core__PodSpec *spec = plugin_new_pod(d);
    if (!spec) return true;
    const Scheduling__PriorityClass *class;
    if (is_empty(spec->priorityclassname)) {
        class = default_class(d);
        if (class) spec->priorityclassname = arena_strdup(d->arena, class->metadata->name);
    } else {
        class = decide_find(d, &priorityclass_kind, "", spec->priorityclassname);
        if (!class)
            return plugin_forbid(d,
                                 arena_printf(d->arena, "no PriorityClass with name %s was found",
                                              spec->priorityclassname));
    }
    int32_t priority = class ? class->value : 0;
    const char *policy = class ? class->preemptionpolicy : "PreemptLowerPriority";
    if (spec->has_priority && spec->priority != priority)
        return plugin_forbid(
            d, arena_printf(d->arena,
                            "the integer value of priority (%d) must not be provided in pod spec; "
                            "priority admission controller computed %d from the given "
                            "PriorityClass name",
                            spec->priority, priority));
    spec->has_priority = true;
    spec->priority = priority;
    if (is_empty(policy)) return true;
    if (spec->preemptionpolicy && !streq(spec->preemptionpolicy, policy))
        return plugin_forbid(
            d, arena_printf(d->arena,
                            "the string value of PreemptionPolicy (%s) must not be provided in pod "
                            "spec; priority admission controller computed %s from the given "
                            "PriorityClass name",
                            spec->preemptionpolicy, policy));
    spec->preemptionpolicy = arena_strdup(d->arena, policy);
    return true;
}

// The two classes of the system stay, and only one class may be that of pods that name none.
bool priority_validate(deciding_t *d) {
    if (d->change == CHANGE_DELETE && d->r->stored == &priorityclass_kind &&
        has_prefix(d->r->name, "system-"))
        return plugin_forbid(d, "this is a system priority class and cannot be deleted");
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &priorityclass_kind) return true;
    if (!((const Scheduling__PriorityClass *)d->obj)->globaldefault) return true;
    const Scheduling__PriorityClass *other = default_class(d);
    if (!other || streq(or_empty(other->metadata->name), d->r->name)) return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "PriorityClass %s is already marked as default. Only one "
                                         "default can exist",
                                         other->metadata->name));
}
