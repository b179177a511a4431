// import_omit - chooses the objects that do not move, because Troupe makes or has them itself.
// Pure.
#pragma once
#include "actors/machine/import/import_objects.h"

#define IMPORT_LOCAL_PATH "rancher.io/local-path" // k3s' provisioner

// Sets `is_left_out`, also for all objects that those own. `is_k3s`: the source is k3s on this
// machine, so its CA stays. `settings` are those of the new cluster.
void import_omit(import_objects_t *all, bool is_k3s, const node_t *settings);
// Returns true if k3s puts a file or folder of this name into its folder of manifests.
bool import_omit_is_packaged(const char *file);
