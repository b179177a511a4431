#include "runtime/format/base64.h"

void base64_print(const uint8_t *at, size_t len, char *out) {
    static const char LETTERS[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    for (size_t i = 0; i < len; i += 3) {
        size_t have = len - i < 3 ? len - i : 3;
        uint32_t v = (uint32_t)at[i] << 16 | (have > 1 ? (uint32_t)at[i + 1] << 8 : 0) |
                     (have > 2 ? at[i + 2] : 0);
        *out++ = LETTERS[v >> 18];
        *out++ = LETTERS[v >> 12 & 63];
        *out++ = have > 1 ? LETTERS[v >> 6 & 63] : '=';
        *out++ = have > 2 ? LETTERS[v & 63] : '=';
    }
}

static int base64_value(char c) {
    if (c >= 'A' && c <= 'Z') return c - 'A';
    if (c >= 'a' && c <= 'z') return c - 'a' + 26;
    if (c >= '0' && c <= '9') return c - '0' + 52;
    return c == '+' ? 62 : c == '/' ? 63 : -1;
}

// Go ignores the ends of lines.
static size_t skip_line_ends(const char *text, size_t len, size_t at) {
    while (at < len && (text[at] == '\n' || text[at] == '\r')) at++;
    return at;
}

// What follows the last letter at `at`, with `rest` letters in the last group of four. Returns the
// place that Go reports as wrong; SIZE_MAX: none.
static size_t wrong_padding(const char *text, size_t len, size_t at, size_t rest) {
    if (at == len) return rest ? len - rest : SIZE_MAX;
    if (text[at] != '=' || rest < 2) return at;
    at = skip_line_ends(text, len, at + 1);
    if (rest == 2 && at == len) return len;
    if (rest == 2 && text[at] != '=') return at - 1;
    if (rest == 2) at = skip_line_ends(text, len, at + 1);
    return at < len ? at : SIZE_MAX;
}

err_t base64_parse(const char *text, size_t len, uint8_t *out, size_t *ret_len) {
    size_t done = 0, letters = 0, at = 0;
    uint32_t bits = 0;
    for (; (at = skip_line_ends(text, len, at)) < len; at++) {
        int v = base64_value(text[at]);
        if (v < 0) break;
        bits = bits << 6 | (uint32_t)v;
        if (++letters % 4 == 0) {
            out[done++] = (uint8_t)(bits >> 16);
            out[done++] = (uint8_t)(bits >> 8);
            out[done++] = (uint8_t)bits;
        }
    }
    *ret_len = wrong_padding(text, len, at, letters % 4);
    if (*ret_len != SIZE_MAX) return ERR_MALFORMED;
    if (letters % 4 == 2) out[done++] = (uint8_t)(bits >> 4);
    if (letters % 4 == 3) out[done++] = (uint8_t)(bits >> 10), out[done++] = (uint8_t)(bits >> 2);
    *ret_len = done;
    return ERR_OK;
}

char *base64_encode(arena_t *arena, const void *bytes, size_t len) {
    char *text = arena_alloc(arena, base64_size(len) + 1);
    if (text) base64_print(bytes, len, text);
    return text;
}

char *base64_decode(arena_t *arena, const char *text, size_t len, size_t *ret_len) {
    uint8_t *bytes = arena_alloc(arena, len + 1);
    return bytes && !base64_parse(text, len, bytes, ret_len) ? (char *)bytes : NULL;
}
