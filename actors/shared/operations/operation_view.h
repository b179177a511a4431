// operation_view - what the plan of an operation reads. All of it is borrowed.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/troupe/operation.h"

typedef struct {
    const ProtobufCMessage *const *at;
    size_t len;
} object_list_t;

// The objects of all namespaces.
typedef struct {
    object_list_t pods, claims, volumes, nodes, classes, budgets;
    object_list_t deployments, sets, cronjobs, jobs; // `sets` are StatefulSets
} cluster_objects_t;

// The state of the running step, as its shell knows it.
typedef struct {
    int64_t number; // 0: no step was started
    bool has_ended;
    err_t err;        // its result, or else that of the last attempt
    const char *text; // its progress, or why it has failed or cannot be reached; may be NULL
    int32_t percent;
    const Operations__StepResult *result; // may be NULL
    int64_t unreachable_ms; // every attempt to start or join it has failed for so long
} step_progress_t;

typedef struct {
    arena_t *arena; // gets the decision
    const operation_t *op;
    object_list_t operations; // all kinds; it may include `op`
    cluster_objects_t cluster;
    const char *const *masters; // the names of their nodes
    size_t masters_len;
    const char *store_id; // "": not known
    const char *acquirer; // an operation whose write for a lock may still arrive, or NULL
    const char *rotation; // the master on which `troupe rotate` runs, or NULL
    step_progress_t step;
    struct restore_client *client; // has the answers for a Restore, and gets its further requests
    int64_t now_wall_ms;
    int64_t quiet_ms; // since the status has changed. It begins anew with each leader
} operation_view_t;

// Returns the object, or NULL. `ns` is "" for a kind without namespace.
const void *object_list_find(object_list_t list, const char *ns, const char *name);
object_list_t object_list_in(arena_t *arena, object_list_t list, const char *ns);
// Returns the node if it exists and is Ready, else NULL.
const Core__Node *cluster_ready_node(const cluster_objects_t *cluster, const char *name);
