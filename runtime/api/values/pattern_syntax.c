#include "runtime/api/values/pattern_syntax.h"
#include "runtime/base/text.h"
#include <ctype.h>

enum {
    PATTERN_MAX_BYTES = 32 * 1024,
    COUNT_MAX = 1000,      // RE2's limit, also for the product of nested counts
    GROUP_DEPTH_MAX = 250, // PCRE's limit
    DECIMAL = 10,
};

static size_t at_most(size_t value, size_t max) { return value < max ? value : max; }

// ---- tokens -------------------------------------------------------------------------------------
static const char *after_character(const char *at) {
    enum { TOP_BITS = 0xc0, CONTINUATION = 0x80 };
    if (*at) at++;
    while (((uint8_t)*at & TOP_BITS) == CONTINUATION) at++;
    return at;
}

static const char *after_text(const char *at, const char *end) {
    const char *found = strstr(at, end);
    return found ? found + strlen(end) : at + strlen(at);
}

static const char *after_escape(const char *at) {
    if (at[1] == 'Q') return after_text(at + 2, "\\E");
    if (at[1] && strchr("pPx", at[1]) && at[2] == '{') return after_text(at, "}");
    if (at[1] == 'p' || at[1] == 'P') return after_character(at + 2);
    if (at[1] == 'x') return after_character(after_character(at + 2));
    if (at[1] == '0') return at + 2 + at_most(strspn(at + 2, "01234567"), 2);
    return after_character(at + 1);
}

static const char *after_class(const char *at) {
    at += at[1] == '^' ? 2 : 1;
    if (*at == ']') at++; // a literal in the first position
    while (*at && *at != ']') {
        size_t name_len = has_prefix(at, "[:") ? strspn(at + 2, "^abcdefghiklmnoprstuwx") : 0;
        if (name_len && has_prefix(at + 2 + name_len, ":]"))
            at += name_len + strlen("[::]");
        else
            at = *at == '\\' ? after_escape(at) : at + 1;
    }
    return after_character(at);
}

const char *pattern_after_token(const char *at) {
    return *at == '\\' ? after_escape(at) : *at == '[' ? after_class(at) : after_character(at);
}

typedef struct {
    size_t min, max;
    bool is_open;    // "{min,}"
    const char *end; // NULL: the text is no count
} pattern_count_t;

static pattern_count_t count_at(const char *at) {
    pattern_count_t count = {0};
    char *end;
    if (*at != '{' || !isdigit((uint8_t)at[1])) return count;
    count.min = count.max = strtoul(at + 1, &end, DECIMAL);
    if (*end == ',') {
        count.is_open = !isdigit((uint8_t)(*++end));
        if (!count.is_open) count.max = strtoul(end, &end, DECIMAL);
    }
    if (*end == '}' && count.min <= count.max) count.end = end + 1;
    return count;
}

typedef struct {
    size_t classes; // "\pL"
    size_t counts;  // the sum of the repeat counts
    size_t optionals;
} pattern_parts_t;

static pattern_parts_t parts_of(const char *text) {
    pattern_parts_t parts = {0};
    for (const char *at = text; *at; at++) {
        parts.classes += *at == '\\' && (at[1] == 'p' || at[1] == 'P');
        parts.counts += at_most(count_at(at).max, COUNT_MAX);
        parts.optionals += *at == '?';
    }
    return parts;
}

size_t pattern_parse_steps(const char *text) {
    enum {
        BYTES_SQUARED_PER_STEP = 4096,
        REPEATS_SQUARED_PER_STEP = 128,
        CLASS_STEPS = 200
    }; // measured
    size_t len = strlen(text);
    if (len > PATTERN_MAX_BYTES) return SIZE_MAX;
    pattern_parts_t parts = parts_of(text);
    size_t repeats = parts.counts + parts.optionals;
    return len * len / BYTES_SQUARED_PER_STEP + repeats * repeats / REPEATS_SQUARED_PER_STEP +
           parts.classes * CLASS_STEPS;
}

bool pattern_repeats_unicode(const char *text) {
    enum { FEW_CLASSES = 4, FEW_REPEATS = 256 };
    pattern_parts_t parts = parts_of(text);
    return parts.classes > FEW_CLASSES || parts.counts > (parts.classes ? 0 : FEW_REPEATS);
}

size_t pattern_width(const char *text) {
    size_t tokens = 0, repeats = 1; // RE2 limits the product of nested counts
    for (const char *at = text; *at; tokens++) {
        pattern_count_t count = count_at(at);
        if (count.end && count.max)
            repeats = at_most(repeats * at_most(count.max, COUNT_MAX), COUNT_MAX);
        at = count.end ? count.end : pattern_after_token(at);
    }
    return tokens * repeats;
}

// ---- Go -----------------------------------------------------------------------------------------
const char *pattern_from_go(arena_t *arena, const char *go) {
    text_t out = {.arena = arena};
    for (const char *at = go, *end; *at; at = end) {
        if (has_prefix(at, "\\C")) return NULL;
        bool is_named = has_prefix(at, "(?<");
        end = is_named ? at + strlen("(?") : pattern_after_token(at);
        text_addn(&out, at, (size_t)(end - at));
        if (is_named) text_addc(&out, 'P');
    }
    return text_str(&out);
}

// ---- PCRE ---------------------------------------------------------------------------------------
#define HORIZONTAL "\\t\\x{180e}\\p{Zs}"
#define VERTICAL   "\\n-\\r\\x{85}\\x{2028}\\x{2029}"

// Returns RE2's text for an escape sequence that only PCRE has, else NULL.
static const char *replacement_of(char letter, bool in_class) {
    switch (letter) {
    case 'e': return "\\x1b";
    case 'b': return in_class ? "\\x08" : NULL;
    case 'h': return in_class ? HORIZONTAL : "[" HORIZONTAL "]";
    case 'H': return in_class ? NULL : "[^" HORIZONTAL "]";
    case 'V': return in_class ? NULL : "[^" VERTICAL "]";
    case 'N': return in_class ? NULL : "[^\\n]";
    case 'R': return in_class ? NULL : "(?:\\r\\n|[" VERTICAL "])";
    case 'Z': return in_class ? NULL : "(?:\\n?\\z)";
    default: return NULL;
    }
}

static void add_token(text_t *out, const char *at, const char *end) {
    bool in_class = *at == '[';
    for (const char *next; at < end; at = next) {
        const char *replacement = *at == '\\' ? replacement_of(at[1], in_class) : NULL;
        next = *at == '\\' ? after_escape(at) : at + 1;
        if (replacement)
            text_add(out, replacement);
        else
            text_addn(out, at, (size_t)(next - at));
    }
}

// Repeats the end of `out`, from `atom_at` on: "a{1,1500}" becomes "(?:a{1,1000}a{0,500})".
// An atom that has counts itself is written once for each repetition.
static void add_count(text_t *out, size_t atom_at, pattern_count_t count, bool is_lazy) {
    const char *atom = arena_strdup(out->arena, text_str(out) + atom_at);
    size_t step = *atom == '(' && strchr(atom, '{') ? 1 : COUNT_MAX;
    out->len = atom_at;
    text_add(out, "(?:");
    while (count.max && out->len <= PATTERN_MAX_BYTES) {
        size_t min = at_most(count.min, step), max = at_most(count.max, step);
        text_addf(out, "%s{%zu,%zu}%s", atom, min, max, is_lazy ? "?" : "");
        count.min -= min;
        count.max -= max;
    }
    if (count.is_open) text_addf(out, "%s*%s", atom, is_lazy ? "?" : "");
    text_addc(out, ')');
}

const char *pattern_from_pcre(arena_t *arena, const char *pcre) {
    text_t out = {.arena = arena};
    size_t group_at[GROUP_DEPTH_MAX], depth = 0, atom_at = SIZE_MAX; // SIZE_MAX: nothing to repeat
    for (const char *at = pcre, *end; *at; at = end) {
        pattern_count_t count = count_at(at);
        end = count.end ? count.end : pattern_after_token(at);
        if (count.end || strchr("*+?", *at)) {
            if (count.end && atom_at != SIZE_MAX)
                add_count(&out, atom_at, count, *end == '?');
            else
                text_addn(&out, at, (size_t)(end - at));
            if (atom_at != SIZE_MAX && (*end == '+' || (count.end && *end == '?'))) end++;
            atom_at = SIZE_MAX;
        } else {
            if (*at == '(' && depth == GROUP_DEPTH_MAX) return NULL;
            if (*at == '(') group_at[depth++] = out.len;
            atom_at = *at == ')' && depth ? group_at[--depth] : out.len;
            if (*at == '(' || *at == '|') atom_at = SIZE_MAX;
            add_token(&out, at, end);
        }
        if (out.len > PATTERN_MAX_BYTES) return NULL;
    }
    return text_str(&out);
}
