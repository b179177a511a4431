// restore_phases - what the files of a Restore's plan share. Private to this folder.
//
// Requests of restore_client.h are sent only while the status is stored. So a change of the status
// is durable before each request that follows it in the code.
#pragma once
#include "actors/shared/operations/operation_phases.h"
#include "actors/shared/restore/restore_batch.h"

#define RESTORE_OPEN_STEP STEP_KEY(STEP_ID_OPEN_REPOSITORY)
#define RESTORE_WAIT_STEP STEP_KEY(STEP_ID_AWAIT_OTHERS)

// ---- restore_steps.c ----------------------------------------------------------------------------
const Operations__RestoreSpec *restore_spec(const operation_plan_t *p);
// Returns the time of the latest copy that counts.
Steps__Fetch *restore_fetch(const operation_plan_t *p);
// Call it once the lock is taken. After a wait, no copy counts that is later than the Restore.
void restore_note_wait(operation_plan_t *p);
// Returns the client, for reads that are not those of another `moment`.
restore_client_t *restore_client_at(const operation_plan_t *p, const char *moment);
// Returns true without an error. An error other than RESTORE_PENDING gives the operation up.
bool restore_goes_on(operation_plan_t *p, err_t err, const why_t *why);
// Adds a line for people to the status, once.
PRINTF_LIKE(2, 3) void restore_note(const operation_plan_t *p, const char *format, ...);
Steps__Step *restore_master_step(const operation_plan_t *p, Steps__Step__Action action);
// As plan_try. A fetch gets its access.
const Operations__OperationStep *restore_try_on_node(operation_plan_t *p, step_key_t key,
                                                     Steps__Step *step, int64_t patience_ms);

// ---- restore_create.c ---------------------------------------------------------------------------
// Reads the objects that the master has taken from the backup.
err_t restore_read_part(const operation_plan_t *p, const Steps__PartContent **ret,
                        why_t *why) MUST_USE;
// Reads an object of the plan as it was.
err_t restore_read_source(const operation_plan_t *p, const char *source, restore_object_t *ret,
                          why_t *why) MUST_USE;
// Returns the new object, or with ERR_EXISTS the one that has its name. That may be of an earlier
// attempt. `key` is unique in the operation.
err_t restore_create(const operation_plan_t *p, const char *key, const restore_object_t *o,
                     const ProtobufCMessage **ret, why_t *why) MUST_USE;
// Returns "" for a namespace that the plan lacks, or has yet to create.
const char *restore_namespace_uid(const operation_plan_t *p, const char *name);
// Fails unless the namespace is still that of the plan.
err_t restore_check_namespace(const operation_plan_t *p, const char *moment, const char *name,
                              why_t *why) MUST_USE;
bool restore_prepare(operation_plan_t *p);
bool restore_create_objects(operation_plan_t *p);
bool restore_unreserve_volumes(operation_plan_t *p);
bool restore_give_owners(operation_plan_t *p);

// ---- restore_claims.c ---------------------------------------------------------------------------
bool restore_claims_bring(operation_plan_t *p);
// Completes the claims whose data have arrived, and takes the mark from the others.
bool restore_claims_release(operation_plan_t *p);

// ---- restore_volumes.c --------------------------------------------------------------------------
void restore_volumes_choose(operation_plan_t *p);
// Takes those that the node of spec.volumesOf lacks. Returns false while nodes are asked.
bool restore_volumes_choose_of_node(operation_plan_t *p);
bool restore_volumes_fetch(operation_plan_t *p);

// ---- restore_folder.c ---------------------------------------------------------------------------
bool restore_folder_choose(operation_plan_t *p);
bool restore_folder_fetch(operation_plan_t *p);
