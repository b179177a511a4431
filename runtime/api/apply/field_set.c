#include "runtime/api/apply/field_set.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/budget.h"

enum { COMPARISON_STEPS = 10 }; // the names lie far apart in memory

// ---- building -----------------------------------------------------------------------------------
// The names of one parent are unique, so their order is one of names alone. "." sorts first.
static field_set_t *merge_sorted(field_set_t *a, field_set_t *b) {
    field_set_t head = {0}, *last = &head;
    while (a && b) {
        budget_spend(COMPARISON_STEPS);
        field_set_t **least = strcmp(a->name, b->name) <= 0 ? &a : &b;
        last->next = *least;
        last = *least;
        *least = (field_set_t *)last->next;
    }
    last->next = a ? a : b;
    return (field_set_t *)head.next;
}

static bool is_sorted(const field_set_t *list) {
    for (; list && list->next; list = list->next)
        if (strcmp(list->name, list->next->name) > 0) return false;
    return true;
}

static field_set_t *sort(field_set_t *list) {
    if (is_sorted(list)) return list;
    field_set_t *middle = list;
    for (const field_set_t *end = list->next; end && end->next; end = end->next->next)
        middle = (field_set_t *)middle->next;
    field_set_t *half = (field_set_t *)middle->next;
    middle->next = NULL;
    return merge_sorted(sort(list), sort(half));
}

// Places were linked one in front of the other: mostly this puts them in order.
static field_set_t *reverse(field_set_t *list) {
    field_set_t *out = NULL;
    for (field_set_t *next; list; list = next) {
        next = (field_set_t *)list->next;
        list->next = out;
        out = list;
    }
    return out;
}

const field_set_t *field_set_place(arena_t *arena, bool is_member, const field_set_t *below) {
    if (!is_member && !below) return NULL;
    field_set_t *set = ARENA_NEW(arena, field_set_t);
    set->is_member = is_member;
    set->first = sort(reverse((field_set_t *)below)); // no other set has the list yet
    return set;
}

const field_set_t *field_set_link(const field_set_t *place, const char *name,
                                  const field_set_t *others) {
    if (!place) return others;
    field_set_t *mine = (field_set_t *)place;
    assert(!mine->name && !mine->next);
    mine->name = name;
    mine->next = others;
    return mine;
}

// ---- text ---------------------------------------------------------------------------------------
static const field_set_t *from_tree(arena_t *arena, const node_t *map, bool *valid) {
    const field_set_t *below = NULL;
    bool is_member = !map->first;
    *valid &= map->type == NODE_MAP;
    for (const node_t *c = map->first; c && *valid; c = c->next) {
        bool is_self = streq(c->key, ".");
        bool is_known = is_self || (c->key_len > 2 && c->key[1] == ':') || streq(c->key, "f:");
        *valid &= is_known && c->type == NODE_MAP;
        if (is_self)
            is_member = true;
        else if (*valid)
            below = field_set_link(from_tree(arena, c, valid), c->key, below);
    }
    return field_set_place(arena, is_member, below);
}

const field_set_t *field_set_parse(arena_t *arena, const char *json, size_t len, bool *ret_valid) {
    enum { NODES_MAX = 200 * 1000 };
    node_t *tree;
    *ret_valid = node_parse_json(arena, json, len, NODES_MAX, &tree, NULL) == ERR_OK;
    if (!*ret_valid || (tree->type == NODE_MAP && !tree->first)) return NULL;
    const field_set_t *set = from_tree(arena, tree, ret_valid);
    return *ret_valid ? set : NULL;
}

static void put(text_t *out, const char *piece, size_t len) {
    char *to = text_extend(out, len);
    if (to) memcpy(to, piece, len);
}

void field_set_write(const field_set_t *set, text_t *out) {
    static const char self[] = "{\".\":{},";
    const field_set_t *first = set ? set->first : NULL;
    put(out, self, first && set->is_member ? strlen(self) : 1);
    for (const field_set_t *c = first; c; c = c->next) {
        budget_spend(4);
        json_write_string(out, c->name, strlen(c->name));
        put(out, ":", 1);
        if (c->first)
            field_set_write(c, out);
        else
            put(out, "{}", 2);
        if (c->next) put(out, ",", 1);
    }
    put(out, "}", 1);
}

// k:{"containerPort":80,"protocol":"TCP"} -> [containerPort=80,protocol="TCP"]
static void add_keys(arena_t *arena, const char *json, text_t *out) {
    node_t *keys;
    text_addc(out, '[');
    if (node_parse_json(arena, json, strlen(json), SIZE_MAX, &keys, NULL) == ERR_OK)
        for (const node_t *c = keys->type == NODE_MAP ? keys->first : NULL; c; c = c->next) {
            text_addf(out, "%s%s=", c == keys->first ? "" : ",", c->key);
            node_write_json(c, out);
        }
    text_addc(out, ']');
}

void field_set_add_name(arena_t *arena, const char *name, text_t *out) {
    switch (name[0]) {
    case 'f': text_addf(out, ".%s", name + 2); break;
    case 'k': add_keys(arena, name + 2, out); break;
    case 'v': text_addf(out, "[=%s]", name + 2); break;
    default: text_addf(out, "[%s]", name + 2);
    }
}

typedef struct {
    arena_t *arena;
    text_t path;
    field_set_fn *fn;
    void *arg;
} field_set_walk_t;

static void walk(field_set_walk_t *w, const field_set_t *set) {
    size_t len = w->path.len;
    for (int below = 0; below < 2; below++) // first the members, then what is below
        for (const field_set_t *c = set->first; c; c = c->next) {
            if (below ? !c->first : !c->is_member) continue;
            field_set_add_name(w->arena, c->name, &w->path);
            if (below)
                walk(w, c);
            else
                w->fn(w->arg, arena_strdup(w->arena, text_str(&w->path)));
            w->path.len = len;
            w->path.at[len] = 0;
        }
}

void field_set_each(arena_t *arena, const field_set_t *set, field_set_fn *fn, void *arg) {
    field_set_walk_t w = {arena, {.arena = arena}, fn, arg};
    if (set) walk(&w, set);
}

// ---- operations ---------------------------------------------------------------------------------
field_index_t field_index(arena_t *arena, const field_set_t *set) {
    field_index_t x = {0};
    const field_set_t *first = set ? set->first : NULL;
    for (const field_set_t *c = first; c; c = c->next) x.len++;
    if (x.len) x.at = ARENA_ARRAY(arena, const field_set_t *, x.len);
    size_t i = 0;
    for (const field_set_t *c = first; c; c = c->next) x.at[i++] = c;
    return x;
}

static int find_order(const void *name, const void *place) {
    return strcmp(name, (*(const field_set_t *const *)place)->name);
}

const field_set_t *field_index_find(const field_index_t *x, const char *name) {
    const field_set_t **found =
        x->len ? bsearch(name, x->at, x->len, sizeof *x->at, find_order) : NULL;
    return found ? *found : NULL;
}

typedef enum { UNION, MINUS, COMMON, WITHOUT } operation_t;

static const field_set_t *combine(arena_t *arena, const field_set_t *a, const field_set_t *b,
                                  operation_t op);

// A copy of the topmost struct, to stand among other siblings.
static const field_set_t *copy(arena_t *arena, const field_set_t *set) {
    field_set_t *own = arena_dup(arena, set, sizeof *set);
    own->name = NULL;
    own->next = NULL;
    return own;
}

static const field_set_t *combine_below(arena_t *arena, const field_set_t *a, const field_set_t *b,
                                        operation_t op) {
    const field_set_t *out = NULL;
    while (a || b) {
        int order = !a ? 1 : !b ? -1 : strcmp(a->name, b->name);
        const char *name = order <= 0 ? a->name : b->name;
        const field_set_t *place = NULL;
        if (order == 0)
            place = combine(arena, a, b, op);
        else if (order < 0 ? op != COMMON : op == UNION)
            place = copy(arena, order < 0 ? a : b);
        out = field_set_link(place, name, out);
        if (order <= 0) a = a->next;
        if (order >= 0) b = b->next;
    }
    return out;
}

// Both are there.
static const field_set_t *combine(arena_t *arena, const field_set_t *a, const field_set_t *b,
                                  operation_t op) {
    if (op == WITHOUT && b->is_member) return NULL;
    bool is_member = op == UNION    ? a->is_member || b->is_member
                     : op == COMMON ? a->is_member && b->is_member
                                    : a->is_member && !b->is_member;
    return field_set_place(arena, is_member, combine_below(arena, a->first, b->first, op));
}

const field_set_t *field_set_union(arena_t *arena, const field_set_t *a, const field_set_t *b) {
    return !a ? b : !b ? a : combine(arena, a, b, UNION);
}

const field_set_t *field_set_minus(arena_t *arena, const field_set_t *a, const field_set_t *b) {
    return !a || !b ? a : combine(arena, a, b, MINUS);
}

const field_set_t *field_set_common(arena_t *arena, const field_set_t *a, const field_set_t *b) {
    return !a || !b ? NULL : combine(arena, a, b, COMMON);
}

const field_set_t *field_set_without(arena_t *arena, const field_set_t *a, const field_set_t *b) {
    return !a || !b ? a : combine(arena, a, b, WITHOUT);
}

bool field_set_equal(const field_set_t *a, const field_set_t *b) {
    if (!a || !b || a == b) return a == b;
    if (a->is_member != b->is_member) return false;
    const field_set_t *x = a->first, *y = b->first;
    for (; x && y; x = x->next, y = y->next)
        if (!streq(x->name, y->name) || !field_set_equal(x, y)) return false;
    return !x && !y;
}
