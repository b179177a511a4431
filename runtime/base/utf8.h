// utf8 - checking, repairing and stepping through UTF-8 (RFC 3629: no overlong forms, no
// surrogates, nothing above U+10FFFF).
#pragma once
#include "runtime/base/text.h"

bool utf8_is_valid(const char *s, size_t len);
// The character at `s`; U+FFFD for a byte that starts none. `ret_len` is how many bytes it
// takes (1 for a bad one).
uint32_t utf8_at(const char *s, size_t len, size_t *ret_len);
size_t utf8_put(uint32_t c, char out[4]); // how many bytes were written
// Returns the number of characters: of the bytes that do not continue one.
static inline size_t utf8_count(const char *s, size_t len) {
    size_t count = 0;
    for (size_t i = 0; i < len; i++) count += ((uint8_t)s[i] & 0xc0) != 0x80;
    return count;
}
// How many of the first `max` bytes are whole characters: where a text may be cut.
size_t utf8_cut(const char *s, size_t max);
// A copy with U+FFFD for each bad byte; NULL: `s` is valid as it is. *returned*.
char *utf8_mend(const char *s) MUST_USE;
// The same for bytes that may hold NUL, which is replaced, too.
void utf8_add_mended(text_t *out, const char *bytes, size_t len);
// Adds text that a terminal shows and does not obey. ESC becomes ^[ and CR becomes \r, as in
// kubectl. Other control characters, except tabs and line feeds, become ^X or \u0080.
void utf8_add_for_terminal(text_t *out, const char *s, size_t len);
// Writes a text in that way.
void utf8_print_for_terminal(FILE *to, const char *s);
