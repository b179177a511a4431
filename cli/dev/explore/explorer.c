#include "cli/dev/explore/explorer.h"
#include "cli/dev/explore/run_report.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/utf8.h"
#include "runtime/format/shell_word.h"
#include <unistd.h>

enum {
    PLAIN_RUNS_FIRST = 2,
    PLAIN_RUNS_MAX = 12, // in the reference
    CONTROLS_FIRST = 3,  // further plain runs before a finding is printed
    CONTROLS_LATER = 10, // and one for each later run that shows it
    LASTING_RUNS = 5,    // further ones, which show whether a difference stays
    LATE_FACTOR = 2,     // of --quiet: the first run waits so long for late writes
    REPEATS_MAX = 3,     // repetitions for each run that a race ends early
    PAIRS_DEFAULT = 30,
    CAREFUL_FACTOR = 3, // a run that is to repeat a finding waits longer
    OFFERS_PER_JOB = 3, // a job should not wait while this process makes a run
    PROGRESS_LINE_MS = 30 * 1000,
};

typedef struct {
    const char *key, *text;
    size_t number, controls;
    explore_outcome_t outcome; // to judge it again
    bool is_withdrawn;
} explore_finding_t;

// A run that a difference has ended before its later steps and its check.
typedef struct {
    fault_set_t faults;
    size_t result;
} cut_run_t;

typedef struct {
    const explorer_options_t *options;
    explore_scenario_t careful;
    arena_t arena;
    run_record_t plain[PLAIN_RUNS_MAX];
    size_t plain_len, plain_count; // in the reference; all
    run_reference_t reference;
    VEC(explore_finding_t) findings;
    VEC(run_result_t) results;
    VEC(cut_run_t) cut;
    size_t planned, unreached;
    map_t spent;   // the faults that alone have a finding, or were not reached
    map_t remarks; // that were printed
    size_t remarked_runs;
    const char *last_faults; // the name of the last run with faults; NULL: none yet
    int64_t began_ms, progress_ms;
} explorer_t;

static const fault_set_t no_faults;

// ---- output -------------------------------------------------------------------------------------
static void clear_progress(void) {
    if (isatty(STDERR_FILENO)) (void)fputs("\r\033[K", stderr);
}

static void show_progress(explorer_t *e, const char *what) {
    const bool is_terminal = isatty(STDERR_FILENO);
    if (e->options->jobs.is_job) return;
    if (!is_terminal && clock_monotonic_ms() - e->progress_ms < PROGRESS_LINE_MS) return;
    e->progress_ms = clock_monotonic_ms();
    clear_progress();
    (void)fprintf(stderr, "%.78s%s", what, is_terminal ? "" : "\n");
}

static void print(const char *text) {
    clear_progress();
    utf8_print_for_terminal(stdout, text);
    (void)fflush(stdout);
}

static const char *name_of(arena_t *arena, const fault_set_t *faults) {
    text_t name = {.arena = arena};
    for (size_t i = 0; i < faults->len; i++)
        text_addf(&name, "%s%s", i ? " + " : "", fault_print(arena, faults->at[i]));
    return faults->len ? text_str(&name) : "no fault";
}

static const char *key_of(arena_t *arena, const explore_outcome_t *outcome) {
    const symptom_t *first = outcome->symptoms.at;
    return arena_printf(arena, "%d %s %s", first->kind, first->resource, first->path);
}

static void add_repeat_line(explorer_t *e, const fault_set_t *faults, text_t *out) {
    text_addf(out, "  To repeat it:\n    %s", e->options->command);
    for (size_t i = 0; i < faults->len; i++) {
        text_add(out, " --fault=");
        shell_word_add(out, fault_print(&e->arena, faults->at[i]));
    }
    text_addf(out, " --%s\n", e->options->program);
}

// ---- findings -----------------------------------------------------------------------------------
// Takes the outcome.
static const char *add_finding(explorer_t *e, const fault_set_t *faults, explore_outcome_t *outcome,
                               bool has_repeated) {
    text_t out = {.arena = &e->arena};
    const size_t number = e->findings.len + 1;
    text_addf(&out, "\nFinding %zu, with %s%s\n", number, name_of(&e->arena, faults),
              has_repeated ? "" : " (a second run did not show it)");
    run_report_symptoms(&out, &outcome->symptoms);
    text_add(&out, "  What happened:\n");
    run_report_story(&out, &outcome->record, outcome->symptoms.at);
    add_repeat_line(e, faults, &out);
    const explore_finding_t finding = {key_of(&e->arena, outcome), out.at, number,
                                       .outcome = *outcome};
    vec_push(&e->findings, finding);
    *outcome = (explore_outcome_t){0};
    print(out.at);
    return out.at;
}

// Returns the finding that has the first symptom of the outcome, or NULL.
static explore_finding_t *find_finding(explorer_t *e, const explore_outcome_t *outcome) {
    const char *key = outcome->symptoms.len ? key_of(&e->arena, outcome) : "";
    for (explore_finding_t *f = e->findings.at; f < e->findings.at + e->findings.len; f++)
        if (!f->is_withdrawn && streq(f->key, key)) return f;
    return NULL;
}

static size_t count_findings(const explorer_t *e) {
    size_t count = 0;
    for (size_t i = 0; i < e->findings.len; i++) count += !e->findings.at[i].is_withdrawn;
    return count;
}

static bool is_difference(const explore_outcome_t *outcome) {
    return outcome->symptoms.len && outcome->symptoms.at->kind > SYMPTOM_COMMAND;
}

static void judge_again(const explorer_t *e, explore_outcome_t *outcome) {
    if (!is_difference(outcome)) return;
    vec_reset(&outcome->symptoms);
    explore_judge(&outcome->record.arena, &e->reference, outcome, &outcome->symptoms);
}

static void withdraw_explained_findings(explorer_t *e) {
    for (explore_finding_t *f = e->findings.at; f < e->findings.at + e->findings.len; f++) {
        judge_again(e, &f->outcome);
        if (f->is_withdrawn || f->outcome.symptoms.len) continue;
        f->is_withdrawn = true;
        print(arena_printf(
            &e->arena, "\nFinding %zu is withdrawn: it also happens without faults.\n", f->number));
        for (run_result_t *r = e->results.at; r < e->results.at + e->results.len; r++)
            if (r->details == f->text) r->failure = r->details = NULL;
    }
}

// ---- plain runs ---------------------------------------------------------------------------------
// Finds the first difference of the run, or the first that is like `like`, which may be NULL.
static bool find_difference(explorer_t *e, const run_record_t *run, const symptom_t *like,
                            symptom_t *ret) {
    symptoms_t all = {0};
    bool is_found = false;
    for (size_t step = 0; step < run->steps.len; step++)
        run_verdict(&e->arena, &e->reference, run, step, &all);
    for (size_t i = 0; !is_found && i < all.len; i++) {
        *ret = all.at[i];
        is_found = !like || (like->kind == ret->kind && streq(like->resource, ret->resource) &&
                             streq(like->path, ret->path));
    }
    vec_done(&all);
    return is_found;
}

// Only the cluster is put back between runs. A race comes and goes, but damage outside the cluster
// stays, and would hide its own finding.
static err_t check_that_it_passes(explorer_t *e, const symptom_t *difference, why_t *why) {
    for (int i = 0; i < LASTING_RUNS; i++) {
        CLEANUP(explore_outcome_done) explore_outcome_t outcome;
        symptom_t same;
        const err_t err =
            explore_run(&e->options->scenario, &e->reference, &no_faults, &outcome, why);
        if (err ||
            (!outcome.symptoms.len && !find_difference(e, &outcome.record, difference, &same)))
            return err;
    }
    return why_set(
        why, ERR_CONFLICT,
        "since a run with faults, all runs without faults differ: %.200s. The program may "
        "keep state outside the cluster; reset it with --run as the first step. The last "
        "faults were %s",
        difference->text, e->last_faults);
}

// A plain run with a symptom is a finding. Nothing can be compared with it. Those after the first
// ones are controls: they have the pace of the runs with faults, and are kept only if they differ.
static err_t add_plain_run(explorer_t *e, bool *ret_is_sound, why_t *why) {
    CLEANUP(explore_outcome_done) explore_outcome_t outcome;
    const int64_t began_ms = clock_monotonic_ms();
    const bool is_control = e->plain_len >= PLAIN_RUNS_FIRST;
    explore_scenario_t scenario = e->options->scenario;
    if (!e->plain_count) scenario.late_ms = LATE_FACTOR * scenario.times.quiet_ms;
    show_progress(e, "a run without faults");
    err_t err =
        explore_run(&scenario, is_control ? &e->reference : NULL, &no_faults, &outcome, why);
    if (err) return err;
    run_result_t result = {.name = arena_printf(&e->arena, "no fault, run %zu", ++e->plain_count),
                           .duration_ms = clock_monotonic_ms() - began_ms};
    *ret_is_sound = !outcome.symptoms.len;
    if (!*ret_is_sound) {
        const explore_finding_t *known = find_finding(e, &outcome);
        result.failure = arena_strdup(&e->arena, outcome.symptoms.at->text);
        result.details = known ? known->text : add_finding(e, &no_faults, &outcome, true);
    }
    vec_push(&e->results, result);
    symptom_t difference;
    if (!*ret_is_sound || (is_control && !find_difference(e, &outcome.record, NULL, &difference)))
        return ERR_OK;
    if (is_control && e->last_faults) err = check_that_it_passes(e, &difference, why);
    if (err) return err;
    if (is_control)
        print(arena_printf(&e->arena,
                           "\nA run without faults differs, too, so this is allowed: %s\n",
                           difference.text));
    e->plain[e->plain_len++] = outcome.record;
    outcome.record = (run_record_t){0};
    run_reference_done(&e->reference);
    run_reference_init(&e->reference, e->plain, e->plain_len);
    withdraw_explained_findings(e);
    return ERR_OK;
}

// The program may have a race of its own, so that a difference needs no fault.
static err_t run_controls(explorer_t *e, explore_outcome_t *outcome, why_t *why) {
    explore_finding_t *known = find_finding(e, outcome);
    size_t left = known ? known->controls++ < CONTROLS_LATER : CONTROLS_FIRST;
    for (bool is_sound; left && is_difference(outcome) && e->plain_len < PLAIN_RUNS_MAX; left--) {
        const err_t err = add_plain_run(e, &is_sound, why);
        if (err) return err;
        judge_again(e, outcome);
    }
    return ERR_OK;
}

// ---- runs with faults ---------------------------------------------------------------------------
// Replaces `outcome` if a run with these faults has the same symptom, or any with `takes_any`.
static err_t try_again(explorer_t *e, const fault_set_t *faults, bool takes_any,
                       explore_outcome_t *outcome, bool *ret_is_same, why_t *why) {
    explore_outcome_t other;
    const err_t err = explore_run(&e->careful, &e->reference, faults, &other, why);
    *ret_is_same = !err && other.symptoms.len &&
                   (takes_any || streq(key_of(&e->arena, &other), key_of(&e->arena, outcome)));
    explore_outcome_done(*ret_is_same ? outcome : &other);
    if (*ret_is_same) *outcome = other;
    return err;
}

static err_t shrink_and_report(explorer_t *e, fault_set_t faults, explore_outcome_t *outcome,
                               run_result_t *result, why_t *why) {
    bool has_repeated = false;
    for (size_t i = faults.len; faults.len > 1 && i-- > 0;) {
        fault_set_t fewer = faults;
        vec_remove(&fewer, i);
        bool is_same;
        const err_t err = try_again(e, &fewer, false, outcome, &is_same, why);
        if (err) return err;
        if (is_same) faults = fewer;
        has_repeated |= is_same;
    }
    const err_t err =
        has_repeated ? ERR_OK : try_again(e, &faults, true, outcome, &has_repeated, why);
    if (err) return err;
    // The right end was reached, and the way to it may depend on a race that needs no fault.
    if (!has_repeated && outcome->symptoms.at->kind >= SYMPTOM_DELETED) {
        print(arena_printf(&e->arena, "\nSeen once, and not counted, with %s: %s\n", result->name,
                           x_steal(&result->failure)));
        return ERR_OK;
    }
    result->details = add_finding(e, &faults, outcome, has_repeated);
    return ERR_OK;
}

static void note_remark(explorer_t *e, const char *faults, const char *remark) {
    e->remarked_runs++;
    if (!map_put(&e->remarks, remark, e))
        print(arena_printf(&e->arena, "\nWarning, with %s: %s\n", faults, remark));
}

static err_t try_faults(explorer_t *e, const fault_set_t *faults, size_t number, why_t *why) {
    const bool is_given = e->options->only.len;
    const int64_t began_ms = clock_monotonic_ms();
    run_result_t result = {.name = name_of(&e->arena, faults)};
    CLEANUP(explore_outcome_done) explore_outcome_t outcome;
    show_progress(e,
                  arena_printf(&e->arena, "run %zu of %zu: %s", number, e->planned, result.name));
    err_t err = explore_run(is_given ? &e->careful : &e->options->scenario, &e->reference, faults,
                            &outcome, why);
    e->last_faults = result.name;
    const bool is_cut = is_difference(&outcome);
    if (!err && !is_given) err = run_controls(e, &outcome, why);
    if (err) return err;
    const explore_finding_t *known = find_finding(e, &outcome);
    const bool has_all_faults = outcome.has_all_faults;
    if (outcome.symptoms.len) result.failure = arena_strdup(&e->arena, outcome.symptoms.at->text);
    if (!result.failure && outcome.remark) note_remark(e, result.name, outcome.remark);
    if (known) {
        result.details = known->text;
        print(
            arena_printf(&e->arena, "\nAs in Finding %zu, with %s\n", known->number, result.name));
    } else if (outcome.symptoms.len && is_given) {
        result.details = add_finding(e, faults, &outcome, true);
    } else if (outcome.symptoms.len) {
        err = shrink_and_report(e, *faults, &outcome, &result, why);
    }
    if (err) return err;
    result.is_skipped = !result.failure && !has_all_faults;
    result.duration_ms = clock_monotonic_ms() - began_ms;
    e->unreached += result.is_skipped;
    if (result.failure || result.is_skipped) map_put(&e->spent, result.name, e);
    if (is_cut) vec_push(&e->cut, ((cut_run_t){.faults = *faults, .result = e->results.len}));
    vec_push(&e->results, result);
    return ERR_OK;
}

// ---- all runs of the plan -----------------------------------------------------------------------
static bool has_enough(const explorer_t *e) {
    return e->options->stops_at_first && count_findings(e);
}

// A pair with a fault that fails alone, or is never reached, can show nothing new.
static bool is_worth_a_run(explorer_t *e, const planned_runs_t *plan, size_t run) {
    const fault_set_t *faults = &plan->runs.at[run];
    for (size_t i = 0; !e->options->only.len && run >= plan->basic_len && i < faults->len; i++)
        if (map_get(&e->spent, fault_print(&e->arena, faults->at[i]))) return false;
    return true;
}

static err_t take_answer(explorer_t *e, const planned_runs_t *plan, explore_job_answer_t answer,
                         why_t *why) {
    const fault_set_t *faults = &plan->runs.at[answer.run];
    const run_result_t result = {.name = name_of(&e->arena, faults),
                                 .duration_ms = answer.duration_ms,
                                 .is_skipped = answer.result == JOB_UNREACHED};
    if (answer.result == JOB_PASSED || result.is_skipped) {
        e->unreached += result.is_skipped;
        if (result.is_skipped) map_put(&e->spent, result.name, e);
        vec_push(&e->results, result);
        return ERR_OK;
    }
    const err_t err = try_faults(e, faults, answer.run + 1, why);
    if (!err && answer.result == JOB_DIFFERS && !e->results.at[e->results.len - 1].failure)
        print(arena_printf(&e->arena,
                           "\nAnother job saw a difference with %s; a second run did not\n",
                           result.name));
    return err;
}

// This process also makes the runs for which a job has not answered before its exit.
static err_t try_plan(explorer_t *e, const planned_runs_t *plan, why_t *why) {
    const explore_jobs_t *jobs = &e->options->jobs;
    bool *is_open = ARENA_ARRAY(&e->arena, bool, plan->runs.len + 1);
    size_t next = 0, open = 0;
    err_t err = ERR_OK;
    for (explore_job_answer_t answer; !err && !has_enough(e) && (next < plan->runs.len || open);) {
        const bool is_last = next == plan->runs.len;
        if (is_last) explore_jobs_finish(jobs);
        if (explore_jobs_read(jobs, is_last ? e->options->scenario.cluster->signal_fd : -1,
                              &answer)) {
            is_open[answer.run] = false;
            open--;
            err = take_answer(e, plan, answer, why);
            continue;
        }
        if (is_last) break;
        const size_t run = next++;
        if (!is_worth_a_run(e, plan, run)) continue;
        is_open[run] =
            open < jobs->len * OFFERS_PER_JOB && explore_jobs_offer(jobs, run, &plan->runs.at[run]);
        open += is_open[run];
        if (!is_open[run]) err = try_faults(e, &plan->runs.at[run], run + 1, why);
    }
    for (size_t run = 0; !err && !has_enough(e) && run < plan->runs.len; run++)
        if (is_open[run]) err = try_faults(e, &plan->runs.at[run], run + 1, why);
    return err;
}

// The difference that has ended a run may have turned out to need no fault.
static err_t repeat_cut_runs(explorer_t *e, why_t *why) {
    const size_t most = e->cut.len * REPEATS_MAX;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < e->cut.len; i++) {
        const cut_run_t run = e->cut.at[i];
        run_result_t *result = &e->results.at[run.result];
        if (result->failure) continue;
        if (i < most) {
            e->planned++;
            err = try_faults(e, &run.faults, e->planned, why);
        } else {
            print(arena_printf(&e->arena, "\nNot tested to its end, because of races: %s\n",
                               result->name));
            result->is_skipped = true;
        }
    }
    return err;
}

static err_t make_plan(explorer_t *e, planned_runs_t *plan, why_t *why) {
    const int64_t runs_max = e->options->runs_max;
    fault_plan(&e->arena, &e->reference, runs_max < 0 ? PAIRS_DEFAULT : (size_t)runs_max, plan);
    if (runs_max >= 0 && plan->runs.len > (size_t)runs_max) plan->runs.len = (size_t)runs_max;
    const size_t steps = e->options->scenario.steps_len;
    size_t *writes = ARENA_ARRAY(&e->arena, size_t, steps + 2), in_steps = 0, refused = 0;
    text_t counts = {.arena = &e->arena};
    for (const run_line_t *l = e->plain->story.at; l < e->plain->story.at + e->plain->story.len;
         l++) {
        writes[l->step] += l->write && l->write->is_change;
        refused += l->write && l->write->code;
    }
    for (size_t step = 1; step <= steps; step++) {
        text_addf(&counts, ", %zu in step %zu", writes[step], step);
        in_steps += writes[step];
    }
    if (!(steps ? in_steps : writes[0]))
        return why_set(why, ERR_INVALID,
                       "the program has changed nothing%s, and %zu of its writes were refused. See "
                       "its output with --verbose. If it starts slowly, raise --quiet",
                       steps ? " in any step" : "", refused);
    print(arena_printf(&e->arena,
                       "Writes without faults: %zu at the start%s; %zu refused.\n"
                       "Runs that follow: %zu. A fault of each kind at each write needs %zu.\n",
                       writes[0], text_str(&counts), refused, plan->runs.len, plan->basic_len));
    return ERR_OK;
}

// The last of these is a control, so that its pace is not taken for the damage of a fault.
static err_t add_first_runs(explorer_t *e, bool *ret_is_sound, why_t *why) {
    err_t err = ERR_OK;
    *ret_is_sound = true;
    while (!err && *ret_is_sound && e->plain_count < PLAIN_RUNS_FIRST + !e->options->only.len)
        err = add_plain_run(e, ret_is_sound, why);
    return err;
}

static err_t run_all(explorer_t *e, why_t *why) {
    bool is_sound;
    err_t err = add_first_runs(e, &is_sound, why);
    if (err || !is_sound) return err;
    planned_runs_t plan = {0};
    if (e->options->only.len)
        vec_push(&plan.runs, e->options->only);
    else
        err = make_plan(e, &plan, why);
    e->planned = plan.runs.len;
    if (!err) err = try_plan(e, &plan, why);
    vec_done(&plan.runs);
    if (!err && !has_enough(e)) err = repeat_cut_runs(e, why);
    if (!err && e->options->only.len && e->unreached)
        return why_set(why, ERR_NOT_FOUND,
                       "the program did not make the write of that fault, or admission has refused "
                       "the change for its conflict");
    if (!err && e->unreached * 2 > e->planned && !count_findings(e))
        return why_set(
            why, ERR_NOT_FOUND,
            "most faults were not reached, because the program writes something else in "
            "each run. Reset its state outside the cluster with --run as the first step");
    return err;
}

static err_t conclude(explorer_t *e, why_t *why) {
    const size_t found = count_findings(e);
    text_t out = {.arena = &e->arena};
    text_addf(&out, "%s%zu finding%s in %zu run%s and %lld s.", found ? "\n" : "", found,
              found == 1 ? "" : "s", e->results.len, e->results.len == 1 ? "" : "s",
              (long long)(clock_monotonic_ms() - e->began_ms) / 1000);
    if (e->unreached)
        text_addf(&out, " In %zu of them a fault was not reached, so they prove nothing.",
                  e->unreached);
    if (e->remarked_runs) text_addf(&out, " Runs with a warning: %zu.", e->remarked_runs);
    text_addc(&out, '\n');
    if (e->plain_len || found) print(out.at);
    if (!e->options->junit) return ERR_OK;
    text_reset(&out);
    run_report_junit(&out, e->results.at, e->results.len);
    return fs_write(e->options->junit, out.at, out.len, why);
}

static void explorer_done(explorer_t *e) {
    run_reference_done(&e->reference);
    for (size_t i = 0; i < e->plain_len; i++) run_record_done(&e->plain[i]);
    for (size_t i = 0; i < e->findings.len; i++) explore_outcome_done(&e->findings.at[i].outcome);
    vec_done(&e->findings);
    vec_done(&e->results);
    vec_done(&e->cut);
    map_done(&e->remarks);
    arena_done(&e->arena);
    map_done(&e->spent);
}

err_t explorer_run(const explorer_options_t *options, size_t *ret_findings, why_t *why) {
    CLEANUP(explorer_done)
    explorer_t e = {.options = options,
                    .careful = options->scenario,
                    .began_ms = clock_monotonic_ms(),
                    .progress_ms = clock_monotonic_ms()};
    e.careful.times.short_ms *= CAREFUL_FACTOR;
    const err_t err = run_all(&e, why);
    clear_progress();
    if (err) {
        const char *text = arena_strdup(&e.arena, why->text);
        vec_push(&e.results,
                 ((run_result_t){.name = "all runs", .failure = text, .details = text}));
    }
    const err_t written = conclude(&e, err ? NULL : why);
    *ret_findings = count_findings(&e);
    return err ? err : written;
}

err_t explorer_serve(const explorer_options_t *options, why_t *why) {
    CLEANUP(explorer_done) explorer_t e = {.options = options};
    explore_job_answer_t answer;
    fault_set_t faults;
    bool is_sound;
    err_t err = add_first_runs(&e, &is_sound, why);
    if (!err && !is_sound) return why_set(why, ERR_CONFLICT, "a run without faults has failed");
    while (!err && explore_jobs_take(&options->jobs, options->scenario.cluster->signal_fd, &e.arena,
                                     &answer.run, &faults)) {
        CLEANUP(explore_outcome_done) explore_outcome_t outcome;
        const int64_t began_ms = clock_monotonic_ms();
        err = explore_run(&options->scenario, &e.reference, &faults, &outcome, why);
        answer.duration_ms = clock_monotonic_ms() - began_ms;
        answer.result = outcome.symptoms.len     ? JOB_DIFFERS
                        : outcome.remark         ? JOB_WARNED
                        : outcome.has_all_faults ? JOB_PASSED
                                                 : JOB_UNREACHED;
        if (!err) explore_jobs_answer(&options->jobs, answer);
    }
    return err;
}
