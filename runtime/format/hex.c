#include "runtime/format/hex.h"

void hex_print(const void *bytes, size_t len, hex_case_t letters, char *out) {
    constexpr unsigned BASE = 16;
    const char *digits = letters == HEX_UPPER ? "0123456789ABCDEF" : "0123456789abcdef";
    const uint8_t *at = bytes;
    for (size_t i = 0; i < len; i++) {
        *out++ = digits[at[i] / BASE];
        *out++ = digits[at[i] % BASE];
    }
    *out = 0;
}

void hex_add(text_t *out, const void *bytes, size_t len, hex_case_t letters) {
    for (size_t i = 0; i < len; i++) {
        char pair[sizeof "ff"];
        hex_print((const uint8_t *)bytes + i, 1, letters, pair);
        text_addn(out, pair, 2);
    }
}

const char *hex_encode(arena_t *arena, const void *bytes, size_t len) {
    text_t out = {.arena = arena};
    hex_add(&out, bytes, len, HEX_LOWER);
    return text_str(&out);
}
