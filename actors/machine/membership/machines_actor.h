// machines_actor - keeps a machine's folder of certificates equal to the cluster's Machine objects.
//
//     Machine objects ──watch──► machines/NODE ──► CONFIG/machines/NAME.cert ──► links and rights
//
// The links of the machine follow the folder, also without a leader and after a restart. The first
// master registers itself and the other files that it finds (folder_plan.h). It works with files,
// so it belongs on a dispatcher of its own.
//
// On a master or witness it accepts moved.NewAddress from the other ones (moved_actor.h), also
// while the store has no leader, and answers with moved.LinkedMember.
//
// It also takes part in the rotation of machines' keys (key_queries.h).
// It also copies the setting of timeouts into the folder (timeouts_file.h).
//
// Asks apiserver: Watch; of a master its own API server: Create, Patch.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"

typedef struct {
    const char *folder; // "/etc/troupe/machines"
} machines_args_t;

extern const machines_args_t machines_args_default;
extern const config_field_t machines_config[]; // kind: Machines
extern const actor_def_t machines_actor;
