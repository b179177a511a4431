#include "actors/steps/upgrade/upgrade_steps.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/steps/backup/backup_file.h"
#include "actors/steps/call/upgrade_call.h"
#include "actors/steps/upgrade/upgrade_restart.h"
#include "actors/steps/upgrade/upgrade_survey.h"
#include "actors/steps/upgrade/upgrade_trial.h"
#include "actors/steps/upgrade/version_file.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"

enum {
    ATTEMPT_MS = 2000,
    MASTER_WAIT_MS = 60 * 1000,
    OTHER_WAIT_MS = 15 * 1000,    // for a worker, or for an election
    SEND_WAIT_MS = 3 * 60 * 1000, // a reboot takes less
};

static err_t read_version(const node_step_t *step, const Operations__UpgradeFile *named,
                          why_t *why) {
    CLEANUP(version_file_close) version_file_t file = {0};
    const char *path = or_empty(named->path);
    const err_t err = version_file_open(path, &file, why);
    if (err) return err;
    const char *sum = version_file_sum(step->arena, file.content);
    if (!streq(sum, or_empty(named->sha256)))
        return why_set(why, ERR_CORRUPT, "%s has another checksum: %s", path, sum);
    Operations__UpgradeVersion *version =
        msg_new(step->arena, &operations__upgrade_version__descriptor);
    version->name = arena_strdup(step->arena, file.end.name);
    version->architecture = arena_strdup(step->arena, file.end.arch);
    Operations__SurveyResult *result = NODE_STEP_RESULT(step, survey);
    result->versions[result->n_versions++] = version;
    return ERR_OK;
}

// A node that has just been restarted is not Ready for some seconds.
static int64_t time_to_recover(const Operations__SurveyResult *survey) {
    int64_t wait_ms = 0;
    for (size_t i = 0; i < survey->n_machines; i++) {
        if (!survey->machines[i]->problem) continue;
        if (streq(survey->machines[i]->role, MACHINE_ROLE_MASTER)) return MASTER_WAIT_MS;
        wait_ms = OTHER_WAIT_MS;
    }
    return wait_ms;
}

static err_t survey_machines(const store_ops_t *ops, arena_t *arena,
                             Operations__SurveyResult *result, why_t *why) {
    for (const int64_t began_ms = clock_monotonic_ms();;) {
        const err_t err = upgrade_survey(ops, arena, result, why);
        if (!wait_until(began_ms + (err ? OTHER_WAIT_MS : time_to_recover(result)), ATTEMPT_MS))
            return err;
    }
}

static err_t survey(const node_step_t *step, const store_ops_t *ops, why_t *why) {
    const Steps__Upgrade *upgrade = step->request->upgrade;
    err_t err = ERR_OK;
    Operations__SurveyResult *result = NODE_STEP_RESULT(step, survey);
    result->versions = ARENA_ARRAY(step->arena, Operations__UpgradeVersion *, upgrade->n_files + 1);
    for (size_t i = 0; !err && i < upgrade->n_files; i++)
        err = read_version(step, upgrade->files[i], why);
    return err ? err : survey_machines(ops, step->arena, result, why);
}

// The machine verifies the checksum of the spec, so a file that has changed since is refused.
static err_t send_version(const node_step_t *step, const store_ops_t *ops, why_t *why) {
    const Steps__Upgrade *upgrade = step->request->upgrade;
    CLEANUP(version_file_close) version_file_t file = {0};
    if (upgrade->n_files != 1) return why_set(why, ERR_BAD_REQUEST, "the step names no file");
    err_t err = version_file_open(or_empty(upgrade->files[0]->path), &file, why);
    if (err) return err;
    const char *const words[] = {"receive", upgrade->version, or_empty(upgrade->files[0]->sha256),
                                 NULL};
    for (int64_t deadline_ms = 0;;) {
        err = upgrade_call(&ops->vars, step->arena, upgrade->machine, words, file.content,
                           &step->result->note, why);
        if (!err || err == ERR_INVALID) return err;
        if (!deadline_ms) deadline_ms = clock_monotonic_ms() + SEND_WAIT_MS;
        node_step_progress(0, "%s", why->text);
        if (!wait_until(deadline_ms, ATTEMPT_MS)) return err;
    }
}

// Returns in *ret_has_it whether a machine runs that version, or starts it at a boot.
static err_t find_version(const store_ops_t *ops, const char *version, bool *ret_has_it,
                          why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Operations__SurveyResult *now = msg_new(&arena, &operations__survey_result__descriptor);
    const err_t err = survey_machines(ops, &arena, now, why);
    for (size_t i = 0; !err && i < now->n_machines; i++) {
        const Operations__UpgradeMachine *m = now->machines[i];
        if (m->problem && streq(m->role, MACHINE_ROLE_MASTER))
            return why_set(why, ERR_UNAVAILABLE, "%s: %s", m->name, m->problem);
        *ret_has_it |=
            streq(or_empty(m->running), version) || streq(or_empty(m->installed), version);
    }
    return err;
}

// The schedule does not delete a backup with this name. One from before the first restart stays.
static err_t save_objects(const node_step_t *step, const store_ops_t *ops, why_t *why) {
    const Steps__Upgrade *upgrade = step->request->upgrade;
    if (!single_file_is_name(upgrade->version))
        return why_set(why, ERR_BAD_REQUEST, "the step names no version");
    const char *folder = arena_printf(step->arena, "%s/" BACKUP_FOLDER, ops->vars.data);
    const char *path = arena_printf(step->arena, "%s/before-%s.backup", folder, upgrade->version);
    bool has_begun = false;
    err_t err = fs_is_missing(path) ? ERR_OK : find_version(ops, upgrade->version, &has_begun, why);
    if (err) return err;
    if (has_begun) {
        step->result->note = arena_printf(step->arena, "keeping the backup %s", path);
        return ERR_OK;
    }
    err = fs_make_dirs(folder, 0700, why);
    return err ? err
               : backup_file_write_named(step->arena, ops, path, true, &step->result->note, why);
}

static err_t await_cluster(const node_step_t *step, const store_ops_t *ops, why_t *why) {
    upgrade_state_t state;
    const err_t err = upgrade_restart_await(ops, step->arena, step->request->upgrade, &state, why);
    if (err) return err;
    Operations__UpgradeMachine *m = msg_new(step->arena, &operations__upgrade_machine__descriptor);
    m->name = step->request->upgrade->machine;
    m->installed = state.installed;
    m->process = state.process;
    Operations__TurnResult *result = NODE_STEP_RESULT(step, turn);
    result->machines = ARENA_ARRAY(step->arena, Operations__UpgradeMachine *, 1);
    result->machines[result->n_machines++] = m;
    return ERR_OK;
}

// The restart into the trial ends a step that the old version runs, so the step is repeated.
static err_t end_trial(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const Steps__Upgrade *upgrade = step->request->upgrade;
    if (streq(step->request->node, upgrade->machine)) {
        upgrade_trial_give_up(vars, upgrade->version);
        return ERR_OK;
    }
    const char *const words[] = {"give-up", upgrade->version, NULL};
    for (const int64_t deadline_ms = clock_monotonic_ms() + OTHER_WAIT_MS;;) {
        const char *answer;
        const err_t err =
            upgrade_call(vars, step->arena, upgrade->machine, words, (bytes_t){0}, &answer, why);
        if (!err || err == ERR_INVALID || !wait_until(deadline_ms, ATTEMPT_MS)) return err;
    }
}

err_t upgrade_steps_run(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const store_ops_t ops = {.vars = *vars, .is_quiet = true};
    switch (step->request->action) {
    case STEPS__STEP__ACTION__SURVEY: return survey(step, &ops, why);
    case STEPS__STEP__ACTION__SEND_VERSION: return send_version(step, &ops, why);
    case STEPS__STEP__ACTION__SAVE_OBJECTS: return save_objects(step, &ops, why);
    case STEPS__STEP__ACTION__AWAIT_CLUSTER: return await_cluster(step, &ops, why);
    case STEPS__STEP__ACTION__RESTART: return upgrade_restart(&ops, step->request->upgrade, why);
    case STEPS__STEP__ACTION__END_TRIAL: return end_trial(step, vars, why);
    default:
        return why_set(why, ERR_UNHANDLED, "this release has no step %d",
                       (int)step->request->action);
    }
}
