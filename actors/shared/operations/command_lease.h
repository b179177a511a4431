// command_lease - reads a Lease that a command holds while it works. Operations wait for it.
#pragma once
#include "runtime/api/kinds.h"

#define COMMAND_LEASE_NAMESPACE "kube-system"
#define ROTATION_LEASE_PREFIX   "troupe-rotate-" // each command has its own

// Returns true for the Lease of a rotation, also an expired one.
bool command_lease_is_of_rotation(const ProtobufCMessage *lease);
// Returns the holder if that Lease was renewed within half a minute of now, else NULL.
const char *command_lease_rotating(const ProtobufCMessage *lease, int64_t now_wall_ms);
