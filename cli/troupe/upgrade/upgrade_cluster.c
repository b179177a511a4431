#include "cli/troupe/upgrade/upgrade_cluster.h"
#include "cli/troupe/backup/backup_config.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/steps/upgrade_call.h"
#include "cli/troupe/upgrade/file_sum.h"
#include "cli/troupe/upgrade/upgrade_survey.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/retry/wait.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

enum {
    LOOK_MS = 300,
    SURVEY_MS = 2000,
    MASTER_WAIT_MS = 60 * 1000,
    WORKER_WAIT_MS = 15 * 1000,
    STEADY_MS = 10 * 1000,  // a machine is healthy for so long before its trial is confirmed
    WAY_BACK_MS = 60 * 1000 // after the trial's time
};

typedef struct {
    const store_ops_t *ops;
    const upgrade_order_t *order;
    arena_t *arena;
    single_file_t *files;
    bytes_t *contents; // mapped until the command ends
    upgrade_machine_t *machines;
    size_t len;
} cluster_upgrade_t;

PRINTF_LIKE(1, 2) static void say(const char *format, ...) {
    va_list args;
    va_start(args, format);
    vprintf(format, args);
    va_end(args);
    fflush(stdout);
}

// ---- before any restart -------------------------------------------------------------------------
static err_t open_file(const char *path, single_file_t *ret_file, bytes_t *ret_content,
                       why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) return why_errno(why, errno, "%s", path);
    err_t err = single_file_read(fd, path, ret_file, why);
    if (err) return err;
    size_t len =
        (size_t)(ret_file->archive_offset + ret_file->archive_bytes) + SINGLE_FILE_END_BYTES;
    *ret_content = (bytes_t){mmap(NULL, len, PROT_READ, MAP_PRIVATE, fd, 0), len};
    return ret_content->at == MAP_FAILED ? why_errno(why, errno, "%s", path) : ERR_OK;
}

static size_t count(const cluster_upgrade_t *u, upgrade_action_t action) {
    size_t found = 0;
    for (size_t i = 0; i < u->len; i++) found += u->machines[i].action == action;
    return found;
}

// A node that has just been restarted is not Ready for some seconds.
static err_t plan_when_ready(cluster_upgrade_t *u, why_t *why) {
    int64_t start_ms = clock_monotonic_ms();
    for (;;) {
        err_t err = upgrade_survey(u->ops, u->arena, &u->machines, &u->len, why);
        if (err) return err;
        err = upgrade_plan(u->machines, u->len, u->files, u->order->paths_len, why);
        if (err ? err != ERR_UNAVAILABLE : !count(u, UPGRADE_AWAY)) return err;
        if (!wait_until(start_ms + (err ? MASTER_WAIT_MS : WORKER_WAIT_MS), SURVEY_MS)) return err;
    }
}

static err_t prepare(cluster_upgrade_t *u, why_t *why) {
    size_t len = u->order->paths_len;
    u->files = ARENA_ARRAY(u->arena, single_file_t, len);
    u->contents = ARENA_ARRAY(u->arena, bytes_t, len);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++)
        err = open_file(u->order->paths[i], &u->files[i], &u->contents[i], why);
    return err ? err : plan_when_ready(u, why);
}

static err_t send_file(const cluster_upgrade_t *u, const upgrade_machine_t *m, why_t *why) {
    const char *name = u->files[m->file].name, *warnings;
    const char *const words[] = {"receive", name, file_sum(u->arena, u->contents[m->file]), NULL};
    say("%s: sending %s\n", m->name, name);
    err_t err =
        upgrade_call(&u->ops->vars, u->arena, m->name, words, u->contents[m->file], &warnings, why);
    if (!err && *warnings)
        say("%s: it accepts the configuration, with warnings:\n%s", m->name, warnings);
    return err ? why_wrap(why, err, "no machine was restarted. %s", m->name) : ERR_OK;
}

// The schedule does not delete a backup with this name. An upgrade that goes on keeps the one from
// before its first restart.
static err_t back_up(const cluster_upgrade_t *u, why_t *why) {
    const topology_vars_t *vars = &u->ops->vars;
    const char *folder = arena_printf(u->arena, "%s/" BACKUP_FOLDER, vars->data);
    const char *path = arena_printf(u->arena, "%s/before-%s.backup", folder, u->files[0].name);
    const char *argv[] = {"troupe",    "backup",  path,           "--data",     vars->data,
                          "--run-dir", vars->run, "--config-dir", vars->config, NULL};
    if (count(u, UPGRADE_NOTHING) && !access(path, F_OK)) {
        say("keeping the backup %s\n", path);
        return ERR_OK;
    }
    say("making a backup\n");
    err_t err = fs_make_dirs(folder, 0700, why);
    if (!err) err = cmd_backup(LENGTH_OF(argv) - 2, (char **)(void *)(argv + 1), why);
    return err ? why_wrap(why, err, "no machine was restarted, because the backup failed") : ERR_OK;
}

// ---- one machine --------------------------------------------------------------------------------
// Another command may have restarted another master a moment ago.
static err_t check_turn(const cluster_upgrade_t *u, const upgrade_machine_t *m, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const upgrade_machine_t *o = u->machines; o < u->machines + u->len && o->is_master; o++) {
        upgrade_state_t state;
        if (o == m || o->action == UPGRADE_BY_HAND) continue;
        err_t err = upgrade_survey_state(&u->ops->vars, &arena, o->name, &state, why);
        if (err) return why_wrap(why, err, "%s", o->name);
        if (*state.trial) return why_set(why, ERR_CONFLICT, "%s is being upgraded", o->name);
    }
    return upgrade_survey_check(u->ops, m->name, why);
}

// The sync of a replicated volume gets as much time as it needs.
static err_t await_cluster(const cluster_upgrade_t *u, const upgrade_machine_t *m, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + u->order->trial_ms;
    bool is_syncing = false, has_said = false;
    while (upgrade_survey_copies(u->ops, &is_syncing, why) || check_turn(u, m, why)) {
        if (is_syncing) deadline_ms = clock_monotonic_ms() + u->order->trial_ms;
        if (is_syncing && !has_said) printf("%s waits: %s\n", m->name, why->text);
        has_said |= is_syncing;
        if (!wait_until(deadline_ms, LOOK_MS))
            return why_wrap(why, ERR_UNAVAILABLE, "it was not restarted");
    }
    return ERR_OK;
}

typedef struct {
    why_t unhealthy;    // the last reason, while it ran the new version
    char process[32];   // that has been healthy
    int64_t healthy_ms; // since when
} trial_view_t;

// ERR_OK: it has been healthy for long enough. ERR_INVALID: the trial has failed.
static err_t look_at_trial(const cluster_upgrade_t *u, const upgrade_machine_t *m, trial_view_t *v,
                           why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    upgrade_state_t state;
    int64_t since_ms = v->healthy_ms;
    v->healthy_ms = 0;
    if (upgrade_survey_state(&u->ops->vars, &arena, m->name, &state, why)) return ERR_UNAVAILABLE;
    bool is_new = streq(state.running, u->files[m->file].name);
    if (!is_new && !*state.trial)
        return why_set(why, ERR_INVALID,
                       "it runs its old version again. The new one has failed: %s%s%s",
                       *state.failure ? state.failure
                                      : "a reboot, `troupe down` or another upgrade has ended it",
                       *v->unhealthy.text ? "; " : "", v->unhealthy.text);
    if (!is_new) return why_set(why, ERR_UNAVAILABLE, "it still runs its old version");
    if (*state.untested) return why_set(&v->unhealthy, ERR_UNAVAILABLE, "%s", state.untested);
    if (upgrade_survey_check(u->ops, m->name, &v->unhealthy)) return ERR_UNAVAILABLE;
    v->healthy_ms = since_ms && streq(v->process, state.process) ? since_ms : clock_monotonic_ms();
    snprintf(v->process, sizeof v->process, "%s", state.process);
    int64_t steady_ms = u->order->trial_ms / 4 < STEADY_MS ? u->order->trial_ms / 4 : STEADY_MS;
    return clock_monotonic_ms() - v->healthy_ms >= steady_ms ? ERR_OK : ERR_UNAVAILABLE;
}

static err_t upgrade_machine(const cluster_upgrade_t *u, const upgrade_machine_t *m, why_t *why) {
    const char *name = u->files[m->file].name, *answer;
    const char *const begin[] = {"try", name,
                                 arena_printf(u->arena, "%lld", (long long)u->order->trial_ms),
                                 NULL};
    const char *const confirm[] = {"confirm", name, NULL};
    const topology_vars_t *vars = &u->ops->vars;
    err_t err = await_cluster(u, m, why);
    if (err) return err;
    say("%s: restarting\n", m->name);
    // The restart may come before the answer.
    err = upgrade_call(vars, u->arena, m->name, begin, (bytes_t){0}, &answer, why);
    trial_view_t view = {0};
    int64_t deadline_ms = clock_monotonic_ms() + u->order->trial_ms + WAY_BACK_MS;
    while (err != ERR_INVALID && wait_until(deadline_ms, LOOK_MS)) {
        err = look_at_trial(u, m, &view, why);
        if (!err && !upgrade_call(vars, u->arena, m->name, confirm, (bytes_t){0}, &answer, why))
            return ERR_OK;
    }
    return err == ERR_INVALID ? err : why_wrap(why, ERR_TIMEOUT, "its time is over");
}

// ---- all ----------------------------------------------------------------------------------------
static err_t restart_all(const cluster_upgrade_t *u, why_t *why) {
    size_t done = 0, all = count(u, UPGRADE_BY_FILE);
    for (const upgrade_machine_t *m = u->machines; m < u->machines + u->len; m++) {
        if (m->action != UPGRADE_BY_FILE) continue;
        err_t err = upgrade_machine(u, m, why);
        if (err)
            return why_set(why, err,
                           "stopped after %zu of %zu machines. %s: %s. See its log, and then type "
                           "this command again",
                           done, all, m->name, arena_strdup(u->arena, why->text));
        say("%s: runs %s (%zu of %zu)\n", m->name, u->files[m->file].name, ++done, all);
    }
    return ERR_OK;
}

// A witness has no kubelet, which would run the steps and report the version.
static void print_by_hand(const cluster_upgrade_t *u) {
    const char *path = u->order->paths[0], *slash = strrchr(path, '/');
    const char *file = u->order->paths_len > 1 ? "FILE" : slash ? slash + 1 : path;
    for (const upgrade_machine_t *m = u->machines; m < u->machines + u->len; m++)
        if (m->is_witness)
            say("%s is a witness: this command cannot upgrade it, and does not see its version.\n",
                m->name);
        else if (m->action == UPGRADE_BY_HAND)
            say("%s must be upgraded by hand: it runs %s, not installed by the single file.\n",
                m->name, m->release);
    say("Copy %s to each of these. Type there, one machine after the other and masters first:\n\n"
        "    sudo ./%s upgrade --check && sudo ./%s install && sudo troupe down && sudo troupe up "
        "-d\n\n"
        "On a machine with Debian's packages, type this instead:\n\n"
        "    sudo apt install ./troupe_*.deb ./troupectl_*.deb\n",
        u->order->paths_len > 1 ? "the FILE for its processor" : path, file, file);
}

static err_t print_rest(const cluster_upgrade_t *u, why_t *why) {
    if (count(u, UPGRADE_BY_HAND))
        print_by_hand(u);
    else if (!u->order->only_checks && !count(u, UPGRADE_AWAY))
        say("%s\n", count(u, UPGRADE_BY_FILE)
                        ? "All machines run the new version."
                        : "Nothing was changed: all machines run this file already.");
    for (const upgrade_machine_t *m = u->machines; m < u->machines + u->len; m++)
        if (m->action == UPGRADE_AWAY) say("%s was left out: %s\n", m->name, m->problem);
    if (count(u, UPGRADE_AWAY))
        return why_set(
            why, ERR_UNAVAILABLE,
            "workers that were left out: %zu. Type this command again when they are back",
            count(u, UPGRADE_AWAY));
    if (!count(u, UPGRADE_LATER)) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE,
                   "no worker was upgraded, because none may be newer than a master. Type this "
                   "command again after the masters");
}

err_t upgrade_cluster(const store_ops_t *o, const upgrade_order_t *order, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    cluster_upgrade_t u = {.ops = o, .order = order, .arena = &arena};
    err_t err = prepare(&u, why);
    if (err) return why_wrap(why, err, "nothing was changed");
    for (const upgrade_machine_t *m = u.machines; !err && m < u.machines + u.len; m++)
        if (m->action == UPGRADE_BY_FILE) err = send_file(&u, m, why);
    if (!err && order->only_checks)
        say("Machines that are ready for the upgrade: %zu.\n", count(&u, UPGRADE_BY_FILE));
    else if (!err && count(&u, UPGRADE_BY_FILE))
        err = back_up(&u, why) ? ERR_IO : restart_all(&u, why);
    return err ? err : print_rest(&u, why);
}
