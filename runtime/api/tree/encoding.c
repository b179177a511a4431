#include "runtime/api/tree/encoding.h"
#include "runtime/format/unicode.h"

err_t encoding_to_utf8(const char *text, size_t len, text_t *out, why_t *why) {
    const size_t before = out->len;
    char *utf8 = text_extend(out, 2 * len + 4);
    if (!utf8) return why_set(why, ERR_TOO_LARGE, "the text is too large");
    size_t utf8_len;
    const bool is_text = unicode_decode(text, len, utf8, &utf8_len);
    utf8[utf8_len] = 0;
    out->len = before + utf8_len;
    if (!is_text) {
        size_t line = 1;
        for (size_t i = 0; i < utf8_len; i++) line += utf8[i] == '\n';
        return why_set(why, ERR_MALFORMED,
                       "line %zu: a NUL, or bytes that are not UTF-8, UTF-16 or UTF-32; save the "
                       "file in the encoding UTF-8",
                       line);
    }
    if (out->len && out->at[out->len - 1] != '\n') text_addc(out, '\n');
    return ERR_OK;
}
