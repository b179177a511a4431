// number - whole numbers in text, and sums of numbers that users have chosen. Pure.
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

// These return the nearest number that fits.
static inline int64_t number_sum(int64_t a, int64_t b) {
    int64_t sum;
    return !ckd_add(&sum, a, b) ? sum : a < 0 ? INT64_MIN : INT64_MAX;
}
static inline int64_t number_product(int64_t a, int64_t b) {
    int64_t product;
    if (!ckd_mul(&product, a, b)) return product;
    return (a < 0) != (b < 0) ? INT64_MIN : INT64_MAX;
}
static inline int64_t number_within(int64_t value, int64_t limit) { // of -limit and limit
    return value > limit ? limit : value < -limit ? -limit : value;
}

// A longer duration counts as this one, 136 years. It can be added to a time, printed as a date,
// and counted in nanoseconds by containerd.
#define NUMBER_DURATION_MAX_S (INT64_C(1) << 32)
static inline int64_t number_duration_ms(int64_t seconds) {
    return number_within(seconds, NUMBER_DURATION_MAX_S) * 1000;
}
