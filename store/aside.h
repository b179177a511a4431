// aside - sets a damaged store aside, and finds one that was set aside, for a running member.
//
// Both need the folder above the store's, which a confined process does not see. So they are
// operations of its keeper, with the store's folder as their subject.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/confine/keeper.h"

// As offline_rebuild. After a success `why` has the new path of the old folder.
err_t aside_move(const char *dir, const char *mark, why_t *why) MUST_USE;
keeper_op_fn aside_op_move; // `arg` is the mark

// As offline_damaged_since.
const char *aside_find(arena_t *arena, const char *dir, int64_t since_wall_ms);
keeper_op_fn aside_op_find;
