// move_plan - decides which claims move together, and whether their pods can follow. Pure.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/vec.h"

typedef struct {
    // In the claim's namespace; `sets` are StatefulSets.
    admin_list_t pods, claims, deployments, sets, cronjobs, jobs;
    // In the whole cluster.
    admin_list_t volumes, nodes;
} move_view_t;

typedef struct {
    const char *claim;
    const Core__PersistentVolume *volume;
    const char *node; // that has it now
} move_item_t;

typedef struct {
    const Core__Node *to;
    VEC(move_item_t) items; // the named claim, and all built-in ones that share a pod with them
    VEC(const Core__Pod *) pods; // that use them
} move_plan_t;

// Refuses a move after which a pod would be gone, or could not run.
err_t move_plan_init(move_plan_t *plan, arena_t *arena, const move_view_t *view, const char *claim,
                     const char *to, why_t *why) MUST_USE;
void move_plan_done(move_plan_t *plan);
bool move_plan_has_pod(const move_plan_t *plan, arena_t *arena, const Core__Pod *pod);
// Returns the folder if this volume of the pod is a hostPath, also by its claim. Otherwise NULL.
const char *move_plan_host_path(const move_view_t *view, const Core__Volume *volume);
// Returns why the pod must not be stopped for this move, or NULL.
const char *move_plan_pod_problem(const move_plan_t *plan, const Core__Pod *pod);
