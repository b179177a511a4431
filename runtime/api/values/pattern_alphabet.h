// pattern_alphabet - makes patterns with repeated Unicode classes small. Pure.
//
// RE2 needs 1,200 instructions for each repetition of "\pL", so "\pL{1,256}" would take 0.3 s to
// compile. But a pattern can tell two characters apart only by the classes that they are in. So
// the pattern and each text are rewritten: outside of ASCII, one stand-in character replaces all
// characters that are in the same classes. The rewritten pattern finds the same matches.
#pragma once
#include "runtime/api/values/pattern_re2.h"
#include "runtime/base/text.h"

enum { PATTERN_CLASSES_MAX = 8, PATTERN_CLASS_BYTES = 128 << 10 };

typedef struct {
    pattern_re2_t *classes[PATTERN_CLASSES_MAX]; // each matches one character; owned
    size_t len;                                  // 0: the pattern is not rewritten
    bool ignores_case;
} pattern_alphabet_t;

// Fills `ret` and returns the rewritten pattern. `text` must be valid. Returns NULL if it has
// flags after its start, "\Q" or too many different classes. Adds the work to *steps.
const char *pattern_alphabet_make(arena_t *arena, const char *text, pattern_alphabet_t *ret,
                                  size_t *steps);
void pattern_alphabet_done(pattern_alphabet_t *alphabet);
// Adds the rewritten text to `out`: one character for each character. Spends from the budget.
void pattern_alphabet_rewrite(const pattern_alphabet_t *alphabet, const char *text, size_t len,
                              text_t *out);
