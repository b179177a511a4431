// restore_copy - changes an object for a copy of its namespace. Pure.
//
// A copy must never get the clients of its original, also not while the original is deleted and
// made anew. So nothing outside the cluster leads to it, it starts no scheduled work, and it
// writes to no volume that it shares with the original.
#pragma once
#include "actors/shared/restore/restore_object.h"

typedef struct {
    const char *refusal; // why the object is left out; NULL: it is part of the copy
    const char *changes; // such as "suspended"; NULL: none
} restore_copy_t;

// A refused object stays as it is.
restore_copy_t restore_copy_make(arena_t *arena, const restore_object_t *o);

// A claim without data could bind any free volume of its class, also that of the original. So it
// gets this class, and takes only the volume that is made for it.
#define RESTORE_COPY_CLASS "local-path"
void restore_copy_detach_claim(arena_t *arena, Core__PersistentVolumeClaim *claim);
