#include "actors/controllers/jobs/job_inner.h"
#include "runtime/api/kinds.h"
#include "runtime/format/number.h"

// ---- indexes ------------------------------------------------------------------------------------
index_set_t job_indexes_of(const job_planning_t *p, job_pod_test_fn *test) {
    int32_t *numbers = ARENA_ARRAY(p->arena, int32_t, p->pods_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].index != JOB_INDEX_NONE && test(p, &p->pods[i]))
            numbers[len++] = p->pods[i].index;
    return index_set_of(p->arena, numbers, len);
}

bool job_pod_is_active(const job_planning_t *p, const job_pod_t *one) {
    return one->state == JOB_POD_ACTIVE;
}

static bool is_success(const job_planning_t *p, const job_pod_t *one) {
    return one->is_tracked && one->has_succeeded;
}

static bool ends_index(const job_planning_t *p, const job_pod_t *one) {
    if (!one->is_tracked || !one->has_failed) return false;
    return one->failure == JOB_FAILURE_ENDS_INDEX ||
           (one->failure != JOB_FAILURE_IGNORED &&
            job_pod_failures_before(one->pod, false) >= p->spec->backofflimitperindex);
}

// The last failed pod of an index tells how often it has failed: it stays until the next is there.
static void hold_last_failures(job_planning_t *p) {
    index_set_t done = job_indexes_of(p, job_pod_is_active);
    done = index_set_union(p->arena, &done, &p->completed);
    done = index_set_union(p->arena, &done, &p->failed_indexes);
    for (size_t i = 0; i < p->pods_len; i++) {
        job_pod_t *one = &p->pods[i];
        bool is_waiting = one->is_tracked && one->has_failed && one->index != JOB_INDEX_NONE &&
                          !index_set_has(&done, one->index);
        if (!is_waiting) continue;
        job_pod_t *before = imap_get(&p->held, (uint64_t)one->index + 1);
        bool is_later = !before || (job_pod_failures_before(one->pod, true) >=
                                        job_pod_failures_before(before->pod, true) &&
                                    job_pod_finished_wall_ms(one->pod) >=
                                        job_pod_finished_wall_ms(before->pod));
        if (!is_later) continue;
        if (before) before->is_held = false;
        one->is_held = true;
        imap_put(&p->held, (uint64_t)one->index + 1, one);
    }
}

static void count_indexes(job_planning_t *p) {
    int32_t completions = p->spec->completions;
    index_set_t before = index_set_parse(p->arena, or_empty(p->was->completedindexes), completions),
                now = job_indexes_of(p, is_success);
    p->completed = index_set_union(p->arena, &before, &now);
    p->succeeded = index_set_count(&p->completed);
    if (!p->spec->has_backofflimitperindex) return;
    before = index_set_parse(p->arena, or_empty(p->was->failedindexes), completions);
    // The pods that a failed Job stops have not used up the retries of their indexes.
    const Batch__JobCondition *failure = job_condition(p->was, "FailureTarget");
    bool is_stopping = failure && streq(or_empty(failure->status), "True");
    now = is_stopping ? before : job_indexes_of(p, ends_index);
    p->failed_indexes = index_set_union(p->arena, &before, &now);
    hold_last_failures(p);
}

void job_sum_up(job_planning_t *p) {
    const Batch__UncountedTerminatedPods *u = p->was->uncountedterminatedpods;
    p->succeeded = p->was->succeeded + (u ? (int64_t)u->n_succeeded : 0);
    p->failed = p->was->failed + (u ? (int64_t)u->n_failed : 0);
    for (size_t i = 0; i < p->pods_len; i++) {
        if (!job_pod_is_news(p, &p->pods[i])) continue;
        p->succeeded += p->pods[i].has_succeeded;
        p->failed += p->pods[i].has_failed && p->pods[i].failure != JOB_FAILURE_IGNORED;
    }
    if (p->is_indexed) count_indexes(p);
}

// ---- causes -------------------------------------------------------------------------------------
void job_end_with(job_planning_t *p, bool success, const char *reason, const char *message) {
    p->end = (job_end_t){true, success, or_empty(reason), or_empty(message)};
}

// The exit code of a pod that the Job itself has stopped, as for a suspension, is no failure.
static void end_by_policy(job_planning_t *p) {
    for (size_t i = 0; i < p->pods_len && !p->end.is_reached; i++) {
        const job_pod_t *one = &p->pods[i];
        bool was_stopped = !one->is_tracked && object_meta_read(&one->pod->base)->deletiontimestamp;
        if (one->has_failed && !was_stopped && one->failure == JOB_FAILURE_ENDS_JOB)
            job_end_with(p, false, "PodFailurePolicy", one->message);
    }
}

// Pods that are restarted in place fail by restarts.
static bool restarts_too_often(const job_planning_t *p) {
    const Core__PodTemplateSpec *template = p->spec->template_;
    const char *policy = template && template->spec ? or_empty(template->spec->restartpolicy) : "";
    int64_t restarts = 0;
    if (!streq(policy, "OnFailure")) return false;
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].state != JOB_POD_ENDED) restarts += job_pod_restarts(p->pods[i].pod);
    return restarts > 0 && restarts >= p->spec->backofflimit;
}

static void end_by_failures(job_planning_t *p) {
    if (p->failed > p->spec->backofflimit || restarts_too_often(p))
        job_end_with(p, false, "BackoffLimitExceeded",
                     "Job has reached the specified backoff limit");
}

static void end_by_deadline(job_planning_t *p) {
    if (!p->spec->has_activedeadlineseconds || p->spec->suspend || !p->status->starttime) return;
    int64_t left_ms = time_wall_ms(p->status->starttime) +
                      number_duration_ms(p->spec->activedeadlineseconds) - p->view->now_wall_ms;
    if (left_ms <= 0)
        job_end_with(p, false, "DeadlineExceeded", "Job was active longer than specified deadline");
    else
        job_come_back_in(p, left_ms);
}

static void end_by_failed_indexes(job_planning_t *p) {
    int32_t failed = index_set_count(&p->failed_indexes);
    if (!failed) return;
    if (p->spec->has_maxfailedindexes && failed > p->spec->maxfailedindexes)
        job_end_with(p, false, "MaxFailedIndexesExceeded",
                     "Job has exceeded the specified maximal number of failed indexes");
    else if (failed + p->succeeded >= p->spec->completions)
        job_end_with(p, false, "FailedIndexes", "Job has failed indexes");
}

static bool is_met(const job_planning_t *p, const Batch__SuccessPolicyRule *rule) {
    if (!rule->succeededindexes)
        return rule->has_succeededcount && p->succeeded >= rule->succeededcount;
    index_set_t wanted = index_set_parse(p->arena, rule->succeededindexes, p->spec->completions);
    int32_t all = index_set_count(&wanted), has = index_set_common(&wanted, &p->completed);
    return all && (has == all || (rule->has_succeededcount && has >= rule->succeededcount));
}

static void end_by_success_policy(job_planning_t *p) {
    const Batch__SuccessPolicy *policy = p->spec->successpolicy;
    for (size_t i = 0; policy && p->completed.len && i < policy->n_rules; i++) {
        if (!is_met(p, policy->rules[i])) continue;
        job_end_with(p, true, "SuccessPolicy",
                     arena_printf(p->arena, "Matched rules at index %zu", i));
        return;
    }
}

// What was decided once stays; else the first cause counts, in Kubernetes' order.
void job_decide_end(job_planning_t *p) {
    static void (*const causes[])(job_planning_t *) = {
        end_by_policy,         end_by_failures,       end_by_deadline,
        end_by_failed_indexes, end_by_success_policy,
    };
    static const char *const decided[] = {"SuccessCriteriaMet", "FailureTarget"};
    for (size_t i = 0; i < LENGTH_OF(decided); i++) {
        const Batch__JobCondition *c = job_condition(p->was, decided[i]);
        if (!p->end.is_reached && c && streq(or_empty(c->status), "True"))
            job_end_with(p, i == 0, c->reason, c->message);
    }
    for (size_t i = 0; i < LENGTH_OF(causes) && !p->end.is_reached; i++) causes[i](p);
}
