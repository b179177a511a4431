// own_volumes - lists the folders of this node's volumes, and gives one of them to a claim. Both
// work without the masters.
#pragma once
#include "actors/machine/topology/vars.h"
#include "runtime/base/text.h"

// Adds a table with the trash to `out`, or nothing if the node has no volume.
[[nodiscard]] err_t own_volumes_list(const topology_vars_t *vars, text_t *out, why_t *why);

typedef struct {
    const char *claim;    // "NAMESPACE/CLAIM"
    const char *folder;   // the name that the data have now
    const char *replaced; // the name of the claim's former data; nullptr: the data wait for it
    bool is_sized;
} own_volume_restored_t;

// `name` is from the list. `target` is "NAMESPACE/CLAIM", whose namespace has `uid` if that is
// known. With `target` nullptr it is the claim that had the data.
[[nodiscard]] err_t own_volumes_restore(arena_t *arena, const topology_vars_t *vars,
                                        const char *name, const char *target, const char *uid,
                                        own_volume_restored_t *ret, why_t *why);
