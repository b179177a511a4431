// byte_vector - 16 bytes that are processed at once. The compiler makes SSE of them on amd64 and
// NEON on arm64, so both run the same source. A comparison gives 0xff in each byte where it holds.
#pragma once
#include "runtime/base/check.h"
#if defined(__SSE2__)
#include <emmintrin.h>
#endif

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the first byte is the lowest of a word");

enum { BYTE_VECTOR_LEN = 16 };
// Signed, because SSE2 cannot compare unsigned bytes. Bytes from 0x80 on are negative.
typedef int8_t byte_vector_t __attribute__((vector_size(BYTE_VECTOR_LEN)));

static inline byte_vector_t byte_vector_load(const void *at) {
    byte_vector_t bytes;
    memcpy(&bytes, at, sizeof bytes);
    return bytes;
}

// Loads 4 to 16 bytes, and reads none behind them. Some of them appear more than once.
static inline byte_vector_t byte_vector_load_short(const char *at, size_t len) {
    typedef uint32_t quarters_t __attribute__((vector_size(BYTE_VECTOR_LEN)));
    size_t step = len < 8 ? 0 : 4;
    uint32_t first, second, third, last;
    memcpy(&first, at, 4);
    memcpy(&second, at + step, 4);
    memcpy(&third, at + len - 4 - step, 4);
    memcpy(&last, at + len - 4, 4);
    return (byte_vector_t)(quarters_t){first, second, third, last};
}

// Returns the index of the first byte for which a comparison holds, or BYTE_VECTOR_LEN.
static inline size_t byte_vector_first(byte_vector_t bytes) {
#if defined(__SSE2__)
    return (size_t)__builtin_ctz((unsigned)_mm_movemask_epi8((__m128i)bytes) |
                                 1U << BYTE_VECTOR_LEN);
#else
    uint64_t halves[2];
    memcpy(halves, &bytes, sizeof halves);
    if (!(halves[0] | halves[1])) return BYTE_VECTOR_LEN;
    return (size_t)(halves[0] ? __builtin_ctzll(halves[0]) : 64 + __builtin_ctzll(halves[1])) / 8;
#endif
}
