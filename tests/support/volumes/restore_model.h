// restore_model - deleted namespaces, their data and their backup, for kubelet_args_t.sim_step.
//
// The namespace "old-N" had a claim, a ConfigMap that owned a Secret, and a Deployment without
// pods. Each third one also had a pod that is refused now, so its restore fails at the end.
#pragma once
#include "tests/support/api_rig.h"
#include "troupe/steps.pb-c.h"

enum { RESTORE_MODEL_NAMESPACES = 6 };

typedef struct {
    const char *home; // the node whose trash has the data
    Steps__PartContent *backup;
    bool has_data; // they wait for the claim, or it has them
} model_namespace_t;

typedef struct {
    api_rig_t *rig;
    double failure_chance; // for each step
    model_namespace_t all[RESTORE_MODEL_NAMESPACES];
    int len;
    const char *broken; // the first promise that was broken, or NULL
} restore_model_t;

// Creates the namespaces on the nodes w1 and w2, saves them and deletes them.
void restore_model_init(restore_model_t *m, api_rig_t *rig);
bool restore_model_takes(const Steps__Step *step);
int64_t restore_model_step(restore_model_t *m, const Steps__Step *step, arena_t *arena,
                           Steps__Report *report);
// Checks what must hold at each moment.
void restore_model_tick(restore_model_t *m);
// Checks a namespace whose restore has ended.
void restore_model_judge(restore_model_t *m, int number, bool has_succeeded);
