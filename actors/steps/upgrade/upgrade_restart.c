#include "actors/steps/upgrade/upgrade_restart.h"
#include "actors/shared/operations/node_step.h"
#include "actors/steps/call/upgrade_call.h"
#include "actors/steps/upgrade/upgrade_survey.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include <unistd.h>

// Has the last reason why a machine on trial was not healthy. A master that watches its own trial
// reads it after going back.
#define UNHEALTHY_FILE "%s/upgrade-unhealthy"

enum {
    POLL_MS = 300,
    REPORT_MS = 60 * 1000,
    STEADY_MS = 10 * 1000,  // a machine is healthy for so long before its trial is confirmed
    WAY_BACK_MS = 60 * 1000 // after the trial's time
};

// ---- its turn -----------------------------------------------------------------------------------
// A verb that works without an object may have restarted another master a moment ago.
static err_t check_turn(const store_ops_t *ops, const Steps__Upgrade *u, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < u->n_other_masters; i++) {
        const char *other = u->other_masters[i];
        upgrade_state_t state;
        const err_t err = upgrade_survey_state(&ops->vars, &arena, other, &state, why);
        if (err) return why_wrap(why, err, "%s", other);
        if (*state.trial) return why_set(why, ERR_CONFLICT, "%s is being upgraded", other);
    }
    return upgrade_survey_check(ops, u->machine, why);
}

// A trial of the same version goes on.
static err_t check_machine(const store_ops_t *ops, arena_t *arena, const Steps__Upgrade *u,
                           upgrade_state_t *ret_state, why_t *why) {
    const err_t err = upgrade_survey_state(&ops->vars, arena, u->machine, ret_state, why);
    if (err || !*ret_state->trial || streq(ret_state->running, u->version)) return err;
    return why_set(why, ERR_CONFLICT, "it is still on trial");
}

// The sync of a replicated volume gets as much time as it needs.
err_t upgrade_restart_await(const store_ops_t *ops, arena_t *arena, const Steps__Upgrade *u,
                            upgrade_state_t *ret_state, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + u->trial_ms, report_ms = 0;
    bool is_syncing = false;
    while (upgrade_survey_copies(ops, &is_syncing, why) || check_turn(ops, u, why) ||
           check_machine(ops, arena, u, ret_state, why)) {
        if (is_syncing) deadline_ms = clock_monotonic_ms() + u->trial_ms;
        if (is_syncing && clock_monotonic_ms() >= report_ms) {
            node_step_progress(0, "%s waits: %s", u->machine, why->text);
            report_ms = clock_monotonic_ms() + REPORT_MS;
        }
        if (!wait_until(deadline_ms, POLL_MS))
            return why_wrap(why, ERR_UNAVAILABLE, "it was not restarted");
    }
    return ERR_OK;
}

// ---- its trial ----------------------------------------------------------------------------------
typedef struct {
    const store_ops_t *ops;
    const Steps__Upgrade *upgrade;
    const char *unhealthy_path;
    int64_t deadline_ms;
    bool has_begun;     // the machine has answered the step `try`
    char process[64];   // that has been healthy
    int64_t healthy_ms; // since when; 0: it is not
} trial_watch_t;

static void restart_clock(trial_watch_t *w) {
    w->deadline_ms = clock_monotonic_ms() + w->upgrade->trial_ms + WAY_BACK_MS;
}

// The restart may come before the answer.
static err_t begin_trial(trial_watch_t *w, arena_t *arena, why_t *why) {
    const Steps__Upgrade *u = w->upgrade;
    const char *const words[] = {"try", u->version,
                                 arena_printf(arena, "%lld", (long long)u->trial_ms), NULL};
    const char *answer;
    upgrade_state_t state;
    if (upgrade_restart_await(w->ops, arena, u, &state, why)) return ERR_INVALID;
    if (upgrade_state_next(&state, u->version, u->process) != TRIAL_BEGIN) return ERR_UNAVAILABLE;
    (void)unlink(w->unhealthy_path);
    const err_t err =
        upgrade_call(&w->ops->vars, arena, u->machine, words, (bytes_t){0}, &answer, why);
    w->has_begun = !err;
    if (!err) restart_clock(w);
    return err ? err : why_set(why, ERR_UNAVAILABLE, "it still runs its old version");
}

static err_t explain_failure(const trial_watch_t *w, const upgrade_state_t *state, why_t *why) {
    char unhealthy[WHY_TEXT_MAX];
    (void)fs_read_start(w->unhealthy_path, unhealthy, sizeof unhealthy);
    (void)unlink(w->unhealthy_path);
    return why_set(why, ERR_INVALID,
                   "it runs its old version again. The new one has failed: %s%s%s. See its log",
                   *state->failure ? state->failure
                                   : "a reboot, `troupe down` or another upgrade has ended it",
                   *unhealthy ? "; " : "", unhealthy);
}

static err_t confirm_if_steady(trial_watch_t *w, arena_t *arena, const upgrade_state_t *state,
                               int64_t since_ms, why_t *why) {
    const Steps__Upgrade *u = w->upgrade;
    const char *const words[] = {"confirm", u->version, NULL};
    const char *answer;
    if (*state->untested ? why_set(why, ERR_UNAVAILABLE, "%s", state->untested)
                         : upgrade_survey_check(w->ops, u->machine, why)) {
        (void)!fs_replace_unsynced(w->unhealthy_path, why->text, strlen(why->text), 0600, NULL);
        return ERR_UNAVAILABLE;
    }
    w->healthy_ms = since_ms && streq(w->process, state->process) ? since_ms : clock_monotonic_ms();
    (void)snprintf(w->process, sizeof w->process, "%s", state->process);
    const int64_t steady_ms = u->trial_ms / 4 < STEADY_MS ? u->trial_ms / 4 : STEADY_MS;
    if (clock_monotonic_ms() - w->healthy_ms < steady_ms)
        return why_set(why, ERR_UNAVAILABLE, "it has not been healthy for long enough");
    if (upgrade_call(&w->ops->vars, arena, u->machine, words, (bytes_t){0}, &answer, why))
        return ERR_UNAVAILABLE;
    (void)unlink(w->unhealthy_path);
    return ERR_OK;
}

// ERR_OK: the new version is installed. ERR_INVALID: it will not be.
static err_t poll_trial(trial_watch_t *w, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const Steps__Upgrade *u = w->upgrade;
    const int64_t since_ms = w->healthy_ms;
    upgrade_state_t state;
    w->healthy_ms = 0;
    if (upgrade_survey_state(&w->ops->vars, &arena, u->machine, &state, why))
        return ERR_UNAVAILABLE;
    switch (upgrade_state_next(&state, u->version, w->has_begun ? NULL : u->process)) {
    case TRIAL_BEGIN: return begin_trial(w, &arena, why);
    case TRIAL_WAIT: return why_set(why, ERR_UNAVAILABLE, "it still runs its old version");
    case TRIAL_WATCH: return confirm_if_steady(w, &arena, &state, since_ms, why);
    case TRIAL_FAILED: return explain_failure(w, &state, why);
    case TRIAL_CONFIRMED: break;
    }
    return ERR_OK;
}

err_t upgrade_restart(const store_ops_t *ops, const Steps__Upgrade *upgrade, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf(UNHEALTHY_FILE, ops->vars.run);
    trial_watch_t watch = {.ops = ops, .upgrade = upgrade, .unhealthy_path = path};
    restart_clock(&watch);
    for (;;) {
        const err_t err = poll_trial(&watch, why);
        if (!err || err == ERR_INVALID) return err;
        if (!wait_until(watch.deadline_ms, POLL_MS))
            return why_wrap(why, ERR_TIMEOUT, "its time is over");
    }
}
