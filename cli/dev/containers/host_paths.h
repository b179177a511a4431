// host_paths - warns of pods whose hostPath names a file of the user's computer. A node has its own
// file there, which is usually missing or empty. Only the site sees both.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "cli/dev/containers/site_access.h"
#include "runtime/base/map.h"

typedef struct {
    const site_access_t *access; // borrowed
    const char *shared;          // borrowed; see machine_root_enter
    map_t checked;               // the UIDs of the pods that need no event any more
} host_paths_t;

// Writes one event for each such pod. A failed one is written at the next call.
void host_paths_warn(host_paths_t *self, client_t *client, admin_list_t pods);
