// pattern - regular expressions with Go's syntax, for schemas, CEL and kustomizations.
//
// RE2 matches them in time that is linear in the text. Compiled patterns are kept in one cache for
// the process. All functions may be called from any thread.
//
// Compiling and matching spend from the budget (budget.h), so an open pattern needs a cleanup:
//
//     pattern_t *pattern CLEANUP(pattern_close) = NULL;
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// The cache counts each pattern with the most memory that RE2 may use for it: 128 KiB or more.
// A usual pattern uses less than 10 KiB.
enum { PATTERN_CACHE_MAX_BYTES = 64 << 20 };

// Compiling all patterns of one object may take about 0.1 s; see pattern_check.
enum { PATTERN_STEPS_MAX = 100 * 1000 };

typedef struct pattern pattern_t;

// Checks that Go accepts the pattern. ERR_INVALID has Go's text: "missing closing ]: `[a`".
// Adds the work of compiling it to *steps, and spends it from the budget. A step is about one RE2
// instruction, or 1 us. If *steps is above PATTERN_STEPS_MAX afterwards, the pattern may be
// unchecked.
err_t pattern_check(const char *go, size_t *steps, why_t *why) MUST_USE;
// Returns a pattern for the caller alone, from the cache if possible. Also accepts larger patterns
// and the PCRE syntax of pattern_syntax.h, which stored objects may have. On a cache miss, adds the
// work of compiling to *steps. If that is NULL, the budget pays for it.
err_t pattern_open(const char *go, pattern_t **ret, size_t *steps, why_t *why) MUST_USE;
// Returns the pattern to the cache.
void pattern_close(pattern_t **pattern);
// Finds the first match that begins at `from` or later. Returns false if there is none.
bool pattern_find(const pattern_t *p, const char *text, size_t len, size_t from, size_t *ret_at,
                  size_t *ret_len);
// Returns whether the pattern matches anywhere. This is faster than finding the position.
bool pattern_has_match(const pattern_t *p, const char *text, size_t len);
// Opens the pattern and does the same. An invalid pattern matches nothing.
bool pattern_is_in(const char *go, const char *text);
// Returns how many bytes the cache counts at present.
size_t pattern_cache_bytes(void);
