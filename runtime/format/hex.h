// hex - writes bytes as two hexadecimal digits each. Pure.
#pragma once
#include "runtime/base/text.h"

typedef enum { HEX_LOWER, HEX_UPPER } hex_case_t;

// Writes 2 * len digits and a NUL.
void hex_print(const void *bytes, size_t len, hex_case_t letters, char *out);
void hex_add(text_t *out, const void *bytes, size_t len, hex_case_t letters);
// Returns the digits in lower case, in the arena.
const char *hex_encode(arena_t *arena, const void *bytes, size_t len);
