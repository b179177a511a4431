// pod_state - declares the state of a pod actor: the spec, the view, and the open requests.
// Only the files of the pod actor include it.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/client/informer.h"
#include "troupe/node.pb-c.h"
#include <netinet/in.h>

enum {
    POD_TAG_WAKE = 1,       // timer: the plan may have changed by time
    POD_TAG_LOOK_SOON,      // the same, within POD_SANDBOX_LOOK_MS
    POD_TAG_LOOK,           // timer: look at the runtime again
    POD_TAG_DRAIN,          // timer: ask for drains again
    POD_TAG_END,            // timer: look for ends that were told
    POD_TAG_TELL,           // timer: tell the kubelet all again
    POD_TAG_TOKENS,         // timer: renew the tokens of its service account
    POD_TAG_FILES,          // timer: fetch the objects in its volumes again
    POD_TAG_FETCH,          // timer: a pause in fetching objects ends
    POD_TAG_STORAGE,        // timer: measure its disk space
    POD_TAG_POLICIES,       // timer: ask about network policies again
    POD_TAG_PROBE = 1 << 8, // timer: + member * 4 + probe
    POD_TAG_OP = 1 << 20,   // asks: + number
    POD_CALL_TIMEOUT_MS = 30 * 1000,
    POD_HEARD_TIMEOUT_MS = 5 * 1000,   // The kubelet confirms a message within this time.
    POD_START_TIMEOUT_MS = 120 * 1000, // queues included
    POD_PULL_TIMEOUT_MS = 30 * 60 * 1000,
    POD_HOOK_TIMEOUT_MS = 24 * 3600 * 1000,  // Limits a postStart hook; Kubernetes has no limit.
    POD_GROUP_TIMEOUT_MS = 24 * 3600 * 1000, // a volume may have many millions of files
    POD_STOP_SLACK_MS = 120 * 1000,          // beside the grace period; queues included
    POD_DRAIN_TIMEOUT_MS = 2500,             // the API server gives up after two seconds
    POD_DRAIN_AGAIN_MS = 100,                // after a timeout: the API server may be restarting
    POD_HOLD_MS = 1000,                      // after something failed that must be tried again
    POD_SETTLE_MS = 100,
    POD_SANDBOX_LOOK_MS = 30,
    POD_EXIT_LOOK_MS = 250, // an exit that no further event confirmed
    POD_END_LOOK_MS = 8,    // an end that was told and does not show yet; doubling to POD_HOLD_MS
    POD_RETRY_FIRST_MS = 1000,
    POD_RETRY_MAX_MS = 60 * 1000,
    POD_DNS_QUICK_TRIES = 20,
    POD_DNS_QUICK_MS = 100,
    POD_DNS_TRIES = 140,
    POD_DNS_MS = 1000,
    POD_RESERVED_TRIES = 8, // POD_EXIT_LOOK_MS apart
    POD_PULL_DELAY_FIRST_MS = 10 * 1000,
    POD_PULL_DELAY_MAX_MS = 300 * 1000,
    POD_MESSAGE_MAX_BYTES = 4096,
    POD_NODE_FILE_MAX_BYTES = 64 << 10,
    POD_LOG_TAIL_BYTES = 2048, // Counts the log's plain text.
    POD_LOG_TAIL_LINES = 80,
    POD_LOG_READ_BYTES = 40 << 10, // Two parts of a long line in the file fit in.
};

#define NODE_HOSTS  "/etc/hosts"
#define POD_EVICTED "Evicted"

// What was asked. One answer comes for each (kit: an ask has exactly one outcome).
typedef enum {
    OP_LIST_SANDBOXES,
    OP_LIST_CONTAINERS,
    OP_SANDBOX_STATUS,
    OP_CONTAINER_STATUS,
    OP_OBJECT,
    OP_PREPARE,
    OP_GROUP, // gives the files of claims to the fsGroup
    OP_MOUNTS,
    OP_MOUNTS_GROUP,
    OP_RELEASE_MOUNTS,
    OP_NODE_FILE,
    OP_RUN_SANDBOX,
    OP_STOP_SANDBOX,
    OP_REMOVE_SANDBOX,
    OP_IMAGE_STATUS,
    OP_FOLDER, // the policy Never allows an image from the images folder
    OP_STAND_IN,
    OP_PULL,
    OP_PULLED_IMAGE,
    OP_FALLBACK,
    OP_ENV_FILE,
    OP_STEPS,
    OP_DEVICES, // without a member: for the sandbox
    OP_CREATE,
    OP_START,
    OP_DRAIN,
    OP_PRE_STOP,
    OP_POST_START,
    OP_STOP,
    OP_REMOVE,
    OP_LOGS, // deletes the files of a removed container
    OP_REMAINS,
    OP_REMAINS_PAUSE, // a timer
    OP_TASK,          // Asks containerd for the state of a container's task.
    OP_SEARCH,        // Searches the pod's cgroup for containers that are not listed.
    OP_SEARCH_PAUSE,  // a timer
    OP_VOLUMES,
    OP_TRACES,
    OP_MESSAGE,
    OP_LOG_TAIL,
    OP_PROBE,
    OP_PROBE_CHECK, // does the runtime answer, after an exec probe got no answer?
    OP_TELL,
    OP_FILES,
    OP_LAYERS,
    OP_MEASURE,
    OP_RESIZE_CGROUP,
    OP_MEMORY,
    OP_RESIZE,
    OP_POLICIES,
    OP_POLICY_SETTING,
    OP_POLICY_RULES,
} op_kind_t;

typedef struct {
    uint64_t number;
    op_kind_t kind;
    char *id;     // container, sandbox, or an object's name; owned
    char *member; // a member's name; owned
    uint32_t attempt;
    int64_t grace_s;
    int64_t began_ms;  // monotonic
    size_t steps_done; // OP_PREPARE: when it is answered; 0: all
    int probe;         // OP_PROBE: probe_kind_t
    size_t object;     // Indexes pod_t.objects for OP_OBJECT, and the variables for OP_ENV_FILE.
    bool of_look;      // part of a look: counted there
    bool may_use_copy; // OP_STAND_IN: no registry has answered
    bool has_stand_in; // OP_FALLBACK
    bool of_run;       // OP_SANDBOX_STATUS: the last step of running one
    bool of_search;    // about a container that only its cgroup has shown (pod_remains.c)
} op_t;

typedef enum { PROBE_STARTUP, PROBE_LIVENESS, PROBE_READINESS, PROBE_KINDS } probe_kind_t;
enum { PROBE_SUCCESSFUL, PROBE_FAILED, PROBE_UNKNOWN, PROBE_RESULTS };
typedef struct {
    int successes, failures; // in a row
    int tries;               // Counts how often the runtime failed to run the current probe.
    bool armed, asked;
    bool has_hung;      // the last try got no answer, although the runtime answered afterwards
    char *container;    // which these are about; owned
    bool has_listened;  // a probe had another result than a refused connection
    int64_t regular_ms; // when the next probe is due by the period; an earlier one is an extra
    int64_t wait_ms;    // until the next probe; 0: one period
} probe_state_t;

// How a member's last container ended: kept when that is gone.
typedef struct {
    Core__ContainerStateTerminated state; // what follows is its parts
    char *reason, *message, *id;          // owned
    char *image, *image_ref;              // owned
    Meta__Time started, finished;
    uint32_t attempt;
    bool has_vanished; // the pod has not removed it
} member_end_t;

// What is remembered of a member beside the plan's part; same index.
typedef struct {
    char *name;
    char *image_tag, *image_digest; // as the runtime will report them of the container; owned
    char *image_ref, *image_username, *waiting_reason, *waiting_message,
        *unhealthy_id; // owned; the view borrows them
    const char *unhealthy_probe;
    int64_t pull_delay_ms, retry_delay_ms;
    int reserved_tries;     // creates refused because of a name that nobody shows
    int64_t pull_failed_ms; // wall; 0: it is not failing
    char *pull_error;
    bool backoff_told;
    member_end_t *end; // owned; NULL: none yet
    probe_state_t probes[PROBE_KINDS];
    uint32_t probe_results[PROBE_KINDS][PROBE_RESULTS]; // Counts over all its containers.
    bool post_start_done;
    char **file_values; // while it is created: by the index of its variables; all owned
    size_t file_values_len;
    Core__Container *volume_spec; // Holds an image volume's name, image and pull policy; owned.
    bool lacks_layers;            // the runtime could not unpack its image: it is pulled again
    bool has_new_image; // the fields about its image and its back-offs are still of the old one
} member_more_t;

// The processes that an ended container may have left in its cgroup (pod_remains.c).
typedef enum {
    POD_REMAINS_UNCHECKED,
    POD_REMAINS_CHECKING,
    POD_REMAINS_FOUND,
    POD_REMAINS_NONE,
} pod_remains_t;

// What is known of a container beside the plan's part; same index.
typedef struct {
    uint64_t since;
    bool message_read, noticed_end;
    bool is_unlisted; // the runtime's last answer did not have it
    bool is_unloaded; // it has POD_LABEL_UNLOADED
    pod_remains_t remains;
    int64_t end_look_ms;    // its end was told: looked for this much later, until it shows; 0: none
    int64_t drain_until_ms; // monotonic; its drain is asked for again until then; 0: it is not
    int64_t drain_grace_s;
} container_more_t;

typedef struct {
    object_kind_t kind;
    char *name;
    blob_t *packed; // shared: object_copies.h
    bool known;
    bool was_fetched; // at least once; it may be missing
} object_t;
static inline bool object_is_in_files(const object_t *o) {
    return o->kind == OBJECT_CONFIG_MAP || o->kind == OBJECT_SECRET;
}

// A volume whose files are made from objects, as last written.
typedef struct {
    char *path;
    uint64_t hash; // Covers all its files.
} pod_files_t;

// The change of a size that is under way: one at a time.
typedef struct {
    bool is_busy;
    container_size_t size;      // that the container gets
    cgroup_limits_t limits;     // that the pod's cgroup gets
    int64_t retry_ms, delay_ms; // after a failure
    char *error;                // Says why the last change failed; NULL if it worked.
} pod_resizing_t;

// The volumes of drivers.
typedef enum {
    POD_MOUNTS_UNKNOWN,
    POD_MOUNTS_NONE,
    POD_MOUNTS_ASKED,
    POD_MOUNTS_READY,    // for a new sandbox
    POD_MOUNTS_IN_USE,   // by the sandbox that runs
    POD_MOUNTS_RELEASED, // the node shuts down
} pod_mounts_t;

// Whether the containers of a new sandbox must wait for network policies.
typedef struct {
    bool is_busy;             // an ask is open, or the pause after a failure
    bool is_known, was_known; // are_in_force: for this sandbox; ever
    bool are_in_force;
    bool has_rules;           // policy/NODE has confirmed them for this sandbox
    bool has_asked_for_rules; // for this sandbox; `revision` stays then
    uint32_t sandboxes_begun;
    int64_t revision; // at which a policy existed
    int64_t known_at_ms, failing_since_ms, pause_ms;
    char *error; // owned; NULL: nothing to report
} pod_policies_t;

typedef struct {
    const pod_args_t *args;
    char *kubelet, *runtime, *host; // addresses
    const record_t *record;         // the kubelet's; NULL until the first wish
    const Core__Pod *pod;           // its object
    VEC(pod_member_t) members;
    VEC(member_more_t) more;
    size_t image_volumes_len; // the last entries of these two
    VEC(pod_container_t) containers;
    VEC(container_more_t) containers_more;
    VEC(pod_sandbox_t) sandboxes;
    VEC(op_t) ops;
    uint64_t op_next;
    VEC(object_t) objects;
    bool objects_listed, is_fetch_paused;
    size_t objects_asked, object_next; // open requests; where the next ones begin
    size_t objects_bytes;              // ConfigMaps and Secrets only
    int64_t fetch_pause_ms;
    int64_t refresh_until_ms; // New containers wait for pod_refresh_objects until then, if not 0.
    bool is_searched;         // its cgroup, for containers that the runtime does not list
    bool has_reported_remains, has_recalled;
    size_t steps_done;        // while a large pod is prepared by several messages
    VEC(pod_files_t) files;
    char *resolv_conf, *hosts; // the node's files; NULL: not read
    unsigned resolv_reads;     // files that were read for resolv_conf
    bool has_other_resolv_conf;
    uint32_t first_user; // as in the scene
    pod_mounts_t mounts;
    char *claims_in_use; // as in the scene
    bool claims_are_held;
    char *host_ipv6; // NULL: none
    size_t looking;  // questions of a look that are open
    bool look_failed;
    bool looks_again; // a look was wanted while one was under way
    bool looked, leaving, gone, prepared, preparing, sandbox_busy, removing, removed,
        volumes_removed, final_, network_ready, done_told;
    uint64_t token_key; // see PodWish
    int64_t kill_at_ms, sandbox_retry_ms, sandbox_delay_ms;
    int sandbox_reserved_tries, dns_tries, pull_timeouts;
    char last_dns_ip[INET6_ADDRSTRLEN]; // see pod_dns.c; "": none is recorded
    int64_t prepare_retry_ms;           // wall; 0: preparing the pod has never failed
    int64_t hold_until_ms;              // wall
    cgroup_limits_t limits, cgroup;     // as in the view
    pod_resizing_t resizing;
    pod_policies_t policies;
    char *pending_reason, *pending_message; // why a size is not granted; NULL: all are
    const char *fail_reason;                // DeadlineExceeded, POD_EVICTED
    char *fail_message;
    bool must_clear, is_halted; // as in the view
    int64_t stop_at_ms;
    char *sandbox_error; // why the last sandbox could not be made; NULL: it was made
    bool has_devices;    // they are ready for the next sandbox
    const void *granted; // Devices__Granted, while a container is configured; else NULL
    bool stirred;        // something has come since it last settled that was no mere "heard"
    blob_t *layers;      // ListContainerStatsResponse, while its folders are measured; else NULL
    blob_t *status;      // packed, as last told
    bool is_unheard;     // something that the kubelet was told did not reach it
} pod_t;

// ---- state ------------------------------------------------------------------------------------
pod_view_t pod_view_of(pod_t *self, actor_t *me);
pod_scene_t pod_scene_of(pod_t *self, actor_t *me);
void pod_take_spec(pod_t *self, const record_t *record);
size_t pod_member_at(const pod_t *self, const char *name); // SIZE_MAX: none
size_t pod_container_at(const pod_t *self, const char *id);
size_t pod_sandbox_at(const pod_t *self, const char *id);
// Adds, or gives the one that is there.
pod_container_t *pod_add_container(pod_t *self, const char *id, const char *sandbox_id,
                                   const char *name, uint32_t attempt);
pod_sandbox_t *pod_add_sandbox(pod_t *self, const char *id, uint32_t attempt);
// What the API has of this container; NULL: nothing.
const Core__ContainerStatus *pod_status_told(const pod_t *self, const char *name, const char *id);
// A running container that was there before this actor: what the API last said of its probes holds
// on until they speak, or every restart of a node's agent would take its pods out of service.
void pod_adopt_health(pod_t *self, const char *name, const char *id);
// Adds each container that has run, must not run again, and is missing in the runtime. The sources
// are the ends that this actor has kept, and the stored status. One that was running has ended
// with POD_EXIT_KILLED.
void pod_recall_runs(pod_t *self, actor_t *me);
void pod_drop_container(pod_t *self, size_t at, bool vanished, int64_t now_ms);
void pod_drop_sandbox(pod_t *self, size_t at);
void pod_set_waiting(pod_t *self, size_t member, const char *reason,
                     const char *message); // NULL: nothing
void pod_set_text(const char **field,
                  const char *value);        // an owned string of a container or sandbox
void pod_image_volumes_recheck(pod_t *self); // an image may have been deleted before it was mounted
void pod_fail(pod_t *self, const char *reason, const char *message); // ends it; reason: a constant
void pod_clear(pod_t *self);

// ---- asking -----------------------------------------------------------------------------------
op_t *pod_op(pod_t *self, op_kind_t kind, const char *id, const char *member);
void pod_ask_runtime(actor_t *me, const op_t *op, const ProtobufCMessage *body, int64_t timeout_ms);
bool pod_take_op(pod_t *self, uint64_t tag, op_t *ret_op); // *returned*: op_done it
void pod_op_done(op_t *op);
void pod_fail_op(actor_t *me, const op_t *op, const char *why); // one that could not be sent
void pod_tell(actor_t *me, const ProtobufCMessage *body); // to the kubelet; not heard: see below
void pod_tell_blob(actor_t *me, const ProtobufCMessageDescriptor *type, blob_t *body);
void pod_tell_again(actor_t *me); // all that the kubelet has to know, as it is now
void pod_look(actor_t *me);
op_t *pod_ask_container(actor_t *me, const char *id); // the op: valid until the next one
op_t *pod_ask_sandbox(actor_t *me, const char *id);
void pod_perform(actor_t *me, const pod_action_t *action);
void pod_stop_drained(actor_t *me, const char *id, int64_t grace_s); // pre-stop hook, then TERM
void pod_drain_again(actor_t *me);                                   // those whose asking failed
void pod_seek_ends(actor_t *me);                                     // told, and not shown yet
// Asks for the container's status until it shows the end. CRI stores that some time after the exit.
void pod_expect_end(actor_t *me, const char *id);
void pod_stop_now(actor_t *me, const char *id, int64_t grace_s);
void pod_create_next(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id);
void pod_create_now(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id);
// Gives up all pulls of the pod if it ends, or if a container that pulls has got another image.
void pod_abandon_pulls(actor_t *me); // pod_images.c, as are the next three
void pod_get_image(actor_t *me, size_t member);
void pod_image_on_reply(actor_t *me, const op_t *op, const void *body);
void pod_image_on_failure(actor_t *me, const op_t *op, err_t err, const char *why);
void pod_prepare(actor_t *me);
void pod_report_mount_options(actor_t *me); // those that have no effect
void pod_change_group(actor_t *me);         // the step after that; pod_read_node_files follows
void pod_read_node_files(actor_t *me);      // those that the pod needs; then it is prepared
void pod_event(actor_t *me, const char *member, const char *type, const char *reason,
               const char *fmt, ...) PRINTF_LIKE(5, 6);

// ---- the DNS server (pod_dns.c) -----------------------------------------------------------------
void pod_dns_record(actor_t *me); // its Service was read
bool pod_dns_waits(actor_t *me);  // it was not; returns true if the pod is to ask again

// ---- objects that the pod names (pod_objects.c) -------------------------------------------------
void pod_fetch_objects(actor_t *me); // asks for the next few that are not known
void pod_object_received(actor_t *me, const op_t *op, const void *body); // NULL: it does not exist
void pod_object_failed(actor_t *me, const op_t *op, err_t err);
// Fetches services, ConfigMaps and Secrets again, for the variables of later containers. These wait
// for the answers, but only for a short time and not after a failure.
void pod_refresh_objects(actor_t *me);
void pod_release_objects(pod_t *self); // frees a finished pod's ConfigMaps, Secrets and Services

// ---- variables from files (pod_env_files.c) -----------------------------------------------------
// Asks for the next file that the container names. Returns false if all are read.
bool pod_env_files_ask(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id);
// Takes the file, and calls pod_create_next. `file` NULL: it does not exist.
void pod_env_files_read(actor_t *me, const op_t *op, const Node__HostReadReply *file);
const char *pod_env_files_value(const pod_t *self, const char *name); // as OBJECT_FILE_VALUE says
void pod_env_files_forget(member_more_t *more);

// ---- volumes of drivers (pod_mounts.c) ----------------------------------------------------------
void pod_mounts_ask(actor_t *me); // in settle, if that is due
void pod_mounts_release(actor_t *me);
void pod_mounts_unmount(actor_t *me); // unmounts the sub-paths, then releases the mounts
void pod_mounts_answered(actor_t *me, const op_t *op, const void *body);
void pod_mounts_failed(actor_t *me, const op_t *op, err_t err, const char *why);

// ---- tokens of its service account (pod_tokens.c) ----------------------------------------------
void pod_ask_token(actor_t *me, const op_t *op);
void pod_tokens_heard(actor_t *me); // one has come
void pod_tokens_renew(actor_t *me);

// ---- files made from objects (pod_files.c) ------------------------------------------------------
// Returns as many of the steps from `first` on as fit into one message.
Node__HostPrepare pod_steps_from(const Node__HostPrepare *all, size_t first);
void pod_files_written(pod_t *self, const Node__HostPrepare *wanted);
void pod_files_watch(actor_t *me); // the pod is prepared
void pod_files_fetch(actor_t *me); // the timer: are the objects still the same?
void pod_files_sync(actor_t *me);  // writes what differs
void pod_files_not_written(actor_t *me);
void pod_files_done(pod_t *self);

// ---- sizes (pod_resize.c) -----------------------------------------------------------------------
// Reads the hash of a container's definition, and its size, from its annotations.
void pod_read_marks(const pod_t *self, pod_container_t *c, const Cri__ContainerStatus *status);
// Why the node does not grant what the spec wants; "": it does.
void pod_set_pending(pod_t *self, const char *reason, const char *message);
void pod_resize_begins_anew(pod_t *self); // earlier errors do not count any more
void pod_resize_cgroup(actor_t *me);
void pod_resize_container(actor_t *me, const pod_action_t *action);
void pod_resize_answered(actor_t *me, const op_t *op, const void *body);
void pod_resize_failed(actor_t *me, const op_t *op, const char *why);
void pod_resize_told(actor_t *me, const Core__PodStatus *was, const Core__PodStatus *is);

// ---- network policies (pod_policies.c) ----------------------------------------------------------
bool pod_policies_hold(const pod_t *self, const pod_view_t *view); // no container may be created
const char *pod_policies_message(const pod_t *self, const pod_view_t *view); // why; or NULL
void pod_policies_begin_anew(actor_t *me);                                   // a sandbox is made
void pod_policies_settle(actor_t *me, const pod_view_t *view);
void pod_policies_answered(actor_t *me, const op_t *op, const void *body);
void pod_policies_failed(actor_t *me, const op_t *op, err_t err, const char *why);

// ---- devices (pod_grants.c) ---------------------------------------------------------------------
// Both return true if they have asked the kubelet first. The creation then goes on by itself.
bool pod_grants_hold_sandbox(actor_t *me);
bool pod_grants_hold_container(actor_t *me, size_t member, uint32_t attempt,
                               const char *sandbox_id);
void pod_grants_apply(actor_t *me, Cri__ContainerConfig *config);
void pod_grants_answered(actor_t *me, const op_t *op, const void *body);
void pod_grants_refused(actor_t *me, const char *why); // for the sandbox

// ---- processes that the runtime has lost (pod_remains.c) ----------------------------------------
void pod_remains_check(actor_t *me, size_t at); // the runtime reports it as ended, or has lost it
void pod_remains_check_task(actor_t *me, const char *id); // calls pod_expect_end if it has exited
// Returns false while the pod may have processes that the runtime does not list.
bool pod_remains_clear_unlisted(actor_t *me);
// `body` is a GetResponse, or NULL with an error.
void pod_remains_on_task(actor_t *me, const op_t *op, const void *body, err_t err);
void pod_remains_on_cgroups(actor_t *me, const Node__HostListCgroupsReply *list); // NULL: failed
void pod_remains_search_again(actor_t *me);
void pod_remains_removed(actor_t *me, const op_t *op);
void pod_remains_failed(actor_t *me, const op_t *op, err_t err);
void pod_remains_retry(actor_t *me, const op_t *pause);
bool pod_remains_is_checking(const pod_t *self);

// ---- limits of disk space (pod_evict.c) ---------------------------------------------------------
void pod_storage_watch(actor_t *me, int64_t busy_ms); // `busy_ms`: what the last measurement took
void pod_storage_measure(actor_t *me);                // the timer
void pod_layers_measured(actor_t *me, const void *body);
void pod_folders_measured(actor_t *me, const Node__HostMeasureReply *reply);

// ---- hearing ----------------------------------------------------------------------------------
void pod_heard(actor_t *me, const op_t *op, const void *body);
void pod_heard_failure(actor_t *me, const op_t *op, err_t err, const char *why);

// ---- probes (pod_probes.c) ---------------------------------------------------------------------
void pod_probes_arm(actor_t *me); // in settle: those whose container runs
void pod_probe_due(actor_t *me, uint64_t tag);
void pod_probe_heard(actor_t *me, const op_t *op, bool ok, const char *output);
void pod_probe_answered(actor_t *me, const op_t *op, const Node__ProbeReply *reply);
void pod_probe_failed(actor_t *me, const op_t *op, err_t err, const char *why); // by the runtime
void pod_probe_checked(actor_t *me, const op_t *op); // the runtime has answered OP_PROBE_CHECK
Node__Probe pod_http_probe(const pod_scene_t *scene, const Core__Container *c,
                           const Core__HTTPGetAction *get, int64_t timeout_ms, arena_t *arena);

// ---- hooks (pod_hooks.c) -----------------------------------------------------------------------
// False: this kind of hook always fails. Else the op has one outcome; a sleep ends with a timer.
bool pod_run_hook(actor_t *me, const op_t *op, const Core__Container *c,
                  const Core__LifecycleHandler *hook, int64_t timeout_ms);
bool pod_hook_succeeded(const void *answer); // `answer` is NULL after a sleep.
