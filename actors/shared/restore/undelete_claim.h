// undelete_claim - finds the data of a deleted claim. It also erases them. Pure.
//
//     its volume is retained ─────────► the new claim binds to it
//     the folder is in a node's trash ─► the new claim gets a volume there, with that folder
#pragma once
#include "actors/shared/restore/deleted_copies.h"
#include "actors/shared/restore/restore_batch.h"
#include "k8s/core_v1.pb-c.h"

typedef struct {
    restore_batch_t *batch;
    deleted_copies_t copies;
} undelete_claims_t;

// Completes the plan for this claim. If one of its name exists, only `is_named` replaces its data.
err_t undelete_claim_plan(const undelete_claims_t *c, restore_item_t *r, bool is_named,
                          why_t *why) MUST_USE;
// Frees the retained volume of a deleted claim, so that the next claim of that name binds to it.
err_t undelete_claim_reserve(restore_client_t *client, const Core__PersistentVolumeClaim *claim,
                             why_t *why) MUST_USE;
// Undoes that, unless a claim of that name exists.
err_t undelete_claim_unreserve(restore_client_t *client, const Core__PersistentVolumeClaim *claim,
                               why_t *why) MUST_USE;
typedef err_t undelete_claim_fn(restore_client_t *client, const Core__PersistentVolumeClaim *claim,
                                why_t *why);
// Deletes the data of this deleted claim from the trash of its node. The batch's text gets what
// stays.
err_t undelete_claim_erase(const undelete_claims_t *c, const Core__PersistentVolumeClaim *claim,
                           why_t *why) MUST_USE;
