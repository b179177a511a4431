// restore_verb - what `troupe undelete` and the restores of a running cluster share: they show the
// plan, ask, create a Restore and follow it.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/backup/location.h"
#include "actors/shared/catalog/catalog_choice.h"
#include "actors/shared/restore/restore_batch.h"
#include "actors/steps/call/operation_follow.h"

#define RESTORE_CONSENT_HELP "go on although the namespace with this UID may have another owner"

// The options of `troupe restore` for a running cluster.
typedef struct {
    const store_ops_t *ops;
    catalog_choice_t choice;
    bool has_location;         // the user has named the location
    const char *identity;      // for encrypted files; may be NULL
    const char *part;          // "NAMESPACE", "NAMESPACE/CLAIM" or "NODE:/PATH"
    const char *as, *node;     // may be NULL
    const char *namespace_uid; // see restore_consent.h
    const char *repeat;        // the options that another command needs for the same copies
} restore_order_t;

typedef struct {
    operation_follower_t follower; // first, for its functions
    const store_ops_t *ops;
    Operations__RestoreSpec *spec;
    restore_client_t client;
    restore_batch_t batch; // the caller sets `part` and `options`
} restore_verb_t;

// Call restore_verb_done also after an error.
err_t restore_verb_init(restore_verb_t *v, arena_t *arena, const store_ops_t *ops, int64_t wait_ms,
                        why_t *why) MUST_USE;
void restore_verb_done(restore_verb_t *v);
// Returns true if the batch creates an object, or brings data.
bool restore_verb_has_work(const restore_verb_t *v);
// Asks for the consent that the batch needs, then the question. The spec is then bound to this
// plan. `agreed_uids` are separated by commas, and may be NULL.
err_t restore_verb_confirm(restore_verb_t *v, const char *agreed_uids, const char *question,
                           why_t *why) MUST_USE;
err_t restore_verb_run(restore_verb_t *v, why_t *why) MUST_USE;
// The same with the backup repository. `part` is NULL for missing volumes.
err_t restore_verb_run_from(restore_verb_t *v, const location_t *l, const restore_order_t *order,
                            const Steps__PartContent *part, why_t *why) MUST_USE;

// Creates what is missing of `order->part`, from the newest backup that has it. Of the objects that
// exist, only a claim that is named gets other data. In restore_only.c.
err_t restore_only(const location_t *l, const restore_order_t *order, why_t *why) MUST_USE;
// The same for a folder of a node, or for a claim that had the `volume` of a driver. For a folder
// `volume` is NULL. In restore_named.c.
[[nodiscard]] err_t restore_named(restore_verb_t *v, const location_t *l,
                                  const restore_order_t *order, const char *volume, why_t *why);
// Fetches each volume whose folder is missing on its node. It waits for nodes that are not Ready.
// In restore_missing.c.
err_t restore_missing(const location_t *l, const restore_order_t *order, why_t *why) MUST_USE;
