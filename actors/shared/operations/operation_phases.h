// operation_phases - what the plan of one kind is made of. Private to this folder.
//
// A phase is a function that is called again and again. It names its steps in order, and returns
// false at the first one that has not succeeded:
//
//     if (!plan_do(p, STEP_KEY(STEP_ID_FENCE, claim), fence)) return false;
//     if (has_pods(p)) return plan_poll(p, 100);
//     return plan_do(p, STEP_KEY(STEP_ID_COPY_LIVE, claim), copy);
//
// A step that has ended is not performed again: its key finds it in the status.
#pragma once
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/problems/problem.h"
#include "actors/shared/steps/step_key.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/base/canary.h"

enum { LOCK_REPOSITORY = 1, LOCK_VOLUMES = 2, LOCK_MACHINES = 4 };

typedef struct {
    const char *reason; // OPERATION_WAIT_…; NULL: the phase does not wait
    const char *what;   // for people
} operation_wait_t;

typedef struct {
    const operation_view_t *view;
    arena_t *arena;
    const cluster_objects_t *cluster;
    Operations__OperationStatus *status; // the next one
    int64_t quiet_ms;                    // since a step has ended or the phase has begun, at least
    // The results of the phase:
    const Operations__OperationStep *asked; // the running step that it has named
    step_request_t request;
    operation_wait_t wait;
    int64_t again_ms;
    bool gives_up;
} operation_plan_t;

typedef struct {
    const char *name;
    bool (*run)(operation_plan_t *p); // returns true when the phase is done
    unsigned locks;
    bool ignores_cancel;
    bool (*is_skipped)(const operation_plan_t *p); // so it waits for no lock; may be NULL
} operation_phase_t;

typedef struct {
    const ProtobufCMessageDescriptor *type;
    const operation_phase_t *phases; // ends with {0}; one is OPERATION_RELEASING
    void (*report)(const operation_plan_t *p, problems_t *out); // after a failure
} operation_type_t;
extern const operation_type_t backup_type, move_type, restore_type, upgrade_type;

// The first step of Releasing, if its node is Ready.
#define PLAN_STOP_STEP STEP_KEY(STEP_ID_STOP_LAST)

// ---- steps (operation_steps.c) ------------------------------------------------------------------
Steps__Step *plan_node_step(const operation_plan_t *p, const char *node,
                            Steps__Step__Action action);
// Returns the step if it has begun, else NULL.
Operations__OperationStep *plan_find(const operation_plan_t *p, step_key_t key);
// Begins the step if it is new. Returns it once it has succeeded or failed, else NULL.
const Operations__OperationStep *plan_try(operation_plan_t *p, step_key_t key,
                                          step_request_t request);
// The same, but a failure gives the operation up, and returns NULL.
const Operations__OperationStep *plan_do(operation_plan_t *p, step_key_t key,
                                         step_request_t request);
// Returns a master that is Ready, is not `except`, and has no step with the id `refusal`, or NULL.
// One on which the last such operation has failed comes last.
const char *plan_find_master(const operation_plan_t *p, step_id_t refusal, const char *except);
// Sets the node of the status to `named`, or else to such a master. Returns false while it waits.
bool plan_choose_master(operation_plan_t *p, const char *named, step_id_t refusal);
// Does that and plan_try. Without `named`, a failed step stays under the id `refusal`, and the next
// master gets it.
const Operations__OperationStep *plan_try_on_master(operation_plan_t *p, const char *named,
                                                    step_id_t refusal, step_key_t key,
                                                    Steps__Step *step);
// Adds a step that has nothing to do.
Operations__OperationStep *plan_add_done(operation_plan_t *p, step_key_t key);
void plan_drop(operation_plan_t *p, const Operations__OperationStep *step);
bool step_has_succeeded(const Operations__OperationStep *step); // it may be NULL
bool step_has_failed_with(const Operations__OperationStep *step, err_t err);
bool step_was_unreachable(const Operations__OperationStep *step); // it has failed for that reason
// Returns true if it has ended without its node: it was cancelled, or a master has refused the
// passwords for its repetition.
bool step_may_still_run(const Operations__OperationStep *step);
const Operations__StepResult *step_result(const Operations__OperationStep *step); // never NULL
// Applies the shell's knowledge to the running step.
void plan_take_progress(operation_plan_t *p);
// Marks the running step as cancelled if the phase has not named it.
void plan_cancel_unasked(operation_plan_t *p);

// ---- other results; all return false ------------------------------------------------------------
bool plan_poll(operation_plan_t *p, int64_t again_ms); // it keeps its locks
// Other operations may run meanwhile.
bool plan_wait(operation_plan_t *p, const char *reason, const char *what);
PRINTF_LIKE(2, 3) bool plan_fail(operation_plan_t *p, const char *format, ...);
// Records a failure, but the operation goes on.
void plan_note_failure(operation_plan_t *p, const char *cause);
// Releasing checks that the work is done. This is the cause if no other one is noted.
#define PLAN_STEPS_MISSING "its status lacks steps; it may have been edited"

Operations__OperationVolume *plan_add_volume(operation_plan_t *p, const char *name,
                                             const char *claim);
#define PLAN_EACH_VOLUME(p, v)                                                                \
    for (Operations__OperationVolume **v##_at = (p)->status->volumes, *v; /* NOLINT */        \
         v##_at && v##_at < (p)->status->volumes + (p)->status->n_volumes && ((v) = *v##_at); \
         v##_at++)
#define PLAN_TEXT(p, ...) arena_printf((p)->arena, __VA_ARGS__)

typedef struct {
    bool is_sent;      // the repository and the hook have the file
    bool is_done;      // it was given up only during its verification, which takes nothing from it
    bool lacks_copies; // only copies of volumes have failed, or their catalog
} backup_result_t;

backup_result_t backup_result(const Operations__OperationStatus *status);
