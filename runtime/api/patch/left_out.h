// left_out - the parts of an object that a merge patch does not name. They stay out of the tree
// that is patched: a copy of a message costs a tenth of the way through a tree and back.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

typedef struct {
    const ProtobufCMessage *fields; // has the top-level lists and structs; NULL: none
    const Meta__ObjectMeta *meta;   // has the managedFields; NULL: they are in the tree
} left_out_t;

// Returns the tree of the other parts. `patch` is a map.
node_t *left_out_split(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                       const node_t *patch, left_out_t *ret);
// Puts copies of the parts into the object that was read from the patched tree.
void left_out_restore(arena_t *arena, const left_out_t *left_out, ProtobufCMessage *obj);
