// host_actor - host/NODE: the part of a pod's life on its machine that can block. Folders, files,
// mounts, cgroups, and their removal.
//
//     pod/… ── HostPrepare, HostRemove, HostRead, HostMeasure ──► host/NODE ──► host.c, removal.c,
//     disk_queue.c
//     kubelet/NODE ── HostCheck ──► host/NODE ──► actors/shared/host/host_repair.h, host_check.h
//     kubelet/NODE ── HostListPods ──► host/NODE ──► pod_folders.h
//     kubelet/NODE, pod/… ── HostMount ──► host/NODE ──► mount_work.h
//     kubelet/NODE ── HostSweep ──► host/NODE ──► volume_sweep.h
//     kubelet/NODE ── Order, ListCopies ──► host/NODE ──► replica_steps.h
//     kubelet/NODE ── HostSupply ──► host/NODE ──► host_supply.h, runtime/io/disk_reserve.h
//
// Paths of users may hang, so only side threads touch them (user_paths.h). These also write
// volumes with many files.
//
// It runs on a thread of its own beside every kubelet (roles.c), so a slow disk or a volume with
// millions of files delays neither the kubelet nor the container runtime. Removing a pod's folder
// means moving it to DATA/pods/.removed; it is emptied in slices of a few milliseconds. Volumes are
// measured in such slices, too.
// Between two slices requests of other pods are handled, and others get the processor and the disk.
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/drivers/mount_work.h"
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/host_supply.h"
#include "actors/kubelet/host/pod_folders.h"
#include "actors/kubelet/host/pod_logs.h"
#include "actors/kubelet/host/user_paths.h"
#include "actors/kubelet/host/user_range.h"
#include "actors/kubelet/logs/log_links.h"
#include "actors/kubelet/logs/logs.h"
#include "actors/kubelet/network/bridge_check.h"
#include "actors/kubelet/network/pod_bridge.h"
#include "actors/kubelet/replicas/replica_steps.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "actors/kubelet/volumes/disk_queue.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "actors/shared/host/cgroup_removal.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/host/host_repair.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/shared/network/tunnel_offer.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/map.h"
#include "runtime/io/disk_reserve.h"
#include "runtime/io/path_probe.h"
#include "troupe/devices.pb-c.h"
#include <fcntl.h>
#include <sys/statvfs.h>

enum {
    SLICE_US = 10 * 1000,
    PAUSE_MS = 5,
    FIREWALL_MS = 5 * 60 * 1000, // between two readings of a firewall that blocks nothing
    BUSY_CGROUP_MS = 10 * 60 * 1000,
    TIMER_REMOVE = 1,
    TIMER_MEASURE,
};

typedef struct {
    arena_t arena;
    kubelet_args_t args;
    bool has_shared_root;
    removal_t removal;
    side_threads_t side_threads;
    bridge_check_t bridge_check;
    map_t busy_cgroups;        // path -> int64_t, owned: when its removal first failed
    disk_queue_t measurements; // the owner of each is a caller_t
    int64_t firewall_due_ms;   // when the firewall is read again
    // From NetworkCheckReply, at the last reading.
    uint32_t firewall_port, firewall_tunnel_port, firewall_changes;
} host_t;

// The process in whose mount namespace containers find their volumes; 0: it is ours.
static pid_t mounts_of(const host_t *self) {
    if (!is_empty(self->args.socket)) return 0;
    pid_t pid = containerd_find(&self->args);
    if (pid && mounts_differ(pid)) return pid;
    // While containerd restarts, its shims keep the namespace.
    return self->has_shared_root ? 0 : containerd_shim_with_own_mounts(&self->args);
}

// Adds the node's folders to `work`.
static void run_aside(actor_t *me, const message_t *msg, const char *key, side_work_fn *run,
                      side_work_t *work) {
    host_t *self = actor_state(me);
    work->data_dir = self->args.data_dir;
    work->run_dir = self->args.run_dir;
    work->root_dir = self->args.root_dir;
    work->node_log_dir = self->args.node_log_dir;
    work->node = actor_name(me);
    char *socket CLEANUP(free_charp) = containerd_socket(&self->args);
    work->socket = socket;
    work->mounts_of = mounts_of(self);
    side_threads_start(&self->side_threads, me, msg, key, run, work);
}

static void on_mount(actor_t *me, const message_t *msg, const void *body) {
    run_aside(me, msg, mount_work_key(actor_arena(me), body), mount_work_run,
              &(side_work_t){.request = body});
}

static void on_sweep(actor_t *me, const message_t *msg, const void *body) {
    run_aside(me, msg, "sweep", user_paths_sweep, &(side_work_t){.request = body});
}

static void on_replica_order(actor_t *me, const message_t *msg, const void *body) {
    run_aside(me, msg, replica_steps_key(actor_arena(me), body), replica_steps_run,
              &(side_work_t){.request = body});
}

static void on_list_copies(actor_t *me, const message_t *msg, const void *body) {
    run_aside(me, msg, "copies", replica_steps_list, &(side_work_t){.request = body});
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    host_t *self = actor_state(me);
    if (side_threads_on_fd(&self->side_threads, me, fd) != user_paths_remove) return;
    self->removal.has_grown = true;
    actor_timer(me, TIMER_REMOVE, PAUSE_MS);
}

// A namespace has one thread for volumes with many files.
static const char *files_key(actor_t *me, const message_t *msg) {
    CLEANUP(free_charp) char *namespace_name = pod_address_namespace(msg->from);
    return arena_printf(actor_arena(me), "files %s", namespace_name);
}

// Fails the request while that thread runs.
static bool fail_for_files(actor_t *me, const message_t *msg) {
    const host_t *self = actor_state(me);
    if (!side_threads_is_running(&self->side_threads, me, files_key(me, msg))) return false;
    actor_fail(me, msg, ERR_OVERLOADED,
               "the node is writing a volume of this namespace that has many files");
    return true;
}

// The node's own steps come first, so they stay in order with the removal of the pod.
static void on_prepare(actor_t *me, const message_t *msg, const void *body) {
    why_t why = {0};
    const host_t *self = actor_state(me);
    Node__HostPrepare own, of_user;
    bool has_many_files = user_paths_has_many_files(body);
    if (has_many_files && fail_for_files(me, msg)) return;
    const char *key = has_many_files ? files_key(me, msg)
                                     : user_paths_prepare_key(actor_arena(me), msg->from, body);
    user_paths_divide(actor_arena(me), body, self->args.data_dir, &own, &of_user);
    Node__HostPrepareReply reply = {.base.descriptor = &node__host_prepare_reply__descriptor};
    err_t err = needed_disks_check_data(self->args.run_dir, self->args.data_dir, &why);
    if (!err) err = pod_logs_prepare(actor_arena(me), self->args.pod_log_dir, &own, &why);
    if (!err) err = host_prepare(&own, mounts_of(self), &why);
    if (!err) host_throttle_new_classes(&self->args, actor_arena(me));
    if (!err && !is_empty(own.user_range_of))
        err = user_range_take(own.user_range_of, &reply.first_user, &why);
    if (err)
        actor_fail(me, msg, err, why.text);
    else if (of_user.n_steps)
        run_aside(me, msg, key, user_paths_prepare,
                  &(side_work_t){.request = &of_user, .reply = &reply.base});
    else
        actor_reply(me, msg, &reply.base);
}

// Returns true when the cgroup has been busy for too long, as with a process on a disk that hangs.
static bool is_given_up(actor_t *me, const char *cgroup) {
    host_t *self = actor_state(me);
    int64_t *since_ms = map_get(&self->busy_cgroups, cgroup);
    if (!since_ms) {
        since_ms = NEW(int64_t);
        *since_ms = actor_now_ms(me);
        map_put(&self->busy_cgroups, cgroup, since_ms);
        log_info(actor_address(me), "cgroup %s still has processes: they are killed", cgroup);
    }
    if (actor_now_ms(me) - *since_ms < BUSY_CGROUP_MS) return false;
    log_warn(actor_address(me), "cgroup %s stays: its processes do not exit after SIGKILL", cgroup);
    return true;
}

// The pod's actor repeats a removal that fails, and the pod stays in the API until then.
static void on_remove(actor_t *me, const message_t *msg, const void *body) {
    host_t *self = actor_state(me);
    Node__HostRemove wanted = *(const Node__HostRemove *)body;
    const char *cgroup = wanted.n_cgroups ? wanted.cgroups[0] : "";
    const Node__HostRemove cgroups = {.n_cgroups = wanted.n_cgroups, .cgroups = wanted.cgroups};
    if (!host_remove(&cgroups, NULL, 0) && !is_given_up(me, cgroup)) {
        actor_fail(me, msg, ERR_CONFLICT, "the cgroup still has processes");
        return;
    }
    free(map_remove(&self->busy_cgroups, cgroup));
    wanted.n_cgroups = 0;
    if (!wanted.n_paths && is_empty(wanted.image_volumes_of) && is_empty(wanted.links_of)) {
        actor_reply(me, msg, msg_new(actor_arena(me), &node__host_remove_reply__descriptor));
        return;
    }
    if (fail_for_files(me, msg)) return; // that thread would make the pod's folder again
    if (pod_logs_remove(actor_arena(me), self->args.pod_log_dir, &wanted))
        log_links_remove_broken(self->args.log_link_dir, self->args.pod_log_dir);
    if (user_paths_are_removed(&wanted, &self->args)) {
        run_aside(me, msg, arena_printf(actor_arena(me), "remove %s", wanted.paths[0]),
                  user_paths_remove, &(side_work_t){.request = &wanted});
        return;
    }
    (void)host_remove(&wanted, &self->removal, mounts_of(self));
    actor_timer(me, TIMER_REMOVE, PAUSE_MS);
    actor_reply(me, msg, msg_new(actor_arena(me), &node__host_remove_reply__descriptor));
}

static void on_list_cgroups(actor_t *me, const message_t *msg, const void *body) {
    const char *cgroup = ((const Node__HostListCgroups *)body)->cgroup;
    actor_reply(me, msg, &cgroup_list_containers(cgroup, actor_arena(me))->base);
}

static void on_list_pods(actor_t *me, const message_t *msg, const void *body) {
    const host_t *self = actor_state(me);
    actor_reply(me, msg, &pod_folders_list(&self->args, actor_arena(me))->base);
}

static err_t read_file(const host_t *self, const Node__HostRead *wanted, text_t *out) {
    if (!is_empty(wanted->volume))
        return host_read_in_volume(wanted->volume, wanted->path, wanted->max_bytes, out);
    if (pod_logs_rest(self->args.pod_log_dir, wanted->path)) {
        int fd CLEANUP(close_fdp) = logs_open(wanted->path, O_RDONLY);
        return host_read_fd(fd, wanted->max_bytes, wanted->tail, out);
    }
    char *real CLEANUP(free_charp) = wanted->follows_links ? realpath(wanted->path, NULL) : NULL;
    return host_read(real ? real : wanted->path, wanted->max_bytes, wanted->tail, out);
}

static void on_read(actor_t *me, const message_t *msg, const void *body) {
    const Node__HostRead *wanted = body;
    const host_t *self = actor_state(me);
    text_t data = {.arena = actor_arena(me)};
    why_t why;
    if (streq(wanted->path, or_empty(self->args.resolv_conf)) && path_probe(wanted->path, &why)) {
        actor_fail(me, msg, ERR_UNAVAILABLE, why.text);
        return;
    }
    err_t err = read_file(self, wanted, &data);
    if (err) {
        actor_fail(me, msg, err, wanted->path);
        return;
    }
    Node__HostReadReply reply = {.base.descriptor = &node__host_read_reply__descriptor,
                                 .data = {data.len, (uint8_t *)data.at}};
    actor_reply(me, msg, &reply.base);
}

static void on_link_logs(actor_t *me, const message_t *msg, const void *body) {
    const host_t *self = actor_state(me);
    why_t why;
    log_links_remove_broken(self->args.log_link_dir, self->args.pod_log_dir);
    err_t err = log_links_make(self->args.log_link_dir, body, &why);
    if (err)
        actor_fail(me, msg, err, why.text);
    else
        actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

static void on_read_log(actor_t *me, const message_t *msg, const void *body) {
    const Node__HostReadLog *wanted = body;
    run_aside(me, msg, arena_printf(actor_arena(me), "read %s", wanted->path), user_paths_read_log,
              &(side_work_t){.request = body, .shares_key = true});
}

static void on_count(actor_t *me, const message_t *msg, const void *body) {
    const host_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Node__HostCount *wanted = body;
    struct statvfs disk = {0};
    (void)statvfs(self->args.data_dir, &disk);
    int64_t block = (int64_t)disk.f_frsize;
    Node__HostCountReply reply = {.base.descriptor = &node__host_count_reply__descriptor,
                                  .disk_bytes = (int64_t)disk.f_blocks * block,
                                  .disk_used = (int64_t)(disk.f_blocks - disk.f_bfree) * block,
                                  .disk_available = (int64_t)disk.f_bavail * block,
                                  .inodes = (int64_t)disk.f_files,
                                  .inodes_free = (int64_t)disk.f_ffree,
                                  .n_cgroups = wanted->n_cgroups,
                                  .cgroups = ARENA_ARRAY(arena, Node__CgroupCounts *,
                                                         wanted->n_cgroups + 1)};
    if (wanted->n_cgroups && streq(wanted->cgroups[0]->path, "/")) {
        reply.pids_max = host_pids_max();
        reply.pids_used = host_pids_used();
    }
    for (size_t i = 0; i < wanted->n_cgroups; i++)
        reply.cgroups[i] = cgroup_counts(arena, HOST_CGROUPS, wanted->cgroups[i]->path,
                                         wanted->cgroups[i]->has_network);
    // While a volume hangs, the pages have all figures but those of volumes.
    if (wanted->n_volumes && !side_threads_is_stuck(&self->side_threads, me, "count"))
        run_aside(me, msg, "count", user_paths_count,
                  &(side_work_t){.request = body, .reply = &reply.base, .shares_key = true});
    else
        actor_reply(me, msg, &reply.base);
}

// ---- the machine --------------------------------------------------------------------------------
// Returns "" if the node has no pod range of that family.
static const char *node_range(actor_t *me, const Node__HostCheck *request, ip_family_t family) {
    cidr_t range = host_range_in(request->node_range, family);
    return range.ip.family == family ? cidr_print(actor_arena(me), range) : "";
}

static void log_repairs(actor_t *me, text_t *done) {
    for (char *rest = done->at, *line; (line = strsep(&rest, "\n")) && *line;)
        log_info(actor_address(me), "%s", line);
}

static bool has_own_bridge(actor_t *me, const Node__HostCheck *request) {
    return is_empty(((const host_t *)actor_state(me))->args.socket) && !request->has_plugin;
}

static void repair(actor_t *me, const Node__HostCheck *request) {
    text_t done = {.arena = actor_arena(me)};
    const bool has_ipv6 = *node_range(me, request, IP_V6);
    host_repair_modules(has_own_bridge(me, request), &done);
    host_repair_switches(&done);
    if (!has_own_bridge(me, request)) host_repair_all_bridges(has_ipv6, &done);
    if (has_ipv6) host_repair_ipv6(&done);
    log_repairs(me, &done);
}

// Only the devices that pods use: an administrator may have turned it off for others.
static void repair_forwarding(actor_t *me, const host_needs_t *needs, const host_facts_t *facts) {
    const char *const devices[] = {needs->bridge, facts->node_device, TUNNEL_VXLAN_DEVICE,
                                   TUNNEL_WIREGUARD_DEVICE};
    text_t done = {.arena = actor_arena(me)};
    if (is_empty(needs->node_range)) return;
    for (size_t i = 0; i < LENGTH_OF(devices); i++)
        host_repair_forwarding(or_empty(devices[i]), &done);
    for (size_t i = 0; i < facts->routes_len; i++)
        if (streq(facts->routes[i].dst, "0.0.0.0/0"))
            host_repair_forwarding(facts->routes[i].device, &done);
    log_repairs(me, &done);
}

// After an overlap of ranges, the bridge would take the address of the machine's router.
static void keep_bridge(actor_t *me, const host_needs_t *needs, const host_facts_t *facts,
                        host_findings_t *findings) {
    host_t *self = actor_state(me);
    text_t done = {.arena = actor_arena(me)};
    bool is_wanted = !is_empty(needs->node_range) || !is_empty(needs->node_range_ipv6);
    for (size_t i = 0; i < findings->len; i++)
        is_wanted &= findings->at[i].severity != HOST_ERROR ||
                     !streq(findings->at[i].name, HOST_RANGE_FINDING);
    if (is_wanted) pod_bridge_make(needs->bridge, &done);
    bridge_check_run(&self->bridge_check, needs, facts, self->args.run_dir, done.arena, findings);
    if (is_wanted && self->bridge_check.needs_repair)
        pod_bridge_connect(needs->bridge, self->args.run_dir, self->bridge_check.lacks_route,
                           &done);
    log_repairs(me, &done);
}

static bool is_firewall_due(actor_t *me, const Node__NetworkCheckReply *network) {
    const host_t *self = actor_state(me);
    if (!network || is_empty(network->pod_range)) return false;
    return actor_now_ms(me) >= self->firewall_due_ms || network->api_port != self->firewall_port ||
           network->tunnel_port != self->firewall_tunnel_port ||
           network->rule_changes != self->firewall_changes;
}

static void check(actor_t *me, const Node__HostCheck *request, host_findings_t *findings) {
    host_t *self = actor_state(me);
    const Node__NetworkCheckReply *network = request->network;
    uint16_t port = network ? (uint16_t)network->api_port : 0;
    bool has_other_runtime = !is_empty(self->args.socket);
    bool has_other_network = !has_own_bridge(me, request);
    host_needs_t needs = {.is_running = true,
                          .has_other_runtime = has_other_runtime,
                          .pod_range = network && !has_other_network ? network->pod_range : NULL,
                          .service_range = network ? network->service_range : NULL,
                          .node_range = has_other_network ? NULL : node_range(me, request, IP_V4),
                          .node_range_ipv6 =
                              has_other_network ? NULL : node_range(me, request, IP_V6),
                          .node_ip = self->args.node_ip,
                          .is_ipv6 = ip_is_v6(self->args.node_ip),
                          .bridge = self->args.bridge,
                          .has_own_bridge = !has_other_network,
                          .data_dir = self->args.data_dir,
                          .log_dir = self->args.pod_log_dir,
                          .resolv_conf = is_empty(self->args.resolv_conf) ? "/etc/resolv.conf"
                                                                          : self->args.resolv_conf,
                          .with_firewall = is_firewall_due(me, network),
                          .ports = &port,
                          .ports_len = port != 0,
                          .tunnel_port = network ? (uint16_t)network->tunnel_port : 0};
    if (!is_empty(self->args.resolv_conf) && path_probe(needs.resolv_conf, NULL))
        needs.resolv_conf = NULL;
    host_facts_t facts;
    host_facts_read(&needs, actor_arena(me), &facts);
    repair_forwarding(me, &needs, &facts);
    if (!needs.resolv_conf) needs.resolv_conf = self->args.resolv_conf; // reported as unreadable
    why_t why;
    if (needed_disks_check_data(self->args.run_dir, self->args.data_dir, &why))
        host_findings_add(findings, (host_finding_t){"DataMissing", HOST_ERROR,
                                                     arena_strdup(actor_arena(me), why.text),
                                                     "mount the disk, or put the folder back. If "
                                                     "that does not help, reboot the machine"});
    host_check(&needs, &facts, actor_arena(me), findings);
    keep_bridge(me, &needs, &facts, findings);
    if (!network || !needs.with_firewall) return;
    self->firewall_port = network->api_port;
    self->firewall_tunnel_port = network->tunnel_port;
    self->firewall_changes = network->rule_changes;
    self->firewall_due_ms = actor_now_ms(me) + FIREWALL_MS;
    for (size_t i = 0; i < findings->len; i++)
        if (streq(findings->at[i].name, HOST_FIREWALL_FINDING)) self->firewall_due_ms = 0;
}

static void on_check(actor_t *me, const message_t *msg, const void *body) {
    const host_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Node__HostCheck *request = body;
    size_t others_len = request->network ? request->network->n_findings : 0;
    host_findings_t findings = {0};
    repair(me, request);
    check(me, request, &findings);
    Node__HostCheckReply reply = {.base.descriptor = &node__host_check_reply__descriptor,
                                  .node_range = request->node_range,
                                  .drbd = replica_steps_offer(self->args.run_dir),
                                  .findings = ARENA_ARRAY(arena, Node__HostFinding *,
                                                          findings.len + others_len + 1)};
    for (size_t i = 0; i < findings.len; i++)
        reply.findings[reply.n_findings++] = host_finding_pack(arena, &findings.at[i]);
    for (size_t i = 0; i < others_len; i++)
        reply.findings[reply.n_findings++] = request->network->findings[i];
    actor_reply(me, msg, &reply.base);
}

// ---- disk space ---------------------------------------------------------------------------------
static void on_supply(actor_t *me, const message_t *msg, const void *body) {
    const host_t *self = actor_state(me);
    const Node__HostSupply *request = body;
    if (request->container_has_ended) disk_reserve_give_part(self->args.data_dir);
    actor_reply(me, msg, &host_supply(&self->args, actor_arena(me))->base);
    host_throttle_pods(&self->args, actor_arena(me));
    if (!needed_disks_check_data(self->args.run_dir, self->args.data_dir, NULL))
        disk_reserve_fill(self->args.data_dir);
}

static void on_measure(actor_t *me, const message_t *msg, const void *body) {
    host_t *self = actor_state(me);
    if (((const Node__HostMeasure *)body)->gives_to) {
        run_aside(me, msg, arena_printf(actor_arena(me), "group %s", msg->from),
                  user_paths_set_group, &(side_work_t){.request = body});
        return;
    }
    const Node__HostMeasure *wanted = body;
    disk_queue_add(&self->measurements, actor_keep_caller(me, msg), wanted->paths, wanted->n_paths,
                   actor_now_ms(me));
    if (self->measurements.len == 1) actor_timer(me, TIMER_MEASURE, 1);
}

static void answer_measurement(actor_t *me, const disk_job_t *job) {
    caller_t *caller = job->owner;
    Node__HostMeasureReply reply = {.base.descriptor = &node__host_measure_reply__descriptor,
                                    .n_bytes = job->bytes.len,
                                    .bytes = job->bytes.at,
                                    .n_files = job->files.len,
                                    .files = job->files.at,
                                    .busy_ms = job->busy_us / 1000};
    if (job->bytes.len == job->paths.len)
        caller_reply(me, &caller, &reply.base);
    else
        caller_drop(&caller);
}

static void measure_slice(actor_t *me) {
    host_t *self = actor_state(me);
    disk_job_t *job = disk_queue_step(&self->measurements, SLICE_US, actor_now_ms(me));
    if (job) answer_measurement(me, job);
    disk_job_destroy(&job);
    if (self->measurements.len) actor_timer(me, TIMER_MEASURE, PAUSE_MS);
}

static void on_timer(actor_t *me, uint64_t tag) {
    host_t *self = actor_state(me);
    if (tag == TIMER_MEASURE)
        measure_slice(me);
    else if (removal_step(&self->removal, SLICE_US))
        actor_timer(me, TIMER_REMOVE, PAUSE_MS);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    host_t *self = actor_state(me);
    self->args = kubelet_args_filled(&self->arena, args, actor_name(me));
    self->has_shared_root = self->args.simulated || containerd_root_is_shared();
    removal_init(&self->removal, arena_printf(&self->arena, "%s/" HOST_TRASH, self->args.data_dir));
    // An earlier process may have left something.
    if (!self->args.simulated) actor_timer(me, TIMER_REMOVE, PAUSE_MS);
    if (!self->args.simulated) pod_freeze_thaw_abandoned(self->args.run_dir);
    return ERR_OK;
}

static void stop(actor_t *me) {
    host_t *self = actor_state(me);
    removal_done(&self->removal);
    side_threads_done(&self->side_threads, me);
    size_t at = 0;
    for (void *since; map_next(&self->busy_cgroups, &at, NULL, &since);) free(since);
    map_done(&self->busy_cgroups);
    for (size_t i = 0; i < self->measurements.len; i++) {
        caller_t *caller = self->measurements.at[i]->owner;
        caller_drop(&caller);
        disk_job_destroy(&self->measurements.at[i]);
    }
    vec_done(&self->measurements);
    arena_done(&self->arena);
}

static void on_store(actor_t *me, const message_t *msg, const void *body) {
    const Devices__Store *file = body;
    why_t why;
    err_t err = fs_replace(file->path, file->content.data, file->content.len, 0600, &why);
    if (err)
        actor_fail(me, msg, err, why.text);
    else
        actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

static const handler_t handlers[] = {
    {&devices__store__descriptor, on_store, "kubelet runtime test", false},
    {&node__host_prepare__descriptor, on_prepare, "pod kubelet test", false},
    {&node__host_remove__descriptor, on_remove, "pod kubelet runtime test", false},
    {&node__host_list_cgroups__descriptor, on_list_cgroups, "pod kubelet runtime test", false},
    {&node__host_mount__descriptor, on_mount, "pod kubelet test", false},
    {&node__host_sweep__descriptor, on_sweep, "kubelet test", false},
    {&replicas__order__descriptor, on_replica_order, "kubelet test", false},
    {&replicas__list_copies__descriptor, on_list_copies, "kubelet test", false},
    {&node__host_list_pods__descriptor, on_list_pods, "kubelet test", false},
    {&node__host_read__descriptor, on_read, "pod test", false},
    {&node__host_link_logs__descriptor, on_link_logs, "kubelet test", false},
    {&node__host_read_log__descriptor, on_read_log, "kubelet test", false},
    {&node__host_count__descriptor, on_count, "kubelet pod test", false},
    {&node__host_measure__descriptor, on_measure, "kubelet pod test", false},
    {&node__host_supply__descriptor, on_supply, "kubelet test", false},
    {&node__host_check__descriptor, on_check, "kubelet test", false},
    {0},
};

const actor_def_t host_actor = {
    .role = "host",
    .is_private = true,
    .state_size = sizeof(host_t),
    .may_block = true,
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
