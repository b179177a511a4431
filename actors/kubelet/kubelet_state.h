// kubelet_state - the modules of kubelet/NODE, and the state that they share. Private.
#pragma once
#include "actors/kubelet/images/image_gc.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/node.h"
#include "actors/kubelet/plugins/plugin_client.h"
#include "actors/kubelet/plugins/plugin_registry.h"
#include "actors/kubelet/pod/plan/pod_admit.h"
#include "cri/cri.pb-c.h"
#include "runtime/actor/module.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/client/recorder.h"
#include "troupe/node.pb-c.h"

// Callbacks run in this order (runtime/actor/module.h). A module that marks entries as dirty in its
// settle comes before PODS, so that they are handled in the same round.
#define MODULES(ROW)                        \
    ROW(STREAMS, kubelet_streams_module)    \
    ROW(STEPS, kubelet_steps_module)        \
    ROW(PORT, kubelet_port_module)          \
    ROW(PORT_KEY, kubelet_port_key_module)  \
    ROW(ACCESS, kubelet_access_module)      \
    ROW(PAGES, kubelet_pages_module)        \
    ROW(METRICS, kubelet_metrics_module)    \
    ROW(LINKS, kubelet_log_links_module)    \
    ROW(RELAY, kubelet_relay_module)        \
    ROW(CLIENTS, kubelet_clients_module)    \
    ROW(NETWORK, kubelet_network_module)    \
    ROW(CHECK, kubelet_check_module)        \
    ROW(RUNTIME, kubelet_runtime_module)    \
    ROW(TEST, kubelet_sandbox_check_module) \
    ROW(CLUSTER, kubelet_cluster_module)    \
    ROW(NODE, kubelet_node_module)          \
    ROW(STATUSES, kubelet_statuses_module)  \
    ROW(STATIC, kubelet_static_module)      \
    ROW(PLUGINS, kubelet_plugins_module)    \
    ROW(VOLUMES, kubelet_volumes_module)    \
    ROW(GROWTH, kubelet_growth_module)      \
    ROW(SHUTDOWN, kubelet_shutdown_module)  \
    ROW(REPLICAS, kubelet_replicas_module)  \
    ROW(ADMIT, kubelet_admit_module)        \
    ROW(PODS, kubelet_pods_module)          \
    ROW(DEVICES, kubelet_devices_module)    \
    ROW(CSI, kubelet_csi_module)            \
    ROW(MOUNTS, kubelet_mounts_module)      \
    ROW(WEIGHTS, kubelet_weights_module)    \
    ROW(LOGS, kubelet_logs_module)          \
    ROW(PRESSURE, kubelet_pressure_module)  \
    ROW(IMAGES, kubelet_images_module)      \
    ROW(SYNC, kubelet_image_sync_module)    \
    ROW(FAULTS, kubelet_pod_faults_module)  \
    ROW(USAGE, kubelet_usage_module)

enum { MODULE_NONE, MODULES(MODULE_ID) MODULES_END };
MODULES(MODULE_DECLARE)

enum {
    KUBELET_PODS_MAX = 1024,
    KUBELET_RETRY_MS = 500,
    KUBELET_PROGRESS_MS = 500, // how long a pod that is on its way is not told of
    KUBELET_REGISTER_MS = 50,  // doubling to KUBELET_RETRY_MS
    KUBELET_LOG_MAX_BYTES = 10 << 20,
    KUBELET_LOG_FILES = 5,
    KUBELET_RELIST_MS = 120 * 1000,
    KUBELET_GAP_PERIOD_MS = 10 * 1000,
    KUBELET_SECOND_LOOK_MS = 1000, // after the first look at a runtime
    KUBELET_LOOK_TIMEOUT_MS = 10 * 1000,
    KUBELET_HEARD_TIMEOUT_MS = 5 * 1000, // for a pod or the runtime to confirm a message
    KUBELET_ORPHAN_GRACE_S = 2,
    KUBELET_VOLUME_TIMEOUT_MS = 60 * 1000,
    // A runtime that starts again within this time was never away: a node that blinks loses pods.
    KUBELET_RUNTIME_GRACE_MS = 5 * 1000,
};

// Whether the node takes a new pod. Before it refuses one, it reads its Node object: labels and
// taints of the cache may be older than the pod.
typedef enum {
    POD_NEW,
    POD_WAITS_FOR_NODE,
    POD_HAS_NODE,
    POD_WAITS_FOR_TURN,
    POD_TAKEN,
    POD_REFUSED
} admission_t;

// A pod that this node runs, or still has to get rid of.
typedef struct {
    uint64_t number;
    char *uid, *address; // "pod/…"
    pod_args_t args;
    const record_t *record; // as the API has it; NULL: an orphan, or deleted
    // An orphan's pod, made from its labels; a static pod's manifest; a deleted pod's last state.
    const record_t *own;
    record_t *written; // the reply to the last write of the status; NULL: none yet
    blob_t *status;    // to be written; NULL: nothing new
    blob_t *sent;      // being written; becomes `status` again when that fails
    bool writing, deleting, dirty, gone, done, spawned, up_seen;
    bool doubted;   // the API's record has changed: does it still say what we said?
    bool is_static; // defined by a file; `record` is its mirror then
    bool mirroring, mirror_dirty;
    bool was_forced;         // a deletion has removed it from the API while it was terminating
    bool was_set_aside;      // so it may have containers, although it has no actor
    bool may_wait_for_claim; // it has not started, and an earlier pod uses one of its claims
    bool waits_for_vanished; // nothing of it runs yet, and kubelet_waits_for_vanished was true
    int64_t gone_since_ms;   // when it was found as an orphan; else 0
    admission_t admission;
    pod_use_t use;             // POD_TAKEN
    const record_t *granted;   // the pod with the sizes that the node grants; NULL: not decided yet
    const char *resize_reason; // why it does not grant those of the spec; NULL: it does
    char *resize_message;
    int64_t resize_generation; // the pod's generation at the last decision
    char *eviction;            // why it is evicted; NULL: it is not
    int64_t eviction_grace_s;  // for a soft threshold; else 0
} entry_t;

typedef struct stream stream_t;

typedef struct {
    modules_t modules;
    arena_t arena; // holds the strings of args and facts
    kubelet_args_t args;
    node_facts_t facts;
    Node__RuntimeState runtime; // owns its strings
    char *runtime_address;
    const char *host_address; // on a simulated node that of the runtime
    informers_t informers;
    informer_t *pods, *node;
    recorder_t recorder;
    map_t by_uid;     // its uid -> entry_t, owned
    imap_t by_number; // the same
    imap_t taken;     // those of them with POD_TAKEN; thousands may wait for their refusal
    map_t owners;     // container or sandbox id -> entry_t
    uint64_t entry_next;
    int64_t runtime_lost_ms; // monotonic; since when it is not ready (our birth, too); 0: it is
    size_t resizes_waiting;  // pods with a resize_reason
    bool room_changed;       // another pod, or the node, is not as it was: ask for them again
    bool was_listing;        // the informer of pods, in the last round
    bool pods_changed;       // a pod has come, changed or gone since kubelet_weights.c ran
    bool known;              // the runtime's sandboxes have been listed once
    bool stirred; // some pod's entry wants a look in settle; most rounds are signs of life
    bool registered, node_dirty;
    bool is_shutting_down;
    bool volumes_changed;     // a volume or a pod with a claim, since kubelet_growth.c ran
    bool told_network_ready;  // as last sent to the pods
    uint64_t token_key;       // hash of the Node's annotation ROTATION_TOKEN_KEY; 0: it has none
    bool container_has_ended; // since the machine was last measured
    map_t on_runtime;         // uids that the runtime has something of; value: not NULL
    VEC(record_t *) orphans;  // pods made of sandboxes' labels, until the API and files are read
    blob_t *check;            // HostCheckReply: the last check of the machine; NULL: none yet
    pressure_t pressure;
    blob_t *image_status; // NodeStatus with only its images; NULL: not listed yet
} kubelet_t;

// Returns the tag for the informer of a module. kubelet_actor.c passes its messages and timers on.
static inline uint64_t kubelet_informer_tag(size_t row) { return module_tag(MODULE_CLIENTS, row); }

static inline void kubelet_ask_runtime(actor_t *me, const ProtobufCMessage *request, uint64_t tag) {
    const kubelet_t *self = actor_state(me);
    actor_ask(me, self->runtime_address, request, KUBELET_LOOK_TIMEOUT_MS, tag);
}

static inline void kubelet_confirm(actor_t *me, const message_t *msg) {
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

// ---- pods and their actors (kubelet_pods.c) -----------------------------------------------------
enum { POD_TAG_RETRY, POD_TAG_WISH, POD_TAG_LOOK, POD_TAGS };
static inline uint64_t kubelet_pod_tag(const entry_t *e, uint64_t what) {
    return module_tag(MODULE_PODS, e->number * POD_TAGS + what);
}
// Iterates over the entries; `*at` begins as 0. Returns NULL at the end.
static inline entry_t *kubelet_next_entry(const kubelet_t *self, size_t *at) {
    uint64_t number;
    void *value;
    return imap_next(&self->by_number, at, &number, &value) ? value : NULL;
}
entry_t *kubelet_entry(actor_t *me, const char *uid, const char *ns, const char *name);
void kubelet_entry_drop(actor_t *me, entry_t *e);
// Returns true if neither the API, nor a file, nor the runtime has this pod.
bool kubelet_is_forgotten(actor_t *me, const char *uid);
// Returns a pod with only this metadata, which is enough to find and remove its leftovers.
// `grace` is the sandbox's ANNOTATION_DATA_GRACE, or NULL.
record_t *kubelet_bare_pod(arena_t *arena, const char *ns, const char *name, const char *uid,
                           const char *grace);
void kubelet_on_pod_changed(void *arg, const record_t *was, const record_t *is);
void kubelet_send_wish(actor_t *me, entry_t *e, bool with_pod);
void kubelet_send_look(actor_t *me, const entry_t *e);
void kubelet_on_owns(actor_t *me, const message_t *msg, const void *body);

// ---- pods that have left the API without ending (kubelet_vanished.c) ----------------------------
int64_t kubelet_vanished_grace_s(const entry_t *e);
// Returns true if such a pod may still write to a claim of this one.
bool kubelet_waits_for_vanished(actor_t *me, const entry_t *e);

// ---- statuses and events of pods (kubelet_statuses.c) -------------------------------------------
void kubelet_write_status(actor_t *me, entry_t *e); // if one waits, and no write is in progress
void kubelet_delete_pod(actor_t *me,
                        entry_t *e); // if it is being deleted and its status is written
void kubelet_on_report(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_pod_event(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_done(actor_t *me, const message_t *msg, const void *body);

// ---- the container runtime (kubelet_runtime.c) --------------------------------------------------
void kubelet_on_runtime_state(actor_t *me, const message_t *msg, const void *body);
// Says which sandboxes the last list had. It has fewer than all if they do not fit into a message.
typedef enum { SANDBOX_LIST_ALL, SANDBOX_LIST_READY, SANDBOX_LIST_NONE } sandbox_list_t;
sandbox_list_t kubelet_sandbox_list(actor_t *me);
void kubelet_list_ready_sandboxes(actor_t *me, uint64_t tag);
const Cri__StatusResponse *kubelet_runtime_features(actor_t *me); // NULL: not known yet
void kubelet_on_container_change(actor_t *me, const message_t *msg, const void *body);

// ---- logs (kubelet_logs.c, kubelet_log_links.c) -------------------------------------------------
void kubelet_rotate_logs(actor_t *me, const Cri__ListContainersResponse *list);
void kubelet_link_logs(actor_t *me, const Cri__ListContainersResponse *list);
// Returns whether a container that ran at the last list lacks its log, or the link to it.
bool kubelet_has_lost_log(actor_t *me);
void kubelet_link_logs_soon(actor_t *me); // a container may be new

// ---- pages and metrics (actors/kubelet/server) ---------------------------------------------------
int32_t kubelet_port(actor_t *me);                    // as node_state_t has it
Node__HostFinding *kubelet_port_finding(actor_t *me); // NULL: the port is open, or not wanted
void kubelet_port_on_settings(void *arg, const record_t *was, const record_t *is);
void kubelet_on_port_refresh(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_port_idle(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_port_authorize(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_port_page(actor_t *me, const message_t *msg, const void *body);
void kubelet_count_outcome(actor_t *me, const message_t *msg, const void *body); // and pass it on

// ---- the cluster that the node belongs to (kubelet_cluster.c) -----------------------------------
// Returns false while the API may be that of another cluster; kubelet_register_now follows later.
bool kubelet_allow_registration(actor_t *me);

// ---- the node and its lease (kubelet_node.c) ----------------------------------------------------
const kind_t *kubelet_node_kind(void);
void kubelet_register_now(actor_t *me);
void kubelet_write_node_in(actor_t *me, int64_t delay_ms);
// Returns the node's pod range; until the API has named one, that of the last start; else "".
// With dual stack there are two ranges, separated by a comma.
const char *kubelet_wanted_range(actor_t *me);
void kubelet_forget_range(actor_t *me); // as told: it will be told again
// Announces a restart in the node's status. Returns true when that is stored, or is of no use.
bool kubelet_prepare_stop(actor_t *me);
void kubelet_on_node_changed(void *arg, const record_t *was, const record_t *is);

// ---- checks of the machine (kubelet_check.c) ----------------------------------------------------
const Node__HostCheckReply *kubelet_last_check(actor_t *me); // NULL: none
bool kubelet_may_use_range(actor_t *me, const char *range);
bool kubelet_is_network_ready(actor_t *me); // pods off the host network may start
void kubelet_check_again(actor_t *me);      // without waiting for the period
void kubelet_compare_clock(actor_t *me, int64_t master_wall_ms);
void kubelet_on_network_changed(actor_t *me, const message_t *msg, const void *body);

// ---- the test sandbox (kubelet_sandbox_check.c) -------------------------------------------------
const char *kubelet_sandbox_test_pending(actor_t *me);   // why it has not passed; NULL: it has
Node__HostFinding *kubelet_list_finding(actor_t *me);    // NULL: the runtime's lists can be read
Node__HostFinding *kubelet_sandbox_finding(actor_t *me); // NULL: no failure has lasted
void kubelet_sandbox_check_reset(actor_t *me);           // the runtime is down: results are void
// Repeats a test that has passed. Without `at_once`, such tests are a minute apart.
void kubelet_sandbox_check_again(actor_t *me, bool at_once);

// ---- the kind of pod network (kubelet_network.c) ------------------------------------------------
const informer_t *kubelet_network_settings(actor_t *me); // NULL on a simulated node
bool kubelet_has_or_wants_plugin(actor_t *me);
bool kubelet_has_plugin(actor_t *me);         // a CNI plugin of the user connects the pods
bool kubelet_uses_own_network(actor_t *me);   // Troupe's configuration may be written
bool kubelet_network_holds_pods(actor_t *me); // no sandbox may be created now
void kubelet_set_tunnel_offer(actor_t *me, const char *offer); // "": none
// Returns the address for traffic between nodes that WireGuard must carry; "": not known yet.
const char *kubelet_private_address(actor_t *me, bool *ret_is_tunnelled);
const char *kubelet_ipv6(actor_t *me); // the node's second address; "": none
void kubelet_find_ipv6(actor_t *me);   // reads the machine, if the node has an IPv6 pod range

// ---- pressure and images (kubelet_pressure.c, kubelet_images.c) ---------------------------------
void kubelet_pressure_measure(actor_t *me);             // now, and again after a period
void kubelet_images_changed(actor_t *me);               // lists them soon
void kubelet_images_collect(actor_t *me);               // after each measurement of the disk
Node__HostFinding *kubelet_images_finding(actor_t *me); // NULL: the images can be listed
bool kubelet_images_are_busy(actor_t *me); // they are being listed, or one is being deleted

// ---- the images of all masters (kubelet_image_sync.c) -------------------------------------------
void kubelet_on_image_inventory(actor_t *me, const message_t *msg, const void *body);
Node__HostFinding *kubelet_image_copy_finding(actor_t *me); // NULL: no copy fails
Node__HostFinding *kubelet_lone_image_finding(actor_t *me); // NULL: other masters have its images

// ---- static pods (kubelet_static.c) -------------------------------------------------------------
#define KUBELET_MIRROR "kubernetes.io/config.mirror" // annotation of a mirror: the static pod's uid
// Returns true if a pod without an entry may be the static pod of a file that cannot be read.
bool kubelet_static_holds(actor_t *me, const char *uid, const char *ns, const char *name);
void kubelet_static_note_containers(actor_t *me, const Cri__ListContainersResponse *list);
// Returns true if such a pod may be running. No pod actor notices the exit of its containers.
bool kubelet_static_holds_running(actor_t *me);
Node__HostFinding *kubelet_static_finding(actor_t *me); // NULL: the folder was read in full
Node__HostFinding *kubelet_mirror_finding(actor_t *me); // NULL: the API refuses no static pod
bool kubelet_is_mirror(const record_t *record);
void kubelet_mirror_changed(actor_t *me, const record_t *was, const record_t *is);

// ---- new pods (kubelet_admit.c) -----------------------------------------------------------------
// False: the pod waits for an answer, or it is refused: then `status` says why.
bool kubelet_takes(actor_t *me, entry_t *e);
const Core__Pod *kubelet_running_pod(const entry_t *e); // NULL: it is not taken, or has ended
// The pods that run here beside this one.
size_t kubelet_others(const kubelet_t *self, const entry_t *e, pod_on_node_t *ret);

// ---- other sizes for running pods (kubelet_resize.c) --------------------------------------------
void kubelet_resize(actor_t *me, entry_t *e); // decides what its actor gets: `granted`
void kubelet_resizes_again(actor_t *me);      // those that were refused
void kubelet_resize_done(kubelet_t *self, entry_t *e);

// ---- node plugins (kubelet_plugins.c) -----------------------------------------------------------
plugin_clients_t *kubelet_plugin_clients(actor_t *me);        // for any module's gRPC clients
const char *kubelet_root_path(actor_t *me, const char *name); // "ROOT/name", for the round

// ---- devices (actors/kubelet/devices) -----------------------------------------------------------
void kubelet_on_devices_wanted(actor_t *me, const message_t *msg, const void *body);
// Adds the health of the pod's devices. Returns false if the status must not be written yet.
bool kubelet_devices_pass_status(actor_t *me, const entry_t *e, Core__PodStatus *status);
void kubelet_devices_offer(actor_t *me, Core__NodeStatus *status); // adds those of device plugins
bool kubelet_offers_all(actor_t *me, const Core__NodeStatus *status); // node_offers_all with these

// ---- persistent volumes (kubelet_volumes.c) -----------------------------------------------------
void kubelet_volumes_of_pod(actor_t *me, const Core__Pod *pod);
const char *kubelet_claims_in_use(actor_t *me, const entry_t *e); // for its PodWish
informer_t *kubelet_volumes(actor_t *me);                  // NULL: no pod has used a claim yet
Node__HostFinding *kubelet_unclaimed_finding(actor_t *me); // NULL: each folder has its claim
Node__HostFinding *kubelet_damage_finding(actor_t *me);    // NULL: no sized volume has an error
Node__HostFinding *kubelet_sweep_finding(actor_t *me);
// Deletes data in the trash until `amount` of a disk signal is available. Returns false if the
// trash cannot help, so that pods must be evicted.
bool kubelet_trash_gives_room(actor_t *me, pressure_signal_t signal, int64_t amount);

// ---- replicated volumes (kubelet_replicas.c) ----------------------------------------------------
bool kubelet_has_replica_devices(actor_t *me);
void kubelet_read_replicas_again(actor_t *me); // a command or a sweep may have moved their files
void kubelet_offer_replicas(actor_t *me, const char *offer); // the value of LABEL_DRBD

// ---- volumes of drivers (actors/kubelet/drivers) -------------------------------------------------
extern const plugin_type_t csi_plugin_type;
void kubelet_on_pod_mounts(actor_t *me, const message_t *msg, const void *body);
bool kubelet_has_mounts(actor_t *me, const char *uid); // one of the pod's may still be mounted
// Returns whether the shutdown should wait for volumes of the pods that it has stopped so far.
bool kubelet_is_unmounting(actor_t *me);
void kubelet_add_volumes_in_use(actor_t *me, Core__NodeStatus *status);
void kubelet_storage_on_node_changed(actor_t *me, const record_t *was, const record_t *is);
typedef struct {
    int64_t total, used, available;
} kubelet_amounts_t;
typedef struct {
    kubelet_amounts_t bytes, inodes;
} kubelet_mount_usage_t;
// Returns the last figures of a pod's PersistentVolume, and has it measured again. False: none.
bool kubelet_mount_usage(actor_t *me, const char *uid, const char *volume_name,
                         kubelet_mount_usage_t *ret_usage);

// ---- shutdown (kubelet_shutdown.c) --------------------------------------------------------------
// Returns the seconds in which the pod's containers must end; 0: they go on.
int64_t kubelet_shutdown_seconds(actor_t *me, const entry_t *e);
bool kubelet_is_in_last_stage(actor_t *me); // a shutdown has ended the ordinary pods

// ---- requests (kubelet_relay.c, kubelet_usage.c, kubelet_streams.c) -----------------------------
void kubelet_on_relay(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_await_rules(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_read_image(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_measure(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_logs(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_exec(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_upgrade_step(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_step(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_step_input(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_exec_input(actor_t *me, const message_t *msg, const void *body);
void kubelet_end_pod_faults(actor_t *me);
void kubelet_on_clear_faults(actor_t *me, const message_t *msg, const void *body);
void kubelet_stream_container_ended(actor_t *me, const Node__ContainerChange *deleted);
