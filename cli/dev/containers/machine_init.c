#include "cli/dev/containers/machine_init.h"
#include "actors/machine/supervisor/shutdown.h"
#include "cli/dev/containers/machine_root.h"
#include "cli/dev/containers/port_relay.h"
#include "cli/dev/containers/site_cgroup.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/netlink_device.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define RESOLV_CONF "/etc/resolv.conf"
#define RUN         "/run/troupe"

enum { PLAIN = MS_NOSUID | MS_NODEV | MS_NOEXEC, RETRY_S = 2 };

// ---- mounts -------------------------------------------------------------------------------------
static err_t mount_new(const char *type, const char *path, unsigned long flags, const char *options,
                       why_t *why) {
    return mount(type, path, type, flags, options) ? why_errno(why, errno, "mount %s", path)
                                                   : ERR_OK;
}

static err_t mount_bind(const char *from, const char *path, why_t *why) {
    return mount(from, path, NULL, MS_BIND, NULL)
               ? why_errno(why, errno, "mount %s on %s", from, path)
               : ERR_OK;
}

static err_t write_text(const char *path, const char *text, why_t *why) {
    return fs_replace_unsynced(path, text, strlen(text), 0644, why);
}

// `file` is where the link /etc/resolv.conf leads on the computer.
static err_t mount_resolver(arena_t *arena, const char *file, why_t *why) {
    static const char own[] = DEV_MACHINE_FOLDER "/resolv.conf";
    err_t err = write_text(own, "nameserver " SITE_RESOLVER "\n", why);
    if (!err && fs_is_missing(file)) {
        err = fs_make_dirs(arena_strndup(arena, file, (size_t)(strrchr(file, '/') - file)), 0755,
                           why);
        if (!err) err = write_text(file, "", why);
    }
    return err ? err : mount_bind(own, file, why);
}

// The sources are relative to the current folder, which is that of the cluster.
static err_t mount_folders(arena_t *arena, size_t index, why_t *why) {
    const char *const binds[][2] = {{site_machine_path(arena, ".", index, "log"), "/var/log"},
                                    {site_machine_path(arena, ".", index, "lib"), "/var/lib"},
                                    {site_machine_path(arena, ".", index, "run"), RUN},
                                    {SITE_IMAGES, SITE_DATA "/images"},
                                    {SITE_LOCAL, SITE_LOCAL_IN_MACHINE}};
    err_t err = mount_new("tmpfs", "/run", 0, "mode=755", why);
    for (size_t i = 0; !err && i < LENGTH_OF(binds); i++) {
        err = fs_make_dirs(binds[i][1], 0755, why);
        if (!err) err = mount_bind(binds[i][0], binds[i][1], why);
    }
    if (!err) err = write_text(DEV_MACHINE_ORDERS, "", why);
    return err ? err : mount_bind(DEV_SWITCH_ORDERS, DEV_MACHINE_ORDERS, why);
}

// The OCI runtimes want a mount of cgroups also if they cannot use it.
static err_t mount_kernel(bool has_cgroup, why_t *why) {
    if (unshare(CLONE_NEWCGROUP)) return why_errno(why, errno, "make a cgroup namespace");
    err_t err = mount_new("proc", "/proc", PLAIN, NULL, why);
    if (!err && mount_new("sysfs", "/sys", PLAIN, NULL, NULL)) // it is read-only in a container
        err = mount_new("sysfs", "/sys", PLAIN | MS_RDONLY, NULL, why);
    if (!err) err = mount_new("cgroup2", "/sys/fs/cgroup", PLAIN, NULL, why);
    if (err || has_cgroup) return err ? err : site_cgroup_leave_root(why);
    if (mount(NULL, "/sys/fs/cgroup", NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | PLAIN, NULL))
        return why_errno(why, errno, "make /sys/fs/cgroup read-only");
    return write_text(DEV_MACHINE_NO_CGROUPS, "", why);
}

static err_t mount_all(arena_t *arena, const machine_init_t *init, why_t *why) {
    if (chdir(init->folder) || mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL))
        return why_errno(why, errno, "prepare the mounts");
    CLEANUP(free_charp) char *resolver = realpath(RESOLV_CONF, NULL);
    err_t err = machine_root_enter(site_machine_path(arena, ".", init->index, "root"), init->shared,
                                   init->access, why);
    if (!err) err = mount_folders(arena, init->index, why);
    if (!err) err = mount_resolver(arena, resolver ? resolver : RESOLV_CONF, why);
    if (!err) err = mount_kernel(init->has_cgroup, why);
    if (!err) err = machine_root_finish(why);
    if (!err && mount(NULL, "/", NULL, MS_REC | MS_SHARED, NULL))
        return why_errno(why, errno, "share the mounts");
    return err;
}

// ---- the boot -----------------------------------------------------------------------------------
static err_t raise_network(arena_t *arena, size_t index, why_t *why) {
    const char *name = site_machine_name(arena, index);
    const cidr_t address = {ip_parse(site_machine_address(arena, index)), SITE_PREFIX_BITS};
    CLEANUP(netlink_destroy) netlink_t *nl = NULL;
    if (sethostname(name, strlen(name))) return why_errno(why, errno, "set the host name");
    err_t err = netlink_new(&nl, why);
    if (!err) err = netlink_attach_device(nl, "lo", "", why);
    if (!err) err = netlink_attach_device(nl, "eth0", "", why);
    if (!err) err = netlink_add_network(nl, "eth0", address, why);
    return err ? err : netlink_add_default_route(nl, ip_parse(SITE_GATEWAY), why);
}

static err_t run(const char *const *argv, const char *log, why_t *why) {
    pid_t pid;
    (void)unlink(log);
    const int code = spawn_start(&(spawn_t){argv, .place = SPAWN_OWN_GROUP, .log = log}, &pid);
    if (code) return why_errno(why, code, "start %s", argv[0]);
    if (!spawn_wait(pid)) return ERR_OK;
    if (!fs_read_start(log, why->text, sizeof why->text) || !*why->text)
        why_set(why, ERR_UNAVAILABLE, "troupe %s has failed", argv[1]);
    return ERR_UNAVAILABLE;
}

[[noreturn]] static void shut_down(arena_t *arena, const machine_init_t *init) {
    const topology_vars_t vars = {.data = SITE_DATA, .run = RUN, .config = SITE_CONFIG};
    why_t why;
    (void)!shutdown_pods(arena, &vars, &why);
    (void)!run((const char *const[]){init->boot[0], "down", NULL}, "/var/log/down.log", &why);
    _exit(0);
}

// Reaps the children that have exited. Returns true if a signal has ended the supervisor.
static bool reap_children(void) {
    bool has_lost_supervisor = false;
    int status;
    for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0;)
        has_lost_supervisor |= WIFSIGNALED(status) && pid == fs_number_after(RUN "/troupe.pid", "");
    return has_lost_supervisor;
}

// Starts Troupe again after a crash, as systemd does on a real machine. Returns on SIGTERM.
static void supervise(const machine_init_t *init) {
    static const char config[] = "--config-dir=" SITE_CONFIG;
    const char *const up[] = {init->boot[0], "up", "-d", config, NULL};
    sigset_t signals;
    why_t why;
    sigemptyset(&signals);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGCHLD);
    sigprocmask(SIG_BLOCK, &signals, NULL);
    for (bool is_down = false;;) {
        is_down = (reap_children() || is_down) && run(up, "/var/log/boot.log", &why);
        const struct timespec retry = {.tv_sec = RETRY_S};
        if (sigtimedwait(&signals, NULL, is_down ? &retry : NULL) == SIGTERM) return;
    }
}

[[noreturn]] void machine_init_run(const machine_init_t *init) {
    arena_t arena = {0};
    why_t why = {0};
    char go;
    prctl(PR_SET_NAME, "troupe:init");
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (read(init->socket_fd, &go, 1) != 1) _exit(1);
    err_t err = mount_all(&arena, init, &why);
    if (!err) err = raise_network(&arena, init->index, &why);
    if (!err) err = port_relay_start_on_machine(init->access, &why);
    if (!err) err = run(init->boot, "/var/log/boot.log", &why);
    if (!err) why = (why_t){0};
    if (write(init->socket_fd, &why, sizeof why) < 0) _exit(1);
    supervise(init);
    (void)signal(SIGCHLD, SIG_IGN); // the kernel reaps
    shut_down(&arena, init);
}
