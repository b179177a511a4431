// cel_signatures - the types and the estimated costs of functions, for cel_check.c.
#pragma once
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/cel/cel_parts.h"

#define CEL_UNBOUNDED UINT64_MAX

// Holds the result of checking one expression.
typedef struct {
    const cel_decl_t *decl;
    const expr_t *expr;
    uint64_t cost;
    uint64_t size_min, size_max; // bytes or items
    // Sizes in a list or map that the expression builds.
    uint64_t key_size_max, item_size_max;
    bool has_entry_sizes;
    // Kubernetes finds sizes by the path of fields and items that leads to a value.
    bool has_path;
    const cel_decl_t *at_path; // NULL: the schema does not have that path
} cel_estimate_t;

// Returns the type that covers both. NULL: no value has both types.
const cel_decl_t *cel_decl_join(arena_t *arena, const cel_decl_t *a, const cel_decl_t *b);
const cel_decl_t *cel_decl_new(arena_t *arena, cel_decl_kind_t kind, const cel_decl_t *key,
                               const cel_decl_t *item);
// Estimates a call, without the cost of its arguments. ret->decl NULL: no overload fits.
void cel_estimate_call(arena_t *arena, const char *name, const cel_estimate_t *args, size_t len,
                       cel_estimate_t *ret);
