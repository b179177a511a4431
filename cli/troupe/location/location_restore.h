// location_restore - brings volumes, a claim or a namespace from the location into the running
// cluster.
#pragma once
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/location/location.h"

typedef struct {
    const store_ops_t *ops;
    int64_t before_ms;         // no later copy is used
    bool has_time;             // the user has chosen `before_ms`
    const char *identity;      // for encrypted files; may be NULL
    const char *part;          // "NAMESPACE" or "NAMESPACE/CLAIM"
    const char *as, *node;     // may be NULL
    const char *namespace_uid; // see revival_consent.h
    const char *repeat;        // the options that --volumes needs to fetch the same copies
} location_order_t;

// Fetches each volume whose folder is missing on its node. It waits for nodes that are not Ready.
err_t location_restore_volumes(const location_t *l, const location_order_t *order,
                               why_t *why) MUST_USE;
// Creates what is missing of `part`, from the newest backup that has it. Of the objects that exist,
// only a claim that is named gets other data.
err_t location_restore_part(const location_t *l, const location_order_t *order,
                            why_t *why) MUST_USE;
