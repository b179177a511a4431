// without_managers - leaves the long managedFields out of an object before it becomes a tree.
#pragma once
#include "runtime/api/kinds.h"

// Returns a copy of the topmost struct and of the metadata. All other parts are shared.
static inline ProtobufCMessage *object_without_managers(arena_t *arena,
                                                        const ProtobufCMessage *obj) {
    ProtobufCMessage *copy = arena_dup(arena, obj, obj->descriptor->sizeof_message);
    Meta__ObjectMeta *meta = arena_dup(arena, object_meta_read(obj), sizeof *meta);
    meta->n_managedfields = 0;
    *(Meta__ObjectMeta **)((char *)copy + obj->descriptor->fields[0].offset) = meta;
    return copy;
}
