#include "runtime/api/values/pattern_alphabet.h"
#include "runtime/api/values/pattern_syntax.h"
#include "runtime/base/budget.h"
#include "runtime/base/utf8.h"
#include <ctype.h>

// A stand-in is FIRST_STAND_IN plus one bit for each class that its characters are in. These
// characters have no upper or lower case.
enum { ASCII_END = 0x80, FIRST_STAND_IN = 0x600 };
enum { LONG_S = 0x17f, KELVIN_SIGN = 0x212a }; // "(?i)s" and "(?i)k" match these
enum { MATCH_BUDGET_STEPS = 20 };              // one character against one class

static bool is_in(const pattern_re2_t *class, const char *character, size_t len) {
    return pattern_re2_find(class, (pattern_re2_cost_t){budget_spend}, character, len, 0, NULL,
                            NULL);
}

static bool is_kept(const pattern_alphabet_t *alphabet, uint32_t c) {
    return c < ASCII_END || (alphabet->ignores_case && (c == LONG_S || c == KELVIN_SIGN));
}

// Returns false only if the token cannot match a character outside of ASCII.
static bool is_wide(const char *token) {
    if (streq(token, ".") || has_prefix(token, "[^") || strstr(token, "[:^")) return true;
    for (const char *at = token; *at; at++) {
        bool is_escape = *at == '\\' && at[1];
        at += is_escape;
        if ((uint8_t)*at >= ASCII_END) return true;
        if (is_escape && (strchr("pPxDSW", *at) || isdigit((uint8_t)*at))) return true;
    }
    return false;
}

// Returns the position of the token in `tokens`, which it is added to if there is room.
static size_t position_of(const char *token, const char **tokens, size_t *len) {
    size_t at = 0;
    while (at < *len && !streq(tokens[at], token)) at++;
    if (at == *len && at < PATTERN_CLASSES_MAX) tokens[(*len)++] = token;
    return at;
}

static const char *rewritten_class(arena_t *arena, const pattern_alphabet_t *alphabet, size_t at) {
    text_t out = {.arena = arena};
    text_addc(&out, '[');
    for (uint32_t i = 0; i < ASCII_END + 2; i++) {
        uint32_t c = i < ASCII_END ? i : i == ASCII_END ? LONG_S : KELVIN_SIGN;
        char bytes[4];
        if (is_kept(alphabet, c) && is_in(alphabet->classes[at], bytes, utf8_put(c, bytes)))
            text_addf(&out, "\\x{%x}", c);
    }
    for (unsigned bits = 0; bits < 1U << alphabet->len; bits++)
        if (bits >> at & 1) text_addf(&out, "\\x{%x}", FIRST_STAND_IN + bits);
    text_addc(&out, ']');
    return text_str(&out);
}

// Returns the end of the token at `at`, or of the start of a group. NULL: it cannot be rewritten.
static const char *after_part(const char *at) {
    if (has_prefix(at, "\\Q")) return NULL;
    if (!has_prefix(at, "(?")) {
        const char *end = pattern_after_token(at);
        bool is_octal = *at == '\\' && at[1] > '0' && at[1] <= '7';
        return is_octal ? NULL : end;
    }
    if (has_prefix(at, "(?P<")) return strchr(at, '>') + 1;
    return at[2] == ':' ? at + strlen("(?:") : NULL;
}

const char *pattern_alphabet_make(arena_t *arena, const char *text, pattern_alphabet_t *ret,
                                  size_t *steps) {
    const char *tokens[PATTERN_CLASSES_MAX], *classes[PATTERN_CLASSES_MAX] = {0};
    size_t len = 0;
    size_t letters = has_prefix(text, "(?") ? strspn(text + 2, "imsU-") : 0;
    const char *flags =
        arena_strndup(arena, text, letters && text[2 + letters] == ')' ? letters + 3 : 0);
    text += strlen(flags);
    *ret = (pattern_alphabet_t){.ignores_case = strchr(flags, 'i') != NULL};
    for (const char *at = text, *end; *at; at = end) {
        if (!(end = after_part(at))) return NULL;
        const char *token = arena_strndup(arena, at, (size_t)(end - at));
        if (*at != '(' && is_wide(token) && position_of(token, tokens, &len) == PATTERN_CLASSES_MAX)
            return NULL;
    }
    for (pattern_re2_error_t error; ret->len < len;) {
        pattern_re2_t *class =
            pattern_re2_new(arena_printf(arena, "%s^%s$", flags, tokens[ret->len]),
                            PATTERN_CLASS_BYTES, &error);
        ret->classes[ret->len++] = class;
        *steps += pattern_re2_instructions(class);
        if (!error.text) continue;
        pattern_alphabet_done(ret);
        return NULL;
    }
    for (size_t i = 0; i < len; i++) classes[i] = rewritten_class(arena, ret, i);
    text_t out = {.arena = arena};
    text_add(&out, flags);
    for (const char *at = text, *end; *at; at = end) {
        end = after_part(at);
        const char *token = arena_strndup(arena, at, (size_t)(end - at));
        size_t class = *at != '(' && is_wide(token) ? position_of(token, tokens, &len) : len;
        text_add(&out, class < ret->len ? classes[class] : token);
    }
    return text_str(&out);
}

void pattern_alphabet_done(pattern_alphabet_t *alphabet) {
    while (alphabet->len) pattern_re2_destroy(&alphabet->classes[--alphabet->len]);
}

void pattern_alphabet_rewrite(const pattern_alphabet_t *alphabet, const char *text, size_t len,
                              text_t *out) {
    for (size_t at = 0, width; at < len; at += width) {
        uint32_t c = utf8_at(text + at, len - at, &width);
        if (is_kept(alphabet, c)) {
            text_addn(out, text + at, width);
            continue;
        }
        uint32_t bits = 0;
        char stand_in[4];
        budget_spend(alphabet->len * MATCH_BUDGET_STEPS);
        for (size_t i = 0; i < alphabet->len; i++)
            bits |= (uint32_t)is_in(alphabet->classes[i], text + at, width) << i;
        text_addn(out, stand_in, utf8_put(FIRST_STAND_IN + bits, stand_in));
    }
}
