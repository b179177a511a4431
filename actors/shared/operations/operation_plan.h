// operation_plan - decides the next status and the next step of an operation. Pure.
//
//     phase ─► phase ─► … ─► Releasing ─► phase ─► Succeeded
//       └── failure, cancel, restore ──┘   └─► Failed, Cancelled, Abandoned
//
// A step is stored as Running before it is performed, and its outcome before the next one begins.
// So a new leader repeats at most one step, and Releasing knows all that may have happened.
//
// The rule for running together: a phase names its locks, and begins only while no other operation
// holds one of them. An operation holds the locks of its stored phase, unless it has `waitingFor`.
// `troupe rotate` has no object. It holds the lock of the machines by a Lease (command_lease.h).
#pragma once
#include "actors/shared/operations/operation_view.h"
#include "troupe/api.pb-c.h"
#include "troupe/steps.pb-c.h"

// A step has one of `step`, `command` and `kind`.
typedef struct {
    Steps__Step *step;
    Steps__Step *receiver; // it runs with `step` on another node, and they exchange their data
    Steps__Step *grant;    // it runs first, and `step` gets its access

    const Api__PodExec *command;
    const char *pod_uid;

    const kind_t *kind; // a write: with `patch` a merge patch, with `uid` a deletion
    const char *ns, *name, *patch, *uid;
    const ProtobufCMessage *dry_run; // the creation of this object is only tried

    int64_t patience_ms; // it fails when it is unreachable for so long; 0: three minutes
    int64_t limit_ms;    // one attempt fails after so long; 0: never
    bool must_succeed;   // it is repeated after each failure
} step_request_t;

typedef struct {
    const Operations__OperationStatus *status; // to be stored; NULL: no change
    bool acquires;                             // that status takes a lock
    int64_t number;                            // names the step to perform or to continue; 0: none
    step_request_t request;
    int64_t again_ms; // decide again after this time; 0: only after a change of an operation
} operation_decision_t;

operation_decision_t operation_decide(const operation_view_t *view);
bool operation_holds_machines(const operation_t *op); // that lock
// Returns true if the verbs or the schedule have made this ended operation, and enough later ones.
bool operation_is_outdated(const operation_t *op, object_list_t operations);
