#include "runtime/base/utf8.h"

static bool is_tail(uint8_t c) { return (c & 0xc0) == 0x80; }

uint32_t utf8_at(const char *s, size_t len, size_t *ret_len) {
    assert(len > 0);
    const uint8_t *b = (const uint8_t *)s;
    uint32_t c = b[0], least = 0;
    size_t need = 1;
    if (c >= 0xf0 && c < 0xf8)
        need = 4, c &= 0x07, least = 0x10000;
    else if (c >= 0xe0 && c < 0xf0)
        need = 3, c &= 0x0f, least = 0x800;
    else if (c >= 0xc0 && c < 0xe0)
        need = 2, c &= 0x1f, least = 0x80;
    bool good = need <= len && (need > 1 || c < 0x80);
    for (size_t i = 1; good && i < need; i++) {
        good = is_tail(b[i]);
        c = c << 6 | (b[i] & 0x3f);
    }
    good = good && c >= least && c <= 0x10ffff && !(c >= 0xd800 && c < 0xe000);
    *ret_len = good ? need : 1;
    return good ? c : 0xfffd;
}

bool utf8_is_valid(const char *s, size_t len) {
    size_t i = 0;
    while (i < len) {
        // Nearly all text is ASCII: 16 bytes at a time while it lasts.
        for (uint64_t words[2]; len - i >= sizeof words; i += sizeof words) {
            memcpy(words, s + i, sizeof words);
            if ((words[0] | words[1]) & 0x8080808080808080ull) break;
        }
        while (i < len && (uint8_t)s[i] < 0x80) i++;
        if (i == len) break;
        size_t step;
        if (utf8_at(s + i, len - i, &step) == 0xfffd && step == 1) return false;
        i += step;
    }
    return true;
}

size_t utf8_put(uint32_t c, char out[4]) {
    if (c < 0x80) return out[0] = (char)c, 1;
    if (c < 0x800) return out[0] = (char)(0xc0 | c >> 6), out[1] = (char)(0x80 | (c & 0x3f)), 2;
    if (c < 0x10000) {
        out[0] = (char)(0xe0 | c >> 12);
        out[1] = (char)(0x80 | (c >> 6 & 0x3f));
        return out[2] = (char)(0x80 | (c & 0x3f)), 3;
    }
    assert(c <= 0x10ffff);
    out[0] = (char)(0xf0 | c >> 18);
    out[1] = (char)(0x80 | (c >> 12 & 0x3f));
    out[2] = (char)(0x80 | (c >> 6 & 0x3f));
    return out[3] = (char)(0x80 | (c & 0x3f)), 4;
}

size_t utf8_cut(const char *s, size_t max) {
    size_t len = strnlen(s, max), back = 1;
    if (len == 0) return 0;
    while (back < 4 && back < len && is_tail((uint8_t)s[len - back])) back++;
    uint8_t lead = (uint8_t)s[len - back];
    size_t need = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : lead >= 0xc0 ? 2 : 1;
    return back < need ? len - back : len;
}

void utf8_add_mended(text_t *out, const char *bytes, size_t len) {
    size_t step;
    for (size_t i = 0; i < len; i += step) {
        char c[4];
        uint32_t point = utf8_at(bytes + i, len - i, &step);
        text_addn(out, c, utf8_put(point ? point : 0xfffd, c));
    }
}

char *utf8_mend(const char *s) {
    size_t len = strlen(s);
    if (utf8_is_valid(s, len)) return NULL;
    text_t copy = TEXT_HEAP;
    utf8_add_mended(&copy, s, len);
    return text_steal(&copy);
}

void utf8_add_for_terminal(text_t *out, const char *s, size_t len) {
    for (size_t at = 0, step; at < len; at += step) {
        uint32_t c = utf8_at(s + at, len - at, &step);
        if (c == '\r')
            text_add(out, "\\r");
        else if ((c < ' ' && c != '\t' && c != '\n') || c == 0x7f)
            text_addf(out, "^%c", (char)(c ^ 0x40));
        else if (c >= 0x80 && c < 0xa0)
            text_addf(out, "\\u%04x", c);
        else
            text_addn(out, s + at, step);
    }
}

void utf8_print_for_terminal(FILE *to, const char *s) {
    text_t out CLEANUP(text_done) = TEXT_HEAP;
    utf8_add_for_terminal(&out, s, strlen(s));
    fputs(text_str(&out), to);
}
