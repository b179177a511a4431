#include "cli/dev/containers/site.h"
#include "actors/machine/supervisor/child_status.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/host/crun_version.h"
#include "cli/dev/containers/blob_cache.h"
#include "cli/dev/containers/port_forwards.h"
#include "cli/dev/containers/port_relay.h"
#include "cli/dev/containers/site_files.h"
#include "cli/dev/containers/site_machines.h"
#include "cli/dev/containers/slirp.h"
#include "cli/dev/containers/user_namespace.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/wait.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/netlink_device.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

#define CACHE_MAX_BYTES (10LL << 30)

enum {
    TEXT_MAX_BYTES = 1 << 20,
    PORTS_POLL_MS = 200,
    ANSWER_MS = 100,  // a machine that orders its own fault answers the user first
    SHARE_EVERY = 10, // polls
    RESTART_MS = 500,
    JOIN_WORDS = 5, // ADDRESS --token TOKEN --ca-hash HASH
};

typedef struct {
    const site_options_t *o;
    arena_t arena;
    site_machines_t machines;
    slirp_t slirp;
    pid_t ports_pid;
    int signal_fd, orders_fd, ports_fd; // the last is readable when `ports_pid` has exited
} site_t;

static const char *path_of(site_t *s, const char *name) {
    return arena_printf(&s->arena, "%s/%s", s->o->folder, name);
}

static void share_blobs(const site_options_t *o) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < o->machines; i++)
        blob_cache_share(arena_printf(&arena, "%s/blobs", o->cache),
                         site_machine_path(&arena, o->folder, i, "lib/troupe"));
}

// ---- before the machines ------------------------------------------------------------------------
// These would lead a machine's commands to the user's clusters, files and service manager.
static void set_environment(site_t *s) {
    static const char *const unwanted[] = {"KUBECONFIG",      "TROUPE_SOCKET",   "TROUPE_CONFIG",
                                           "XDG_CONFIG_HOME", "SUDO_UID",        "SUDO_GID",
                                           "SUDO_USER",       "XDG_RUNTIME_DIR", "TMPDIR",
                                           "JOURNAL_STREAM",  "NOTIFY_SOCKET",   "INVOCATION_ID"};
    for (size_t i = 0; i < LENGTH_OF(unwanted); i++) unsetenv(unwanted[i]);
    setenv("HOME", SITE_CONFIG, true);
    setenv("PATH", arena_printf(&s->arena, "%s:/usr/sbin:/sbin", or_empty(getenv("PATH"))), true);
    bundle_activate(true);
    umask(022);
}

static const char *folder_of(site_t *s, const char *file) {
    return arena_strndup(&s->arena, file, (size_t)(strrchr(file, '/') - file));
}

// A home folder, or one that all users can write to, has more than programs.
static bool has_other_files(const char *folder) {
    CLEANUP(free_charp) char *real = realpath(folder, nullptr);
    CLEANUP(free_charp) char *home = realpath(or_empty(getenv("HOME")), nullptr);
    struct stat st;
    if (!real || stat(real, &st) || (st.st_mode & S_IWOTH)) return true;
    return home && has_prefix(home, real) && (!home[strlen(real)] || home[strlen(real)] == '/');
}

// Call it before set_environment. Only Troupe's programs are shown of their folder.
static const char *shared_paths(site_t *s) {
    const char *own = folder_of(s, s->o->program);
    text_t list = {.arena = &s->arena};
    text_add(&list, "/opt/cni/bin");
    for (char *rest = arena_strdup(&s->arena, or_empty(getenv("PATH"))); rest;) {
        const char *folder = strsep(&rest, ":");
        if (!has_other_files(folder)) text_addf(&list, ":%s", folder);
    }
    text_addf(&list, ":%s:%s:%s:%s/troupectl", folder_of(s, s->o->registries),
              or_empty(bundle_folder()), s->o->program, own);
    return text_str(&list);
}

// slirp4netns makes its device at each start.
static err_t connect_slirp(site_t *s, why_t *why) {
    const slirp_forward_t api = {.host_address = "127.0.0.1",
                                 .host_port = s->o->api_port,
                                 .address = s->o->masters > 1 ? SITE_API_ADDRESS
                                                              : site_machine_address(&s->arena, 0),
                                 .port = SITE_API_PORT};
    const err_t err = netlink_attach_device(s->machines.netlink, SLIRP_DEVICE, SITE_BRIDGE, why);
    if (!err && !slirp_add(s->o->folder, &api))
        return why_set(why, ERR_EXISTS, "port %d of 127.0.0.1 is in use", api.host_port);
    return err;
}

static err_t make_bridge(netlink_t *netlink, why_t *why) {
    const cidr_t address = {ip_parse(DEV_MACHINE_COMPUTER_IP), SITE_PREFIX_BITS};
    const netlink_mac_t mac = {{2, 0, 0, 0, 0, 1}};
    err_t err = netlink_create_gateway_bridge(netlink, SITE_BRIDGE, mac, why);
    if (!err) err = netlink_attach_device(netlink, SITE_BRIDGE, "", why);
    return err ? err : netlink_add_network(netlink, SITE_BRIDGE, address, why);
}

static err_t make_network(site_t *s, why_t *why) {
    err_t err = port_relay_start_on_computer(s->o->folder, s->o->access, why);
    if (!err) err = slirp_prepare(&s->slirp, s->o->folder, why);
    if (!err) err = user_namespace_enter(CLONE_NEWNET, why);
    if (!err) err = slirp_start(&s->slirp, why);
    if (!err) err = netlink_new(&s->machines.netlink, why);
    if (!err) err = make_bridge(s->machines.netlink, why);
    if (!err) err = port_relay_start_on_site(s->o->folder, s->o->access, why);
    return err ? err : connect_slirp(s, why);
}

// These files hold only while the site runs.
static void remove_run_files(site_t *s) {
    static const char *const names[] = {DEV_SWITCH_STATES, DEV_SWITCH_ORDERS, SITE_PORTS};
    for (size_t i = 0; i < LENGTH_OF(names); i++) (void)unlink(path_of(s, names[i]));
    (void)!tree_remove(path_of(s, SITE_LOCAL), TREE_MOUNTS_STAY, NULL);
    (void)!tree_remove(path_of(s, SITE_RELAY), TREE_MOUNTS_STAY, NULL);
}

static err_t link_socket(site_t *s, size_t master, why_t *why) {
    const char *name =
        master ? arena_printf(&s->arena, "troupe-node-%zu.sock", master + 1) : "troupe.sock";
    if (symlink(site_machine_path(&s->arena, ".", master, "run/troupe.sock"), path_of(s, name)) &&
        errno != EEXIST)
        return why_errno(why, errno, "%s", path_of(s, name));
    return ERR_OK;
}

static err_t make_files(site_t *s, why_t *why) {
    const site_options_t *o = s->o;
    text_t registries = {.arena = &s->arena};
    err_t err = fs_is_missing(o->registries)
                    ? ERR_OK
                    : fs_read(o->registries, TEXT_MAX_BYTES, &registries, why);
    const site_files_t files = {.folder = o->folder,
                                .has_cgroup = o->cgroup,
                                .has_crun = crun_version_check(),
                                .registries = registries.at};
    for (size_t i = 0; !err && i < o->machines; i++) err = site_files_write(&files, i, why);
    for (size_t i = 0; !err && i < o->masters; i++) err = link_socket(s, i, why);
    if (err) return err;
    err = blob_cache_link_all(arena_printf(&s->arena, "%s/images", o->cache),
                              path_of(s, SITE_IMAGES), why);
    if (err) return err;
    blob_cache_trim(arena_printf(&s->arena, "%s/blobs", o->cache), CACHE_MAX_BYTES);
    if (!mkfifo(path_of(s, DEV_SWITCH_ORDERS), 0600))
        s->orders_fd = open(path_of(s, DEV_SWITCH_ORDERS), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    return s->orders_fd < 0 ? why_errno(why, errno, "%s", path_of(s, DEV_SWITCH_ORDERS)) : ERR_OK;
}

// ---- the start ----------------------------------------------------------------------------------
static err_t await_boot(site_t *s, size_t index, why_t *why) {
    struct pollfd fds[] = {{s->signal_fd, POLLIN, 0}, {s->machines.at[index].socket_fd, POLLIN, 0}};
    while (poll(fds, LENGTH_OF(fds), -1) <= 0) continue;
    if (fds[0].revents) return why_set(why, ERR_CANCELLED, "interrupted");
    return site_machines_end_boot(&s->machines, index, why);
}

// Fills the words that follow "join".
static err_t read_join_line(site_t *s, const char **ret_words, why_t *why) {
    static const char mark[] = "troupe join ";
    const char *log = site_machine_path(&s->arena, s->o->folder, 0, "log/boot.log");
    text_t said = {.arena = &s->arena};
    const err_t err = fs_read(log, TEXT_MAX_BYTES, &said, why);
    char *rest = err || !said.at ? NULL : strstr(said.at, mark);
    if (!rest) return err ? err : why_set(why, ERR_INTERNAL, "%s has no line to join with", log);
    rest += strlen(mark);
    for (size_t i = 0; i < JOIN_WORDS; i++) ret_words[i] = or_empty(strsep(&rest, " \n"));
    return ERR_OK;
}

static err_t reboot_all(site_t *s, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < s->o->machines; i++)
        err = site_machines_reboot(&s->machines, i, why);
    for (size_t i = 0; !err && i < s->o->machines; i++) err = await_boot(s, i, why);
    return err;
}

static err_t boot_all(site_t *s, why_t *why) {
    const char *const init[] = {"init", "--workload", "--master-token",
                                s->o->masters > 1 ? "--api-address=" SITE_API_ADDRESS : NULL, NULL};
    const char *join[1 + JOIN_WORDS + 3] = {"join", [1 + JOIN_WORDS + 1] = "--workload"};
    err_t err = site_machines_boot(&s->machines, 0, init, why);
    if (!err) err = await_boot(s, 0, why);
    if (!err) err = read_join_line(s, join + 1, why);
    for (size_t i = 1; !err && i < s->o->machines; i++) {
        join[1 + JOIN_WORDS] = i < s->o->masters ? "--master" : NULL;
        err = site_machines_boot(&s->machines, i, join, why);
    }
    for (size_t i = 1; !err && i < s->o->machines; i++) err = await_boot(s, i, why);
    return err;
}

// A client has threads and may wait. The site must have none, and must not wait long.
[[noreturn]] static void keep_ports(const site_t *s, pid_t site) {
    for (size_t i = 0; i < s->machines.len; i++) close(s->machines.at[i].lock_fd);
    log_set_level(LOG_LEVEL_ERROR);
    slirp_remove_after_first(s->o->folder); // those of a predecessor; the first is the API's
    port_forwards_t *forwards =
        port_forwards_new(s->o->folder, s->o->host_address,
                          (host_paths_t){.access = s->o->access, .shared = s->machines.shared});
    for (size_t polls = 1; getppid() == site; polls++) {
        port_forwards_update(forwards);
        if (polls % SHARE_EVERY == 0) share_blobs(s->o);
        wait_for(PORTS_POLL_MS);
    }
    _exit(0);
}

static err_t start_ports(site_t *s, why_t *why) {
    const pid_t site = getpid();
    s->ports_pid =
        spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL, .name = "troupe:ports"}, why);
    if (!s->ports_pid) keep_ports(s, site);
    if (s->ports_pid < 0) return ERR_EXHAUSTED;
    s->ports_fd = spawn_watch(s->ports_pid);
    if (s->ports_fd >= 0) return ERR_OK;
    s->ports_pid = -1;
    return why_errno(why, errno, "watch troupe:ports");
}

// ---- running ------------------------------------------------------------------------------------
// Each line is one write, so the FIFO never has a part of one.
static void read_orders(site_t *s) {
    CLEANUP(text_done) text_t lines = TEXT_HEAP;
    char bytes[PIPE_BUF];
    wait_for(ANSWER_MS);
    for (ssize_t got;
         lines.len < TEXT_MAX_BYTES && (got = read(s->orders_fd, bytes, sizeof bytes)) > 0;)
        text_addn(&lines, bytes, (size_t)got);
    for (char *rest = lines.at, *line; (line = strsep(&rest, "\n"));)
        site_machines_obey(&s->machines, line);
}

static void end_ports(site_t *s) {
    if (s->ports_pid <= 0) return;
    if (!kill(s->ports_pid, SIGKILL)) spawn_wait(s->ports_pid);
    s->ports_pid = -1;
    close_fdp(&s->ports_fd);
}

static err_t restart_ports(site_t *s, why_t *why) {
    log_warn("site", "troupe:ports has exited, and is started again");
    end_ports(s);
    wait_for(RESTART_MS);
    return start_ports(s, why);
}

static err_t restart_slirp(site_t *s, why_t *why) {
    log_warn("site", "slirp4netns has exited, and is started again");
    end_ports(s);
    wait_for(RESTART_MS);
    err_t err = slirp_restart(&s->slirp, why);
    if (!err) err = connect_slirp(s, why);
    return err ? err : start_ports(s, why);
}

static err_t serve(site_t *s, why_t *why) {
    enum { SIGNALS, SLIRP, PORTS, ORDERS, MACHINES };
    for (;;) {
        struct pollfd fds[MACHINES + 2 * SITE_MACHINES_MAX] = {[SIGNALS] = {s->signal_fd, POLLIN},
                                                               [SLIRP] = {s->slirp.socket_fd,
                                                                          POLLIN},
                                                               [PORTS] = {s->ports_fd, POLLIN},
                                                               [ORDERS] = {s->orders_fd, POLLIN}};
        const int64_t wait_ms = site_machines_end_faults(&s->machines) - clock_monotonic_ms();
        site_machines_publish(&s->machines);
        for (size_t i = 0; i < s->machines.len; i++) {
            fds[MACHINES + 2 * i] = (struct pollfd){s->machines.at[i].socket_fd, POLLIN, 0};
            fds[MACHINES + 2 * i + 1] = (struct pollfd){s->machines.at[i].pidfd, POLLIN, 0};
        }
        poll(fds, MACHINES + 2 * s->machines.len,
             wait_ms > INT32_MAX ? -1
             : wait_ms > 0       ? (int)wait_ms
                                 : 0);
        if (fds[SIGNALS].revents) return ERR_OK;
        if (fds[SLIRP].revents && restart_slirp(s, why)) return ERR_UNAVAILABLE;
        if (!fds[SLIRP].revents && fds[PORTS].revents && restart_ports(s, why))
            return ERR_UNAVAILABLE;
        for (size_t i = 0; i < s->machines.len; i++) {
            if (fds[MACHINES + 2 * i].revents && site_machines_end_boot(&s->machines, i, why))
                log_error("site", "%s", why->text);
            if (fds[MACHINES + 2 * i + 1].revents) site_machines_reap(&s->machines, i);
        }
        if (fds[ORDERS].revents) read_orders(s);
    }
}

// A second signal cuts the power of the machines that are still shutting down.
static void end_machines(site_t *s) {
    struct signalfd_siginfo first;
    (void)!read(s->signal_fd, &first, sizeof first);
    if (!s->o->is_disposable(s->o->folder)) site_machines_stop_all(&s->machines, s->signal_fd);
    site_machines_cut_all(&s->machines);
}

err_t site_run(const site_options_t *o, why_t *why) {
    site_t s = {.o = o,
                .machines = {.folder = o->folder,
                             .cgroup = o->cgroup,
                             .program = o->program,
                             .access = o->access,
                             .len = o->machines,
                             .masters = o->masters},
                .orders_fd = -1,
                .ports_fd = -1};
    sigset_t term;
    sigemptyset(&term);
    sigaddset(&term, SIGTERM);
    s.signal_fd = signalfd(-1, &term, SFD_CLOEXEC | SFD_NONBLOCK);
    for (size_t i = 0; i < o->machines; i++) s.machines.at[i] = (site_machine_t){-1, -1, -1};
    s.machines.shared = shared_paths(&s);
    set_environment(&s);
    remove_run_files(&s);
    err_t err = make_network(&s, why);
    if (!err) err = make_files(&s, why);
    if (!err) err = o->has_run ? reboot_all(&s, why) : boot_all(&s, why);
    if (!err) share_blobs(o); // a first start wants a data folder without containerd's files
    if (!err) err = start_ports(&s, why);
    if (!err) child_status_send(o->status_fd, "ready", NULL);
    if (!err) err = serve(&s, why);
    end_ports(&s);
    end_machines(&s);
    slirp_stop(&s.slirp);
    if (s.ports_pid) share_blobs(o);
    remove_run_files(&s);
    if (o->is_disposable(o->folder))
        (void)!tree_remove(path_of(&s, SITE_MACHINES), TREE_MOUNTS_STAY, NULL);
    netlink_destroy(&s.machines.netlink);
    vec_done(&s.machines.faults);
    arena_done(&s.arena);
    return err;
}
