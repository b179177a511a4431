// cluster_ops - reads and changes the settings of the cluster through the API server.
#pragma once
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/settings/cluster_keys.h"

typedef struct {
    const char *timeouts;
    api_address_t address;
    const Core__ConfigMap *network; // NULL: there is none
} cluster_values_t;

// Completes `vars`, with regard to $TROUPE_SOCKET, and connects to the API server.
err_t cluster_ops_connect(arena_t *arena, topology_vars_t *vars, client_t **ret_client,
                          why_t *why) MUST_USE;
err_t cluster_ops_read(client_t *client, arena_t *arena, cluster_values_t *ret,
                       why_t *why) MUST_USE;
// Connects, makes the change, and returns the values before and after it.
// Writes nothing if one of the values is refused.
err_t cluster_ops_change(arena_t *arena, topology_vars_t *vars, const cluster_change_t *change,
                         cluster_values_t *ret_old, cluster_values_t *ret_new, why_t *why) MUST_USE;
// Returns the value as `troupe config set` takes it.
const char *cluster_values_get(arena_t *arena, const cluster_values_t *values,
                               const network_option_t *option);
// Print a changed setting in a sentence, and what the user still has to do.
void cluster_values_print_timeouts(arena_t *arena, const cluster_values_t *old,
                                   const cluster_values_t *now);
void cluster_values_print_address(arena_t *arena, const topology_vars_t *vars,
                                  const cluster_values_t *now);
