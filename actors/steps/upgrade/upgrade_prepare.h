// upgrade_prepare - what comes before this program takes the place of another release on one
// machine: by packages, by `install` or from the source.
#pragma once
#include "actors/machine/admin/store_ops.h"

// Does nothing unless another release runs on this machine, or one before 0.5 has run last. Fails
// if something would stop working (changed_defaults.h), and on a worker of older masters. On a
// running master it then saves the objects and keys, for the way back.
[[nodiscard]] err_t upgrade_prepare(arena_t *arena, const store_ops_t *ops, why_t *why);
