#include "actors/machine/supervisor/service.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/install/handover.h"
#include "actors/machine/record/start_wait.h"
#include "actors/machine/settings/settings.h"
#include "actors/machine/supervisor/cluster_check.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/lock.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

enum {
    SETUP_WAIT_S = 180, // a slow board needs more than a minute for its first start
    UP_WAIT_S = 10,     // as without systemd
};

// ---- by systemd ---------------------------------------------------------------------------------
// As cluster_start does in the background: not to serve is an error only with `wait_s`.
static err_t start_unit(arena_t *arena, const cluster_options_t *o, why_t *why) {
    start_wait_forget(&o->vars); // a person is waiting, so the first pause must be short
    err_t err = unit_start(why);
    if (err && !geteuid()) start_wait_forget(&o->vars);
    if (err || unit_await_serving(o->wait_s ? o->wait_s : UP_WAIT_S)) return err;
    if (o->wait_s) return why_set(why, ERR_TIMEOUT, "%s", cluster_missing(arena, o));
    fprintf(stderr, "%s\n", cluster_missing(arena, o));
    return ERR_OK;
}

err_t service_end_wait(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    if (!unit_applies(vars) || !start_wait_reason(arena, vars)) return ERR_OK;
    err_t err = unit_stop(true, why);
    if (!err) start_wait_forget(vars);
    return err;
}

bool service_is_by_unit(const cluster_options_t *o) {
    if (!unit_applies(&o->vars) || service_runs(&o->vars) || !unit_is_enabled()) return false;
    if (o->is_plain_up) return true;
    fputs("systemd's unit cannot take these options, so Troupe runs without it. To return to the "
          "unit: troupe down, then troupe up -d\n",
          stderr);
    return false;
}

err_t service_up(arena_t *arena, const cluster_options_t *o, why_t *why) {
    // The unit has a command line of its own, and finds the flags in the data folder.
    err_t err = o->vars.flags.len ? fs_make_dirs(o->vars.data, 0700, why) : ERR_OK;
    if (!err) err = settings_save_flags(vars_settings(&o->vars), why);
    if (!err) err = start_unit(arena, o, why);
    const char *path = own_kubeconfig_path(arena, &o->vars), *user = getenv("SUDO_UID");
    if (err || access(path, F_OK) < 0) return err;
    // The unit has written the file, and has no calling user.
    if (!user || lchown(path, (uid_t)strtoul(user, NULL, 10), (gid_t)-1) == 0)
        printf("For kubectl: export KUBECONFIG=%s\n", path);
    return ERR_OK;
}

static err_t start_by_unit(arena_t *arena, const topology_vars_t *vars, const char *topology,
                           why_t *why) {
    const cluster_options_t options = {.vars = *vars, .wait_s = SETUP_WAIT_S};
    err_t err = config_check_start(topology, vars, CONFIG_CHECK_LOGS, why);
    if (!err) err = unit_enable(why);
    return err ? err : start_unit(arena, &options, why);
}

// ---- in the background --------------------------------------------------------------------------
// `by_unit`: systemd sends the first signal. A second one would end the processes at once.
static err_t stop(pid_t pid, bool by_unit, int64_t wait_s, why_t *why) {
    CLEANUP(close_fdp) int pidfd = pidfd_open(pid, 0);
    if (pidfd < 0 && errno == ESRCH) return ERR_OK;
    if (pidfd < 0 || (!by_unit && pidfd_send_signal(pidfd, SIGTERM, NULL, 0) < 0))
        return why_errno(why, errno, "stop process %d", (int)pid);
    err_t e = by_unit ? unit_stop(false, why) : ERR_OK;
    if (e) return e;
    struct pollfd gone = {pidfd, POLLIN, 0};
    if (poll(&gone, 1, (int)(wait_s * 1000)) > 0) return ERR_OK;
    // The kernel kills its children with it.
    pidfd_send_signal(pidfd, SIGKILL, NULL, 0);
    if (poll(&gone, 1, SERVICE_STOP_WAIT_S * 1000) > 0) return ERR_OK;
    return why_set(why, ERR_TIMEOUT, "process %d does not end", (int)pid);
}

err_t service_stop_within(const topology_vars_t *vars, int64_t wait_s, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    pid_t pid = 0;
    (void)handover_withdraw(vars->run); // else an upgrade would start Troupe again
    err_t e = lock_holder(vars_pid_file(&arena, vars), &pid, why);
    // systemd would restart a unit that has failed or whose process is killed.
    bool by_unit =
        (!e || e == ERR_NOT_FOUND) && streq(vars->run, "/run/troupe") && unit_runs(e ? 0 : pid);
    if (e == ERR_NOT_FOUND) {
        e = by_unit ? unit_stop(true, why) : ERR_OK;
        if (!e) start_wait_forget(vars);
        if (!e) printf("no cluster runs in %s\n", vars->run);
    } else if (!e) {
        e = stop(pid, by_unit, wait_s, why);
        if (!e && by_unit) e = unit_stop(true, why);
        if (!e) printf("stopped (process %d)\n", (int)pid);
    }
    return e;
}

err_t service_stop(const topology_vars_t *vars, why_t *why) {
    return service_stop_within(vars, SERVICE_STOP_WAIT_S, why);
}

static err_t start_in_background(const topology_vars_t *vars, const char *topology, why_t *why) {
    const char *argv[] = {"troupe",   "run",       "-f",        topology,       "--data",
                          vars->data, "--run-dir", vars->run,   "--config-dir", vars->config,
                          "--node",   vars->node,  "--node-ip", vars->node_ip,  NULL};
    if (has_prefix(topology, "@all-in-one")) argv[1] = "up"; // which also writes RUN/kubeconfig
    if (vars->node_ip_is_detected || vars->node_ip_is_of_file)
        argv[LENGTH_OF(argv) - 3] = NULL; // without --node-ip
    cluster_options_t options = {.vars = *vars, .topology = topology, .background = true};
    options.wait_s = SETUP_WAIT_S;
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

// The file exists while service_start has not succeeded.
static const char *unfinished_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/starting", vars->run);
}

bool service_has_started(const topology_vars_t *vars) {
    arena_t arena = {0};
    bool has_started = service_runs(vars) && access(unfinished_file(&arena, vars), F_OK) < 0;
    arena_done(&arena);
    return has_started;
}

err_t service_start(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *topology = str_printf("%s/topology.yaml", vars->config);
    return service_start_topology(vars, topology, true, why);
}

err_t service_start_topology(const topology_vars_t *vars, const char *topology, bool enables,
                             why_t *why) {
    arena_t arena = {0};
    const char *unfinished = unfinished_file(&arena, vars);
    err_t err = service_runs(vars) ? service_stop(vars, why) : ERR_OK;
    if (!err) err = fs_make_dirs(vars->run, 0755, why);
    int fd = err ? -1 : open(unfinished, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    close_fdp(&fd);
    if (!err)
        err = unit_applies(vars) && (enables || unit_is_enabled())
                  ? start_by_unit(&arena, vars, topology, why)
                  : start_in_background(vars, topology, why);
    if (!err) unlink(unfinished);
    if (!err && enables && unit_has_systemd() && !unit_applies(vars))
        fprintf(stderr,
                "warning: Troupe does not start at the next boot, because its unit has the usual "
                "folders. Make a unit that runs: troupe up --data %s\n",
                vars->data);
    arena_done(&arena);
    return err;
}

err_t service_remove(const topology_vars_t *vars, why_t *why) {
    err_t err = unit_applies(vars) ? unit_remove(why) : ERR_OK;
    if (!err && service_runs(vars)) err = service_stop(vars, why);
    return err;
}
