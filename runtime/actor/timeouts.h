// timeouts - how long the parts of a cluster wait before they treat a peer as failed.
//
// The user chooses one of three settings for the whole cluster. Each process has a current one,
// which may change while it runs, so actors read it at each use. An option in a component file
// wins.
//
//     troupe timeouts ─► ConfigMap ─► machines/NODE ─► CONFIG/machines/timeouts ─► each process
//
// The file is there because links and the store start before the API answers.
#pragma once
#include "runtime/actor/kit.h"

#define TIMEOUTS_NAMESPACE "kube-system"
#define TIMEOUTS_CONFIGMAP "troupe-timeouts"
#define TIMEOUTS_KEY       "setting"

enum { TIMEOUT_UNSET = -1 }; // the value of an option that no file sets

typedef struct {
    const char *name;
    int64_t node_silent_ms;  // a node without a report is NotReady
    int64_t node_unheard_ms; // the same for a node that has not reported to this API server yet
    int64_t node_restart_ms; // the same after a clean stop
    int64_t toleration_s;    // of new pods, for a node that is not ready or not reachable
    int64_t link_ms;         // a TCP connection without traffic is closed
    int64_t connect_ms;      // an attempt to connect is given up
    // A leader of the store or of a role may pause for so long. 0: only for its usual timeout.
    int64_t leader_pause_ms;
} timeouts_t;

extern const timeouts_t timeouts_standard;
// Finds "fast", "standard" or "patient". ERR_INVALID names them.
err_t timeouts_find(const char *name, const timeouts_t **ret_timeouts, why_t *why) MUST_USE;
const timeouts_t *actor_timeouts(const actor_t *me);

static inline int64_t timeout_or(int64_t option, int64_t otherwise) {
    return option == TIMEOUT_UNSET ? otherwise : option;
}
