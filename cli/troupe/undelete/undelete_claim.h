// undelete_claim - finds the data of a deleted claim, and gives them back or erases them.
//
//     its volume is retained ─────────► the new claim binds to it
//     the folder is in a node's trash ─► the new claim gets a volume there, with that folder
#pragma once
#include "cli/troupe/backup/revival_batch.h"
#include "cli/troupe/undelete/deleted_store.h"
#include "k8s/core_v1.pb-c.h"

typedef struct {
    const topology_vars_t *vars;
    deleted_store_t *copies;
    revival_batch_t *plan;
} undelete_claims_t;

// Completes the plan for this claim. If one of its name exists, only `is_named` replaces its data.
err_t undelete_claim_plan(const undelete_claims_t *c, revived_object_t *r, bool is_named,
                          why_t *why) MUST_USE;
// Reserves retained volumes for the claims of the plan, and runs it.
err_t undelete_claims_run(undelete_claims_t *c, why_t *why) MUST_USE;
// Deletes the data of this deleted claim from the trash of its node.
err_t undelete_claim_erase(const undelete_claims_t *c, const Core__PersistentVolumeClaim *claim,
                           why_t *why) MUST_USE;
