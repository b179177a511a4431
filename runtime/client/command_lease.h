// command_lease - reads a Lease that a command holds while it works. Operations wait for it.
#pragma once
#include "runtime/api/kinds.h"

#define COMMAND_LEASE_NAMESPACE "kube-system"
#define BACKUP_LEASE_NAME       "troupe-backup"  // only masters of release 0.3 take it
#define ROTATION_LEASE_PREFIX   "troupe-rotate-" // each command has its own

typedef struct {
    int64_t revision, changed_ms;
} command_lease_t; // begins zeroed

// Returns the holder, borrowed from `lease`, or NULL. The Lease is free when it has not changed for
// half a minute. `lease` may be NULL.
const char *command_lease_holder(command_lease_t *seen, const ProtobufCMessage *lease,
                                 int64_t now_ms);

// Returns true for the Lease of a rotation, also an expired one.
bool command_lease_is_of_rotation(const ProtobufCMessage *lease);
// Returns the holder if that Lease was renewed within half a minute of now, else NULL.
const char *command_lease_rotating(const ProtobufCMessage *lease, int64_t now_wall_ms);
