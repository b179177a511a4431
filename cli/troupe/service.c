#include "cli/troupe/service.h"
#include "cli/troupe/builtin.h"
#include "cli/troupe/cluster.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/lock.h"
#include "cli/troupe/notify.h"
#include "runtime/base/clock.h"
#include <errno.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#define UNIT      "/etc/systemd/system/troupe.service"
#define UNIT_MARK "# Written by troupe.\n"
#define PROGRAM   "ExecStart=troupe "
enum { PATH_MAX_BYTES = 4096, SERVING_WAIT_MS = 10 * 1000, SERVING_CHECK_MS = 50 };

// ---- systemd ------------------------------------------------------------------------------------
// The unit starts the cluster of the default folders.
static bool has_systemd(const topology_vars_t *vars) {
    return access("/run/systemd/system", F_OK) == 0 && streq(vars->data, "/var/lib/troupe") &&
           streq(vars->run, "/run/troupe") && streq(vars->config, "/etc/troupe");
}

static err_t systemctl(const char *const *words, why_t *why) {
    const char *argv[] = {"systemctl", "--quiet", words[0], words[1], words[2], NULL};
    pid_t pid;
    int status = 0, code = posix_spawnp(&pid, argv[0], NULL, NULL, (char **)(void *)argv, environ);
    if (code) return why_errno(why, code, "start systemctl");
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
    return WIFEXITED(status) && WEXITSTATUS(status) == 0
               ? ERR_OK
               : why_set(why, ERR_UNAVAILABLE,
                         "systemctl %s failed; `journalctl -u troupe` shows why", words[0]);
}

// systemd looks for a program without a path in few folders: name the one that runs now.
static err_t write_unit(why_t *why) {
    char self[PATH_MAX_BYTES];
    ssize_t len = readlink("/proc/self/exe", self, sizeof self - 1);
    if (len < 0) return why_errno(why, errno, "/proc/self/exe");
    self[len] = 0;
    const char *unit = builtin_service(), *start = strstr(unit, "\n" PROGRAM);
    assert(start);
    FILE *out = fopen(UNIT, "we");
    if (!out) return why_errno(why, errno, "write %s", UNIT);
    fprintf(out, UNIT_MARK "%.*s\nExecStart=%s %s", (int)(start - unit), unit, self,
            start + 1 + strlen(PROGRAM));
    return fclose(out) ? why_errno(why, errno, "write %s", UNIT) : ERR_OK;
}

static bool is_own_unit(void) {
    char line[sizeof UNIT_MARK] = "";
    FILE *in = fopen(UNIT, "re");
    bool is_ours = in && fgets(line, sizeof line, in) && streq(line, UNIT_MARK);
    if (in) fclose(in);
    return is_ours;
}

static bool is_installed(void) {
    static const char *const units[] = {UNIT, "/usr/local/lib/systemd/system/troupe.service",
                                        "/usr/lib/systemd/system/troupe.service",
                                        "/lib/systemd/system/troupe.service"};
    for (size_t i = 0; i < LENGTH_OF(units); i++)
        if (access(units[i], F_OK) == 0) return true;
    return false;
}

static bool unit_is_serving(void) {
    char status[sizeof NOTIFY_SERVING "\n"] = "";
    FILE *in = popen("systemctl show --value --property=StatusText troupe", "re");
    bool is_read = in && fgets(status, sizeof status, in);
    if (in) pclose(in);
    return is_read && streq(status, NOTIFY_SERVING "\n");
}

// For systemd the unit has started when its processes run: a master cannot serve before the others
// have started, too.
static void await_serving(void) {
    int64_t deadline_ms = clock_monotonic_ms() + SERVING_WAIT_MS;
    while (!unit_is_serving()) {
        if (clock_monotonic_ms() >= deadline_ms) {
            fprintf(stderr, "Troupe runs, but does not serve yet; `troupe status` shows why\n");
            return;
        }
        poll(NULL, 0, SERVING_CHECK_MS);
    }
}

static err_t start_unit(why_t *why) {
    static const char *const reload[] = {"daemon-reload", NULL, NULL};
    static const char *const enable[] = {"enable", "troupe", NULL};
    static const char *const restart[] = {"restart", "troupe", NULL};
    err_t err = is_installed() ? ERR_OK : write_unit(why);
    if (!err) err = systemctl(reload, why);
    if (!err) err = systemctl(enable, why);
    if (!err) err = systemctl(restart, why);
    if (!err) await_serving();
    return err;
}

// ---- in the background --------------------------------------------------------------------------
static err_t stop(const topology_vars_t *vars, why_t *why) {
    const char *argv[] = {"troupe", "down", "--run-dir", vars->run, NULL};
    return cmd_down(LENGTH_OF(argv) - 2, (char **)(void *)(argv + 1), why);
}

static err_t start_in_background(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *topology = str_printf("%s/topology.yaml", vars->config);
    const char *argv[] = {"troupe",   "run",       "-f",        topology,       "--data",
                          vars->data, "--run-dir", vars->run,   "--config-dir", vars->config,
                          "--node",   vars->node,  "--node-ip", vars->node_ip,  NULL};
    if (vars->node_ip_is_detected) argv[LENGTH_OF(argv) - 3] = NULL; // without --node-ip
    cluster_options_t options = {.vars = *vars, .topology = topology, .background = true};
    return cluster_start(&options, (char **)(void *)argv, why);
}

// ---- both ---------------------------------------------------------------------------------------
bool service_runs(const topology_vars_t *vars) {
    arena_t arena = {0};
    pid_t pid;
    bool runs = lock_holder(vars_pid_file(&arena, vars), &pid, NULL) == ERR_OK;
    arena_done(&arena);
    return runs;
}

err_t service_start(const topology_vars_t *vars, why_t *why) {
    err_t err = service_runs(vars) ? stop(vars, why) : ERR_OK;
    if (err) return err;
    return has_systemd(vars) ? start_unit(why) : start_in_background(vars, why);
}

err_t service_remove(const topology_vars_t *vars, why_t *why) {
    static const char *const disable[] = {"disable", "--now", "troupe"};
    bool is_unit = has_systemd(vars) && is_installed();
    err_t err = is_unit ? systemctl(disable, why) : ERR_OK;
    if (!err && service_runs(vars)) err = stop(vars, why);
    if (!err && is_unit && is_own_unit()) unlink(UNIT);
    return err;
}
