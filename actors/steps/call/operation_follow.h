// operation_follow - creates the object of an operation for a verb, and shows its progress.
//
// Ctrl-C and SIGTERM give the operation up. A hangup only ends the verb.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/operations/operation_view.h"
#include <stdatomic.h>

typedef struct operation_follower {
    arena_t *arena;
    client_t *client;
    const kind_t *kind;
    operation_t *op;         // as last seen, in the arena
    int64_t start_within_ms; // a controller must take it up within this time
    int64_t pause_ms;        // the operation itself may keep the API away for so long
    // Prints the lines of one kind, while `op` still has the status before. It may be NULL.
    void (*show)(const struct operation_follower *f, const Operations__OperationStatus *next);
    // Prints advice below the line "Waiting for …". It may be NULL.
    void (*explain_wait)(struct operation_follower *f, const Operations__OperationStatus *next);
    bool has_bar;
    bool may_run;      // its object was created, or may have been, and is not known to be deleted
    bool is_cancelled; // its object was seen so
} operation_follower_t;

// Returns a new object with a name of its own. `creator` is the value of OPERATION_CREATOR.
operation_t *operation_follow_new(arena_t *arena, const kind_t *kind, ProtobufCMessage *spec,
                                  const char *creator);
// From now on, the first Ctrl-C or SIGTERM sets the returned flag. A later one ends the verb.
const atomic_bool *operation_follow_signals(void);
err_t operation_follow_create(operation_follower_t *f, why_t *why) MUST_USE;
// Returns when the operation has ended, or only waits to release something. ERR_TIMEOUT: it has not
// begun within `start_within_ms`; see `may_run`.
err_t operation_follow(operation_follower_t *f, why_t *why) MUST_USE;
// Prints how this status differs from that of `f->op`, which then gets it.
void operation_follow_show(operation_follower_t *f, const Operations__OperationStatus *status);
// Returns true, with the result of the verb, if there is nothing more to follow.
bool operation_follow_is_over(const operation_follower_t *f, err_t *ret_err, why_t *why);
// Lists what the plans of operations read.
err_t operation_follow_list(client_t *client, arena_t *arena, cluster_objects_t *ret,
                            why_t *why) MUST_USE;
