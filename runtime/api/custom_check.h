// custom_check - applies the schema of a custom kind to its objects: pruning, defaults and
// validation. Nothing is done for a kind without a schema.
//
// A top-level field that an update leaves unchanged is not pruned, and is parsed only once.
#pragma once
#include "runtime/api/custom.h"

// Removes unknown fields and adds defaults. `old` is NULL, or an object that conforms to this kind.
// Returns the tree of the new content for custom_validate, or NULL without a schema.
node_t *custom_conform(arena_t *arena, const kind_t *k, ProtobufCMessage *obj,
                       const ProtobufCMessage *old);

bool custom_has_status_default(const kind_t *k);
// Finds each null that the schema forbids. A server-side apply must not have one; in other writes
// custom_conform drops it.
void custom_check_nulls(const kind_t *k, const node_t *manifest, field_errors_t *errors);

typedef struct {
    const ProtobufCMessage *obj, *old; // old is NULL for a new object
    // The tree that custom_conform returned for obj. Validation changes it. NULL: obj is parsed.
    node_t *content;
    bool skips_strict_checks; // see strict.h
} custom_write_t;
// A rule that an unchanged value breaks gives a warning instead of an error.
void custom_validate(const kind_t *k, const custom_write_t *write, field_errors_t *errors,
                     warnings_t *warnings);
