// version_file - reads a single file that an upgrade sends, and computes its checksum.
#pragma once
#include "actors/shared/bundle/single_file.h"
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"

typedef struct {
    single_file_t end; // what it says about itself
    bytes_t content;   // mapped
} version_file_t;      // begins zeroed

err_t version_file_open(const char *path, version_file_t *ret_file, why_t *why) MUST_USE;
void version_file_close(version_file_t *file);
// Returns the SHA-256 in hexadecimal digits.
const char *version_file_sum(arena_t *arena, bytes_t content);
