// arena_parts - what an arena offers to hot code that fills its memory at once.
#pragma once
#include "runtime/base/arena.h"

// Like arena_alloc, but the memory is not zeroed. Pages that are never filled cost nothing.
void *arena_take(arena_t *a, size_t size);
