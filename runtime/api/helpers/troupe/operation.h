// operation - what the kinds of the group troupe.io share: long work with one status. Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "troupe/operations.pb-c.h"

#define OPERATION_GROUP     "troupe.io"
// A deleted operation stays until it has released what it has frozen, locked or stopped.
#define OPERATION_FINALIZER "troupe.io/release"
// On the objects of the verbs and the schedule. The controller deletes old ones with this label.
#define OPERATION_CREATOR   "troupe.io/created-by"
// An object that a controller creates as this field manager keeps the managedFields that it has.
#define OPERATION_RESTORER  "troupe-restore"

// The last phases. The first three are also states of steps and volumes.
#define OPERATION_SUCCEEDED "Succeeded"
#define OPERATION_FAILED    "Failed"
#define OPERATION_CANCELLED "Cancelled"
#define OPERATION_ABANDONED "Abandoned" // a restore or another tool has brought the object back
#define OPERATION_RUNNING   "Running"
#define OPERATION_DEFERRED  "Deferred"  // a volume that a Backup copies after the others
#define OPERATION_RELEASING "Releasing" // the phase that each ending passes

// The values of `waitingReason`. The first three end by themselves.
#define OPERATION_WAIT_OPERATION   "Operation"
#define OPERATION_WAIT_ROTATION    "Rotation"
#define OPERATION_WAIT_SYNC        "Sync" // of a replicated volume
#define OPERATION_WAIT_MASTER      "Master"
#define OPERATION_WAIT_NODE        "Node"
#define OPERATION_WAIT_VOLUME_NODE "VolumeNode" // the node of the first volume that is Running
#define OPERATION_WAIT_RETRY       "Retry"

#define OPERATION_FOLDER_KEPT "FolderKept" // the reason of a volume that a Restore has not fetched

enum { UPGRADE_TIMEOUT_S = 180, UPGRADE_TIMEOUT_MIN_S = 10 }; // for a machine's trial

// The layout of all these kinds. Each spec begins with `cancel`.
typedef struct {
    ProtobufCMessage base;
    Meta__ObjectMeta *metadata;
    ProtobufCMessage *spec;
    Operations__OperationStatus *status;
} operation_t;

const Operations__OperationStatus *operation_status(const operation_t *op); // never NULL
bool operation_has_ended(const operation_t *op);
bool operation_is_cancelled(const operation_t *op); // by its spec, or by a deletion
// Returns true if `a` has ended after `b`. Both must have ended.
bool operation_is_later(const operation_t *a, const operation_t *b);
// Returns true if `a` has the kind and subject of `b`, and has ended later: with a success, or with
// problems. The subject is what the spec has of the fields `namespace`, `claim` and `only`.
bool operation_supersedes(const operation_t *a, const operation_t *b);
// Returns the name for kubectl: "backup.troupe.io/NAME".
const char *operation_name(arena_t *arena, const operation_t *op);
const Operations__OperationStep *operation_running_step(const operation_t *op); // or NULL
const char *operation_phase(const operation_t *op);
// Returns its step, what it waits for, or its failure; "": none.
const char *operation_state(arena_t *arena, const operation_t *op);
// Returns the name under which a master keeps the objects of this Restore. A verb leaves them
// before there is a UID, and never uses a name twice.
const char *operation_part_name(const operation_t *op);
