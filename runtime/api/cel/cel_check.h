// cel_check - checks the types of an expression before it runs, and estimates its cost.
//
// The rules and the numbers are those of Kubernetes 1.34. Where this check is less exact, it
// accepts more and estimates less. Pure.
#pragma once
#include "runtime/api/cel/cel.h"

// The letters are used in the signatures of cel_signatures.c.
typedef enum {
    CEL_DECL_DYN = '*',  // known only when the expression runs
    CEL_DECL_OPEN = '?', // the item of an empty list: it takes the type that its use needs
    CEL_DECL_NULL = 'n',
    CEL_DECL_BOOL = 'b',
    CEL_DECL_INT = 'i',
    CEL_DECL_UINT = 'u',
    CEL_DECL_DOUBLE = 'd',
    CEL_DECL_STRING = 's',
    CEL_DECL_BYTES = 'y',
    CEL_DECL_TIMESTAMP = 't',
    CEL_DECL_DURATION = 'D',
    CEL_DECL_TYPE = 'T',
    CEL_DECL_LIST = 'L',     // followed by the item
    CEL_DECL_MAP = 'M',      // followed by the key and the item
    CEL_DECL_OPTIONAL = 'O', // followed by the item
    CEL_DECL_OBJECT = 'o',
    CEL_DECL_QUANTITY = 'q',
    CEL_DECL_IP = 'I',
    CEL_DECL_CIDR = 'C',
    CEL_DECL_URL = 'U',
    CEL_DECL_SEMVER = 'V',
    CEL_DECL_FORMAT = 'F',
    CEL_DECL_AUTHORIZER = 'Z',
    CEL_DECL_PATH_CHECK = 'P',
    CEL_DECL_GROUP_CHECK = 'G',
    CEL_DECL_RESOURCE_CHECK = 'R',
    CEL_DECL_DECISION = 'E',
} cel_decl_kind_t;

// A declared type.
typedef struct cel_decl cel_decl_t;
typedef struct {
    const char *name;
    const cel_decl_t *decl;
} cel_field_t;
struct cel_decl {
    cel_decl_kind_t kind;
    const cel_decl_t *key, *item;
    const cel_field_t *fields; // an object's fields, sorted by name
    size_t fields_len;
    uint64_t size_max; // bytes of a string, or items, that the schema allows
};
// Returns a type that has no parts. Lists, maps and objects are built by the caller.
const cel_decl_t *cel_decl(cel_decl_kind_t kind);
void cel_fields_sort(cel_field_t *fields, size_t len);
const cel_decl_t *cel_decl_field(const cel_decl_t *object, const char *name); // NULL: none
const char *cel_decl_text(arena_t *arena, const cel_decl_t *decl);            // "list(int)"

typedef struct {
    const cel_decl_t *decl; // the result's type
    uint64_t cost;          // the most that one evaluation costs; UINT64_MAX: no bound
} cel_checked_t;

// The text of cel_compile must still exist. `decls` has a type for each of its variables.
// Sizes are taken from the first one.
// Adds the work of compiling its patterns to *pattern_steps, as pattern_check does.
// ERR_INVALID: the why has the first error, in the form of cel_compile.
err_t cel_check(arena_t *arena, const cel_t *cel, const cel_decl_t *const *decls,
                size_t *pattern_steps, cel_checked_t *ret, why_t *why) MUST_USE;
// Returns whether a result of this type can be a value of that kind.
bool cel_decl_can_be(const cel_decl_t *decl, cel_decl_kind_t kind);

// Return UINT64_MAX on overflow.
uint64_t cel_cost_add(uint64_t a, uint64_t b);
uint64_t cel_cost_times(uint64_t a, uint64_t b);
