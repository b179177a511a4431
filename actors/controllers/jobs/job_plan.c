#include "actors/controllers/common/owned.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/jobs/job_inner.h"
#include "runtime/api/message/conditions.h"

// ---- for all parts ------------------------------------------------------------------------------
void job_add_action(job_planning_t *p, job_action_kind_t kind, const Core__Pod *pod,
                    Core__Pod *made) {
    p->plan->actions[p->plan->actions_len++] = (job_action_t){kind, pod, made};
}

void job_come_back_in(job_planning_t *p, int64_t delay_ms) {
    if (delay_ms < p->plan->again_in_ms) p->plan->again_in_ms = delay_ms;
}

const Batch__JobCondition *job_condition(const Batch__JobStatus *status, const char *type) {
    return CONDITION_OF(status, type);
}

bool job_pod_is_news(const job_planning_t *p, const job_pod_t *one) {
    return one->is_tracked && !one->is_named && (one->has_succeeded || one->has_failed) &&
           (!p->is_indexed || one->index != JOB_INDEX_NONE);
}

// ---- the pods -----------------------------------------------------------------------------------
static void add_pod(job_planning_t *p, const Core__Pod *pod, const map_t *named) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    bool has_ended = pod_has_ended(pod), is_leaving = meta->deletiontimestamp && !has_ended;
    int32_t index = p->is_indexed ? job_pod_index(pod) : JOB_INDEX_NONE;
    job_pod_t *one = &p->pods[p->pods_len++];
    *one = (job_pod_t){
        .pod = pod,
        .is_tracked = job_pod_is_tracked(pod),
        .has_succeeded = streq(phase, "Succeeded"),
        .has_failed = streq(phase, "Failed") || (is_leaving && !job_waits_for_end(p->spec)),
        .is_named = map_get(named, or_empty(meta->uid)) != NULL,
        .index = index < p->spec->completions ? index : JOB_INDEX_NONE,
    };
    one->state = has_ended         ? JOB_POD_ENDED
                 : is_leaving      ? JOB_POD_LEAVING
                 : one->is_tracked ? JOB_POD_ACTIVE
                                   : JOB_POD_GIVEN_UP;
    if (one->has_failed) one->failure = job_judge_failure(p->arena, p->spec, pod, &one->message);
    p->active += one->state == JOB_POD_ACTIVE;
    p->ready += one->state == JOB_POD_ACTIVE && pod_is_ready(pod);
    p->leaving += one->state == JOB_POD_LEAVING || one->state == JOB_POD_GIVEN_UP;
}

static void name_uncounted(map_t *named, const char *const *uids, size_t len) {
    for (size_t i = 0; i < len; i++) map_put(named, uids[i], (void *)uids[i]);
}

// False: pods have to be taken in or let go before anything else is decided.
static bool claim_pods(job_planning_t *p) {
    const selector_t *selector;
    const job_view_t *view = p->view;
    const Batch__UncountedTerminatedPods *u = p->was->uncountedterminatedpods;
    map_t named = {.borrows_keys = true};
    // A selector that cannot be read was refused by validation.
    if (selector_from_message(p->arena, p->spec->selector, &selector, NULL)) return false;
    if (u) name_uncounted(&named, u->succeeded, u->n_succeeded);
    if (u) name_uncounted(&named, u->failed, u->n_failed);
    for (size_t i = 0; i < view->pods_len; i++) {
        claim_t claim =
            claim_of(&view->job->base, selector, &view->pods[i]->base, i < view->own_len);
        if (claim == CLAIM_ADOPT) job_add_action(p, JOB_ADOPT, view->pods[i], NULL);
        if (claim == CLAIM_RELEASE) job_add_action(p, JOB_RELEASE, view->pods[i], NULL);
        if (claim == CLAIM_OWN) add_pod(p, view->pods[i], &named);
    }
    map_done(&named);
    return !p->plan->actions_len;
}

// ---- the plan -----------------------------------------------------------------------------------
static void plan_expiry(job_planning_t *p) {
    bool has_failed = job_has_condition(p->view->job, "Failed");
    const Batch__JobCondition *end = job_condition(p->was, has_failed ? "Failed" : "Complete");
    if (!p->spec->has_ttlsecondsafterfinished || p->is_leaving || !end->lasttransitiontime) return;
    int64_t left_ms = time_wall_ms(end->lasttransitiontime) +
                      (int64_t)p->spec->ttlsecondsafterfinished * 1000 - p->view->now_wall_ms;
    if (left_ms <= 0)
        job_add_action(p, JOB_EXPIRE, NULL, NULL);
    else
        job_come_back_in(p, left_ms);
}

static void begin_status(job_planning_t *p) {
    enum { CONDITIONS_NEW_MAX = 3 };
    Batch__JobStatus *s = arena_dup(p->arena, p->was, sizeof *p->was);
    Batch__JobCondition **before = s->conditions;
    s->conditions =
        ARENA_ARRAY(p->arena, Batch__JobCondition *, s->n_conditions + CONDITIONS_NEW_MAX);
    if (before) memcpy(s->conditions, before, s->n_conditions * sizeof *before);
    if (!s->starttime && !p->spec->suspend) s->starttime = time_new(p->arena, p->view->now_wall_ms);
    s->has_active = s->has_succeeded = s->has_failed = s->has_ready = s->has_terminating = true;
    p->status = s;
}

static void write_counts(job_planning_t *p) {
    // Where creations are refused, what is made now is not there before it is seen.
    bool is_refused = p->view->create_max < JOB_BURST_MAX;
    p->status->active = (int32_t)(p->active - (is_refused ? p->made : 0));
    p->status->ready = (int32_t)p->ready;
    p->status->terminating = (int32_t)p->leaving;
}

static bool is_complete(const job_planning_t *p) {
    if (p->active) return false;
    return p->spec->has_completions ? p->succeeded >= p->spec->completions : p->succeeded > 0;
}

static void decide(job_planning_t *p) {
    job_sum_up(p);
    job_update_backoff(p);
    for (size_t i = 0; i < p->pods_len; i++)
        if (p->pods[i].state == JOB_POD_GIVEN_UP)
            job_add_action(p, JOB_DELETE, p->pods[i].pod, NULL);
    job_decide_end(p);
    if (p->end.is_reached)
        job_end_pods(p);
    else
        job_manage_pods(p);
    if (!p->end.is_reached && is_complete(p))
        job_end_with(p, true, "CompletionsReached", "Reached expected number of succeeded pods");
    job_count_pods(p);
    write_counts(p);
    if (p->end.is_reached)
        job_set_end(p);
    else
        job_set_suspended(p);
}

void job_plan(const job_view_t *view, arena_t *arena, job_plan_t *ret_plan) {
    static const Batch__JobStatus no_status = {.base.descriptor = &batch__job_status__descriptor};
    const Batch__Job *job = view->job;
    assert(job && job->spec && job->metadata);
    *ret_plan = (job_plan_t){.again_in_ms = INT64_MAX};
    job_planning_t p = {.view = view, .arena = arena, .plan = ret_plan, .spec = job->spec};
    p.was = job->status ? job->status : &no_status;
    p.is_indexed = job_is_indexed(job->spec);
    p.is_leaving = job->metadata->deletiontimestamp;
    p.pods = ARENA_ARRAY(arena, job_pod_t, view->pods_len + 1);
    ret_plan->actions = ARENA_ARRAY(arena, job_action_t, 2 * view->pods_len + view->create_max + 1);
    if (job_is_finished(job)) {
        plan_expiry(&p);
        return;
    }
    if (job_is_foreign(job) || !claim_pods(&p)) return;
    begin_status(&p);
    // Of a Job that is being deleted only the numbers are told; job_strays lets its pods go.
    if (p.is_leaving)
        write_counts(&p);
    else
        decide(&p);
    imap_done(&p.held);
    if (!msg_equal(&p.was->base, &p.status->base)) ret_plan->status = p.status;
}

// ---- as text ------------------------------------------------------------------------------------
static void print_status(const Batch__JobStatus *s, text_t *out) {
    const Batch__UncountedTerminatedPods *u = s->uncountedterminatedpods;
    text_addf(out, "status %d active, %d ready, %d succeeded, %d failed", s->active, s->ready,
              s->succeeded, s->failed);
    if (s->terminating) text_addf(out, ", %d leaving", s->terminating);
    if (u && u->n_succeeded + u->n_failed)
        text_addf(out, ", uncounted %zu + %zu", u->n_succeeded, u->n_failed);
    if (!is_empty(s->completedindexes)) text_addf(out, ", indexes %s", s->completedindexes);
    if (!is_empty(s->failedindexes)) text_addf(out, ", failed indexes %s", s->failedindexes);
    for (size_t i = 0; i < s->n_conditions; i++)
        text_addf(out, ", %s%s", streq(s->conditions[i]->status, "True") ? "" : "not ",
                  s->conditions[i]->type);
    text_add(out, "\n");
}

void job_plan_print(const job_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {[JOB_DELETE] = "delete",
                                        [JOB_UNTRACK] = "untrack",
                                        [JOB_ADOPT] = "adopt",
                                        [JOB_RELEASE] = "release"};
    for (size_t i = 0; i < plan->actions_len; i++) {
        const job_action_t *a = &plan->actions[i];
        if (a->kind == JOB_EXPIRE)
            text_add(out, "expire\n");
        else if (a->kind == JOB_CREATE)
            text_addf(out, "create %s\n", a->made->metadata->name);
        else
            text_addf(out, "%s %s\n", verbs[a->kind], object_meta_read(&a->pod->base)->name);
    }
    if (plan->status) print_status(plan->status, out);
    for (size_t i = 0; i < plan->events_len; i++)
        text_addf(out, "tell %s: %s\n", plan->events[i].reason, plan->events[i].message);
    if (plan->cut) text_add(out, "and more\n");
    if (plan->again_in_ms < INT64_MAX)
        text_addf(out, "again in %lld ms\n", (long long)plan->again_in_ms);
    if (!plan->actions_len && !plan->status && plan->again_in_ms == INT64_MAX)
        text_add(out, "nothing to do\n");
}
