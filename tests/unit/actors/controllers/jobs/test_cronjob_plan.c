// cronjob_plan: a CronJob and its Jobs go in, the plan comes out as text.
#include "actors/controllers/jobs/cronjob_plan.h"
#include "runtime/api/kinds.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { MINUTE = 28401120, NOW_S = MINUTE * 60 + 30, JOBS_MAX = 8 }; // 2024-01-01 00:00:30Z

typedef struct {
    arena_t arena;
    Batch__CronJob *cronjob;
    const Batch__Job *jobs[JOBS_MAX];
    cron_t cron;
    cronjob_view_t view;
} cronjob_plan_world_t;

// `last`: the minute for which a Job was started last.
static cronjob_plan_world_t *new_world(const char *schedule, int last, const char *more) {
    cronjob_plan_world_t *w = NEW(cronjob_plan_world_t);
    w->cronjob = build(&w->arena, &batch__cron_job__descriptor,
                       "metadata.name=tick; metadata.namespace=default; metadata.uid=u-tick;"
                       "metadata.creationTimestamp=0; spec.concurrencyPolicy=Allow;"
                       "spec.successfulJobsHistoryLimit=3; spec.failedJobsHistoryLimit=1;"
                       "spec.jobTemplate.metadata.labels[a]=b;"
                       "spec.jobTemplate.spec.completions=1; status.lastSuccessfulTime=1");
    build_into(&w->arena, w->cronjob,
               arena_printf(&w->arena, "status.lastScheduleTime=%d; %s", last * 60, more));
    why_t why = {{0}};
    cr_assert_eq(cron_parse(&w->arena, schedule, &w->cron, &why), ERR_OK, "%s", why.text);
    w->view = (cronjob_view_t){.cronjob = w->cronjob,
                               .jobs = w->jobs,
                               .now_wall_ms = (int64_t)NOW_S * 1000,
                               .cron = &w->cron};
    return w;
}

#define ACTIVE(name) "status.active[0].name=" name "; status.active[0].uid=u-" name ";"
#define ENDED(type)                                                                             \
    "status.conditions[0].type=" type "; status.conditions[0].status=True; status.startTime=5;" \
    "status.completionTime=1;"

static void job(cronjob_plan_world_t *w, const char *name, const char *more) {
    Batch__Job *j = build(&w->arena, &batch__job__descriptor, "metadata.namespace=default");
    build_into(&w->arena, j,
               arena_printf(&w->arena, "metadata.name=%s; metadata.uid=u-%s; %s", name, name,
                            more));
    w->jobs[w->view.jobs_len++] = j;
}

#define EXPECT_PLAN(w, expected)                              \
    do {                                                      \
        cronjob_plan_world_t *w_ = (w);                       \
        cronjob_plan_t plan_;                                 \
        cronjob_plan(&w_->view, &w_->arena, &plan_);          \
        text_t got_ = {.arena = &w_->arena};                  \
        cronjob_plan_print(&plan_, &got_);                    \
        cr_expect_str_eq(got_.at, (expected), "%s", got_.at); \
        arena_done(&w_->arena);                               \
        free(w_);                                             \
        ASSERT_NO_LEAKS();                                    \
    } while (0)

Test(cronjob_plan, a_time_that_is_due_starts_a_job_named_after_it)
{
    cronjob_plan_world_t *w = new_world("* * * * *", MINUTE - 1, "");
    EXPECT_PLAN(w, "create tick-28401120\nagain in 30100 ms\n");
    w = new_world("* * * * *", MINUTE, "");
    EXPECT_PLAN(w, "again in 30100 ms\n");
}

Test(cronjob_plan, a_started_job_is_written_down_and_not_started_again)
{
    cronjob_plan_world_t *w = new_world("* * * * *", MINUTE - 1, "");
    job(w, "tick-28401120", "");
    EXPECT_PLAN(w, "status active tick-28401120, last 1704067200, success 1\nagain in 30100 ms\n");
}

Test(cronjob_plan, the_number_in_the_name_of_a_manual_job_is_no_schedule_time)
{
    static const char *const names[] = {"tick-1704067230", "tick-2401010000", "tick-20240101"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        cronjob_plan_world_t *w =
            new_world("* * * * *", MINUTE - 1,
                      "metadata.creationTimestamp=1704000000; spec.concurrencyPolicy=Replace");
        job(w, names[i], "");
        EXPECT_PLAN(w, "create tick-28401120\ntell UnexpectedJob\nagain in 30100 ms\n");
    }
}

Test(cronjob_plan, a_schedule_time_in_the_far_future_is_replaced)
{
    cronjob_plan_world_t *w = new_world("* * * * *", 1, "spec.suspend=true");
    w->cronjob->status->lastscheduletime->seconds = INT64_C(1704067230) * 60;
    job(w, "tick-28401119", ENDED("Complete"));
    EXPECT_PLAN(w, "status active, last 1704067140, success 1\n");
}

Test(cronjob_plan, an_interval_counts_from_the_second_of_the_last_start)
{
    cronjob_plan_world_t *w = new_world("@every 80s", MINUTE - 1, "");
    job(w, "tick-28401120",
        "metadata.annotations[batch.kubernetes.io/cronjob-scheduled-timestamp]="
        "2024-01-01T00:00:20Z");
    EXPECT_PLAN(w, "status active tick-28401120, last 1704067220, success 1\nagain in 70100 ms\n");
}

Test(cronjob_plan, of_missed_times_the_last_is_started)
{
    EXPECT_PLAN(new_world("*/20 * * * *", MINUTE - 60, ""),
                "create tick-28401120\nagain in 1170100 ms\n");
    EXPECT_PLAN(new_world("*/5 * * * *", MINUTE - 6000, ""),
                "create tick-28401120\ntell TooManyMissedTimes\nagain in 270100 ms\n");
    // Every minute of one day in the year: nothing is due every minute until now.
    EXPECT_PLAN(new_world("* * 1 6 *", MINUTE - 1051200, ""),
                "create tick-28094399\ntell TooManyMissedTimes\nagain in 13132770100 ms\n");
}

Test(cronjob_plan, what_is_too_late_is_left_out)
{
    EXPECT_PLAN(new_world("0 0 1 1 *", MINUTE - 1, "spec.startingDeadlineSeconds=20"),
                "again in 31622370100 ms\n");
    EXPECT_PLAN(new_world("0 0 1 1 *", MINUTE - 1, "spec.startingDeadlineSeconds=40"),
                "create tick-28401120\nagain in 31622370100 ms\n");
}

Test(cronjob_plan, an_active_job_is_joined_waited_for_or_replaced)
{
    static const char *const rows[][2] = {
        {"Allow", "create tick-28401120\nagain in 30100 ms\n"},
        {"Forbid", "tell JobAlreadyActive\nagain in 30100 ms\n"},
        {"Replace", "delete tick-28401119\ncreate tick-28401120\n"
                    "status active, last 1704067140, success 1\nagain in 30100 ms\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cronjob_plan_world_t *w = new_world("* * * * *", MINUTE - 1, ACTIVE("tick-28401119"));
        w->cronjob->spec->concurrencypolicy = rows[i][0];
        job(w, "tick-28401119", "");
        EXPECT_PLAN(w, rows[i][1]);
    }
}

Test(cronjob_plan, ended_jobs_are_told_of_and_old_ones_go)
{
    cronjob_plan_world_t *w =
        new_world("0 0 1 1 *", MINUTE, ACTIVE("tick-3") "spec.successfulJobsHistoryLimit=1");
    job(w, "tick-3", ENDED("Complete") "status.startTime=180; status.completionTime=200");
    job(w, "tick-1", ENDED("Complete"));
    job(w, "tick-2", ENDED("Failed"));
    EXPECT_PLAN(w, "delete tick-1\nstatus active, last 1704067200, success 200\n"
                   "tell SawCompletedJob\nagain in 31622370100 ms\n");
}

Test(cronjob_plan, a_job_stays_until_its_time_is_written_down)
{
    cronjob_plan_world_t *w = new_world("0 0 1 1 *", 1, "spec.successfulJobsHistoryLimit=0");
    job(w, "tick-28401120", ENDED("Complete"));
    EXPECT_PLAN(w, "status active, last 1704067200, success 1\nagain in 31622370100 ms\n");
}

Test(cronjob_plan, suspended_leaving_or_unreadable_it_starts_nothing)
{
    EXPECT_PLAN(new_world("* * * * *", 1, "spec.suspend=true"), "nothing to do\n");
    EXPECT_PLAN(new_world("* * * * *", 1, "metadata.deletionTimestamp=9"), "nothing to do\n");
    cronjob_plan_world_t *w = new_world("* * * * *", 1, ACTIVE("tick-1"));
    w->view.cron = NULL;
    EXPECT_PLAN(w, "status active, last 60, success 1\ntell MissingJob\n");
}

Test(cronjob_plan, a_job_is_made_from_the_template)
{
    cronjob_plan_world_t *w =
        new_world("TZ=Asia/Tokyo 0 9 * * *", MINUTE - 1, "spec.timeZone=Asia/Tokyo");
    cronjob_plan_t plan;
    cronjob_plan(&w->view, &w->arena, &plan);
    cr_assert_eq(plan.actions_len, 1);
    const Batch__Job *made = plan.actions[0].job;
    cr_expect_str_eq(made->metadata->ownerreferences[0]->uid, "u-tick");
    cr_expect_str_eq(object_label(&made->base, "a"), "b");
    cr_expect_str_eq(object_annotation(&made->base,
                                       "batch.kubernetes.io/cronjob-scheduled-timestamp"),
                     w->cron.zone ? "2024-01-01T09:00:00+09:00" : "2024-01-01T00:00:00Z");
    cr_expect_eq(made->spec->completions, 1);
    arena_done(&w->arena);
    free(w);
}
