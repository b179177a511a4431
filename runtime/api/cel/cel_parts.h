// cel_parts - what the parts of cel share: trees of expressions, values, functions.
#pragma once
#include "runtime/api/cel/cel.h"

// ---- expressions --------------------------------------------------------------------------------
typedef enum {
    EXPR_LITERAL,  // value
    EXPR_VARIABLE, // slot
    EXPR_SELECT,   // args[0].name
    EXPR_HAS,      // has(args[0].name)
    EXPR_INDEX,    // args[0][args[1]]
    EXPR_CALL,     // function(args…); a method's target is args[0]
    EXPR_LIST,
    EXPR_MAP, // keys and values by turns
    EXPR_IF,  // args[0] ? args[1] : args[2]
    EXPR_AND,
    EXPR_OR,
    EXPR_ALL, // args[0].all(x, args[1]), and so on; `slot` holds x
    EXPR_EXISTS,
    EXPR_EXISTS_ONE,
    EXPR_FILTER,
    EXPR_MAP_TO,   // args[0].map(x, args[1]) or .map(x, args[1], args[2])
    EXPR_BIND,     // cel.bind(x, args[0], args[1])
    EXPR_OPT_MAP,  // args[0].optMap(x, args[1])
    EXPR_OPT_FLAT, // args[0].optFlatMap(x, args[1])
    EXPR_SORT_BY,  // args[0].sortBy(x, args[1])
    // With an index or a key and its value; a condition may stand before the result.
    EXPR_TO_LIST,    // args[0].transformList(k, v, args[1])
    EXPR_TO_MAP,     // args[0].transformMap(k, v, args[1])
    EXPR_TO_ENTRIES, // args[0].transformMapEntry(k, v, args[1])
} expr_kind_t;

typedef struct cel_function cel_function_t;
typedef struct expr {
    expr_kind_t kind;
    bool is_optional;      // SELECT, INDEX: `?.`, `[?`
    bool is_optional_part; // `?x` in a list; of a map the key is marked
    bool is_paired;        // a macro with two variables: the second is in the next slot
    bool is_method_call;
    uint32_t slot;
    uint32_t offset; // in the text, for errors
    size_t args_len;
    const struct expr **args;
    const char *name; // SELECT, HAS; MAP: its type, if it was written as an object
    const cel_function_t *function;
    cel_value_t value;
} expr_t;

struct cel {
    const expr_t *root;
    size_t inputs, slots; // variables of the caller, and all
    const char *text;     // borrowed; only cel_check reads it
    uint32_t used;        // a bit for each input that is read
};

// Sets the why to an error at this place of the text.
void cel_error_at(why_t *why, const char *text, const char *at, const char *what);

// ---- evaluation ---------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    cel_value_t *slots;
    int64_t cost;      // steps left
    size_t paid_bytes; // arena bytes that are counted already
} cel_run_t;

#define CEL_COSTLY "operation cancelled: actual cost limit exceeded"
// Takes `steps`, and the memory allocated since the last call, off what the evaluation may cost.
// Returns false if nothing is left.
bool cel_pay(cel_run_t *run, size_t steps);

// ---- functions ----------------------------------------------------------------------------------
typedef cel_value_t cel_call_fn(cel_run_t *run, const cel_value_t *args, size_t len);
struct cel_function {
    const char *name; // operators have names that cannot be written: "_+_"
    cel_call_fn *call;
    uint8_t args_min, args_max; // the target counts
    bool is_method, is_global;  // x.f(y), f(x, y)
    bool takes_default;         // it gets its argument only if the target is an empty optional
};
#define CEL_REQUEST_RESOURCE "authorizer.requestResource" // a variable that is parsed as a call
// Each table ends with a row without a name.
extern const cel_function_t cel_operators[], cel_conversions[], cel_text_functions[],
    cel_list_functions[], cel_time_functions[], cel_net_functions[], cel_url_functions[],
    cel_quantity_functions[], cel_semver_functions[], cel_format_functions[], cel_order_functions[],
    cel_authorizer_functions[];
const cel_function_t *cel_find_function(const char *name, bool is_method, size_t args_len,
                                        bool *ret_is_known);

// ---- values -------------------------------------------------------------------------------------
struct cel_items {
    const node_t *node;      // not read yet; NULL: `at` holds them
    node_index_t by_name;    // of a map that is not read yet; made with the first look
    const cel_value_t *keys; // of a map
    const cel_value_t *at;
    const cel_value_t *missing; // of a map: the value of all other keys; NULL: none
    size_t len;
    bool is_unordered;           // only for lists; see cel_set
    const char *const *identity; // its `keys`
};
cel_value_t cel_error(cel_run_t *run, const char *fmt, ...) PRINTF_LIKE(2, 3);
cel_value_t cel_no_overload(cel_run_t *run);
cel_value_t cel_string(const char *text, size_t len);
cel_value_t cel_int(int64_t v);
const cel_items_t *cel_items(cel_run_t *run, const cel_value_t *v); // of a list or map, read now
bool cel_map_get(cel_run_t *run, const cel_value_t *map, const cel_value_t *key, cel_value_t *ret);
bool cel_is_equal(cel_run_t *run, const cel_value_t *a, const cel_value_t *b);
// -1, 0, 1; false: they have no order.
bool cel_compare(const cel_value_t *a, const cel_value_t *b, int *ret_order);
// Returns the steps of comparing each of the values once.
size_t cel_compare_steps(const cel_value_t *values, size_t len);
cel_value_t cel_reversed(cel_run_t *run, const cel_value_t *list);
// The values in the order of their keys.
cel_value_t cel_sorted_by(cel_run_t *run, const cel_value_t *values, const cel_value_t *keys,
                          size_t len);
const char *cel_type_name(const cel_value_t *v);
