// Which pod a word stands for, and which container.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/workload.h"

static const char *pod_behind(ctl_t *ctl, const target_t *target) {
    if (target->kind == &pod_kind) return target->name;
    const kind_t *k = kind_stored(target->kind);
    ProtobufCMessage *obj;
    failure_t failure;
    if (ctl_get(ctl, k, ctl_namespace_of(ctl, k), target->name, &obj, &failure))
        return refuse_failure(&failure), NULL;
    const char *selector = workload_selector(&ctl->arena, obj);
    if (!selector) return refuse("%s selects no pods", object_ref(ctl, k, target->name)), NULL;
    objects_t pods;
    if (ctl_list(ctl, &pod_kind, ctl_namespace(ctl), selector, NULL, &pods, &failure))
        return refuse_failure(&failure), NULL;
    if (pods.len == 0) return refuse("%s has no pods yet", object_ref(ctl, k, target->name)), NULL;
    const char *name = workload_best_pod(pods.at, pods.len)->metadata->name;
    if (pods.len > 1) fprintf(stderr, "Found %zu pods, using pod/%s\n", pods.len, name);
    return name;
}

const char *ctl_pod_argument(ctl_t *ctl) {
    if (ctl->words.len == 0) return refuse("expected a POD or TYPE/NAME"), NULL;
    const char *word = ctl->words.at[0];
    if (!strchr(word, '/')) return word;
    targets_t targets;
    words_t all = ctl->words;
    ctl->words.len = 1;
    bool ok = targets_parse(ctl, 0, &targets);
    ctl->words = all;
    return ok ? pod_behind(ctl, &targets.at[0]) : NULL;
}

const char *ctl_container(ctl_t *ctl, const char *pod) {
    ProtobufCMessage *obj;
    failure_t failure;
    const char *note;
    if (ctl->o.container) return ctl->o.container;
    if (ctl_get(ctl, kind_find("", "v1", "Pod"), ctl_namespace(ctl), pod, &obj, &failure))
        return refuse_failure(&failure), NULL;
    const char *name = pod_default_container(&ctl->arena, (const Core__Pod *)obj, &note);
    fputs(note, stderr);
    return name;
}
