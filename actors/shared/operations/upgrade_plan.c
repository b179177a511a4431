// upgrade_plan - the phases of an Upgrade. Pure.
//
//     Examining    the master reads the files, and asks all machines for their versions
//     Sending      each machine gets its file, whose program checks the configuration
//     Saving       the master writes a backup
//     Restarting   for each machine: wait for a sound cluster ─► trial ─► confirm
//     Releasing    a machine whose trial was given up goes back
//
// The steps run on a master, which calls the machines in the form that every version has. Each
// phase holds all locks, so that no other Upgrade outdates the survey.
#include "actors/shared/operations/operation_phases.h"
#include "actors/shared/operations/upgrade_choice.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/copies_status.h"
#include "runtime/api/message/msg.h"

enum {
    SILENCE_MS = 60 * 60 * 1000, // a slow link carries a file without any report
    END_TRIAL_MS = 20 * 1000,    // a machine that does not answer goes back at its timeout
};

#define EACH_MACHINE(choice, m)                                                                   \
    for (const upgrade_machine_t *m = (choice).at; m < (choice).at + (choice).len; m++) /* NOLINT \
                                                                                         */

static const Operations__UpgradeSpec *spec_of(const operation_plan_t *p) {
    return ((const Operations__Upgrade *)p->view->op)->spec;
}

// `m` may be NULL.
static Steps__Step *master_step(const operation_plan_t *p, const upgrade_machine_t *m,
                                Steps__Step__Action action) {
    const Operations__UpgradeSpec *spec = spec_of(p);
    Steps__Step *step = plan_node_step(p, or_empty(p->status->node), action);
    step->silence_ms = SILENCE_MS;
    step->upgrade = msg_new(p->arena, &steps__upgrade__descriptor);
    step->upgrade->files = m ? &spec->files[m->file] : spec->files;
    step->upgrade->n_files = m ? 1 : spec->n_files;
    step->upgrade->trial_ms =
        1000LL * (spec->has_timeoutseconds ? spec->timeoutseconds : UPGRADE_TIMEOUT_S);
    if (!m) return step;
    step->upgrade->machine = m->name;
    step->upgrade->version = m->version;
    return step;
}

// Returns the step once it has succeeded. `context` begins the message of a failure.
static const Operations__OperationStep *run_step(operation_plan_t *p, step_key_t key,
                                                 Steps__Step *request, const char *context) {
    const Operations__OperationStep *step = plan_try(p, key, (step_request_t){.step = request});
    if (!step || step_has_succeeded(step)) return step;
    plan_fail(p, "%s: %s", context, or_empty(step->message));
    return NULL;
}

static Operations__SurveyResult survey_of(const operation_plan_t *p) {
    return STEP_RESULT(step_result(plan_find(p, STEP_KEY(STEP_ID_SURVEY))), survey);
}

// The choice follows from the stored survey, so it is the same for each leader.
static bool choose(operation_plan_t *p, upgrade_choice_t *ret) {
    const Operations__SurveyResult survey = survey_of(p);
    why_t why;
    if (upgrade_choose(p->arena, &survey, ret, &why))
        return plan_fail(p, "nothing was changed: %s", why.text);
    return survey.n_versions == spec_of(p)->n_files ||
           plan_fail(p, "its status does not have the files of its spec");
}

// ---- before any restart -------------------------------------------------------------------------
static bool check(operation_plan_t *p) {
    upgrade_choice_t choice;
    if (is_empty(spec_of(p)->node) && is_empty(p->status->node) && p->view->masters_len > 1)
        return plan_fail(p, "there are several masters; name one in spec.node");
    return plan_choose_master(p, spec_of(p)->node, STEP_ID_BACKUP_REFUSED) &&
           run_step(p, STEP_KEY(STEP_ID_SURVEY), master_step(p, NULL, STEPS__STEP__ACTION__SURVEY),
                    "nothing was changed") &&
           choose(p, &choice);
}

static bool send_files(operation_plan_t *p) {
    upgrade_choice_t choice;
    if (!choose(p, &choice)) return false;
    EACH_MACHINE(choice, m)
    if (m->action == UPGRADE_BY_FILE &&
        !run_step(p, STEP_KEY(STEP_ID_SEND_VERSION, m->name),
                  master_step(p, m, STEPS__STEP__ACTION__SEND_VERSION),
                  PLAN_TEXT(p, "no machine was restarted. %s", m->name)))
        return false;
    return true;
}

static bool save_objects(operation_plan_t *p) {
    upgrade_choice_t choice;
    if (!choose(p, &choice)) return false;
    if (!upgrade_count(choice, UPGRADE_BY_FILE) || CANARY(UPGRADE_SKIPS_BACKUP)) return true;
    Steps__Step *step = master_step(p, NULL, STEPS__STEP__ACTION__SAVE_OBJECTS);
    step->upgrade->version = or_empty(survey_of(p).versions[0]->name);
    return run_step(p, STEP_KEY(STEP_ID_SAVE_OBJECTS), step,
                    "no machine was restarted, because the backup failed");
}

// ---- one machine --------------------------------------------------------------------------------
// Another master sees all of a trial. A machine that watches itself repeats the step after its
// restart.
static const char *choose_watcher(const operation_plan_t *p, const upgrade_machine_t *m) {
    const char *own = or_empty(p->status->node);
    if (!streq(own, m->name) && cluster_ready_node(p->cluster, own)) return own;
    for (size_t i = 0; i < p->view->masters_len; i++) {
        const char *name = p->view->masters[i];
        if (!streq(name, m->name) && cluster_ready_node(p->cluster, name)) return name;
    }
    return own;
}

// A step stays with its master while that one is Ready.
static Steps__Step *watcher_step(operation_plan_t *p, upgrade_choice_t choice,
                                 const upgrade_machine_t *m, step_key_t key,
                                 Steps__Step__Action action) {
    const Operations__OperationStep *begun = plan_find(p, key);
    Steps__Step *step = master_step(p, m, action);
    Steps__Upgrade *upgrade = step->upgrade;
    step->node = choose_watcher(p, m);
    if (begun && streq(or_empty(begun->state), OPERATION_RUNNING)) {
        if (cluster_ready_node(p->cluster, or_empty(begun->node)))
            step->node = begun->node;
        else if (!streq(step->node, or_empty(begun->node)))
            plan_drop(p, begun);
    }
    upgrade->other_masters = ARENA_ARRAY(p->arena, const char *, choice.len);
    for (const upgrade_machine_t *o = choice.at; o < choice.at + choice.len && o->is_master; o++)
        if (o != m && o->action != UPGRADE_BY_HAND)
            upgrade->other_masters[upgrade->n_other_masters++] = o->name;
    return step;
}

// The sync of a replicated volume may take hours. Backups go on meanwhile.
static bool waits_for_copies(operation_plan_t *p) {
    const cluster_objects_t *c = p->cluster;
    const copies_status_t copies = copies_status(p->arena, (ProtobufCMessage *const *)c->volumes.at,
                                                 c->volumes.len, c->nodes.at, c->nodes.len);
    if (copies.has_progress) plan_wait(p, OPERATION_WAIT_SYNC, "the sync of a replicated volume");
    return copies.has_progress;
}

static bool restart_machine(operation_plan_t *p, upgrade_choice_t choice,
                            const upgrade_machine_t *m, const char *context) {
    const step_key_t await = STEP_KEY(STEP_ID_AWAIT_TURN, m->name);
    const step_key_t restart = STEP_KEY(STEP_ID_RESTART, m->name);
    if (step_has_succeeded(plan_find(p, restart))) return true;
    if (!plan_find(p, await) && waits_for_copies(p)) return false;
    const Operations__OperationStep *turn =
        run_step(p, await, watcher_step(p, choice, m, await, STEPS__STEP__ACTION__AWAIT_CLUSTER),
                 context);
    if (!turn) return false;
    const Operations__TurnResult found = STEP_RESULT(turn->result, turn);
    const Operations__UpgradeMachine *now = found.n_machines ? found.machines[0] : NULL;
    const char *installed = problem_escape(p->arena, now ? now->installed : NULL);
    if (!now || (!streq(installed, m->installed) && !streq(installed, m->version)))
        return plan_fail(p, "%s: its version has changed since this upgrade began", context);
    Steps__Step *step = watcher_step(p, choice, m, restart, STEPS__STEP__ACTION__RESTART);
    step->upgrade->process = or_empty(now->process);
    return run_step(p, restart, step, context);
}

// ---- all machines -------------------------------------------------------------------------------
// The verb prints what to type on them.
static void note_left_out(operation_plan_t *p, upgrade_choice_t choice) {
    EACH_MACHINE(choice, m)
    if (m->action == UPGRADE_BY_HAND || m->action == UPGRADE_AWAY)
        plan_add_done(p, STEP_KEY(STEP_ID_LEAVE_OUT, m->name))->message =
            m->action == UPGRADE_AWAY ? m->problem : "it must be upgraded by hand";
}

// Returns a node that the survey has not seen, or NULL.
static const char *find_newcomer(const operation_plan_t *p, upgrade_choice_t choice) {
    for (size_t i = 0; i < p->cluster->nodes.len; i++) {
        const char *name = object_meta_read(p->cluster->nodes.at[i])->name;
        bool is_known = false;
        EACH_MACHINE(choice, m) is_known |= streq(m->name, name);
        if (!is_known) return name;
    }
    return NULL;
}

static bool restart_all(operation_plan_t *p) {
    upgrade_choice_t choice;
    if (!choose(p, &choice)) return false;
    const size_t all = upgrade_count(choice, UPGRADE_BY_FILE);
    size_t done = 0;
    EACH_MACHINE(choice, m)
    if (m->action == UPGRADE_BY_FILE &&
        !restart_machine(p, choice, m,
                         PLAN_TEXT(p, "stopped after %zu of %zu machines. %s", done++, all,
                                   m->name)))
        return false;
    note_left_out(p, choice);
    const char *rest = upgrade_describe_rest(p->arena, choice);
    if (rest) return plan_fail(p, "%s", rest);
    const char *newcomer = find_newcomer(p, choice);
    return !newcomer || plan_fail(p, "%s has joined meanwhile, and was left out", newcomer);
}

// The locks stay until the machine has restarted for the last time.
static bool end_trial(operation_plan_t *p, upgrade_choice_t choice, const upgrade_machine_t *m) {
    const step_key_t await = STEP_KEY(STEP_ID_AWAIT_RETURN, m->name);
    Steps__Step *step = master_step(p, m, STEPS__STEP__ACTION__END_TRIAL);
    step->node = m->is_witness ? choose_watcher(p, m) : m->name;
    if (!plan_try(p, STEP_KEY(STEP_ID_END_TRIAL, m->name),
                  (step_request_t){.step = step, .patience_ms = END_TRIAL_MS}))
        return false;
    step = watcher_step(p, choice, m, await, STEPS__STEP__ACTION__AWAIT_CLUSTER);
    step->upgrade->version = "";
    return plan_try(p, await, (step_request_t){.step = step});
}

static bool release(operation_plan_t *p) {
    upgrade_choice_t choice;
    const Operations__SurveyResult survey = survey_of(p);
    if (upgrade_choose(p->arena, &survey, &choice, NULL) || CANARY(UPGRADE_LEAVES_TRIAL))
        return true;
    EACH_MACHINE(choice, m) {
        const Operations__OperationStep *restart = plan_find(p, STEP_KEY(STEP_ID_RESTART, m->name));
        if (restart && !step_has_succeeded(restart) &&
            !step_has_failed_with(restart, ERR_INVALID) && m->action == UPGRADE_BY_FILE &&
            m->file < spec_of(p)->n_files)
            return end_trial(p, choice, m);
    }
    return true;
}

// An upgrade that was refused has left the cluster as it was.
static void report(const operation_plan_t *p, problems_t *out) {
    if (step_has_succeeded(plan_find(p, STEP_KEY(STEP_ID_SAVE_OBJECTS))))
        PROBLEMS_REPORT(out, PROBLEM_UPGRADE_FAILED, .cause = p->status->message);
}

enum { LOCK_ALL = LOCK_MACHINES | LOCK_REPOSITORY | LOCK_VOLUMES };
static const operation_phase_t phases[] = {
    {.name = "Examining", .run = check, .locks = LOCK_ALL},
    {.name = "Sending", .run = send_files, .locks = LOCK_ALL},
    {.name = UPGRADE_SAVING, .run = save_objects, .locks = LOCK_ALL},
    {.name = "Restarting", .run = restart_all, .locks = LOCK_ALL},
    {.name = OPERATION_RELEASING, .run = release, .locks = LOCK_ALL, .ignores_cancel = true},
    {0},
};

const operation_type_t upgrade_type = {.type = &operations__upgrade__descriptor,
                                       .phases = phases,
                                       .report = report};
