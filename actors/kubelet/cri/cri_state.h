// cri_state - declares the state of the actor runtime/NODE on a real machine, for its own files.
//
// runtime_cri.c   the actor: messages, timers and descriptors
// cri_calls.c     CRI's messages go on to containerd as they are, and its answers back
// cri_events.c    events of tasks become ContainerChange for the kubelet
// cri_health.c    whether containerd and the pods' network are ready
// cri_daemon.c    containerd's process
// cri_shims.c     which pods share a shim
// cri_starts.c    starts of containers, across restarts
// cri_probes.c    probes by HTTP, TCP and gRPC
#pragma once
#include "actors/kubelet/cri/call_queue.h"
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/containerd_repair.h"
#include "actors/kubelet/cri/layer_sync.h"
#include "actors/kubelet/cri/outputs.h"
#include "actors/kubelet/cri/shim_groups.h"
#include "actors/kubelet/cri/shims.h"
#include "actors/kubelet/cri/unloaded.h"
#include "actors/kubelet/images/image_gate.h"
#include "actors/kubelet/images/master_images.h"
#include "actors/kubelet/images/pull_source.h"
#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/images/unpacker.h"
#include "actors/kubelet/network/address_leases.h"
#include "actors/kubelet/stats/operations.h"
#include "runtime/base/map.h"
#include "runtime/net/grpc.h"

#define LOST_FILES "files of containerd were deleted"

enum {
    STATUS_SOON_MS = 100, // while it is not ready
    START_DELAY_FIRST_MS = 100,
    CALL_TIMEOUT_MS = 10 * 1000,
    CRI_ROUTES = 34, // kinds of calls that are passed on
};
enum {
    TAG_GRPC = 1,
    TAG_REGISTRY,
    TAG_START,
    TAG_STATUS,
    TAG_EVENTS,
    TAG_TELL,
    TAG_UNPACK,
    TAG_SHIMS,
    TAG_SYNC,
    TAG_SYNC_CHILD,
    TAG_REPAIR,
    TAG_EXPIRY,
    TAG_GATE,
    TAG_STARTS,
    TAG_RELOAD,
    TAG_PROBE = 1 << 16,
    TAG_CALL = 1ll << 40 // + the call's number
};
typedef enum { CALL_LIGHT, CALL_HEAVY, CALL_PULL, CALL_STOP, CALL_CLASSES } call_class_t;

typedef struct {
    grpc_t *grpc;
    int fd; // its connection; -1: none
    bool is_used, is_kept;
    map_t unrecorded; // see unrecorded_runs.h
} cri_starts_t;

typedef struct {
    const kubelet_args_t *args;
    char *kubelet; // the address for events
    containerd_probe_t machine;
    pid_t pid; // containerd's; 0: none, or not ours to look after
    int pidfd; // -1: none
    int64_t start_delay_ms, status_delay_ms, reload_delay_ms;
    bool is_restarting; // it has got SIGTERM
    bool needs_restart; // when no call is in progress
    int timeouts;       // calls for its state, in a row
    grpc_t *grpc;
    cri_starts_t starts;
    unloaded_t unloaded;
    registry_t *registry;
    master_images_t master_images;
    pull_sources_t sources;
    image_gate_t gate;
    bool has_sandbox_image; // a sandbox has started on this containerd, so the next pulls nothing
    unpacker_t unpacker;
    shim_sweep_t shims;
    shim_groups_t shim_groups;
    address_leases_t leases;
    uint64_t swept_at_call; // `call_next` at the last sweep of the leases
    layer_sync_t layers;
    containerd_repair_t repair;
    int64_t started_ms; // when containerd was started or adopted
    bool has_refused;   // this containerd has refused a request that a sound one answers
    call_queue_t queue[CALL_CLASSES];
    shares_t call_shares, probe_shares; // by namespace
    imap_t calls;                       // cri_call_t by number: under way
    uint64_t call_next;
    VEC(struct cri_call *) held; // those of `calls` that wait for the search of `unloaded`
    imap_t probes;               // probing_t by fd
    uint64_t probe_next;
    outputs_t outputs;
    char *state_dir;          // containerd's
    imap_t deleted;           // deleted_copy_t by address
    Node__RuntimeState state; // as last told; strings owned
    char *name, *version, *message, *range;
    uint64_t session;
    operation_counts_t operations[CRI_ROUTES];
} runtime_t;

// Sends a message to the kubelet. If it is not confirmed, the kubelet gets a new session.
void cri_report(actor_t *me, const ProtobufCMessage *body);
// Reports the runtime's state if it has changed. The reason of a repair replaces `message`.
void cri_report_state(actor_t *me, bool ready, bool network_ready, const char *message);
// Returns false for an existing containerd and for a CNI plugin of the user.
bool cri_has_own_network(const runtime_t *self);

void cri_calls_init(actor_t *me);
void cri_calls_done(actor_t *me);
void cri_calls_on_request(actor_t *me, const message_t *msg, const void *body);
void cri_calls_on_abandon(actor_t *me, const message_t *msg, const void *body);
// Stops counting a slow call towards the limit of its class.
void cri_calls_on_timer(actor_t *me, uint64_t number);
void cri_calls_on_layers_checked(actor_t *me, const char *error);
void cri_calls_on_searched(void *me, const grpc_result_t *result); // see unloaded.h
void cri_calls_begin_next(actor_t *me, call_class_t class);
// Returns whether a sandbox is being started by a call with a number up to `last`.
bool cri_calls_has_sandbox_start(const runtime_t *self, uint64_t last);

void cri_events_subscribe(actor_t *me);
void cri_events_done(actor_t *me);

void cri_health_on_connection(void *arg, bool connected);
// Handles an error that a sound containerd would not return.
void cri_health_on_refusal(actor_t *me, const char *error);
void cri_health_ask_version(actor_t *me);
void cri_health_ask_status(actor_t *me);
void cri_health_resubscribe(actor_t *me);
void cri_health_try_repair(actor_t *me);
void cri_health_repair_leases(actor_t *me);

// Adopts a containerd that runs, or starts one.
void cri_daemon_start(actor_t *me);
// Ends containerd; its exit starts it again. `reason` goes to the log.
void cri_daemon_restart(actor_t *me, const char *reason);
// While CRI lacks containers, restarts containerd as soon as it can write. TAG_RELOAD repeats it.
void cri_daemon_reload(actor_t *me);
void cri_daemon_on_exit(actor_t *me);
// Deletes damaged state when it has been kept long enough.
void cri_daemon_expire_damaged(actor_t *me);
// Writes the files of registries.yaml that containerd reads at each pull.
err_t cri_daemon_apply_pulls(actor_t *me, pull_settings_t *ret_pulls, why_t *why);
// Applies registries.yaml. ERR_UNAVAILABLE: containerd must be restarted for it, which has begun.
err_t cri_daemon_update_pulls(actor_t *me, why_t *why);

// Returns the request as it shall be sent, in the actor's arena. `call` is its number.
bytes_t cri_shims_amend(actor_t *me, const ProtobufCMessageDescriptor *type, bytes_t request,
                        uint64_t call);
void cri_shims_end_start(actor_t *me, uint64_t call, const grpc_result_t *result);
// Reads the groups from containerd's sandboxes anew.
void cri_shims_list(actor_t *me);

// `loop` is that of the actor's other client.
void cri_starts_init(actor_t *me, const char *socket, grpc_loop_t loop);
void cri_starts_done(actor_t *me);
// Returns an error if this StartContainerRequest must not be sent.
err_t cri_starts_prepare(actor_t *me, bytes_t request, why_t *why) MUST_USE;
// Marks the container if its start has failed after the program may have begun.
void cri_starts_on_answer(actor_t *me, bytes_t request, const grpc_result_t *result);
// Returns the ContainerStatusResponse as the caller shall get it, in the actor's arena.
bytes_t cri_starts_amend_status(actor_t *me, bytes_t reply);

void cri_probes_init(actor_t *me);
void cri_probes_done(actor_t *me);
void cri_probes_on_request(actor_t *me, const message_t *msg, const void *body);
void cri_probes_on_timer(actor_t *me, uint64_t id);
void cri_probes_on_fd(actor_t *me, int fd, uint32_t events);
