// job - Job: runs pods until so many have succeeded.
#include "runtime/api/kinds/batch/job.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/print/table.h"
#include "runtime/api/selector.h"

bool job_is_indexed(const Batch__JobSpec *spec) {
    return spec && streq(or_empty(spec->completionmode), "Indexed");
}

bool job_has_condition(const Batch__Job *job, const char *type) {
    return CONDITION_IS_TRUE(job->status, type);
}

// ---- defaults -----------------------------------------------------------------------------------
static void job_policy_defaults(Batch__JobSpec *spec) {
    const Batch__PodFailurePolicy *policy = spec->podfailurepolicy;
    for (size_t i = 0; policy && i < policy->n_rules; i++)
        for (size_t k = 0; k < policy->rules[i]->n_onpodconditions; k++)
            FILL_STR(policy->rules[i]->onpodconditions[k]->status, "True");
    FILL_STR_PTR(spec->podreplacementpolicy, policy ? "Failed" : "TerminatingOrFailed");
}

static void job_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Batch__Job *job = (Batch__Job *)obj;
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    FILL_MSG(arena, job->status, Batch__JobStatus, batch__job_status__descriptor);
    FILL_MSG(arena, job->spec, Batch__JobSpec, batch__job_spec__descriptor);
    Batch__JobSpec *spec = job->spec;
    FILL_MSG(arena, spec->template_, Core__PodTemplateSpec, core__pod_template_spec__descriptor);
    template_defaults(arena, spec->template_);
    if (!spec->has_completions && !spec->has_parallelism) FILL_PTR(spec, completions, 1);
    FILL_PTR(spec, parallelism, 1);
    FILL_PTR(spec, backofflimit, spec->has_backofflimitperindex ? INT32_MAX : 6);
    FILL_PTR(spec, suspend, false);
    FILL_PTR(spec, manualselector, false);
    FILL_STR_PTR(spec->completionmode, "NonIndexed");
    job_policy_defaults(spec);
    // The same list, not a copy: job_prepare_create tells by it where the labels came from.
    if (meta->n_labels) return;
    meta->labels = spec->template_->metadata->labels;
    meta->n_labels = spec->template_->metadata->n_labels;
}

// ---- preparation --------------------------------------------------------------------------------
static void fill_label(arena_t *arena, Core__PodTemplateSpec *template, const char *key,
                       const char *value) {
    if (!object_label(&template->base, key)) object_set_label(arena, &template->base, key, value);
}

static void select_own_pods(arena_t *arena, Batch__JobSpec *spec, const char *uid) {
    FILL_MSG(arena, spec->selector, Meta__LabelSelector, meta__label_selector__descriptor);
    Meta__LabelSelector *selector = spec->selector;
    size_t place = 0;
    while (place < selector->n_matchlabels &&
           strcmp(or_empty(selector->matchlabels[place]->key), JOB_LABEL_UID) < 0)
        place++;
    if (place < selector->n_matchlabels && streq(selector->matchlabels[place]->key, JOB_LABEL_UID))
        return;
    Meta__LabelSelector__MatchLabelsEntry **labels =
        ARENA_ARRAY(arena, Meta__LabelSelector__MatchLabelsEntry *, selector->n_matchlabels + 1);
    for (size_t i = 0; i < selector->n_matchlabels; i++)
        labels[i + (i >= place)] = selector->matchlabels[i];
    labels[place] = MSG_NEW(arena, Meta__LabelSelector__MatchLabelsEntry,
                            meta__label_selector__match_labels_entry__descriptor);
    labels[place]->key = JOB_LABEL_UID;
    labels[place]->value = uid;
    selector->matchlabels = labels;
    selector->n_matchlabels++;
}

// A Job's pods are those with its uid, unless it has a selector of its own.
static void job_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    Batch__Job *job = (Batch__Job *)obj;
    workload_prepare_create(arena, obj);
    if (!job->spec || job->spec->manualselector) return;
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    Core__PodTemplateSpec *template = job->spec->template_;
    Meta__ObjectMeta *template_meta = object_meta(arena, &template->base);
    bool has_templates_labels = !meta->n_labels || meta->labels == template_meta->labels;
    fill_label(arena, template, JOB_LABEL_NAME_OLD, meta->name);
    fill_label(arena, template, JOB_LABEL_NAME, meta->name);
    fill_label(arena, template, JOB_LABEL_UID_OLD, meta->uid);
    fill_label(arena, template, JOB_LABEL_UID, meta->uid);
    select_own_pods(arena, job->spec, meta->uid);
    if (!has_templates_labels) return;
    meta->labels = template_meta->labels;
    meta->n_labels = template_meta->n_labels;
}

// An update without labels gives it the template's again.
static void job_fill_labels(arena_t *arena, ProtobufCMessage *obj) {
    const Batch__JobSpec *spec = ((const Batch__Job *)obj)->spec;
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    if (meta->n_labels || !spec || !spec->template_) return;
    const Meta__ObjectMeta *template_meta = object_meta_read(&spec->template_->base);
    meta->labels = template_meta->labels;
    meta->n_labels = template_meta->n_labels;
}

static void job_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    workload_prepare_update(arena, obj, old);
    job_fill_labels(arena, obj);
}

static void job_prepare_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    keep_spec(arena, obj, old);
    job_fill_labels(arena, obj);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(job_status, Batch__Job) {
    static const char *const types[] = {"Suspended", "FailureTarget"};
    if (job_has_condition(o, "Complete")) return "Complete";
    if (job_has_condition(o, "Failed")) return "Failed";
    if (object_meta_read(&o->base)->deletiontimestamp) return "Terminating";
    for (size_t i = 0; i < LENGTH_OF(types); i++)
        if (job_has_condition(o, types[i])) return types[i];
    return "Running";
}

CELL(job_completions, Batch__Job) {
    int succeeded = o->status ? o->status->succeeded : 0;
    const Batch__JobSpec *spec = o->spec;
    if (spec && spec->has_completions)
        return arena_printf(a, "%d/%d", succeeded, spec->completions);
    return spec && spec->parallelism > 1
               ? arena_printf(a, "%d/1 of %d", succeeded, spec->parallelism)
               : arena_printf(a, "%d/1", succeeded);
}

static const char *job_time(arena_t *a, const Batch__JobStatus *status, int64_t now_ms) {
    int64_t from_ms = status ? time_wall_ms(status->starttime) : 0;
    if (!from_ms) return "";
    int64_t to_ms = time_wall_ms(status->completiontime);
    return human_duration(a, (to_ms ? to_ms : now_ms) - from_ms);
}

CELL(job_duration, Batch__Job) { return job_time(a, o->status, now_ms); }
CELL(job_selector, ProtobufCMessage) { return or_none(workload_selector_of(a, o)); }

static const column_t job_columns[] = {
    COLUMN_NAME,
    {"Status", "What the job does now.", 0, job_status},
    {"Completions", "Pods that have succeeded, and how many must.", 0, job_completions},
    {"Duration", "From its start to its end, or until now.", 0, job_duration},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    {"Selector", "Label selector for pods.", 1, job_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
// A long list ends at the first comma past 50 characters.
static const char *shown_indexes(const page_t *page, const char *indexes) {
    enum { SHOWN_MAX = 50 };
    if (strlen(indexes) <= SHOWN_MAX) return or_none(indexes);
    const char *comma = strchr(indexes + SHOWN_MAX, ',');
    return comma ? arena_printf(page->arena, "%.*s...", (int)(comma + 1 - indexes), indexes)
                 : indexes;
}

static void describe_times(page_t *page, const Batch__JobStatus *status) {
    int64_t from_ms = time_wall_ms(status->starttime), to_ms = time_wall_ms(status->completiontime);
    if (from_ms) page_add(page, 0, "Start Time:\t%s\n", page_time(page, from_ms));
    if (to_ms) page_add(page, 0, "Completed At:\t%s\n", page_time(page, to_ms));
    if (from_ms && to_ms)
        page_add(page, 0, "Duration:\t%s\n", job_time(page->arena, status, page->now_wall_ms));
}

static void describe_pods(page_t *page, const Batch__JobStatus *status) {
    page_add(page, 0, "Pods Statuses:\t%d Active", status->active);
    if (status->has_ready) page_add(page, 0, " (%d Ready)", status->ready);
    page_add(page, 0, " / %d Succeeded / %d Failed\n", status->succeeded, status->failed);
}

static void describe_job(page_t *page, const ProtobufCMessage *obj) {
    static const Batch__JobStatus no_status = {.base.descriptor = &batch__job_status__descriptor};
    const Batch__Job *job = (const Batch__Job *)obj;
    const Batch__JobSpec *spec = job->spec;
    const Batch__JobStatus *status = job->status ? job->status : &no_status;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const Meta__OwnerReference *owner = object_controller(obj);
    page_head(page, obj);
    page_add(page, 0, "Selector:\t%s\n", selector_text(page->arena, spec ? spec->selector : NULL));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    if (owner)
        page_add(page, 0, "Controlled By:\t%s/%s\n", or_empty(owner->kind), or_empty(owner->name));
    if (!spec) return;
    page_add(page, 0, "Parallelism:\t%d\n", spec->parallelism);
    page_add(page, 0, "Completions:\t%s\n",
             spec->has_completions ? cell_number(page->arena, spec->completions) : "<unset>");
    page_add(page, 0, "Completion Mode:\t%s\n", or_empty(spec->completionmode));
    page_add(page, 0, "Suspend:\t%s\n", spec->suspend ? "true" : "false");
    page_add(page, 0, "Backoff Limit:\t%d\n", spec->backofflimit);
    if (spec->has_ttlsecondsafterfinished)
        page_add(page, 0, "TTL Seconds After Finished:\t%d\n", spec->ttlsecondsafterfinished);
    describe_times(page, status);
    if (spec->has_activedeadlineseconds)
        page_add(page, 0, "Active Deadline Seconds:\t%llds\n",
                 (long long)spec->activedeadlineseconds);
    describe_pods(page, status);
    if (job_is_indexed(spec))
        page_add(page, 0, "Completed Indexes:\t%s\n",
                 shown_indexes(page, or_empty(status->completedindexes)));
    page_template(page, spec->template_);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t job_kind = {
    .group = "batch",
    .version = "v1",
    .name = "Job",
    .plural = "jobs",
    .singular = "job",
    .categories = "all",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WORKLOAD | STRATEGY_ORPHANS,
    .type = &batch__job__descriptor,
    .list_type = &batch__job_list__descriptor,
    .storage_prefix = "jobs",
    .selectable_fields = "status.successful=status.succeeded",
    .columns = job_columns,
    .subresources = with_status,
    .pod_selector = ".spec.selector",
    .pod_template = ".spec.template",
    .defaults = job_defaults,
    .prepare_create = job_prepare_create,
    .prepare_update = job_prepare_update,
    .prepare_status = job_prepare_status,
    .validate = job_validate,
    .warn = template_warn,
    .validate_status = job_validate_status,
    .describe = describe_job,
};
