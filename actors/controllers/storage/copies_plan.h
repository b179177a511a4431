// copies_plan - decides the controller's part of a replicated volume's verdict: where the second
// copy is, when it is asked to take over, and how a doubt ends. Pure.
//
// The controller never makes a copy the primary, except at the end of a doubt. It only asks, and
// the node of the second copy writes that itself (actors/kubelet/replicas/replica_plan.h).
#pragma once
#include "actors/shared/volumes/verdict.h"

enum { COPIES_REPLACE_MS = 10 * 60 * 1000 };

typedef struct {
    const verdict_t *verdict;
    int64_t revision;                                       // the latest known one of the store
    bool primary_is_ready, second_is_ready, second_is_gone; // their nodes
    bool second_is_stopped; // its node is still Ready, and Troupe does not run there
    bool is_failover_due;   // the primary's node is lost, and its pods wait no longer
    bool is_second_wanted;  // no pod runs, and one can run only on the node of the second copy
    bool is_ending;         // the volume is deleted
    int64_t unwhole_ms;     // for how long it has not been whole
    const char *spare;      // a node that could get the second copy; NULL: none
    int64_t port;           // a free one, for a verdict without
} copies_view_t;

// Returns false if the verdict stays as it is.
bool copies_plan(const copies_view_t *view, verdict_t *ret_next) MUST_USE;
