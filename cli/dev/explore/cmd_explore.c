// cmd_explore - reads the options of `troupe dev explore`, and starts its cluster.
#include "actors/machine/admin/kubeconfig.h"
#include "cli/dev/dev_program.h"
#include "cli/dev/dev_session.h"
#include "cli/dev/explore/explorer.h"
#include "cli/dev/explore/run_report.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/format/duration.h"
#include "runtime/format/shell_word.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

enum { EXIT_FINDINGS = 2, SHORT_PARTS = 8, NANOS_PER_MS = 1000 * 1000, RUNS_MAX = 100 * 1000 };

typedef struct {
    dev_shape_t shape;
    option_values_t steps;
    words_t setup, ignores, faults, words, program;
    const char *check, *quiet, *timeout, *junit;
    int64_t runs, jobs;
    bool stops_at_first, is_verbose, help;
} explore_flags_t;

static bool step_option(size_t index, option_t *ret) {
    static const option_t steps[] = {
        {.name = "apply", .value = "FILE", .help = "applies the objects of a file or folder"},
        {.name = "delete", .value = "FILE", .help = "deletes them"},
        {.name = "run", .value = "COMMAND", .help = "runs a command of the shell"},
    };
    if (index < LENGTH_OF(steps)) *ret = steps[index];
    return index < LENGTH_OF(steps);
}

#define OPTION(name, type, member, value, help) \
    {name, 0, type, offsetof(explore_flags_t, member), value, help}
static const option_t options[] = {
    OPTION("setup", OPTION_STRINGS, setup, "FILE", "objects that exist before the program starts"),
    OPTION("check", OPTION_STRING, check, "COMMAND", "must succeed at the end of each run"),
    OPTION("ignore", OPTION_STRINGS, ignores, "RESOURCE[:PATH]",
           "is not compared, such as widgets:status.attempts"),
    OPTION("fault", OPTION_STRINGS, faults, "FAULT", "only one run, with the faults of a finding"),
    OPTION("runs", OPTION_COUNT, runs, "N", "with faults [all at one write, and 30 pairs]"),
    OPTION("jobs", OPTION_COUNT, jobs, "N", "runs at a time, each with its own cluster [1]"),
    OPTION("fail-fast", OPTION_FLAG, stops_at_first, NULL, "stop after the first finding"),
    OPTION("quiet", OPTION_STRING, quiet, "TIME", "no change for so long counts as rest [2s]"),
    OPTION("timeout", OPTION_STRING, timeout, "TIME", "for a step to reach its result [15s]"),
    OPTION("junit", OPTION_STRING, junit, "FILE", "write the results as JUnit XML"),
    OPTION("nodes", OPTION_COUNT, shape.nodes, "N", "simulated nodes [3]"),
    OPTION("controllers", OPTION_FLAG, shape.has_controllers, NULL,
           "=false: only the API, without nodes [true]"),
    OPTION("verbose", OPTION_FLAG, is_verbose, NULL, "print the program's output"),
    {"help", 'h', OPTION_FLAG, offsetof(explore_flags_t, help), NULL, "this text"},
    {"steps", 0, OPTION_FAMILY, offsetof(explore_flags_t, steps),
     .help = "Steps, in their order. Each begins when the one before is at rest:",
     .family = step_option},
    {NULL},
};

static void flags_done(explore_flags_t *f) {
    vec_done(&f->setup);
    vec_done(&f->ignores);
    vec_done(&f->faults);
    vec_done(&f->words);
    vec_done(&f->program);
}

// ---- the scenario -------------------------------------------------------------------------------
static explore_step_t step_of(arena_t *arena, const char *verb, const char *value) {
    const bool deletes = streq(verb, "delete");
    const char *shell[] = {"sh", "-c", value, NULL};
    const char *ctl[] = {dev_troupectl(arena),
                         deletes ? "delete" : "apply",
                         "-f",
                         value,
                         deletes ? "--wait=false" : NULL,
                         NULL};
    // The definitions of operators are too large for the annotation of a client-side apply.
    if (streq(verb, "setup")) ctl[4] = "--server-side";
    const bool is_shell = streq(verb, "run") || streq(verb, "check");
    return (explore_step_t){arena_printf(arena, "%s %s", verb, value),
                            is_shell ? arena_dup(arena, shell, sizeof shell)
                                     : arena_dup(arena, ctl, sizeof ctl),
                            is_shell};
}

static err_t read_time(const char *name, const char *text, int64_t *ret_ms, why_t *why) {
    int64_t nanos;
    if (duration_parse(text, strlen(text), &nanos) || nanos < (int64_t)SHORT_PARTS * NANOS_PER_MS)
        return why_set(why, ERR_USAGE, "--%s=%s: give a time such as 500ms or 10s", name, text);
    *ret_ms = nanos / NANOS_PER_MS;
    return ERR_OK;
}

static err_t read_scenario(arena_t *arena, explore_flags_t *f, explore_scenario_t *ret,
                           why_t *why) {
    if (f->words.len || !f->program.len)
        return why_set(why, ERR_USAGE, "name the program to test after --");
    if (!f->runs) return why_set(why, ERR_USAGE, "--runs must be at least 1");
    if (f->jobs < 1 || f->jobs > EXPLORE_JOBS_MAX)
        return why_set(why, ERR_USAGE, "--jobs must be 1 to %d", EXPLORE_JOBS_MAX);
    if (!dev_troupectl(arena)) return why_set(why, ERR_NOT_FOUND, "/proc is not mounted");
    vec_push(&f->program, NULL);
    explore_step_t *steps = ARENA_ARRAY(arena, explore_step_t, f->steps.len + 1);
    for (size_t i = 0; i < f->steps.len; i++) {
        const char *verb = f->steps.at[i].name, *value = f->steps.at[i].value;
        if (!streq(verb, "run") && !strstr(value, "://") && fs_is_missing(value))
            return why_set(why, ERR_NOT_FOUND, "--%s: %s is missing", verb, value);
        struct stat file;
        if (!streq(verb, "run") &&
            (streq(value, "-") || (!stat(value, &file) && S_ISFIFO(file.st_mode))))
            return why_set(why, ERR_USAGE, "--%s: each run reads %s again, so save it as a file",
                           verb, value);
        steps[i] = step_of(arena, verb, value);
    }
    if (f->check) steps[f->steps.len] = step_of(arena, "check", f->check);
    *ret = (explore_scenario_t){.program = f->program.at,
                                .steps = steps,
                                .steps_len = f->steps.len,
                                .check = f->check ? &steps[f->steps.len] : NULL,
                                .ignores = {f->ignores.at, f->ignores.len},
                                .shows_output = f->is_verbose};
    err_t err = read_time("quiet", f->quiet, &ret->times.quiet_ms, why);
    if (!err) err = read_time("timeout", f->timeout, &ret->times.timeout_ms, why);
    ret->times.short_ms = ret->times.quiet_ms / SHORT_PARTS;
    return err;
}

static void warn_of_shared_files(const explore_flags_t *f) {
    bool lacks_number = f->check && !strstr(f->check, EXPLORE_JOB_VARIABLE);
    for (size_t i = 0; i < f->steps.len; i++)
        lacks_number |= streq(f->steps.at[i].name, "run") &&
                        !strstr(f->steps.at[i].value, EXPLORE_JOB_VARIABLE);
    if (lacks_number && f->jobs > 1 && !f->faults.len)
        (void)fputs("warning: all jobs share the files of --run and --check; if a run writes one, "
                    "put $" EXPLORE_JOB_VARIABLE " into its name\n",
                    stderr);
}

static err_t read_faults(arena_t *arena, const explore_flags_t *f, fault_set_t *ret, why_t *why) {
    if (f->faults.len > FAULT_SET_MAX)
        return why_set(why, ERR_USAGE, "a run has at most %d faults", FAULT_SET_MAX);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < f->faults.len; i++)
        err = fault_parse(arena, f->faults.at[i], f->steps.len, &ret->at[ret->len++], why);
    return err;
}

// Copies the command line without the options that choose the runs.
static void describe_command(arena_t *arena, int argc, char **argv, explorer_options_t *o) {
    static const char *const omitted[] = {"--fault", "--runs", "--jobs", "--junit"};
    text_t command = {.arena = arena}, program = {.arena = arena};
    text_add(&command, "troupe dev");
    for (int i = 0; i < argc && !streq(argv[i], "--"); i++) {
        const char *name = arena_strndup(arena, argv[i], strcspn(argv[i], "="));
        bool is_omitted = false;
        for (size_t k = 0; k < LENGTH_OF(omitted); k++) is_omitted |= streq(name, omitted[k]);
        if (is_omitted) {
            i += streq(name, argv[i]);
            continue;
        }
        text_addc(&command, ' ');
        shell_word_add(&command, argv[i]);
    }
    for (const char *const *word = o->scenario.program; *word; word++) {
        text_addc(&program, ' ');
        shell_word_add(&program, *word);
    }
    o->command = text_str(&command);
    o->program = text_str(&program);
}

// ---- the cluster --------------------------------------------------------------------------------
static err_t prepare(arena_t *arena, const explore_flags_t *f, const explore_scenario_t *scenario,
                     why_t *why) {
    const char *folder = scenario->cluster->folder;
    const kubeconfig_t config = {.server = scenario->cluster->server, .user = EXPLORE_USER};
    explore_step_t *steps = ARENA_ARRAY(arena, explore_step_t, f->setup.len + 1);
    for (size_t i = 0; i < f->setup.len; i++) steps[i] = step_of(arena, "setup", f->setup.at[i]);
    const err_t err =
        kubeconfig_save(arena_printf(arena, "%s/" EXPLORE_KUBECONFIG, folder),
                        arena_printf(arena, "%s/pki", folder), &config, "system:masters", why);
    return err ? err : explore_prepare(scenario, steps, f->setup.len, why);
}

static err_t explore(arena_t *arena, const explore_flags_t *f, explorer_options_t *o,
                     size_t *ret_findings, why_t *why) {
    dev_cluster_t cluster;
    o->scenario.cluster = &cluster;
    const dev_options_t wanted = {.shape = f->shape,
                                  .apiserver_lines = dev_shape_apiserver_lines(&f->shape)};
    err_t err = dev_cluster_start(&cluster, &wanted, why);
    if (!err) err = dev_cluster_await(&cluster, &f->shape, why);
    if (!err) dev_session_set_variables(cluster.folder, DEV_PRINT_NOTHING);
    if (!err) err = explore_connect(&o->scenario, why);
    if (!err) err = prepare(arena, f, &o->scenario, why);
    if (!err) err = o->jobs.is_job ? explorer_serve(o, why) : explorer_run(o, ret_findings, why);
    client_destroy(&o->scenario.client);
    client_destroy(&o->scenario.api);
    dev_cluster_stop(&cluster);
    o->scenario.cluster = NULL;
    return err;
}

[[noreturn]] static void be_job(arena_t *arena, const explore_flags_t *f, explorer_options_t *o) {
    why_t why;
    o->scenario.shows_output = false;
    const err_t err = freopen("/dev/null", "w", stdout) ? explore(arena, f, o, NULL, &why)
                                                        : why_errno(&why, errno, "/dev/null");
    if (err && err != ERR_CANCELLED)
        (void)fprintf(stderr, "warning: job %s has ended, and the others take its runs: %s\n",
                      getenv(EXPLORE_JOB_VARIABLE), why.text);
    _exit(err_exit_code(err));
}

// It stays if the command fails early, or is killed.
static err_t write_unfinished_report(const char *path, why_t *why) {
    static const char text[] = "the command has ended before its report; see its output";
    CLEANUP(text_done) text_t out = TEXT_HEAP;
    run_report_junit(&out, &(run_result_t){.name = "all runs", .failure = text, .details = text},
                     1);
    return fs_write(path, out.at, out.len, why);
}

static err_t read_and_explore(int argc, char **argv, size_t *ret_findings, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(flags_done)
    explore_flags_t f = {.shape = {1, DEV_UNSET, true},
                         .quiet = "2s",
                         .timeout = "15s",
                         .runs = DEV_UNSET,
                         .jobs = 1};
    err_t err = options_read(&(option_set_t){options, NULL}, 1, argc - 1,
                             (const char *const *)argv + 1, &f, &f.words, &f.program, why);
    if (!err && f.help)
        return cmd_help(
            "troupe dev explore [OPTIONS] STEPS… -- PROGRAM…",
            "Tests an operator or controller against the faults of a real cluster. It "
            "runs the steps without\nfaults, and then again with a fault at each write "
            "of the program. The program gets KUBECONFIG.\nThe exit code is 2 if a run "
            "has another result.\nAll --jobs share your files. Put $" EXPLORE_JOB_VARIABLE
            ", the job's number, into the names of those that\nthe program or a step writes.",
            options);
    explorer_options_t o = {.runs_max = f.runs > RUNS_MAX ? RUNS_MAX : f.runs,
                            .stops_at_first = f.stops_at_first,
                            .junit = f.junit};
    if (!err) err = dev_shape_complete(&f.shape, why);
    if (!err) err = read_scenario(&arena, &f, &o.scenario, why);
    if (!err) err = read_faults(&arena, &f, &o.only, why);
    if (!err && f.junit) err = write_unfinished_report(f.junit, why);
    if (err) return err;
    warn_of_shared_files(&f);
    describe_command(&arena, argc, argv, &o);
    err = explore_jobs_start(&o.jobs, o.only.len ? 1 : (size_t)f.jobs, why);
    if (o.jobs.is_job) be_job(&arena, &f, &o);
    if (!err) err = explore(&arena, &f, &o, ret_findings, why);
    explore_jobs_stop(&o.jobs);
    return err;
}

err_t cmd_dev_explore(int argc, char **argv, why_t *why) {
    size_t findings = 0;
    const err_t err = read_and_explore(argc, argv, &findings, why);
    if (!err && findings) exit(EXIT_FINDINGS);
    return err;
}
