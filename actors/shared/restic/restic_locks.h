// restic_locks - removes the locks that ended processes have left in a repository.
//
// A plain `restic unlock` is not used. It tests a process by SIGHUP, which ends whichever program
// has that process id now. It also succeeds while other locks stay, so a copy would fail only at
// its end, after the freeze.
#pragma once
#include "actors/shared/restic/restic.h"

// ERR_CONFLICT: a lock may still be in use, and none was removed.
err_t restic_locks_clear(const restic_t *r, why_t *why) MUST_USE;
