// Seeds that are spread over child processes.
#include "actors/simulate/simulate_jobs.h"
#include "runtime/base/log.h"
#include "support/leaks.h"
#include <signal.h>

enum { SEEDS = 40, WITHIN_MS = 600 * 1000 };

typedef struct {
    int verdicts, crashes;
    bool last_is_crash;
} verdicts_heard_t;

static void kill_a_child(void) {
    char pids[64] = "";
    FILE *in = fopen("/proc/thread-self/children", "re");
    cr_assert(in && fgets(pids, sizeof pids, in));
    (void)fclose(in);
    pid_t first = (pid_t)strtol(pids, NULL, 10);
    cr_assert_gt(first, 0);
    cr_assert_eq(kill(first, SIGKILL), 0);
}

static bool kill_at_first_verdict(void *arg, uint64_t seed, const simulate_verdict_t *verdict) {
    verdicts_heard_t *heard = arg;
    if (!heard->verdicts++) kill_a_child();
    heard->last_is_crash = verdict->promise == SIMULATE_DIED;
    heard->crashes += heard->last_is_crash;
    return true;
}

Test(simulate_jobs, a_crash_is_told_while_the_other_job_goes_on)
{
    scenario_t s = scenario_standard;
    s.nodes = 1;
    s.pods = 1;
    s.length_ms = 1000;
    log_set_level(LOG_LEVEL_ERROR);
    const simulate_jobs_t jobs = {.scenario = &s,
                                  .first_seed = 1,
                                  .seeds = SEEDS,
                                  .jobs = 2,
                                  .within_ms = WITHIN_MS,
                                  .at_least = SEEDS};
    verdicts_heard_t heard = {0};
    why_t why;
    cr_assert_eq(simulate_jobs(&jobs, kill_at_first_verdict, &heard, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(heard.crashes, 1);
    cr_assert_not(heard.last_is_crash);
    cr_assert_gt(heard.verdicts, SEEDS / 2);
    ASSERT_NO_LEAKS();
}
