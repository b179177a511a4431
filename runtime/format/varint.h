// varint - protobuf's numbers of variable length: seven bits in a byte, the lowest first.
#pragma once
#include "runtime/base/check.h"

enum { VARINT_MAX_BYTES = 10 };

static inline size_t varint_len(uint64_t value) {
    size_t len = 1;
    while (value >>= 7) len++;
    return len;
}

// Returns the end of what it wrote.
static inline uint8_t *varint_put(uint8_t *to, uint64_t value) {
    for (; value >= 0x80; value >>= 7) *to++ = (uint8_t)(value | 0x80);
    *to++ = (uint8_t)value;
    return to;
}

// Reads a number and advances *at. False: it is cut short, or has more than 64 bits.
static inline bool varint_take(const uint8_t **at, const uint8_t *end, uint64_t *ret_value) {
    uint64_t value = 0;
    for (unsigned shift = 0; *at < end && shift < 64; shift += 7) {
        uint8_t byte = *(*at)++;
        if (shift == 63 && byte > 1) return false;
        value |= (uint64_t)(byte & 0x7f) << shift;
        if (byte < 0x80) {
            *ret_value = value;
            return true;
        }
    }
    return false;
}
