// cni_cache - reads and repairs the folder in which containerd keeps the results of CNI plugins.
//
// containerd writes these files without a sync, so a power cut can leave them empty. It then
// refuses to stop the sandboxes of before the cut, and their pods never start again. A missing file
// does no harm: the network of such a sandbox is gone with the boot.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/format/ip.h"
#include <stddef.h>

#define CNI_CACHE_DIR "/var/lib/cni/results"

// Deletes the damaged results of Troupe's networks in `dir`. Returns their number.
size_t cni_cache_repair(const char *dir);

typedef struct {
    const char *port;   // the node's end of the sandbox's link; NULL: not known
    cidr_t gateways[2]; // addresses of the bridge, with the lengths of their networks
    size_t gateways_len;
} cni_link_t;
// Reads the text of one result. Pure. In the arena.
cni_link_t cni_cache_parse_link(arena_t *arena, const char *text, const char *bridge);
// Reads the result of a sandbox in Troupe's network.
cni_link_t cni_cache_read_link(arena_t *arena, const char *dir, const char *sandbox,
                               const char *bridge);
