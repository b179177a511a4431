// Evaluation: a walk over the tree. An error is a value; `&&`, `||`, all() and exists() do without
// it where another part decides.
#include "runtime/api/cel/cel_parts.h"
#include "runtime/base/budget.h"
#include <math.h>

static cel_value_t eval(cel_run_t *run, const expr_t *e);

bool cel_pay(cel_run_t *run, size_t steps) {
    enum { BYTES_PER_STEP = 8, BUDGET_STEPS = 2 };
    // Work above the cost that is left is not done. Arenas spend for their memory themselves.
    budget_spend(BUDGET_STEPS * (steps < (size_t)run->cost ? steps : (size_t)run->cost));
    steps += (run->arena->used - run->paid_bytes) / BYTES_PER_STEP;
    run->paid_bytes = run->arena->used;
    run->cost = run->cost > (int64_t)steps ? run->cost - (int64_t)steps : 0;
    return run->cost > 0;
}

const cel_function_t *cel_find_function(const char *name, bool is_method, size_t args_len,
                                        bool *ret_is_known) {
    static const cel_function_t *const tables[] = {
        cel_operators,        cel_conversions,     cel_text_functions,       cel_list_functions,
        cel_time_functions,   cel_net_functions,   cel_quantity_functions,   cel_semver_functions,
        cel_format_functions, cel_order_functions, cel_authorizer_functions, cel_url_functions};
    *ret_is_known = false;
    for (size_t t = 0; t < LENGTH_OF(tables); t++) {
        for (const cel_function_t *f = tables[t]; f->name; f++) {
            if (!streq(f->name, name)) continue;
            *ret_is_known = true;
            if ((is_method ? f->is_method : f->is_global) && args_len >= f->args_min &&
                args_len <= f->args_max)
                return f;
        }
    }
    return NULL;
}

// ---- fields and items ---------------------------------------------------------------------------
// Of an optional value, what it holds; `ret_is_none`: it holds nothing.
static cel_value_t opened(const cel_value_t *v, bool *ret_was_optional, bool *ret_is_none) {
    *ret_was_optional = v->type == CEL_OPTIONAL;
    *ret_is_none = *ret_was_optional && !v->of;
    return *ret_was_optional && v->of ? *v->of : *v;
}

static bool find_item(cel_run_t *run, const cel_value_t *in, const cel_value_t *key,
                      cel_value_t *ret, cel_value_t *ret_error) {
    if (in->type == CEL_MAP) {
        if (cel_map_get(run, in, key, ret)) return true;
        if (in->items->missing) {
            *ret = *in->items->missing;
            return true;
        }
        if (!ret_error) return false;
        *ret_error = key->type == CEL_STRING ? cel_error(run, "no such key: %s", key->text)
                                             : cel_error(run, "no such key");
        return false;
    }
    bool is_whole =
        key->type == CEL_DOUBLE && fabs(key->real) < 0x1p63 && key->real == trunc(key->real);
    const cel_value_t index = is_whole ? cel_int((int64_t)key->real) : *key;
    if (in->type != CEL_LIST || (index.type != CEL_INT && index.type != CEL_UINT)) {
        if (ret_error) *ret_error = cel_no_overload(run);
        return false;
    }
    const cel_items_t *items = cel_items(run, in);
    if (index.natural >= items->len) {
        if (ret_error)
            *ret_error = cel_error(run, "index out of bounds: %lld", (long long)index.integer);
        return false;
    }
    *ret = items->at[index.natural];
    return true;
}

static cel_value_t get_item(cel_run_t *run, const expr_t *e, const cel_value_t *from,
                            const cel_value_t *key) {
    bool was_optional, is_none;
    cel_value_t in = opened(from, &was_optional, &is_none), found, error;
    if (is_none) return *from;
    bool must_exist = !e->is_optional && !was_optional;
    bool is_found = find_item(run, &in, key, &found, must_exist ? &error : NULL);
    if (must_exist) return is_found ? found : error;
    return cel_optional(run->arena, is_found ? &found : NULL);
}

static cel_value_t eval_select(cel_run_t *run, const expr_t *e) {
    cel_value_t from = eval(run, e->args[0]), key = cel_of_text(e->name), found;
    if (from.type == CEL_ERROR) return from;
    if (e->kind == EXPR_SELECT) return get_item(run, e, &from, &key);
    bool was_optional, is_none;
    cel_value_t in = opened(&from, &was_optional, &is_none);
    if (is_none) return cel_of_bool(false);
    if (in.type == CEL_LIST) return cel_no_overload(run);
    return cel_of_bool(in.type == CEL_MAP && cel_map_get(run, &in, &key, &found));
}

static cel_value_t eval_index(cel_run_t *run, const expr_t *e) {
    cel_value_t from = eval(run, e->args[0]);
    if (from.type == CEL_ERROR) return from;
    cel_value_t key = eval(run, e->args[1]);
    return key.type == CEL_ERROR ? key : get_item(run, e, &from, &key);
}

// ---- lists and maps as they are written ---------------------------------------------------------
// The value of a part; false: it is `?x`, and x has none.
static bool eval_part(cel_run_t *run, const expr_t *e, bool is_optional, cel_value_t *ret) {
    *ret = eval(run, e);
    if (!is_optional || ret->type == CEL_ERROR) return true;
    if (ret->type != CEL_OPTIONAL) {
        *ret = cel_no_overload(run);
        return true;
    }
    if (!ret->of) return false;
    *ret = *ret->of;
    return true;
}

static cel_value_t eval_list(cel_run_t *run, const expr_t *e) {
    cel_value_t *at = ARENA_ARRAY(run->arena, cel_value_t, e->args_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < e->args_len; i++) {
        if (!eval_part(run, e->args[i], e->args[i]->is_optional_part, &at[len])) continue;
        if (at[len].type == CEL_ERROR) return at[len];
        len++;
    }
    return cel_list(run->arena, at, len);
}

static cel_value_t eval_map(cel_run_t *run, const expr_t *e) {
    cel_value_t *keys = ARENA_ARRAY(run->arena, cel_value_t, e->args_len / 2 + 1);
    cel_value_t *at = ARENA_ARRAY(run->arena, cel_value_t, e->args_len / 2 + 1);
    cel_items_t *items = ARENA_NEW(run->arena, cel_items_t);
    *items = (cel_items_t){.keys = keys, .at = at};
    for (size_t i = 0; i < e->args_len; i += 2) {
        keys[items->len] = eval(run, e->args[i]);
        if (keys[items->len].type == CEL_ERROR) return keys[items->len];
        if (!eval_part(run, e->args[i + 1], e->args[i]->is_optional_part, &at[items->len]))
            continue;
        if (at[items->len].type == CEL_ERROR) return at[items->len];
        items->len++;
    }
    return (cel_value_t){.type = CEL_MAP, .items = items};
}

// ---- logic --------------------------------------------------------------------------------------
// One more part of a conjunction (`decides` false) or disjunction (true). False: it is decided.
static bool take_part(cel_run_t *run, const cel_value_t *part, bool decides, cel_value_t *result) {
    if (part->type == CEL_BOOL && part->is_true == decides) {
        *result = *part;
        return false;
    }
    if (part->type != CEL_BOOL && result->type != CEL_ERROR)
        *result = part->type == CEL_ERROR ? *part : cel_no_overload(run);
    return true;
}

static cel_value_t eval_logic(cel_run_t *run, const expr_t *e, bool decides) {
    cel_value_t result = cel_of_bool(!decides);
    for (size_t i = 0; i < e->args_len; i++) {
        cel_value_t part = eval(run, e->args[i]);
        if (!take_part(run, &part, decides, &result)) break;
    }
    return result;
}

static cel_value_t eval_if(cel_run_t *run, const expr_t *e) {
    cel_value_t condition = eval(run, e->args[0]);
    if (condition.type == CEL_ERROR) return condition;
    if (condition.type != CEL_BOOL) return cel_no_overload(run);
    return eval(run, e->args[condition.is_true ? 1 : 2]);
}

// ---- macros -------------------------------------------------------------------------------------
// What a macro goes over: the items of a list, the keys of a map. With two variables: the indexes
// of a list, and the values of either.
typedef struct {
    const cel_value_t *at, *values; // values NULL: one variable
    size_t len;
} macro_range_t;

static const cel_value_t *indexes(cel_run_t *run, size_t len) {
    cel_value_t *at = ARENA_ARRAY(run->arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) at[i] = cel_int((int64_t)i);
    return at;
}

static bool range_of(cel_run_t *run, const expr_t *e, const cel_value_t *v, macro_range_t *ret) {
    if (v->type != CEL_LIST && v->type != CEL_MAP) return false;
    const cel_items_t *items = cel_items(run, v);
    *ret = (macro_range_t){v->type == CEL_MAP ? items->keys : items->at, NULL, items->len};
    if (!e->is_paired) return true;
    if (v->type == CEL_LIST) ret->at = indexes(run, items->len);
    ret->values = items->at;
    return true;
}

static cel_value_t eval_with(cel_run_t *run, const expr_t *e, size_t arg, const cel_value_t *item) {
    run->slots[e->slot] = *item;
    return eval(run, e->args[arg]);
}

static cel_value_t eval_at(cel_run_t *run, const expr_t *e, size_t arg, const macro_range_t *r,
                           size_t i) {
    if (r->values) run->slots[e->slot + 1] = r->values[i];
    return eval_with(run, e, arg, &r->at[i]);
}

static cel_value_t eval_quantifier(cel_run_t *run, const expr_t *e, const macro_range_t *r) {
    bool decides = e->kind == EXPR_EXISTS;
    cel_value_t result = cel_of_bool(!decides);
    for (size_t i = 0; i < r->len && run->cost > 0; i++) {
        cel_value_t part = eval_at(run, e, 1, r, i);
        if (!take_part(run, &part, decides, &result)) break;
    }
    return result;
}

static cel_value_t eval_exists_one(cel_run_t *run, const expr_t *e, const macro_range_t *r) {
    size_t found = 0;
    for (size_t i = 0; i < r->len; i++) {
        cel_value_t part = eval_at(run, e, 1, r, i);
        if (part.type != CEL_BOOL) return part.type == CEL_ERROR ? part : cel_no_overload(run);
        found += part.is_true;
    }
    return cel_of_bool(found == 1);
}

// Adds the entries to a map that a macro makes, whose arrays have `room`. False: a key is repeated.
static bool add_entries(cel_run_t *run, cel_items_t *to, size_t *room, const cel_items_t *entries) {
    if (to->len + entries->len > *room) {
        *room = 2 * (to->len + entries->len);
        cel_value_t *both = ARENA_ARRAY(run->arena, cel_value_t, 2 * *room);
        for (size_t i = 0; i < to->len; i++) {
            both[i] = to->keys[i];
            both[*room + i] = to->at[i];
        }
        to->keys = both;
        to->at = both + *room;
    }
    cel_value_t there, map = {.type = CEL_MAP, .items = to};
    for (size_t i = 0; i < entries->len; i++) {
        if (cel_map_get(run, &map, &entries->keys[i], &there)) return false;
        ((cel_value_t *)to->keys)[to->len] = entries->keys[i];
        ((cel_value_t *)to->at)[to->len++] = entries->at[i];
    }
    return true;
}

// transformMap(k, v, value), transformMapEntry(k, v, {key: value}), both perhaps with a condition
static cel_value_t eval_to_map(cel_run_t *run, const expr_t *e, const macro_range_t *r) {
    cel_items_t *to = ARENA_NEW(run->arena, cel_items_t);
    size_t room = 0;
    for (size_t i = 0; i < r->len; i++) {
        cel_value_t condition = e->args_len == 3 ? eval_at(run, e, 1, r, i) : cel_of_bool(true);
        if (condition.type != CEL_BOOL)
            return condition.type == CEL_ERROR ? condition : cel_no_overload(run);
        if (!condition.is_true) continue;
        cel_value_t one = eval_at(run, e, e->args_len - 1, r, i);
        if (one.type == CEL_ERROR) return one;
        if (e->kind == EXPR_TO_ENTRIES && one.type != CEL_MAP) return cel_no_overload(run);
        const cel_items_t entry = {.keys = &r->at[i], .at = &one, .len = 1};
        if (!add_entries(run, to, &room,
                         e->kind == EXPR_TO_ENTRIES ? cel_items(run, &one) : &entry))
            return cel_error(run, "insert failed: key already exists");
    }
    return (cel_value_t){.type = CEL_MAP, .items = to};
}

static cel_value_t eval_sort_by(cel_run_t *run, const expr_t *e, const macro_range_t *r) {
    cel_value_t *keys = ARENA_ARRAY(run->arena, cel_value_t, r->len + 1);
    for (size_t i = 0; i < r->len; i++)
        if ((keys[i] = eval_at(run, e, 1, r, i)).type == CEL_ERROR) return keys[i];
    return cel_sorted_by(run, r->at, keys, r->len);
}

// filter(x, condition), map(x, value), map(x, condition, value), transformList(i, v, …)
static cel_value_t eval_selection(cel_run_t *run, const expr_t *e, const macro_range_t *r) {
    bool has_condition = e->kind == EXPR_FILTER || e->args_len == 3;
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, r->len + 1);
    size_t out_len = 0;
    for (size_t i = 0; i < r->len; i++) {
        cel_value_t condition = has_condition ? eval_at(run, e, 1, r, i) : cel_of_bool(true);
        if (condition.type != CEL_BOOL)
            return condition.type == CEL_ERROR ? condition : cel_no_overload(run);
        if (!condition.is_true) continue;
        cel_value_t one =
            e->kind == EXPR_FILTER ? r->at[i] : eval_at(run, e, e->args_len - 1, r, i);
        if (one.type == CEL_ERROR) return one;
        out[out_len++] = one;
    }
    return cel_list(run->arena, out, out_len);
}

static cel_value_t eval_macro(cel_run_t *run, const expr_t *e) {
    cel_value_t over = eval(run, e->args[0]);
    macro_range_t range;
    if (over.type == CEL_ERROR) return over;
    if (!range_of(run, e, &over, &range)) return cel_no_overload(run);
    switch (e->kind) {
    case EXPR_EXISTS_ONE: return eval_exists_one(run, e, &range);
    case EXPR_ALL:
    case EXPR_EXISTS: return eval_quantifier(run, e, &range);
    case EXPR_SORT_BY: return eval_sort_by(run, e, &range);
    case EXPR_TO_MAP:
    case EXPR_TO_ENTRIES: return eval_to_map(run, e, &range);
    default: return eval_selection(run, e, &range);
    }
}

static cel_value_t eval_optional_macro(cel_run_t *run, const expr_t *e) {
    cel_value_t from = eval(run, e->args[0]);
    if (from.type == CEL_ERROR || (from.type == CEL_OPTIONAL && !from.of)) return from;
    if (from.type != CEL_OPTIONAL) return cel_no_overload(run);
    cel_value_t to = eval_with(run, e, 1, from.of);
    return to.type == CEL_ERROR || e->kind == EXPR_OPT_FLAT ? to : cel_optional(run->arena, &to);
}

static cel_value_t eval_bind(cel_run_t *run, const expr_t *e) {
    cel_value_t value = eval(run, e->args[0]);
    return value.type == CEL_ERROR ? value : eval_with(run, e, 1, &value);
}

// ---- all ----------------------------------------------------------------------------------------
static cel_value_t eval_call(cel_run_t *run, const expr_t *e) {
    enum { BYTES_PER_STEP = 8 };
    cel_value_t args[4] = {0};
    size_t bytes = 0;
    assert(e->args_len <= LENGTH_OF(args));
    for (size_t i = 0; i < e->args_len; i++) {
        args[i] = eval(run, e->args[i]);
        if (args[i].type == CEL_ERROR) return args[i];
        if (e->function->takes_default && (args->type != CEL_OPTIONAL || args->of))
            return e->function->call(run, args, 1);
        if (args[i].type == CEL_STRING || args[i].type == CEL_BYTES) bytes += args[i].len;
    }
    // Any function may read all of its strings.
    if (bytes >= BYTES_PER_STEP && !cel_pay(run, bytes / BYTES_PER_STEP))
        return cel_error(run, CEL_COSTLY);
    return e->function->call(run, args, e->args_len);
}

static cel_value_t eval(cel_run_t *run, const expr_t *e) {
    if (!cel_pay(run, 1)) return cel_error(run, CEL_COSTLY);
    switch (e->kind) {
    case EXPR_LITERAL: return e->value;
    case EXPR_VARIABLE: return run->slots[e->slot];
    case EXPR_SELECT:
    case EXPR_HAS: return eval_select(run, e);
    case EXPR_INDEX: return eval_index(run, e);
    case EXPR_CALL: return eval_call(run, e);
    case EXPR_LIST: return eval_list(run, e);
    case EXPR_MAP: return eval_map(run, e);
    case EXPR_IF: return eval_if(run, e);
    case EXPR_AND: return eval_logic(run, e, false);
    case EXPR_OR: return eval_logic(run, e, true);
    case EXPR_BIND: return eval_bind(run, e);
    case EXPR_OPT_MAP:
    case EXPR_OPT_FLAT: return eval_optional_macro(run, e);
    default: return eval_macro(run, e);
    }
}

err_t cel_eval(arena_t *arena, const cel_t *cel, const cel_value_t *values, cel_value_t *ret_value,
               why_t *why) {
    int64_t steps = CEL_COST_MAX;
    return cel_eval_within(arena, cel, values, &steps, ret_value, why);
}

err_t cel_eval_within(arena_t *arena, const cel_t *cel, const cel_value_t *values, int64_t *steps,
                      cel_value_t *ret_value, why_t *why) {
    cel_run_t run = {.arena = arena, .cost = *steps, .paid_bytes = arena->used};
    run.slots = ARENA_ARRAY(arena, cel_value_t, cel->slots + 1);
    if (cel->inputs) memcpy(run.slots, values, cel->inputs * sizeof *values);
    *ret_value = eval(&run, cel->root);
    *steps = run.cost;
    if (run.cost == 0) return why_set(why, ERR_INVALID, CEL_COSTLY);
    return ret_value->type == CEL_ERROR ? why_set(why, ERR_INVALID, "%s", ret_value->text) : ERR_OK;
}
