// cel - expressions in the Common Expression Language, by which users say what is valid and what
// concerns a webhook: `self.min <= self.max`, `object.metadata.labels.all(k, k != "x")`.
//
//     cel_compile(arena, "self.replicas < 5", (const char *[]){"self", NULL}, &program, &why)
//     cel_eval(arena, program, (cel_value_t[]){cel_of_node(&tree)}, &result, &why)
//
// The language is cel-spec's without messages (there are maps), with the functions that Kubernetes
// adds for strings, lists, patterns, quantities, versions, addresses and URLs, and with optional
// values.
// An expression runs without declared types: a wrong type is an error then. cel_check.h finds such
// errors before.
#pragma once
#include "runtime/api/tree/node.h"

enum {
    CEL_TEXT_MAX_BYTES = 32 << 10,
    CEL_DEPTH_MAX = 100, // expressions within expressions
    // Steps of all rules about one object, or of one expression. Allocating 8 bytes is a step, too.
    CEL_COST_MAX = 10 * 1000000,
};

typedef enum {
    CEL_ERROR, // text: what went wrong
    CEL_NULL,
    CEL_BOOL,
    CEL_INT,
    CEL_UINT,
    CEL_DOUBLE,
    CEL_STRING,
    CEL_BYTES,
    CEL_LIST,
    CEL_MAP,
    CEL_TIMESTAMP,
    CEL_DURATION,
    CEL_TYPE, // text: its name
    CEL_OPTIONAL,
    CEL_QUANTITY,
    CEL_IP,
    CEL_CIDR,
    CEL_URL,
    CEL_SEMVER,
    CEL_FORMAT,
    CEL_AUTHORIZER, // also its checks and decisions
} cel_type_t;

typedef struct cel_items cel_items_t;
typedef struct cel_value {
    cel_type_t type;
    union {
        bool is_true;
        int64_t integer; // CEL_DURATION: nanoseconds
        uint64_t natural;
        double real;
        struct {
            const char *text; // NUL-terminated; CEL_BYTES may hold NUL
            size_t len;
        };
        cel_items_t *items; // of lists and maps (cel_parts.h)
        struct {
            int64_t seconds; // since 1970
            int32_t nanos;
        };
        const struct cel_value *of; // CEL_OPTIONAL; NULL: none
        const void *parts;          // of quantities, addresses, URLs and versions
    };
} cel_value_t;

typedef struct cel cel_t; // in its arena; immutable

// `variables` ends with NULL. ERR_INVALID: the why says what and where, as cel-go words it.
err_t cel_compile(arena_t *arena, const char *text, const char *const *variables,
                  const cel_t **ret_cel, why_t *why) MUST_USE;
// The same for a MutatingAdmissionPolicy. It also takes `Object{…}`, `Object.spec{…}` and
// `JSONPatch{…}`, whose values are maps.
err_t cel_compile_mutation(arena_t *arena, const char *text, const char *const *variables,
                           const cel_t **ret_cel, why_t *why) MUST_USE;
// `values` in the order of the variables. ERR_INVALID: it has no value; the why says the reason.
err_t cel_eval(arena_t *arena, const cel_t *cel, const cel_value_t *values, cel_value_t *ret_value,
               why_t *why) MUST_USE;

// The same within a number of steps, from which it takes what it needs; 0 are left: it ended there.
err_t cel_eval_within(arena_t *arena, const cel_t *cel, const cel_value_t *values, int64_t *steps,
                      cel_value_t *ret_value, why_t *why) MUST_USE;

// A tree is read as it is used. NULL is null.
cel_value_t cel_of_node(arena_t *arena, const node_t *node);
// Writes a value as the tree of its JSON. ERR_INVALID: it has a part that JSON cannot hold.
err_t cel_to_node(arena_t *arena, const cel_value_t *value, node_t *ret_node, why_t *why) MUST_USE;
cel_value_t cel_of_text(const char *text);
// A map; names and values are borrowed. A value may be an error, which counts where it is used.
cel_value_t cel_map(arena_t *arena, const char *const *names, const cel_value_t *values,
                    size_t len);
// The same, but reading a key that the map lacks gives `missing` and no error.
cel_value_t cel_map_or(arena_t *arena, const char *const *names, const cel_value_t *values,
                       size_t len, cel_value_t missing);
cel_value_t cel_list(arena_t *arena, const cel_value_t *at, size_t len); // `at` is borrowed
// The same, for a list that equals others with its items in any order, and that `+` merges with
// another. `keys` are the fields that identify an item, and end with NULL. NULL: the whole item.
cel_value_t cel_set(arena_t *arena, const cel_value_t *at, size_t len, const char *const *keys);
cel_value_t cel_optional(arena_t *arena, const cel_value_t *of); // `of` NULL: none
// Returns whether the expression reads this one of the variables of cel_compile.
bool cel_uses(const cel_t *cel, size_t variable);
// What the expression gives whatever its variables are: "bool", "int", …; NULL: that depends.
const char *cel_gives(const cel_t *cel);
static inline cel_value_t cel_of_bool(bool is_true) {
    return (cel_value_t){.type = CEL_BOOL, .is_true = is_true};
}
