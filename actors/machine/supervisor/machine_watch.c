#include "actors/machine/supervisor/machine_watch.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/settings_trial.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/node_address.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/shared/host/run_reports.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "runtime/io/path_probe.h"
#include "runtime/linux/netlink_watch.h"
#include <errno.h>
#include <limits.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    SETTLE_MS = 100, // an address and its routes come in several notifications
    DAY_MS = 24 * 3600 * 1000,
    CLOCK_CHECK_MS = 60 * 1000, // if nothing else wakes the parent
    CURE_CHECK_MS = 2000,
    TURN_MS = 3000, // between the restarts of two masters for new settings
};

struct machine_watch {
    uint64_t volumes_device; // at the last look
    topology_t *topology;
    const char **topology_file;
    bool writes_kubeconfig;
    int fd; // polls the next two; -1: neither is open
    int netlink_fd, keys_fd;
    bool watches_keys; // both folders of keys exist, and keys_fd reports their new files
    bool has_new_keys; // the record of the data folder does not have them yet
    node_address_t address;
    char node_ip[OWN_ADDRESS_SIZE]; // topology->vars.node_ip after a change
    char node_home[NODE_HOME_SIZE]; // the same for node_home
    bool has_new_home;              // last-start.yaml does not have it yet
    int64_t due_ms;                 // when the addresses are read again
    int64_t certificates_ms;        // when their dates are checked again
    int64_t place_ms;               // when the place of the volumes is recorded again
    int64_t start_check_ms;         // when the files that a start needs are checked again
    int64_t settings_ms;            // when the processes restart for new settings; 0: never
    bool would_not_start, refuses_settings;
    bool owes_restart;             // for values that are in cluster.json already
    int64_t clock_offset_ms;       // wall clock minus monotonic clock, at the last look
    int64_t keyring_changed_ns;    // of its file; 0: there is none
    int64_t last_start_changed_ns; // the same
    arena_t arena;                 // of the topology that has replaced that of a closed master
};

// ---- files --------------------------------------------------------------------------------------
// An entry with another address, such as a host name, was given by --address and stays.
static err_t move_own_entry(arena_t *arena, const topology_t *t, const char *old_ip, why_t *why) {
    known_machine_t own;
    err_t err = machine_files_read_one(arena, t->machines, t->vars.node, &own, why);
    if (err || !(streq(own.address, old_ip) || streq(own.moved_from, old_ip))) return err;
    return machine_files_move(t->machines, &own, t->vars.node_ip, why);
}

// The topology is read again, since its values have the address in them.
static err_t write_kubeconfig(arena_t *arena, const machine_watch_t *w, why_t *why) {
    topology_t topology;
    err_t err = topology_load(arena, *w->topology_file, &w->topology->vars, &topology, why);
    return err ? err : own_kubeconfig_write(arena, &topology, why);
}

// Failures are only logged: a cluster must also start on a full disk. last-start.yaml comes last,
// so the next start repeats what was interrupted.
static void update_files(const machine_watch_t *w) {
    const topology_t *t = w->topology;
    arena_t arena = {0};
    why_t why;
    last_start_t last, now = {*w->topology_file, t->vars};
    if (now.topology[0] != '@') now.topology = vars_absolute(&arena, now.topology);
    if (last_start_load(&arena, t->vars.data, &last, NULL)) last = (last_start_t){0};
    const char *old_ip = is_empty(last.vars.node_ip) ? t->vars.node_ip : last.vars.node_ip;
    // A machine without a network keeps its address in the cluster.
    if (t->vars.node_ip_is_detected && streq(t->vars.node_ip, NODE_ADDRESS_NONE))
        now.vars.node_ip = old_ip;
    run_reports_set(t->vars.run, ADDRESS_AWAITED_FILE, !streq(now.vars.node_ip, t->vars.node_ip));
    bool has_moved = !streq(old_ip, now.vars.node_ip);
    if (has_moved) log_info("troupe", "the node's address is %s, was %s", now.vars.node_ip, old_ip);
    err_t err = has_moved && t->machines ? move_own_entry(&arena, t, old_ip, &why) : ERR_OK;
    if (!err && !last_start_eq(&last, &now)) {
        why_t other;
        if (own_kubeconfig_follow(&arena, &now.vars, old_ip, &other))
            log_warn("troupe", "%s", other.text);
        err = last_start_save(&now, &why);
    }
    if (err) log_warn("troupe", "%s", why.text);
    if (own_kubeconfig_follow_port(&arena, t, &why)) log_warn("troupe", "%s", why.text);
    if (own_kubeconfig_renew(&arena, &t->vars, &why)) log_warn("troupe", "%s", why.text);
    if (w->writes_kubeconfig && write_kubeconfig(&arena, w, &why))
        log_warn("troupe", "no configuration for kubectl: %s; `troupe kubeconfig` prints one",
                 why.text);
    arena_done(&arena);
}

// ---- changes ------------------------------------------------------------------------------------
static void follow_home(machine_watch_t *w) {
    char home[NODE_HOME_SIZE];
    node_home_print(&w->address.home, home);
    if (streq(home, or_empty(w->topology->vars.node_home))) return;
    w->topology->vars.node_home = memcpy(w->node_home, home, sizeof home);
    w->has_new_home = true;
}

static bool has_new_address(machine_watch_t *w, int64_t now_ms) {
    if (now_ms < w->due_ms) return false;
    arena_t arena = {0};
    const own_addresses_t machine = own_addresses(&arena, w->topology->vars.family);
    bool was_lost = w->address.is_lost;
    w->due_ms = node_address_step(&w->address, &machine, now_ms);
    arena_done(&arena);
    const char *found = w->address.current;
    if (w->address.is_lost && !was_lost)
        log_warn("troupe",
                 "this machine has lost its address %s; the node takes one of another interface "
                 "after %d s",
                 found, NODE_ADDRESS_WAIT_MS / 1000);
    follow_home(w);
    if (w->address.is_lost || streq(found, w->topology->vars.node_ip)) return false;
    memcpy(w->node_ip, found, sizeof w->node_ip);
    w->topology->vars.node_ip = w->node_ip;
    return true;
}

// The monotonic clock stops while the machine sleeps, so a long sleep is a jump, too.
static bool has_clock_jumped(machine_watch_t *w, int64_t now_ms) {
    int64_t offset_ms = clock_wall_ms() - now_ms, jump_ms = offset_ms - w->clock_offset_ms;
    w->clock_offset_ms = offset_ms;
    if (llabs(jump_ms) < PKI_CLOCK_DIFFERENCE_MS) return false;
    log_info("troupe", "the clock has jumped by %+lld s", (long long)(jump_ms / 1000));
    return true;
}

static void check_certificates(machine_watch_t *w, int64_t now_ms) {
    if (now_ms < w->certificates_ms) return;
    CLEANUP(arena_done) arena_t arena = {0};
    const topology_vars_t *vars = &w->topology->vars;
    const char *warning = pki_warn_of_end(&arena, arena_printf(&arena, "%s/pki", vars->data));
    why_t why;
    w->certificates_ms = now_ms + DAY_MS;
    if (warning) log_warn("troupe", "%s", warning);
    if (own_kubeconfig_renew(&arena, vars, &why)) log_warn("troupe", "%s", why.text);
}

static bool has_file_changed(const char *path, int64_t *changed_ns) {
    struct stat st;
    int64_t before_ns = *changed_ns;
    if (stat(path, &st)) return false;
    *changed_ns = st.st_mtim.tv_sec * 1000000000LL + st.st_mtim.tv_nsec;
    return *changed_ns != before_ns;
}

static bool has_new_keyring(machine_watch_t *w) {
    CLEANUP(free_charp) char *path = str_printf("%s/pki/" KEYRING_FILE, w->topology->vars.data);
    return has_file_changed(path, &w->keyring_changed_ns);
}

// The first master waits, too: its API server must pass the keyring on.
static int64_t own_turn_ms(const topology_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    known_machine_t *all;
    size_t len = 0;
    int64_t wait_ms = TURN_MS;
    if (t->machines) (void)!machine_files_read(&arena, t->machines, &all, &len, NULL);
    for (size_t i = 0; i < len; i++)
        if (streq(all[i].role, "master") && strcmp(all[i].name, t->vars.node) < 0)
            wait_ms += TURN_MS;
    return wait_ms;
}

static err_t check_files(const topology_t *t, why_t *why) {
    CLEANUP(free_charp) char *volumes = str_printf("%s/volumes", t->vars.data);
    if (path_probe(volumes, NULL)) return ERR_OK;
    const bool is_refused = data_record_check_files(t, why) || data_place_check(&t->vars, why) ||
                            last_start_check(t->vars.data, why) || topology_check_own_key(t, why);
    return is_refused ? ERR_CONFLICT : ERR_OK;
}

// All masters restart for a new value, so a mistake in their own files could stop the cluster.
static const char *find_obstacle_to_restart(arena_t *arena, const machine_watch_t *w) {
    why_t why;
    if (!config_check_start(*w->topology_file, &w->topology->vars, 0, &why) &&
        !check_files(w->topology, &why))
        return NULL;
    return arena_printf(arena, "this master would not start again: %s", why.text);
}

static void report_refusal(machine_watch_t *w, const char *refusal) {
    if (refusal && !w->refuses_settings)
        log_warn("troupe", "a new setting of the cluster is not in use: %s", refusal);
    w->refuses_settings = refusal;
    run_reports_set(w->topology->vars.run, SETTING_REFUSED_FILE, refusal);
}

static const char *stored_settings(arena_t *arena, const topology_t *t) {
    text_t json = {.arena = arena};
    const char *path = settings_shared_file(arena, vars_settings(&t->vars));
    return fs_read(path, KEYRING_FILE_MAX_BYTES, &json, NULL) ? "" : text_str(&json);
}

// Only a new value of the cluster causes a restart. This master's own files count from its next
// one. A value that is left out is tried again each minute.
static bool has_new_settings(machine_watch_t *w, bool has_rotated, int64_t now_ms) {
    const topology_t *t = w->topology;
    if (has_rotated &&
        (w->refuses_settings || (!w->settings_ms && shared_settings_are_new(&t->vars))))
        w->settings_ms = now_ms + own_turn_ms(t);
    if (!w->settings_ms || now_ms < w->settings_ms) return false;
    CLEANUP(arena_done) arena_t arena = {0};
    const char *before = stored_settings(&arena, t), *refusal;
    why_t why;
    if (settings_trial_take(&arena, t, &refusal, &why)) refusal = why.text;
    w->owes_restart |= !refusal || !streq(before, stored_settings(&arena, t));
    const bool is_due = w->owes_restart && shared_settings_are_outdated(t);
    const char *obstacle = is_due ? find_obstacle_to_restart(&arena, w) : NULL;
    w->owes_restart = obstacle;
    report_refusal(w, obstacle ? obstacle : refusal);
    w->settings_ms = w->refuses_settings ? now_ms + CLOCK_CHECK_MS : 0;
    return is_due && !obstacle;
}

static bool is_closed(const machine_watch_t *w) {
    return streq(*w->topology_file, BUILTIN_CLOSED_MASTER);
}

// The parent has pointers to the processes, so the new ones must take their places.
static err_t replace_topology(machine_watch_t *w, const char *file, why_t *why) {
    topology_t next, *t = w->topology;
    err_t err = topology_load(&w->arena, file, &t->vars, &next, why);
    if (err) return err;
    confinement_separate(&w->arena, &next);
    if (next.processes_len != t->processes_len)
        return why_set(why, ERR_UNSUPPORTED, "%s has another number of processes", file);
    next.processes = memcpy(t->processes, next.processes, t->processes_len * sizeof *t->processes);
    *t = next;
    *w->topology_file = t->file;
    return ERR_OK;
}

// Replaces the topology of a closed master, if last-start.yaml names another one by now.
static bool follow_last_start(machine_watch_t *w) {
    if (!is_closed(w)) return false;
    CLEANUP(arena_done) arena_t arena = {0};
    const char *data = w->topology->vars.data;
    last_start_t last;
    why_t why;
    if (!has_file_changed(last_start_file(&arena, data), &w->last_start_changed_ns) ||
        last_start_load(&arena, data, &last, NULL) || *or_empty(last.topology) != '/')
        return false;
    if (replace_topology(w, last.topology, &why)) {
        log_warn("troupe", "the ports for machines stay closed until the next start: %s", why.text);
        return false;
    }
    log_info("troupe", "opening the ports for machines: the topology is now %s", last.topology);
    return true;
}

static void add_to_poll(machine_watch_t *w, int fd) {
    if (w->fd < 0) w->fd = epoll_create1(EPOLL_CLOEXEC);
    (void)epoll_ctl(w->fd, EPOLL_CTL_ADD, fd, &(struct epoll_event){.events = EPOLLIN});
}

// The first start makes the folders. Without inotify, a new keyring is noticed within a minute.
static void watch_keys(machine_watch_t *w) {
    CLEANUP(free_charp) char *pki = str_printf("%s/pki", w->topology->vars.data);
    CLEANUP(free_charp) char *front = str_printf("%s/front-proxy", pki);
    if (w->watches_keys || access(pki, F_OK)) return;
    if (w->keys_fd < 0) {
        w->keys_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        if (w->keys_fd < 0) return;
        add_to_poll(w, w->keys_fd);
    }
    // A command deletes this folder after it has changed last-start.yaml.
    CLEANUP(free_charp)
    char *closed = str_printf("%s/" CLOSED_MASTER_FOLDER, w->topology->vars.data);
    if (is_closed(w)) (void)inotify_add_watch(w->keys_fd, closed, IN_DELETE);
    w->watches_keys = inotify_add_watch(w->keys_fd, pki, IN_MOVED_TO | IN_CREATE) >= 0 &&
                      inotify_add_watch(w->keys_fd, front, IN_MOVED_TO) >= 0;
    w->has_new_keys |= w->watches_keys;
}

// Returns true once for each disk that is mounted for volumes. The next start must find it.
static bool has_new_disk(machine_watch_t *w) {
    const char *data = w->topology->vars.data;
    CLEANUP(free_charp) char *volumes = str_printf("%s/volumes", data);
    if (path_probe_link(volumes)) return false;
    uint64_t was = w->volumes_device;
    w->volumes_device = needed_disks_device(volumes);
    return w->volumes_device && w->volumes_device != was &&
           w->volumes_device != needed_disks_device(data);
}

// Other masters show the report. It is to end soon after the cure.
static void check_next_start(machine_watch_t *w, int64_t now_ms) {
    const topology_vars_t *vars = &w->topology->vars;
    if (now_ms < w->start_check_ms) return;
    why_t why;
    const bool is_refused = check_files(w->topology, &why);
    if (is_refused && !w->would_not_start)
        log_warn("troupe", "this machine would not start again: %s", why.text);
    if (is_refused != w->would_not_start) run_reports_set(vars->run, NO_RESTART_FILE, is_refused);
    w->would_not_start = is_refused;
    w->start_check_ms = now_ms + (is_refused ? CURE_CHECK_MS : CLOCK_CHECK_MS);
}

bool machine_watch_look(machine_watch_t *w, int64_t *ret_due_ms) {
    int64_t now_ms = clock_monotonic_ms();
    bool has_jumped = has_clock_jumped(w, now_ms);
    bool has_opened = follow_last_start(w);
    bool has_changed = has_new_address(w, now_ms) || has_jumped || has_opened;
    bool has_rotated = has_new_keyring(w);
    has_changed |= has_new_settings(w, has_rotated, now_ms);
    watch_keys(w);
    if (has_new_disk(w) || has_rotated || w->has_new_keys) data_record_write_keys(w->topology);
    w->has_new_keys = false;
    if (has_rotated || has_changed || w->has_new_home) update_files(w);
    w->has_new_home = false;
    check_certificates(w, now_ms);
    if (now_ms >= w->place_ms) {
        data_place_update(&w->topology->vars);
        w->place_ms = now_ms + CLOCK_CHECK_MS;
    }
    check_next_start(w, now_ms);
    *ret_due_ms = w->due_ms < w->start_check_ms ? w->due_ms : w->start_check_ms;
    if (w->settings_ms && w->settings_ms < *ret_due_ms) *ret_due_ms = w->settings_ms;
    return has_changed;
}

int machine_watch_fd(const machine_watch_t *w) { return w->fd; }

void machine_watch_read(machine_watch_t *w) {
    int64_t due_ms = clock_monotonic_ms() + SETTLE_MS;
    char events[sizeof(struct inotify_event) + NAME_MAX + 1];
    while (w->keys_fd >= 0 && read(w->keys_fd, events, sizeof events) > 0) w->has_new_keys = true;
    if (w->netlink_fd < 0) return;
    netlink_watch_read(w->netlink_fd);
    if (due_ms < w->due_ms) w->due_ms = due_ms;
}

// ---- life ---------------------------------------------------------------------------------------
static void watch_addresses(machine_watch_t *w) {
    const topology_vars_t *vars = &w->topology->vars;
    arena_t arena = {0};
    last_start_t last;
    // At boot the address of the last start may still come.
    bool is_awaited = streq(vars->node_ip, NODE_ADDRESS_NONE) &&
                      !last_start_load(&arena, vars->data, &last, NULL) &&
                      last.vars.node_ip_is_detected;
    if (is_awaited && !streq(last.vars.node_ip, NODE_ADDRESS_NONE))
        log_warn("troupe",
                 "this machine lacks its address %s, and uses " NODE_ADDRESS_NONE " until it has "
                 "one. To take that of the default route now, start with --node-ip auto",
                 last.vars.node_ip);
    node_address_init(&w->address, vars->node_home, is_awaited ? last.vars.node_ip : vars->node_ip);
    arena_done(&arena);
    w->netlink_fd = netlink_watch_open(NETLINK_WATCH_ROUTES_AND_ADDRESSES);
    if (vars->family == IP_V6)
        netlink_watch_add_ipv6(w->netlink_fd, NETLINK_WATCH_ROUTES_AND_ADDRESSES);
    if (w->netlink_fd >= 0) add_to_poll(w, w->netlink_fd);
    if (w->netlink_fd < 0 || w->fd < 0)
        log_warn("troupe", "a new address is followed only at the next start: netlink: %s",
                 strerror(errno));
    w->due_ms = 0; // the address may have changed since it was detected
}

machine_watch_t *machine_watch_new(topology_t *topology, const char **topology_file,
                                   bool writes_kubeconfig) {
    machine_watch_t *w = NEW(machine_watch_t);
    *w = (machine_watch_t){.topology = topology,
                           .topology_file = topology_file,
                           .writes_kubeconfig = writes_kubeconfig,
                           .fd = -1,
                           .netlink_fd = -1,
                           .keys_fd = -1,
                           .due_ms = INT64_MAX,
                           .place_ms = clock_monotonic_ms() + CLOCK_CHECK_MS,
                           .start_check_ms = clock_monotonic_ms() + CLOCK_CHECK_MS,
                           .certificates_ms = clock_monotonic_ms() + CLOCK_CHECK_MS,
                           .clock_offset_ms = clock_wall_ms() - clock_monotonic_ms()};
    if (topology->vars.node_ip_is_detected) watch_addresses(w);
    (void)has_new_keyring(w);
    (void)has_new_settings(w, true, clock_monotonic_ms()); // the start may have mended the keyring
    (void)has_new_disk(w);
    run_reports_set(topology->vars.run, NO_RESTART_FILE, false);
    report_refusal(w, NULL);
    update_files(w);
    CLEANUP(arena_done) arena_t arena = {0};
    (void)has_file_changed(last_start_file(&arena, topology->vars.data), &w->last_start_changed_ns);
    return w;
}

void machine_watch_destroy(machine_watch_t **watch) {
    machine_watch_t *w = x_steal(watch);
    if (!w) return;
    if (has_new_disk(w) || has_new_keyring(w)) data_record_write_keys(w->topology);
    close_fdp(&w->fd);
    close_fdp(&w->netlink_fd);
    close_fdp(&w->keys_fd);
    arena_done(&w->arena);
    free(w);
}
