#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/selector.h"

const subresource_t with_scale[] = {
    {.name = "scale", .verbs = STATUS_VERBS, .body = &scale_kind},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};
const scale_paths_t workload_scale = {".spec.replicas", ".status.replicas", ".spec.selector"};

// ---- defaults -----------------------------------------------------------------------------------
// The betas took the selector, and the labels, from the template when none were given.
void workload_selector_from_template(arena_t *arena, ProtobufCMessage *obj, void *spec,
                                     const Core__PodTemplateSpec *template) {
    const Meta__ObjectMeta *from = template->metadata;
    if (!from || !from->n_labels) return;
    if (!field_is_set(spec, "selector")) {
        Meta__LabelSelector *selector = fill_message(arena, spec, "selector");
        selector->matchlabels =
            ARENA_ARRAY(arena, Meta__LabelSelector__MatchLabelsEntry *, from->n_labels);
        for (size_t i = 0; i < from->n_labels; i++) {
            Meta__LabelSelector__MatchLabelsEntry *entry =
                MSG_NEW(arena, Meta__LabelSelector__MatchLabelsEntry,
                        meta__label_selector__match_labels_entry__descriptor);
            entry->key = from->labels[i]->key;
            entry->value = from->labels[i]->value;
            selector->matchlabels[selector->n_matchlabels++] = entry;
        }
    }
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    if (meta->n_labels) return;
    meta->labels = arena_dup(arena, from->labels, from->n_labels * sizeof *from->labels);
    meta->n_labels = from->n_labels;
}

// ---- conversion of old versions -----------------------------------------------------------------
void *workload_repack(arena_t *arena, const ProtobufCMessage *obj,
                      const ProtobufCMessageDescriptor *type) {
    void *converted = msg_unpack_own(arena, type, msg_pack(arena, obj));
    assert(converted || arena->hit_limit);
    return converted;
}

// ---- validation ---------------------------------------------------------------------------------
void workload_check_selector(field_errors_t *e, const path_t *path,
                             const Meta__LabelSelector *selector, const char *kind) {
    if (!selector) {
        tell_required(e, path, NULL);
        return;
    }
    check_label_selector(e, path, selector);
    if (!selector->n_matchlabels && !selector->n_matchexpressions)
        tell_invalid_raw(e, path, go_selector(e->arena, selector),
                         arena_printf(e->arena, "empty selector is invalid for %s", kind));
}

// A template that its owner's selector does not match would make pods without end.
bool workload_check_template_labels(field_errors_t *e, const path_t *path,
                                    const Meta__LabelSelector *selector,
                                    const Core__PodTemplateSpec *template) {
    const selector_t *parsed;
    static const Meta__ObjectMeta none = {.base.descriptor = &meta__object_meta__descriptor};
    const Meta__ObjectMeta *meta = template ? object_meta_read(&template->base) : &none;
    if (selector_from_message(e->arena, selector, &parsed, NULL)) return false;
    if (!selector_matches_labels(parsed, meta->labels, meta->n_labels))
        tell_invalid_raw(e, PATH(PATH(path, "metadata"), "labels"),
                         go_map(e->arena, meta->labels, meta->n_labels),
                         "`selector` does not match template `labels`");
    return true;
}

void workload_check_restart(field_errors_t *e, const path_t *path,
                            const Core__PodTemplateSpec *template, const char *kind) {
    static const char *const policies[] = {"Always", NULL};
    const path_t *at = PATH(path, "spec");
    const Core__PodSpec *spec = template ? template->spec : NULL;
    const char *policy = spec ? or_empty(spec->restartpolicy) : "";
    if (!streq(policy, "Always"))
        tell_not_supported(e, PATH(at, "restartPolicy"), policy, policies);
    if (spec && spec->has_activedeadlineseconds)
        tell_forbidden(e, PATH(at, "activeDeadlineSeconds"),
                       arena_printf(e->arena, "activeDeadlineSeconds in %s is not Supported",
                                    kind));
}

void workload_check_pod_template(field_errors_t *e, const path_t *path,
                                 const Meta__LabelSelector *selector,
                                 const Core__PodTemplateSpec *template) {
    if (!template) {
        tell_required(e, path, NULL);
    } else if (!workload_check_template_labels(e, path, selector, template)) {
        tell_invalid_raw(e, PATH(path->up, "selector"), go_selector(e->arena, selector),
                         "invalid label selector");
    } else {
        check_template(e, path, template);
        workload_check_restart(e, path, template, "ReplicaSet");
    }
}

void workload_check_same_selector(field_errors_t *e, const path_t *path,
                                  const Meta__LabelSelector *now, const Meta__LabelSelector *old) {
    if (now && old && msg_equal(&now->base, &old->base)) return;
    if (!now && !old) return;
    tell_invalid_raw(e, path, go_selector(e->arena, now), TEXT_IMMUTABLE);
}

void workload_check_collisions(field_errors_t *e, const path_t *path, int64_t now, int64_t old) {
    if (now < old) tell_invalid_int(e, PATH(path, "collisionCount"), now, "cannot be decremented");
}

void workload_check_at_most(field_errors_t *e, const path_t *path, int64_t value, int64_t max,
                            const char *of) {
    if (value > max)
        tell_invalid_int(e, path, value, arena_printf(e->arena, "cannot be greater than %s", of));
}

void workload_check_ready_counts(field_errors_t *e, const path_t *path, int64_t replicas,
                                 int64_t ready, int64_t available) {
    workload_check_at_most(e, PATH(path, "readyReplicas"), ready, replicas, "status.replicas");
    workload_check_at_most(e, PATH(path, "availableReplicas"), available, replicas,
                           "status.replicas");
    workload_check_at_most(e, PATH(path, "availableReplicas"), available, ready, "readyReplicas");
}

static bool is_percent(const char *text) {
    size_t digits = strspn(text, "0123456789");
    return digits && streq(text + digits, "%");
}

void workload_check_amount(field_errors_t *e, const path_t *path, const Intstr__IntOrString *v) {
    if (!v) return;
    if (!intstr_is_str(v))
        check_not_negative(e, path, v->intval);
    else if (!is_percent(or_empty(v->strval)))
        tell_invalid(e, path, v->strval,
                     "a valid percent string must be a numeric string followed by an ending '%' "
                     "(e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
}

// The number itself, be it of pods or of percents.
int64_t workload_amount(const Intstr__IntOrString *v) {
    if (!v) return 0;
    return intstr_is_str(v) ? strtoll(or_empty(v->strval), NULL, 10) : v->intval;
}

void workload_check_percent(field_errors_t *e, const path_t *path, const Intstr__IntOrString *v) {
    if (intstr_is_str(v) && is_percent(or_empty(v->strval)) && workload_amount(v) > 100)
        tell_invalid(e, path, v->strval, "must not be greater than 100%");
}

// ---- columns ------------------------------------------------------------------------------------
int64_t workload_int_at(const ProtobufCMessage *obj, const char *part, const char *name) {
    const void *msg = field_message(obj, part);
    return msg ? field_int(msg, name) : 0;
}

static const Core__PodSpec *template_spec(const ProtobufCMessage *obj) {
    const Core__PodTemplateSpec *template = field_message(field_message(obj, "spec"), "template");
    return template ? template->spec : NULL;
}

const char *cell_containers(arena_t *a, const ProtobufCMessage *o, int64_t now_ms) {
    return cell_spec_containers(a, template_spec(o), false);
}
const char *cell_images(arena_t *a, const ProtobufCMessage *o, int64_t now_ms) {
    return cell_spec_containers(a, template_spec(o), true);
}

const char *workload_selector_of(arena_t *a, const ProtobufCMessage *obj) {
    const Meta__LabelSelector *selector = field_message(field_message(obj, "spec"), "selector");
    bool empty = !selector || (!selector->n_matchlabels && !selector->n_matchexpressions);
    return empty ? "" : or_empty(selector_text(a, selector));
}

// ---- description --------------------------------------------------------------------------------
int workload_count(const void *msg, const char *name) {
    return msg ? (int)field_int(msg, name) : 0;
}

void workload_pods(page_t *page, const ProtobufCMessage *obj) {
    static const char *const phases[] = {"Running", "Pending", "Succeeded", "Failed"};
    int counts[LENGTH_OF(phases)] = {0};
    const char *uid = or_empty(object_meta_read(obj)->uid);
    for (size_t i = 0; i < page->extra->pods_len; i++) {
        const Core__Pod *pod = page->extra->pods[i];
        const Meta__OwnerReference *owner = object_controller(&pod->base);
        if (!owner || !streq(or_empty(owner->uid), uid)) continue;
        for (size_t p = 0; p < LENGTH_OF(phases); p++)
            counts[p] += pod->status && streq(or_empty(pod->status->phase), phases[p]);
    }
    page_add(page, 0, "Pods Status:\t%d Running / %d Waiting / %d Succeeded / %d Failed\n",
             counts[0], counts[1], counts[2], counts[3]);
}

void workload_conditions(page_t *page, const void *obj) {
    // Deployment and ReplicaSet conditions differ in type only; both are told by three fields.
    const ProtobufCMessage *status = field_message(obj, "status");
    if (!status) return;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(status->descriptor, "conditions");
    size_t len = *(const size_t *)((const char *)status + field->quantifier_offset);
    ProtobufCMessage *const *at =
        *(ProtobufCMessage *const *const *)((const char *)status + field->offset);
    if (!len) return;
    page_add(page, 0, "Conditions:\n  Type\tStatus\tReason\n");
    page_add(page, 1, "----\t------\t------\n");
    for (size_t i = 0; i < len; i++)
        page_add(page, 1, "%s \t%s\t%s\n", field_str(at[i], "type"), field_str(at[i], "status"),
                 field_str(at[i], "reason"));
}
