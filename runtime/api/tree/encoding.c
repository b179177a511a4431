#include "runtime/api/tree/encoding.h"
#include "runtime/base/utf8.h"

typedef struct {
    const char *mark;
    size_t mark_len;
    int unit; // bytes; 1: UTF-8
    bool is_big_endian;
} encoding_t;

// The marks of UTF-32 come first: that of UTF-16 is the beginning of one.
static const encoding_t ENCODINGS[] = {
    {"\xff\xfe\0\0", 4, 4, false}, {"\0\0\xfe\xff", 4, 4, true}, {"\xef\xbb\xbf", 3, 1, false},
    {"\xff\xfe", 2, 2, false},     {"\xfe\xff", 2, 2, true},
};

// A manifest begins with an ASCII character, so zero bytes around it give the encoding away.
static encoding_t guess(const char *text, size_t len) {
    for (size_t i = 0; i < LENGTH_OF(ENCODINGS); i++)
        if (len >= ENCODINGS[i].mark_len &&
            memcmp(text, ENCODINGS[i].mark, ENCODINGS[i].mark_len) == 0)
            return ENCODINGS[i];
    if (len >= 4 && text[0] && !text[1]) return (encoding_t){"", 0, text[2] ? 2 : 4, false};
    if (len >= 4 && !text[0] && (text[1] || text[3]))
        return (encoding_t){"", 0, text[1] ? 2 : 4, true};
    return (encoding_t){"", 0, 1, false};
}

static uint32_t unit_at(const encoding_t *e, const uint8_t *at) {
    uint32_t v = 0;
    for (int i = 0; i < e->unit; i++) v = v << 8 | at[e->is_big_endian ? i : e->unit - 1 - i];
    return v;
}

static void convert(const encoding_t *e, const uint8_t *at, const uint8_t *end, text_t *out) {
    size_t unit = (size_t)e->unit;
    while ((size_t)(end - at) >= unit) {
        uint32_t c = unit_at(e, at);
        at += unit;
        if (e->unit == 2 && c >= 0xd800 && c < 0xdc00 && (size_t)(end - at) >= unit) {
            uint32_t low = unit_at(e, at);
            bool is_pair = low >= 0xdc00 && low < 0xe000;
            c = is_pair ? 0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00) : 0xfffd;
            if (is_pair) at += unit;
        }
        char bytes[4];
        bool is_character = c <= 0x10ffff && (c < 0xd800 || c >= 0xe000);
        text_addn(out, bytes, utf8_put(is_character ? c : 0xfffd, bytes));
    }
}

static err_t refuse(const char *text, size_t len, why_t *why) {
    size_t line = 1, i = 0, step = 1;
    for (; i < len; i += step) {
        if (text[i] == '\n') line++;
        bool is_bad = utf8_at(text + i, len - i, &step) == 0xfffd && step == 1;
        if (is_bad) break;
    }
    return why_set(why, ERR_MALFORMED,
                   "line %zu: byte 0x%02x is not UTF-8; save the file in the encoding UTF-8", line,
                   i < len ? (uint8_t)text[i] : 0);
}

err_t encoding_to_utf8(const char *text, size_t len, text_t *out, why_t *why) {
    encoding_t e = guess(text, len);
    text += e.mark_len;
    len -= e.mark_len;
    if (e.unit > 1)
        convert(&e, (const uint8_t *)text, (const uint8_t *)text + len, out);
    else if (!utf8_is_valid(text, len))
        return refuse(text, len, why);
    else
        text_addn(out, text, len);
    if (out->len && out->at[out->len - 1] != '\n') text_addc(out, '\n');
    return ERR_OK;
}
