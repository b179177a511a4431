// json_plain - finds the bytes of a string that json_write_string copies without an escape.
#pragma once
#include "runtime/format/byte_vector.h"

// Bytes that do not go out as they are. Above 0x7f only E2 may begin what Go escapes (U+2028,
// U+2029), and C0 a NUL: our strings are valid UTF-8.
static const bool JSON_ESCAPED[256] = {['"'] = true,  ['\\'] = true,      ['<'] = true,
                                       ['>'] = true,  ['&'] = true,       [0xe2] = true,
                                       [0xc0] = true, [0 ... 0x1f] = true};

static inline size_t json_first_escaped(byte_vector_t c) {
    return byte_vector_first((c == '"') | (c == '\\') | (c == '<') | (c == '>') | (c == '&') |
                             (c == (int8_t)0xe2) | (c == (int8_t)0xc0) | ((c & ~0x1f) == 0));
}

// Returns how many bytes at the start are not JSON_ESCAPED.
static inline size_t json_plain_len(const char *s, size_t len) {
    size_t i = 0;
    for (; len - i > BYTE_VECTOR_LEN; i += BYTE_VECTOR_LEN) {
        size_t first = json_first_escaped(byte_vector_load(s + i));
        if (first < BYTE_VECTOR_LEN) return i + first;
    }
    if (len - i >= 4 &&
        json_first_escaped(byte_vector_load_short(s + i, len - i)) == BYTE_VECTOR_LEN)
        return len;
    while (i < len && !JSON_ESCAPED[(uint8_t)s[i]]) i++;
    return i;
}
