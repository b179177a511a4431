// manifest_owners - finds the objects whose deletion would let the garbage collector delete data.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "runtime/api/scheme.h"
#include "runtime/base/map.h"

// Adds each object that owns a claim or another holder of data (inventory_holds_data), directly or
// through other objects. The key is the owner's uid. The value is a text in the arena, such as
// "PersistentVolumeClaim db-1". After an error the map is incomplete.
err_t manifest_owners_find(client_t *client, arena_t *arena, const scheme_t *scheme, map_t *owners,
                           why_t *why) MUST_USE;
