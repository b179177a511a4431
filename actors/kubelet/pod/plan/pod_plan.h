// pod_plan - from what a pod should be and what of it is seen, to what is to be done next.
//
// Pure. The shell (pod_actor) keeps the view, asks for a plan in each settle and performs it; what
// it asked for is marked busy in the view until the answer is there. Obeying plans until none
// comes leads to the wanted pod (or to none of it).
//
//      RUN_SANDBOX ──► (PULL beside it) ──► CREATE ──► START      one container after the other
//      STOP ──► STOP_SANDBOX ──► REMOVE_SANDBOX ──► DONE          on the way out
//
// Source: the behaviour of Kubernetes' kubelet (sandbox changed: everything is restarted; back-off
// 10 s doubling to 300 s, reset after 10 minutes of running; first restart at once).
#pragma once
#include "actors/kubelet/pod/plan/container_size.h"
#include "actors/kubelet/pod/plan/pod_resources.h"
#include "runtime/base/text.h"

enum {
    CRASH_DELAY_FIRST_MS = 10 * 1000,
    CRASH_DELAY_MAX_MS = 300 * 1000,
    CRASH_FORGIVEN_MS =
        600 * 1000, // having run so long, a container starts anew with a clean slate
    DEAD_KEPT = 1,  // dead containers kept per name beside the current one: logs --previous
    EVICTION_GRACE_S = 1,
    LAST_GRACE_S = 2, // after a hook or other containers have used up the grace period
    REMOVE_TRIES = 5, // then a container stays until its sandbox is removed
    POD_EXIT_KILLED = 137,
};
// The end of a container whose result is not known has this reason, and POD_EXIT_KILLED.
#define POD_REASON_UNKNOWN "ContainerStatusUnknown"
#define POD_START_INTERRUPTED "The start of the container was interrupted, and it may have run"
// containerd's reason for a container whose task has gone without an exit code.
#define POD_REASON_LOST "Unknown"
// runtime/NODE adds this label to a container that CRI has not loaded (unloaded.h).
#define POD_LABEL_UNLOADED "troupe.io/unloaded"

typedef enum {
    CONTAINER_CREATED,
    CONTAINER_RUNNING,
    CONTAINER_EXITED,
    CONTAINER_UNKNOWN
} container_state_t;

// The identity of a container's first process.
typedef struct {
    int64_t uid, gid;
    size_t groups_len;
    int64_t groups[];
} container_user_t;

// A container as the runtime has it.
typedef struct {
    const char *id, *sandbox_id, *name;
    uint32_t attempt, hash;
    container_state_t state;
    int64_t created_ms, started_ms, finished_ms; // wall clock
    int exit_code;
    const char *reason, *message; // of the end
    const char *image, *image_ref;
    container_user_t *user; // owned; NULL: the runtime does not report it
    bool busy;     // being started, stopped or removed
    bool adopted;  // found, not made by us
    bool orphaned; // the one who made or started it had no answer: it may be half made
    bool cut_off;  // pod_is_cut_off: it does not count
    int failed_removals;
    bool stopping;
    bool only_hook;   // a sidecar runs its preStop hook, and gets no TERM after it yet
    bool pre_stopped; // that hook has ended
    bool hooking;  // its postStart hook has not ended: the container does not count as running
    bool replaced; // stopped for a new one: that starts at once, whatever the exit code
    bool has_size; // false: not known yet
    container_size_t size; // as the runtime was told last
} pod_container_t;

typedef struct {
    const char *id, *ip;
    const char *second_ip; // with dual stack; else NULL
    uint32_t attempt;
    bool ready;
    bool stopped; // we stopped it: its network is gone
    bool busy;
    int64_t created_ms;
} pod_sandbox_t;

// The image for a container's next start.
typedef enum { IMAGE_NEEDED, IMAGE_BUSY, IMAGE_READY, IMAGE_FAILED } image_step_t;

// A container as the spec wants it, and what is remembered of it.
typedef struct {
    const Core__Container *spec;
    bool is_init;
    bool is_sidecar;       // an init container that goes on running
    bool is_ephemeral;     // came to the running pod: runs once, and the pod's fate is not its own
    uint32_t hash;         // of the spec's container
    container_size_t size; // that the spec wants
    image_step_t image;
    int64_t image_retry_ms;                       // IMAGE_FAILED: not before
    const char *image_ref;                        // IMAGE_READY: what the runtime calls it
    int64_t image_uid;                            // IMAGE_READY: the user that the image names …
    const char *image_username;                   // … or its name; NULL or "": it is a number
    const char *waiting_reason, *waiting_message; // why it is not there; NULL: nothing wrong yet
    int64_t retry_ms;       // after a failed create or start: not before; 0: none
    bool busy;              // being created
    uint32_t attempt_next;  // at least; attempts of names must never be used twice
    int64_t crash_delay_ms; // after the next end; 0: restart at once
    uint32_t restarts;
    bool ready, started;         // what the probes say; without probes: as soon as it runs
    const char *unhealthy_id;    // this container failed a probe or its postStart hook
    const char *unhealthy_probe; // "liveness", "startup"; NULL: it was the hook
    const Core__ContainerStateTerminated *last_end; // kept when the container is gone
} pod_member_t;

typedef struct {
    const Core__Pod *pod;
    int64_t now_ms;           // wall clock
    bool looked;              // the runtime's view is known; without it nothing is done
    bool leaving;             // deleted, or gone from the API
    int64_t kill_at_ms;       // leaving: when grace is over
    bool prepared;            // directories, volumes and cgroup stand
    bool is_preparing;        // its first attempt at that is under way, also after a restart
    bool lacks_objects;       // not all objects that ephemeral containers name are fetched
    int64_t refresh_until_ms; // new containers wait for fresh objects, at most until then
    bool awaits_policies;     // the new sandbox may lack the rules of network policies
    bool may_start;           // the network is ready, or the pod is on the host's
    bool sandbox_busy;        // a sandbox is being made
    int64_t sandbox_retry_ms; // after a failed one: not before
    bool removed;             // the host's traces are removed
    bool volumes_removed;     // its volumes are removed, or being removed
    bool is_evicted;          // its containers get a second to end
    bool must_clear;          // the node needs what it uses: its containers and logs go, too
    bool may_hold_mounts;     // its volumes of drivers, if it has any, are not released
    bool is_halted;           // the machine shuts down: containers end, and the pod stays
    int64_t stop_at_ms;       // halted or evicted: when grace is over; 0: it has none
    bool resizing;            // a size is being changed
    int64_t resize_retry_ms;  // after a failed change: not before
    cgroup_limits_t limits;   // of the pod, as the spec wants them
    cgroup_limits_t cgroup;   // the same as last written; all 0: not known
    bool final_;              // phase Succeeded or Failed was reported: nothing is started any more
    // How long a container without a readiness probe has to run before it counts as ready: one that
    // dies at once is never sent a request, and a server gets the time to listen.
    int64_t settle_ms;
    pod_member_t *members; // init containers in order, then containers in order
    size_t members_len;
    size_t image_volumes_len; // these follow in `members`; only their fields about images are used
    pod_container_t *containers;
    size_t containers_len;
    pod_sandbox_t *sandboxes;
    size_t sandboxes_len;
} pod_view_t;

static inline int64_t pod_grace_s(const Core__PodSpec *spec) {
    return spec->has_terminationgraceperiodseconds ? spec->terminationgraceperiodseconds : 30;
}

typedef enum {
    POD_RUN_SANDBOX,    // attempt
    POD_STOP_SANDBOX,   // id
    POD_REMOVE_SANDBOX, // id; its containers are gone with it
    POD_PULL,           // member
    POD_CREATE,         // member, attempt; id: the sandbox
    POD_START,          // member, id
    POD_STOP,           // id, grace_s, text: the event's message
    POD_REMOVE,         // id
    POD_RESIZE_CGROUP,  // of the pod, to pod_cgroup_wanted
    POD_RESIZE,         // member, id: a running container gets the size that the spec wants
    POD_REMOVE_VOLUMES, // of a pod that is over
    POD_UNMOUNT,        // releases a halted pod's volumes of drivers; its other volumes stay
    POD_REMOVE_TRACES,  // directories, volumes, cgroup
    POD_DONE,           // nothing is left: tell the kubelet
} pod_action_kind_t;

typedef struct {
    pod_action_kind_t kind;
    const char *id;
    size_t member;
    uint32_t attempt;
    int64_t grace_s;
    const char *text;
    bool replaces; // POD_STOP: a new container takes its place
    bool keeps_log; // POD_REMOVE: deletes the log of the attempt before it instead
    bool only_hook; // POD_STOP: runs the preStop hook; another POD_STOP follows later
} pod_action_t;

typedef struct {
    pod_action_t *actions; // in the arena
    size_t actions_len;
    int64_t wake_ms; // when the plan may change by time alone; INT64_MAX: never
} pod_plan_t;

void pod_plan(const pod_view_t *view, arena_t *arena, pod_plan_t *ret_plan);
void pod_plan_print(const pod_plan_t *plan, text_t *out); // an action a line

// ---- questions that status and shell ask too
// ----------------------------------------------------- The sandbox that counts: the newest ready
// one; NULL: none.
const pod_sandbox_t *pod_sandbox(const pod_view_t *view);
// The call that made or started it ended with its caller (ours, or containerd's own death), and it
// never ran. What a creation leaves whose context is gone may be half a container: containerd 1.6
// goes on without the sandbox's process, and the start fails for "/proc/0/ns/ipc".
// The runtime's actor gives a start time to a container that may have run (cri_starts.c).
bool pod_is_cut_off(const pod_container_t *c);
// Returns whether its start was interrupted so late that its program may have run.
bool pod_is_outcome_unknown(const pod_container_t *c);
// Returns whether only the pod has a record of this ended container, and the runtime has none.
static inline bool pod_is_recalled(const pod_container_t *c) { return is_empty(c->sandbox_id); }
// Returns false for a pod with the policy Never of which a container may have run.
bool pod_may_get_sandbox(const pod_view_t *view);
// It runs, and its postStart hook has ended. NULL: no.
bool pod_is_up(const pod_container_t *c);
// The member's newest container in any sandbox that counts; NULL: none.
const pod_container_t *pod_newest(const pod_view_t *view, const pod_member_t *member);
// Will this container, that ended, be started again?
bool pod_restarts(const pod_view_t *view, const pod_member_t *member, const pod_container_t *ended);
// Returns whether a container has exited whose rule restarts all containers. They are then killed
// and removed, that one last, and the pod begins again with its first init container.
bool pod_restarts_all(const pod_view_t *view);
// When its next start is due.
int64_t pod_restart_at_ms(const pod_view_t *view, const pod_member_t *member,
                          const pod_container_t *ended);
// From when on a running container may be ready: 0, whatever the clock says, with a readiness
// probe, which then decides, and where nothing has to settle.
int64_t pod_settled_at_ms(const pod_view_t *view, const pod_member_t *member,
                          const pod_container_t *running);
// Every container has ended for good (or never may start): the phase is final.
bool pod_is_over(const pod_view_t *view, bool *ret_failed);
// All init containers are through.
bool pod_is_initialized(const pod_view_t *view);

// An image volume is pulled like the image of a container. Its entry has this before its name.
#define IMAGE_VOLUME_PREFIX "/"
// Returns an image volume of this container whose pull has failed, or NULL.
const pod_member_t *pod_failed_image_volume(const pod_view_t *view, const pod_member_t *member);

// ---- sizes (pod_plan_resize.c) ------------------------------------------------------------------
// Does it run with another size than the spec wants?
bool pod_size_differs(const pod_member_t *member, const pod_container_t *c);
// Limits that are wide enough for what the containers have and for what they are to get.
cgroup_limits_t pod_cgroup_wanted(const pod_view_t *view, arena_t *arena);
// A container or the pod's cgroup does not have its size yet.
bool pod_resize_is_open(const pod_view_t *view);
// What events say, in Kubernetes' words: "PREFIX: {"containers":[…],"generation":2}". error: or
// NULL
const char *pod_resize_text(arena_t *arena, const char *prefix, const Core__Pod *pod,
                            const char *error);
