#include "actors/controllers/jobs/cronjob_plan.h"
#include "actors/controllers/common/owned.h"
#include "actors/controllers/jobs/job_pods.h"
#include "runtime/api/kinds.h"
#include "runtime/base/canary.h"
#include "runtime/format/number.h"
#include "runtime/format/rfc3339.h"

#define ANNOTATION_TIME "batch.kubernetes.io/cronjob-scheduled-timestamp"
enum {
    MINUTE_S = 60,
    MISSED_MAX = 100,     // more are worth a warning
    LATE_ENOUGH_MS = 100, // behind the minute: clocks of several masters are not quite the same
};
#define NO_TIME INT64_MIN

typedef struct {
    const cronjob_view_t *view;
    arena_t *arena;
    cronjob_plan_t *plan;
    const Batch__CronJobSpec *spec;
    Batch__CronJobStatus *status; // what it becomes
    int64_t now_s;
} cronjob_planning_t;

static void tell(cronjob_planning_t *p, const char *type, const char *reason, const char *message) {
    p->plan->events[p->plan->events_len++] = (told_event_t){type, reason, message};
}

static void add_action(cronjob_planning_t *p, cronjob_action_kind_t kind, const Batch__Job *job) {
    p->plan->actions[p->plan->actions_len++] = (cronjob_action_t){kind, job};
}

// ---- times --------------------------------------------------------------------------------------
typedef struct {
    int64_t at_s; // the last time that is due; NO_TIME: none
    bool many;    // have been missed
    bool is_wrong;
} cronjob_due_t;

// The last time from `first_s` on, which is one itself.
static int64_t last_until(const cron_t *cron, int64_t first_s, int64_t now_s) {
    if (cron->every_s) return first_s + (now_s - first_s) / cron->every_s * cron->every_s;
    int64_t back_s = MINUTE_S;
    while (now_s - back_s > first_s && cron_next_s(cron, now_s - back_s) > now_s) back_s *= 2;
    int64_t at_s = now_s - back_s > first_s ? now_s - back_s : first_s;
    for (int64_t next_s; (next_s = cron_next_s(cron, at_s)) <= now_s;) at_s = next_s;
    return at_s;
}

static cronjob_due_t find_due(const cron_t *cron, int64_t since_s, int64_t now_s) {
    int64_t first_s = cron_next_s(cron, since_s);
    if (first_s == CRON_NEVER) return (cronjob_due_t){NO_TIME, false, true};
    if (first_s > now_s) return (cronjob_due_t){NO_TIME, false, false};
    int64_t second_s = cron_next_s(cron, first_s);
    if (second_s > now_s) return (cronjob_due_t){first_s, false, false};
    return (cronjob_due_t){last_until(cron, first_s, now_s),
                           (now_s - first_s) / (second_s - first_s) + 1 > MISSED_MAX, false};
}

static int64_t created_s(const Batch__CronJob *cronjob) {
    return time_wall_ms(cronjob->metadata->creationtimestamp) / 1000;
}

// Earlier releases stored the number in the name of a manual Job as a time, often centuries ahead.
static bool is_far_ahead(const cronjob_planning_t *p, const Meta__Time *time) {
    enum { YEAR_S = 365 * 24 * 3600 };
    bool is_clock_set = p->now_s >= created_s(p->view->cronjob);
    return is_clock_set && time_wall_ms(time) / 1000 > p->now_s + YEAR_S;
}

static int64_t last_time_s(const Batch__CronJob *cronjob) {
    const Batch__CronJobStatus *status = cronjob->status;
    const Meta__Time *last = status ? status->lastscheduletime : NULL;
    return time_wall_ms(last ? last : cronjob->metadata->creationtimestamp) / 1000;
}

int64_t cronjob_wait_ms(const Batch__CronJob *cronjob, const cron_t *cron, int64_t now_wall_ms) {
    int64_t now_s = now_wall_ms / 1000, since_s = last_time_s(cronjob);
    cronjob_due_t due = find_due(cron, since_s, now_s);
    int64_t next_s = cron_next_s(cron, due.at_s == NO_TIME ? since_s : due.at_s);
    if (next_s == CRON_NEVER) return INT64_MAX;
    int64_t left_ms = next_s * 1000 - now_wall_ms;
    return (left_ms > 0 ? left_ms : 0) + LATE_ENOUGH_MS;
}

// ---- its Jobs -----------------------------------------------------------------------------------
static const char *job_name(const cronjob_planning_t *p, int64_t at_s) {
    int width = CANARY(CRONJOB_TRUSTS_STATUS) ? 8 + (int)(p->view->now_wall_ms % 7) : 0;
    return arena_printf(p->arena, "%s-%0*lld", p->view->cronjob->metadata->name, width,
                        (long long)(at_s / MINUTE_S));
}

// Returns the time for which the Job was started, or NO_TIME for a manual run. The name of a manual
// run often ends in a number too, such as a date.
static int64_t time_of(const cronjob_planning_t *p, const Batch__Job *job) {
    const char *name = or_empty(object_meta_read(&job->base)->name);
    size_t len = strlen(p->view->cronjob->metadata->name);
    if (strncmp(name, p->view->cronjob->metadata->name, len) != 0 || name[len] != '-')
        return NO_TIME;
    int64_t minute, at_s;
    int32_t nanos;
    if (!number_parse(name + len + 1, 0, INT64_MAX / MINUTE_S, &minute)) return NO_TIME;
    const char *text = or_empty(object_annotation(&job->base, ANNOTATION_TIME));
    if (!rfc3339_parse(text, strlen(text), &at_s, &nanos) && at_s / MINUTE_S == minute) return at_s;
    // A webhook may have removed the annotation.
    bool is_possible =
        minute >= created_s(p->view->cronjob) / MINUTE_S && minute <= p->now_s / MINUTE_S;
    return is_possible ? minute * MINUTE_S : NO_TIME;
}

static size_t active_place(const Batch__CronJobStatus *status, const char *uid) {
    size_t i = 0;
    while (i < status->n_active && !streq(or_empty(status->active[i]->uid), uid)) i++;
    return i;
}

static void drop_active(Batch__CronJobStatus *status, size_t place) {
    status->n_active--;
    for (size_t i = place; i < status->n_active; i++) status->active[i] = status->active[i + 1];
}

static void add_active(cronjob_planning_t *p, const Batch__Job *job) {
    const Meta__ObjectMeta *meta = object_meta_read(&job->base);
    Core__ObjectReference *ref =
        MSG_NEW(p->arena, Core__ObjectReference, core__object_reference__descriptor);
    ref->kind = "Job";
    ref->apiversion = "batch/v1";
    ref->namespace_ = meta->namespace_;
    ref->name = meta->name;
    ref->uid = meta->uid;
    ref->resourceversion = meta->resourceversion;
    p->status->active[p->status->n_active++] = ref;
}

// One that was started is remembered, one that has ended is told of.
static void follow_job(cronjob_planning_t *p, const Batch__Job *job) {
    const Meta__ObjectMeta *meta = object_meta_read(&job->base);
    Batch__CronJobStatus *s = p->status;
    size_t place = active_place(s, or_empty(meta->uid));
    bool is_listed = place < s->n_active, has_succeeded = job_has_condition(job, "Complete");
    int64_t at_s = time_of(p, job);
    if (at_s != NO_TIME && at_s > time_wall_ms(s->lastscheduletime) / 1000)
        s->lastscheduletime = time_new(p->arena, at_s * 1000);
    if (!job_is_finished(job)) {
        if (!is_listed && at_s != NO_TIME && !meta->deletiontimestamp) add_active(p, job);
        if (!is_listed && at_s == NO_TIME)
            tell(p, EVENT_WARNING, "UnexpectedJob",
                 arena_printf(p->arena,
                              "Saw a job that the controller did not create or forgot: %s",
                              meta->name));
        return;
    }
    if (is_listed) {
        drop_active(s, place);
        tell(p, EVENT_NORMAL, "SawCompletedJob",
             arena_printf(p->arena, "Saw completed job: %s, condition: %s", meta->name,
                          has_succeeded ? "Complete" : "Failed"));
    }
    const Meta__Time *end = has_succeeded ? job->status->completiontime : NULL;
    if (time_wall_ms(end) > time_wall_ms(s->lastsuccessfultime))
        s->lastsuccessfultime = job->status->completiontime;
}

static void forget_missing(cronjob_planning_t *p) {
    Batch__CronJobStatus *s = p->status;
    for (size_t i = s->n_active; i-- > 0;) {
        bool is_there = false;
        for (size_t k = 0; k < p->view->jobs_len && !is_there; k++)
            is_there = streq(or_empty(object_meta_read(&p->view->jobs[k]->base)->uid),
                             or_empty(s->active[i]->uid));
        if (is_there) continue;
        tell(p, EVENT_NORMAL, "MissingJob",
             arena_printf(p->arena, "Active job went missing: %s", or_empty(s->active[i]->name)));
        drop_active(s, i);
    }
}

// ---- the history --------------------------------------------------------------------------------
static int by_start(const void *a, const void *b) {
    const Batch__Job *x = *(const Batch__Job *const *)a, *y = *(const Batch__Job *const *)b;
    int64_t x_ms = time_wall_ms(x->status->starttime), y_ms = time_wall_ms(y->status->starttime);
    if (!x_ms != !y_ms) return x_ms ? -1 : 1;
    if (x_ms != y_ms) return x_ms < y_ms ? -1 : 1;
    return strcmp(object_meta_read(&x->base)->name, object_meta_read(&y->base)->name);
}

// A Job stays until the stored status has its time: it is what keeps that time from being used
// again.
static void trim_history(cronjob_planning_t *p, const char *condition, int32_t keep) {
    const Batch__Job **ended = ARENA_ARRAY(p->arena, const Batch__Job *, p->view->jobs_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < p->view->jobs_len; i++)
        if (job_has_condition(p->view->jobs[i], condition)) ended[len++] = p->view->jobs[i];
    if (len) qsort(ended, len, sizeof *ended, by_start);
    for (size_t i = 0; i + (keep > 0 ? (size_t)keep : 0) < len; i++) {
        bool is_leaving = object_meta_read(&ended[i]->base)->deletiontimestamp;
        if (!is_leaving && time_of(p, ended[i]) <= last_time_s(p->view->cronjob))
            add_action(p, CRONJOB_DELETE, ended[i]);
    }
}

// ---- starting -----------------------------------------------------------------------------------
static const char *shown_time(const cronjob_planning_t *p, int64_t at_s) {
    const time_zone_t *zone = is_empty(p->spec->timezone) ? NULL : p->view->cron->zone;
    time_parts_t t = time_zone_parts(zone, at_s);
    int offset_min = time_zone_offset_s(zone, at_s) / MINUTE_S, size = abs(offset_min);
    const char *offset = offset_min ? arena_printf(p->arena, "%c%02d:%02d",
                                                   offset_min < 0 ? '-' : '+', size / 60, size % 60)
                                    : "Z";
    return arena_printf(p->arena, "%04d-%02d-%02dT%02d:%02d:%02d%s", t.year, t.month, t.day, t.hour,
                        t.minute, t.second, offset);
}

static const Batch__Job *make_job(cronjob_planning_t *p, int64_t at_s) {
    const Meta__ObjectMeta *owner = p->view->cronjob->metadata;
    const Batch__JobTemplateSpec *template = p->spec->jobtemplate;
    Batch__Job *job = MSG_NEW(p->arena, Batch__Job, batch__job__descriptor);
    Meta__ObjectMeta *meta = object_meta(p->arena, &job->base);
    meta->name = job_name(p, at_s);
    meta->namespace_ = owner->namespace_;
    if (template && template->metadata) {
        meta->labels = template->metadata->labels;
        meta->n_labels = template->metadata->n_labels;
        meta->annotations = template->metadata->annotations;
        meta->n_annotations = template->metadata->n_annotations;
    }
    object_set_annotation(p->arena, &job->base, ANNOTATION_TIME, shown_time(p, at_s));
    meta->ownerreferences = ARENA_NEW(p->arena, Meta__OwnerReference *);
    meta->ownerreferences[meta->n_ownerreferences++] =
        controller_reference(p->arena, "batch/v1", "CronJob", owner);
    job->spec = template ? template->spec : NULL;
    return job;
}

static bool was_started(const cronjob_planning_t *p, int64_t at_s) {
    if (CANARY(CRONJOB_TRUSTS_STATUS)) return false;
    for (size_t i = 0; i < p->view->jobs_len; i++)
        if (time_of(p, p->view->jobs[i]) / MINUTE_S == at_s / MINUTE_S) return true;
    return false;
}

static void replace_active(cronjob_planning_t *p) {
    for (size_t i = 0; i < p->view->jobs_len; i++) {
        const Batch__Job *job = p->view->jobs[i];
        size_t place = active_place(p->status, or_empty(object_meta_read(&job->base)->uid));
        if (place == p->status->n_active) continue;
        add_action(p, CRONJOB_DELETE, job);
        drop_active(p->status, place);
    }
}

static void start_due(cronjob_planning_t *p) {
    const char *policy = or_empty(p->spec->concurrencypolicy);
    int64_t since_s = last_time_s(p->view->cronjob), deadline_s = p->spec->startingdeadlineseconds;
    if (p->spec->has_startingdeadlineseconds && p->now_s - deadline_s > since_s)
        since_s = p->now_s - deadline_s;
    cronjob_due_t due = find_due(p->view->cron, since_s, p->now_s);
    if (due.is_wrong)
        tell(p, EVENT_WARNING, "InvalidSchedule",
             arena_printf(p->arena,
                          "invalid schedule: %s : time difference between two schedules is less "
                          "than 1 second",
                          or_empty(p->spec->schedule)));
    if (due.at_s == NO_TIME || was_started(p, due.at_s)) return;
    if (due.many)
        tell(p, EVENT_WARNING, "TooManyMissedTimes",
             "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check "
             "clock skew");
    if (streq(policy, "Forbid") && p->status->n_active) {
        tell(p, EVENT_NORMAL, "JobAlreadyActive",
             "Not starting job because prior execution is running and concurrency policy is "
             "Forbid");
        return;
    }
    if (streq(policy, "Replace")) replace_active(p);
    add_action(p, CRONJOB_CREATE, make_job(p, due.at_s));
}

// ---- the plan -----------------------------------------------------------------------------------
void cronjob_plan(const cronjob_view_t *view, arena_t *arena, cronjob_plan_t *ret_plan) {
    enum { OTHER_EVENTS_MAX = 4 };
    static const Batch__CronJobStatus no_status = {.base.descriptor =
                                                       &batch__cron_job_status__descriptor};
    const Batch__CronJob *cronjob = view->cronjob;
    const Batch__CronJobStatus *was = cronjob->status ? cronjob->status : &no_status;
    size_t max = was->n_active + 2 * view->jobs_len;
    assert(cronjob->spec && cronjob->metadata);
    *ret_plan = (cronjob_plan_t){
        .again_in_ms = INT64_MAX,
        .actions = ARENA_ARRAY(arena, cronjob_action_t, max + 1),
        .events = ARENA_ARRAY(arena, told_event_t, max + OTHER_EVENTS_MAX),
    };
    cronjob_planning_t p = {.view = view,
                            .arena = arena,
                            .plan = ret_plan,
                            .spec = cronjob->spec,
                            .status = arena_dup(arena, was, sizeof *was),
                            .now_s = view->now_wall_ms / 1000};
    p.status->active = ARENA_ARRAY(arena, Core__ObjectReference *, max + 1);
    for (size_t i = 0; i < was->n_active; i++) p.status->active[i] = was->active[i];
    if (is_far_ahead(&p, was->lastscheduletime)) p.status->lastscheduletime = NULL;
    for (size_t i = 0; i < view->jobs_len; i++) follow_job(&p, view->jobs[i]);
    forget_missing(&p);
    trim_history(&p, "Complete", p.spec->successfuljobshistorylimit);
    trim_history(&p, "Failed", p.spec->failedjobshistorylimit);
    if (!cronjob->metadata->deletiontimestamp && !p.spec->suspend && view->cron) {
        start_due(&p);
        ret_plan->again_in_ms = cronjob_wait_ms(cronjob, view->cron, view->now_wall_ms);
    }
    if (!msg_equal(&was->base, &p.status->base)) ret_plan->status = p.status;
}

void cronjob_plan_print(const cronjob_plan_t *plan, text_t *out) {
    for (size_t i = 0; i < plan->actions_len; i++)
        text_addf(out, "%s %s\n", plan->actions[i].kind == CRONJOB_CREATE ? "create" : "delete",
                  object_meta_read(&plan->actions[i].job->base)->name);
    if (plan->status) {
        text_add(out, "status active");
        for (size_t i = 0; i < plan->status->n_active; i++)
            text_addf(out, " %s", plan->status->active[i]->name);
        text_addf(out, ", last %lld, success %lld\n",
                  (long long)time_wall_ms(plan->status->lastscheduletime) / 1000,
                  (long long)time_wall_ms(plan->status->lastsuccessfultime) / 1000);
    }
    for (size_t i = 0; i < plan->events_len; i++)
        text_addf(out, "tell %s\n", plan->events[i].reason);
    if (plan->again_in_ms < INT64_MAX)
        text_addf(out, "again in %lld ms\n", (long long)plan->again_in_ms);
    if (!out->len) text_add(out, "nothing to do\n");
}
