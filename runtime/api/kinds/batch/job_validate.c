// job_validate - what is wrong with a Job: its selector, what an update changes, its status.
#include "runtime/api/kinds/batch/job.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/selector.h"
#include "runtime/api/values/index_set.h"

static const Batch__JobSpec *spec_of(const ProtobufCMessage *obj) {
    static const Batch__JobSpec empty = {.base.descriptor = &batch__job_spec__descriptor};
    const Batch__JobSpec *spec = ((const Batch__Job *)obj)->spec;
    return spec ? spec : &empty;
}

static const Batch__JobStatus *status_of(const Batch__Job *job) {
    static const Batch__JobStatus empty = {.base.descriptor = &batch__job_status__descriptor};
    return job->status ? job->status : &empty;
}

// ---- selector and labels ------------------------------------------------------------------------
static const Meta__ObjectMeta *template_meta(const Batch__JobSpec *spec) {
    static const Meta__ObjectMeta empty = {.base.descriptor = &meta__object_meta__descriptor};
    return spec->template_ ? object_meta_read(&spec->template_->base) : &empty;
}

static void check_has_label(field_errors_t *e, const Batch__JobSpec *spec, const char *key,
                            const char *want) {
    const path_t *path = PATH(PATH(PATH(PATH(ROOT, "spec"), "template"), "metadata"), "labels");
    const Meta__ObjectMeta *meta = template_meta(spec);
    const char *has = str_entry_find(meta->labels, meta->n_labels, key);
    const char *detail = arena_printf(e->arena, "must be '%s'", want);
    if (!has)
        tell_required(e, PATH_KEY(path, key), detail);
    else if (!streq(has, want))
        tell_invalid_raw(e, PATH_KEY(path, key), go_map(e->arena, meta->labels, meta->n_labels),
                         detail);
}

static bool selects(field_errors_t *e, const Meta__LabelSelector *selector,
                    const Meta__ObjectMeta *meta) {
    const selector_t *parsed;
    return selector && selector_from_message(e->arena, selector, &parsed, NULL) == ERR_OK &&
           selector_matches_labels(parsed, meta->labels, meta->n_labels);
}

// `old_labels`: a Job that was made before the labels with a prefix existed keeps without them.
static void check_generated_selector(field_errors_t *e, const ProtobufCMessage *obj,
                                     bool old_labels) {
    const Batch__JobSpec *spec = spec_of(obj);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const char *uid = or_empty(meta->uid), *name = or_empty(meta->name);
    if (spec->manualselector || !spec->selector) return;
    if (!*uid) tell_required(e, PATH(PATH(ROOT, "metadata"), "uid"), NULL);
    const char *const want[][2] = {{JOB_LABEL_UID, uid},
                                   {JOB_LABEL_NAME, name},
                                   {JOB_LABEL_UID_OLD, uid},
                                   {JOB_LABEL_NAME_OLD, name}};
    static const size_t order[] = {2, 3, 0, 1};
    for (size_t i = 0; i < (old_labels ? 2 : LENGTH_OF(order)); i++)
        check_has_label(e, spec, want[order[i]][0], want[order[i]][1]);
    Core__PodTemplateSpec pod = {.base.descriptor = &core__pod_template_spec__descriptor};
    for (size_t i = old_labels ? 2 : 0; i < LENGTH_OF(want); i++)
        object_set_label(e->arena, &pod.base, want[i][0], want[i][1]);
    if (!selects(e, spec->selector, pod.metadata))
        tell_invalid_raw(e, PATH(PATH(ROOT, "spec"), "selector"),
                         go_selector(e->arena, spec->selector), "`selector` not auto-generated");
}

static void check_spec_with_selector(field_errors_t *e, const Batch__JobSpec *spec) {
    const path_t *path = PATH(ROOT, "spec");
    const Meta__ObjectMeta *meta = template_meta(spec);
    check_job_spec(e, path, spec);
    if (spec->selector)
        check_label_selector(e, PATH(path, "selector"), spec->selector);
    else
        tell_required(e, PATH(path, "selector"), NULL);
    if (!selects(e, spec->selector, meta))
        tell_invalid_raw(e, PATH(PATH(PATH(path, "template"), "metadata"), "labels"),
                         go_map(e->arena, meta->labels, meta->n_labels),
                         "`selector` does not match template `labels`");
}

// ---- updates ------------------------------------------------------------------------------------
// A queue may decide where the pods of a suspended Job go, and how large they are.
static Core__PodTemplateSpec *without_placement(arena_t *arena,
                                                const Core__PodTemplateSpec *template) {
    if (!template) return NULL;
    Core__PodTemplateSpec *left = msg_dup(arena, &template->base);
    Core__PodSpec *spec = left->spec;
    if (left->metadata) left->metadata->n_labels = left->metadata->n_annotations = 0;
    if (!spec) return left;
    spec->n_nodeselector = spec->n_tolerations = spec->n_schedulinggates = 0;
    for (size_t i = 0; i < spec->n_containers; i++) spec->containers[i]->resources = NULL;
    for (size_t i = 0; i < spec->n_initcontainers; i++) spec->initcontainers[i]->resources = NULL;
    if (spec->affinity) spec->affinity->nodeaffinity = NULL;
    if (spec->affinity && !spec->affinity->podaffinity && !spec->affinity->podantiaffinity)
        spec->affinity = NULL;
    return left;
}

static void check_template_change(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec,
                                  const Batch__Job *old) {
    const Core__PodTemplateSpec *now = spec->template_, *was = spec_of(&old->base)->template_;
    const Batch__JobStatus *status = status_of(old);
    const Batch__JobCondition *suspended = CONDITION_OF(status, "Suspended");
    bool has_stopped = suspended && streq(or_empty(suspended->status), "True") && !status->active;
    bool may_move = spec_of(&old->base)->suspend && (!status->starttime || has_stopped);
    if (may_move) {
        now = without_placement(e->arena, now);
        was = without_placement(e->arena, was);
    }
    if (!msg_equal(now ? &now->base : NULL, was ? &was->base : NULL))
        tell_invalid_raw(e, path, go_message(e, spec->template_ ? &spec->template_->base : NULL),
                         TEXT_IMMUTABLE);
}

static void check_number_change(field_errors_t *e, const path_t *path, bool has, int32_t now,
                                bool had, int32_t was) {
    if (has == had && (!has || now == was)) return;
    tell_invalid_raw(e, path, has ? arena_printf(e->arena, "%d", now) : "null", TEXT_IMMUTABLE);
}

static void check_text_change(field_errors_t *e, const path_t *path, const char *now,
                              const char *was) {
    if (!now == !was && streq(or_empty(now), or_empty(was))) return;
    tell_invalid_raw(e, path, now ? field_quoted(e, now) : "null", TEXT_IMMUTABLE);
}

static void check_completions_change(field_errors_t *e, const path_t *path,
                                     const Batch__JobSpec *now, const Batch__JobSpec *was) {
    if (!job_is_indexed(now))
        check_number_change(e, path, now->has_completions, now->completions, was->has_completions,
                            was->completions);
    else if (now->has_completions && now->completions != now->parallelism &&
             (!was->has_completions || now->completions != was->completions))
        tell_invalid_int(e, path, now->completions,
                         "can only be modified in tandem with spec.parallelism");
}

static void check_spec_change(field_errors_t *e, const Batch__JobSpec *now, const Batch__Job *old) {
    const Batch__JobSpec *was = spec_of(&old->base);
    const path_t *path = PATH(ROOT, "spec");
    check_spec_with_selector(e, now);
    check_completions_change(e, PATH(path, "completions"), now, was);
#define BASE(msg) ((msg) ? &(msg)->base : NULL)
    if (!msg_equal(BASE(now->selector), BASE(was->selector)))
        tell_invalid_raw(e, PATH(path, "selector"),
                         now->selector ? go_selector(e->arena, now->selector) : "null",
                         TEXT_IMMUTABLE);
    check_template_change(e, PATH(path, "template"), now, old);
    check_text_change(e, PATH(path, "completionMode"), now->completionmode, was->completionmode);
    check_immutable(e, PATH(path, "podFailurePolicy"), BASE(now->podfailurepolicy),
                    BASE(was->podfailurepolicy));
    check_number_change(e, PATH(path, "backoffLimitPerIndex"), now->has_backofflimitperindex,
                        now->backofflimitperindex, was->has_backofflimitperindex,
                        was->backofflimitperindex);
    check_text_change(e, PATH(path, "managedBy"), now->managedby, was->managedby);
    check_immutable(e, PATH(path, "successPolicy"), BASE(now->successpolicy),
                    BASE(was->successpolicy));
#undef BASE
}

static void check_hostname(field_errors_t *e, const ProtobufCMessage *obj) {
    const Batch__JobSpec *spec = spec_of(obj);
    const char *name = or_empty(object_meta_read(obj)->name);
    if (!job_is_indexed(spec) || spec->completions <= 0) return;
    const char *longest = arena_printf(e->arena, "%s-%d", name, spec->completions - 1);
    if (!rule_holds(rule_dns_label, longest))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     arena_printf(e->arena,
                                  "will not able to create pod with invalid DNS label: %s",
                                  longest));
}

// An update is judged as a new object first, then as a change: clients are told some causes twice.
void job_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    const Meta__ObjectMeta *was = old ? template_meta(spec_of(old)) : NULL;
    bool old_labels = was && (!str_entry_find(was->labels, was->n_labels, JOB_LABEL_NAME) ||
                              !str_entry_find(was->labels, was->n_labels, JOB_LABEL_UID));
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_generated_selector(e, obj, old_labels);
    check_spec_with_selector(e, spec_of(obj));
    check_hostname(e, obj);
    if (old) check_spec_change(e, spec_of(obj), (const Batch__Job *)old);
}
