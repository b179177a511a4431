// history - performs the plan of a StatefulSet's or a DaemonSet's revisions (history_plan.h).
#pragma once
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/workloads/history_plan.h"

// What is remembered of an owner's revisions between two syncs; zeroed: nothing.
typedef struct {
    int32_t collisions; // names found taken by others since the status was written
    int32_t counted;    // status.collisionCount when they were
    adopter_t adopter;
} history_memory_t;
void history_forget(history_memory_t *m);

// Inside sync. `status_collisions`: status.collisionCount. Fills what the plan needs of the caches
// and of the memory, and plans.
void history_decide(controller_t *c, const adoption_t *what, history_memory_t *m,
                    int32_t status_collisions, history_view_t *view, history_plan_t *ret_plan);
void history_perform(controller_t *c, const adoption_t *what, history_memory_t *m,
                     const ProtobufCMessage *owner, const history_plan_t *plan);
// Inside outcome: takes outcomes of revisions and of the question whether the owner lives.
void history_outcome(controller_t *c, const adoption_t *what, history_memory_t *m, const write_t *w,
                     const ProtobufCMessage *obj, const api_failure_t *failure);
