#include "cli/dev/dev_cluster.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/kubeconfig.h"
#include "actors/machine/supervisor/child_status.h"
#include "actors/machine/supervisor/parent.h"
#include "actors/machine/topology/lock.h"
#include "cli/dev/containers/site_layout.h"
#include "cli/dev/dev_containers.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_rehearsal.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/wait.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    LISTENER_FD_MIN = 64, // above those that children get at fixed numbers
    KEY_MAX_BYTES = 1 << 16,
    READY_TIMEOUT_MS = 120 * 1000,
    CONNECT_MS = 250, // signals are checked between two attempts
    CALL_MS = 10 * 1000,
    CHILDREN_GONE_MS = 5000,
};

static const char *path_of(dev_cluster_t *c, const char *name) {
    return arena_printf(&c->arena, "%s/%s", c->folder, name);
}

// ---- before the start ---------------------------------------------------------------------------
static err_t open_signals(dev_cluster_t *c, why_t *why) {
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};
    sigset_t set;
    sigemptyset(&set);
    for (size_t i = 0; i < LENGTH_OF(signals); i++) sigaddset(&set, signals[i]);
    struct sigaction hangup;
    if (!sigaction(SIGHUP, NULL, &hangup) && hangup.sa_handler == SIG_IGN)
        sigdelset(&set, SIGHUP); // nohup
    sigprocmask(SIG_BLOCK, &set, NULL);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGCHLD, SIG_DFL); // ignored, it would discard exit codes
    c->signal_fd = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
    return c->signal_fd < 0 ? why_errno(why, errno, "signalfd") : ERR_OK;
}

// The parent keeps the socket open. So no other program can take the port, and connections wait
// while a master restarts.
static err_t open_listener(dev_cluster_t *c, const dev_options_t *o, int64_t port, int *ret_fd,
                           why_t *why) {
    const char *address = o->address ? o->address : "127.0.0.1";
    const int yes = 1;
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(address), (uint16_t)port, &at);
    CLEANUP(close_fdp) int fd = socket(at.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) ||
        bind(fd, (struct sockaddr *)&at, len) || listen(fd, SOMAXCONN) ||
        getsockname(fd, (struct sockaddr *)&at, &len) ||
        (*ret_fd = fcntl(fd, F_DUPFD, LISTENER_FD_MIN)) < 0)
        return why_errno(why, errno, "listen on %s", ip_with_port(&c->arena, address, (int)port));
    c->port = ip_port_of_sockaddr(&at);
    c->server = arena_printf(&c->arena, "https://%s", ip_with_port(&c->arena, address, c->port));
    return ERR_OK;
}

static err_t write_file(dev_cluster_t *c, const char *name, const char *text, why_t *why) {
    return fs_replace_unsynced(path_of(c, name), text, strlen(text), 0600, why);
}

static err_t write_configuration(dev_cluster_t *c, const dev_options_t *o, int listener_fd,
                                 why_t *why) {
    const char *const files[][3] = {{"apiserver.yaml", "ApiServer", o->apiserver_lines},
                                    {"gateway.yaml", "Gateway", o->gateway_lines},
                                    {"disk.yaml", "Disk", o->disk_lines},
                                    {"backup.yaml", "Backup", "interval: 0s\n"}};
    CLEANUP(text_done) text_t topology = TEXT_HEAP;
    dev_topology_print(&topology, &o->shape, listener_fd);
    err_t err = write_file(c, "topology.yaml", text_str(&topology), why);
    for (size_t i = 0; i < LENGTH_OF(files) && !err; i++)
        if (files[i][2])
            err =
                write_file(c, files[i][0],
                           arena_printf(&c->arena, "kind: %s\n%s", files[i][1], files[i][2]), why);
    if (!err && o->has_no_network) err = write_file(c, DEV_NO_NETWORK, "", why);
    if (!err && o->store_dir && symlink(o->store_dir, path_of(c, "master-1")) < 0)
        err = why_errno(why, errno, "link to %s", o->store_dir);
    return err;
}

static err_t write_kubeconfig(dev_cluster_t *c, const dev_options_t *o, const char *pki,
                              why_t *why) {
    const kubeconfig_t config = {.server = c->server,
                                 .user = "admin",
                                 .name = o->name ? arena_printf(&c->arena, "troupe-%s", o->name)
                                                 : NULL};
    return kubeconfig_save(path_of(c, DEV_KUBECONFIG), pki, &config, "system:masters", why);
}

// All masters share the folder of keys, so it must be complete before they start.
static err_t write_keys(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    text_t key = {.arena = &c->arena};
    pki_ca_t *ca = NULL;
    err_t err = (o->folder ? pki_open : pki_open_or_create)(path_of(c, "pki"), &ca, why);
    pki_close(&ca);
    if (!err && o->signing_key) err = fs_read(o->signing_key, KEY_MAX_BYTES, &key, why);
    if (!err && o->signing_key) err = write_file(c, "pki/sa.key", text_str(&key), why);
    return err ? err : write_kubeconfig(c, o, path_of(c, "pki"), why);
}

// ---- the parent ---------------------------------------------------------------------------------
static void detach(const char *log) {
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) == 0)
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
    CLEANUP(close_fdp) int null_fd = open("/dev/null", O_RDWR | O_CLOEXEC);
    dup2(null_fd, STDIN_FILENO);
    dup2(null_fd, STDOUT_FILENO);
    CLEANUP(close_fdp)
    int log_fd = log ? open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600) : -1;
    if (log_fd >= 0) dup2(log_fd, STDERR_FILENO);
}

static err_t run_processes(dev_cluster_t *c, const dev_options_t *o, const char *log, int status_fd,
                           why_t *why) {
    const char *file = path_of(c, "topology.yaml");
    const topology_vars_t vars = {c->folder, c->folder, c->folder, "master-1", "127.0.0.1"};
    topology_t topology;
    err_t err = topology_load(&c->arena, file, &vars, &topology, why);
    if (!err && o->has_no_network) err = dev_rehearsal_close_network(why);
    if (err) return err;
    return parent_run(&(parent_options_t){.topology = &topology,
                                          .topology_file = file,
                                          .log = log,
                                          .lock_fd = c->lock_fd,
                                          .status_fd = status_fd,
                                          .watch = machine_watch_new(&topology, &file, false),
                                          .kills_at_stop = true},
                      why);
}

[[noreturn]] static void be_parent(dev_cluster_t *c, const dev_options_t *o, int status_fd) {
    const char *log = o->logs_to_stderr ? NULL : path_of(c, DEV_LOG);
    why_t why;
    detach(log);
    const err_t err = o->shape.has_containers ? dev_containers_run(c, o, status_fd, &why)
                                              : run_processes(c, o, log, status_fd, &why);
    if (err) child_status_send(status_fd, "failed", why.text);
    if (err && log) log_error("dev", "%s", why.text);
    dev_folder_remove(c->folder);
    _exit(err_exit_code(err));
}

static err_t start_parent(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    int pipe_fds[2];
    if (pipe2(pipe_fds, O_CLOEXEC | O_NONBLOCK) < 0) return why_errno(why, errno, "pipe");
    c->status_fd = pipe_fds[0];
    CLEANUP(close_fdp) int write_fd = pipe_fds[1];
    // Ctrl-C and Ctrl-Z must not reach the cluster.
    const spawn_copy_t parent = {.place = SPAWN_OWN_SESSION,
                                 .orphan_signal = SIGTERM,
                                 .name = "troupe:parent"};
    const pid_t pid = spawn_fork(&parent, why);
    if (pid < 0) return ERR_EXHAUSTED;
    if (pid == 0) be_parent(c, o, write_fd);
    c->parent_fd = pidfd_open(pid, 0);
    return c->parent_fd < 0 ? why_errno(why, errno, "pidfd_open") : ERR_OK;
}

static err_t await_processes(dev_cluster_t *c, why_t *why) {
    text_t heard = {.arena = &c->arena}, line = {.arena = &c->arena};
    const char *word, *sentence;
    for (bool is_open = true; !child_status_next(&heard, &line, &word, &sentence);) {
        struct pollfd fds[] = {{c->signal_fd, POLLIN, 0}, {c->status_fd, POLLIN, 0}};
        if (!is_open) return why_set(why, ERR_UNAVAILABLE, "the cluster ended while it started");
        if (poll(fds, LENGTH_OF(fds), READY_TIMEOUT_MS) == 0)
            return why_set(why, ERR_TIMEOUT, "the processes did not start; see --verbose");
        if (fds[0].revents) return why_set(why, ERR_CANCELLED, "interrupted");
        is_open = child_status_read(c->status_fd, &heard);
    }
    return streq(word, "ready") ? ERR_OK : why_set(why, ERR_UNAVAILABLE, "%s", sentence);
}

static err_t start_machines(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    err_t err = start_parent(c, o, why);
    if (!err) err = await_processes(c, why);
    if (err) return err;
    return write_kubeconfig(c, o, site_machine_path(&c->arena, c->folder, 0, "lib/troupe/pki"),
                            why);
}

static err_t open_folder(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    const dev_folder_use_t use = {.has_containers = o->shape.has_containers,
                                  .is_named = o->is_kept};
    if (!o->folder) return dev_folder_make(&c->arena, use, &c->folder, &c->lock_fd, why);
    const err_t err = dev_folder_open(o->folder, &c->lock_fd, why);
    if (!err) c->folder = o->folder;
    return err;
}

err_t dev_cluster_start(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    *c = (dev_cluster_t){
        .host_fd = -1, .lock_fd = -1, .signal_fd = -1, .parent_fd = -1, .status_fd = -1};
    const bool has_containers = o->shape.has_containers;
    CLEANUP(close_fdp) int listener_fd = -1;
    err_t err = open_signals(c, why);
    c->cgroup = o->cgroup;
    if (!err && has_containers) err = dev_containers_prepare(c, o, why);
    if (!err) err = open_folder(c, o, why);
    if (!err &&
        (o->port || !o->former_port || open_listener(c, o, o->former_port, &listener_fd, why)))
        err = open_listener(c, o, o->port, &listener_fd, why);
    if (err) return err;
    c->socket = path_of(c, "troupe.sock");
    if (has_containers) {
        close_fdp(&listener_fd); // slirp4netns opens the port itself
        return start_machines(c, o, why);
    }
    err = write_configuration(c, o, listener_fd, why);
    if (!err) err = write_keys(c, o, why);
    if (!err) err = start_parent(c, o, why);
    return err ? err : await_processes(c, why);
}

// ---- until it is ready --------------------------------------------------------------------------
static bool takes_pods(const Core__Node *node) {
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++)
        if (streq(or_empty(node->spec->taints[i]->key), "node.kubernetes.io/not-ready"))
            return false;
    return node_is_ready(node->status);
}

// Returns ERR_OK if the cluster is ready, else what is missing.
static err_t check_ready(client_t *client, const dev_shape_t *shape, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    admin_list_t accounts, nodes;
    if (!shape->has_controllers) return ERR_OK;
    err_t err = admin_list(client, &arena, &serviceaccount_kind, "default", "metadata.name=default",
                           &accounts, why);
    if (!err && !accounts.len)
        err = why_set(why, ERR_NOT_FOUND, "the controllers have not started");
    if (!err) err = admin_list(client, &arena, &node_kind, "", "", &nodes, why);
    if (err) return err;
    int64_t ready = 0;
    const char *reason = "";
    for (size_t i = 0; i < nodes.len; i++) {
        const Core__Node *node = (const Core__Node *)nodes.at[i];
        const Core__NodeCondition *state =
            node->status ? node_condition(node->status, "Ready") : NULL;
        ready += takes_pods(node);
        if (state && !takes_pods(node)) reason = or_empty(state->message);
    }
    if (ready >= shape->nodes) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "%lld of %lld nodes are ready%s%s", (long long)ready,
                   (long long)shape->nodes, *reason ? ": " : "", reason);
}

err_t dev_cluster_await(dev_cluster_t *c, const dev_shape_t *shape, why_t *why) {
    const client_options_t to = {.socket = c->socket, .timeout_ms = CONNECT_MS};
    CLEANUP(client_destroy) client_t *client = NULL;
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR);
    for (int64_t began_ms = clock_monotonic_ms();;) {
        err_t err = client ? ERR_OK : client_new(&to, &client, why);
        if (!err) client_set_timeout(client, CALL_MS);
        if (!err) err = check_ready(client, shape, why);
        if (!err) return ERR_OK;
        // The delay grows, so that the lists of a large cluster do not slow its start.
        int64_t waited_ms = clock_monotonic_ms() - began_ms;
        struct pollfd fds[] = {{c->signal_fd, POLLIN, 0}, {c->parent_fd, POLLIN, 0}};
        if (waited_ms > READY_TIMEOUT_MS) return why_wrap(why, err, "the cluster is not ready");
        poll(fds, LENGTH_OF(fds), (int)(2 + waited_ms / 16));
        if (fds[0].revents) return why_set(why, ERR_CANCELLED, "interrupted");
        if (fds[1].revents) return why_set(why, ERR_UNAVAILABLE, "the cluster has ended");
    }
}

// ---- the end ------------------------------------------------------------------------------------
// The children of a killed parent hold the lock until the kernel has ended them.
static void remove_folder(dev_cluster_t *c) {
    const char *lock = path_of(c, "troupe.lock");
    int64_t deadline_ms = clock_monotonic_ms() + CHILDREN_GONE_MS;
    pid_t holder;
    close_fdp(&c->lock_fd);
    while (!lock_holder(lock, &holder, NULL) && wait_until(deadline_ms, 1)) continue;
    dev_folder_remove(c->folder);
}

// The machines of a kept cluster take their time to shut down. Only `delete` cuts that short.
static void await_parent(dev_cluster_t *c) {
    struct pollfd fds[] = {{c->parent_fd, POLLIN, 0}, {c->signal_fd, POLLIN, 0}};
    struct signalfd_siginfo info;
    do {
        while (read(c->signal_fd, &info, sizeof info) > 0) continue;
    } while (poll(fds, LENGTH_OF(fds), -1) > 0 && !fds[0].revents &&
             !dev_folder_is_disposable(c->folder));
    pidfd_send_signal(c->parent_fd, SIGTERM, NULL, 0);
}

void dev_cluster_stop(dev_cluster_t *c) {
    siginfo_t info;
    if (c->parent_fd >= 0) {
        pidfd_send_signal(c->parent_fd, SIGTERM, NULL, 0);
        pidfd_send_signal(c->parent_fd, SIGCONT, NULL, 0);
        await_parent(c);
        waitid(P_PIDFD, (id_t)c->parent_fd, &info, WEXITED);
    }
    if (c->folder) remove_folder(c);
    close_fdp(&c->lock_fd);
    close_fdp(&c->host_fd);
    close_fdp(&c->parent_fd);
    close_fdp(&c->status_fd);
    close_fdp(&c->signal_fd);
    arena_done(&c->arena);
    c->folder = NULL;
}
