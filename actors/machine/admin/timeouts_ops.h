// timeouts_ops - reads and writes the cluster's setting of timeouts (runtime/actor/timeouts.h).
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/actor/timeouts.h"

// Returns the ConfigMap in the arena, or NULL if there is none.
err_t timeouts_get_map(client_t *client, arena_t *arena, const Core__ConfigMap **ret_map,
                       why_t *why) MUST_USE;
// Returns the setting's name, in the arena; "standard" if none is.
err_t timeouts_get(client_t *client, arena_t *arena, const char **ret_name, why_t *why) MUST_USE;
err_t timeouts_set(client_t *client, arena_t *arena, const timeouts_t *timeouts,
                   why_t *why) MUST_USE;
// Returns the name and what it means, in one line. `is_lone`: for the only node of a cluster that
// has no injected fault.
const char *timeouts_describe(arena_t *arena, const char *name, bool is_lone);
