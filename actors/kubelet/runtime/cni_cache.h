// cni_cache - repairs the folder in which containerd keeps the results of CNI plugins.
//
// containerd writes these files without a sync, so a power cut can leave them empty. It then
// refuses to stop the sandboxes of before the cut, and their pods never start again. A missing file
// does no harm: the network of such a sandbox is gone with the boot.
#pragma once
#include <stddef.h>

#define CNI_CACHE_DIR "/var/lib/cni/results"

// Deletes the damaged results of Troupe's networks in `dir`. Returns their number.
size_t cni_cache_repair(const char *dir);
