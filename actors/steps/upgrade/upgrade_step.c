#include "actors/steps/upgrade/upgrade_step.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/images/registry.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/image_import.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/install/versions.h"
#include "actors/machine/setup/k3s_volumes.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/operations/upgrade_state.h"
#include "actors/steps/call/upgrade_call.h"
#include "actors/steps/upgrade/upgrade_check.h"
#include "actors/steps/upgrade/upgrade_health.h"
#include "actors/steps/upgrade/upgrade_trial.h"
#include "actors/steps/upgrade/version_file.h"
#include "runtime/base/fs.h"
#include "runtime/base/version.h"
#include "runtime/linux/proc.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_BYTES_MAX = 256 << 20, UNPACK_MS = 5 * 60 * 1000, STEP_AT = 4 };

typedef struct {
    arena_t *arena;
    topology_vars_t vars;
    const char *verb, *untested;
    char *const *arguments;
    text_t out;
} machine_step_t;

// A reboot often gives the process the same id again, so its start time follows.
static const char *parent_identity(arena_t *arena) {
    proc_stat_t stat;
    (void)proc_stat_read(getppid(), &stat);
    return arena_printf(arena, "%d.%lld", (int)getppid(), (long long)stat.start_ticks);
}

static err_t step_state(machine_step_t *s, why_t *why) {
    const upgrade_state_t state = {
        .running = versions_own(),
        .installed = bundle_base() ? versions_current(s->arena, bundle_base()) : "",
        .trial = upgrade_trial_is_open(&s->vars) ? "yes" : "",
        .failure = upgrade_trial_failure(s->arena, &s->vars),
        .untested = *s->untested ? s->untested : upgrade_health_missing(s->arena, &s->vars),
        .process = parent_identity(s->arena),
        .architecture = TROUPE_ARCH};
    upgrade_state_print(&state, &s->out);
    return ERR_OK;
}

static err_t step_check(machine_step_t *s, why_t *why) {
    return upgrade_check_start(s->arena, &s->vars, &s->out, why);
}

// The file has no name, so a step that is interrupted leaves nothing on the disk. The kernel
// executes no file that is open for writing.
static err_t write_nameless(machine_step_t *s, const text_t *content, int *ret_fd, why_t *why) {
    char *name = arena_printf(s->arena, "%s/incoming-XXXXXX", bundle_base());
    CLEANUP(close_fdp) int fd = mkostemp(name, O_CLOEXEC);
    if (fd < 0 || unlink(name) || fchmod(fd, 0700)) return why_errno(why, errno, "%s", name);
    const char *path = arena_printf(s->arena, "/proc/self/fd/%d", fd);
    err_t err = fs_write(path, content->at, content->len, why);
    if (err) return why_wrap(why, err, "write the file to %s", bundle_base());
    *ret_fd = open(path, O_RDONLY | O_CLOEXEC);
    return *ret_fd < 0 ? why_errno(why, errno, "%s", path) : ERR_OK;
}

static err_t unpack(machine_step_t *s, const text_t *content, why_t *why) {
    CLEANUP(close_fdp) int fd = -1;
    err_t err = write_nameless(s, content, &fd, why);
    if (err) return err;
    const char *const argv[] = {arena_printf(s->arena, "/proc/%d/fd/%d", (int)getpid(), fd),
                                BUNDLE_UNPACK, NULL};
    text_t errors = {.arena = s->arena};
    setenv(BUNDLE_VARIABLE, bundle_base(), true);
    if (!program_run_within(UNPACK_MS, argv, NULL, NULL, &errors)) return ERR_OK;
    return why_set(why, ERR_IO, "the file cannot be unpacked: %s", text_str(&errors));
}

static const char *program_of(const machine_step_t *s, const char *name) {
    return arena_printf(s->arena, "%s/%s/bin/troupe", bundle_base(), name);
}

// NAME SUM. The new program checks the machine's configuration and data.
static err_t step_receive(machine_step_t *s, why_t *why) {
    CLEANUP(text_done) text_t content = TEXT_HEAP;
    err_t err = fs_read_fd(STDIN_FILENO, "the file", FILE_BYTES_MAX, &content, why);
    if (err) return err;
    if (!streq(version_file_sum(s->arena, (bytes_t){(const uint8_t *)content.at, content.len}),
               s->arguments[1]))
        return why_set(why, ERR_CORRUPT, "the file has arrived with another checksum");
    err = upgrade_health_check_room(s->arena, &s->vars, (int64_t)content.len, why);
    if (!err) err = unpack(s, &content, why);
    if (err) return err;
    const char *const argv[] = {
        program_of(s, s->arguments[0]), s->verb, s->vars.data, "", "--", "check", NULL};
    text_t answer = {.arena = s->arena}, errors = {.arena = s->arena};
    const char *said;
    (void)program_run(argv, NULL, &answer, &errors);
    err = upgrade_answer_parse(text_str(&answer), &said);
    if (err == ERR_MALFORMED)
        return why_set(why, err, "the new program does not run here. %s", text_str(&errors));
    if (!err) text_add(&s->out, said);
    return err ? why_set(why, err, "%s", said) : ERR_OK;
}

// NAME TIMEOUT-MS
static err_t step_try(machine_step_t *s, why_t *why) {
    const char *const watcher[] = {"troupe", s->verb,         s->vars.data,    "",  "--",
                                   "watch",  s->arguments[0], s->arguments[1], NULL};
    if (access(program_of(s, s->arguments[0]), X_OK))
        return why_set(why, ERR_NOT_FOUND, "%s is missing", program_of(s, s->arguments[0]));
    return upgrade_trial_begin(&s->vars, s->arguments[0], watcher, why);
}

// NAME TIMEOUT-MS
static err_t step_watch(machine_step_t *s, why_t *why) {
    return upgrade_trial_watch(&s->vars, s->arguments[0], strtoll(s->arguments[1], NULL, 10), why);
}

// NAME
static err_t step_confirm(machine_step_t *s, why_t *why) {
    return upgrade_trial_confirm(&s->vars, s->arguments[0], why);
}

// NAME. Only a witness gets this step; a node gets END_TRIAL of steps.proto.
static err_t step_give_up(machine_step_t *s, why_t *why) {
    upgrade_trial_give_up(&s->vars, s->arguments[0]);
    return ERR_OK;
}

// The archive must go, or pods with `imagePullPolicy: Always` would never ask their registry. It
// may have the only copy of an image that no pod has used yet.
static err_t unpack_k3s_images(machine_step_t *s, const char *archive, why_t *why) {
    const char **names = registry_archive_names(s->arena, archive);
    CLEANUP(close_fdp) int hold = -1;
    runtime_client_t client;
    if (!names || !*names) return why_set(why, ERR_CORRUPT, "it names no image");
    err_t err = pull_settings_hold_folder(s->arena, s->vars.data, &hold, why);
    if (err) return err;
    err = runtime_client_open(&client, s->arena, NULL, s->vars.run, why);
    for (; !err && *names; names++) err = image_import_unpack(&client, *names, why);
    runtime_client_close(&client);
    if (!err) (void)unlink(archive);
    return err;
}

// Each line of its output is a warning.
static err_t step_finish_import(machine_step_t *s, why_t *why) {
    text_t volumes = {.arena = s->arena};
    err_t err = fs_read_fd(STDIN_FILENO, "the list of volumes", FILE_BYTES_MAX, &volumes, why);
    if (!err && !has_suffix(text_str(&volumes), "\n\n") && !streq(text_str(&volumes), "\n"))
        return why_set(why, ERR_MALFORMED, "the list of volumes is cut short");
    const bool only_checks = streq(s->arguments[-1], IMPORT_CHECK_STEP);
    if (!err) err = k3s_volumes_move(s->arena, &s->vars, volumes.at, only_checks, why);
    if (err || only_checks) return err;
    const char *archive = arena_printf(s->arena, "%s/" IMPORT_IMAGES_FILE, s->vars.data);
    if (!fs_is_missing(archive) && unpack_k3s_images(s, archive, why))
        text_addf(&s->out, "%s stays, and its images are not updated until you delete it: %s\n",
                  archive, why->text);
    k3s_volumes_list_leftovers(s->arena, &s->vars, &s->out);
    return ERR_OK;
}

static err_t run_step(machine_step_t *s, const char *name, int arguments_len, why_t *why) {
    static const struct {
        const char *name;
        int arguments_len; // the first one names a version
        err_t (*run)(machine_step_t *s, why_t *why);
    } steps[] = {{"state", 0, step_state},
                 {"check", 0, step_check},
                 {"receive", 2, step_receive},
                 {"try", 2, step_try},
                 {"watch", 2, step_watch},
                 {"confirm", 1, step_confirm},
                 {"give-up", 1, step_give_up},
                 {IMPORT_CHECK_STEP, 0, step_finish_import},
                 {IMPORT_FINISH_STEP, 0, step_finish_import}};
    for (size_t i = 0; i < LENGTH_OF(steps); i++) {
        if (!streq(steps[i].name, name) || steps[i].arguments_len != arguments_len) continue;
        if (arguments_len && (!bundle_base() || !single_file_is_name(s->arguments[0]))) break;
        err_t err = admin_vars_complete(s->arena, &s->vars, why);
        return err ? err : steps[i].run(s, why);
    }
    return why_set(why, ERR_UNSUPPORTED, "this machine cannot do the step \"%s\"", name);
}

err_t upgrade_step_run(int argc, char **argv, why_t *why) {
    if (argc <= STEP_AT) return why_set(why, ERR_USAGE, "internal: started by troupe upgrade");
    CLEANUP(arena_done) arena_t arena = {0};
    machine_step_t step = {.arena = &arena,
                           .vars = {.data = argv[1]},
                           .verb = argv[0],
                           .untested = argv[2],
                           .arguments = argv + STEP_AT + 1,
                           .out = {.arena = &arena}};
    err_t err = run_step(&step, argv[STEP_AT], argc - STEP_AT - 1, why);
    if (streq(argv[STEP_AT], "watch")) return err; // its output is the log
    printf("%s%s", err ? UPGRADE_ERROR : UPGRADE_OK, err ? why->text : text_str(&step.out));
    return ERR_OK;
}
