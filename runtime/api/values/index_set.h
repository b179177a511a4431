// index_set - sets of small numbers as text, "0,3-5,7": how an Indexed Job tells which of its
// indexes have succeeded or failed.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

typedef struct {
    int32_t first, last;
} index_span_t;
typedef struct {
    const index_span_t *at; // in order; two neighbours never touch
    size_t len;
} index_set_t;

// Takes what can be read and is below `limit`, as Kubernetes' Job controller does.
index_set_t index_set_parse(arena_t *arena, const char *text, int32_t limit);
// The set of these numbers, which are put in order; one may stand there more than once.
index_set_t index_set_of(arena_t *arena, int32_t *numbers, size_t len);
index_set_t index_set_union(arena_t *arena, const index_set_t *a, const index_set_t *b);
const char *index_set_text(arena_t *arena, const index_set_t *set);
int32_t index_set_count(const index_set_t *set);
int32_t index_set_common(const index_set_t *a, const index_set_t *b); // how many are in both
bool index_set_has(const index_set_t *set, int32_t number);
// The first numbers below `limit` that are not in the set. Returns how many, at most `max`.
size_t index_set_missing(const index_set_t *set, int32_t limit, int32_t *ret_numbers, size_t max);

// Is the text of the right form? Kubernetes' texts. `ret_count` may be NULL.
err_t index_set_check(const char *text, int32_t limit, int32_t *ret_count, why_t *why) MUST_USE;
