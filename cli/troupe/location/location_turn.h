// location_turn - lets one master at a time write to the location.
//
// Masters that started together make their backups together. They would fail on each other's
// locks, and one would run a pod's `troupe.io/after-backup` during the copy of another. The turn is
// a Lease, which a child process renews. It is free when it has not changed for half a minute.
#pragma once
#include "cli/troupe/location/location.h"
#include <sys/types.h>

typedef struct {
    const location_t *location;
    pid_t renewer; // 0: the Lease is not held
} location_turn_t;

// Waits while another master has the turn. It fails if the Lease cannot be read or written, unless
// the store reports that this is the only master. The caller must hold this machine's lock of
// backups. Call location_turn_done also after an error.
err_t location_turn_init(location_turn_t *turn, const location_t *l, why_t *why) MUST_USE;
void location_turn_done(location_turn_t *turn);
