#include "runtime/api/cel/cel_lex.h"
#include "runtime/base/utf8.h"
#include <ctype.h>
#include <errno.h>
#include <math.h>

static cel_token_t token(lexer_t *l, token_kind_t kind, size_t len) {
    cel_token_t t = {.kind = kind, .at = l->at, .len = len};
    l->at += len;
    return t;
}

static cel_token_t bad(lexer_t *l, const char *why) {
    cel_token_t t = {.kind = TOKEN_BAD, .at = l->at, .value = {.text = why, .len = strlen(why)}};
    l->at += strlen(l->at);
    return t;
}

static void skip_blanks(lexer_t *l) {
    for (;;) {
        l->at += strspn(l->at, " \t\r\n\f");
        if (!has_prefix(l->at, "//")) return;
        l->at += strcspn(l->at, "\n");
    }
}

// ---- numbers ------------------------------------------------------------------------------------
static cel_token_t read_number(lexer_t *l) {
    const char *at = l->at;
    bool is_hex = at[0] == '0' && (at[1] == 'x' || at[1] == 'X');
    size_t len = is_hex ? 2 + strspn(at + 2, "0123456789abcdefABCDEF") : strspn(at, "0123456789");
    bool is_real = !is_hex && at[len] == '.' && isdigit((unsigned char)at[len + 1]);
    if (is_real) len += 1 + strspn(at + len + 1, "0123456789");
    if (!is_hex && (at[len] == 'e' || at[len] == 'E')) {
        size_t sign = at[len + 1] == '-' || at[len + 1] == '+';
        size_t digits = strspn(at + len + 1 + sign, "0123456789");
        is_real |= digits > 0;
        len += digits ? 1 + sign + digits : 0;
    }
    bool is_natural = !is_real && (at[len] == 'u' || at[len] == 'U');
    cel_value_t value = {.type = is_real ? CEL_DOUBLE : is_natural ? CEL_UINT : CEL_INT};
    errno = 0;
    if (is_real)
        value.real = strtod(at, NULL);
    else
        value.natural = strtoull(at, NULL, is_hex ? 16 : 10);
    // The least integer is written with its sign, which is an operator: it is read as itself.
    bool is_least =
        value.type == CEL_INT && value.natural == 1ull << 63 && at > l->text && at[-1] == '-';
    if (errno == ERANGE && !(is_real && isfinite(value.real))) return bad(l, "invalid number");
    if (value.type == CEL_INT && value.natural > INT64_MAX && !is_least)
        return bad(l, "invalid int literal");
    cel_token_t t = token(l, TOKEN_VALUE, len + is_natural);
    t.value = value;
    return t;
}

// ---- strings ------------------------------------------------------------------------------------
typedef struct {
    bool is_raw, is_bytes;
} prefix_t;

static size_t read_prefix(const char *at, prefix_t *ret) {
    size_t len = 0;
    *ret = (prefix_t){0};
    for (; len < 2; len++) {
        char c = (char)tolower((unsigned char)at[len]);
        if (c == 'r' && !ret->is_raw)
            ret->is_raw = true;
        else if (c == 'b' && !ret->is_bytes)
            ret->is_bytes = true;
        else
            break;
    }
    return len;
}

static bool starts_string(const char *at) {
    prefix_t prefix;
    size_t len = read_prefix(at, &prefix);
    return at[len] == '"' || at[len] == '\'';
}

// A number of `digits` of this base; -1: there is none.
static int64_t read_code(const char *at, size_t digits, int base) {
    int64_t code = 0;
    for (size_t i = 0; i < digits; i++) {
        int c = tolower((unsigned char)at[i]);
        int digit = c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : 99;
        if (digit >= base) return -1;
        code = code * base + digit;
    }
    return code;
}

// Behind a backslash. Returns how many bytes it takes; 0: no such escape.
static size_t read_escape(const char *at, bool is_bytes, text_t *out) {
    static const char plain[] = "abfnrtv\\'\"`?", means[] = "\a\b\f\n\r\t\v\\'\"`?";
    const char *found = *at ? strchr(plain, *at) : NULL;
    if (found) {
        text_addc(out, means[found - plain]);
        return 1;
    }
    bool is_hex = *at == 'x' || *at == 'X' || *at == 'u' || *at == 'U';
    size_t digits = !is_hex ? 3 : *at == 'u' ? 4 : *at == 'U' ? 8 : 2;
    int64_t code = is_hex ? read_code(at + 1, digits, 16) : read_code(at, digits, 8);
    bool is_character = *at == 'u' || *at == 'U' || !is_bytes;
    if (code < 0 || code > 0x10ffff || (is_character && code >= 0xd800 && code < 0xe000) ||
        (!is_character && code > 255))
        return 0;
    char bytes[4] = {(char)code};
    text_addn(out, bytes, is_character ? utf8_put((uint32_t)code, bytes) : 1);
    return digits + is_hex;
}

static cel_token_t read_string(lexer_t *l) {
    prefix_t prefix;
    size_t at = read_prefix(l->at, &prefix);
    char quote = l->at[at];
    size_t quotes = l->at[at + 1] == quote && l->at[at + 2] == quote ? 3 : 1;
    text_t out = {.arena = l->arena};
    for (at += quotes;;) {
        const char *c = l->at + at;
        if (!*c || (quotes == 1 && *c == '\n'))
            return bad(l, "Syntax error: token recognition error");
        if (*c == quote && (quotes == 1 || (c[1] == quote && c[2] == quote))) break;
        size_t used = 1;
        if (*c != '\\' || prefix.is_raw) {
            text_addc(&out, *c);
        } else {
            used = read_escape(c + 1, prefix.is_bytes, &out);
            if (!used++) return bad(l, "Syntax error: token recognition error");
        }
        at += used;
    }
    cel_token_t t = token(l, TOKEN_VALUE, at + quotes);
    t.value = (cel_value_t){.type = prefix.is_bytes ? CEL_BYTES : CEL_STRING,
                            .text = text_str(&out),
                            .len = out.len};
    return t;
}

// ---- all ----------------------------------------------------------------------------------------
static cel_token_t read_quoted_name(lexer_t *l) {
    size_t len = strcspn(l->at + 1, "`");
    if (!l->at[len + 1]) return bad(l, "Syntax error: token recognition error");
    cel_token_t t = token(l, TOKEN_QUOTED_NAME, len + 2);
    t.at++;
    t.len = len;
    return t;
}

cel_token_t lexer_next(lexer_t *l) {
    skip_blanks(l);
    const unsigned char *c = (const unsigned char *)l->at;
    if (!*c) return token(l, TOKEN_END, 0);
    if (isdigit(*c) || (*c == '.' && isdigit(c[1]))) return read_number(l);
    if (starts_string(l->at)) return read_string(l);
    if (*c == '`') return read_quoted_name(l);
    if (isalpha(*c) || *c == '_') {
        size_t len = 1;
        while (isalnum(c[len]) || c[len] == '_') len++;
        bool is_in = len == 2 && c[0] == 'i' && c[1] == 'n';
        return token(l, is_in ? TOKEN_SIGN : TOKEN_NAME, len);
    }
    static const char *const pairs[] = {"==", "!=", "<=", ">=", "&&", "||"};
    for (size_t i = 0; i < LENGTH_OF(pairs); i++)
        if (has_prefix(l->at, pairs[i])) return token(l, TOKEN_SIGN, 2);
    if (strchr("<>+-*/%!?:,.()[]{}", *c)) return token(l, TOKEN_SIGN, 1);
    return bad(l, "Syntax error: token recognition error");
}
