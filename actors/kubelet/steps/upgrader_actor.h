// upgrader_actor - runs the steps of `troupe upgrade` on a witness, which has no kubelet.
//
//     API server ── UpgradeStep ──► upgrader/NODE ──► troupe upgrade-step (root)
//
// No topology names it, since earlier releases would refuse that file. It is added when the
// witness's process is divided (actors/machine/topology/separation.h).
#pragma once
#include "runtime/actor/kit.h"

typedef struct {
    const char *data_dir;
} upgrader_args_t;

extern const actor_def_t upgrader_actor;
