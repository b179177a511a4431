// base64 - the standard alphabet with padding (RFC 4648), read as Go reads it. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/err.h"

// Both results end with a NUL that is not counted. They are NULL past the arena's limit.
char *base64_encode(arena_t *arena, const void *bytes, size_t len);
// Also returns NULL if the text is not base64.
char *base64_decode(arena_t *arena, const char *text, size_t len, size_t *ret_len);

// The same for the caller's buffer, which has room for base64_size(len) letters, or `len` bytes.
static inline size_t base64_size(size_t len) { return (len + 2) / 3 * 4; }
void base64_print(const uint8_t *at, size_t len, char *out);
// ERR_MALFORMED: *ret_len is the place of the error in the text.
err_t base64_parse(const char *text, size_t len, uint8_t *out, size_t *ret_len) MUST_USE;
