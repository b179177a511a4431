#include "runtime/io/typed_file.h"
#include "runtime/base/fs.h"
#include "runtime/base/utf8.h"
#include "runtime/format/unicode.h"

enum {
    FILE_MAX_BYTES = 64 << 20, // half a million tokens
    NO_BREAK_SPACE = 0xA0,
    NARROW_NO_BREAK_SPACE = 0x202F,
    ZERO_WIDTH_SPACE = 0x200B,
    BYTE_ORDER_MARK = 0xFEFF,
    REPLACEMENT = 0xFFFD,
    DOS_END_OF_FILE = 0x1A,
};

// ---- text ---------------------------------------------------------------------------------------
// A byte that is no UTF-8 is Latin-1. Below U+00A0 that has control characters, which YAML refuses
// even in comments.
static uint32_t character_at(const char *at, size_t len, size_t *ret_len) {
    uint32_t c = utf8_at(at, len, ret_len);
    if (c != REPLACEMENT || *ret_len > 1) return c;
    return (uint8_t)*at >= NO_BREAK_SPACE ? (uint8_t)*at : REPLACEMENT;
}

text_t typed_text(arena_t *arena, const char *bytes, size_t len) {
    text_t out = {.arena = arena};
    char *decoded = arena_alloc(arena, 2 * len + 4);
    size_t decoded_len;
    if (unicode_decode(bytes, len, decoded, &decoded_len)) {
        bytes = decoded;
        len = decoded_len;
    }
    bool follows_return = false;
    text_reserve(&out, len + 1);
    text_add(&out, "");
    for (size_t at = 0, step = 0; at < len; at += step) {
        uint32_t c = character_at(bytes + at, len - at, &step);
        bool is_dropped = c == BYTE_ORDER_MARK || c == ZERO_WIDTH_SPACE ||
                          (c == '\n' && follows_return) ||
                          (c == DOS_END_OF_FILE && at + step == len);
        follows_return = c == '\r';
        if (c == '\r') c = '\n';
        if (c == NO_BREAK_SPACE || c == NARROW_NO_BREAK_SPACE) c = ' ';
        char encoded[4];
        if (!is_dropped) text_addn(&out, encoded, utf8_put(c, encoded));
    }
    return out;
}

// ---- files --------------------------------------------------------------------------------------
err_t typed_file_read(arena_t *arena, const char *path, text_t *ret_text, why_t *why) {
    text_t bytes = TEXT_HEAP;
    err_t err = fs_read(path, FILE_MAX_BYTES, &bytes, why);
    // A power cut can leave zero bytes at the end of a file. UTF-16 needs an even length.
    while (bytes.len >= 2 && !bytes.at[bytes.len - 1] && !bytes.at[bytes.len - 2]) bytes.len -= 2;
    if (!err) *ret_text = typed_text(arena, text_str(&bytes), bytes.len);
    text_done(&bytes);
    if (err) return err;
    while (ret_text->len && !ret_text->at[ret_text->len - 1]) ret_text->len--;
    if (strlen(text_str(ret_text)) == ret_text->len) return ERR_OK;
    return why_set(why, ERR_MALFORMED, "%s: " TYPED_FILE_HAS_NUL, path);
}

// ---- lines --------------------------------------------------------------------------------------
char *typed_trim(char *text) {
    text += strspn(text, " \t");
    size_t len = strlen(text);
    while (len && (text[len - 1] == ' ' || text[len - 1] == '\t')) text[--len] = 0;
    return text;
}

char *typed_lines_next(typed_lines_t *lines) {
    while (lines->rest) {
        char *line = typed_trim(strsep(&lines->rest, "\n"));
        lines->number++;
        if (*line && *line != '#') return line;
    }
    return NULL;
}

void typed_warn(text_t *warnings, const char *file, size_t line, const char *fmt, ...) {
    if (!warnings) return;
    va_list args;
    va_start(args, fmt);
    text_addf(warnings, "%s:%zu: ", file, line);
    text_addv(warnings, fmt, args);
    text_addc(warnings, '\n');
    va_end(args);
}
