// client_scheme - asks the API server for the custom kinds.
#pragma once
#include "actors/shared/command/client.h"
#include "runtime/api/scheme.h"

// Returns the compiled and the custom kinds, with one reference.
err_t client_scheme(client_t *client, arena_t *arena, const scheme_t **ret_scheme,
                    why_t *why) MUST_USE;
