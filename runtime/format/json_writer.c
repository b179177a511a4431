#include "runtime/format/json_writer.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
#include "runtime/format/json_plain.h"

// ---- strings ------------------------------------------------------------------------------------
static const char *short_escape(uint8_t c) {
    switch (c) {
    case '"': return "\\\"";
    case '\\': return "\\\\";
    case '\b': return "\\b";
    case '\f': return "\\f";
    case '\n': return "\\n";
    case '\r': return "\\r";
    case '\t': return "\\t";
    default: return NULL;
    }
}

// Most strings need no escape.
static bool write_plain(text_t *out, const char *s, size_t len) {
    if (json_plain_len(s, len) < len) return false;
    char *to = text_extend(out, len + 2);
    if (!to) return true;
    to[0] = to[len + 1] = '"';
    if (len) memcpy(to + 1, s, len);
    return true;
}

// The keys of managedFields are short, and have quotes. Returns false if another byte needs an
// escape.
static bool write_quotes(text_t *out, const char *s, size_t len) {
    char escaped[256], *to = escaped;
    if (len > sizeof escaped / 2 - 1) return false;
    *to++ = '"';
    for (size_t i = 0; i < len; i++) {
        if (JSON_ESCAPED[(uint8_t)s[i]]) {
            if (s[i] != '"') return false;
            *to++ = '\\';
        }
        *to++ = s[i];
    }
    *to++ = '"';
    text_addn(out, escaped, (size_t)(to - escaped));
    return true;
}

static void write_escaped(text_t *out, const char *s, size_t len) {
    size_t start = 0;
    for (size_t i = 0; (i += json_plain_len(s + i, len - i)) < len;) {
        uint8_t c = (uint8_t)s[i];
        size_t step = 1;
        bool separator = c == 0xe2 && len - i >= 3 && (uint8_t)s[i + 1] == 0x80 &&
                         ((uint8_t)s[i + 2] | 1) == 0xa9;
        if (c == 0xe2 && !separator) {
            i++;
            continue;
        }
        text_addn(out, s + start, i - start);
        const char *escape = short_escape(c);
        if (separator)
            text_add(out, (uint8_t)s[i + 2] == 0xa8 ? "\\u2028" : "\\u2029"), step = 3;
        else if (c == 0xc0 && len - i >= 2 && (uint8_t)s[i + 1] == 0x80)
            text_add(out, "\\u0000"), step = 2;
        else if (escape)
            text_add(out, escape);
        else
            text_addf(out, "\\u%04x", c);
        start = i += step;
    }
    text_addn(out, s + start, len - start);
}

// It is not inlined, so that json_write_string saves few registers.
__attribute__((noinline)) static void write_unusual(text_t *out, const char *s, size_t len) {
    if (write_quotes(out, s, len)) return;
    text_addc(out, '"');
    write_escaped(out, s, len);
    text_addc(out, '"');
}

void json_write_string(text_t *out, const char *s, size_t len) {
    if (!write_plain(out, s, len)) write_unusual(out, s, len);
}

// Accepts any bytes. NUL_ENCODED is not valid UTF-8, but it stands for a character.
static void write_mended(text_t *out, const char *s, size_t len) {
    size_t start = 0;
    for (size_t i = 0, step; i < len; i += step) {
        step = 1;
        if ((uint8_t)s[i] < 0x80) continue;
        utf8_at(s + i, len - i, &step);
        if (len - i >= 2 && memcmp(s + i, NUL_ENCODED, 2) == 0) step = 2;
        if (step > 1) continue;
        write_escaped(out, s + start, i - start);
        text_add(out, "\\ufffd");
        start = i + 1;
    }
    write_escaped(out, s + start, len - start);
}

// ---- templates ----------------------------------------------------------------------------------
// Writes one conversion for a number, and returns the rest of the template.
static const char *add_number(text_t *out, const char *at, va_list *args) {
    char spec[16] = "";
    size_t len = 1 + strspn(at + 1, "0123456789.lz");
    assert(len + 1 < sizeof spec && at[len] && strchr("duxfg", at[len]));
    memcpy(spec, at, len + 1);
    if (strchr("fg", at[len]))
        text_addf(out, spec, va_arg(*args, double));
    else if (strchr("lz", at[len - 1]))
        text_addf(out, spec, va_arg(*args, long long)); // as large as long and size_t
    else
        text_addf(out, spec, va_arg(*args, int));
    return at + len + 1;
}

static const char *add_conversion(text_t *out, const char *at, bool is_quoted, va_list *args) {
    if (at[1] == '%') return text_addc(out, '%'), at + 2;
    bool has_len = has_prefix(at, "%.*s");
    if (!has_len && at[1] != 's') return add_number(out, at, args);
    size_t len_max = has_len ? (size_t)va_arg(*args, int) : 0;
    const char *value = or_empty(va_arg(*args, const char *));
    size_t len = has_len ? strnlen(value, len_max) : strlen(value);
    if (is_quoted)
        write_mended(out, value, len);
    else
        text_addn(out, value, len);
    return at + (has_len ? strlen("%.*s") : strlen("%s"));
}

static void add_template(text_t *out, const char *at, va_list *args) {
    if (*at == ',' && (!out->len || strchr("{[", out->at[out->len - 1]))) at++;
    bool is_quoted = false;
    while (*at) {
        size_t len = (size_t)(strchrnul(at, '%') - at);
        char *to = text_extend(out, len); // in one piece: a call for each quote is slow
        for (size_t i = 0; i < len; i++) {
            bool is_quote = at[i] == '\'' || at[i] == '"';
            is_quoted ^= is_quote;
            if (to) to[i] = (char)(is_quote ? '"' : at[i]);
        }
        at += len;
        if (*at) at = add_conversion(out, at, is_quoted, args);
    }
    assert(!is_quoted);
}

void json_addf(text_t *out, const char *template, ...) {
    va_list args;
    va_start(args, template);
    add_template(out, template, &args);
    va_end(args);
}

const char *json_printf(arena_t *arena, const char *template, ...) {
    text_t out = {.arena = arena};
    va_list args;
    va_start(args, template);
    assert(*template != ','); // it would always be left out
    add_template(&out, template, &args);
    va_end(args);
    return text_str(&out);
}
