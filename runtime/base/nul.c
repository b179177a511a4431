#include "runtime/base/nul.h"

enum { ENCODED_BYTES = sizeof NUL_ENCODED - 1 };

void nul_encode(text_t *out, const char *bytes, size_t len) {
    const char *end = bytes + len, *nul;
    for (; (nul = memchr(bytes, 0, (size_t)(end - bytes))); bytes = nul + 1) {
        text_addn(out, bytes, (size_t)(nul - bytes));
        text_add(out, NUL_ENCODED);
    }
    text_addn(out, bytes, (size_t)(end - bytes));
}

bytes_t nul_decode(arena_t *arena, const char *text, size_t len) {
    if (!memmem(text, len, NUL_ENCODED, ENCODED_BYTES))
        return (bytes_t){(const uint8_t *)text, len};
    text_t out = {.arena = arena};
    text_reserve(&out, len);
    for (size_t i = 0; i < len; i++) {
        bool is_nul = len - i >= ENCODED_BYTES && memcmp(text + i, NUL_ENCODED, ENCODED_BYTES) == 0;
        text_addn(&out, is_nul ? "" : text + i, 1);
        i += is_nul;
    }
    return (bytes_t){(const uint8_t *)text_str(&out), out.len};
}

size_t nul_count(const char *text) {
    size_t count = 0;
    for (; (text = strstr(text, NUL_ENCODED)); text += ENCODED_BYTES) count++;
    return count;
}
