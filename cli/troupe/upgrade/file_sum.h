// file_sum - the checksum by which a machine verifies the file that it has received.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"

// Returns the SHA-256 in hex digits, as sha256sum prints it. In the arena.
const char *file_sum(arena_t *arena, bytes_t content);
