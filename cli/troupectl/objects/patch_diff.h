// patch_diff - the difference of two objects of one kind as a strategic merge patch, so that a
// change leaves alone what others change at the same time. Pure.
#pragma once
#include "runtime/api/kinds.h"

// JSON text of the patch that makes `after` of `before`, in the arena; "{}": they are equal.
const char *patch_diff(arena_t *arena, const kind_t *k, const ProtobufCMessage *before,
                       const ProtobufCMessage *after);
