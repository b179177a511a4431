// manifest_watch - starts `troupe manifests` from the parent process of a master, at the start and
// when the folder has changed. After a failure it tries again, with a back-off.
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/io/side_call.h"
#include <sys/types.h>

typedef struct {
    const topology_vars_t *vars; // NULL: this machine applies no folder
    uint64_t seen, applied;      // fingerprints of the folder: at the last look, at the last run
    int64_t look_ms;             // the next look
    int64_t retry_ms, delay_ms;  // 0: the last run succeeded
    side_call_t *reading;        // a look at the folder that has not ended in time; NULL: none
    int64_t reading_since_ms;
    bool has_reported_hang;
    pid_t pid;        // 0: none runs
    bool has_changed; // the folder, since the first run
} manifest_watch_t;

// `topology` is borrowed.
manifest_watch_t manifest_watch_init(const topology_t *topology);
// Call it after every wake-up, once the cluster serves. Returns when to call it again, on the
// monotonic clock. Without the folder it asks for no wake-up.
int64_t manifest_watch_look(manifest_watch_t *w);
void manifest_watch_done(manifest_watch_t *w); // kills a run
