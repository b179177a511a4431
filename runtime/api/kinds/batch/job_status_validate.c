// job_status_validate - what is wrong with a Job's status. Other controllers than the built-in one
// write it, too (spec.managedBy), so that much is held against what it was. A rule is asked only
// where what it is about has changed: older objects may break it.
#include "runtime/api/kinds/batch/job.h"
#include "runtime/api/values/index_set.h"

typedef struct {
    field_errors_t *e;
    const path_t *path; // "status"
    const Batch__Job *job, *old;
    const Batch__JobSpec *spec;
    const Batch__JobStatus *now, *was;
    bool is_complete, has_failed, is_finished;
    bool complete_changes, failed_changes, finished_changes;
} job_status_check_t;

// ---- small parts --------------------------------------------------------------------------------
static void tell_conditions(const job_status_check_t *c, const char *detail) {
    tell_invalid_raw(c->e, PATH(c->path, "conditions"), detail, NULL);
}

static const char *time_text(const job_status_check_t *c, const Meta__Time *time) {
    return go_message(c->e, time ? &time->base : NULL);
}

static bool same_time(const Meta__Time *a, const Meta__Time *b) {
    return time_wall_ms(a) == time_wall_ms(b);
}

static bool is_now(const job_status_check_t *c, const char *type) {
    return job_has_condition(c->job, type);
}
static bool was_then(const job_status_check_t *c, const char *type) {
    return job_has_condition(c->old, type);
}
static bool changes(const job_status_check_t *c, const char *type) {
    return is_now(c, type) != was_then(c, type);
}

static size_t uncounted(const Batch__JobStatus *status) {
    const Batch__UncountedTerminatedPods *u = status->uncountedterminatedpods;
    return u ? u->n_succeeded + u->n_failed : 0;
}

// ---- the status alone ---------------------------------------------------------------------------
static void check_uids(const job_status_check_t *c, const char *name, const char *const *at,
                       size_t len, const names_t *all, size_t before) {
    const path_t *path = PATH(PATH(c->path, "uncountedTerminatedPods"), name);
    for (size_t i = 0; i < len; i++) {
        if (is_empty(at[i]))
            tell_invalid(c->e, PATH_AT(path, i), "", "must not be empty");
        else if (names_repeat(all, before + i))
            tell_duplicate(c->e, PATH_AT(path, i), at[i]);
    }
}

static void check_counts(const job_status_check_t *c) {
    const Batch__JobStatus *s = c->now;
    check_not_negative(c->e, PATH(c->path, "active"), s->active);
    check_not_negative(c->e, PATH(c->path, "succeeded"), s->succeeded);
    check_not_negative(c->e, PATH(c->path, "failed"), s->failed);
    check_not_negative(c->e, PATH(c->path, "ready"), s->ready);
    check_not_negative(c->e, PATH(c->path, "terminating"), s->terminating);
    const Batch__UncountedTerminatedPods *u = s->uncountedterminatedpods;
    if (!u) return;
    const char **uids = ARENA_ARRAY(c->e->arena, const char *, u->n_succeeded + u->n_failed + 1);
    for (size_t i = 0; i < u->n_succeeded; i++) uids[i] = or_empty(u->succeeded[i]);
    for (size_t i = 0; i < u->n_failed; i++) uids[u->n_succeeded + i] = or_empty(u->failed[i]);
    names_t all = names_of(c->e->arena, uids, u->n_succeeded + u->n_failed, NAMES_ARE_ITEMS);
    check_uids(c, "succeeded", u->succeeded, u->n_succeeded, &all, 0);
    check_uids(c, "failed", u->failed, u->n_failed, &all, u->n_succeeded);
}

static void check_times(const job_status_check_t *c) {
    const Batch__JobStatus *s = c->now;
    const path_t *path = PATH(c->path, "completionTime");
    bool completion_changes = !same_time(s->completiontime, c->was->completiontime);
    if (c->complete_changes || completion_changes) {
        if (s->completiontime && !c->is_complete)
            tell_invalid_raw(c->e, path, time_text(c, s->completiontime),
                             "cannot set completionTime when there is no Complete=True condition");
        if (!s->completiontime && c->is_complete)
            tell_required(c->e, path, "completionTime is required for Complete jobs");
    }
    bool any_changes = completion_changes || !same_time(s->starttime, c->was->starttime);
    if (any_changes && s->starttime && s->completiontime &&
        time_wall_ms(s->completiontime) < time_wall_ms(s->starttime))
        tell_invalid_raw(c->e, path, time_text(c, s->completiontime),
                         "must be equal to or after `startTime`");
}

static void check_end(const job_status_check_t *c) {
    const Batch__JobStatus *s = c->now;
    if ((c->failed_changes ||
         !streq(or_empty(s->failedindexes), or_empty(c->was->failedindexes))) &&
        c->has_failed && !is_now(c, "FailureTarget"))
        tell_conditions(c, "cannot set Failed=True condition without the FailureTarget=true "
                           "condition");
    if ((c->complete_changes || changes(c, "SuccessCriteriaMet")) && c->is_complete &&
        !is_now(c, "SuccessCriteriaMet"))
        tell_conditions(c, "cannot set Complete=True condition without the SuccessCriteriaMet=true "
                           "condition");
    if (!c->is_finished) return;
    if ((c->finished_changes || s->active != c->was->active) && s->active > 0)
        tell_invalid_int(c->e, PATH(c->path, "active"), s->active,
                         "active>0 is invalid for finished job");
    bool is_empty_job = c->spec->suspend && c->spec->has_completions && !c->spec->completions;
    if ((c->finished_changes || !same_time(s->starttime, c->was->starttime)) && !is_empty_job &&
        !s->starttime)
        tell_required(c->e, PATH(c->path, "startTime"), "startTime is required for finished job");
    if ((c->finished_changes || uncounted(s) != uncounted(c->was)) && uncounted(s))
        tell_invalid_raw(c->e, PATH(c->path, "uncountedTerminatedPods"),
                         go_message(c->e, &s->uncountedterminatedpods->base),
                         "must be empty for finished job");
}

static void check_indexes(const job_status_check_t *c) {
    const Batch__JobStatus *s = c->now;
    const char *completed = or_empty(s->completedindexes), *failed = s->failedindexes;
    const path_t *completed_path = PATH(c->path, "completedIndexes"),
                 *failed_path = PATH(c->path, "failedIndexes");
    bool completed_changes = !streq(completed, or_empty(c->was->completedindexes));
    bool failed_changes = !failed != !c->was->failedindexes ||
                          !streq(or_empty(failed), or_empty(c->was->failedindexes));
    int32_t completions = c->spec->completions;
    bool per_index = c->spec->has_backofflimitperindex, has_limit = c->spec->has_completions;
    why_t why;
    if (completed_changes && has_limit && index_set_check(completed, completions, NULL, &why))
        tell_invalid(c->e, completed_path, completed,
                     arena_printf(c->e->arena, "error parsing completedIndexes: %s", why.text));
    if (failed_changes && has_limit && per_index && failed &&
        index_set_check(failed, completions, NULL, &why))
        tell_invalid(c->e, failed_path, failed,
                     arena_printf(c->e->arena, "error parsing failedIndexes: %s", why.text));
    if (completed_changes && *completed && !job_is_indexed(c->spec))
        tell_invalid(c->e, completed_path, completed,
                     "cannot set non-empty completedIndexes when non-indexed completion mode");
    if (failed_changes && failed && !per_index)
        tell_invalid(c->e, failed_path, failed,
                     "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
    if (!(failed_changes || completed_changes) || !has_limit || !failed) return;
    index_set_t a = index_set_parse(c->e->arena, completed, completions),
                b = index_set_parse(c->e->arena, failed, completions);
    for (size_t i = 0, k = 0; i < a.len && k < b.len;) {
        index_span_t x = a.at[i], y = b.at[k];
        if (x.first <= y.last && y.first <= x.last) {
            tell_invalid(c->e, failed_path, failed,
                         arena_printf(c->e->arena,
                                      "failedIndexes and completedIndexes overlap at index: %d",
                                      x.first > y.first ? x.first : y.first));
            return;
        }
        if (x.first <= y.first)
            i++;
        else
            k++;
    }
}

static void check_running(const job_status_check_t *c) {
    const Batch__JobStatus *s = c->now;
    bool terminating_changes = s->terminating != c->was->terminating;
    if ((c->finished_changes || terminating_changes) && c->is_finished && s->terminating > 0)
        tell_invalid_int(c->e, PATH(c->path, "terminating"), s->terminating,
                         "terminating>0 is invalid for finished job");
    bool counts_change = s->ready != c->was->ready || s->active != c->was->active;
    if (counts_change && s->has_ready && s->ready > s->active)
        tell_invalid_int(c->e, PATH(c->path, "ready"), s->ready,
                         "cannot set more ready pods than active");
    if (is_now(c, "SuccessCriteriaMet") && c->has_failed)
        tell_conditions(c, "cannot set SuccessCriteriaMet=True and Failed=true conditions");
    if (is_now(c, "SuccessCriteriaMet") && is_now(c, "FailureTarget"))
        tell_conditions(c, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
    if (c->spec->successpolicy && !is_now(c, "SuccessCriteriaMet") && c->is_complete)
        tell_conditions(c, "cannot set Complete=True for Job with SuccessPolicy unless "
                           "SuccessCriteriaMet=True");
}

// ---- what it was before -------------------------------------------------------------------------
static void check_change(const job_status_check_t *c) {
    static const char *const terminal[] = {"Failed", "Complete", "FailureTarget"};
    const Batch__JobStatus *s = c->now, *was = c->was;
    for (size_t i = 0; i < LENGTH_OF(terminal); i++)
        if (was_then(c, terminal[i]) && !is_now(c, terminal[i]))
            tell_conditions(c, arena_printf(c->e->arena,
                                            "cannot disable the terminal %s=True condition",
                                            terminal[i]));
    if (s->failed < was->failed)
        tell_invalid_int(c->e, PATH(c->path, "failed"), s->failed,
                         "cannot decrease the failed counter");
    // An Indexed Job with as many pods as completions may shrink.
    bool may_shrink = job_is_indexed(c->spec) && c->spec->has_completions &&
                      c->spec->completions == c->spec->parallelism;
    if (!may_shrink && s->succeeded < was->succeeded)
        tell_invalid_int(c->e, PATH(c->path, "succeeded"), s->succeeded,
                         "cannot decrease the succeeded counter");
    if (s->completiontime && was->completiontime &&
        !same_time(s->completiontime, was->completiontime))
        tell_invalid_raw(c->e, PATH(c->path, "completionTime"), time_text(c, s->completiontime),
                         TEXT_IMMUTABLE);
    bool resumes = was_then(c, "Suspended") && !is_now(c, "Suspended");
    if (!resumes && was->starttime && !same_time(s->starttime, was->starttime) && !c->spec->suspend)
        tell_invalid_raw(c->e, PATH(c->path, "startTime"), time_text(c, s->starttime),
                         "field is immutable for unsuspended job once set");
    if (was_then(c, "SuccessCriteriaMet") && !is_now(c, "SuccessCriteriaMet"))
        tell_conditions(c, "cannot disable the SuccessCriteriaMet=True condition");
    if (was_then(c, "Complete") && !was_then(c, "SuccessCriteriaMet") &&
        is_now(c, "SuccessCriteriaMet"))
        tell_conditions(c, "cannot set SuccessCriteriaMet=True for Job already has Complete=true "
                           "conditions");
}

void job_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    static const Batch__JobStatus no_status = {.base.descriptor = &batch__job_status__descriptor};
    static const Batch__JobSpec no_spec = {.base.descriptor = &batch__job_spec__descriptor};
    const Batch__Job *job = (const Batch__Job *)obj, *before = (const Batch__Job *)old;
    job_status_check_t c = {.e = e, .path = PATH(ROOT, "status"), .job = job, .old = before};
    c.spec = job->spec ? job->spec : &no_spec;
    c.now = job->status ? job->status : &no_status;
    c.was = before->status ? before->status : &no_status;
    c.is_complete = is_now(&c, "Complete");
    c.has_failed = is_now(&c, "Failed");
    c.is_finished = c.is_complete || c.has_failed;
    c.complete_changes = changes(&c, "Complete");
    c.failed_changes = changes(&c, "Failed");
    c.finished_changes = c.is_finished != (was_then(&c, "Complete") || was_then(&c, "Failed"));
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_counts(&c);
    if ((c.complete_changes || c.failed_changes) && c.is_complete && c.has_failed)
        tell_conditions(&c, "cannot set Complete=True and Failed=true conditions");
    if ((c.complete_changes || changes(&c, "FailureTarget")) && c.is_complete &&
        is_now(&c, "FailureTarget"))
        tell_conditions(&c, "cannot set Complete=True and FailureTarget=true conditions");
    check_times(&c);
    check_end(&c);
    check_indexes(&c);
    check_running(&c);
    check_change(&c);
}
