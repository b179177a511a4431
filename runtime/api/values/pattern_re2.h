// pattern_re2 - the calls of the C++ library RE2 that pattern.c needs, as C functions.
#pragma once
#include <stddef.h>
#ifdef __cplusplus
extern "C" {
#endif

typedef struct pattern_re2 pattern_re2_t;
typedef struct {
    const char *text; // Go's text for the error; NULL: no error
    const char *part; // the wrong part, valid as long as the pattern; NULL: the whole pattern
    bool is_too_large;
} pattern_re2_error_t;

// Never returns NULL. `bytes_max` limits the program and the states that matching caches.
pattern_re2_t *pattern_re2_new(const char *text, size_t bytes_max, pattern_re2_error_t *ret_error);
void pattern_re2_destroy(pattern_re2_t **re);
size_t pattern_re2_instructions(const pattern_re2_t *re);
// RE2 searches with a DFA, and falls back on a slower engine if that needs too many states.
typedef struct {
    void (*spend)(size_t steps); // is called before slow work; may unwind the stack
    size_t fallback_steps;
} pattern_re2_cost_t;
// `ret_at` and `ret_len` may both be NULL.
bool pattern_re2_find(const pattern_re2_t *re, pattern_re2_cost_t cost, const char *text,
                      size_t len, size_t from, size_t *ret_at, size_t *ret_len);

#ifdef __cplusplus
}
#endif
