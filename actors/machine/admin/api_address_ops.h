// api_address_ops - reads and sets the one address of the API.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/network/api_address.h"

// Decides whether the masters can hold `host`. An address in this node's subnet must be free, or
// be `is_external`. `present` is the address that is set already, or NULL.
err_t api_address_choose(arena_t *arena, const topology_vars_t *vars, const char *host,
                         bool is_external, const api_address_t *present, api_address_t *ret,
                         why_t *why) MUST_USE;
err_t api_address_get(client_t *client, arena_t *arena, api_address_t *ret, why_t *why) MUST_USE;
// The host "" removes it.
err_t api_address_set(client_t *client, arena_t *arena, api_address_t address, why_t *why) MUST_USE;
// Returns the address if Troupe runs here and one is set; else this node's address. An API server
// that has just started is asked again for `wait_ms`.
const char *api_address_or_own(arena_t *arena, const topology_vars_t *vars, int64_t wait_ms);
