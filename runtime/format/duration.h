// duration - Go's time.Duration as text: "1h30m0s", "1.5s", "0s". Pure.
#pragma once
#include "runtime/base/err.h"

enum { DURATION_TEXT_MAX = 40 }; // with the NUL

size_t duration_print(int64_t nanos, char out[DURATION_TEXT_MAX]); // returns the length
err_t duration_parse(const char *text, size_t len, int64_t *ret_nanos) MUST_USE; // ERR_MALFORMED
