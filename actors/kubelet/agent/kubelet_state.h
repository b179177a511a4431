// kubelet_state - what kubelet/NODE keeps. Inside of kubelet_actor and its streams only.
#pragma once
#include "actors/kubelet/plan/image_gc.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/plan/node.h"
#include "actors/kubelet/plan/pod_admit.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/client/recorder.h"
#include "troupe/node.pb-c.h"

enum {
    K_TAG_PODS = 1,
    K_TAG_NODE,
    K_TAG_RECORDER, // of informers and recorder
    K_TAG_GET_NODE,
    K_TAG_CREATE_NODE,
    K_TAG_NODE_STATUS,
    K_TAG_LEASE,
    K_TAG_LIST_SANDBOXES,
    K_TAG_LIST_CONTAINERS,
    K_TAG_REOPEN,
    K_TIMER_ALIVE,
    K_TIMER_LEASE,
    K_TIMER_STATUS,
    K_TIMER_RELIST,
    K_TIMER_REGISTER,
    K_TIMER_MANIFESTS,
    K_TAG_MIRROR_DELETE,
    K_TAG_SET_RANGE,
    K_TIMER_SET_RANGE,
    K_TAG_USAGE,
    K_TIMER_USAGE,
    K_TAG_CHECK_DNS,
    K_TAG_CHECK_NETWORK,
    K_TAG_CHECK_HOST,
    K_TIMER_CHECK,
    K_TAG_SUPPLY,
    K_TIMER_SUPPLY,
    K_TAG_POD_USE,
    K_TAG_IMAGES,
    K_TAG_REMOVE_IMAGE,
    K_TIMER_IMAGES,
    K_TAG_VOLUMES,              // the informer of volumes
    K_TAG_VOLUME,               // the folder that is being removed, and the end of its volume
    K_TAG_POD_STATUS = 1 << 16, // these by kubelet_pod_tag
    K_TAG_POD_DELETE,
    K_TAG_POD_RETRY,
    K_TAG_POD_MIRROR,
    K_TAG_POD_WISH,
    K_TAG_POD_LOOK,
    K_TAG_POD_ADMIT,
    K_TAGS_PER_POD = 8,
    K_TAG_RELAY = 1ll << 50,  // + the relay's number
    K_TAG_STREAM = 1ll << 40, // + the stream's number * 16 + step
};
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
    KUBELET_HEARD_TIMEOUT_MS = 5 * 1000, // of what a pod or the runtime is told
    KUBELET_ORPHAN_GRACE_S = 2,
    KUBELET_VOLUME_TIMEOUT_MS = 60 * 1000,
    // A runtime that starts again within this time was never away: a node that blinks loses pods.
    KUBELET_RUNTIME_GRACE_MS = 5 * 1000,
};

// Whether the node takes a new pod. Before it refuses one, it reads its Node object: labels and
// taints of the cache may be older than the pod.
typedef enum { POD_NEW, POD_WAITS_FOR_NODE, POD_HAS_NODE, POD_TAKEN, POD_REFUSED } admission_t;

// A pod that this node runs, or still has to get rid of.
typedef struct {
    uint64_t number;
    char *uid, *address; // "pod/…"
    pod_args_t args;
    const record_t *record; // as the API has it; NULL: an orphan, or deleted
    // Of an orphan: made up from its labels; of a static pod: its manifest; deleted: its last
    // state.
    const record_t *own;
    blob_t *status; // to be written; NULL: nothing new
    blob_t *sent;   // being written; becomes `status` again when that fails
    bool writing, deleting, dirty, gone, done, spawned, up_seen;
    bool doubted;   // the API's record has changed: does it still say what we said?
    bool is_static; // of a file; `record` is its mirror then
    bool seen, mirroring, mirror_dirty;
    admission_t admission;
    pod_use_t use;             // POD_TAKEN
    const record_t *granted;   // the pod with the sizes that the node grants; NULL: not decided yet
    const char *resize_reason; // why it does not grant those of the spec; NULL: it does
    char *resize_message;
    int64_t resize_generation; // of the pod, when that was decided last
    char *eviction;            // why it is evicted; NULL: it is not
} entry_t;

typedef struct {
    uint64_t number; // of its entry
    int64_t usage;
} kubelet_candidate_t;

typedef struct {
    pressure_t state;
    pressure_signal_t signal;            // for which pods are being measured
    VEC(kubelet_candidate_t) candidates; // those pods
    uint64_t victim;                     // the entry that was evicted last; 0: it is removed
    int64_t next_eviction_ms, folders_due_ms;
    bool is_asking, is_relieving, container_has_ended, disk_has_logs;
} kubelet_pressure_t;

typedef struct {
    image_gc_t gc;
    blob_t *list;      // ListImagesResponse, while containers are listed
    blob_t *status;    // NodeStatus with only its images; NULL: not listed yet
    int64_t paused_ms; // when no image could be deleted; 0: one could
    bool is_busy, is_list_due, is_collecting;
} kubelet_images_t;

typedef struct stream stream_t;

typedef struct {
    arena_t arena; // of args
    kubelet_args_t args;
    node_facts_t facts;
    Node__RuntimeState runtime; // strings owned below
    char *runtime_name, *runtime_version, *runtime_message, *runtime_address;
    const char *host_address; // on a simulated node that of the runtime
    informers_t informers;
    informer_t *pods, *node;
    recorder_t recorder;
    map_t by_uid;     // its uid -> entry_t, owned
    imap_t by_number; // the same
    map_t owners;     // container or sandbox id -> entry_t
    uint64_t entry_next;
    bool runtime_seen;
    int64_t runtime_lost_ms; // monotonic; since when it is not ready (our birth, too); 0: it is
    size_t resizes_waiting;  // pods with a resize_reason
    bool room_changed;       // another pod, or the node, is not as it was: ask for them again
    int64_t refused_ms;      // when a new pod was refused last; 0: never
    bool known;              // the runtime's sandboxes have been listed once
    size_t listing;
    bool listing_failed;
    bool stirred;     // some pod's entry wants a look in settle; most rounds are signs of life
    map_t on_runtime; // uids that the runtime has something of; value: not NULL
    VEC(record_t *) orphans; // pods made of sandboxes' labels, until the pods are synced
    int64_t register_delay_ms;
    int64_t contradicted_ms; // when it last took back that the node is gone; 0: never
    uint64_t alive_turn;     // which API server is told next
    int64_t reported_ms;     // last report that the node is alive; 0: none
    // Longest time between two reports: in the period at hand, and in the one before.
    int64_t gap_ms, last_gap_ms, gap_since_ms;
    bool registered, node_dirty, node_writing, was_ready, lease_writing, told_starting;
    char *range;      // as told to the runtime
    char *pods_range; // of the bridge and the pods on it; NULL: not known, or there is none
    const record_t *lease_seen;
    blob_t *lease; // as last read; NULL: to be created
    imap_t relays; // number -> caller_t: pods that wait for the API server
    uint64_t relay_next;
    VEC(stream_t *) streams;
    uint64_t stream_next;
    struct usage *usage; // NULL: not asked for yet
    int manifests_fd;    // inotify on the folder of static pods; -1: none
    informer_t *volumes; // NULL: no pod has used a claim yet
    char *removing;      // the volume whose folder is being removed; NULL: none
    bool volumes_dirty;
    blob_t *check;       // HostCheckReply: the last check of the machine; NULL: none yet
    char *checked_range; // the node's pod range that it covers
    bool is_checking, is_check_due;
    bool is_check_paused;  // after a failure, until K_TIMER_CHECK
    bool told_network_ready; // to the pods
    bool has_new_findings; // their events are due
    bool is_range_refused; // checked_range overlaps a network of the machine
    kubelet_pressure_t pressure;
    kubelet_images_t images;
} kubelet_t;

// `what`: K_TAG_POD_…
static inline uint64_t kubelet_pod_tag(const entry_t *e, uint64_t what) {
    return what + e->number * K_TAGS_PER_POD;
}
entry_t *kubelet_entry(actor_t *me, const char *uid, const char *ns, const char *name);

// ---- the node and its lease (kubelet_node.c) ---------------------------------------------------
const kind_t *kubelet_node_kind(void);
void kubelet_register_node(actor_t *me); // asks whether it exists, makes it if not
void kubelet_write_node(actor_t *me);    // if it is dirty
void kubelet_tell_range(actor_t *me);    // of its pods, to the runtime
// Returns the node's pod range; until the API has named one, that of the last start; else "".
const char *kubelet_wanted_range(actor_t *me);
void kubelet_forget_range(actor_t *me);  // as told: it will be told again
void kubelet_range_is_set(actor_t *me);  // the runtime has written it
void kubelet_on_node_changed(void *arg, const record_t *was, const record_t *is);
void kubelet_write_lease(actor_t *me); // and again after its interval
void kubelet_node_answered(actor_t *me, uint64_t tag, const Api__Reply *reply);
void kubelet_node_failed(actor_t *me, uint64_t tag, const api_failure_t *failure);

// ---- checks of the machine (kubelet_check.c) ---------------------------------------------------
void kubelet_check_sync(actor_t *me); // begins a check that is due; writes events
void kubelet_on_network_checked(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_host_checked(actor_t *me, const message_t *msg, const void *body);
bool kubelet_check_failed(actor_t *me, uint64_t tag);         // true: it was about a check
const Node__HostCheckReply *kubelet_last_check(actor_t *me); // NULL: none
bool kubelet_may_use_range(actor_t *me, const char *range);
bool kubelet_is_network_ready(const kubelet_t *self); // pods off the host network may start

// ---- pressure (kubelet_pressure.c) -------------------------------------------------------------
void kubelet_pressure_measure(actor_t *me); // and again at K_TIMER_SUPPLY
void kubelet_pressure_on_supply(actor_t *me, const message_t *msg, const void *body);
void kubelet_pressure_on_cgroups(actor_t *me, const Node__HostCountReply *reply);
void kubelet_pressure_on_layers(actor_t *me, const Cri__ListContainerStatsResponse *reply);
void kubelet_pressure_on_folders(actor_t *me, const message_t *msg, const void *body);
bool kubelet_pressure_failed(actor_t *me, uint64_t tag); // true: it was about pressure

// ---- images (kubelet_images.c) -----------------------------------------------------------------
void kubelet_images_changed(actor_t *me); // lists them soon, at K_TIMER_IMAGES
void kubelet_images_list(actor_t *me);
void kubelet_images_collect(actor_t *me); // after each measurement of the disk
void kubelet_images_on_list(actor_t *me, const message_t *msg, const void *body);
void kubelet_images_on_containers(actor_t *me, const Cri__ListContainersResponse *containers);
void kubelet_images_on_removed(actor_t *me, const message_t *msg, const void *body);
bool kubelet_images_failed(actor_t *me, uint64_t tag, const char *why); // true: it was about them
void kubelet_images_end(actor_t *me);

// ---- static pods (kubelet_static.c) ------------------------------------------------------------
#define KUBELET_MIRROR "kubernetes.io/config.mirror" // annotation of a mirror: the static pod's uid
void kubelet_static_start(actor_t *me);
void kubelet_static_read(actor_t *me);
void kubelet_static_fd(actor_t *me);
void kubelet_static_end(actor_t *me);
bool kubelet_is_mirror(const record_t *record);
void kubelet_mirror_changed(actor_t *me, const record_t *was, const record_t *is);
void kubelet_mirrors_sync(actor_t *me);

// ---- new pods (kubelet_admit.c) ----------------------------------------------------------------
// False: the pod waits for an answer, or it is refused: then `status` says why.
bool kubelet_takes(actor_t *me, entry_t *e);
void kubelet_admit_answered(actor_t *me, entry_t *e, const Api__Reply *reply);
void kubelet_admit_failed(actor_t *me, entry_t *e, err_t err);

// The pods that run here beside this one.
size_t kubelet_others(const kubelet_t *self, const entry_t *e, pod_on_node_t *ret);

// ---- other sizes for running pods (kubelet_resize.c) -------------------------------------------
void kubelet_resize(actor_t *me, entry_t *e); // decides what its actor gets: `granted`
void kubelet_resizes_again(actor_t *me);      // those that were refused
void kubelet_resize_done(kubelet_t *self, entry_t *e);

// ---- folders of deleted volumes (kubelet_volumes.c) --------------------------------------------
void kubelet_volumes_start(actor_t *me);
void kubelet_volumes_of_pod(actor_t *me, const Core__Pod *pod);
void kubelet_volumes_sync(actor_t *me);
void kubelet_on_folder_removed(actor_t *me, const message_t *msg, const void *body);
// True: it was about a volume. failure NULL: it worked.
bool kubelet_volume_answered(actor_t *me, uint64_t tag, const api_failure_t *failure);
bool kubelet_volume_timer(actor_t *me, uint64_t tag);

// ---- questions of pods to the API (kubelet_relay.c) --------------------------------------------
void kubelet_on_get(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_create(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_list(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_await_drain(actor_t *me, const message_t *msg, const void *body);
bool kubelet_relay_answer(actor_t *me, const message_t *msg,
                          const ProtobufCMessageDescriptor *type);
bool kubelet_relay_failure(actor_t *me, const message_t *msg, err_t err, const char *why);
void kubelet_relays_end(actor_t *me);

// ---- what containers use (kubelet_usage.c) -----------------------------------------------------
void kubelet_on_measure(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_stats(actor_t *me, const message_t *msg, const void *body);
void kubelet_usage_again(actor_t *me);
void kubelet_usage_failed(actor_t *me, err_t err, const char *why);
void kubelet_usage_end(actor_t *me);

// ---- streams: logs and exec (kubelet_streams.c) ------------------------------------------------
void kubelet_on_logs(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_exec(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_exec_input(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_stream_credit(actor_t *me, const message_t *msg, const void *body);
void kubelet_on_stream_gone(actor_t *me, const message_t *msg, const void *body);
bool kubelet_stream_answer(actor_t *me, const message_t *msg,
                           const void *body); // true: it was a stream's
bool kubelet_stream_failure(actor_t *me, const message_t *msg, err_t err, const char *why);
bool kubelet_stream_timer(actor_t *me, uint64_t tag);
void kubelet_stream_fd(actor_t *me, int fd, uint32_t events);
void kubelet_stream_container_ended(actor_t *me, const Node__ContainerChange *deleted);
void kubelet_streams_end(actor_t *me);
