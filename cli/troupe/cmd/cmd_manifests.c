// cmd_manifests - applies this master's folder of manifests once.
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/manifests/manifest_sync.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/host/needed_disks.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/wait.h"
#include "runtime/io/path_probe.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

enum { QUIET_MS = 30 * 1000, POLL_MS = 500, HANG_MS = 15 * 1000 };

typedef struct {
    topology_vars_t vars;
    bool is_scheduled, is_first, help;
} manifests_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(manifests_flags_t, vars),
    {"scheduled", 0, OPTION_FLAG, offsetof(manifests_flags_t, is_scheduled), NULL, NULL},
    {"first", 0, OPTION_FLAG, offsetof(manifests_flags_t, is_first), NULL, NULL},
    {"help", 'h', OPTION_FLAG, offsetof(manifests_flags_t, help), NULL, "this text"},
    {NULL},
};

// Any part may be on a disk of its own. Below one that was unmounted, files are missing or
// outdated. A typed command accepts them.
static err_t check_disk(arena_t *arena, const topology_vars_t *vars, const char *dir,
                        const manifest_run_t *run, why_t *why) {
    const char *mark = arena_printf(arena, "%s/" MANIFEST_DISK_FILE, vars->data);
    if (!run->needs_quiet) (void)unlink(mark);
    dev_t device;
    manifest_folder_t folder;
    if (needed_disks_check_mark(mark, &device, why)) return ERR_CONFLICT;
    if (!manifest_folder_read(arena, dir, &folder, NULL)) needed_disks_mark(folder.places, mark);
    return ERR_OK;
}

static err_t sync_folder(arena_t *arena, const topology_vars_t *vars, const char *dir,
                         manifest_run_t *run, why_t *why) {
    const char *path = arena_printf(arena, "%s/manifests.lock", vars->run);
    CLEANUP(close_fdp) int lock = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    client_t *client = NULL;
    err_t err = path_probe_folder(dir, HANG_MS, why);
    if (!err) err = admin_connect(vars, 0, &client, why);
    if (!err && (lock < 0 || flock(lock, LOCK_EX))) err = why_errno(why, errno, "lock %s", path);
    if (!err) err = check_disk(arena, vars, dir, run, why);
    if (!err) err = manifest_sync(client, arena, dir, vars->node, run, why);
    client_destroy(&client);
    return err;
}

static err_t check_folder(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    last_start_t last;
    topology_t topology;
    if (last_start_load(arena, vars->data, &last, NULL) || !last.topology ||
        topology_load(arena, last.topology, vars, &topology, NULL) ||
        !manifest_folder_is_static(&topology))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s/" MANIFEST_FOLDER " holds static pods; move them, and "
                   "change the setting staticPodPath",
                   vars->config);
}

static void log_lines(text_t *lines) {
    log_set_level(LOG_LEVEL_INFO);
    for (char *rest = lines->at; !is_empty(rest);) log_info("manifests", "%s", strsep(&rest, "\n"));
}

// Prints the changes, and leaves the problems for `troupe status`.
static err_t run_once(arena_t *arena, const manifests_flags_t *flags, const char *dir,
                      manifest_run_t *run, why_t *why) {
    text_t *problems = &run->problems;
    run->report = *problems = (text_t){.arena = arena};
    err_t err = sync_folder(arena, &flags->vars, dir, run, why);
    if (err) text_addf(problems, "%s\n", why->text);
    const char *path = arena_printf(arena, "%s/" MANIFEST_PROBLEMS_FILE, flags->vars.run);
    // A typed command that could not run, as on a worker, says nothing about the folder.
    bool is_about_folder = !err || (flags->is_scheduled && err != ERR_NOT_FOUND);
    if (is_about_folder || err == ERR_NOT_FOUND) (void)unlink(path);
    if (problems->len && is_about_folder)
        (void)!fs_replace_unsynced(path, problems->at, problems->len, 0600, NULL);
    if (!err && problems->len)
        err = why_set(why, ERR_INVALID, "%.*s", (int)problems->len - 1, problems->at);
    if (flags->is_scheduled)
        log_lines(&run->report);
    else
        fputs(text_str(&run->report), stdout);
    return err;
}

// Returns false as soon as the folder changes; the master then starts another run.
static bool await_quiet(const char *dir, uint64_t fingerprint) {
    log_info("manifests", "objects have left %s; they are pruned if it stays unchanged for %d s",
             dir, QUIET_MS / 1000);
    int64_t deadline_ms = clock_monotonic_ms() + QUIET_MS;
    while (manifest_folder_fingerprint(dir) == fingerprint)
        if (!wait_until(deadline_ms, POLL_MS)) return true;
    return false;
}

err_t cmd_manifests(int argc, char **argv, why_t *why) {
    manifests_flags_t flags = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, NULL, 0, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe manifests [OPTIONS]",
                        "Applies the files in CONFIG-DIR/manifests now, deletes the objects that "
                        "have left them, and\nprints changes and problems. A master also does so "
                        "by itself, at its start and after each change.",
                        options);
    CLEANUP(arena_done) arena_t arena = {0};
    err = admin_vars_complete(&arena, &flags.vars, why);
    if (!err) err = check_folder(&arena, &flags.vars, why);
    if (err) return err;
    const char *dir = arena_printf(&arena, "%s/" MANIFEST_FOLDER, flags.vars.config);
    manifest_run_t run = {.is_first = flags.is_first,
                          .needs_quiet = flags.is_scheduled,
                          .own_list =
                              arena_printf(&arena, "%s/" MANIFEST_OWN_LIST, flags.vars.data)};
    err = run_once(&arena, &flags, dir, &run, why);
    if (!run.pending_fingerprint) return err;
    if (!flags.is_scheduled)
        return why_set(why, ERR_CONFLICT,
                       "%s has changed meanwhile, so nothing is pruned; try again", dir);
    if (!await_quiet(dir, run.pending_fingerprint)) return err;
    run.quiet_fingerprint = run.pending_fingerprint;
    return run_once(&arena, &flags, dir, &run, why);
}
