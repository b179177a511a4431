#include "tests/support/volumes/upgrade_model.h"
#include "actors/shared/operations/upgrade_state.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/message/msg.h"

enum { STEP_MS = 300, WATCH_MS = 4000, BAD_VERSION_MS = 1500 };

static void expect(upgrade_model_t *m, bool holds, const char *promise) {
    if (!holds && !m->broken) m->broken = promise;
}

static bool is_master(const model_machine_t *machine) { return *machine->name == 'm'; }

static model_machine_t *machine_of(upgrade_model_t *m, const Steps__Step *step) {
    model_machine_t *machine = m->machines;
    while (!streq(machine->name, step->upgrade->machine)) machine++;
    return machine;
}

static trial_next_t next_for(upgrade_model_t *m, const Steps__Step *step, const char *process) {
    const model_machine_t *machine = machine_of(m, step);
    const upgrade_state_t state = {.running = machine->running,
                                   .installed = machine->installed,
                                   .trial = machine->trial_end_ms ? "yes" : "",
                                   .process = arena_printf(&m->arena, "%lld",
                                                           (long long)machine->process)};
    return upgrade_state_next(&state, step->upgrade->version, process);
}

static Operations__UpgradeMachine *describe(arena_t *arena, const model_machine_t *machine) {
    Operations__UpgradeMachine *found = msg_new(arena, &operations__upgrade_machine__descriptor);
    found->name = machine->name;
    found->role = is_master(machine) ? "master" : "worker";
    found->release = arena_strndup(arena, machine->running, strcspn(machine->running, "-"));
    found->running = machine->running;
    found->installed = machine->installed;
    found->process = arena_printf(arena, "%lld", (long long)machine->process);
    return found;
}

static void survey(const upgrade_model_t *m, const Steps__Step *step, arena_t *arena,
                   Operations__SurveyResult *result) {
    result->versions = ARENA_ARRAY(arena, Operations__UpgradeVersion *, 1);
    result->versions[result->n_versions++] =
        msg_new(arena, &operations__upgrade_version__descriptor);
    result->versions[0]->name = arena_printf(arena, "0.4.%s-x", step->upgrade->files[0]->path + 1);
    result->machines = ARENA_ARRAY(arena, Operations__UpgradeMachine *, m->len);
    for (size_t i = m->len; i-- > 0;)
        result->machines[result->n_machines++] = describe(arena, &m->machines[i]);
}

static const char *await_cluster(upgrade_model_t *m, const Steps__Step *step, arena_t *arena,
                                 Operations__TurnResult *result) {
    if (upgrade_model_has_trial(m)) return "a machine is being upgraded";
    result->machines = ARENA_ARRAY(arena, Operations__UpgradeMachine *, 1);
    result->machines[result->n_machines++] = describe(arena, machine_of(m, step));
    return NULL;
}

static void begin_trial(upgrade_model_t *m, const Steps__Step *step) {
    model_machine_t *machine = machine_of(m, step);
    const char *key = arena_printf(&m->arena, "%s/%s", step->operation, machine->name);
    if (next_for(m, step, step->upgrade->process) != TRIAL_BEGIN) return;
    expect(m, map_get(&m->done, step->operation), "a backup comes before the first restart");
    expect(m, !map_get(&m->done, key), "an upgrade restarts a machine once");
    for (const model_machine_t *other = m->machines; other < m->machines + m->len; other++) {
        expect(m, !other->trial_end_ms, "one machine at a time is on trial");
        expect(m,
               is_master(machine) || !is_master(other) ||
                   strverscmp(other->installed, step->upgrade->version) >= 0,
               "no worker is newer than a master");
    }
    map_put(&m->done, key, m);
    machine->next = arena_strdup(&m->arena, step->upgrade->version);
    machine->trial_end_ms =
        sim_now_ms(m->sim) +
        (strstr(machine->next, "bad") ? BAD_VERSION_MS : step->upgrade->trial_ms);
}

static const char *end_trial(upgrade_model_t *m, const Steps__Step *step) {
    model_machine_t *machine = machine_of(m, step);
    const trial_next_t next = next_for(m, step, NULL);
    if (next == TRIAL_CONFIRMED) return NULL;
    if (next != TRIAL_WATCH || strstr(machine->running, "bad")) return "the new version has failed";
    machine->installed = machine->running;
    machine->trial_end_ms = 0;
    m->confirmed++;
    return NULL;
}

static void give_up(upgrade_model_t *m, const Steps__Step *step) {
    model_machine_t *machine = machine_of(m, step);
    if (machine->trial_end_ms && streq(machine->running, step->upgrade->version))
        machine->trial_end_ms = sim_now_ms(m->sim);
}

bool upgrade_model_has_trial(const upgrade_model_t *m) {
    for (size_t i = 0; i < m->len; i++)
        if (m->machines[i].trial_end_ms) return true;
    return false;
}

int64_t upgrade_model_step(upgrade_model_t *m, const Steps__Step *step, arena_t *arena,
                           Steps__Report *report) {
    const bool restarts = step->action == STEPS__STEP__ACTION__RESTART;
    const char *why = NULL;
    if (!report && restarts) begin_trial(m, step);
    if (!report) return restarts ? WATCH_MS : STEP_MS;
    report->result = msg_new(arena, &operations__step_result__descriptor);
    if (step->action == STEPS__STEP__ACTION__SURVEY)
        survey(m, step, arena, STEP_RESULT_EDIT(arena, report->result, survey));
    if (step->action == STEPS__STEP__ACTION__SAVE_OBJECTS) map_put(&m->done, step->operation, m);
    if (step->action == STEPS__STEP__ACTION__AWAIT_CLUSTER)
        why = await_cluster(m, step, arena, STEP_RESULT_EDIT(arena, report->result, turn));
    if (restarts) why = end_trial(m, step);
    if (step->action == STEPS__STEP__ACTION__END_TRIAL) give_up(m, step);
    report->err = why ? ERR_INVALID : ERR_OK;
    report->why = or_empty(why);
    return 0;
}

void upgrade_model_tick(upgrade_model_t *m) {
    for (model_machine_t *machine = m->machines; machine < m->machines + m->len; machine++) {
        if (machine->trial_end_ms && sim_now_ms(m->sim) >= machine->trial_end_ms) {
            machine->next = machine->installed;
            machine->trial_end_ms = 0;
        }
        if (!machine->next) continue;
        machine->running = machine->next;
        machine->next = NULL;
        machine->process++;
        sim_kill(m->sim, arena_printf(&m->arena, "kubelet/%s", machine->name), "upgrade");
        if (is_master(machine))
            sim_kill(m->sim, arena_printf(&m->arena, "controllers/%s", machine->name), "upgrade");
    }
}

void upgrade_model_init(upgrade_model_t *m, sim_t *sim, const char *const *names, size_t len) {
    assert(len <= LENGTH_OF(m->machines));
    *m = (upgrade_model_t){.sim = sim, .len = len};
    for (size_t i = 0; i < len; i++)
        m->machines[i] =
            (model_machine_t){.name = names[i], .running = "0.3.0-x", .installed = "0.3.0-x"};
}

void upgrade_model_done(upgrade_model_t *m) {
    map_done(&m->done);
    arena_done(&m->arena);
}
