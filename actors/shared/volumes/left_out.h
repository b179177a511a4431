// left_out - decides which mounts inside a volume are gaps, since its copy lacks their files. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// On a PersistentVolume: the mount points that its last copy has left out, with commas between
// them.
#define LEFT_OUT_KEY "troupe.io/backup-left-out"

// Returns false if the mount has joined the backups itself, or is in the volume's
// HOST_DATA_WITHOUT_KEY. `all` are all PersistentVolumes. An empty `node` is any.
bool left_out_counts(arena_t *arena, const Core__PersistentVolume *volume,
                     const ProtobufCMessage *const *all, size_t len, const char *node,
                     const char *point);
// Returns the mount points in LEFT_OUT_KEY, and nullptr behind them.
const char **left_out_read(arena_t *arena, const Core__PersistentVolume *volume);
// Returns the name of the gap, for people. `owner` is that of the volume in the catalog.
const char *left_out_describe(arena_t *arena, const char *owner, const char *point);
