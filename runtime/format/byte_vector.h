// byte_vector - 16 bytes that are processed at once. The compiler makes SSE of them on amd64 and
// NEON on arm64, so both run the same source. A comparison gives 0xff in each byte where it holds.
#pragma once
#include "runtime/base/check.h"

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the first byte is the lowest of a word");

enum { BYTE_VECTOR_LEN = 16 };
// Signed, because SSE2 cannot compare unsigned bytes. Bytes from 0x80 on are negative.
typedef int8_t byte_vector_t __attribute__((vector_size(BYTE_VECTOR_LEN)));

static inline byte_vector_t byte_vector_load(const void *at) {
    byte_vector_t bytes;
    memcpy(&bytes, at, sizeof bytes);
    return bytes;
}

// Returns the index of the first byte that is not 0, or BYTE_VECTOR_LEN.
static inline size_t byte_vector_first(byte_vector_t bytes) {
    uint64_t halves[2];
    memcpy(halves, &bytes, sizeof halves);
    if (!(halves[0] | halves[1])) return BYTE_VECTOR_LEN;
    return (size_t)(halves[0] ? __builtin_ctzll(halves[0]) : 64 + __builtin_ctzll(halves[1])) / 8;
}
