#include "runtime/api/tree/node_map.h"
#include "runtime/base/budget.h"

node_t *node_new(arena_t *arena, node_type_t type) {
    node_t *n = ARENA_NEW(arena, node_t);
    if (n) n->type = (uint8_t)type, n->weight = 1;
    return n;
}

node_t *node_str(arena_t *arena, const char *text) {
    node_t *n = node_new(arena, NODE_STRING);
    if (!n) return NULL;
    n->text = arena_strdup(arena, text);
    n->text_len = strlen(text);
    return n;
}

static bool has_children(const node_t *n) {
    return n && (n->type == NODE_LIST || n->type == NODE_MAP);
}

node_t *node_dup(arena_t *arena, const node_t *n) {
    if (!n) return NULL;
    node_t *copy = arena_dup(arena, n, sizeof *n);
    copy->next = NULL;
    if (!has_children(n)) return copy;
    copy->first = copy->last = NULL;
    for (const node_t *c = n->first; c; c = c->next) node_add(copy, node_dup(arena, c));
    return copy;
}

// Most keys differ in their length or in their first byte, which needs no call.
static inline bool has_key(const node_t *n, const char *key, size_t len) {
    return n->key_len == len &&
           (n->key == key || !len || (*n->key == *key && memcmp(n->key, key, len) == 0));
}

node_t *node_get(const node_t *map, const char *key) {
    if (!map || map->type != NODE_MAP) return NULL;
    size_t len = strlen(key);
    node_t *found = NULL; // the last one wins, as in Go
    size_t steps = 0;
    for (node_t *c = map->first; c; c = c->next, steps++)
        if (has_key(c, key, len)) found = c;
    budget_spend(steps);
    return found;
}

const char *node_get_str(const node_t *map, const char *key) {
    const node_t *n = node_get(map, key);
    return n && n->type == NODE_STRING ? n->text : NULL;
}

void node_add(node_t *parent, node_t *child) {
    assert(has_children(parent) && child && !child->next);
    if (parent->last)
        parent->last->next = child;
    else
        parent->first = child;
    parent->last = child;
}

bool node_unlink(node_t *parent, const node_t *child) {
    assert(has_children(parent));
    node_t *before = NULL;
    for (node_t *c = parent->first; c; before = c, c = c->next) {
        if (c != child) continue;
        if (before)
            before->next = c->next;
        else
            parent->first = c->next;
        if (parent->last == c) parent->last = before;
        c->next = NULL;
        return true;
    }
    return false;
}

bool node_remove(node_t *map, const char *key) {
    bool any = false;
    for (node_t *c; (c = node_get(map, key)); any = true) node_unlink(map, c);
    return any;
}

void node_assign(node_t *old, const node_t *value) {
    node_t *next = old->next;
    const char *key = old->key;
    uint32_t key_len = old->key_len;
    *old = *value;
    old->next = next;
    old->key = key;
    old->key_len = key_len;
}

void node_put(arena_t *arena, node_t *map, const char *key, node_t *value) {
    assert(map->type == NODE_MAP && value);
    node_t *old = node_get(map, key);
    if (old) {
        node_assign(old, value);
        return;
    }
    value->key = arena_strdup(arena, key);
    value->key_len = (uint32_t)strlen(key);
    value->next = NULL;
    node_add(map, value);
}

bool node_has_sorted_keys(const node_t *map) {
    for (const node_t *c = map->first; c && c->next; c = c->next) {
        const char *key = c->key, *next = c->next->key;
        if (*key == *next ? strcmp(key, next) > 0 : (uint8_t)*key > (uint8_t)*next) return false;
    }
    return true;
}

void node_sort_keys(arena_t *arena, node_t *map) {
    if (node_has_sorted_keys(map)) return;
    size_t len = 0;
    node_t **children = ARENA_ARRAY(arena, node_t *, node_len(map));
    for (node_t *c = map->first; c; c = c->next) children[len++] = c;
    budget_sort(children, len, sizeof *children, node_key_order);
    map->first = map->last = NULL;
    for (size_t i = 0; i < len; i++) {
        children[i]->next = NULL;
        node_add(map, children[i]);
    }
}

void node_sort_all_keys(arena_t *arena, node_t *n) {
    if (n->type == NODE_MAP) node_sort_keys(arena, n);
    for (node_t *c = has_children(n) ? n->first : NULL; c; c = c->next)
        if (has_children(c)) node_sort_all_keys(arena, c);
}

// ---- changing many keys of one map --------------------------------------------------------------
enum { SEARCHED_MAX = 16 }; // children of a map that is searched faster than sorted
enum { SEARCH_STEPS = 40 }; // budget steps for one binary search

struct node_place {
    node_t *node;
    size_t at; // its position in the map
};

static int key_order(const node_t *a, const node_t *b) {
    size_t shorter = a->key_len < b->key_len ? a->key_len : b->key_len;
    int order = memcmp(a->key, b->key, shorter);
    return order ? order : (a->key_len > b->key_len) - (a->key_len < b->key_len);
}

static int place_order(const void *a, const void *b) {
    const node_place_t *x = a, *y = b;
    int order = key_order(x->node, y->node);
    return order ? order : (x->at > y->at) - (x->at < y->at);
}

static int find_order(const void *key, const void *place) {
    return key_order(key, ((const node_place_t *)place)->node);
}

node_index_t node_index(arena_t *arena, node_t *map) {
    if (!map || map->type != NODE_MAP) return (node_index_t){0};
    size_t len = node_len(map), i = 0;
    if (len <= SEARCHED_MAX) return (node_index_t){map, NULL, len};
    node_place_t *sorted = ARENA_ARRAY(arena, node_place_t, len);
    for (node_t *c = map->first; c; c = c->next, i++) sorted[i] = (node_place_t){c, i};
    budget_sort(sorted, len, sizeof *sorted, place_order);
    size_t kept = 0; // of equal keys the last one counts, as in Go
    for (i = 0; i < len; i++)
        if (i + 1 == len || key_order(sorted[i].node, sorted[i + 1].node) != 0)
            sorted[kept++] = sorted[i];
    return (node_index_t){map, sorted, kept};
}

node_t *node_index_get(const node_index_t *x, const node_t *key) {
    node_t *found = NULL;
    if (x->sorted) {
        budget_spend(SEARCH_STEPS);
        node_place_t *place = bsearch(key, x->sorted, x->len, sizeof *x->sorted, find_order);
        if (place) found = place->node;
    } else {
        node_t *c = x->map ? x->map->first : NULL;
        for (size_t i = 0; i < x->len; i++, c = c->next)
            if (has_key(c, key->key, key->key_len)) found = c;
    }
    return found && !found->removed ? found : NULL;
}

void node_index_put(node_index_t *x, const node_t *key, node_t *value) {
    node_t *old = node_index_get(x, key);
    if (old) {
        node_assign(old, value);
        return;
    }
    value->key = key->key;
    value->key_len = key->key_len;
    value->next = NULL;
    node_add(x->map, value);
}

void node_index_remove(node_index_t *x, const node_t *key) {
    node_t *old = node_index_get(x, key);
    if (old) old->removed = true;
}

void node_sweep(node_t *map) {
    node_t *c = map->first;
    map->first = map->last = NULL;
    for (node_t *next; c; c = next) {
        next = c->next;
        c->next = NULL;
        if (!c->removed) node_add(map, c);
    }
}

size_t node_len(const node_t *n) {
    size_t len = 0;
    if (has_children(n))
        for (const node_t *c = n->first; c; c = c->next) len++;
    budget_spend(len);
    return len;
}

static bool same_text(const node_t *a, const node_t *b) {
    return a->text_len == b->text_len &&
           (a->text_len == 0 || memcmp(a->text, b->text, a->text_len) == 0);
}

static int key_cmp(const void *a, const void *b) {
    const node_t *x = *(const node_t *const *)a, *y = *(const node_t *const *)b;
    int order = strcmp(x->key, y->key);
    return order ? order : (x->line > y->line) - (x->line < y->line);
}

// `at` has room for all children.
static void sort_by_key(const node_t *map, const node_t **at) {
    size_t len = 0;
    for (const node_t *c = map->first; c; c = c->next) at[len++] = c;
    budget_sort(at, len, sizeof *at, key_cmp);
}

static bool children_equal(const node_t *a, const node_t *b) {
    const node_t *x = a->first, *y = b->first;
    for (; x && y; x = x->next, y = y->next)
        if (!node_equal(x, y)) return false;
    return !x && !y;
}

static bool maps_equal(const node_t *a, const node_t *b) {
    size_t len = node_len(a);
    if (len != node_len(b)) return false;
    const node_t *c = a->first;
    for (const node_t *d = b->first; c && has_key(c, d->key, d->key_len); d = d->next) c = c->next;
    if (!c) return children_equal(a, b); // the keys have the same order
    const node_t **x CLEANUP(node_array_free) = mem_new((len + 1) * sizeof *x);
    const node_t **y CLEANUP(node_array_free) = mem_new((len + 1) * sizeof *y);
    sort_by_key(a, x);
    sort_by_key(b, y);
    bool equal = true;
    for (size_t i = 0; equal && i < len; i++)
        equal = streq(x[i]->key, y[i]->key) && node_equal(x[i], y[i]);
    return equal;
}

bool node_equal(const node_t *a, const node_t *b) {
    budget_spend(1);
    if (!a || !b) return a == b;
    if (a->type != b->type) return false;
    switch ((node_type_t)a->type) {
    case NODE_NULL: return true;
    case NODE_BOOL: return a->is_true == b->is_true;
    case NODE_NUMBER:
    case NODE_STRING: return same_text(a, b);
    case NODE_LIST: return a->first == b->first || children_equal(a, b);
    case NODE_MAP: return a->first == b->first || maps_equal(a, b);
    }
    return false;
}

static bool has_repeated_key(const node_t *map) {
    for (const node_t *c = map->first; c; c = c->next)
        for (const node_t *later = c->next; later; later = later->next)
            if (has_key(later, c->key, c->key_len)) return true;
    return false;
}

size_t node_repeated(const node_t *map, const node_t **ret_nodes, size_t max) {
    size_t len = node_len(map), found = 0;
    if (len <= SEARCHED_MAX && !has_repeated_key(map)) return 0;
    const node_t **sorted CLEANUP(node_array_free) = mem_new((len + 1) * sizeof *sorted);
    sort_by_key(map, sorted);
    for (size_t i = 1; i < len && found < max; i++)
        if (streq(sorted[i - 1]->key, sorted[i]->key)) ret_nodes[found++] = sorted[i];
    return found;
}

bool node_has_distinct_names(const node_t *list, const char *const *keys) {
    enum { ITEMS_MAX = 32 };
    const node_t *names[ITEMS_MAX];
    size_t len = 0;
    if (!keys || !*keys) return false;
    for (const node_t *c = list->first; c; c = c->next) {
        const node_t *name = node_get(c, *keys);
        if (len == ITEMS_MAX || !name || name->type != NODE_STRING) return false;
        for (const char *const *key = keys + 1; *key; key++)
            if (!node_get(c, *key)) return false;
        budget_spend(len);
        size_t last = name->text_len - !!name->text_len; // names often differ only at their ends
        for (size_t i = 0; i < len; i++)
            if (names[i]->text_len == name->text_len && names[i]->text[last] == name->text[last] &&
                same_text(names[i], name))
                return false;
        names[len++] = name;
    }
    return true;
}

bool node_is_int(const node_t *n, int64_t *ret_v) {
    if (!n || n->type != NODE_NUMBER || n->text_len == 0) return false;
    size_t i = n->text[0] == '-';
    bool negative = i == 1;
    if (i == n->text_len) return false;
    int64_t v = 0;
    for (; i < n->text_len; i++) {
        if (n->text[i] < '0' || n->text[i] > '9') return false;
        int64_t digit = n->text[i] - '0';
        if (ckd_mul(&v, v, 10)) return false;
        if (negative ? ckd_sub(&v, v, digit) : ckd_add(&v, v, digit))
            return false;
    }
    *ret_v = v;
    return true;
}

const char *node_scalar_text(arena_t *arena, const node_t *n) {
    if (!n) return NULL;
    if (n->type == NODE_BOOL) return n->is_true ? "true" : "false";
    if (n->type == NODE_STRING) return n->text;
    return n->type == NODE_NUMBER ? arena_strndup(arena, n->text, n->text_len) : NULL;
}

const char *node_error_text(const char *text) {
    unsigned line;
    int skip = 0;
    return sscanf(text, "line %u: %n", &line, &skip) == 1 ? text + skip : text;
}

bool nodes_add(arena_t *arena, nodes_t *nodes, node_t *n) {
    bool is_full = (nodes->len & (nodes->len - 1)) == 0; // at 0 and at each power of two
    if (is_full) {
        node_t **grown = ARENA_ARRAY(arena, node_t *, nodes->len ? nodes->len * 2 : 1);
        if (!grown) return false;
        if (nodes->len) memcpy(grown, nodes->at, nodes->len * sizeof *grown);
        nodes->at = grown;
    }
    nodes->at[nodes->len++] = n;
    return true;
}
