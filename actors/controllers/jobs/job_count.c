#include "actors/controllers/controller.h"
#include "actors/controllers/jobs/job_inner.h"
#include "runtime/base/canary.h"

// ---- counting -----------------------------------------------------------------------------------
typedef struct {
    const char **at;
    size_t len;
} uids_t;
typedef struct {
    job_planning_t *p;
    index_set_t stored; // completed indexes
    uids_t succeeded, failed;
} counting_t;

// Those that have lost their finalizer are counted now; the others stay named.
static uids_t keep_uncounted(job_planning_t *p, const char *const *uids, size_t len,
                             const map_t *tracked, int32_t *counter) {
    uids_t left = {ARENA_ARRAY(p->arena, const char *, len + JOB_UNCOUNTED_MAX + 1), 0};
    for (size_t i = 0; i < len; i++) {
        if (map_get(tracked, uids[i]))
            left.at[left.len++] = uids[i];
        else
            *counter += *counter < INT32_MAX;
    }
    return left;
}

// Does the stored status have all that is to be known of this pod?
static bool is_accounted(const counting_t *c, const job_pod_t *one) {
    return one->is_named ||
           (c->p->is_indexed && one->has_succeeded && index_set_has(&c->stored, one->index));
}

// Pods that are let go uncounted: they have no index that counts, or their failure is ignored.
static bool is_uncountable(const counting_t *c, const job_pod_t *one) {
    return (c->p->is_indexed && one->index == JOB_INDEX_NONE) ||
           (one->has_failed && one->failure == JOB_FAILURE_IGNORED);
}

static void count_pod(counting_t *c, const job_pod_t *one) {
    job_planning_t *p = c->p;
    bool ends = p->end.is_reached, fails = ends && !p->end.is_success;
    if (!one->is_tracked || one->state == JOB_POD_GIVEN_UP) return;
    if (!one->has_succeeded && !one->has_failed && !fails) {
        // The Job is complete without this pod, which is being deleted.
        if (ends) job_add_action(p, JOB_UNTRACK, one->pod, NULL);
        return;
    }
    if (one->is_held && !ends) return;
    if (is_accounted(c, one) || is_uncountable(c, one)) {
        job_add_action(p, JOB_UNTRACK, one->pod, NULL);
        return;
    }
    if (one->has_succeeded && p->is_indexed) return; // its index is written now
    if (CANARY(JOB_COUNTS_AT_ONCE)) {
        *(one->has_succeeded ? &p->status->succeeded : &p->status->failed) += 1;
        job_add_action(p, JOB_UNTRACK, one->pod, NULL);
        return;
    }
    uids_t *list = one->has_succeeded ? &c->succeeded : &c->failed;
    if (c->succeeded.len + c->failed.len < JOB_UNCOUNTED_MAX)
        list->at[list->len++] = or_empty(object_meta_read(&one->pod->base)->uid);
    else
        p->plan->cut = true;
}

void job_count_pods(job_planning_t *p) {
    Batch__UncountedTerminatedPods *now = MSG_NEW(p->arena, Batch__UncountedTerminatedPods,
                                                  batch__uncounted_terminated_pods__descriptor);
    const Batch__UncountedTerminatedPods *was = p->was->uncountedterminatedpods;
    if (!was) was = now;
    map_t tracked = {.borrows_keys = true};
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].is_tracked && p->pods[i].is_named)
            map_put(&tracked, object_meta_read(&p->pods[i].pod->base)->uid, &p->pods[i]);
    counting_t c = {.p = p};
    c.succeeded =
        keep_uncounted(p, was->succeeded, was->n_succeeded, &tracked, &p->status->succeeded);
    c.failed = keep_uncounted(p, was->failed, was->n_failed, &tracked, &p->status->failed);
    map_done(&tracked);
    if (p->is_indexed)
        c.stored =
            index_set_parse(p->arena, or_empty(p->was->completedindexes), p->spec->completions);
    for (size_t i = 0; i < p->pods_len; i++) count_pod(&c, &p->pods[i]);
    now->succeeded = c.succeeded.at;
    now->n_succeeded = c.succeeded.len;
    now->failed = c.failed.at;
    now->n_failed = c.failed.len;
    p->status->uncountedterminatedpods = now;
    if (!p->is_indexed) return;
    p->status->succeeded = index_set_count(&p->completed);
    p->status->completedindexes = index_set_text(p->arena, &p->completed);
    if (p->spec->has_backofflimitperindex)
        p->status->failedindexes = index_set_text(p->arena, &p->failed_indexes);
}

// ---- conditions ---------------------------------------------------------------------------------
// True: it has changed. A condition that is False from the beginning is not written.
static bool set_condition(job_planning_t *p, const char *type, bool value, const char *reason,
                          const char *message) {
    Batch__JobStatus *s = p->status;
    const char *text = value ? "True" : "False";
    size_t place = 0;
    while (place < s->n_conditions && !streq(or_empty(s->conditions[place]->type), type)) place++;
    const Batch__JobCondition *was = place < s->n_conditions ? s->conditions[place] : NULL;
    if (!was && !value) return false;
    if (was && streq(or_empty(was->status), text) && streq(or_empty(was->reason), reason) &&
        streq(or_empty(was->message), message))
        return false;
    Batch__JobCondition *c =
        MSG_NEW(p->arena, Batch__JobCondition, batch__job_condition__descriptor);
    c->type = type;
    c->status = text;
    c->reason = reason;
    c->message = message;
    c->lastprobetime = c->lasttransitiontime = time_new(p->arena, p->view->now_wall_ms);
    s->conditions[place] = c;
    s->n_conditions += !was;
    return true;
}

static void tell(job_planning_t *p, const char *type, const char *reason, const char *message) {
    assert(p->plan->events_len < LENGTH_OF(p->plan->events));
    p->plan->events[p->plan->events_len++] = (told_event_t){type, reason, message};
}

void job_set_suspended(job_planning_t *p) {
    if (p->spec->suspend) {
        if (set_condition(p, "Suspended", true, "JobSuspended", "Job suspended")) {
            tell(p, EVENT_NORMAL, "Suspended", "Job suspended");
            p->status->starttime = NULL;
        }
    } else if (set_condition(p, "Suspended", false, "JobResumed", "Job resumed")) {
        tell(p, EVENT_NORMAL, "Resumed", "Job resumed");
        p->status->starttime = time_new(p->arena, p->view->now_wall_ms);
    }
}

// Every pod is counted or given up, and none is left that may still do something.
static bool is_settled(const job_planning_t *p) {
    const Batch__UncountedTerminatedPods *u = p->status->uncountedterminatedpods;
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].is_tracked) return false;
    return !p->active && !p->leaving && !u->n_succeeded && !u->n_failed;
}

void job_set_end(job_planning_t *p) {
    const job_end_t *end = &p->end;
    set_condition(p, end->is_success ? "SuccessCriteriaMet" : "FailureTarget", true, end->reason,
                  end->message);
    if (!is_settled(p)) return;
    // A suspended Job has no start time, and a finished one needs it.
    if (!p->status->starttime) p->status->starttime = time_new(p->arena, p->view->now_wall_ms);
    set_condition(p, end->is_success ? "Complete" : "Failed", true, end->reason, end->message);
    if (!end->is_success) {
        tell(p, EVENT_WARNING, end->reason, end->message);
        return;
    }
    p->status->completiontime = time_new(p->arena, p->view->now_wall_ms);
    if (p->spec->has_completions && p->status->succeeded > p->spec->completions)
        tell(p, EVENT_WARNING, "TooManySucceededPods",
             "Too many succeeded pods running after completion count reached");
    tell(p, EVENT_NORMAL, "Completed", "Job completed");
}
