#include "actors/controllers/common/owned.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/jobs/job_inner.h"
#include "runtime/base/backoff.h"

static const backoff_t pod_backoff = {.first_ms = 10000, .max_ms = 10 * 60 * 1000};

// ---- back-off -----------------------------------------------------------------------------------
// How long the next pod has to wait after so many failures.
static int64_t wait_ms(const job_planning_t *p, int32_t failures, int64_t last_wall_ms) {
    int64_t left_ms = last_wall_ms + backoff_after_ms(pod_backoff, failures) - p->view->now_wall_ms;
    return failures && left_ms > 0 ? left_ms : 0;
}

// Pods whose end is not in the back-off yet. Where none is known, after a change of leaders, it is
// made from all that are there.
static bool is_new_to_backoff(const job_planning_t *p, const job_pod_t *one) {
    return p->view->backoff ? job_pod_is_news(p, one)
                            : one->is_tracked || one->state == JOB_POD_ENDED;
}

// Failures before the last success are forgotten.
void job_update_backoff(job_planning_t *p) {
    job_backoff_t *b = &p->plan->backoff;
    int64_t success_ms = INT64_MIN;
    for (size_t i = 0; i < p->pods_len; i++) {
        if (!p->pods[i].has_succeeded || !is_new_to_backoff(p, &p->pods[i])) continue;
        int64_t end_ms = job_pod_finished_wall_ms(p->pods[i].pod);
        if (end_ms > success_ms) success_ms = end_ms;
    }
    if (p->view->backoff && success_ms == INT64_MIN) *b = *p->view->backoff;
    for (size_t i = 0; i < p->pods_len; i++) {
        if (!p->pods[i].has_failed || !is_new_to_backoff(p, &p->pods[i])) continue;
        int64_t end_ms = job_pod_finished_wall_ms(p->pods[i].pod);
        if (end_ms <= success_ms) continue;
        b->failures++;
        if (end_ms > b->last_wall_ms) b->last_wall_ms = end_ms;
    }
}

// ---- pods that are too much ---------------------------------------------------------------------
// It is deleted once it has lost its finalizer.
static void give_up(job_planning_t *p, job_pod_t *one) {
    job_add_action(p, JOB_UNTRACK, one->pod, NULL);
    p->active--;
    p->ready -= pod_is_ready(one->pod);
    p->leaving++;
    one->state = JOB_POD_GIVEN_UP;
}

static int by_dispensability(const void *a, const void *b) {
    const job_pod_t *x = *(job_pod_t *const *)a, *y = *(job_pod_t *const *)b;
    return job_compare_dispensability(x->pod, y->pod);
}

// Does an active pod have an index that another has too, or none that counts?
static bool has_odd_indexes(const job_planning_t *p) {
    imap_t seen = {0};
    bool is_odd = false;
    for (size_t i = 0; i < p->pods_len && !is_odd; i++) {
        const job_pod_t *one = &p->pods[i];
        if (one->state != JOB_POD_ACTIVE) continue;
        is_odd =
            one->index == JOB_INDEX_NONE || imap_put(&seen, (uint64_t)one->index + 1, (void *)one);
    }
    imap_done(&seen);
    return is_odd;
}

// Puts the odd ones first; of those with the same index the last one is not odd. Returns how many.
static size_t odd_first(job_planning_t *p, job_pod_t **pods, size_t len) {
    job_pod_t **sorted = arena_dup(p->arena, pods, len * sizeof *sorted);
    imap_t seen = {0};
    size_t odd = 0, others = len;
    for (size_t i = len; i-- > 0;) {
        bool is_odd =
            sorted[i]->index == JOB_INDEX_NONE || imap_get(&seen, (uint64_t)sorted[i]->index + 1);
        if (is_odd) {
            pods[odd++] = sorted[i];
        } else {
            imap_put(&seen, (uint64_t)sorted[i]->index + 1, sorted[i]);
            pods[--others] = sorted[i];
        }
    }
    imap_done(&seen);
    return odd;
}

// False: none is too much.
static bool give_up_surplus(job_planning_t *p, size_t wanted) {
    bool is_odd = p->is_indexed && has_odd_indexes(p);
    if (p->active <= wanted && !is_odd) return false;
    job_pod_t **pods = ARENA_ARRAY(p->arena, job_pod_t *, p->active + 1);
    size_t len = 0;
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].state == JOB_POD_ACTIVE) pods[len++] = &p->pods[i];
    qsort(pods, len, sizeof *pods, by_dispensability);
    size_t surplus = len > wanted ? len - wanted : 0, odd = is_odd ? odd_first(p, pods, len) : 0;
    if (surplus < odd) surplus = odd;
    p->plan->cut |= surplus > JOB_BURST_MAX;
    for (size_t i = 0; i < surplus && i < JOB_BURST_MAX; i++) give_up(p, pods[i]);
    return true;
}

// ---- pods that are missing ----------------------------------------------------------------------
// A name that was tried before and whose outcome is unknown is used first: the retry then collides
// with itself.
static const char *name_for(job_planning_t *p, int32_t index, bool *used, uint64_t *seed) {
    const char *prefix = job_pod_prefix(p->arena, p->view->job, index);
    for (size_t i = 0; i < p->view->names_kept_len; i++) {
        const char *name = p->view->names_kept[i];
        if (used[i] || !has_prefix(name, prefix)) continue;
        used[i] = true;
        return name;
    }
    return generated_name(p->arena, arena_strndup(p->arena, prefix, strlen(prefix) - 1), seed);
}

// No other pod of its index may be made.
static bool takes_index(const job_planning_t *p, const job_pod_t *one) {
    return job_pod_is_active(p, one) ||
           (one->state == JOB_POD_LEAVING && job_waits_for_end(p->spec));
}

static const job_pod_t *held_for(const job_planning_t *p, int32_t index) {
    return index == JOB_INDEX_NONE ? NULL : imap_get(&p->held, (uint64_t)index + 1);
}

// The next indexes without a pod, if their back-off is over.
static size_t choose_indexes(job_planning_t *p, size_t missing, int32_t *ret_indexes) {
    index_set_t taken = job_indexes_of(p, takes_index);
    taken = index_set_union(p->arena, &taken, &p->completed);
    taken = index_set_union(p->arena, &taken, &p->failed_indexes);
    size_t len = index_set_missing(&taken, p->spec->completions, ret_indexes, missing), kept = 0;
    for (size_t i = 0; i < len; i++) {
        const job_pod_t *held = held_for(p, ret_indexes[i]);
        int64_t left_ms = held ? wait_ms(p, job_pod_failures_before(held->pod, true) + 1,
                                         job_pod_finished_wall_ms(held->pod))
                               : 0;
        if (left_ms)
            job_come_back_in(p, left_ms);
        else
            ret_indexes[kept++] = ret_indexes[i];
    }
    return kept;
}

static void make_missing(job_planning_t *p, size_t missing) {
    const job_backoff_t *backoff = &p->plan->backoff;
    int64_t left_ms = p->spec->has_backofflimitperindex
                          ? 0
                          : wait_ms(p, backoff->failures, backoff->last_wall_ms);
    if (left_ms) {
        job_come_back_in(p, left_ms);
        return;
    }
    p->plan->cut |= missing > p->view->create_max;
    if (missing > p->view->create_max) missing = p->view->create_max;
    int32_t *indexes = ARENA_ARRAY(p->arena, int32_t, missing + 1);
    bool *used = ARENA_ARRAY(p->arena, bool, p->view->names_kept_len + 1);
    uint64_t seed = p->view->seed;
    if (p->is_indexed) missing = choose_indexes(p, missing, indexes);
    size_t used_before = p->arena->used;
    for (size_t i = 0; i < missing; i++) {
        if (owned_plan_is_full(p->arena, used_before)) {
            p->plan->cut = true;
            missing = i;
            break;
        }
        int32_t index = p->is_indexed ? indexes[i] : JOB_INDEX_NONE;
        const job_pod_t *held = held_for(p, index);
        const char *name = name_for(p, index, used, &seed);
        job_add_action(p, JOB_CREATE, NULL,
                       job_make_pod(p->arena, p->view->job, index, held ? held->pod : NULL, name));
    }
    p->made = missing;
    p->active += missing;
}

// ---- how many -----------------------------------------------------------------------------------
static size_t wanted_pods(const job_planning_t *p) {
    size_t parallel = p->spec->parallelism > 0 ? (size_t)p->spec->parallelism : 0;
    if (p->spec->suspend) return 0;
    // One success is the end: those that still run may finish.
    if (!p->spec->has_completions) return p->succeeded ? p->active : parallel;
    int64_t left = p->spec->completions - p->succeeded;
    return left < 0 ? 0 : (size_t)left < parallel ? (size_t)left : parallel;
}

void job_manage_pods(job_planning_t *p) {
    size_t wanted = wanted_pods(p);
    if (give_up_surplus(p, wanted)) return;
    size_t there = p->active + (job_waits_for_end(p->spec) ? p->leaving : 0);
    if (there < wanted) make_missing(p, wanted - there);
}

// After a success they are given up; after a failure they have failed as well.
void job_end_pods(job_planning_t *p) {
    for (size_t i = 0; i < p->pods_len; i++) {
        job_pod_t *one = &p->pods[i];
        if (one->state != JOB_POD_ACTIVE) continue;
        if (p->end.is_success) {
            give_up(p, one);
            continue;
        }
        job_add_action(p, JOB_DELETE, one->pod, NULL);
        p->active--;
        p->ready -= pod_is_ready(one->pod);
        p->leaving++;
    }
}
