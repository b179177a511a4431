// rfc3339 - times as text, "2026-11-22T12:00:00Z", read and written as Go does it. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/err.h"

enum { TIME_TEXT_MAX = 40 }; // with the NUL

// Writes the time in UTC, with `digits` of the fraction (0 to 9). Returns the length.
size_t rfc3339_print(int64_t seconds, int32_t nanos, int digits, char out[TIME_TEXT_MAX]);
// Writes whole seconds, and returns `buf`.
char *rfc3339_of_ms(int64_t wall_ms, char buf[static TIME_TEXT_MAX]);
// Accepts any offset and a fraction. ERR_MALFORMED.
err_t rfc3339_parse(const char *text, size_t len, int64_t *ret_seconds,
                    int32_t *ret_nanos) MUST_USE;
// Returns Go's error message for a text that rfc3339_parse refuses.
const char *rfc3339_error(arena_t *arena, const char *malformed);
