// selector_clause - finds the one value that a field selector demands of a field. Pure.
//
// Rights to a list or a watch may depend on it, and an index can answer it.
#pragma once
#include "runtime/base/arena.h"

// Returns the value of one clause "field=value" or "field==value". NULL: it is another clause.
const char *field_clause_value(arena_t *arena, const char *clause, size_t len, const char *field);
// Returns the value of the first such clause of a selector, which may be NULL. NULL: it has none.
const char *field_selector_value(arena_t *arena, const char *selector, const char *field);
