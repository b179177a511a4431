#include "cli/dev/containers/site_machines.h"
#include "cli/dev/containers/machine_init.h"
#include "cli/dev/containers/site_cgroup.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/base/str_list.h"
#include "runtime/format/number.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/netlink_device.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/pidfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    NAMESPACES = CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWUTS | CLONE_NEWIPC,
    WORDS_MAX = 24,
    RETRY_MS = 1000,
    FAULTS_MAX = 4096,
    STOP_MS = 60 * 1000, // more than shutdownGracePeriod
};

// ---- booting ------------------------------------------------------------------------------------
static const char *const *boot_command(arena_t *arena, const site_machines_t *all,
                                       const char *const *words) {
    const char **argv = ARENA_ARRAY(arena, const char *, WORDS_MAX), **at = argv;
    *at++ = all->program;
    for (; *words && at < argv + WORDS_MAX - 2; words++) *at++ = *words;
    *at = "--config-dir=" SITE_CONFIG;
    return argv;
}

static err_t empty_run_folder(arena_t *arena, const site_machines_t *all, size_t index,
                              why_t *why) {
    const char *run = site_machine_path(arena, all->folder, index, "run");
    const err_t err = tree_remove(run, TREE_MOUNTS_STAY, why);
    return err ? err : fs_make_dirs(run, 0755, why);
}

// The kernel deletes the pair of the last boot only later. The MAC address stays, as on a real
// machine, so the caches of the others stay right.
static err_t plug_in(const site_machines_t *all, const char *name, size_t index, pid_t pid,
                     why_t *why) {
    const netlink_mac_t mac = {{2, 0, 0, 0, 0, (uint8_t)(SITE_FIRST_HOST + index)}};
    err_t err = netlink_delete_link(all->netlink, name, why);
    if (!err) err = netlink_create_veth(all->netlink, name, "eth0", mac, pid, why);
    return err ? err : netlink_attach_device(all->netlink, name, SITE_BRIDGE, why);
}

static err_t publish_pid(site_machine_t *machine, const char *path, pid_t pid, why_t *why) {
    machine->lock_fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (machine->lock_fd < 0 || dprintf(machine->lock_fd, "%d\n", pid) < 0 ||
        flock(machine->lock_fd, LOCK_EX))
        return why_errno(why, errno, "%s", path);
    return ERR_OK;
}

// fork(2) cannot make a process the first one of a PID namespace.
static pid_t fork_machine(const site_machines_t *all, machine_init_t *init, int other_end) {
    const pid_t pid = (pid_t)syscall(SYS_clone, NAMESPACES | SIGCHLD, NULL, NULL, NULL, NULL);
    if (pid) return pid;
    close(other_end);
    for (size_t i = 0; i < all->len; i++)
        if (all->at[i].lock_fd >= 0) close(all->at[i].lock_fd);
    machine_init_run(init);
}

err_t site_machines_boot(site_machines_t *all, size_t index, const char *const *words, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    site_machine_t *machine = &all->at[index];
    const char *name = site_machine_name(&arena, index);
    int fds[2];
    assert(machine->pidfd < 0);
    err_t err = empty_run_folder(&arena, all, index, why);
    if (err) return err;
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, fds))
        return why_errno(why, errno, "socketpair");
    machine_init_t init = {.folder = all->folder,
                           .shared = all->shared,
                           .access = all->access,
                           .index = index,
                           .boot = boot_command(&arena, all, words),
                           .has_cgroup = all->cgroup,
                           .socket_fd = fds[1]};
    const pid_t pid = fork_machine(all, &init, fds[0]);
    *machine = (site_machine_t){.pidfd = pid < 0 ? -1 : pidfd_open(pid, 0),
                                .socket_fd = fds[0],
                                .lock_fd = -1,
                                .down_ms = machine->down_ms};
    err = machine->pidfd < 0 ? why_errno(why, errno, "make the namespaces") : ERR_OK;
    close(fds[1]);
    if (!err) err = plug_in(all, name, index, pid, why);
    if (!err && all->cgroup) err = site_cgroup_add(all->cgroup, name, pid, why);
    if (!err)
        err = publish_pid(machine, site_machine_path(&arena, all->folder, index, "init"), pid, why);
    if (!err && write(machine->socket_fd, "", 1) < 0) err = why_errno(why, errno, "start");
    if (err) close_fdp(&machine->socket_fd); // its process exits
    return err ? why_wrap(why, err, "%s", name) : ERR_OK;
}

err_t site_machines_reboot(site_machines_t *all, size_t index, why_t *why) {
    return site_machines_boot(all, index, (const char *const[]){"up", "-d", NULL}, why);
}

err_t site_machines_end_boot(site_machines_t *all, size_t index, why_t *why) {
    why_t result = {"it has lost its power"};
    (void)!read(all->at[index].socket_fd, &result, sizeof result);
    close_fdp(&all->at[index].socket_fd);
    return *result.text ? why_set(why, ERR_UNAVAILABLE, "node-%zu: %s", index + 1, result.text)
                        : ERR_OK;
}

// ---- ending -------------------------------------------------------------------------------------
void site_machines_reap(site_machines_t *all, size_t index) {
    CLEANUP(arena_done) arena_t arena = {0};
    site_machine_t *machine = &all->at[index];
    siginfo_t info;
    waitid(P_PIDFD, (id_t)machine->pidfd, &info, WEXITED);
    close_fdp(&machine->pidfd);
    close_fdp(&machine->socket_fd);
    close_fdp(&machine->lock_fd);
    if (all->cgroup) site_cgroup_remove(all->cgroup, site_machine_name(&arena, index));
    if (!machine->is_stopping) machine->retry_ms = clock_monotonic_ms() + RETRY_MS;
}

void site_machines_stop_all(site_machines_t *all, int cancel_fd) {
    const int64_t deadline_ms = clock_monotonic_ms() + STOP_MS;
    for (size_t i = 0; i < all->len; i++) pidfd_send_signal(all->at[i].pidfd, SIGTERM, NULL, 0);
    for (size_t i = 0; i < all->len; i++) {
        struct pollfd fds[] = {{all->at[i].pidfd, POLLIN, 0}, {cancel_fd, POLLIN, 0}};
        const int64_t left_ms = deadline_ms - clock_monotonic_ms();
        if (fds[0].fd >= 0 && left_ms > 0) poll(fds, LENGTH_OF(fds), (int)left_ms);
    }
}

void site_machines_cut_all(site_machines_t *all) {
    for (size_t i = 0; i < all->len; i++) pidfd_send_signal(all->at[i].pidfd, SIGKILL, NULL, 0);
    for (size_t i = 0; i < all->len; i++)
        if (all->at[i].pidfd >= 0) site_machines_reap(all, i);
}

// ---- faults -------------------------------------------------------------------------------------
static void begin_fault(site_machines_t *all, const char *action, site_fault_t fault) {
    site_machine_t *machine = &all->at[fault.machine];
    fault.unplugs = streq(action, "unplug");
    if (all->faults.len == FAULTS_MAX) {
        log_warn("site", "%s is ignored: %d faults are on", action, FAULTS_MAX);
        return;
    }
    vec_push(&all->faults, fault);
    if (fault.unplugs) return;
    machine->is_stopping = true;
    pidfd_send_signal(machine->pidfd, streq(action, "stop") ? SIGTERM : SIGKILL, NULL, 0);
}

// The id 0 means all faults of the machine.
static void end_faults_of(site_machines_t *all, size_t index, uint64_t id) {
    for (size_t i = all->faults.len; i-- > 0;)
        if (all->faults.at[i].machine == index && (!id || all->faults.at[i].id == id))
            vec_swap_remove(&all->faults, i);
}

void site_machines_obey(site_machines_t *all, char *line) {
    static const char *const actions[] = {"stop", "power-off", "unplug", NULL};
    CLEANUP(arena_done) arena_t arena = {0};
    const char *action = strsep(&line, " "), *target = strsep(&line, " ");
    int64_t for_ms;
    if (!number_parse(strsep(&line, " "), 0, INT32_MAX, &for_ms)) return;
    const uint64_t id = is_empty(line) ? 0 : hash_fnv64a(line, strlen(line));
    for (size_t i = 0; i < all->len; i++) {
        if (!streq(target, site_machine_name(&arena, i))) continue;
        log_info("site", "%s: %s", target, action);
        if (streq(action, "start"))
            end_faults_of(all, i, id);
        else if (str_list_ended_has(actions, action))
            begin_fault(
                all, action,
                (site_fault_t){.machine = i, .id = id, .until_ms = clock_monotonic_ms() + for_ms});
    }
}

static bool has_fault(const site_machines_t *all, size_t index, bool unplugs) {
    for (size_t i = 0; i < all->faults.len; i++)
        if (all->faults.at[i].machine == index && all->faults.at[i].unplugs == unplugs) return true;
    return false;
}

static err_t follow_faults(site_machines_t *all, size_t index, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    site_machine_t *machine = &all->at[index];
    const bool is_unplugged = has_fault(all, index, true);
    if (machine->pidfd < 0 && has_fault(all, index, false)) return ERR_OK;
    err_t err = machine->pidfd < 0 ? site_machines_reboot(all, index, why) : ERR_OK;
    if (err || machine->is_unplugged == is_unplugged) return err;
    err = netlink_attach_device(all->netlink, site_machine_name(&arena, index),
                                is_unplugged ? "" : SITE_BRIDGE, why);
    if (!err) machine->is_unplugged = is_unplugged;
    return err;
}

int64_t site_machines_end_faults(site_machines_t *all) {
    const int64_t now_ms = clock_monotonic_ms();
    int64_t next_ms = INT64_MAX;
    for (size_t i = all->faults.len; i-- > 0;)
        if (all->faults.at[i].until_ms <= now_ms)
            vec_swap_remove(&all->faults, i);
        else
            next_ms = MIN(next_ms, all->faults.at[i].until_ms);
    for (size_t i = 0; i < all->len; i++) {
        site_machine_t *machine = &all->at[i];
        why_t why;
        if (machine->retry_ms <= now_ms && follow_faults(all, i, &why)) {
            log_error("site", "%s", why.text);
            machine->retry_ms = now_ms + RETRY_MS;
        }
        if (machine->retry_ms > now_ms) next_ms = MIN(next_ms, machine->retry_ms);
    }
    return next_ms;
}

// ---- states -------------------------------------------------------------------------------------
static const char *state_of(const site_machine_t *machine) {
    if (machine->pidfd < 0) return "off";
    if (machine->is_stopping) return "stopping";
    if (machine->is_unplugged) return "unplugged";
    return machine->socket_fd >= 0 ? "booting" : "up";
}

void site_machines_publish(site_machines_t *all) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t lines = {.arena = &arena};
    size_t order[SITE_MACHINES_MAX];
    for (size_t i = 0; i < all->len; i++) {
        if (!streq(state_of(&all->at[i]), "up")) all->at[i].down_ms = clock_monotonic_ms();
        size_t at = i;
        for (; at && all->at[order[at - 1]].down_ms > all->at[i].down_ms; at--)
            order[at] = order[at - 1];
        order[at] = i;
    }
    for (size_t i = 0; i < all->len; i++)
        text_addf(&lines, "%s %s %s\n", site_machine_name(&arena, order[i]),
                  order[i] < all->masters ? "master" : "worker", state_of(&all->at[order[i]]));
    (void)!fs_replace_unsynced(arena_printf(&arena, "%s/" DEV_SWITCH_STATES, all->folder), lines.at,
                               lines.len, 0600, NULL);
}
