// sched_core - where does each pod go? The scheduler's decisions, without clock, dice, log or bus.
//
// The core holds the present: nodes as columns of numbers, pods by what they need. It is told of
// each change (nodes, pods, outcomes of bindings) and asked for a plan: whom to bind where, and of
// whom to say why not.
//
//   Pods of one template are treated together: they belong to one class (sched_class.h), and what
//   the filters and scores say about a class and a node is worked out once and kept in a tournament
//   tree over the nodes. Placing a pod changes one node, so it costs each class one walk from leaf
//   to root instead of a look at all nodes.
//
//   A planned pod is *assumed* on its node until the binding's outcome is known, so that the next
//   decision counts it.
//
//   A pod that fits nowhere waits with its class. The class is looked at again when something
//   changed that may help: a node came or changed, a pod left. Why it waits is kept as data and
//   said with Kubernetes' words.
//
//   Where pods of lower priority would have to go, they are named as victims (sched_preempt.c).
//
//      pending ──plan──► assumed ──sched_bound──► placed ──► gone
//         ▲                 │
//         └──sched_unbound──┘ (after its back-off)
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/text.h"

enum {
    SCHED_NODES_MAX = 100 * 1000,
    SCHED_RESOURCES_MAX = 16,         // cpu, memory, ephemeral-storage, pods, and twelve others
    SCHED_TREES_MAX_BYTES = 64 << 20, // trees of all shapes; 12 bytes per node each
    SCHED_BACKOFF_FIRST_MS = 1000,    // of a pod whose binding failed, as kube-scheduler's
    SCHED_BACKOFF_MAX_MS = 10 * 1000,
    SCHED_EXPLAIN_AGAIN_MS = 10 * 1000, // a class' reasons are told anew no sooner
    SCHED_EXPLAIN_NODES_MS = 500,       // when nodes came or went
    SCHED_EXPLAIN_MAX = 8,              // classes whose reasons are worked out in one plan
};

typedef struct sched sched_t;
// `scheduler_name`: pods of other schedulers only take room. Copied.
sched_t *sched_new(const char *scheduler_name) MUST_USE;
void sched_destroy(sched_t **s);

// ---- what is so --------------------------------------------------------------------------------
void sched_node_set(sched_t *s, const Core__Node *node); // added or changed; copied
void sched_node_remove(sched_t *s, const char *name);
// Added or changed: pending, placed (spec.nodeName), or gone (finished) as the pod says. Copied. A
// known name with another uid is another pod.
void sched_pod_set(sched_t *s, const Core__Pod *pod, int64_t now_ms);
void sched_pod_remove(sched_t *s, const char *ns, const char *name);
// Names where the labels of a namespace are found; `find` returns NULL for an unknown one. They are
// read in sched_pod_set, so the caller sets the pods of a namespace again when its labels change.
typedef const Meta__ObjectMeta *sched_namespace_fn(void *arg, const char *name);
void sched_use_namespaces(sched_t *s, sched_namespace_fn *find, void *arg);
// Preemption overdraws as few of them as it can. Copied.
void sched_budget_set(sched_t *s, const Policy__PodDisruptionBudget *budget);
void sched_budget_remove(sched_t *s, const char *ns, const char *name);

// ---- outcomes of planned bindings
// ----------------------------------------------------------------- The pod is on its node (the
// watch says so too, sooner or later).
void sched_bound(sched_t *s, const char *ns, const char *name);
// It is not: pending again after a back-off.
void sched_unbound(sched_t *s, const char *ns, const char *name, int64_t now_ms);

// ---- devices (sched_devices.c) -----------------------------------------------------------------
// The core asks these functions about pods that have spec.resourceClaims. Pods with equal lists
// must fit on the same nodes. Without the functions, such pods fit nowhere.
typedef enum { SCHED_FITS, SCHED_NOT_HERE, SCHED_NOWHERE, SCHED_LATER } sched_verdict_kind_t;
typedef struct {
    sched_verdict_kind_t kind; // LATER: no time is left in this plan
    const char *why;           // NOT_HERE, NOWHERE
    int rank;                  // FITS: a lower rank counts for more than all scores
} sched_verdict_t;
typedef struct {
    sched_verdict_t (*try_node)(void *arg, const char *pod_key, const Core__Node *node);
    void (*take_node)(void *arg, const char *pod_key, const Core__Node *node); // it is assumed
    // Returns whether devices serve this resource on the nodes that do not have it.
    bool (*serves)(void *arg, const char *resource);
    void *arg;
} sched_devices_t;
void sched_set_devices(sched_t *s, const sched_devices_t *devices); // copied
void sched_devices_changed(sched_t *s); // a node that was refused may do now
void sched_find_served(sched_t *s);     // asks `serves` about each resource again
bool sched_has_resource(const sched_t *s, const char *name); // a node or a pod has named it
size_t sched_resources_len(const sched_t *s);

// ---- the plan ----------------------------------------------------------------------------------
typedef struct {
    const char *namespace_, *name, *uid;
} sched_victim_t;
typedef struct {
    // PREEMPT: the victims are to be deleted; until they are gone the pod waits for `node`.
    enum { SCHED_BIND, SCHED_EXPLAIN, SCHED_PREEMPT } kind;
    const char *namespace_, *name, *uid; // borrowed until the pod changes
    const char *node;                    // BIND, PREEMPT
    const sched_victim_t *victims;       // PREEMPT; in the arena
    size_t victims_len;
    const char *reason;  // EXPLAIN: of condition PodScheduled: "Unschedulable", "SchedulingGated"
    bool is_first;       // EXPLAIN: nothing was said of this pod before
    const char *message; // EXPLAIN: "0/3 nodes are available: …"; in the arena
} sched_action_t;
typedef struct {
    sched_action_t *actions;
    size_t actions_len;
    bool cut;        // a limit was reached: plan again
    int64_t wake_ms; // when time alone changes something; INT64_MAX: never
} sched_plan_t;
// Highest priority first, then first come. BIND: already assumed when this returns. EXPLAIN comes
// once per pod and message.
void sched_plan(sched_t *s, int64_t now_ms, size_t actions_max, arena_t *arena,
                sched_plan_t *ret_plan);
void sched_plan_print(const sched_plan_t *plan, text_t *out);

// ---- questions ---------------------------------------------------------------------------------
const char *sched_name(const sched_t *s); // of the scheduler
size_t sched_nodes_len(const sched_t *s);
size_t sched_pending_len(const sched_t *s); // those in back-off too
// Sums hold, trees agree with a fresh look, nobody is placed twice. Asserts; for tests.
void sched_check(sched_t *s);

// What of a pod the core reads, sharing parts with `pod`: for an informer's slim.
Core__Pod *sched_slim_pod(arena_t *arena, const Core__Pod *pod);
Core__Node *sched_slim_node(arena_t *arena, const Core__Node *node);
