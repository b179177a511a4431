// kubelet/NODE: registers its Node, follows the pods that are bound to it, keeps one pod actor for
// each, and carries their statuses and events to the API.
//
//     pods' watch ─► entries ─► PodWish to pod/…          PodReport ─► pods/status
//     runtime/NODE's events ─► the pod that owns them     PodDone ─► delete, grace 0, UID as
//     precondition
//
// After its own death it lists the runtime once: what runs is adopted by its pod actor, what the
// API no longer knows is stopped.
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/host_supply.h"
#include "actors/kubelet/kubelet_state.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_snapshots.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/google.pb-c.h"
#include "troupe/devices.pb-c.h"
#include "troupe/images.pb-c.h"
#include "troupe/keys.pb-c.h"
#include "troupe/mounts.pb-c.h"
#include "troupe/netpol.pb-c.h"
#include "troupe/port.pb-c.h"
#include "troupe/replicas.pb-c.h"
#include "troupe/steps.pb-c.h"
#include "troupe/upgrade.pb-c.h"
#include "troupe/usage.pb-c.h"

// ---- the module of the informers and the recorder -----------------------------------------------
static void on_client_message(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    if (!informers_handle(&self->informers, me, msg, body))
        recorder_handle(&self->recorder, me, msg, body);
}

static void on_client_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    on_client_message(me, msg, failure->body);
}

static void on_client_timer(actor_t *me, uint64_t id) {
    kubelet_t *self = actor_state(me);
    uint64_t tag = module_tag(MODULE_CLIENTS, id);
    if (!informers_timer(&self->informers, me, tag)) recorder_timer(&self->recorder, me, tag);
}

const module_t kubelet_clients_module = {.on_timer = on_client_timer,
                                         .on_other_reply = on_client_message,
                                         .on_failure = on_client_failure,
                                         .on_stream_end = on_client_failure};

// ---- life -------------------------------------------------------------------------------------
// Watches the objects whose `field` is the node's name.
static informer_t *add_informer(actor_t *me, const kind_t *kind, const char *field, size_t row) {
    kubelet_t *self = actor_state(me);
    informer_spec_t spec = {.kind = kind, .tag = kubelet_informer_tag(row)};
    spec.field_selector = arena_printf(&self->arena, "%s=%s", field, actor_name(me));
    return informers_add(&self->informers, &spec);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    static const module_t *const modules[] = {MODULES(MODULE_ROW)};
    kubelet_t *self = actor_state(me);
    modules_init(me, modules, MODULES_END);
    self->stirred = true; // until the pods are known
    self->runtime_lost_ms = actor_now_ms(me) > 0 ? actor_now_ms(me) : 1;
    arena_reserve(&self->arena, 512); // most names are no longer
    self->args = kubelet_args_filled(&self->arena, args, actor_name(me));
    self->runtime_address = str_printf("runtime/%s", actor_name(me));
    self->host_address = self->args.simulated
                             ? self->runtime_address
                             : arena_printf(&self->arena, "host/%s", actor_name(me));
    node_facts(&self->arena, &self->args, actor_name(me), &self->facts);
    // A container's resources are judged by what the node has.
    if (!self->args.memory_bytes) self->args.memory_bytes = self->facts.memory_bytes;
    if (!self->args.cpu_milli) self->args.cpu_milli = self->facts.cpu_milli;
    if (!self->args.simulated) self->args.pids_max = host_pid_capacity(self->args.cgroup_root);
    if (self->args.simulated || !host_has_cgroup_v2() || !host_has_memory_cgroup())
        self->args.kills_single_process = true;
    self->by_uid.borrows_keys = true;
    recorder_init(&self->recorder, "kubelet", actor_name(me), module_tag(MODULE_CLIENTS, 0));
    self->pods = add_informer(me, &pod_kind, "spec.nodeName", MODULE_PODS);
    self->node = add_informer(me, kubelet_node_kind(), "metadata.name", MODULE_NODE);
    informer_subscribe_to_all(self->pods, kubelet_on_pod_changed, me);
    informer_subscribe(self->node, kubelet_on_node_changed, me);
    const actor_def_t *runtime = self->args.simulated ? &runtime_sim_actor : &runtime_cri_actor;
    if (!self->args.has_runtime) {
        err_t err = actor_spawn(me, runtime, actor_name(me), &self->args, why);
        if (err) return err;
    }
    actor_monitor(me, self->runtime_address);
    informers_start(&self->informers, me);
    modules_start(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    modules_stop(me);
    informers_done(&self->informers);
    recorder_done(&self->recorder);
    free((char *)self->runtime.name);
    free((char *)self->runtime.version);
    free((char *)self->runtime.message);
    free(self->runtime_address);
    arena_done(&self->arena);
}

static const handler_t handlers[] = {
    {&api__get__descriptor, kubelet_on_relay, "pod"},
    {&api__list__descriptor, kubelet_on_relay, "pod"},
    {&api__create__descriptor, kubelet_on_relay, "pod"},
    {&api__await_drain__descriptor, kubelet_on_relay, "pod"},
    {&netpol__await_rules__descriptor, kubelet_on_await_rules, "pod"},
    {&netpol__refused__descriptor, modules_on_reply},
    {&devices__wanted__descriptor, kubelet_on_devices_wanted, "pod test"},
    {&api__delete_collection_reply__descriptor, modules_on_reply},
    {&node__pod_report__descriptor, kubelet_on_report, "pod test"},
    {&node__pod_event__descriptor, kubelet_on_pod_event, "pod test"},
    {&node__pod_owns__descriptor, kubelet_on_owns, "pod test"},
    {&node__pod_mounts__descriptor, kubelet_on_pod_mounts, "pod test"},
    {&node__pod_done__descriptor, kubelet_on_done, "pod test"},
    {&node__runtime_state__descriptor, kubelet_on_runtime_state, "runtime test"},
    {&node__container_change__descriptor, kubelet_on_container_change, "runtime test"},
    {&node__network_changed__descriptor, kubelet_on_network_changed, "proxy"},
    {&node__read_image__descriptor, kubelet_on_read_image, "runtime kubelet"},
    {&images__inventory__descriptor, kubelet_on_image_inventory, "kubelet"},
    {&usage__measure__descriptor, kubelet_on_measure, "apiserver test"},
    {&api__pod_logs__descriptor, kubelet_on_logs, "apiserver test"},
    {&api__pod_exec__descriptor, kubelet_on_exec, "apiserver test"},
    {&actor__clear_faults__descriptor, kubelet_on_clear_faults, "system"},
    {&api__exec_input__descriptor, kubelet_on_exec_input, "apiserver test"},
    {&upgrade__upgrade_step__descriptor, kubelet_on_upgrade_step, "apiserver"},
    {&steps__step__descriptor, kubelet_on_step, "apiserver test"},
    {&steps__input__descriptor, kubelet_on_step_input, "apiserver test"},
    {&port__refresh__descriptor, kubelet_on_port_refresh, "port"},
    {&port__idle__descriptor, kubelet_on_port_idle, "port"},
    {&port__authorize__descriptor, kubelet_on_port_authorize, "port"},
    {&port__page__descriptor, kubelet_on_port_page, "port"},
    {&port__listening__descriptor, modules_on_reply, "port"},
    {&api__watch_events__descriptor, modules_on_reply},
    {&api__reply__descriptor, kubelet_count_outcome},
    {&api__recorded__descriptor, modules_on_reply},
    {&api__lease_renewal_reply__descriptor, modules_on_reply, "apiserver"},
    {&api__await_drain_reply__descriptor, modules_on_reply},
    {&api__list_reply__descriptor, modules_on_reply},
    {&node__heard__descriptor, modules_on_reply},
    {&node__image_part__descriptor, modules_on_reply},
    {&node__host_prepare_reply__descriptor, modules_on_reply},
    {&node__host_mount_reply__descriptor, modules_on_reply},
    {&node__host_remove_reply__descriptor, modules_on_reply},
    {&node__host_sweep_reply__descriptor, modules_on_reply},
    {&replicas__facts__descriptor, modules_on_reply},
    {&replicas__names__descriptor, modules_on_reply},
    {&node__host_list_pods_reply__descriptor, modules_on_reply},
    {&node__network_check_reply__descriptor, modules_on_reply},
    {&node__host_check_reply__descriptor, modules_on_reply},
    {&cri__list_pod_sandbox_response__descriptor, modules_on_reply},
    {&cri__list_containers_response__descriptor, modules_on_reply},
    {&cri__reopen_container_log_response__descriptor, modules_on_reply},
    {&cri__run_pod_sandbox_response__descriptor, modules_on_reply},
    {&cri__stop_pod_sandbox_response__descriptor, modules_on_reply},
    {&cri__remove_pod_sandbox_response__descriptor, modules_on_reply},
    {&cri__container_status_response__descriptor, modules_on_reply},
    {&cri__attach_response__descriptor, modules_on_reply},
    {&containerd__get_response__descriptor, modules_on_reply},
    {&containerd__get_container_response__descriptor, modules_on_reply},
    {&containerd__usage_response__descriptor, modules_on_reply},
    {&containerd__start_response__descriptor, modules_on_reply},
    {&containerd__wait_response__descriptor, modules_on_reply},
    {&containerd__delete_response__descriptor, modules_on_reply},
    {&google__empty__descriptor, modules_on_reply},
    {&node__host_count_reply__descriptor, modules_on_reply},
    {&node__host_read_log_reply__descriptor, modules_on_reply},
    {&keys__kubelet_certificate__descriptor, modules_on_reply, "apiserver"},
    {&cri__status_response__descriptor, modules_on_reply},
    {&cri__list_container_stats_response__descriptor, modules_on_reply},
    {&node__host_supply_reply__descriptor, modules_on_reply},
    {&node__host_measure_reply__descriptor, modules_on_reply},
    {&cri__image_fs_info_response__descriptor, modules_on_reply},
    {&cri__list_images_response__descriptor, modules_on_reply},
    {&node__imported_images__descriptor, modules_on_reply},
    {&cri__pull_image_response__descriptor, modules_on_reply},
    {&cri__remove_image_response__descriptor, modules_on_reply},
    {&actor__stream_end__descriptor, modules_on_stream_end},
    {&actor__failure__descriptor, kubelet_count_outcome},
    {&actor__up__descriptor, modules_on_up},
    {&actor__down__descriptor, modules_on_down},
    {&actor__stream_credit__descriptor, modules_on_stream_credit},
    {&actor__stream_gone__descriptor, modules_on_stream_gone},
    {0},
};

const actor_def_t kubelet_actor = {
    .role = "kubelet",
    .state_size = sizeof(kubelet_t),
    .starts_unready = true, // until its node is registered
    .start = start,
    .handlers = handlers,
    .settle = modules_settle,
    .on_timer = modules_on_timer,
    .on_fd = modules_on_fd,
    .prepare_stop = kubelet_prepare_stop,
    .stop = stop,
};
