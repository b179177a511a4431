// human_bytes - prints a size for people. Pure.
#pragma once
#include "runtime/base/arena.h"

const char *human_bytes(arena_t *arena, uint64_t bytes); // "12.3 MiB"
