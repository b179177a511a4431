#include "cli/troupectl/objects/drain.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"

#define MIRROR_ANNOTATION "kubernetes.io/config.mirror"

typedef enum { POD_STAYS, POD_OF_DAEMON_SET, POD_UNMANAGED, POD_HAS_DATA, POD_LEAVES } sort_t;

static bool has_local_data(const Core__Pod *pod) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const Core__VolumeSource *source = pod->spec->volumes[i]->volumesource;
        if (source && source->emptydir) return true;
    }
    return false;
}

static sort_t sort_of(const Core__Pod *pod, const drain_flags_t *flags) {
    if (object_annotation(&pod->base, MIRROR_ANNOTATION)) return POD_STAYS; // static pods
    const Meta__OwnerReference *owner = object_controller(&pod->base);
    if (pod_has_ended(pod)) return POD_LEAVES;
    if (owner && streq(or_empty(owner->kind), "DaemonSet")) return POD_OF_DAEMON_SET;
    if (!owner && !flags->unmanaged) return POD_UNMANAGED;
    return has_local_data(pod) && !flags->local_data ? POD_HAS_DATA : POD_LEAVES;
}

static void add_name(text_t *names, const Core__Pod *pod) {
    text_addf(names, "%s%s/%s", names->len ? ", " : "", or_empty(pod->metadata->namespace_),
              pod->metadata->name);
}

drain_choice_t drain_choose(arena_t *arena, ProtobufCMessage **pods, size_t len,
                            const drain_flags_t *flags) {
    text_t names[POD_LEAVES + 1];
    for (size_t i = 0; i < LENGTH_OF(names); i++) names[i] = (text_t){.arena = arena};
    drain_choice_t choice = {0};
    for (size_t i = 0; i < len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods[i];
        sort_t sort = sort_of(pod, flags);
        add_name(&names[sort], pod);
        if (sort == POD_LEAVES) pods[choice.len++] = pods[i];
    }
    static const char *const texts[] = {
        [POD_OF_DAEMON_SET] = "cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to "
                              "ignore)",
        [POD_UNMANAGED] = "cannot delete Pods that declare no controller (use --force to override)",
        [POD_HAS_DATA] = "cannot delete Pods with local storage (use --delete-emptydir-data to "
                         "override)"};
    text_t refusals = {.arena = arena}, warnings = {.arena = arena};
    for (size_t i = POD_OF_DAEMON_SET; i <= POD_HAS_DATA; i++) {
        if (!names[i].len) continue;
        if (i == POD_OF_DAEMON_SET && flags->daemon_sets)
            text_addf(&warnings, "ignoring DaemonSet-managed Pods: %s", text_str(&names[i]));
        else
            text_addf(&refusals, "%s%s: %s", refusals.len ? "; " : "", texts[i],
                      text_str(&names[i]));
    }
    choice.refusals = text_str(&refusals);
    choice.warnings = text_str(&warnings);
    return choice;
}
