// wanted_world_read - lists the objects that decide what the nodes must serve.
#pragma once
#include "actors/machine/compare/node_wanted.h"

// Fills and indexes `world`, in the arena. It keeps a list of the Gateway API whose kind the
// controllers have not published. Call wanted_world_done also after an error.
[[nodiscard]] err_t wanted_world_read(client_t *client, arena_t *arena, wanted_world_t *world,
                                      why_t *why);
