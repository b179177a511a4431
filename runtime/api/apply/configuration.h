// configuration - merges an apply configuration into an object, as server-side apply does, but
// without managers: nothing is removed, and there are no conflicts. Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

// Returns a new object. ERR_INVALID: `wanted` does not fit the kind, or it sets an atomic list, map
// or struct, whose other parts would be lost.
err_t configuration_apply(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                          const node_t *wanted, ProtobufCMessage **ret_obj, why_t *why) MUST_USE;
