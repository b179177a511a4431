#include "runtime/api/values/pattern.h"
#include "runtime/api/values/pattern_alphabet.h"
#include "runtime/api/values/pattern_re2.h"
#include "runtime/api/values/pattern_syntax.h"
#include "runtime/base/budget.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/utf8.h"
#include <pthread.h>

// A pattern gets the smallest of these memory limits that it fits into: 128 KiB, 512 KiB, …
enum { RE2_MIN_BYTES = 128 << 10, RE2_GROWTH = 4 };
enum { RE2_PARSE_ONLY_BYTES = 64 }; // no program fits
enum { RE2_BYTES_PER_INSTRUCTION = 12 };
// Up to 8 MiB, the limit also leaves room for the DFA, which is the fast way to match.
enum { DFA_BYTES_PER_INSTRUCTION = 512, DFA_MAX_BYTES = 8 << 20 };
enum { COMPILE_BUDGET_STEPS = 80, FALLBACK_BUDGET_STEPS = 2 }; // for each step, or byte and place

typedef struct {
    size_t parse_steps, bytes;
} pattern_limits_t;
// Patterns that earlier releases have stored may be larger than new ones.
static const pattern_limits_t NEW_LIMITS = {80 * 1000, 512 << 10};
static const pattern_limits_t STORED_LIMITS = {800 * 1000, 8 << 20};

struct pattern {
    char *text;        // owned
    char *error;       // owned; why Go refuses the text. NULL: Go accepts it
    pattern_re2_t *re; // NULL: there is an error
    bool is_retried;   // after an error it was compiled again, as a stored pattern
    size_t steps;      // the work of compiling it
    size_t width;      // see pattern_width
    size_t bytes;      // what the cache counts
    uint64_t last_use;
    pattern_t *spare; // in the cache: another copy, for a thread that needs it at the same time
    pattern_alphabet_t alphabet;
};

// ---- compiling ----------------------------------------------------------------------------------
static void set_error(pattern_t *p, const char *text, const char *part) {
    if (p->error) return;
    // RE2 reports the "(?P<" that pattern_from_go wrote.
    bool is_rewritten = has_prefix(part, "(?P<") && !strstr(p->text, part);
    p->error = str_printf("%s: `%s%s`", text, is_rewritten ? "(?<" : "",
                          is_rewritten ? part + strlen("(?P<") : part);
}

// Returns the text that RE2 gets: a rewritten one if that is much smaller when it is compiled.
static const char *smaller_text(pattern_t *p, arena_t *arena, const char *text) {
    if (!pattern_repeats_unicode(text)) return text;
    pattern_re2_error_t error;
    pattern_re2_t *parsed = pattern_re2_new(text, RE2_PARSE_ONLY_BYTES, &error);
    pattern_re2_destroy(&parsed);
    if (error.text && !error.is_too_large) return text; // the caller reports the error
    const char *rewritten = pattern_alphabet_make(arena, text, &p->alphabet, &p->steps);
    return rewritten ? rewritten : text;
}

// Sets p->re or p->error. Returns false if the syntax is wrong.
static bool compile(pattern_t *p, const char *go, pattern_limits_t limits) {
    arena_t scratch CLEANUP(arena_done) = {0}, *arena = &scratch;
    size_t steps = pattern_parse_steps(go);
    if (steps > limits.parse_steps) {
        set_error(p, "expression too large", p->text);
        return true;
    }
    p->steps += steps;
    const char *text = pattern_from_go(arena, go);
    if (!text) {
        set_error(p, "invalid escape sequence", "\\C");
        return false;
    }
    text = smaller_text(p, arena, text);
    for (size_t bytes = RE2_MIN_BYTES;;) {
        pattern_re2_error_t error;
        p->re = pattern_re2_new(text, bytes, &error);
        size_t instructions = pattern_re2_instructions(p->re);
        size_t dfa_bytes = instructions * DFA_BYTES_PER_INSTRUCTION;
        if (dfa_bytes > bytes && dfa_bytes <= DFA_MAX_BYTES) {
            bytes = dfa_bytes;
            pattern_re2_destroy(&p->re);
            continue;
        }
        if (!error.text) {
            size_t width = pattern_width(text);
            p->width = width < instructions ? width : instructions;
            p->steps += instructions;
            p->bytes += bytes - RE2_MIN_BYTES + p->alphabet.len * PATTERN_CLASS_BYTES;
            return true;
        }
        bool is_final = !error.is_too_large || bytes >= limits.bytes;
        if (is_final) set_error(p, error.text, error.part ? error.part : p->text);
        if (error.is_too_large) p->steps += bytes / RE2_BYTES_PER_INSTRUCTION;
        pattern_re2_destroy(&p->re);
        if (is_final) {
            pattern_alphabet_done(&p->alphabet);
            return error.is_too_large;
        }
        bytes *= RE2_GROWTH;
    }
}

static pattern_t *pattern_new(const char *go) {
    pattern_t *p = NEW(pattern_t);
    size_t len = strlen(go); // the text and the error each have about so many bytes
    *p = (pattern_t){.text = str_dup(go), .steps = len, .bytes = RE2_MIN_BYTES + 2 * len};
    (void)compile(p, go, NEW_LIMITS);
    return p;
}

// Compiles a pattern that a new object may not have. Returns the steps that this takes.
static size_t compile_stored(pattern_t *p) {
    BUDGET_SUSPEND();
    arena_t arena CLEANUP(arena_done) = {0};
    size_t new_steps = p->steps;
    const char *translated =
        compile(p, p->text, STORED_LIMITS) ? NULL : pattern_from_pcre(&arena, p->text);
    if (translated) (void)compile(p, translated, STORED_LIMITS);
    size_t steps = p->steps - new_steps;
    p->steps = new_steps; // pattern_check gives the same result as before
    p->is_retried = true;
    return steps;
}

static void pattern_free(pattern_t *p) {
    pattern_re2_destroy(&p->re);
    pattern_alphabet_done(&p->alphabet);
    free(p->text);
    free(p->error);
    free(p);
}

// ---- the cache ----------------------------------------------------------------------------------
// An open pattern is not in the cache, so no other thread can use or evict it.
static pthread_mutex_t cache_lock = PTHREAD_MUTEX_INITIALIZER; // protects the three below
static map_t cache = {.borrows_keys = true};
static size_t cache_bytes;
static uint64_t cache_uses;

static pattern_t *cache_remove(const char *text) {
    pattern_t *p = map_remove(&cache, text);
    if (!p) return NULL;
    cache_bytes -= p->bytes;
    pattern_t *spare = x_steal(&p->spare);
    if (spare) map_put(&cache, spare->text, spare);
    return p;
}

static const pattern_t *least_recently_used(void) {
    const pattern_t *oldest = NULL;
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&cache, &at, &key, &value);) {
        const pattern_t *p = value;
        if (!oldest || p->last_use < oldest->last_use) oldest = p;
    }
    assert(oldest);
    return oldest;
}

static pattern_t *pattern_take(const char *go, size_t *steps) {
    BUDGET_SUSPEND();
    pthread_mutex_lock(&cache_lock);
    pattern_t *p = cache_remove(go);
    pthread_mutex_unlock(&cache_lock);
    if (p) return p;
    p = pattern_new(go);
    if (steps) *steps += p->steps;
    return p;
}

void pattern_close(pattern_t **pattern) {
    pattern_t *p = *pattern;
    *pattern = NULL;
    if (!p) return;
    BUDGET_SUSPEND();
    pthread_mutex_lock(&cache_lock);
    p->spare = map_remove(&cache, p->text);
    p->last_use = ++cache_uses;
    map_put(&cache, p->text, p);
    cache_bytes += p->bytes;
    while (cache_bytes > PATTERN_CACHE_MAX_BYTES)
        pattern_free(cache_remove(least_recently_used()->text));
    pthread_mutex_unlock(&cache_lock);
}

size_t pattern_cache_bytes(void) {
    pthread_mutex_lock(&cache_lock);
    size_t bytes = cache_bytes;
    pthread_mutex_unlock(&cache_lock);
    return bytes;
}

// ---- using --------------------------------------------------------------------------------------
err_t pattern_check(const char *go, size_t *steps, why_t *why) {
    size_t least = pattern_parse_steps(go);
    if (least <= NEW_LIMITS.parse_steps && *steps + least > PATTERN_STEPS_MAX) {
        *steps += least;
        return ERR_OK;
    }
    pattern_t *p CLEANUP(pattern_close) = pattern_take(go, NULL);
    *steps += p->steps;
    budget_spend(p->steps * COMPILE_BUDGET_STEPS);
    return p->error ? why_set(why, ERR_INVALID, "%s", p->error) : ERR_OK;
}

err_t pattern_open(const char *go, pattern_t **ret, size_t *steps, why_t *why) {
    size_t unpaid = 0;
    *ret = NULL;
    pattern_t *p CLEANUP(pattern_close) = pattern_take(go, steps ? steps : &unpaid);
    if (!p->re && !p->is_retried) *(steps ? steps : &unpaid) += compile_stored(p);
    if (unpaid > PATTERN_STEPS_MAX)
        unpaid = PATTERN_STEPS_MAX; // a large stored one must still work
    budget_spend(strlen(go) + unpaid * COMPILE_BUDGET_STEPS);
    if (!p->re) return why_set(why, ERR_INVALID, "%s", p->error);
    *ret = p;
    p = NULL;
    return ERR_OK;
}

static bool search(const pattern_t *p, const char *text, size_t len, size_t from, size_t *ret_at,
                   size_t *ret_len) {
    pattern_re2_cost_t cost = {budget_spend, (len - from) * p->width * FALLBACK_BUDGET_STEPS};
    size_t at = len, found_len = 0;
    bool is_found = pattern_re2_find(p->re, cost, text, len, from, ret_at ? &at : NULL, &found_len);
    budget_spend(at + found_len - from);
    if (ret_at) {
        *ret_at = at;
        *ret_len = found_len;
    }
    return is_found;
}

// Returns how many bytes the first `count` characters have.
static size_t bytes_of(const char *text, size_t len, size_t count) {
    size_t at = 0;
    for (size_t width; count && at < len; count--, at += width)
        (void)utf8_at(text + at, len - at, &width);
    return at;
}

bool pattern_find(const pattern_t *p, const char *text, size_t len, size_t from, size_t *ret_at,
                  size_t *ret_len) {
    if (!p->alphabet.len) return search(p, text, len, from, ret_at, ret_len);
    text_t own CLEANUP(text_done) = TEXT_HEAP;
    pattern_alphabet_rewrite(&p->alphabet, text, from, &own);
    size_t own_from = own.len, at, size;
    pattern_alphabet_rewrite(&p->alphabet, text + from, len - from, &own);
    if (!search(p, text_str(&own), own.len, own_from, ret_at ? &at : NULL, &size)) return false;
    if (!ret_at) return true;
    *ret_at = bytes_of(text, len, utf8_count(text_str(&own), at));
    *ret_len = bytes_of(text + *ret_at, len - *ret_at, utf8_count(text_str(&own) + at, size));
    return true;
}

bool pattern_has_match(const pattern_t *p, const char *text, size_t len) {
    return pattern_find(p, text, len, 0, NULL, NULL);
}

bool pattern_is_in(const char *go, const char *text) {
    pattern_t *p CLEANUP(pattern_close) = NULL;
    return !pattern_open(go, &p, NULL, NULL) && p && pattern_has_match(p, text, strlen(text));
}
