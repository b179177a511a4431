// clean_path - gives all spellings of a path the same text, without reading the disk. Pure.
#pragma once
#include "runtime/base/arena.h"

// Returns the path from the root, without ".", "..", and repeated or final slashes.
const char *clean_path(arena_t *arena, const char *path);
