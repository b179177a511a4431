// number - whole numbers in text. Pure.
#pragma once
#include "runtime/base/check.h"

// Reads a whole text as a decimal number, with or without a sign. Returns false, and leaves
// *ret_value unchanged, for other text, for NULL, and for a number outside of min..max.
bool number_parse(const char *text, int64_t min, int64_t max, int64_t *ret_value);

// Returns 0 to 15, or -1 for a character that is no hexadecimal digit.
static inline int number_hex_digit(char c) {
    if (c >= '0' && c <= '9') return c - '0';
    return (c | 32) >= 'a' && (c | 32) <= 'f' ? (c | 32) - 'a' + 10 : -1;
}
