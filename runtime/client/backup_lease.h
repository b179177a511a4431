// backup_lease - reads the Lease that a master of release 0.3 holds while it makes a backup.
//
// Later releases do not take it. They only wait for its holder, until all masters are upgraded.
#pragma once
#include "runtime/api/kinds.h"

#define BACKUP_LEASE_NAMESPACE "kube-system"
#define BACKUP_LEASE_NAME      "troupe-backup"

typedef struct {
    int64_t revision, changed_ms;
} backup_lease_t; // begins zeroed

// Returns the holder, borrowed from `lease`, or NULL. The Lease is free when it has not changed for
// half a minute. `lease` may be NULL.
const char *backup_lease_holder(backup_lease_t *seen, const ProtobufCMessage *lease,
                                int64_t now_ms);
