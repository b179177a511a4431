// upgrade_model - the versions and trials of simulated machines, for kubelet_args_t.sim_step.
//
// The file "/N" holds the version 0.4.N, and "/N-bad" one that exits during its trial. A restart
// kills the machine's actors. The machines whose names begin with "m" are the masters.
#pragma once
#include "runtime/base/map.h"
#include "runtime/sim/sim.h"
#include "troupe/steps.pb-c.h"

enum { UPGRADE_MODEL_MACHINES_MAX = 8 };

typedef struct {
    const char *name, *running, *installed;
    const char *next;     // it is about to restart with this version; NULL: it is not
    int64_t process;      // counts its restarts
    int64_t trial_end_ms; // 0: it is not on trial
} model_machine_t;

typedef struct {
    arena_t arena;
    sim_t *sim;
    model_machine_t machines[UPGRADE_MODEL_MACHINES_MAX];
    size_t len;
    map_t done; // "OPERATION": it has a backup. "OPERATION/MACHINE": it has begun that trial
    int64_t confirmed;
    const char *broken; // the first promise that was broken, or NULL
} upgrade_model_t;

void upgrade_model_init(upgrade_model_t *m, sim_t *sim, const char *const *names, size_t len);
void upgrade_model_done(upgrade_model_t *m);
int64_t upgrade_model_step(upgrade_model_t *m, const Steps__Step *step, arena_t *arena,
                           Steps__Report *report);
bool upgrade_model_has_trial(const upgrade_model_t *m);
// Restarts the machines whose trial begins or fails. Call it between two runs of the simulator.
void upgrade_model_tick(upgrade_model_t *m);
