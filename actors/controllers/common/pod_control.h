// pod_control - the pods that a controller makes for an object: names of creations whose outcome is
// unknown, the cause of a refusal, and the events. For ReplicaSets and every later kind that makes
// pods.
#pragma once
#include "actors/controllers/controller.h"

// What is remembered of an object's pods between two syncs; zeroed: nothing.
typedef struct {
    VEC(char *) names_kept; // the next creations take these, so that a retry collides with itself
    char *create_failure;   // why the last creation was refused; NULL: it was not
} pod_control_t;
void pod_control_done(pod_control_t *p);

// Inside sync, before the plan: forgets the names of pods that turned out to exist.
void pod_control_refresh(controller_t *c, size_t pods, pod_control_t *p, const char *ns);
// Inside outcome: takes outcomes of pods, and nothing else. `owners`, `pods`: positions in the
// controller's table of followed kinds; the key is the owner's.
void pod_control_outcome(controller_t *c, size_t owners, size_t pods, pod_control_t *p,
                         const write_t *w, const api_failure_t *failure);
// Would an owner see no difference between these two states of a pod? Most changes are like that: a
// pod gets its node, a container its id.
bool pod_records_alike(const record_t *was, const record_t *is);
