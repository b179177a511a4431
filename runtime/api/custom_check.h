// custom_check - applies the schema of a custom kind to its objects: pruning, defaults and
// validation. Nothing is done for a kind without a schema.
//
// An update parses each top-level field once, and does not prune those that it leaves unchanged.
#pragma once
#include "runtime/api/custom.h"

// Removes unknown fields and adds defaults. `old` is NULL, or an object that conforms to this kind.
// Returns the tree of the new content for custom_validate, or NULL without a schema.
node_t *custom_conform(arena_t *arena, const kind_t *k, ProtobufCMessage *obj,
                       const ProtobufCMessage *old);

typedef struct {
    const ProtobufCMessage *obj, *old; // old is NULL for a new object
    node_t *content; // of obj, from custom_conform; it is changed. NULL: it is parsed again
} custom_write_t;
// A rule that an unchanged value breaks gives a warning instead of an error.
void custom_validate(const kind_t *k, const custom_write_t *write, field_errors_t *errors,
                     warnings_t *warnings);
