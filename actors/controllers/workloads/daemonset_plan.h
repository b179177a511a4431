// daemonset_plan - on which nodes a DaemonSet makes and deletes pods; and its status.
//
// Pure. A pod is made for a node: its node affinity names it, and the scheduler binds it there.
// Each node that the template selects and whose taints it tolerates has one pod. An update replaces
// old pods node by node: it deletes them first (maxUnavailable), or makes the new ones first
// (maxSurge).
#pragma once
#include "actors/controllers/workloads/history_plan.h"

enum { DAEMONSET_BURST_MAX = 250 }; // creations, and deletions, in one plan (Kubernetes')

// A node whose pods failed: the next one is replaced after a back-off.
typedef struct {
    const char *node;
    int64_t until_wall_ms;
} daemonset_rest_t;

typedef struct {
    const Apps__DaemonSet *set;
    const Core__Node *const *nodes;
    size_t nodes_len;
    const Core__Pod *const *pods; // of its namespace: controlled by it, or without a controller
    size_t pods_len;
    size_t own_len;                         // the first so many are known to be its own
    const Apps__ControllerRevision *update; // the present template's
    const daemonset_rest_t *rests;
    size_t rests_len;
    const char *const *names_kept; // names of creations whose outcome is unknown
    size_t names_kept_len;
    size_t create_max; // in this plan; 1 after a failure
    int32_t collisions;
    int64_t now_wall_ms;
    uint64_t seed; // of the names
} daemonset_view_t;

typedef enum {
    DAEMONSET_CREATE,  // `made`, for `node`
    DAEMONSET_DELETE,  // `pod`
    DAEMONSET_REPLACE, // `pod` has failed on `node`: deletes it, and the node's back-off grows
    DAEMONSET_ADOPT,   // after a live look that the set still exists
    DAEMONSET_RELEASE, // its labels no longer match
} daemonset_action_kind_t;
typedef struct {
    daemonset_action_kind_t kind;
    const Core__Pod *pod; // of the view
    const char *node;
    Core__Pod *made;
} daemonset_action_t;
typedef struct {
    daemonset_action_t *actions;
    size_t actions_len;
    bool cut;                      // more is to be done than a plan may
    Apps__DaemonSetStatus *status; // NULL: as it should be
    int64_t again_in_ms;           // INT64_MAX: nothing is waited for
} daemonset_plan_t;

void daemonset_plan(const daemonset_view_t *view, arena_t *arena, daemonset_plan_t *ret_plan);
void daemonset_plan_print(const daemonset_plan_t *plan, text_t *out);
