#include "runtime/format/base64.h"
#include "runtime/format/byte_vector.h"

// ---- blocks of 12 bytes and 16 letters ----------------------------------------------------------
enum { BLOCK_BYTES = 12 };
typedef uint32_t base64_groups_t __attribute__((vector_size(BYTE_VECTOR_LEN))); // 3 bytes in each

#if defined(__x86_64__) // the first processors with amd64 cannot shuffle bytes
#define SHUFFLES       __attribute__((target("ssse3")))
#define HAS_SHUFFLES() __builtin_cpu_supports("ssse3")
#else
#define SHUFFLES
#define HAS_SHUFFLES() true
#endif

// Returns how many bytes it has encoded. It reads 4 bytes beyond each block.
SHUFFLES static size_t print_blocks(const uint8_t *at, size_t len, char *out) {
    size_t done = 0;
    for (; len - done >= BYTE_VECTOR_LEN; done += BLOCK_BYTES, out += BYTE_VECTOR_LEN) {
        byte_vector_t in = byte_vector_load(at + done);
        base64_groups_t g = (base64_groups_t)__builtin_shufflevector(in, in, 2, 1, 0, 0, 5, 4, 3, 3,
                                                                     8, 7, 6, 6, 11, 10, 9, 9);
        byte_vector_t v = (byte_vector_t)((g >> 18 & 0x3f) | (g >> 4 & 0x3f00) |
                                          (g << 10 & 0x3f0000) | (g << 24 & 0x3f000000));
        // Each range of the alphabet adds its distance to the range before it.
        byte_vector_t letters =
            v + ('A' + ((v > 25) & ('a' - 'Z' - 1)) + ((v > 51) & ('0' - 'z' - 1)) +
                 ((v > 61) & ('+' - '9' - 1)) + ((v > 62) & ('/' - '+' - 1)));
        memcpy(out, &letters, sizeof letters);
    }
    return done;
}

// Returns how many letters it has decoded. It stops at a block that has another character.
SHUFFLES static size_t parse_blocks(const char *text, size_t len, uint8_t *out) {
    size_t done = 0;
    for (; len - done >= BYTE_VECTOR_LEN; done += BYTE_VECTOR_LEN, out += BLOCK_BYTES) {
        byte_vector_t c = byte_vector_load(text + done);
        byte_vector_t shift = ((c >= 'A') & (c <= 'Z') & -'A') |
                              ((c >= 'a') & (c <= 'z') & (26 - 'a')) |
                              ((c >= '0') & (c <= '9') & (52 - '0')) | ((c == '+') & (62 - '+')) |
                              ((c == '/') & (63 - '/'));
        if (byte_vector_first(shift == 0) < BYTE_VECTOR_LEN) break;
        base64_groups_t v = (base64_groups_t)(c + shift);
        byte_vector_t g =
            (byte_vector_t)((v & 0x3f) << 18 | (v & 0x3f00) << 4 | (v >> 10 & 0xfc0) | v >> 24);
        g = __builtin_shufflevector(g, g, 2, 1, 0, 6, 5, 4, 10, 9, 8, 14, 13, 12, 0, 0, 0, 0);
        memcpy(out, &g, BLOCK_BYTES);
    }
    return done;
}

// ---- whole texts --------------------------------------------------------------------------------
void base64_print(const uint8_t *at, size_t len, char *out) {
    static const char LETTERS[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    size_t done = HAS_SHUFFLES() ? print_blocks(at, len, out) : 0;
    out += done / 3 * 4;
    for (size_t i = done; i < len; i += 3) {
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
    size_t at = HAS_SHUFFLES() ? parse_blocks(text, len, out) : 0, done = at / 4 * 3, letters = 0;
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
