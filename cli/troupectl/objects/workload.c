#include "cli/troupectl/objects/workload.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/selector.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

static const ProtobufCFieldDescriptor *field_of(const ProtobufCMessage *msg, const char *name) {
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, name);
    return f && f->type == PROTOBUF_C_TYPE_MESSAGE ? f : NULL;
}

// The message in a field; NULL: unset, or no such field.
static ProtobufCMessage *part_of(const ProtobufCMessage *msg, const char *name) {
    const ProtobufCFieldDescriptor *f = field_of(msg, name);
    bool is_one = f && f->label != PROTOBUF_C_LABEL_REPEATED;
    return is_one ? *(ProtobufCMessage **)((char *)msg + f->offset) : NULL;
}

// Pod: spec. Deployment: spec.template.spec. CronJob: spec.jobTemplate.spec.template.spec.
Core__PodSpec *workload_pod_spec(ProtobufCMessage *obj) {
    while (obj && obj->descriptor != &core__pod_spec__descriptor) {
        ProtobufCMessage *inside = part_of(obj, "jobTemplate");
        if (!inside) inside = part_of(obj, "template");
        obj = inside ? inside : part_of(obj, "spec");
    }
    return (Core__PodSpec *)obj;
}

// The entries of every map of strings are laid out alike.
typedef Meta__ObjectMeta__LabelsEntry workload_entry_t;

// spec.selector: a map of labels (services), or a LabelSelector; neither: the kind has none.
typedef struct {
    labels_t map;
    const Meta__LabelSelector *selector;
} workload_found_t;

static workload_found_t find_selector(const ProtobufCMessage *obj) {
    const ProtobufCMessage *spec = part_of(obj, "spec");
    const ProtobufCFieldDescriptor *f = spec ? field_of(spec, "selector") : NULL;
    const char *at = (const char *)spec;
    if (!f) return (workload_found_t){0};
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return (workload_found_t){.map = {*(workload_entry_t *const *const *)(at + f->offset),
                                          *(const size_t *)(at + f->quantifier_offset)}};
    bool is_selector = f->descriptor == &meta__label_selector__descriptor;
    return (workload_found_t){
        .selector = is_selector ? *(Meta__LabelSelector *const *)(at + f->offset) : NULL};
}

const char *workload_selector(arena_t *arena, const ProtobufCMessage *obj) {
    workload_found_t found = find_selector(obj);
    if (found.selector) return selector_text(arena, found.selector);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < found.map.len; i++)
        text_addf(&out, "%s%s=%s", i ? "," : "", found.map.at[i]->key, found.map.at[i]->value);
    return found.map.len ? text_str(&out) : NULL;
}

err_t workload_labels(const kind_t *k, const ProtobufCMessage *obj, labels_t *ret_labels,
                      why_t *why) {
    if (obj->descriptor == &core__pod__descriptor) {
        const Meta__ObjectMeta *meta = object_meta_read(obj);
        *ret_labels = (labels_t){meta->labels, meta->n_labels};
        return meta->n_labels
                   ? ERR_OK
                   : why_set(why, ERR_USAGE, "the pod has no labels and cannot be exposed");
    }
    workload_found_t found = find_selector(obj);
    const Meta__LabelSelector *s = found.selector;
    if (s && s->n_matchexpressions)
        return why_set(why, ERR_USAGE,
                       "couldn't convert expressions of the selector to a service's map-based "
                       "selector");
    *ret_labels =
        s ? (labels_t){(workload_entry_t *const *)(void *)s->matchlabels, s->n_matchlabels}
          : found.map;
    return ret_labels->len
               ? ERR_OK
               : why_set(why, ERR_USAGE, "cannot expose a %s: it selects no pods", k->name);
}

typedef enum { USE_NONE, USE_LEAVING, USE_ENDED, USE_RUNNING, USE_READY } pod_use_t;

// A pod that is being deleted stays ready until its containers end, a moment later.
static pod_use_t pod_use(const Core__Pod *pod) {
    bool runs = pod->status && streq(or_empty(pod->status->phase), "Running");
    if (!runs && !pod_has_ended(pod)) return USE_NONE;
    if (object_meta_read(&pod->base)->deletiontimestamp) return USE_LEAVING;
    if (!runs) return USE_ENDED;
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    return ready && streq(or_empty(ready->status), "True") ? USE_READY : USE_RUNNING;
}

const Core__Pod *workload_best_pod(ProtobufCMessage *const *pods, size_t len) {
    const Core__Pod *best = (const Core__Pod *)pods[0];
    for (size_t i = 1; i < len; i++)
        if (pod_use((const Core__Pod *)pods[i]) > pod_use(best)) best = (const Core__Pod *)pods[i];
    return best;
}

const char *pod_default_container(arena_t *arena, const Core__Pod *pod, const char **ret_note) {
    const Core__PodSpec *spec = pod->spec;
    *ret_note = "";
    if (!spec || !spec->n_containers) return "";
    const char *wish = object_annotation(&pod->base, DEFAULT_CONTAINER_ANNOTATION);
    text_t names = {.arena = arena};
    for (size_t i = 0; i < spec->n_containers; i++) {
        if (wish && streq(spec->containers[i]->name, wish)) return wish;
        text_addf(&names, "%s%s", i ? ", " : "", spec->containers[i]->name);
    }
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        text_addf(&names, ", %s (ephem)",
                  spec->ephemeralcontainers[i]->ephemeralcontainercommon->name);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        text_addf(&names, ", %s (init)", spec->initcontainers[i]->name);
    const char *first = spec->containers[0]->name;
    if (!streq(text_str(&names), first))
        *ret_note =
            arena_printf(arena, "Defaulted container \"%s\" out of: %s\n", first, text_str(&names));
    return first;
}
