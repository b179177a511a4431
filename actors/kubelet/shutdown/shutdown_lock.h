// shutdown_lock - delays a shutdown of the machine by an inhibitor lock of systemd-logind.
//
// systemd stops no unit while the lock is held. So pods end while their disks, mounts and VPNs
// still work, whatever units provide them.
//
// logind waits at most InhibitDelayMaxSec, 5 s by default. A file in /run raises that.
// libsystemd is loaded only here, so a machine without systemd does not need it.
// Source: org.freedesktop.login1(5), and systemd's page "Inhibitor Locks".
#pragma once
#include "runtime/actor/kit.h"

typedef struct shutdown_lock shutdown_lock_t;
// Is called with false when a shutdown has been cancelled, and at the start.
typedef void shutdown_lock_fn(actor_t *me, bool is_shutting_down);

// Returns NULL, and logs why, if the machine has no system bus.
shutdown_lock_t *shutdown_lock_new(actor_t *me, int64_t delay_ms, shutdown_lock_fn *on_change);
void shutdown_lock_destroy(shutdown_lock_t **lock);
// Ignores descriptors that are not its own. Returns false when the connection to the bus has ended.
bool shutdown_lock_on_fd(shutdown_lock_t *lock, int fd);
void shutdown_lock_release(shutdown_lock_t *lock); // the shutdown continues
