// set_pods - what DaemonSets and StatefulSets have in common around their plans: the pods that a
// plan is given, the revisions that these pods have, and what follows from a plan.
#pragma once
#include "actors/controllers/controller.h"

typedef struct {
    const Core__Pod **at; // the set's own, then those of its namespace without a controller
    size_t len, own_len;
} set_pods_t;

// `pods`: the position of the kind, which is indexed by its controllers.
set_pods_t set_pods(controller_t *c, size_t pods, const record_t *set);
// Names of the revisions that the own pods have; with room for one more.
const char **set_pods_revisions(controller_t *c, const set_pods_t *pods);

typedef struct {
    const ProtobufCMessage *status; // to be written; NULL: as it is
    bool cut;                       // there is more to do
    int64_t again_in_ms;            // INT64_MAX: not by itself
} set_rest_t;
// Inside sync, after the plan's actions. `sets`: the position of the set's kind.
void set_finish(controller_t *c, size_t sets, const record_t *set, const set_rest_t *rest);
