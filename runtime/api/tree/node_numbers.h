// node_numbers - spells floating-point numbers as Go's JSON does: 3, 0.00005, 1e-7, 1e+21.
#pragma once
#include "runtime/api/tree/node.h"

// Adds the shortest text that reads back as `value`, which must be finite.
void node_write_double(text_t *out, double value);
// Respells all numbers with a fraction or an exponent, so that equal numbers have equal texts.
void node_normalize_numbers(arena_t *arena, node_t *tree);
// Returns true for a number that is outside the range of a double.
bool node_is_too_large(arena_t *arena, const node_t *n);
