// value_forms - rewrites values that are written as in Kubernetes or k3s into the forms that
// config.h reads. Pure.
//
//     evictionHard: {memory.available: 1Gi}        ─►  [memory.available<1Gi]
//     evictionHard: a<1Gi,b<5%                     ─►  [a<1Gi, b<5%]
//     evictionHard: []                             ─►  0 for every signal
//     evictionSoftGracePeriod: {a: 1m, b: 1m}      ─►  1m
#pragma once
#include "runtime/io/config_tree.h"

// Turns a scalar into the list of its parts between commas.
void value_forms_split(arena_t *arena, node_t *scalar);
// Rewrites the eviction options among the keys of `map`. Wrong values are left to their reader.
// ERR_INVALID: the grace periods of the signals differ.
err_t value_forms_of_eviction(arena_t *arena, const char *file, node_t *map, why_t *why) MUST_USE;
