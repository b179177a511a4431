// statefulset_plan - which pods a StatefulSet makes, deletes and takes in; and its status.
//
// Pure. A pod's ordinal is the number at the end of its name: "web-0". Ordered sets do one step at
// a time, and only while every pod before it is available; parallel ones do all at once. A pod is
// made only when no pod has its name: two pods of one ordinal never run together.
//
//     make what is missing, from the first up ──► delete what is too many, from the last down
//                                             ──► replace pods of old revisions, from the last down
#pragma once
#include "actors/controllers/workloads/history_plan.h"

enum { STATEFULSET_BURST_MAX = 500 }; // writes in each step of a plan; the next plan goes on

typedef struct {
    const Apps__StatefulSet *set;
    const Core__Pod *const *pods; // of its namespace: controlled by it, or without a controller
    size_t pods_len;
    size_t own_len; // the first so many are known to be its own
    // The revision that it had, and the one that it shall have; may be the same.
    const Apps__ControllerRevision *current, *update;
    // A volume claim of the set's namespace; NULL: there is none.
    const Core__PersistentVolumeClaim *(*claim)(void *arg, const char *name);
    void *claim_arg;
    int32_t collisions;
    int64_t now_wall_ms;
} statefulset_view_t;

typedef enum {
    STATEFULSET_CREATE,  // `made`
    STATEFULSET_DELETE,  // `pod`, with its uid as precondition
    STATEFULSET_ADOPT,   // after a live look that the set still exists
    STATEFULSET_RELEASE, // its name or its labels are no longer those of a pod of the set
    STATEFULSET_LABEL,   // gives `pod` back the label with its name
    STATEFULSET_CLAIM,   // makes `claim`, which the next pod needs
    STATEFULSET_OWN,     // `json` to `claim`: its owner
} statefulset_action_kind_t;
typedef struct {
    statefulset_action_kind_t kind;
    const Core__Pod *pod; // of the view
    Core__Pod *made;
    const Core__PersistentVolumeClaim *claim;
    const char *json; // merge patch
} statefulset_action_t;
typedef struct {
    statefulset_action_t *actions;
    size_t actions_len;
    bool cut;                        // more is to be done than a plan may
    Apps__StatefulSetStatus *status; // NULL: as it should be
    int64_t again_in_ms;             // a ready pod becomes available then; INT64_MAX: never
} statefulset_plan_t;

void statefulset_plan(const statefulset_view_t *view, arena_t *arena, statefulset_plan_t *ret_plan);
void statefulset_plan_print(const statefulset_plan_t *plan, text_t *out);
