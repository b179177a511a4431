#include "actors/machine/supervisor/cluster.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/check/settings_trial.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/start_wait.h"
#include "actors/machine/record/twin_mark.h"
#include "actors/machine/supervisor/child_status.h"
#include "actors/machine/supervisor/cluster_check.h"
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/supervisor/notify.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/parent.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/supervisor/shutdown.h"
#include "actors/machine/supervisor/start_failure.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/placement.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/shared/command/client.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/log_copy.h"
#include "runtime/base/vec.h"
#include "runtime/base/wait.h"
#include "runtime/crypto/pki.h"
#include "runtime/io/disk_reserve.h"
#include "runtime/linux/spawn.h"
#include "store/offline.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    LEFTOVER_WAIT_MS = 5000, // children of a killed parent are killed by the kernel: milliseconds
    READY_WAIT_S = 60,
    LINKS_WAIT_S = 3, // from "ready" on; links to running masters are up by then
    SERVE_WAIT_S = 7, // after LINKS_WAIT_S
    CLOCK_CHECK_MS = 500,
};

static err_t make_folder(const char *path, mode_t mode, why_t *why) {
    err_t e = fs_make_dirs(path, mode, why);
    if (!e && access(path, W_OK | X_OK) < 0)
        e = why_errno(why, errno, "folder %s%s", path, geteuid() ? " (not root: try sudo)" : "");
    return e;
}

// Volumes must be writable for any user of a container, so only this folder protects them. It is
// often made before the first start, with the mode that mkdir gives.
static void protect_data(const char *data) {
    why_t why;
    if (folder_make_private(data, &why))
        log_warn("troupe",
                 "%s: other users of this machine can read and delete the data of volumes; name a "
                 "private folder with --data",
                 why.text);
}

static err_t take_locks(arena_t *arena, const topology_vars_t *vars, int *ret_data_fd,
                        int *ret_pid_fd, why_t *why) {
    err_t e = make_folder(vars->data, 0700, why);
    if (!e) e = make_folder(vars->run, 0755, why);
    if (e) return e;
    disk_reserve_give_all(vars->data);
    e = lock_take(vars_lock_file(arena, vars), LEFTOVER_WAIT_MS, ret_data_fd, why);
    if (e && e != ERR_EXISTS) return disk_check_room(vars->data, why) ? ERR_DISK_FULL : e;
    if (e && lock_check_run_folder(vars, why)) return e;
    if (e)
        return why_wrap(why, e,
                        "Troupe is already running on data folder %s; `troupe down` stops it",
                        vars->data);
    e = lock_take_public(vars_pid_file(arena, vars), LEFTOVER_WAIT_MS, ret_pid_fd, why);
    if (e == ERR_EXISTS)
        return why_wrap(why, e,
                        "Troupe is already running with run folder %s; `troupe down` stops it",
                        vars->run);
    return e;
}

// Commands that find no socket read this file, and do not take a master for a worker.
static void mark_master(arena_t *arena, const topology_vars_t *vars, bool is_master) {
    const char *path = arena_printf(arena, "%s/" CLIENT_MASTER_MARK, vars->run);
    CLEANUP(close_fdp) int fd = is_master ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0644) : -1;
    if (!is_master) unlink(path);
}

// The kernel kills pods before Troupe and containerd, which inherits the score. Without
// CAP_SYS_RESOURCE the score stays as it is.
static void protect_from_oom_killer(void) {
    static const char score[] = "-999";
    CLEANUP(close_fdp) int fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
    if (fd < 0 || write(fd, score, strlen(score)) < 0)
        log_debug("troupe", "oom_score_adj: %s", strerror(errno));
}

// A store, hundreds of sockets, thousands of watches: the soft limit of 1024 is for select(2)
// users.
static void raise_file_limit(void) {
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) < 0) return;
    files.rlim_cur = files.rlim_max;
    if (setrlimit(RLIMIT_NOFILE, &files) < 0)
        log_debug("troupe", "RLIMIT_NOFILE: %s", strerror(errno));
}

static bool has_log_file(const cluster_options_t *o) {
    return o->status_fd || unit_logs_to_journal();
}

const char *cluster_log(arena_t *arena, const cluster_options_t *o) {
    return o->log ? o->log : arena_printf(arena, "%s/troupe.log", o->vars.data);
}

static void print_kubeconfig(const cluster_options_t *o, arena_t *arena) {
    const char *path = own_kubeconfig_path(arena, &o->vars);
    if (o->writes_kubeconfig && access(path, F_OK) == 0)
        printf("For kubectl: export KUBECONFIG=%s\n", path);
    fflush(stdout);
}

static bool is_in_unit(void) { return unit_logs_to_journal() || unit_has_started_self(); }

static bool is_unit_start(const cluster_options_t *o) {
    return !o->background && !o->status_fd && is_in_unit();
}

// A board without a clock chip boots in 1970. In the foreground, as under systemd, the first start
// waits until NTP has set the clock.
static err_t await_clock(const cluster_options_t *o, arena_t *arena, why_t *why) {
    topology_t topology;
    if (!pki_check_clock(why) || topology_load(arena, o->topology, &o->vars, &topology, NULL) ||
        !cluster_makes_ca(&topology))
        return ERR_OK;
    if (o->background || o->status_fd) return ERR_UNAVAILABLE;
    log_warn("troupe", "waiting: %s", why->text);
    notify_send("STATUS=waiting for the clock to be set");
    for (; pki_check_clock(why); wait_for(CLOCK_CHECK_MS))
        if (is_unit_start(o)) (void)start_wait_record(&o->vars, why->text);
    return ERR_OK;
}

// A cluster that a person starts with folders of its own leaves nothing in /etc.
static void record_start(const topology_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    data_record_write(t);
    const char *defaults = arena_printf(&arena, "%s/" LAST_START_DEFAULTS_FILE, t->vars.data);
    if (fs_is_missing(defaults)) (void)!fs_write(defaults, "", 0, nullptr);
    const topology_vars_t usual = {0};
    if (is_in_unit() || streq(t->vars.config, vars_config(&arena, &usual)) ||
        streq(t->vars.data, vars_data(&arena, &usual)))
        data_record_write_outer(&t->vars);
    start_wait_forget(&t->vars);
}

static err_t run_here(cluster_options_t *o, arena_t *arena, why_t *why) {
    topology_t topology;
    if (o->status_fd) fcntl((int)o->status_fd, F_SETFD, FD_CLOEXEC);
    err_t e = topology_load(arena, o->topology, &o->vars, &topology, why);
    if (!e) e = role_check_topology(&topology, why);
    if (!e) e = placement_check_topology(&topology, why);
    if (!e) confinement_separate(arena, &topology);
    if (!e) e = cluster_check_links(&topology, why);
    if (!e) e = cluster_check_node_ip(&topology, why);
    if (!e) e = former_k3s_check_start(&o->vars, why);
    if (!e && has_prefix(o->topology, "@all-in-one") && config_check_is_new(arena, o->vars.data))
        e = former_k3s_check_founding(&o->vars, why);
    notify_init();
    if (!e) e = await_clock(o, arena, why);
    if (e) return e;
    CLEANUP(close_fdp) int data_fd = -1;
    CLEANUP(close_fdp) int pid_fd = -1;
    e = take_locks(arena, &o->vars, &data_fd, &pid_fd, why);
    if (!e) e = data_place_check(&o->vars, why);
    if (!e) e = data_record_prepare(&topology, why);
    if (!e) e = former_k3s_take_volumes(&o->vars, why);
    if (!e && streq(o->topology, BUILTIN_CLOSED_MASTER)) e = closed_master_prepare(&o->vars, why);
    if (e) return e;
    protect_data(o->vars.data);
    store_damage_forget(&topology);
    shutdown_forget(arena, &o->vars);
    data_place_write(&o->vars);
    data_record_count_run(&o->vars, RUN_COUNT_START);
    mark_master(arena, &o->vars, role_is_in(&topology, "apiserver"));
    if (role_is_in(&topology, "kubelet")) protect_from_oom_killer();
    parent_options_t parent = {.topology = &topology,
                               .topology_file = o->topology,
                               .lock_fd = data_fd,
                               .on_ready = record_start,
                               .log = has_log_file(o) ? cluster_log(arena, o) : NULL,
                               .status_fd = o->status_fd ? (int)o->status_fd : -1};
    parent.watch = machine_watch_new(&topology, &parent.topology_file, o->writes_kubeconfig);
    if (!o->status_fd) print_kubeconfig(o, arena);
    sigset_t blocked;
    sigemptyset(&blocked);
    sigaddset(&blocked, SIGINT), sigaddset(&blocked, SIGTERM), sigaddset(&blocked, SIGHUP);
    sigprocmask(SIG_BLOCK, &blocked, NULL);
    signal(SIGPIPE, SIG_IGN);
    raise_file_limit();
    notify_send("STATUS=starting");
    e = parent_run(&parent, why);
    if (e) (void)store_is_damaged(&o->vars, why);
    data_place_leave(&o->vars);
    data_record_count_run(&o->vars, RUN_COUNT_STOP);
    machine_watch_destroy(&parent.watch);
    mark_master(arena, &o->vars, false);
    unlink(vars_pid_file(arena, &o->vars)); // still under its lock
    return e;
}

// ---- in the background: the same program once more, in a session of its own --------------------
// The next word of the parent behind `fd`; *ret_open false: it has ended.
typedef struct {
    int fd;
    text_t heard, line;
    const char *word, *sentence;
} status_reader_t;

static bool next_word(status_reader_t *r, int64_t deadline_ms, bool *ret_open) {
    *ret_open = true;
    while (!child_status_next(&r->heard, &r->line, &r->word, &r->sentence)) {
        int64_t left_ms = deadline_ms - clock_monotonic_ms();
        struct pollfd news = {r->fd, POLLIN, 0};
        if (!*ret_open || left_ms <= 0 || poll(&news, 1, (int)left_ms) == 0) return false;
        *ret_open = child_status_read(r->fd, &r->heard);
    }
    return true;
}

// Waits for "serves". A master that lacks a majority cannot serve before others are started: then
// *ret_missing says so, and only --wait waits for them.
static bool await_serves(status_reader_t *r, const cluster_options_t *o, int64_t deadline_ms,
                         arena_t *arena, bool *ret_open, const char **ret_missing) {
    int64_t links_ms = clock_monotonic_ms() + LINKS_WAIT_S * 1000;
    *ret_missing = NULL;
    if (o->wait_s) return next_word(r, deadline_ms, ret_open);
    if (next_word(r, links_ms, ret_open)) return true;
    if (!*ret_open || store_is_replaced(&o->vars, NULL)) return false;
    *ret_missing = cluster_missing_masters(arena, o);
    return !*ret_missing && next_word(r, links_ms + SERVE_WAIT_S * 1000, ret_open);
}

// Masters are started one after the other, so a master that does not serve yet is an error only
// with --wait.
static err_t await_service(status_reader_t *r, const cluster_options_t *o, int64_t deadline_ms,
                           arena_t *arena, why_t *why) {
    bool open;
    const char *missing;
    if (await_serves(r, o, deadline_ms, arena, &open, &missing)) return ERR_OK;
    if (store_is_replaced(&o->vars, why)) return ERR_CONFLICT;
    if (store_is_damaged(&o->vars, why)) return ERR_CORRUPT;
    if (!open)
        return why_set(why, ERR_UNAVAILABLE, "it ended; its log is %s", cluster_log(arena, o));
    if (!missing) missing = cluster_missing(arena, o);
    if (o->wait_s) return why_set(why, ERR_TIMEOUT, "%s", missing);
    fprintf(stderr, "%s\n", missing);
    return ERR_OK;
}

static err_t await_ready(int fd, const cluster_options_t *o, arena_t *arena, why_t *why) {
    const char *log = cluster_log(arena, o);
    int64_t wait_s = o->wait_s ? o->wait_s : READY_WAIT_S;
    int64_t deadline_ms = clock_monotonic_ms() + wait_s * 1000;
    status_reader_t r = {.fd = fd, .heard = TEXT_HEAP, .line = TEXT_HEAP};
    bool open, said = next_word(&r, deadline_ms, &open);
    err_t e = ERR_OK;
    if (!said && open)
        e = why_set(why, ERR_TIMEOUT, "not ready yet; it goes on starting, its log is %s", log);
    else if (!said)
        e = why_set(why, ERR_UNAVAILABLE, "it ended without a word; its log is %s", log);
    else if (!streq(r.word, "ready"))
        e = store_is_damaged(&o->vars, why) ? ERR_CORRUPT
                                            : why_set(why, ERR_UNAVAILABLE, "%s", r.sentence);
    else
        e = await_service(&r, o, deadline_ms, arena, why);
    text_done(&r.heard);
    text_done(&r.line);
    return e;
}

static err_t spawn_background(char **argv, int status_fd, const char *log, why_t *why) {
    enum { BACKGROUND_STATUS_FD = 3 };
    VEC(char *) args = {0};
    for (char **at = argv; *at; at++)
        if (!streq(*at, "-d") && !streq(*at, "--background")) vec_push(&args, *at);
    vec_push(&args, (char *)"--status-fd=3");
    vec_push(&args, NULL);
    // A reader that waits for the end of a pipe that we were given must not wait for the cluster.
    const spawn_t spawn = {(const char *const *)args.at,
                           "/proc/self/exe",
                           SPAWN_OWN_SESSION,
                           log,
                           .fds = {{status_fd, BACKGROUND_STATUS_FD}},
                           .closes_from = BACKGROUND_STATUS_FD + 1};
    pid_t pid;
    int code = spawn_start(&spawn, &pid);
    vec_done(&args);
    return code ? why_errno(why, code, "start in the background (log %s)", log) : ERR_OK;
}

static err_t run_behind(cluster_options_t *o, char **argv, arena_t *arena, why_t *why) {
    const char *log = cluster_log(arena, o);
    err_t e = make_folder(o->vars.data, 0700, why);
    if (e) return e;
    int pipe_fds[2];
    if (pipe2(pipe_fds, O_CLOEXEC) < 0) return why_errno(why, errno, "pipe");
    CLEANUP(close_fdp) int read_fd = pipe_fds[0];
    e = spawn_background(argv, pipe_fds[1], log, why);
    close(pipe_fds[1]);
    if (e) return e;
    fcntl(read_fd, F_SETFL, O_NONBLOCK);
    e = await_ready(read_fd, o, arena, why);
    if (!e) print_kubeconfig(o, arena);
    return e;
}

// A reset keeps topology.yaml together with the data of a cluster that `troupe up` has made. If the
// user has then deleted the data, the file describes nothing.
static bool is_topology_left_over(arena_t *arena, const topology_vars_t *folders) {
    const char *record;
    return closed_master_opened_data(arena, folders) && !data_record_exists(folders) &&
           !data_record_find_other(arena, folders, &record) &&
           !offline_has_log(arena_printf(arena, "%s/store", folders->data));
}

// The masters of a machine that was reset still advise to start it.
static void warn_of_kept_volumes(arena_t *arena, const char *data) {
    if (fs_has_content(arena_printf(arena, "%s/volumes", data)) &&
        !offline_has_log(arena_printf(arena, "%s/store", data)))
        fprintf(stderr,
                "warning: this founds a NEW cluster, and %s/volumes has volumes of an earlier one. "
                "To return to that, type `sudo troupe down`, `sudo troupe reset --delete-data`, "
                "and its line for `troupe join`. The volumes stay.\n",
                data);
}

// A machine that was prepared for a larger cluster, with a new data folder: to start a cluster of
// its own there would be a mistake. So would a second start of that file, if --data was forgotten.
// Without such a file o->topology stays NULL.
static err_t use_prepared_topology(cluster_options_t *o, arena_t *arena, const char *data,
                                   why_t *why) {
    const char *config = vars_config(arena, &o->vars);
    const char *file = arena_printf(arena, "%s/topology.yaml", config);
    const topology_vars_t folders = {.data = data, .config = config};
    if (access(file, R_OK) < 0 && data_record_is_of_worker(&folders))
        return why_set(why, ERR_NOT_FOUND,
                       "%s is missing, and %s has served a worker. Type its `troupe join` line "
                       "again. To found a new cluster instead: `troupe reset`",
                       file, data);
    bool is_prepared =
        !o->wants_builtin && !access(file, R_OK) && !is_topology_left_over(arena, &folders);
    err_t e = data_choice_check(&folders, is_prepared, why);
    if (!e && !is_prepared && !o->status_fd) warn_of_kept_volumes(arena, data);
    if (e || !is_prepared) return e;
    o->topology = file;
    if (!o->status_fd && !data_record_exists(&folders))
        printf("starting %s; nothing was started on %s before\n", file, data);
    return ERR_OK;
}

// A forgotten --config-dir would bring the defaults back, such as an API on all addresses.
static err_t keep_config_folder(cluster_options_t *o, arena_t *arena, why_t *why) {
    last_start_t last;
    if (o->vars.config || last_start_load(arena, vars_data(arena, &o->vars), &last, NULL) ||
        is_empty(last.vars.config) || streq(last.vars.config, vars_config(arena, &o->vars)))
        return ERR_OK;
    o->vars.config = last.vars.config;
    const topology_vars_t folders = {.data = vars_data(arena, &o->vars), .config = o->vars.config};
    if (data_record_check_disks(&folders, why)) return ERR_NOT_FOUND;
    if (!fs_has_content(last.vars.config) && data_record_exists(&last.vars))
        return why_set(
            why, ERR_NOT_FOUND,
            "%s had the configuration at the last start, and is missing or empty. Put it "
            "back, or name the folder to use, as in `--config-dir %s`. A master also gets it "
            "from a backup of its own: `sudo troupe restore FILE --keys`",
            last.vars.config, vars_config(arena, &(topology_vars_t){0}));
    if (!o->status_fd) printf("using --config-dir %s, as at the last start\n", o->vars.config);
    return ERR_OK;
}

// A restore names the closed master's topology, and an upgrade repeats that command line. The ports
// may have been opened in between.
static bool has_opened_since(const cluster_options_t *o, arena_t *arena,
                             const topology_vars_t *folders) {
    last_start_t last;
    return streq(or_empty(o->topology), BUILTIN_CLOSED_MASTER) &&
           closed_master_opened_data(arena, folders) &&
           !last_start_load(arena, folders->data, &last, NULL) && *or_empty(last.topology) == '/';
}

static err_t choose_topology(cluster_options_t *o, arena_t *arena, why_t *why) {
    if (keep_config_folder(o, arena, why)) return ERR_NOT_FOUND;
    const char *data = vars_data(arena, &o->vars);
    last_start_t last;
    const topology_vars_t folders = {.data = data,
                                     .run = o->vars.run,
                                     .config = vars_config(arena, &o->vars)};
    if (has_opened_since(o, arena, &folders)) o->topology = NULL;
    if (o->topology) return o->vars.data ? ERR_OK : data_choice_check_default(&folders, why);
    err_t e = o->vars.data ? ERR_OK : data_choice_check_outdated(&folders, why);
    if (!e) e = last_start_load(arena, data, &last, why);
    if (!e && !last.topology) e = use_prepared_topology(o, arena, data, why);
    if (e || o->topology || !last_start_apply(&last, o->builtin, &o->topology, &o->vars)) return e;
    if (o->wants_builtin)
        return why_set(why, ERR_CONFLICT,
                       "%s was last started with the topology %s: start that with `troupe up`, or "
                       "give -f %s to start a one-machine cluster on these data",
                       data, o->topology, o->builtin);
    const bool is_unreadable = o->topology[0] != '@' && access(o->topology, R_OK) < 0;
    const int cause = errno;
    if (is_unreadable && data_record_check_disks(&folders, why)) return ERR_NOT_FOUND;
    if (is_unreadable)
        return why_set(why, ERR_NOT_FOUND,
                       "%s was last started with the topology %s, which cannot be read: %s. Name "
                       "one with -f. If `troupe init` or `troupe join` wrote it, type that again",
                       data, o->topology, strerror(cause));
    if (!o->status_fd && streq(or_empty(o->vars.node), or_empty(last.vars.node)))
        printf("starting %s as node %s, as at the last start on %s\n", o->topology, o->vars.node,
               data);
    return ERR_OK;
}

// A lost file or disk also causes mistakes in the configuration, whose advice would be wrong.
static err_t check_record(const cluster_options_t *o, arena_t *arena, why_t *why) {
    topology_t topology;
    if (successor_file_check_start(&o->vars, why)) return ERR_NOT_FOUND;
    if (topology_load(arena, o->topology, &o->vars, &topology, NULL))
        return data_record_check_disks(&o->vars, why);
    return data_record_check_files(&topology, why);
}

// A topology that was written by hand may name its store and its keys in another way.
static err_t check_node(const cluster_options_t *o, arena_t *arena, why_t *why) {
    const bool needs_name = *o->topology == '@'
                                ? offline_has_log(arena_printf(arena, "%s/store", o->vars.data))
                                : !access(arena_printf(arena, "%s/machines", o->vars.config), F_OK);
    return needs_name ? data_record_check_node(&o->vars, why) : ERR_OK;
}

// The parent reports the values that are left out.
static err_t take_shared_settings(const cluster_options_t *o, arena_t *arena, why_t *why) {
    topology_t topology;
    const char *refusal;
    if (topology_load(arena, o->topology, &o->vars, &topology, NULL)) return ERR_OK;
    return settings_trial_take(arena, &topology, &refusal, why);
}

static err_t check_files(const cluster_options_t *o, arena_t *arena, why_t *why) {
    const char *written = arena_printf(arena, "%s/topology.yaml:", o->vars.config);
    err_t e =
        config_check_start(o->topology, &o->vars, CONFIG_CHECK_LOGS | CONFIG_CHECK_ROUTES, why);
    if (!e || !has_prefix(why->text, written) ||
        access(arena_printf(arena, "%s/machines", o->vars.config), F_OK) < 0)
        return e;
    return why_set(why, e,
                   "%s. If `troupe init` or `troupe join` wrote this file, type `sudo troupe "
                   "accept loss` with it, and type that again",
                   arena_strdup(arena, why->text));
}

static topology_vars_t folders_of(const cluster_options_t *o, arena_t *arena) {
    return (topology_vars_t){.data = vars_data(arena, &o->vars),
                             .run = vars_run(arena, &o->vars),
                             .config = vars_config(arena, &o->vars)};
}

// Topology, name and address were chosen without the files of that disk, and must not be stored.
static err_t refuse_new_disk(const topology_vars_t *folders, why_t *why) {
    if (data_record_start_waits(folders)) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "a disk of %s was mounted during the start; try again",
                   folders->data);
}

err_t cluster_start(cluster_options_t *o, char **argv, why_t *why) {
    arena_t arena = {0};
    const topology_vars_t named = folders_of(o, &arena);
    const bool lacked_disk = data_record_start_waits(&named);
    err_t e = choose_topology(o, &arena, why);
    if (!e) e = vars_complete(&arena, &o->vars, why);
    if (!e && o->topology == o->builtin && !o->wants_builtin && closed_master_is_wanted(&o->vars))
        o->topology = BUILTIN_CLOSED_MASTER;
    const bool is_unit = is_unit_start(o);
    // Some file systems refuse a mount point that has files.
    if (!e && is_unit && !lacked_disk && unit_logs_to_journal())
        log_copy_to(cluster_log(&arena, o));
    if (!e && is_unit) e = start_wait_check(&o->vars, why);
    if (!e) e = data_choice_check_copy(&o->vars, why);
    if (!e) e = twin_mark_check(o->vars.data, why);
    if (!e) e = check_record(o, &arena, why);
    if (!e && lacked_disk) e = refuse_new_disk(&named, why);
    if (!e) e = check_node(o, &arena, why);
    if (!e) e = take_shared_settings(o, &arena, why);
    if (!e) e = check_files(o, &arena, why);
    const char *notice = e || o->status_fd ? NULL : data_choice_notice(&arena, &o->vars);
    if (notice) e = data_place_check(&o->vars, why);
    if (notice && !e) fprintf(stderr, "warning: %s\n", notice);
    if (!e && o->background) e = await_clock(o, &arena, why);
    if (!e && !is_unit && !(o->background && o->is_plain_up))
        e = service_end_wait(&arena, &o->vars, why);
    if (!e && !o->background)
        e = run_here(o, &arena, why);
    else if (!e)
        e = service_is_by_unit(o) ? service_up(&arena, o, why) : run_behind(o, argv, &arena, why);
    // The locks are free by now, so the next start may follow at once.
    if (e && o->status_fd) child_status_send((int)o->status_fd, "failed", why->text);
    if (e && is_unit) {
        const topology_vars_t folders = folders_of(o, &arena);
        start_failure_report(&folders, e, why->text);
    }
    arena_done(&arena);
    return e;
}
