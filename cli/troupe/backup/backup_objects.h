// backup_objects - reads the objects of one namespace from the file of a backup.
#pragma once
#include "cli/troupe/admin/snapshot_ops.h"
#include "runtime/api/scheme.h"
#include "runtime/base/vec.h"

typedef struct {
    const kind_t *kind;
    ProtobufCMessage *message;
    const char *version; // the API version in which it was stored; may be NULL
} backup_object_t;

// Returns an object without a message if the value is corrupt. The result borrows from `value`.
backup_object_t backup_object_decode(arena_t *arena, const kind_t *kind, bytes_t value);

typedef struct {
    VEC(backup_object_t) all; // also the Namespace, and the PersistentVolumes of its claims
    text_t unreadable; // a line for each key of the namespace whose kind is not in the scheme
} backup_objects_t;

// `machine` has the keys for Secrets. The objects are in the arena.
err_t backup_objects_read(arena_t *arena, const char *path, const Store__SnapshotChunk *machine,
                          const scheme_t *scheme, const char *ns, backup_objects_t *ret,
                          why_t *why) MUST_USE;
// Returns NULL if there is none.
void *backup_objects_find(const backup_objects_t *objects, const kind_t *kind, const char *name);
