// master_keys - asks the API servers which keys they have, and names the masters that differ.
#pragma once
#include "cli/client/client.h"
#include "troupe/keys.pb-c.h"

// Returns the states, that of the API server `to` first, or NULL without an answer. It waits up to
// 0.2 s for `masters_len` states.
const Keys__MasterStates *master_keys_ask(client_t *client, arena_t *arena, const char *to,
                                          size_t masters_len);
// Returns lines about the other masters, without the last line end, or NULL if all have the same
// keys and use them. Pure.
const char *master_keys_describe(arena_t *arena, const Keys__MasterStates *states);
