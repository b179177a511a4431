// timeouts - how long the parts of a cluster wait before they treat a peer as failed.
//
// The user chooses one setting for the whole cluster. Each process has a current one,
// which may change while it runs, so actors read it at each use. An option in a component file
// wins.
//
//     troupe config ─► ConfigMap ─► machines/NODE ─► CONFIG/machines/timeouts ─► each process
//
// The file is there because links and the store start before the API answers. With `standard`,
// machines that have paused get more time (actors/shared/liveness/allowances.h).
#pragma once
#include "runtime/actor/kit.h"

#define TIMEOUTS_NAMESPACE "kube-system"
#define TIMEOUTS_CONFIGMAP "troupe-timeouts"
#define TIMEOUTS_KEY       "setting"
#define TIMEOUTS_ADAPT_KEY "adapt" // "off" makes `standard` fixed; earlier releases ignore it
#define TIMEOUTS_GROWN_KEY "grown" // the allowances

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

extern const timeouts_t timeouts_standard, timeouts_fixed, timeouts_patient;
// Finds "fast", "standard", "fixed" or "patient". ERR_INVALID names them.
err_t timeouts_find(const char *name, const timeouts_t **ret_timeouts, why_t *why) MUST_USE;
const timeouts_t *actor_timeouts(const actor_t *me);
// Returns leader_pause_ms, or the allowance of the leaders if that is longer.
int64_t actor_leader_pause_ms(const actor_t *me);

// When a peer sent its last message, and when it last sent one after a gap.
typedef struct {
    int64_t last_ms, returned_ms;
} peer_traffic_t;
void peer_traffic_note(peer_traffic_t *traffic, int64_t now_ms);
// Links keep their timeout while leaders have an allowance. Returns true if that explains a lost
// link to a leader: it has sent nothing for a while. A process that exits is noticed sooner.
bool actor_leader_may_be_pausing(const actor_t *me, const peer_traffic_t *traffic);

static inline int64_t timeout_or(int64_t option, int64_t otherwise) {
    return option == TIMEOUT_UNSET ? otherwise : option;
}
