#include "actors/machine/supervisor/actor_process.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/membership/mark_file.h"
#include "actors/machine/membership/timeouts_file.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/supervisor/announcement.h"
#include "actors/machine/supervisor/child_status.h"
#include "actors/machine/supervisor/cluster_check.h"
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/supervisor/former_master.h"
#include "actors/machine/supervisor/twin_report.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/placement.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/machine/topology/topology_machines.h"
#include "actors/machine/topology/vars.h"
#include "actors/store/repair_actor.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/io/disk_reserve.h"
#include "runtime/process/crash_report.h"
#include "runtime/process/trim.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

enum { REPORTS_PER_HANG = 4, SERVES_LOOK_MS = 100 };
enum { SIMULATED_BOOT_MS = 3000 }; // a killed simulated node is down long enough to be NotReady
enum { PREPARE_STOP_MS = 500 };    // the parent may kill this process 1 s after SIGTERM

// The kernel kills us when the parent's (only) thread ends; it may have ended before we asked.
static err_t tie_to_parent(int64_t parent, why_t *why) {
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) < 0) return why_errno(why, errno, "PR_SET_PDEATHSIG");
    if (getppid() != parent) return why_set(why, ERR_UNAVAILABLE, "the parent is gone");
    // What we start ourselves (containerd) outlives us and must hold neither lock nor pipe.
    fcntl(CHILD_LOCK_FD, F_SETFD, FD_CLOEXEC);
    fcntl(CHILD_STATUS_FD, F_SETFD, FD_CLOEXEC);
    return ERR_OK;
}

static bool may_speak_as(void *arg, const char *principal, const char *address) {
    return topology_may_speak_as(arg, principal, address);
}

static void tell_parent(void *arg, const char *word, const char *sentence) {
    child_status_send(CHILD_STATUS_FD, word, sentence);
}

// This process, and what it is to run.
typedef struct {
    process_t *p;
    const topology_t *topology;
    topology_process_t of;
    arena_t *arena; // args of its actors live here
    // of the look at hand
    placement_t placement;
    arena_t scratch;
    bool is_first;
    err_t err; // an actor that belongs here could not start
    why_t why;
    machine_folder_t *folder; // of machines; NULL: the topology has none
    machine_links_t *links;   // to them
    bool lacks_links;         // one could not be opened
    announcement_t announcement;
    former_master_t former;
} actor_process_t;

static err_t may_move(void *arg, arena_t *arena, const char *address, const char *to,
                      const char **ret_process, bool *ret_far, why_t *why) {
    const actor_process_t *self = arg;
    return placement_check(arena, self->topology, address, self->of.name, to, ret_process, ret_far,
                           why);
}

static err_t may_take(void *arg, const char *address, const char *principal, why_t *why) {
    const actor_process_t *self = arg;
    const topology_process_t *of = topology_process(self->topology, self->of.name);
    if (!of) return why_set(why, ERR_FORBIDDEN, "process %s is one actor's own", self->of.name);
    return placement_check_guest(self->topology, of, address, principal, why);
}

static void each_away(void *arg, arena_t *arena,
                      void (*each)(void *of, const char *address, const char *process), void *of) {
    const actor_process_t *self = arg;
    placement_t placement;
    why_t why;
    if (placement_load(arena, placement_file(arena, &self->topology->vars), &placement, &why))
        return; // a start or a move reports the error
    for (size_t i = 0; i < placement.len; i++) {
        const placement_move_t *m = &placement.moves[i];
        home_t home;
        bool is_ours = placement_home(self->topology, m->actor, &home) &&
                       streq(home.process->name, self->of.name);
        bool is_far = !topology_process(self->topology, m->process) && !streq(m->process, m->actor);
        if (is_ours && is_far) each(of, m->actor, m->process);
    }
}

static const char *companion_address(arena_t *arena, const role_t *role, const char *name) {
    return arena_printf(arena, "%s/%s", role->companion->role, name);
}

// Its dispatcher has a name that no topology can give to another one.
static err_t spawn_companion(actor_process_t *self, const role_t *role, const char *name,
                             const void *args, why_t *why) {
    if (!role->companion || process_runs(self->p, companion_address(&self->scratch, role, name)))
        return ERR_OK;
    const char *dispatcher =
        arena_printf(&self->scratch, "%s/%s", role->role, role->companion->role);
    err_t e = process_add_dispatcher(self->p, dispatcher, why);
    if (e && e != ERR_EXISTS) return e;
    return process_spawn(self->p, dispatcher, role->companion, name, args, NULL, why);
}

// On a dispatcher that is called as at home.
static err_t spawn_actor(actor_process_t *self, const home_t *home, const char *name, why_t *why) {
    const role_t *role = role_find(home->actor->role);
    if (!role) return why_set(why, ERR_NOT_FOUND, "no role is called %s", home->actor->role);
    const actor_def_t *def = role->def;
    if (store_damage_is_repaired(self->topology, home->actor)) {
        if (!streq(role->role, repair_actor.role)) return ERR_OK;
        def = &repair_actor;
    }
    const void *args;
    err_t e = process_add_dispatcher(self->p, home->dispatcher->name, why);
    if (e && e != ERR_EXISTS) return e;
    e = role_args(role, self->topology, home->actor, self->arena, &args, why);
    restart_policy_t policy = {.strategy = home->dispatcher->strategy};
    if (!e && role_is_simulated(role, args))
        policy.backoff_first_ms = policy.backoff_max_ms = SIMULATED_BOOT_MS;
    else if (!e)
        e = spawn_companion(self, role, name, args, why);
    if (!e) e = process_spawn(self->p, home->dispatcher->name, def, name, args, &policy, why);
    return e ? why_wrap(why, e, "%s/%s", role->role, name) : ERR_OK;
}

// `home`: its place in the topology; for a guest, that of the actor that it is like.
static void look_at(actor_process_t *self, const home_t *home, const char *address, bool is_mine) {
    if (self->err) return;
    bool runs = !self->is_first && process_runs(self->p, address);
    if (runs && !is_mine) process_retire(self->p, address, "moved");
    const role_t *role = role_find(home->actor->role);
    if (!is_mine && !self->is_first && role && role->companion)
        process_retire(self->p, companion_address(&self->scratch, role, strchr(address, '/') + 1),
                       "moved");
    if (runs || !is_mine) return;
    err_t e = spawn_actor(self, home, strchr(address, '/') + 1, &self->why);
    if (!e) return;
    bool is_home = streq(placement_home_process(home, address), self->of.name) &&
                   streq(home->actor->name, strchr(address, '/') + 1);
    if (self->is_first || is_home) {
        self->err = e;
        return;
    }
    log_error("troupe", "%s", self->why.text);
    child_status_send(CHILD_STATUS_FD, "refused",
                      arena_printf(&self->scratch, "%s %s", address, self->why.text));
}

static void look_at_actor(void *arg, const home_t *home) {
    actor_process_t *self = arg;
    const char *address = placement_address(&self->scratch, home);
    look_at(self, home, address,
            streq(placement_process_of(&self->placement, home, address), self->of.name));
}

static void look_at_guests(actor_process_t *self) {
    for (size_t i = 0; i < self->placement.len; i++) {
        const placement_move_t *m = &self->placement.moves[i];
        home_t like;
        if (streq(m->process, self->of.name) && !placement_home(self->topology, m->actor, &like) &&
            placement_host(self->topology, &self->of, m->actor, &like))
            look_at(self, &like, m->actor, true);
    }
}

// Starts what is placed here and ends what is not.
static err_t look(actor_process_t *self, bool is_first, why_t *why) {
    const char *file = placement_file(&self->scratch, &self->topology->vars);
    err_t e = placement_load(&self->scratch, file, &self->placement, why);
    self->is_first = is_first;
    if (!e) {
        placement_each(self->topology, look_at_actor, self);
        look_at_guests(self);
    }
    if (!e && self->err) e = why_set(why, self->err, "%s", self->why.text);
    arena_done(&self->scratch);
    return e;
}

static void follow_timeouts(const actor_process_t *self) {
    if (!self->folder) return;
    const timeouts_file_t file = timeouts_file_read(self->topology->machines);
    process_set_timeouts(self->p, file.setting, file.leader_allowance_ms);
}

// Only the process with the links to the masters remembers their mark.
static void set_eras_role(const actor_process_t *self) {
    const topology_t *t = self->topology;
    const machine_entry_t *all;
    if (!self->folder) return;
    const size_t len = machine_folder_list(self->folder, &all);
    size_t masters = 0;
    for (size_t i = 0; i < len; i++) masters += all[i].role == MACHINE_MASTER;
    const bool remembers = self->of.machine_links && !role_is_in(t, "apiserver");
    const eras_role_t role = !remembers               ? ERAS_MASTER
                             : role_is_in(t, "store") ? ERAS_WITNESS
                                                      : ERAS_WORKER;
    eras_t *eras = link_cluster_eras(process_cluster(self->p));
    if (remembers && !eras_role(eras)) eras_set_own(eras, mark_file_read(t->machines), NULL);
    eras_set_role(eras, role, masters);
}

static err_t build(actor_process_t *self, why_t *why) {
    const topology_process_t *of = &self->of;
    follow_timeouts(self);
    set_eras_role(self);
    err_t e = look(self, true, why);
    for (size_t i = 0; i < of->listens_len && !e; i++) {
        e = process_listen(self->p, &of->listens[i], why);
        if (e) why_wrap(why, e, "listen on %s", of->listens[i].endpoint);
    }
    for (size_t i = 0; i < of->connects_len && !e; i++) {
        e = process_connect(self->p, &of->connects[i], why);
        if (e) why_wrap(why, e, "connect to %s", of->connects[i].endpoint);
    }
    return e;
}

static void link_machines(actor_process_t *self) {
    if (!self->folder) return;
    machine_links_options_t o = topology_machine_links(self->arena, self->topology, &self->of);
    self->links = machine_links_new(self->p, self->folder, &o);
    self->lacks_links = !machine_links_follow(self->links);
    announcement_follow(&self->announcement, self->topology, &self->of, self->p);
    former_master_follow(&self->former, self->topology, &self->of, self->p);
}

// `is_due`: time has passed. Usually an event of the folder is the reason.
static void look_at_machines(actor_process_t *self, bool is_due) {
    if (!self->folder || (is_due && !self->lacks_links && !machine_folder_needs_look(self->folder)))
        return;
    if (machine_folder_look(self->folder) || self->lacks_links)
        self->lacks_links = !machine_links_follow(self->links);
    follow_timeouts(self);
    set_eras_role(self);
}

// The watchdog: it reports progress to the parent; after a hang it names the actor once.
static void report(const process_t *p, int64_t hang_ms, bool *hung) {
    const char *role = process_hung(p, hang_ms);
    if (!role) {
        child_status_send(CHILD_STATUS_FD, "alive", NULL);
    } else if (!*hung) {
        CLEANUP(free_charp)
        char *sentence =
            str_printf("hung: a call of %s has not returned for %lld ms", role, (long long)hang_ms);
        child_status_send(CHILD_STATUS_FD, "hung", sentence);
    }
    *hung = role;
}

// True: asked to stop. The other signal asks to look at the placement again.
static bool heed(actor_process_t *self, int signal_fd, err_t *ret_err, why_t *why) {
    struct signalfd_siginfo info;
    if (read(signal_fd, &info, sizeof info) != (ssize_t)sizeof info) return false;
    if (info.ssi_signo != SIGHUP) return true;
    *ret_err = look(self, false, why);
    return false;
}

static bool nodes_are_registered(const actor_process_t *self) {
    for (size_t d = 0; d < self->of.dispatchers_len; d++)
        for (size_t i = 0; i < self->of.dispatchers[d].actors_len; i++) {
            const topology_actor_t *actor = &self->of.dispatchers[d].actors[i];
            if (!streq(actor->role, "kubelet")) continue;
            CLEANUP(free_charp) char *address = str_printf("kubelet/%s", actor->name);
            if (!process_knows_ready(self->p, address)) return false;
        }
    return true;
}

// Tells the parent, for `run -d`, that commands and pods work here.
static bool note_service(const actor_process_t *self, bool needs) {
    if (needs && !(process_reaches(self->p, "apiserver") && nodes_are_registered(self)))
        return false;
    child_status_send(CHILD_STATUS_FD, "serves", NULL);
    return true;
}

// Until it is asked to stop (ERR_OK) or gives up by itself.
static err_t wait_for_end(actor_process_t *self, int signal_fd, why_t *why) {
    struct pollfd fds[] = {{signal_fd, POLLIN, 0}, {process_exit_fd(self->p), POLLIN, 0}, {-1}};
    int64_t hang_ms = self->of.hang_ms;
    int every_ms = hang_ms ? (int)hang_ms / REPORTS_PER_HANG : TRIM_LOOK_MS;
    int64_t report_ms = 0; // due then: events of the folder may come more often than reports
    bool hung = false, needs = cluster_awaits_api(self->topology, &self->of), serves = false;
    trim_t trim = {0};
    err_t e = ERR_OK;
    while (!e) {
        serves = serves || note_service(self, needs);
        bool is_soon = !serves && every_ms > SERVES_LOOK_MS;
        fds[2] = (struct pollfd){self->folder ? machine_folder_fd(self->folder) : -1, POLLIN, 0};
        int n = poll(fds, LENGTH_OF(fds), is_soon ? SERVES_LOOK_MS : every_ms);
        trim_look(&trim);
        if (hang_ms && (n <= 0 || clock_monotonic_ms() >= report_ms)) {
            report(self->p, hang_ms, &hung);
            report_ms = clock_monotonic_ms() + every_ms;
        }
        if (n <= 0) e = confinement_check(why);
        if (n <= 0 || fds[2].revents) look_at_machines(self, n <= 0);
        announcement_follow(&self->announcement, self->topology, &self->of, self->p);
        const char *refusal = announcement_refusal(&self->announcement);
        if (refusal) return why_set(why, ERR_CONFLICT, "%s", refusal);
        former_master_follow(&self->former, self->topology, &self->of, self->p);
        if (n <= 0) continue;
        if (fds[0].revents && heed(self, signal_fd, &e, why)) return ERR_OK;
        if (fds[1].revents)
            e = why_set(why, ERR_INTERNAL, "%s", or_empty(process_exit_reason(self->p)));
    }
    return e;
}

// The topology's process of this name, or that of a moved actor.
static err_t find_process(const topology_t *t, const char *name, arena_t *arena,
                          topology_process_t *ret, why_t *why) {
    const topology_process_t *found = topology_process(t, name);
    home_t home;
    if (found)
        *ret = *found;
    else if (placement_home(t, name, &home))
        placement_own_process(arena, t, &home, name, ret);
    else
        return why_set(why, ERR_NOT_FOUND, "%s names no process %s", t->file, name);
    return ERR_OK;
}

static err_t open_signals(int *ret_fd, why_t *why) {
    sigset_t heeded;
    sigemptyset(&heeded);
    sigaddset(&heeded, SIGINT), sigaddset(&heeded, SIGTERM), sigaddset(&heeded, SIGHUP);
    sigprocmask(SIG_BLOCK, &heeded, NULL); // before any thread exists
    signal(SIGPIPE, SIG_IGN);
    *ret_fd = signalfd(-1, &heeded, SFD_CLOEXEC);
    return *ret_fd < 0 ? why_errno(why, errno, "signalfd") : ERR_OK;
}

// Does all that needs root.
static err_t prepare(const actor_process_options_t *o, arena_t *arena, topology_t *t,
                     topology_process_t *ret_of, int *ret_signal_fd, why_t *why) {
    umask(022); // with a stricter one, containerd unpacks images that only root can read
    err_t e = topology_load(arena, o->topology, &o->vars, t, why);
    if (!e && o->separates) confinement_separate(arena, t);
    if (!e) e = find_process(t, o->process, arena, ret_of, why);
    if (!e && ret_of->user == TOPOLOGY_USER_EDGE) t->machines = NULL;
    // The parent prepares a first start.
    bool is_later = o->restarts || o->is_renewed;
    if (!e && is_later) e = data_place_check_restart(&t->vars, why);
    const bool mends_files = is_later && !e && ret_of->user != TOPOLOGY_USER_EDGE;
    if (mends_files) e = data_record_prepare_restart(t, why);
    if (!e && mends_files) e = shared_settings_restore(&t->vars, why);
    if (!e) shared_settings_publish(t, ret_of);
    if (!e) e = open_signals(ret_signal_fd, why);
    if (!e && t->machines && access(t->machines, F_OK))
        e = why_errno(why, errno, "%s", t->machines);
    if (e) return e;
    e = confinement_enter(arena, t, ret_of, o->verb, why);
    if (e == ERR_UNSUPPORTED) child_status_send(CHILD_STATUS_FD, "failed", why->text);
    return e;
}

static err_t run(const actor_process_options_t *o, arena_t *arena, why_t *why) {
    topology_t topology;
    actor_process_t self = {.topology = &topology, .arena = arena};
    CLEANUP(close_fdp) int signal_fd = -1;
    err_t e = prepare(o, arena, &topology, &self.of, &signal_fd, why);
    if (!e && topology.machines) e = machine_folder_open(topology.machines, &self.folder, why);
    topology.folder = self.folder;
    if (!e)
        e = process_new(&(process_options_t){.name = self.of.name,
                                             .host = self.of.host ? self.of.host : o->vars.node,
                                             .may_speak_as = may_speak_as,
                                             .may_speak_as_arg = &topology,
                                             .machines = self.folder,
                                             .twin = &twin_report_policy,
                                             .restarts = (uint32_t)o->restarts,
                                             .last_reason = o->last_reason,
                                             .tell_parent = tell_parent,
                                             .may_move = may_move,
                                             .may_take = may_take,
                                             .each_away = each_away,
                                             .may_move_arg = &self},
                        &self.p, why);
    if (e) {
        machine_folder_close(&self.folder);
        return e;
    }
    bool is_of_node = !role_is_in(&topology, "apiserver") && !role_is_in(&topology, "store");
    if (topology.is_separated) is_of_node = self.of.user != TOPOLOGY_USER_CONTROL;
    if (is_of_node) trim_set_kept_bytes(TRIM_NODE_KEPT_BYTES);
    bool had_repair = store_damage_has_repair(&topology);
    e = build(&self, why);
    if (!e) {
        link_machines(&self);
        child_status_send(CHILD_STATUS_FD, "ready", NULL);
        e = wait_for_end(&self, signal_fd, why);
        if (e) child_status_send(CHILD_STATUS_FD, "ending", why->text);
        // RocksDB aborts if it cannot flush while it closes. The log has all that was confirmed.
        if (e == ERR_DISK_FULL) _exit(EXIT_FAILURE);
        // At a power-off the containers end, too: no restart may be announced.
        if (!e && !unit_machine_is_stopping()) process_prepare_stop(self.p, PREPARE_STOP_MS);
    } else {
        // After damage that was found just now, the next start has the repair actor.
        bool tries_again = !had_repair && store_damage_has_repair(&topology);
        child_status_send(CHILD_STATUS_FD, tries_again ? "ending" : "failed", why->text);
    }
    announcement_done(&self.announcement);
    former_master_done(&self.former);
    process_stop(self.p);
    machine_links_destroy(&self.links);
    process_destroy(&self.p);
    machine_folder_close(&self.folder);
    return e;
}

err_t actor_process_run(actor_process_options_t *o, why_t *why) {
    err_t e = tie_to_parent(o->parent, why);
    if (e) return e;
    CLEANUP(free_charp) char *title = str_printf("troupe:%s", o->process);
    prctl(PR_SET_NAME, title);
    suspect_load_list(o->set_aside);
    crash_report_start(CHILD_STATUS_FD);
    arena_t arena = {0};
    e = vars_complete(&arena, &o->vars, why);
    if (!e) disk_reserve_give_all(o->vars.data);
    if (!e) e = run(o, &arena, why);
    arena_done(&arena);
    return e;
}
