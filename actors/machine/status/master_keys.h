// master_keys - asks the API servers which keys they have, and names the masters that differ.
#pragma once
#include "actors/shared/command/client.h"
#include "actors/shared/problems/problem.h"
#include "troupe/keys.pb-c.h"

// Returns the states, that of the API server `to` first. It waits up to 0.2 s for `masters_len`
// states.
err_t master_keys_ask(client_t *client, arena_t *arena, const char *to, size_t masters_len,
                      const Keys__MasterStates **ret_states, why_t *why) MUST_USE;
// Appends the other masters that have other keys, or cannot use theirs. Pure.
void master_keys_find_problems(const Keys__MasterStates *states, problems_t *out);
