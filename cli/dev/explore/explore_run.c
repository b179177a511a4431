#include "cli/dev/explore/explore_run.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/chaos/write_faults.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_program.h"
#include "cli/dev/dev_state.h"
#include "cli/dev/explore/change_feed.h"
#include "cli/dev/explore/program_log.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/utf8.h"
#include "runtime/base/wait.h"
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#define KIND(name)  EXPLORE__FAULT__KIND__##name
#define PROGRAM_LOG "program.log"
#define COMMAND_LOG "command.log"

enum {
    POLL_MS = 10,
    CALL_MS = 30 * 1000,
    TAIL_BYTES = 700,
    EXITS_MAX = 10,
    REFUSALS_MAX = 5, // in a row, at the end of a step
    ELECTION_LEASE_MAX_S = 300
};

typedef struct {
    const explore_scenario_t *scenario;
    const run_reference_t *reference;
    const fault_set_t *faults;
    explore_outcome_t *outcome;
    run_record_t *record;
    change_feed_t feed;
    program_log_t log;
    dev_program_t program, command;
    VEC(const Explore__Lease *) leases; // that the program has written
    size_t step, exits, refusals;
    size_t faults_reached, faults_before; // a bit for each: by now, and before this step
    int64_t behind_revision, overwritten_revision;
    int command_code;
    // When these last happened; see rest_view_t.
    int64_t step_at_ms, waited_at_ms, change_at_ms, request_at_ms, fault_at_ms;
    int64_t last_stored_ms; // an object has changed
    uint64_t requests, watches_opened;
    size_t watches, compared_changes;
    bool may_retry, is_behind, has_old_watches;
    bool checks_once, has_repeated_check;
} run_state_t;

static const char *path_of(const run_state_t *s, const char *name) {
    return arena_printf(&s->record->arena, "%s/%s", s->scenario->cluster->folder, name);
}

static const char *mark_of(const run_state_t *s) { return s->scenario->cluster->folder; }

static const char *mark_of_commands(const run_state_t *s) { return path_of(s, COMMAND_LOG); }

static const char *end_of_log(const run_state_t *s, const char *name) {
    char bytes[TAIL_BYTES];
    text_t tail = {.arena = &s->record->arena};
    CLEANUP(close_fdp) int fd = open(path_of(s, name), O_RDONLY | O_CLOEXEC);
    (void)lseek(fd, -(off_t)sizeof bytes, SEEK_END);
    ssize_t len = read(fd, bytes, sizeof bytes);
    while (len > 0 && bytes[len - 1] == '\n') len--;
    if (len <= 0) return "";
    text_add(&tail, ":\n");
    utf8_add_for_terminal(&tail, bytes, (size_t)len);
    return text_str(&tail);
}

static void add_line(run_state_t *s, bool is_fault, const char *text) {
    vec_push(&s->record->story,
             ((run_line_t){.step = s->step, .text = text, .is_fault = is_fault}));
}

static void add_symptom(run_state_t *s, symptom_kind_t kind, const char *text) {
    vec_push(&s->outcome->symptoms, ((symptom_t){kind, "", "", text}));
}

static void wait_anew(run_state_t *s) {
    s->waited_at_ms = s->change_at_ms = s->request_at_ms = clock_monotonic_ms();
}

// ---- the gateway --------------------------------------------------------------------------------
static void note_write(run_state_t *s, const Explore__Write *write) {
    const run_line_t line = {.step = s->step, .write = msg_dup(&s->record->arena, &write->base)};
    vec_push(&s->record->story, line);
    s->request_at_ms = clock_monotonic_ms();
    s->refusals = write->code ? s->refusals + 1 : 0;
    s->may_retry = write->code || write->faults & FAULT_BIT(LOST);
    if (write->has_overwritten &&
        !object_facts_ignore_annotations(s->scenario->ignores, write->resource))
        add_symptom(
            s, SYMPTOM_OVERWRITTEN,
            arena_printf(&s->record->arena,
                         "%s %s/%s: an update without a resourceVersion has removed another "
                         "client's change",
                         write->resource, write->namespace_, write->name));
    if (write->has_overwritten) s->overwritten_revision = write->revision;
    if (write->faults) s->change_at_ms = s->request_at_ms;
    if (write->faults & FAULT_BIT(BEHIND)) s->behind_revision = write->revision - 1;
    for (size_t i = 0; i < s->faults->len; i++) {
        const Explore__Fault *fault = s->faults->at[i];
        if (write->faults & 1U << fault->kind && write_fault_matches(fault, write))
            s->faults_reached |= 1U << i;
    }
}

static void note_lease(run_state_t *s, const Explore__Lease *lease) {
    for (size_t i = 0; i < s->leases.len; i++)
        if (msg_equal(&s->leases.at[i]->base, &lease->base)) return;
    vec_push(&s->leases, msg_dup(&s->record->arena, &lease->base));
}

static void note_watched(run_record_t *record, const char *resource) {
    for (size_t i = 0; i < record->watched.len; i++)
        if (streq(record->watched.at[i], resource)) return;
    vec_push(&record->watched, arena_strdup(&record->arena, resource));
}

static err_t send_order(run_state_t *s, Explore__Order order, bool *ret_awaits_kill, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Explore__Journal *journal;
    order.base.descriptor = &explore__order__descriptor;
    order.user = or_empty(order.user);
    const err_t err = store_ask(s->scenario->client, &arena, "gateway", &order.base,
                                &explore__journal__descriptor, (void **)&journal, why);
    if (err) return err;
    const int64_t now_ms = clock_monotonic_ms();
    if (s->program.pid) program_log_read(&s->log, s->record, s->step);
    for (size_t i = 0; i < journal->n_writes; i++) note_write(s, journal->writes[i]);
    for (size_t i = 0; i < journal->n_leases; i++) note_lease(s, journal->leases[i]);
    for (size_t i = 0; i < journal->n_watched; i++) note_watched(s->record, journal->watched[i]);
    if (journal->requests && !s->requests) wait_anew(s);
    if (journal->watches_opened > s->watches_opened) s->change_at_ms = s->request_at_ms = now_ms;
    // `behind` is ordered before the program starts, but the start does not count as its time.
    if (journal->holds && journal->requests && !s->fault_at_ms) s->fault_at_ms = now_ms;
    s->requests = journal->requests;
    s->watches_opened = journal->watches_opened;
    s->watches = journal->n_watched;
    s->has_old_watches = journal->has_old_watches;
    s->record->lists_any_version |= journal->lists_any_version;
    if (ret_awaits_kill) *ret_awaits_kill = journal->awaits_kill;
    return ERR_OK;
}

// ---- the program --------------------------------------------------------------------------------
static void kill_program(run_state_t *s) {
    if (!s->program.pid) return;
    dev_program_kill_group(&s->program);
    dev_program_kill_marked(mark_of(s));
}

// A new process would only wait until the old one's Lease has expired.
static err_t end_lease(const run_state_t *s, const Explore__Lease *written, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    client_t *api = s->scenario->api;
    void *found;
    err_t err =
        admin_get(api, &arena, &lease_kind, written->namespace_, written->name, &found, why);
    const Coordination__LeaseSpec *spec = err ? NULL : ((Coordination__Lease *)found)->spec;
    if (spec && spec->leasedurationseconds && spec->leasedurationseconds <= ELECTION_LEASE_MAX_S)
        err = admin_delete(api, &arena, &lease_kind, written->namespace_, written->name, why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

// A program that a daemon runs, as for `docker run`, is out of reach.
static err_t await_old_watches(run_state_t *s, why_t *why) {
    err_t err = ERR_OK;
    for (int64_t end_ms = clock_monotonic_ms() + CALL_MS; !err && s->has_old_watches;)
        err = wait_until(end_ms, POLL_MS)
                  ? send_order(s, (Explore__Order){0}, NULL, why)
                  : why_set(why, ERR_CONFLICT,
                            "the program still watches after it was killed; start it directly, not "
                            "by a daemon such as Docker");
    return err;
}

static err_t start_program(run_state_t *s, int64_t behind_revision, why_t *why) {
    kill_program(s);
    s->fault_at_ms = 0;
    const Explore__Order order = {.user = EXPLORE_USER, .behind_revision = behind_revision};
    err_t err = send_order(s, order, NULL, why);
    if (!err) err = await_old_watches(s, why);
    for (size_t i = 0; !err && i < s->leases.len; i++) err = end_lease(s, s->leases.at[i], why);
    if (err) return err;
    s->may_retry = false;
    wait_anew(s);
    s->log.path = s->scenario->shows_output ? NULL : path_of(s, PROGRAM_LOG);
    s->log.offset = 0;
    if (s->log.path) (void)unlink(s->log.path);
    const dev_launch_t launch = {.argv = s->scenario->program,
                                 .has_own_group = true,
                                 .log = s->log.path,
                                 .kubeconfig = path_of(s, EXPLORE_KUBECONFIG),
                                 .mark = mark_of(s)};
    return dev_program_start(&s->program, &launch, why);
}

// A program may exit after an error, because a cluster starts it again.
static err_t on_exit_of_program(run_state_t *s, why_t *why) {
    kill(-s->program.pid, SIGKILL);
    dev_program_kill_marked(mark_of(s));
    const int code = dev_program_reap(&s->program);
    const char *text = arena_printf(&s->record->arena, "the program exits with code %d", code);
    if (!s->faults_reached)
        return why_set(why, ERR_UNAVAILABLE, "without a fault, %s%s", text,
                       end_of_log(s, PROGRAM_LOG));
    if (++s->exits < EXITS_MAX) {
        s->outcome->remark = arena_printf(&s->record->arena, "%s, and starts again", text);
        add_line(s, false, s->outcome->remark);
        return start_program(s, 0, why);
    }
    add_symptom(s, SYMPTOM_RESTLESS,
                arena_printf(&s->record->arena, "%s again and again%s", text,
                             end_of_log(s, PROGRAM_LOG)));
    return ERR_OK;
}

// ---- waiting ------------------------------------------------------------------------------------
static err_t read_changes(run_state_t *s, why_t *why) {
    const size_t changes = s->record->changes.len;
    if (poll(&(struct pollfd){s->scenario->cluster->signal_fd, POLLIN, 0}, 1, 0) > 0)
        return why_set(why, ERR_CANCELLED, "interrupted");
    const err_t err = change_feed_read(&s->feed, POLL_MS, why);
    if (s->record->changes.len > changes)
        s->last_stored_ms = s->change_at_ms = s->request_at_ms = clock_monotonic_ms();
    if (s->command.pid && dev_program_has_exited(&s->command)) {
        s->command_code = dev_program_reap(&s->command);
        wait_anew(s);
    }
    return err;
}

static err_t observe(run_state_t *s, why_t *why) {
    bool awaits_kill = false;
    err_t err = read_changes(s, why);
    if (!err) err = send_order(s, (Explore__Order){0}, &awaits_kill, why);
    // That write ends the run, and the journal may have it before the feed.
    while (!err && s->feed.revision < s->overwritten_revision) err = read_changes(s, why);
    if (!err && awaits_kill) return start_program(s, 0, why);
    if (!err && s->program.pid && dev_program_has_exited(&s->program))
        return on_exit_of_program(s, why);
    s->record->steps.at[s->step] = (run_step_t){s->record->changes.len, s->watches};
    return err;
}

static bool is_tested_next(const run_state_t *s) {
    const explore_scenario_t *scenario = s->scenario;
    if (s->step < scenario->steps_len) return scenario->steps[s->step].is_shell;
    return s->step == scenario->steps_len && scenario->check;
}

static bool ends_span(const run_state_t *s) { return s->step && s->step == s->outcome->span_end; }

static rest_view_t view_of(const run_state_t *s) {
    const int64_t now_ms = clock_monotonic_ms();
    const bool is_down = !s->program.pid;
    // While a fault lasts, the program may not have reached the watches of this step.
    const size_t step = s->fault_at_ms ? 0 : s->step;
    return (rest_view_t){.step_ms = now_ms - s->step_at_ms,
                         .waited_ms = now_ms - s->waited_at_ms,
                         .change_ms = now_ms - s->change_at_ms,
                         .request_ms = now_ms - s->request_at_ms,
                         .fault_ms = s->fault_at_ms ? now_ms - s->fault_at_ms : -1,
                         .has_reference = s->reference,
                         .had_fault =
                             s->faults_reached != s->faults_before || s->is_behind || ends_span(s),
                         .is_tested_next = is_tested_next(s),
                         .has_command = s->command.pid,
                         .has_ending_pod = s->feed.ending_pods,
                         .has_requested = is_down || s->requests,
                         .has_watches = is_down || !s->reference ||
                                        s->watches >= run_reference_watches(s->reference, step),
                         .may_retry = s->may_retry,
                         .is_different = s->compared_changes == s->record->changes.len};
}

// The next step must find what it finds in the plain runs. So the fault ends early if this step
// needs the program: for its command, or to remove a finalizer.
static bool lasts_on(const run_state_t *s) {
    return s->outcome->span_end > s->step && !s->scenario->steps[s->step - 1].is_shell &&
           !s->command_code && !s->feed.held_objects;
}

// After a fault over two steps only the end counts: the program could not see the first step.
void explore_judge(arena_t *arena, const run_reference_t *reference,
                   const explore_outcome_t *outcome, symptoms_t *symptoms) {
    if (outcome->span_end > outcome->step) return;
    run_verdict(arena, reference, &outcome->record, outcome->step, symptoms);
    while (outcome->step && outcome->step == outcome->span_end && symptoms->len &&
           symptoms->at[symptoms->len - 1].kind > SYMPTOM_DIFFERENT)
        symptoms->len--;
}

static bool has_arrived(const run_state_t *s) {
    if (!ends_span(s)) return run_has_arrived(s->reference, s->record, s->step);
    CLEANUP(arena_done) arena_t arena = {0};
    symptoms_t symptoms = {0};
    explore_judge(&arena, s->reference, s->outcome, &symptoms);
    const bool is_alike = !symptoms.len;
    vec_done(&symptoms);
    return is_alike;
}

static err_t end_fault(run_state_t *s, why_t *why) {
    if (s->outcome->span_end > s->step) s->outcome->span_end = 0;
    add_line(s, true, s->program.pid ? "the watches go on" : "the program starts again");
    if (!s->program.pid) return start_program(s, 0, why);
    s->fault_at_ms = 0;
    wait_anew(s);
    return send_order(s, (Explore__Order){.releases = true}, NULL, why);
}

static void report_restless(run_state_t *s) {
    if (s->last_stored_ms < s->waited_at_ms + s->scenario->times.timeout_ms / 2 &&
        s->watches_opened > s->watches)
        return add_symptom(s, SYMPTOM_RESTLESS,
                           "it does not come to rest: it opens new watches again and again. Each "
                           "must last longer than --quiet");
    const run_change_t *last = &s->record->changes.at[s->record->changes.len - 1];
    add_symptom(s, SYMPTOM_RESTLESS,
                arena_printf(&s->record->arena, "it does not come to rest; the last change: %s",
                             strchr(last->key + 1, '/') + 1));
}

static err_t await_rest(run_state_t *s, why_t *why) {
    enum { NOTICE_MS = 10 * 1000 };
    s->compared_changes = 0;
    for (bool has_noticed = false;;) {
        err_t err = observe(s, why);
        if (err || s->outcome->symptoms.len) return err;
        const rest_view_t view = view_of(s);
        if (!view.has_requested && view.waited_ms >= NOTICE_MS && !has_noticed) {
            (void)fprintf(stderr,
                          "\nThe program has sent no request yet; it must use $KUBECONFIG. Waiting "
                          "for up to %d s. Its log is %s\n",
                          REST_START_MS / 1000, path_of(s, PROGRAM_LOG));
            has_noticed = true;
        }
        switch (rest_plan(&s->scenario->times, &view)) {
        case REST_WAIT: break;
        case REST_END_FAULT:
            if (lasts_on(s) && !s->command.pid) return ERR_OK;
            if (!lasts_on(s)) err = end_fault(s, why);
            break;
        case REST_COMPARE:
            if (s->command_code || has_arrived(s)) return ERR_OK;
            s->compared_changes = s->record->changes.len;
            break;
        case REST_REACHED: return ERR_OK;
        case REST_NEVER: report_restless(s); return ERR_OK;
        case REST_NO_REQUEST:
            return why_set(why, ERR_TIMEOUT,
                           "the program has sent no request; it must use $KUBECONFIG%s",
                           end_of_log(s, PROGRAM_LOG));
        case REST_COMMAND_HANGS:
            add_symptom(s, SYMPTOM_COMMAND, "the command of the step does not end");
            return ERR_OK;
        }
        if (err) return err;
    }
}

// ---- steps --------------------------------------------------------------------------------------
static err_t start_command(run_state_t *s, const explore_step_t *step, why_t *why) {
    const dev_launch_t launch = {.argv = step->argv,
                                 .has_own_group = true,
                                 .log = path_of(s, COMMAND_LOG),
                                 .mark = mark_of_commands(s)};
    s->command_code = 0;
    return dev_program_start(&s->command, &launch, why);
}

static const char *failure_of(const run_state_t *s, const explore_step_t *step) {
    return arena_printf(&s->record->arena, "%s: exit code %d%s", step->text, s->command_code,
                        end_of_log(s, COMMAND_LOG));
}

// A command may fail during a fault, for example at the program's webhook. A user types it again.
static err_t run_command(run_state_t *s, const explore_step_t *step, why_t *why) {
    const int64_t last_try_ms = clock_monotonic_ms() + s->scenario->times.timeout_ms;
    for (;;) {
        const bool is_check = step == s->scenario->check;
        const bool is_last = !s->faults_reached || (is_check && s->checks_once) ||
                             clock_monotonic_ms() >= last_try_ms;
        err_t err = start_command(s, step, why);
        if (!err) err = await_rest(s, why);
        if (err || !s->command_code || s->outcome->symptoms.len) return err;
        if (is_last) break;
        s->has_repeated_check |= is_check;
        if (step->is_shell)
            s->outcome->remark =
                arena_printf(&s->record->arena, "%s fails, and passes when it is repeated",
                             step->text);
    }
    add_symptom(s, SYMPTOM_COMMAND, failure_of(s, step));
    return ERR_OK;
}

static err_t arm_faults(run_state_t *s, why_t *why) {
    Explore__Fault *at_writes[FAULT_SET_MAX];
    Explore__Order order = {.arms = true, .faults = at_writes};
    if (ends_span(s)) s->fault_at_ms = clock_monotonic_ms();
    for (size_t i = 0; i < s->faults->len; i++) {
        Explore__Fault *fault = s->faults->at[i];
        if (fault->step != s->step) continue;
        if (*fault->verb) {
            at_writes[order.n_faults++] = fault;
            continue;
        }
        s->faults_reached |= 1U << i;
        s->fault_at_ms = clock_monotonic_ms();
        if (fault->spans) s->outcome->span_end = s->step + 1;
        order.expires_all = fault->kind == KIND(EXPIRED);
        if (!order.expires_all) kill_program(s);
        add_line(s, true,
                 order.expires_all ? "from here on all watches are late, and then expire"
                                   : "the program is killed");
    }
    return send_order(s, order, NULL, why);
}

static bool has_written_since(const run_record_t *record, size_t line) {
    for (; line < record->story.len; line++)
        if (record->story.at[line].write && record->story.at[line].write->is_change) return true;
    return false;
}

// A write that comes after its step is at rest would get no fault, or count for the next step.
static err_t check_late_writes(run_state_t *s, why_t *why) {
    const size_t changes = s->record->changes.len, lines = s->record->story.len;
    for (const int64_t end_ms = clock_monotonic_ms() + s->scenario->late_ms;
         clock_monotonic_ms() < end_ms;) {
        const err_t err = observe(s, why);
        if (err) return err;
        if (s->record->changes.len > changes && has_written_since(s->record, lines))
            return why_set(why, ERR_TIMEOUT,
                           "the program has changed %s after step %zu seemed at rest; raise "
                           "--quiet, or --ignore that field",
                           strchr(s->record->changes.at[changes].key + 1, '/') + 1, s->step);
    }
    return ERR_OK;
}

static err_t restart_behind(run_state_t *s, why_t *why) {
    if (s->behind_revision <= 0 || s->outcome->symptoms.len) return ERR_OK;
    add_line(s, true, "the program restarts, and lists from a server that is behind");
    s->is_behind = true;
    err_t err = start_program(s, s->behind_revision, why);
    if (!err) err = await_rest(s, why);
    s->is_behind = false;
    return err;
}

static err_t end_scenario(run_state_t *s, why_t *why) {
    const explore_step_t *check = s->scenario->check;
    err_t err = restart_behind(s, why);
    for (const int64_t end_ms = clock_monotonic_ms() + s->scenario->times.timeout_ms;
         !err && s->checks_once && !s->outcome->symptoms.len && clock_monotonic_ms() < end_ms;)
        err = observe(s, why);
    return err || !check || s->outcome->symptoms.len ? err : run_command(s, check, why);
}

static err_t take_step(run_state_t *s, why_t *why) {
    const explore_scenario_t *scenario = s->scenario;
    vec_push(&s->record->steps, ((run_step_t){s->record->changes.len, s->watches}));
    s->step_at_ms = clock_monotonic_ms();
    s->faults_before = s->faults_reached;
    wait_anew(s);
    err_t err = arm_faults(s, why);
    if (err) return err;
    if (s->step > scenario->steps_len) return end_scenario(s, why);
    if (!s->step) {
        err = start_program(s, 0, why);
        return err ? err : await_rest(s, why);
    }
    const explore_step_t *step = &scenario->steps[s->step - 1];
    add_line(s, false, arena_printf(&s->record->arena, "step %zu: %s", s->step, step->text));
    err = run_command(s, step, why);
    // A later step may delete what the old state would have destroyed.
    return err || s->step == scenario->steps_len ? err : restart_behind(s, why);
}

// ---- runs ---------------------------------------------------------------------------------------
static run_state_t state_for(const explore_scenario_t *scenario, const run_reference_t *reference,
                             const fault_set_t *faults, explore_outcome_t *outcome) {
    *outcome = (explore_outcome_t){0};
    return (run_state_t){
        .scenario = scenario,
        .reference = reference,
        .faults = faults,
        .outcome = outcome,
        .record = &outcome->record,
        .feed = {.client = scenario->client, .ignores = scenario->ignores, .run = &outcome->record},
        .program = DEV_PROGRAM_NONE,
        .command = DEV_PROGRAM_NONE};
}

static void run_state_done(run_state_t *s) {
    kill_program(s);
    dev_program_kill_group(&s->command);
    dev_program_kill_marked(mark_of_commands(s));
    change_feed_close(&s->feed);
    vec_done(&s->leases);
}

static err_t take_steps(run_state_t *s, why_t *why) {
    const explore_scenario_t *scenario = s->scenario;
    explore_outcome_t *outcome = s->outcome;
    err_t err = dev_state_restore(scenario->cluster->folder, path_of(s, DEV_FIRST_STATE), why);
    if (!err) err = change_feed_open(&s->feed, why);
    for (; !err && !outcome->symptoms.len && s->step <= scenario->steps_len + 1; s->step++) {
        outcome->step = s->step;
        err = take_step(s, why);
        if (!err && !outcome->symptoms.len && s->step <= scenario->steps_len)
            err = check_late_writes(s, why);
        if (s->faults_reached && s->refusals >= REFUSALS_MAX)
            outcome->remark = "a step ends with writes that were refused again and again";
        if (!err && s->reference && s->faults->len)
            explore_judge(&s->record->arena, s->reference, outcome, &outcome->symptoms);
    }
    outcome->has_all_faults = s->faults_reached + 1 == 1U << s->faults->len;
    kill_program(s);
    // This takes the last writes out of the journal.
    return err ? err : send_order(s, (Explore__Order){.user = EXPLORE_USER}, NULL, why);
}

// A check that cleans up would pass its second try. So after a repeated check the run is made
// again, with a wait and a single try.
err_t explore_run(const explore_scenario_t *scenario, const run_reference_t *reference,
                  const fault_set_t *faults, explore_outcome_t *ret_outcome, why_t *why) {
    run_state_t s = state_for(scenario, reference, faults, ret_outcome);
    err_t err = take_steps(&s, why);
    run_state_done(&s);
    if (err || !s.has_repeated_check || ret_outcome->symptoms.len) return err;
    explore_outcome_done(ret_outcome);
    s = state_for(scenario, reference, faults, ret_outcome);
    s.checks_once = true;
    ret_outcome->remark = "the check fails at first, and passes after a wait";
    err = take_steps(&s, why);
    run_state_done(&s);
    return err;
}

void explore_outcome_done(explore_outcome_t *outcome) {
    vec_done(&outcome->symptoms);
    run_record_done(&outcome->record);
}

static err_t prepare_step(run_state_t *s, const explore_step_t *step, why_t *why) {
    err_t err = start_command(s, step, why);
    while (!err && s->command.pid) err = read_changes(s, why);
    if (!err && s->command_code) return why_set(why, ERR_INVALID, "%s", failure_of(s, step));
    const rest_times_t *times = &s->scenario->times;
    while (!err && clock_monotonic_ms() - s->change_at_ms < 2 * times->short_ms &&
           clock_monotonic_ms() - s->waited_at_ms < times->timeout_ms)
        err = read_changes(s, why);
    return err;
}

err_t explore_prepare(const explore_scenario_t *scenario, const explore_step_t *steps, size_t len,
                      why_t *why) {
    CLEANUP(explore_outcome_done) explore_outcome_t outcome;
    CLEANUP(run_state_done) run_state_t s = state_for(scenario, NULL, NULL, &outcome);
    err_t err = change_feed_open(&s.feed, why);
    for (size_t i = 0; !err && i < len; i++) err = prepare_step(&s, &steps[i], why);
    return err ? err : dev_state_save(scenario->cluster->folder, path_of(&s, DEV_FIRST_STATE), why);
}

err_t explore_connect(explore_scenario_t *scenario, why_t *why) {
    const dev_cluster_t *cluster = scenario->cluster;
    static const ProtobufCMessageDescriptor *const replies[] = {
        &store__range_reply__descriptor, &store__watch_events__descriptor,
        &explore__journal__descriptor,   &api__kinds__descriptor,
        &api__reply__descriptor,         NULL};
    const client_options_t to = {.socket = cluster->socket,
                                 .timeout_ms = CALL_MS,
                                 .peer = "gateway",
                                 .role = "admin",
                                 .replies = replies};
    const client_options_t to_api = {.socket = cluster->socket, .timeout_ms = CALL_MS};
    const err_t err = client_new(&to, &scenario->client, why);
    return err ? err : client_new(&to_api, &scenario->api, why);
}
