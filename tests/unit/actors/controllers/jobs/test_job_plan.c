// job_plan: a Job and its pods go in, the plan comes out as text.
#include "actors/controllers/jobs/job_plan.h"
#include "runtime/base/rng.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { NOW_S = 1000, PODS_MAX = 40 };

typedef struct {
    arena_t arena;
    Batch__Job *job;
    const Core__Pod *pods[PODS_MAX];
    job_view_t view;
    job_backoff_t backoff;
} job_plan_world_t;

static job_plan_world_t *new_world(const char *more) {
    job_plan_world_t *w = NEW(job_plan_world_t);
    w->job = build(&w->arena, &batch__job__descriptor,
                   "metadata.name=work; metadata.namespace=default; metadata.uid=u-work;"
                   "metadata.generation=1; spec.parallelism=1; spec.completions=1;"
                   "spec.backoffLimit=6; spec.completionMode=NonIndexed;"
                   "spec.podReplacementPolicy=TerminatingOrFailed;"
                   "spec.selector.matchLabels[app]=work; spec.template.metadata.labels[app]=work;"
                   "spec.template.spec.restartPolicy=Never;"
                   "spec.template.spec.containers[0].name=c; status.startTime=900;"
                   "status.active=0; status.ready=0; status.terminating=0");
    build_into(&w->arena, w->job, more);
    // An empty list, as the first write of a status leaves it.
    if (!w->job->status->uncountedterminatedpods)
        w->job->status->uncountedterminatedpods =
            MSG_NEW(&w->arena, Batch__UncountedTerminatedPods,
                    batch__uncounted_terminated_pods__descriptor);
    w->view = (job_view_t){.job = w->job,
                           .pods = w->pods,
                           .now_wall_ms = NOW_S * 1000,
                           .seed = 7,
                           .create_max = JOB_BURST_MAX,
                           .backoff = &w->backoff};
    return w;
}

static void end_world(job_plan_world_t *w) {
    arena_done(&w->arena);
    free(w);
}

#define TRACKED       "metadata.finalizers[0]=batch.kubernetes.io/job-tracking;"
#define INDEX(number) "metadata.annotations[batch.kubernetes.io/job-completion-index]=" number ";"
#define RUNNING       "status.phase=Running;"
#define SUCCEEDED     "status.phase=Succeeded; status.containerStatuses[0].name=c;" ENDED_AT
#define FAILED        "status.phase=Failed; status.containerStatuses[0].name=c;" ENDED_AT
#define ENDED_AT      "status.containerStatuses[0].state.terminated.finishedAt=995;"
#define CODE(code)    "status.containerStatuses[0].state.terminated.exitCode=" code ";"
#define LEAVING       "metadata.deletionTimestamp=990;"

static void pod(job_plan_world_t *w, const char *name, const char *more) {
    Core__Pod *p = build(&w->arena, &core__pod__descriptor,
                         "metadata.namespace=default; metadata.creationTimestamp=800;"
                         "metadata.labels[app]=work; metadata.ownerReferences[0].uid=u-work;"
                         "metadata.ownerReferences[0].controller=true;");
    build_into(&w->arena, p,
               arena_printf(&w->arena, "metadata.name=%s; metadata.uid=u-%s; %s", name, name,
                            more));
    w->pods[w->view.pods_len++] = p;
    w->view.own_len = w->view.pods_len;
}

static const char *plan(job_plan_world_t *w) {
    job_plan_t out;
    job_plan(&w->view, &w->arena, &out);
    text_t text = {.arena = &w->arena};
    job_plan_print(&out, &text);
    return text_str(&text);
}

#define EXPECT_PLAN(w, expected)                        \
    do {                                                \
        job_plan_world_t *w_ = (w);                     \
        const char *got_ = plan(w_);                    \
        cr_expect_str_eq(got_, (expected), "%s", got_); \
        end_world(w_);                                  \
        ASSERT_NO_LEAKS();                              \
    } while (0)

Test(job_plan, missing_pods_are_made_and_names_of_unknown_outcome_used_again)
{
    static const char *const names[] = {"work-aaaaa", "work-bbbbb"};
    job_plan_world_t *w = new_world("spec.parallelism=2; spec.completions=5");
    w->view.names_kept = names;
    w->view.names_kept_len = 2;
    EXPECT_PLAN(w, "create work-aaaaa\ncreate work-bbbbb\n"
                   "status 2 active, 0 ready, 0 succeeded, 0 failed\n");
}

// The three steps of counting, one plan each.
Test(job_plan, a_pod_that_has_ended_is_named_before_its_finalizer_goes)
{
    job_plan_world_t *w = new_world("");
    pod(w, "a", TRACKED SUCCEEDED);
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 0 failed, uncounted 1 + 0, "
                   "SuccessCriteriaMet\n");
}

#define CRITERIA                                                                      \
    "status.conditions[0].type=SuccessCriteriaMet; status.conditions[0].status=True;" \
    "status.conditions[0].reason=CompletionsReached; status.conditions[0].message=enough;"

Test(job_plan, the_finalizer_of_a_named_pod_is_removed)
{
    job_plan_world_t *w = new_world(CRITERIA "status.uncountedTerminatedPods.succeeded[0]=u-a");
    pod(w, "a", TRACKED SUCCEEDED);
    EXPECT_PLAN(w, "untrack a\n");
}

Test(job_plan, a_named_pod_without_finalizer_is_counted_and_the_job_complete)
{
    job_plan_world_t *w = new_world(CRITERIA "status.uncountedTerminatedPods.succeeded[0]=u-a");
    pod(w, "a", SUCCEEDED);
    EXPECT_PLAN(w, "status 0 active, 0 ready, 1 succeeded, 0 failed, SuccessCriteriaMet, "
                   "Complete\ntell Completed: Job completed\n");
}

Test(job_plan, a_named_pod_that_is_gone_is_counted_too)
{
    job_plan_world_t *w =
        new_world("spec.completions=2; status.uncountedTerminatedPods.failed[0]=u-a");
    static const char *const names[] = {"work-aaaaa"};
    w->view.names_kept = names;
    w->view.names_kept_len = 1;
    EXPECT_PLAN(w, "create work-aaaaa\nstatus 1 active, 0 ready, 0 succeeded, 1 failed\n");
}

Test(job_plan, a_failed_pod_is_replaced_after_a_back_off)
{
    job_plan_world_t *w = new_world("");
    w->backoff = (job_backoff_t){1, 900000};
    pod(w, "a", TRACKED FAILED);
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 0 failed, uncounted 0 + 1\n"
                   "again in 15000 ms\n");
}

Test(job_plan, a_success_ends_the_back_off)
{
    job_plan_world_t *w =
        new_world("spec.completions=3; status.uncountedTerminatedPods.succeeded[0]=u-x");
    w->backoff = (job_backoff_t){3, 990000};
    pod(w, "a", TRACKED SUCCEEDED);
    job_plan_t out;
    job_plan(&w->view, &w->arena, &out);
    cr_expect_eq(out.backoff.failures, 0);
    cr_expect_eq(out.actions_len, 1);
    cr_expect_eq(out.actions[0].kind, JOB_CREATE);
    end_world(w);
}

Test(job_plan, too_many_failures_end_the_job_and_its_other_pods)
{
    job_plan_world_t *w = new_world("spec.backoffLimit=0; spec.parallelism=2; spec.completions=2");
    pod(w, "a", TRACKED FAILED);
    pod(w, "b", TRACKED RUNNING);
    EXPECT_PLAN(w, "delete b\nstatus 0 active, 0 ready, 0 succeeded, 0 failed, 1 leaving, "
                   "uncounted 0 + 2, FailureTarget\n");
}

Test(job_plan, a_failure_beyond_the_largest_count_ends_the_job)
{
    job_plan_world_t *w = new_world("status.failed=2147483647");
    pod(w, "a", TRACKED FAILED);
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 2147483647 failed, "
                   "uncounted 0 + 1, FailureTarget\n");
}

Test(job_plan, a_surplus_pod_loses_its_finalizer_first_then_it_is_deleted)
{
    job_plan_world_t *w = new_world("spec.completions=5");
    pod(w, "a", TRACKED RUNNING);
    pod(w, "b", TRACKED "status.phase=Pending;");
    pod(w, "c", RUNNING);
    EXPECT_PLAN(w, "delete c\nuntrack b\nstatus 1 active, 0 ready, 0 succeeded, 0 failed, "
                   "2 leaving\n");
}

Test(job_plan, orphans_are_taken_in_before_anything_else)
{
    job_plan_world_t *w = new_world("");
    pod(w, "a", "metadata.ownerReferences[0].controller=false;");
    w->view.own_len = 0;
    EXPECT_PLAN(w, "adopt a\n");
}

#define INDEXED "spec.completionMode=Indexed; spec.parallelism=3; spec.completions=4;"

Test(job_plan, each_index_without_a_pod_gets_one)
{
    static const char *const names[] = {"work-3-aaaaa", "work-1-bbbbb"};
    job_plan_world_t *w = new_world(INDEXED "status.completedIndexes=0");
    w->view.names_kept = names;
    w->view.names_kept_len = 2;
    pod(w, "two", TRACKED RUNNING INDEX("2"));
    EXPECT_PLAN(w, "create work-1-bbbbb\ncreate work-3-aaaaa\n"
                   "status 3 active, 0 ready, 1 succeeded, 0 failed, indexes 0\n");
}

Test(job_plan, a_made_pod_knows_its_index)
{
    job_plan_world_t *w = new_world(INDEXED "spec.backoffLimitPerIndex=2");
    job_plan_t out;
    job_plan(&w->view, &w->arena, &out);
    cr_assert_eq(out.actions_len, 3);
    const Core__Pod *made = out.actions[1].made;
    static const char index[] = "batch.kubernetes.io/job-completion-index";
    cr_expect_str_eq(made->metadata->generatename, "work-1-");
    cr_expect_str_eq(object_label(&made->base, index), "1");
    cr_expect_str_eq(made->spec->hostname, "work-1");
    cr_expect_str_eq(made->spec->containers[0]->env[0]->name, "JOB_COMPLETION_INDEX");
    cr_expect_str_eq(object_annotation(&made->base, "batch.kubernetes.io/job-index-failure-count"),
                     "0");
    cr_expect(job_pod_is_tracked(made));
    cr_expect_eq(w->job->spec->template_->spec->containers[0]->n_env, 0);
    end_world(w);
}

Test(job_plan, two_pods_of_one_index_and_one_beyond_the_last_are_too_many)
{
    job_plan_world_t *w = new_world(INDEXED "spec.completions=2");
    pod(w, "a", TRACKED RUNNING INDEX("0"));
    pod(w, "b", TRACKED "status.phase=Pending;" INDEX("0"));
    pod(w, "c", TRACKED RUNNING INDEX("2"));
    EXPECT_PLAN(w, "untrack c\nuntrack b\nstatus 1 active, 0 ready, 0 succeeded, 0 failed, "
                   "2 leaving\n");
}

Test(job_plan, an_index_that_has_failed_too_often_fails_alone)
{
    job_plan_world_t *w = new_world(INDEXED "spec.backoffLimitPerIndex=1; spec.completions=2");
    pod(w, "a",
        TRACKED FAILED INDEX(
            "0") "metadata.annotations[batch.kubernetes.io/job-index-failure-count]=1;");
    pod(w, "b", TRACKED RUNNING INDEX("1"));
    EXPECT_PLAN(w, "status 1 active, 0 ready, 0 succeeded, 0 failed, uncounted 0 + 1, "
                   "failed indexes 0\n");
}

Test(job_plan, the_pods_that_a_failed_job_stops_add_no_failed_index)
{
    job_plan_world_t *w = new_world(
        INDEXED "spec.backoffLimitPerIndex=0; spec.maxFailedIndexes=0; spec.completions=2; "
                "status.failedIndexes=0; status.failed=1; status.conditions[0].type=FailureTarget; "
                "status.conditions[0].status=True");
    pod(w, "b", TRACKED FAILED INDEX("1"));
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 1 failed, uncounted 0 + 1, "
                   "failed indexes 0, FailureTarget\n");
}

Test(job_plan, a_failed_pod_stays_until_the_next_of_its_index_is_there)
{
    job_plan_world_t *w = new_world(INDEXED "spec.backoffLimitPerIndex=3; spec.completions=1");
    pod(w, "a", TRACKED FAILED INDEX("0"));
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 0 failed\nagain in 5000 ms\n");
}

#define ON_CODE(rule, action, code)                                  \
    "spec.podFailurePolicy.rules[" rule "].action=" action ";"       \
    "spec.podFailurePolicy.rules[" rule "].onExitCodes.operator=In;" \
    "spec.podFailurePolicy.rules[" rule "].onExitCodes.values[0]=" code ";"

Test(job_plan, a_failure_means_what_the_policy_says)
{
    static const char *const rows[][2] = {
        {CODE("42"), "status 0 active, 0 ready, 0 succeeded, 0 failed, uncounted 0 + 1, "
                     "FailureTarget\n"},
        {CODE("7"), "untrack a\nagain in 5000 ms\n"},
        {CODE("1"), "status 0 active, 0 ready, 0 succeeded, 0 failed, uncounted 0 + 1\n"
                    "again in 5000 ms\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        job_plan_world_t *w = new_world(ON_CODE("0", "Ignore", "7") ON_CODE("1", "FailJob", "42"));
        pod(w, "a", arena_printf(&w->arena, "%s%s", TRACKED FAILED, rows[i][0]));
        EXPECT_PLAN(w, rows[i][1]);
    }
}

Test(job_plan, enough_successes_end_the_job_by_its_policy)
{
    job_plan_world_t *w = new_world(INDEXED "spec.successPolicy.rules[0].succeededIndexes=1-3;"
                                            "spec.successPolicy.rules[0].succeededCount=2;"
                                            "status.completedIndexes=1; status.succeeded=1");
    pod(w, "two", TRACKED SUCCEEDED INDEX("2"));
    pod(w, "three", TRACKED RUNNING INDEX("3"));
    EXPECT_PLAN(w, "untrack three\nstatus 0 active, 0 ready, 2 succeeded, 0 failed, 1 leaving, "
                   "indexes 1,2, SuccessCriteriaMet\n");
}

Test(job_plan, a_suspended_job_has_no_pods)
{
    job_plan_world_t *w = new_world("spec.suspend=true");
    pod(w, "a", TRACKED RUNNING);
    EXPECT_PLAN(w, "untrack a\nstatus 0 active, 0 ready, 0 succeeded, 0 failed, 1 leaving, "
                   "Suspended\ntell Suspended: Job suspended\n");
}

Test(job_plan, a_suspended_job_loses_its_start_time)
{
    job_plan_world_t *w = new_world("spec.suspend=true");
    job_plan_t out;
    job_plan(&w->view, &w->arena, &out);
    cr_assert_not_null(out.status);
    cr_expect_null(out.status->starttime);
    end_world(w);
}

Test(job_plan, a_suspended_job_that_ends_gets_a_start_time)
{
    job_plan_world_t *w = new_world("spec.suspend=true; spec.backoffLimit=0; status.failed=1");
    w->job->status->starttime = NULL;
    job_plan_t out;
    job_plan(&w->view, &w->arena, &out);
    cr_assert_not_null(out.status);
    cr_expect_not_null(out.status->starttime, "the API server refuses the status without it");
    end_world(w);
}

Test(job_plan, a_pod_that_was_stopped_for_a_suspension_does_not_fail_the_job)
{
    job_plan_world_t *w = new_world("spec.suspend=true;"
                                    "spec.podFailurePolicy.rules[0].action=FailJob;"
                                    "spec.podFailurePolicy.rules[0].onExitCodes.operator=NotIn;"
                                    "spec.podFailurePolicy.rules[0].onExitCodes.values[0]=42");
    pod(w, "a", LEAVING FAILED CODE("143"));
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 0 failed, Suspended\n"
                   "tell Suspended: Job suspended\n");
}

Test(job_plan, a_job_has_its_time)
{
    job_plan_world_t *w = new_world("spec.activeDeadlineSeconds=100; status.active=1");
    pod(w, "a", TRACKED RUNNING);
    EXPECT_PLAN(w, "delete a\nstatus 0 active, 0 ready, 0 succeeded, 0 failed, 1 leaving, "
                   "uncounted 0 + 1, FailureTarget\n");
    w = new_world("spec.activeDeadlineSeconds=130; status.active=1");
    pod(w, "a", TRACKED RUNNING);
    EXPECT_PLAN(w, "again in 30000 ms\n");
    w = new_world("spec.activeDeadlineSeconds=9223372036854775807; status.active=1");
    pod(w, "a", TRACKED RUNNING);
    EXPECT_PLAN(w, "again in 4294967196000 ms\n");
}

Test(job_plan, a_pod_that_leaves_is_replaced_at_once_or_once_it_has_ended)
{
    static const char *const names[] = {"work-aaaaa"};
    job_plan_world_t *w = new_world("");
    w->view.names_kept = names;
    w->view.names_kept_len = 1;
    w->view.now_wall_ms += 60000;
    pod(w, "a", TRACKED RUNNING LEAVING);
    EXPECT_PLAN(w, "create work-aaaaa\nstatus 1 active, 0 ready, 0 succeeded, 0 failed, "
                   "1 leaving, uncounted 0 + 1\n");
    w = new_world("spec.podReplacementPolicy=Failed");
    pod(w, "a", TRACKED RUNNING LEAVING);
    EXPECT_PLAN(w, "status 0 active, 0 ready, 0 succeeded, 0 failed, 1 leaving\n");
}

#define COMPLETE                                                            \
    "status.conditions[0].type=Complete; status.conditions[0].status=True;" \
    "status.conditions[0].lastTransitionTime=990;"

Test(job_plan, a_finished_job_is_kept_for_its_time)
{
    job_plan_world_t *w = new_world(COMPLETE "spec.ttlSecondsAfterFinished=30");
    EXPECT_PLAN(w, "again in 20000 ms\n");
    w = new_world(COMPLETE "spec.ttlSecondsAfterFinished=10");
    EXPECT_PLAN(w, "expire\n");
    w = new_world(COMPLETE);
    EXPECT_PLAN(w, "nothing to do\n");
}

Test(job_plan, a_job_of_another_controller_is_left_alone)
{ EXPECT_PLAN(new_world("spec.managedBy=example.com/other"), "nothing to do\n"); }

// ---- obeying the plans --------------------------------------------------------------------------
// Writes are lost, pods end in any order; at the end just as many successes are counted as there
// were. What is lost is done again, as the shell does it.
typedef struct {
    job_plan_world_t *w;
    rng_t rng;
    int ended; // pods that succeeded and were not given up
} job_plan_run_t;

static Core__Pod *pod_at(job_plan_run_t *r, size_t i) { return (Core__Pod *)r->w->pods[i]; }

static void remove_pod(job_plan_run_t *r, size_t i) {
    r->w->pods[i] = r->w->pods[--r->w->view.pods_len];
    r->w->view.own_len = r->w->view.pods_len;
}

static void obey(job_plan_run_t *r, const job_action_t *a) {
    job_plan_world_t *w = r->w;
    if (rng_below(&r->rng, 4) == 0) return; // lost
    if (a->kind == JOB_CREATE) {
        cr_assert_lt(w->view.pods_len, PODS_MAX);
        a->made->metadata->uid = a->made->metadata->name;
        w->pods[w->view.pods_len++] = msg_dup(&w->arena, &a->made->base);
        w->view.own_len = w->view.pods_len;
        return;
    }
    for (size_t i = 0; i < w->view.pods_len; i++) {
        if (pod_at(r, i) != a->pod) continue;
        if (a->kind == JOB_UNTRACK) pod_at(r, i)->metadata->n_finalizers = 0;
        if (a->kind == JOB_DELETE) remove_pod(r, i);
        return;
    }
}

static void end_some_pods(job_plan_run_t *r) {
    for (size_t i = 0; i < r->w->view.pods_len; i++) {
        Core__Pod *p = pod_at(r, i);
        if (p->status || rng_below(&r->rng, 3)) continue;
        bool succeeds = rng_below(&r->rng, 4) != 0;
        build_into(&r->w->arena, p, succeeds ? SUCCEEDED : FAILED);
        r->ended += succeeds && p->metadata->n_finalizers;
    }
}

Test(job_plan, whatever_is_lost_each_success_is_counted_once)
{
    for (uint64_t seed = 1; seed <= 60; seed++) {
        job_plan_run_t r = {
            .w = new_world("spec.parallelism=3; spec.completions=7; spec.backoffLimit=99")};
        rng_init(&r.rng, seed);
        int rounds = 0;
        for (; rounds < 300 && !job_is_finished(r.w->job); rounds++) {
            job_plan_t out;
            r.w->view.seed = rng_next(&r.rng);
            r.w->view.now_wall_ms += 700000; // past any back-off
            job_plan(&r.w->view, &r.w->arena, &out);
            if (out.status && rng_below(&r.rng, 4)) {
                r.w->job->status = out.status;
                r.w->backoff = out.backoff;
            }
            for (size_t i = 0; i < out.actions_len; i++) obey(&r, &out.actions[i]);
            end_some_pods(&r);
        }
        cr_expect_lt(rounds, 300, "seed %d does not end", (int)seed);
        cr_expect_eq(r.w->job->status->succeeded, r.ended, "seed %d: counted %d of %d", (int)seed,
                     r.w->job->status->succeeded, r.ended);
        cr_expect_geq(r.ended, 7);
        end_world(r.w);
    }
}
