// cronjob - CronJob, which starts Jobs by a schedule, in both its versions: they differ in nothing
// but the name of the version.
#include "k8s/batch_v1beta1.pb-c.h"
#include "runtime/api/kinds/batch/job.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"
#include "runtime/format/cron.h"
#include <strings.h>

enum { NAME_BYTES_MAX = 52 }; // "-" and ten digits are added for a Job's name

static const Batch__CronJobSpec *cronjob_spec(const ProtobufCMessage *obj) {
    static const Batch__CronJobSpec empty = {.base.descriptor = &batch__cron_job_spec__descriptor};
    const Batch__CronJobSpec *spec = ((const Batch__CronJob *)obj)->spec;
    return spec ? spec : &empty;
}

// ---- defaults and conversion --------------------------------------------------------------------
// The Jobs get their own defaults when they are made; their pods' template has them already here.
static void cronjob_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    void *spec = fill_message(arena, obj, "spec");
    void *template = fill_message(arena, spec, "jobTemplate");
    Batch__JobSpec *job = fill_message(arena, template, "spec");
    fill_str(spec, "concurrencyPolicy", "Allow");
    fill_int(spec, "successfulJobsHistoryLimit", 3);
    fill_int(spec, "failedJobsHistoryLimit", 1);
    template_defaults(arena, fill_message(arena, job, "template"));
    if (job->podfailurepolicy)
        for (size_t i = 0; i < job->podfailurepolicy->n_rules; i++) {
            const Batch__PodFailurePolicyRule *rule = job->podfailurepolicy->rules[i];
            for (size_t k = 0; k < rule->n_onpodconditions; k++)
                FILL_STR(rule->onpodconditions[k]->status, "True");
        }
}

static void cronjob_v1_defaults(arena_t *arena, ProtobufCMessage *obj) {
    cronjob_defaults(arena, obj);
    FILL_PTR(((Batch__CronJob *)obj)->spec, suspend, false);
}

static void cronjob_v1beta1_defaults(arena_t *arena, ProtobufCMessage *obj) {
    cronjob_defaults(arena, obj);
    FILL_PTR(((BatchV1beta1__CronJob *)obj)->spec, suspend, false);
}

REPACK_FN(cronjob_v1beta1_to_stored, batch__cron_job__descriptor)
REPACK_FN(cronjob_v1beta1_from_stored, batch_v1beta1__cron_job__descriptor)

// ---- validation ---------------------------------------------------------------------------------
static void check_schedule(field_errors_t *e, const path_t *path, const Batch__CronJobSpec *spec,
                           const Batch__CronJobSpec *old) {
    const char *schedule = or_empty(spec->schedule);
    cron_t cron;
    why_t why;
    if (!*schedule) {
        tell_required(e, path, NULL);
        return;
    }
    if (cron_parse(e->arena, schedule, &cron, &why)) tell_invalid(e, path, schedule, why.text);
    if (!strstr(schedule, "TZ")) return;
    bool had_zone = old && strstr(or_empty(old->schedule), "TZ");
    if (!had_zone)
        tell_invalid(e, path, schedule,
                     "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
    else if (spec->timezone)
        tell_invalid(e, path, schedule,
                     "cannot use both timeZone field and TZ or CRON_TZ in schedule");
}

// The parts of "America/New_York": 1 to 14 characters each.
static bool is_zone_name(const char *name) {
    enum { PART_MAX = 14 };
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_+";
    for (const char *at = name;; at++) {
        size_t len = strcspn(at, "/");
        bool is_dots = (len == 1 || len == 2) && strspn(at, ".") >= len;
        if (!len || len > PART_MAX || strspn(at, letters) < len || *at == '-' || is_dots)
            return false;
        at += len;
        if (!*at) return true;
    }
}

static void check_zone(field_errors_t *e, const path_t *path, const char *name) {
    const time_zone_t *zone;
    why_t why;
    if (!*name) {
        tell_invalid(e, path, name, "timeZone must be nil or non-empty string");
        return;
    }
    if (!is_zone_name(name)) {
        tell_invalid(e, path, name, arena_printf(e->arena, "unknown time zone %s", name));
        return;
    }
    if (strcasecmp(name, "Local") == 0)
        tell_invalid(e, path, name,
                     "timeZone must be an explicit time zone as defined in "
                     "https://www.iana.org/time-zones");
    if (!streq(name, "Local") && time_zone_load(e->arena, name, &zone, &why))
        tell_invalid(e, path, name, why.text);
}

static void check_job_template(field_errors_t *e, const path_t *path,
                               const Batch__JobTemplateSpec *template) {
    static const Batch__JobSpec empty = {.base.descriptor = &batch__job_spec__descriptor};
    static const char *const manual[] = {"nil", "false", NULL};
    const Batch__JobSpec *spec = template && template->spec ? template->spec : &empty;
    const path_t *spec_path = PATH(path, "spec");
    check_job_spec(e, spec_path, spec);
    if (spec->selector)
        tell_invalid_raw(e, PATH(spec_path, "selector"), go_selector(e->arena, spec->selector),
                         "`selector` will be auto-generated");
    if (spec->manualselector)
        tell_not_supported(e, PATH(spec_path, "manualSelector"), "true", manual);
}

static void cronjob_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    static const char *const policies[] = {"Allow", "Forbid", "Replace", NULL};
    const path_t *path = PATH(ROOT, "spec");
    const Batch__CronJobSpec *spec = cronjob_spec(obj), *was = old ? cronjob_spec(old) : NULL;
    const char *name = or_empty(object_meta_read(obj)->name);
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_schedule(e, PATH(path, "schedule"), spec, was);
    if (spec->has_startingdeadlineseconds)
        check_not_negative(e, PATH(path, "startingDeadlineSeconds"), spec->startingdeadlineseconds);
    // A zone that the server knew when it was set stays.
    bool same_zone = was && !was->timezone == !spec->timezone &&
                     streq(or_empty(was->timezone), or_empty(spec->timezone));
    if (spec->timezone && !same_zone) check_zone(e, PATH(path, "timeZone"), spec->timezone);
    check_enum(e, PATH(path, "concurrencyPolicy"), spec->concurrencypolicy, policies);
    check_job_template(e, PATH(path, "jobTemplate"), spec->jobtemplate);
    check_not_negative(e, PATH(path, "successfulJobsHistoryLimit"),
                       spec->successfuljobshistorylimit);
    check_not_negative(e, PATH(path, "failedJobsHistoryLimit"), spec->failedjobshistorylimit);
    if (!old && strlen(name) > NAME_BYTES_MAX)
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     "must be no more than 52 characters");
}

static void cronjob_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                    field_errors_t *e) {
    check_meta(e, obj, old, true, rule_dns_subdomain);
}

// ---- columns ------------------------------------------------------------------------------------
// Both versions have the same fields at the same places but for the template's type; cells read
// them by name.
static const void *job_spec_of(const ProtobufCMessage *obj) {
    return field_message(field_message(field_message(obj, "spec"), "jobTemplate"), "spec");
}

static const Core__PodSpec *pod_spec_of(const ProtobufCMessage *obj) {
    const Core__PodTemplateSpec *template = field_message(job_spec_of(obj), "template");
    return template ? template->spec : NULL;
}

static const Batch__CronJob *as_stored(arena_t *a, const ProtobufCMessage *obj) {
    return obj->descriptor == &batch__cron_job__descriptor
               ? (const Batch__CronJob *)obj
               : workload_repack(a, obj, &batch__cron_job__descriptor);
}

CELL(cronjob_schedule, ProtobufCMessage) {
    const void *spec = field_message(o, "spec");
    return spec ? field_str(spec, "schedule") : "";
}
CELL(cronjob_zone, ProtobufCMessage) {
    const void *spec = field_message(o, "spec");
    return or_none(spec ? field_str(spec, "timeZone") : "");
}
CELL(cronjob_suspend, ProtobufCMessage) {
    const Batch__CronJobSpec *spec = as_stored(a, o)->spec;
    return !spec || !spec->has_suspend ? "<unset>" : spec->suspend ? "True" : "False";
}
CELL(cronjob_active, ProtobufCMessage) {
    const Batch__CronJobStatus *status = as_stored(a, o)->status;
    return cell_number(a, status ? (int64_t)status->n_active : 0);
}
CELL(cronjob_last, ProtobufCMessage) {
    const Batch__CronJobStatus *status = as_stored(a, o)->status;
    int64_t last_ms = status ? time_wall_ms(status->lastscheduletime) : 0;
    return last_ms ? cell_since(a, last_ms, now_ms) : "<none>";
}
CELL(cronjob_containers, ProtobufCMessage) {
    return cell_spec_containers(a, pod_spec_of(o), false);
}
CELL(cronjob_images, ProtobufCMessage) { return cell_spec_containers(a, pod_spec_of(o), true); }
CELL(cronjob_selector, ProtobufCMessage) {
    const Meta__LabelSelector *selector =
        job_spec_of(o) ? field_message(job_spec_of(o), "selector") : NULL;
    return selector ? or_none(selector_text(a, selector)) : "<none>";
}

static const column_t cronjob_columns[] = {
    COLUMN_NAME,
    {"Schedule", "When a job is started, as in cron.", 0, cronjob_schedule},
    {"Timezone", "Whose clocks the schedule means.", 0, cronjob_zone},
    {"Suspend", "True: no more jobs are started.", 0, cronjob_suspend, COLUMN_TRUTH},
    {"Active", "Jobs that have not ended.", 0, cronjob_active, COLUMN_INTEGER},
    {"Last Schedule", "Time since a job was last due and started.", 0, cronjob_last},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cronjob_containers},
    {"Images", "Images referenced by each container in the template.", 1, cronjob_images},
    {"Selector", "Label selector for pods.", 1, cronjob_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static const char *number_or_unset(const page_t *page, bool has, int64_t value, const char *unit) {
    return has ? arena_printf(page->arena, "%lld%s", (long long)value, unit) : "<unset>";
}

static void describe_job_template(page_t *page, const Batch__JobSpec *spec) {
    page_add(page, 0, "Selector:\t%s\n",
             spec->selector ? selector_text(page->arena, spec->selector) : "<unset>");
    page_add(page, 0, "Parallelism:\t%s\n",
             number_or_unset(page, spec->has_parallelism, spec->parallelism, ""));
    page_add(page, 0, "Completions:\t%s\n",
             number_or_unset(page, spec->has_completions, spec->completions, ""));
    if (spec->has_activedeadlineseconds)
        page_add(page, 0, "Active Deadline Seconds:\t%llds\n",
                 (long long)spec->activedeadlineseconds);
    page_template(page, spec->template_);
}

static void describe_active(page_t *page, const Batch__CronJobStatus *status) {
    text_t names = {.arena = page->arena};
    for (size_t i = 0; status && i < status->n_active; i++)
        text_addf(&names, "%s%s", i ? ", " : "", or_empty(status->active[i]->name));
    page_add(page, 0, "Active Jobs:\t%s\n", or_none(text_str(&names)));
}

static void describe_cronjob(page_t *page, const ProtobufCMessage *obj) {
    const Batch__CronJob *cronjob = as_stored(page->arena, obj);
    const Batch__CronJobSpec *spec = cronjob->spec;
    page_meta(page, obj);
    if (!spec) return;
    page_add(page, 0, "Schedule:\t%s\n", or_empty(spec->schedule));
    page_add(page, 0, "Concurrency Policy:\t%s\n", or_empty(spec->concurrencypolicy));
    page_add(page, 0, "Suspend:\t%s\n", cronjob_suspend(page->arena, obj, page->now_wall_ms));
    page_add(page, 0, "Time Zone:\t%s\n", spec->timezone ? spec->timezone : "<unset>");
    page_add(page, 0, "Successful Job History Limit:\t%s\n",
             number_or_unset(page, spec->has_successfuljobshistorylimit,
                             spec->successfuljobshistorylimit, ""));
    page_add(page, 0, "Failed Job History Limit:\t%s\n",
             number_or_unset(page, spec->has_failedjobshistorylimit, spec->failedjobshistorylimit,
                             ""));
    page_add(page, 0, "Starting Deadline Seconds:\t%s\n",
             number_or_unset(page, spec->has_startingdeadlineseconds, spec->startingdeadlineseconds,
                             "s"));
    if (spec->jobtemplate && spec->jobtemplate->spec)
        describe_job_template(page, spec->jobtemplate->spec);
    int64_t last_ms = cronjob->status ? time_wall_ms(cronjob->status->lastscheduletime) : 0;
    page_add(page, 0, "Last Schedule Time:\t%s\n", last_ms ? page_time(page, last_ms) : "<unset>");
    describe_active(page, cronjob->status);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define CRONJOB_IN_ANY_VERSION                                                                 \
    .name = "CronJob", .plural = "cronjobs", .singular = "cronjob", .short_names = "cj",       \
    .categories = "all", .verbs = ALL_VERBS, .namespaced = true, .storage_prefix = "cronjobs", \
    .columns = cronjob_columns, .subresources = with_status,                                   \
    .pod_template = ".spec.jobTemplate.spec.template", .describe = describe_cronjob,           \
    .group = "batch"

const kind_t cronjob_kind = {
    CRONJOB_IN_ANY_VERSION,
    .version = "v1",
    .strategy = WORKLOAD,
    .type = &batch__cron_job__descriptor,
    .list_type = &batch__cron_job_list__descriptor,
    .defaults = cronjob_v1_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = cronjob_validate,
    .warn = template_warn,
    .validate_status = cronjob_validate_status,
};

const kind_t cronjob_v1beta1_kind = {
    CRONJOB_IN_ANY_VERSION,
    .version = "v1beta1",
    .strategy = WORKLOAD,
    .type = &batch_v1beta1__cron_job__descriptor,
    .list_type = &batch_v1beta1__cron_job_list__descriptor,
    .stored_as = &cronjob_kind,
    .to_stored = cronjob_v1beta1_to_stored,
    .from_stored = cronjob_v1beta1_from_stored,
    .defaults = cronjob_v1beta1_defaults,
};
