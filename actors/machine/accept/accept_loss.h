// accept_loss - lets a machine go on without a disk, a folder or a file that a message has named.
//
// A file that is still there gets a new name. Only a damaged store that was replaced is deleted.
#pragma once
#include "actors/machine/topology/vars.h"

// `path` is absolute. Prints what was done. ERR_NOT_FOUND: Troupe misses nothing at that path.
err_t accept_loss(arena_t *arena, const topology_vars_t *vars, const char *path,
                  why_t *why) MUST_USE;
