// cel_check - walks the tree of an expression once, and finds the type, the size and the cost of
// each part.
//
// The fixed costs below are those of the loops and calls to which Kubernetes expands each macro.
#include "runtime/api/cel/cel_signatures.h"
#include "runtime/api/values/pattern.h"
#include "runtime/base/budget.h"
#include "runtime/base/utf8.h"

enum {
    LIST_COST = 10,
    MAP_COST = 30,
    PART_STEPS = 100, // budget steps for one part of an expression
};

typedef struct {
    arena_t *arena;
    const cel_t *cel;
    const cel_decl_t *root; // where paths begin
    cel_estimate_t *slots;
    size_t *pattern_steps;
    bool allows_mixed_lists; // in the arguments of format()
    bool has_failed;
    why_t *why;
} cel_checker_t;

static cel_estimate_t check(cel_checker_t *c, const expr_t *e);

// ---- results ------------------------------------------------------------------------------------
static cel_estimate_t of_decl(const cel_decl_t *decl, uint64_t cost) {
    return (cel_estimate_t){.decl = decl, .cost = cost, .size_max = CEL_UNBOUNDED};
}

static cel_estimate_t fail(cel_checker_t *c, const expr_t *e, const char *what) {
    if (!c->has_failed) cel_error_at(c->why, c->cel->text, c->cel->text + e->offset, what);
    c->has_failed = true;
    return of_decl(cel_decl(CEL_DECL_DYN), 0);
}

static cel_estimate_t fail_overload(cel_checker_t *c, const expr_t *e, const char *name,
                                    const cel_estimate_t *args, size_t len) {
    text_t types = {.arena = c->arena};
    size_t first = e->is_method_call && len;
    if (first) text_addf(&types, "%s.", cel_decl_text(c->arena, args->decl));
    text_addc(&types, '(');
    for (size_t i = first; i < len; i++)
        text_addf(&types, "%s%s", i > first ? ", " : "", cel_decl_text(c->arena, args[i].decl));
    return fail(c, e,
                arena_printf(c->arena, "found no matching overload for '%s' applied to '%s)'", name,
                             text_str(&types)));
}

static void fail_type(cel_checker_t *c, const expr_t *e, const cel_decl_t *wanted,
                      const cel_decl_t *found) {
    fail(c, e,
         arena_printf(c->arena, "expected type '%s' but found '%s'",
                      cel_decl_text(c->arena, wanted), cel_decl_text(c->arena, found)));
}

static uint64_t check_bool(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t found = check(c, e);
    if (!cel_decl_can_be(found.decl, CEL_DECL_BOOL))
        fail_type(c, e, cel_decl(CEL_DECL_BOOL), found.decl);
    return found.cost;
}

static const cel_decl_t *optional_of(const cel_checker_t *c, const cel_decl_t *item) {
    return cel_decl_new(c->arena, CEL_DECL_OPTIONAL, NULL, item);
}

static const cel_decl_t *without_optional(const cel_decl_t *decl) {
    return decl->kind == CEL_DECL_OPTIONAL ? decl->item : decl;
}

static uint64_t larger(uint64_t a, uint64_t b) { return a > b ? a : b; }

// ---- paths --------------------------------------------------------------------------------------
// `part` is what the schema has below the path of `from`. Kubernetes takes the first element of
// any path for the name of the variable, also where the path begins behind a call.
static void follow(const cel_checker_t *c, const cel_estimate_t *from, const cel_decl_t *part,
                   cel_estimate_t *ret) {
    ret->has_path = true;
    ret->at_path = from->has_path ? part : c->root;
    if (ret->at_path) ret->size_max = ret->at_path->size_max;
}

static cel_estimate_t item_of(const cel_checker_t *c, const cel_estimate_t *in) {
    cel_estimate_t item = of_decl(in->decl->item ? in->decl->item : cel_decl(CEL_DECL_DYN), 0);
    if (in->has_entry_sizes) item.size_max = in->item_size_max;
    follow(c, in, in->at_path ? in->at_path->item : NULL, &item);
    return item;
}

static cel_estimate_t key_of(const cel_checker_t *c, const cel_estimate_t *in) {
    cel_decl_kind_t other = in->decl->kind == CEL_DECL_LIST ? CEL_DECL_INT : CEL_DECL_DYN;
    cel_estimate_t key = of_decl(in->decl->key ? in->decl->key : cel_decl(other), 0);
    if (in->has_entry_sizes) key.size_max = in->key_size_max;
    follow(c, in, in->at_path ? in->at_path->key : NULL, &key);
    return key;
}

// ---- values -------------------------------------------------------------------------------------
static cel_estimate_t check_literal(const cel_checker_t *c, const cel_value_t *value) {
    static const cel_decl_kind_t kinds[] = {
        [CEL_NULL] = CEL_DECL_NULL,     [CEL_BOOL] = CEL_DECL_BOOL,
        [CEL_INT] = CEL_DECL_INT,       [CEL_UINT] = CEL_DECL_UINT,
        [CEL_DOUBLE] = CEL_DECL_DOUBLE, [CEL_STRING] = CEL_DECL_STRING,
        [CEL_BYTES] = CEL_DECL_BYTES,   [CEL_TYPE] = CEL_DECL_TYPE};
    cel_estimate_t ret = of_decl(cel_decl(kinds[value->type]), value->type == CEL_TYPE);
    ret.size_max = value->type == CEL_STRING  ? utf8_count(value->text, value->len)
                   : value->type == CEL_BYTES ? value->len
                   : value->type == CEL_TYPE  ? c->root->size_max
                                              : 1;
    ret.size_min = ret.size_max;
    return ret;
}

static cel_estimate_t check_variable(const cel_checker_t *c, const expr_t *e) {
    cel_estimate_t ret = c->slots[e->slot];
    ret.cost = 1;
    return ret;
}

static cel_estimate_t check_select(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t from = check(c, e->args[0]);
    const cel_decl_t *in = without_optional(from.decl), *field = cel_decl(CEL_DECL_DYN);
    if (in->kind == CEL_DECL_OBJECT) {
        field = cel_decl_field(in, e->name);
        if (!field) return fail(c, e, arena_printf(c->arena, "undefined field '%s'", e->name));
    } else if (in->kind == CEL_DECL_MAP) {
        field = in->item;
    } else if (!cel_decl_can_be(in, CEL_DECL_MAP)) {
        return fail(c, e,
                    arena_printf(c->arena, "type '%s' does not support field selection",
                                 cel_decl_text(c->arena, in)));
    }
    if (e->kind == EXPR_HAS) return of_decl(cel_decl(CEL_DECL_BOOL), from.cost);
    if (e->is_optional) return of_decl(optional_of(c, field), cel_cost_add(from.cost, 1));
    bool has_cost = from.decl->kind == CEL_DECL_OBJECT || from.decl->kind == CEL_DECL_MAP;
    cel_estimate_t ret =
        of_decl(in == from.decl ? field : optional_of(c, field), cel_cost_add(from.cost, has_cost));
    follow(c, &from, from.at_path ? cel_decl_field(from.at_path, e->name) : NULL, &ret);
    return ret;
}

static cel_estimate_t check_index(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t args[] = {check(c, e->args[0]), check(c, e->args[1])}, in = args[0];
    in.decl = without_optional(in.decl);
    bool is_indexed = in.decl->kind == CEL_DECL_LIST || cel_decl_can_be(in.decl, CEL_DECL_MAP);
    if (!is_indexed || !cel_decl_join(c->arena, key_of(c, &in).decl, args[1].decl))
        return fail_overload(c, e, e->is_optional ? "_[?_]" : "_[_]", args, 2);
    cel_estimate_t ret = item_of(c, &in);
    if (in.has_entry_sizes) ret.size_max = in.item_size_max;
    if (e->is_optional || in.decl != args[0].decl) ret = of_decl(optional_of(c, ret.decl), 0);
    ret.cost = cel_cost_add(cel_cost_add(args[0].cost, args[1].cost), 1);
    return ret;
}

// Adds one item, key or value of a literal to those before it, which must have the same type.
static void add_entry(cel_checker_t *c, const expr_t *e, bool is_optional, cel_estimate_t *all) {
    cel_estimate_t one = check(c, e);
    if (is_optional) one.decl = without_optional(one.decl);
    const cel_decl_t *both = cel_decl_join(c->arena, all->decl, one.decl);
    if (!both && !c->allows_mixed_lists) fail_type(c, e, all->decl, one.decl);
    all->decl = both ? both : cel_decl(CEL_DECL_DYN);
    all->cost = cel_cost_add(all->cost, one.cost);
    all->size_max = larger(all->size_max, one.size_max);
}

static cel_estimate_t check_list_or_map(cel_checker_t *c, const expr_t *e) {
    bool is_map = e->kind == EXPR_MAP;
    cel_estimate_t keys = {.decl = cel_decl(CEL_DECL_OPEN)}, items = keys;
    for (size_t i = 0; i < e->args_len; i += 1 + is_map) {
        if (is_map) add_entry(c, e->args[i], false, &keys);
        add_entry(c, e->args[i + is_map], e->args[i]->is_optional_part, &items);
    }
    return (cel_estimate_t){.decl = cel_decl_new(c->arena, is_map ? CEL_DECL_MAP : CEL_DECL_LIST,
                                                 is_map ? keys.decl : NULL, items.decl),
                            .cost = cel_cost_add(cel_cost_add(keys.cost, items.cost),
                                                 is_map ? MAP_COST : LIST_COST),
                            .size_max = is_map ? e->args_len / 2 : e->args_len,
                            .has_entry_sizes = true,
                            .key_size_max = is_map ? keys.size_max : 1,
                            .item_size_max = items.size_max};
}

// ---- logic --------------------------------------------------------------------------------------
static cel_estimate_t check_logic(cel_checker_t *c, const expr_t *e) {
    uint64_t cost = 0;
    for (size_t i = 0; i < e->args_len; i++) cost = cel_cost_add(cost, check_bool(c, e->args[i]));
    return of_decl(cel_decl(CEL_DECL_BOOL), cost);
}

static cel_estimate_t check_if(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t a[3];
    for (size_t i = 0; i < LENGTH_OF(a); i++) a[i] = check(c, e->args[i]);
    const cel_decl_t *both = cel_decl_join(c->arena, a[1].decl, a[2].decl);
    if (!both && (a[1].decl->kind == CEL_DECL_NULL || a[2].decl->kind == CEL_DECL_NULL))
        both = cel_decl(CEL_DECL_DYN);
    if (!both || !cel_decl_can_be(a[0].decl, CEL_DECL_BOOL))
        return fail_overload(c, e, "_?_:_", a, LENGTH_OF(a));
    return (cel_estimate_t){.decl = both,
                            .cost = cel_cost_add(a[0].cost, larger(a[1].cost, a[2].cost)),
                            .size_max = larger(a[1].size_max, a[2].size_max),
                            .has_entry_sizes = a[1].has_entry_sizes && a[2].has_entry_sizes,
                            .key_size_max = larger(a[1].key_size_max, a[2].key_size_max),
                            .item_size_max = larger(a[1].item_size_max, a[2].item_size_max)};
}

// ---- calls --------------------------------------------------------------------------------------
// Checks a pattern, a duration or a time that the expression has as a literal.
static void check_literal_argument(cel_checker_t *c, const expr_t *e) {
    const char *name = e->function->name;
    const expr_t *last = e->args_len ? e->args[e->args_len - 1] : NULL;
    if (!last || last->kind != EXPR_LITERAL || last->value.type != CEL_STRING) return;
    cel_run_t run = {.arena = c->arena, .cost = CEL_COST_MAX, .paid_bytes = c->arena->used};
    why_t why;
    bool is_invalid = false;
    if (streq(name, "matches")) {
        is_invalid = pattern_check(last->value.text, c->pattern_steps, &why);
        if (*c->pattern_steps > PATTERN_STEPS_MAX)
            fail(c, last, "the patterns of this definition are too large together");
    }
    if (streq(name, "duration") || streq(name, "timestamp"))
        is_invalid = e->function->call(&run, &last->value, 1).type == CEL_ERROR;
    if (is_invalid) fail(c, last, arena_printf(c->arena, "invalid %s argument", name));
}

static cel_estimate_t check_call(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t args[4], ret;
    assert(e->args_len <= LENGTH_OF(args));
    bool allowed_mixed_lists = c->allows_mixed_lists;
    c->allows_mixed_lists |= streq(e->function->name, "format");
    for (size_t i = 0; i < e->args_len; i++) args[i] = check(c, e->args[i]);
    c->allows_mixed_lists = allowed_mixed_lists;
    if (c->has_failed) return of_decl(cel_decl(CEL_DECL_DYN), 0); // some were not checked
    cel_estimate_call(c->arena, e->function->name, args, e->args_len, &ret);
    if (!ret.decl) return fail_overload(c, e, e->function->name, args, e->args_len);
    check_literal_argument(c, e);
    for (size_t i = 0; i < e->args_len; i++) ret.cost = cel_cost_add(ret.cost, args[i].cost);
    return ret;
}

// ---- macros -------------------------------------------------------------------------------------
// Returns the result of a loop. Its cost is that of one turn, and *ret_fixed that of the rest.
static cel_estimate_t check_turn(cel_checker_t *c, const expr_t *e, const cel_estimate_t *over,
                                 uint64_t *ret_fixed) {
    const expr_t *last = e->args[e->args_len - 1];
    *ret_fixed = e->kind == EXPR_EXISTS_ONE ? 2 : 1;
    if (e->kind == EXPR_ALL || e->kind == EXPR_EXISTS || e->kind == EXPR_EXISTS_ONE) {
        uint64_t own = e->kind == EXPR_ALL ? 3 : e->kind == EXPR_EXISTS ? 4 : 2;
        return of_decl(cel_decl(CEL_DECL_BOOL), cel_cost_add(check_bool(c, last), own));
    }
    cel_estimate_t item = c->slots[e->slot];
    uint64_t cost = e->kind == EXPR_FILTER || e->args_len == 3 ? check_bool(c, e->args[1]) : 0;
    item.cost = 1;
    if (e->kind != EXPR_FILTER) item = check(c, last);
    bool is_map = e->kind == EXPR_TO_MAP || e->kind == EXPR_TO_ENTRIES;
    *ret_fixed += is_map ? MAP_COST : LIST_COST;
    cel_estimate_t ret = {.cost = cel_cost_add(cel_cost_add(cost, item.cost),
                                               is_map ? 2 : 2 + LIST_COST),
                          .size_max = over->size_max,
                          .has_entry_sizes = !is_map,
                          .key_size_max = 1,
                          .item_size_max = item.size_max};
    if (e->kind == EXPR_SORT_BY)
        ret.decl = over->decl;
    else if (e->kind == EXPR_TO_ENTRIES)
        ret.decl = item.decl;
    else
        ret.decl = cel_decl_new(c->arena, is_map ? CEL_DECL_MAP : CEL_DECL_LIST,
                                is_map ? key_of(c, over).decl : NULL, item.decl);
    return ret;
}

static cel_estimate_t check_loop(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t over = check(c, e->args[0]);
    bool is_list = over.decl->kind == CEL_DECL_LIST;
    if (!is_list && !cel_decl_can_be(over.decl, CEL_DECL_MAP))
        return fail(c, e->args[0],
                    arena_printf(c->arena,
                                 "expression of type '%s' cannot be range of a comprehension "
                                 "(must be list, map, or dynamic)",
                                 cel_decl_text(c->arena, over.decl)));
    c->slots[e->slot] = is_list && !e->is_paired ? item_of(c, &over) : key_of(c, &over);
    if (e->is_paired) c->slots[e->slot + 1] = item_of(c, &over);
    uint64_t fixed;
    cel_estimate_t ret = check_turn(c, e, &over, &fixed);
    ret.cost =
        cel_cost_add(cel_cost_add(over.cost, fixed), cel_cost_times(over.size_max, ret.cost));
    return ret;
}

static cel_estimate_t check_binding(cel_checker_t *c, const expr_t *e) {
    cel_estimate_t value = check(c, e->args[0]);
    bool is_optional = e->kind != EXPR_BIND;
    if (is_optional && !cel_decl_can_be(value.decl, CEL_DECL_OPTIONAL))
        return fail_overload(c, e, "hasValue", &value, 1);
    c->slots[e->slot] = is_optional ? of_decl(without_optional(value.decl), 0) : value;
    cel_estimate_t ret = check(c, e->args[1]);
    uint64_t cost = cel_cost_add(cel_cost_add(value.cost, ret.cost), LIST_COST);
    if (is_optional)
        return of_decl(e->kind == EXPR_OPT_MAP ? optional_of(c, ret.decl) : ret.decl, cost);
    ret.cost = cost;
    return ret;
}

// ---- all ----------------------------------------------------------------------------------------
static cel_estimate_t check_by_kind(cel_checker_t *c, const expr_t *e) {
    switch (e->kind) {
    case EXPR_LITERAL: return check_literal(c, &e->value);
    case EXPR_VARIABLE: return check_variable(c, e);
    case EXPR_SELECT:
    case EXPR_HAS: return check_select(c, e);
    case EXPR_INDEX: return check_index(c, e);
    case EXPR_CALL: return check_call(c, e);
    case EXPR_LIST:
    case EXPR_MAP: return check_list_or_map(c, e);
    case EXPR_IF: return check_if(c, e);
    case EXPR_AND:
    case EXPR_OR: return check_logic(c, e);
    case EXPR_BIND:
    case EXPR_OPT_MAP:
    case EXPR_OPT_FLAT: return check_binding(c, e);
    default: return check_loop(c, e);
    }
}

static cel_estimate_t check(cel_checker_t *c, const expr_t *e) {
    budget_spend(PART_STEPS);
    if (c->has_failed) return of_decl(cel_decl(CEL_DECL_DYN), 0);
    cel_estimate_t ret = check_by_kind(c, e);
    bool is_scalar = strchr("biudtD", (int)without_optional(ret.decl)->kind) != NULL;
    if (is_scalar && (ret.size_max == CEL_UNBOUNDED || e->kind == EXPR_CALL)) ret.size_max = 1;
    ret.expr = e;
    return ret;
}

err_t cel_check(arena_t *arena, const cel_t *cel, const cel_decl_t *const *decls,
                size_t *pattern_steps, cel_checked_t *ret, why_t *why) {
    assert(cel->inputs);
    cel_checker_t c = {.arena = arena, .cel = cel, .root = decls[0], .why = why};
    c.pattern_steps = pattern_steps;
    c.slots = ARENA_ARRAY(arena, cel_estimate_t, cel->slots);
    for (size_t i = 0; i < cel->inputs; i++) {
        c.slots[i] = of_decl(decls[i], 1);
        follow(&c, &(cel_estimate_t){0}, NULL, &c.slots[i]);
    }
    cel_estimate_t all = check(&c, cel->root);
    *ret = (cel_checked_t){all.decl, all.cost};
    return c.has_failed ? ERR_INVALID : ERR_OK;
}
