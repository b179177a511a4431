// records - hands cached objects to pure functions, which take arrays of messages.
#pragma once
#include "runtime/client/record.h"

// Returns an array of pointers to the objects, in the arena.
static inline const void *records_objects(arena_t *arena, records_t records) {
    const ProtobufCMessage **objects =
        ARENA_ARRAY(arena, const ProtobufCMessage *, records.len + 1);
    for (size_t i = 0; i < records.len; i++) objects[i] = records.at[i]->object;
    return objects;
}
