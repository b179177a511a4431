// nul - the character NUL inside C strings, as the two bytes C0 80 ("modified UTF-8"). No valid
// UTF-8 has them.
//
// JSON and YAML may have NUL in any string. Of objects only the data of ConfigMaps and the content
// of custom objects may. The two bytes stay inside a process: JSON, YAML and protobuf have NUL.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

#define NUL_ENCODED "\xc0\x80"

// Adds the bytes, each NUL as NUL_ENCODED.
void nul_encode(text_t *out, const char *bytes, size_t len);
// The other way. Borrows `text` if it has no NUL, else the result is in the arena.
bytes_t nul_decode(arena_t *arena, const char *text, size_t len);
size_t nul_count(const char *text);
