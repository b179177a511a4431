// sched_state - the scheduler core's own data, as its tables of rules see it. Not for others.
#pragma once
#include "actors/scheduler/sched_core.h"
#include "runtime/api/helpers/budget.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/base/bytes.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum {
    RES_CPU,     // milli
    RES_MEMORY,  // bytes
    RES_STORAGE, // ephemeral, bytes
    RES_PODS,
    RES_FIRST_OTHER,
};
// What a pod that names no request is taken to use when nodes are scored (not when they are
// filtered), as kube-scheduler does it: else a thousand of them go to one node.
#define SCHED_DEFAULT_CPU_MILLI INT64_C(100)
#define SCHED_DEFAULT_MEMORY    (INT64_C(200) << 20)

typedef struct sched_pod sched_pod_t;
typedef struct sched_class sched_class_t;

typedef struct {
    const char *ip, *protocol;
    int32_t port;
} sched_port_t; // ip "": all of the node's
typedef struct {
    sched_port_t port;
    sched_pod_t *pod;
} sched_used_port_t; // strings: the pod's class

// Why devices do not fit for a class. The texts are owned.
typedef struct {
    uint64_t as_of; // s->devices_changed + s->nodes_changed
    imap_t by_slot; // slot + 1 -> text
    char *of_pod;   // on no node; NULL: it depends on the node
} sched_refusals_t;

// A larger request counts as this one, 64 TiB, and a node has less. So the sums for 100,000 pods of
// a node, and the products of scores, fit into 64 bits.
#define SCHED_AMOUNT_MAX (INT64_C(1) << 46)

// The first resources of a pod that have no column. Only nodes add columns: there are few, and they
// stay for ever.
enum { SCHED_UNKNOWN_MAX = 4 };
typedef struct {
    const char *names[SCHED_UNKNOWN_MAX];
    size_t len;
} sched_unknown_t;

// Pods that every rule treats alike: one template, one namespace, one owner.
struct sched_class {
    arena_t arena;         // holds signature and spec
    bytes_t signature;     // packed spec: two classes are one if it is equal
    const Core__Pod *spec; // the slimmed pod it was made from, without name and node
    int64_t request[SCHED_RESOURCES_MAX];
    int64_t scored_cpu, scored_memory; // request with defaults
    const sched_port_t *ports;
    size_t ports_len;
    const char *only_node; // the one that its affinity names, as of DaemonSets' pods; NULL: any
    int32_t priority;
    bool gated;
    bool has_rules; // about other pods
    bool is_beyond; // asks for a resource that has no column: fits nowhere
    sched_unknown_t unknown;
    bool has_had_turn; // sched_turns.h

    size_t pods_len;                   // all pods of the class, in whatever state
    imap_t on_node;                    // node slot + 1 -> count of placed and assumed pods
    imap_t leaving;                    // of these, those that are being deleted
    VEC(sched_pod_t *) pending;        // by arrival; [pending_first, len); NULL: has left
    size_t pending_first, pending_len; // len: those that have not left
    size_t explain_from;               // pending[…]: told of `message` up to here
    uint64_t failed_at;                // s->room when nothing fitted; 0: not tried since
    int64_t preempt_at_ms;             // not sooner: the last preemption found no node
    char *reasons;                     // told to pods that displace others, owned; NULL: not yet
    int64_t reasons_ms;                // when they were worked out
    bool is_listed;                    // in s->with_pending
    char *message;                     // why, as last worked out, owned; NULL: not yet
    int64_t message_ms;                // when
    size_t message_nodes;              // there were then
    uint64_t message_room;             // s->room then
    uint64_t hash;                     // of the signature
    sched_class_t *same_hash;          // next class with that hash

    // By slot, as of the last decision, when rules about other pods speak about the class; else
    // NULL.
    uint8_t *pair_no; // sched_pair_no_t
    int32_t *pair_score;
    sched_refusals_t *refusals; // owned; NULL: it needs no devices, or is a shape

    sched_class_t *shape; // what filters and scores read of it, shared with classes that differ
                          // only in labels, namespace and owner; NULL: this is a shape
    // The tree of a shape, or of a class that is on most nodes: tree[i] is the slot with the best
    // key among the leaves below i; leaves start at tree_cap. keys[slot] < 0: a filter says no. A
    // shape has no pods of its own: what a class' own pods on a node cost is taken off when its
    // best node is looked for.
    int32_t *keys;
    uint32_t *tree;
    uint64_t tree_cap;    // s->slots_cap it was built for
    uint64_t seen_change; // s->changes up to here are in the tree
    uint64_t used_at;     // for choosing whose tree goes
};

// Why rules about pods beside pods refuse a node.
typedef enum {
    PAIR_YES,
    PAIR_NO_SPREAD,
    PAIR_NO_SPREAD_LABEL,
    PAIR_NO_AFFINITY,
    PAIR_NO_ANTI_AFFINITY,
    PAIR_NO_OTHERS_ANTI_AFFINITY,
} sched_pair_no_t;

// From POD_NOMINATED on a pod is counted on a node.
typedef enum {
    POD_PENDING,
    POD_BACKOFF,
    POD_NOMINATED, // others make room for it there
    POD_ASSUMED,
    POD_PLACED,
} sched_pod_state_t;
struct sched_pod {
    char *key, *uid; // "ns/name"
    char *namespace_, *name;
    sched_class_t *class_;
    sched_pod_state_t state;
    uint32_t slot; // has_slot
    sched_pod_t *next_on_node, *prev_on_node;
    bool is_victim;  // while victims are chosen
    bool is_leaving; // is being deleted
    uint8_t failures;
    uint32_t explained; // hash of the message last told; 0: none
    uint64_t arrival;
    int64_t revision;
    size_t pending_at;     // pending: its place in the class' list
    int64_t not_before_ms; // backoff; nominated: how long it waits for its victims
    uint64_t seen_room;    // nominated: s->room when other nodes were looked at
};
static inline bool has_slot(const sched_pod_t *pod) { return pod->state >= POD_NOMINATED; }

// A PodDisruptionBudget, as far as preemption respects it.
typedef struct {
    char *key; // "ns/name"
    arena_t arena;
    const char *namespace_;
    const selector_t *selector; // NULL: selects none
    int64_t allowed;
} sched_budget_t;

typedef struct {
    char *name;
    bool exists;            // else only pods that name it
    arena_t arena;          // holds `node`
    const Core__Node *node; // slimmed: name, labels, taints, unschedulable, allocatable
    VEC(sched_used_port_t) ports;
    sched_pod_t *pods; // that are counted on it, linked by next_on_node
    uint32_t pods_len;
} sched_node_t;

// A label that rules about other pods divide the nodes by. Its values have numbers, from 1.
typedef struct {
    char *key;
    uint32_t *domain; // by slot: the number of the node's value; 0: it has none, or does not exist
    uint32_t len;     // numbers given
    uint64_t as_of;   // s->nodes_changed
} sched_topology_t;

struct sched {
    char *scheduler_name;
    sched_node_t *nodes;         // by slot
    size_t slots_len, slots_cap; // cap: a power of two
    VEC(uint32_t) free_slots;
    map_t slot_of;    // node name -> slot + 1
    size_t nodes_len; // that exist

    // Columns, by slot.
    int64_t *allocatable[SCHED_RESOURCES_MAX];
    int64_t *used[SCHED_RESOURCES_MAX];
    int64_t *scored_cpu, *scored_memory; // used, with defaults
    char *resource_names[SCHED_RESOURCES_MAX];
    size_t resources_len;

    uint64_t nodes_changed;             // counts slots and nodes that came, went or changed
    arena_t judging;                    // of one judging of rules about other pods
    VEC(sched_topology_t *) topologies; // in the order they were met

    map_t pods;                // key -> sched_pod_t
    VEC(sched_class_t *) anti; // classes whose pods keep others away
    imap_t classes;            // hash of the signature -> sched_class_t, chained by same_hash
    imap_t shapes;             // the same of shapes; pods_len counts their classes
    VEC(uint32_t) frontier;    // of a search for the best node
    VEC(sched_class_t *) with_pending; // classes that have pending pods (is_listed), any order
    VEC(sched_pod_t *) backoff, nominated;
    VEC(sched_budget_t *) budgets;
    uint32_t preempt_from; // slot: where the search for victims begins
    uint64_t arrivals, uses;
    arena_t scratch; // for one signature
    size_t trees_len;
    size_t rules_waiting; // listed classes with rules about other pods
    size_t pending_len;
    sched_namespace_fn *find_namespace; // may be NULL
    void *namespace_arg;
    map_t deferred; // namespaces whose classes the last plan did not all try (sched_turns.h)

    uint64_t room;         // counts changes that may make a waiting pod fit; from 1
    uint32_t *change_log;  // ring: slots in the order they changed
    size_t change_log_cap; // power of two
    uint64_t changes;

    sched_devices_t devices;
    uint64_t devices_changed;
    bool devices_are_late;               // the last search for a node was cut short
    bool is_served[SCHED_RESOURCES_MAX]; // by devices, on nodes that do not have the resource
};

static inline const char *slot_name(const sched_t *s, uint32_t slot) { return s->nodes[slot].name; }
static inline uint32_t count_on(const imap_t *by_slot, uint32_t slot) {
    return (uint32_t)(uintptr_t)imap_get(by_slot, slot + UINT64_C(1));
}
// Pods of this class on this node.
static inline uint32_t class_count_on(const sched_class_t *c, uint32_t slot) {
    return count_on(&c->on_node, slot);
}

// ---- rules
// ---------------------------------------------------------------------------------------- A filter
// says whether a node will do. Its reasons are worked out only when nothing else will.
typedef struct {
    const char *text;
    bool helped_by_leaving; // would the node do if pods left it? (preemption's question)
} sched_reason_t;
enum { SCHED_REASONS_MAX = SCHED_RESOURCES_MAX + SCHED_UNKNOWN_MAX };
typedef struct {
    sched_reason_t at[SCHED_REASONS_MAX];
    size_t len;
} sched_reasons_t;

typedef struct {
    const char *name; // kube-scheduler's plugin of the same job
    bool (*passes)(const sched_t *s, const sched_class_t *c, uint32_t slot);
    void (*explain)(const sched_t *s, const sched_class_t *c, uint32_t slot, arena_t *arena,
                    sched_reasons_t *ret_reasons);
    bool is_about_room; // refuses a node for what its pods use
    bool is_about_pods; // refuses it for which pods are there
} sched_filter_t;
extern const sched_filter_t sched_filters[]; // in order; ends with a row without name

// 0 … SCHED_SCORE_MAX, higher is better; weighted and summed.
enum { SCHED_SCORE_MAX = 100 * 1000 };
typedef struct {
    const char *name;
    int weight;
    int32_t (*score)(const sched_t *s, const sched_class_t *c, uint32_t slot);
} sched_score_t;
extern const sched_score_t sched_scores[];
// What the class' own pods on a node take off what the node is worth to a shape.
int32_t sched_own_pods_cost(const sched_class_t *c, uint32_t slot);
// What its preferred rules about other pods add to it.
int32_t sched_pairs_worth(const sched_class_t *c, uint32_t slot);

// ---- classes
// -------------------------------------------------------------------------------------- The class
// of a pod, made when missing; counts the pod in.
sched_class_t *sched_class_take(sched_t *s, const Core__Pod *pod);
void sched_class_drop(sched_t *s, sched_class_t **c); // counts a pod out
void sched_class_free(sched_class_t *c);
// The slot with the highest key, the first of equals; UINT32_MAX: none will do.
uint32_t sched_class_best(sched_t *s, sched_class_t *c);
int32_t sched_key(const sched_t *s, const sched_class_t *c, uint32_t slot); // < 0: does not fit
// Why not, for every existing node, in one sentence of Kubernetes' form; in the arena. The first
// without a word about preemption.
const char *sched_class_reasons(sched_t *s, sched_class_t *c, arena_t *arena);
const char *sched_class_message(sched_t *s, sched_class_t *c, arena_t *arena);
size_t sched_resource(const sched_t *s, const char *name); // its column; SCHED_RESOURCES_MAX: none
// Counts the requests of all classes for the columns from `first` on, which are new.
void sched_classes_add_columns(sched_t *s, size_t first);
bool tolerates(const sched_class_t *c, const Core__Taint *taint);

// ---- pods beside pods (sched_pairs.c) ----------------------------------------------------------
bool sched_class_keeps_away(const sched_class_t *c); // has required anti-affinity
bool sched_class_has_rules(const sched_class_t *c);  // of its own about other pods
void sched_class_forget_pairs(sched_class_t *c);
void sched_topologies_done(sched_t *s);
bool sched_class_has_pairs(sched_t *s, const sched_class_t *c); // must be judged for each decision
void sched_class_judge_pairs(sched_t *s, sched_class_t *c);     // fills pair_no and pair_score
// Returns whether pods of `other` count in a required rule that decides where `c` may go.
bool sched_classes_are_paired(sched_t *s, sched_class_t *c, const sched_class_t *other);
bool sched_node_affinity_holds(const sched_t *s, const sched_class_t *c, uint32_t slot);
bool sched_taints_are_tolerated(const sched_t *s, const sched_class_t *c, uint32_t slot);
bool sched_ports_collide(const sched_class_t *a, const sched_class_t *b);
// Are ports that the class wants in use by pods of no lower priority?
bool sched_ports_are_held(const sched_t *s, const sched_class_t *c, uint32_t slot);
bool sched_ports_are_its_own(const sched_t *s,
                             const sched_pod_t *pod); // nobody else uses them there

// ---- devices (sched_devices.c) ------------------------------------------------------------------
// Both are for classes with `refusals`. The shape's keys must be up to date for the second.
sched_verdict_t sched_devices_try(const sched_t *s, const sched_class_t *c, uint32_t slot);
uint32_t sched_devices_best(sched_t *s, const sched_class_t *c);
void sched_refusals_done(sched_refusals_t *refusals);

// ---- pods on their way (sched_core.c) -----------------------------------------------------------
void sched_place(sched_t *s, sched_pod_t *pod, uint32_t slot, sched_pod_state_t state);
void sched_read_allocatable(sched_t *s, uint32_t slot); // from its node
void sched_unplace(sched_t *s, sched_pod_t *pod);
void sched_count_on_node(const sched_pod_t *pod, int by); // in on_node and leaving of its class
void sched_pend(sched_t *s, sched_pod_t *pod);
void sched_unpend(sched_t *s, sched_pod_t *pod);

// ---- preemption (sched_preempt.c) ---------------------------------------------------------------
typedef struct {
    uint32_t slot; // UINT32_MAX: no node becomes free enough
    sched_pod_t **at;
    size_t len; // 0: they are leaving already
} sched_victims_t;
// Which pods must go so that one of this class fits?
sched_victims_t sched_preempt(sched_t *s, sched_class_t *c, arena_t *arena);
void sched_nominate(sched_t *s, sched_pod_t *pod, uint32_t slot, int64_t now_ms);
void sched_leave_nominated(sched_t *s, sched_pod_t *pod);
// The next nominated pod that fits: it is assumed on its node. NULL: none.
sched_pod_t *sched_next_nominated(sched_t *s, int64_t now_ms, int64_t *ret_wake_ms);
void sched_budgets_done(sched_t *s);
