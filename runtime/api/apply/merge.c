#include "runtime/api/apply/merge.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/tree/node_map.h"

// ---- is it a tree of the schema? ----------------------------------------------------------------
typedef struct {
    arena_t *arena;
    text_t errors; // one a line
    size_t len;
} merge_check_t;

// A field of a map, or an item of a list. Its name is made only for an error.
typedef struct where {
    const struct where *up;
    const node_t *node;
    const schema_t *list; // NULL: a field
    size_t index;
} where_t;

static void add_where(arena_t *arena, const where_t *at, text_t *out) {
    if (!at) return;
    add_where(arena, at->up, out);
    const char *name = !at->list             ? place_of_field(arena, at->node)
                       : at->list->is_atomic ? arena_printf(arena, "i:%zu", at->index)
                                             : place_of_item(arena, at->list, at->node, NULL);
    field_set_add_name(arena, name, out);
}

static void refuse(merge_check_t *c, const where_t *at, const char *what) {
    enum { ERRORS_MAX = 32 };
    if (c->len++ >= ERRORS_MAX) return;
    if (c->len > 1) text_add(&c->errors, "\n  ");
    add_where(c->arena, at, &c->errors);
    text_addf(&c->errors, "%s%s", at ? ": " : "", what);
}

// A value as Go prints the one that it decoded.
static void add_go_value(const node_t *v, text_t *out) {
    switch ((node_type_t)v->type) {
    case NODE_NULL: text_add(out, "interface {}(nil)"); break;
    case NODE_LIST:
        text_add(out, "[]interface {}{");
        for (const node_t *c = v->first; c; c = c->next) {
            add_go_value(c, out);
            if (c->next) text_add(out, ", ");
        }
        text_addc(out, '}');
        break;
    case NODE_MAP:
        text_add(out, "map[string]interface {}{");
        for (const node_t *c = v->first; c; c = c->next) {
            json_write_string(out, c->key, c->key_len);
            text_addc(out, ':');
            add_go_value(c, out);
            if (c->next) text_add(out, ", ");
        }
        text_addc(out, '}');
        break;
    default: node_write_json(v, out);
    }
}

static void refuse_type(merge_check_t *c, const where_t *at, const char *wanted, const node_t *v) {
    text_t out = {.arena = c->arena};
    text_addf(&out, "expected %s, got &value.valueUnstructured{Value:", wanted);
    add_go_value(v, &out);
    text_addc(&out, '}');
    refuse(c, at, text_str(&out));
}

static void check(merge_check_t *c, const schema_t *s, const node_t *v, const where_t *at);

static void check_fields(merge_check_t *c, const schema_t *s, const node_t *map,
                         const where_t *at) {
    for (const node_t *f = map->first; f; f = f->next) {
        schema_t inner = schema_field(s, f->key, f->key_len);
        where_t here = {at, f};
        if (inner.form == SCHEMA_UNKNOWN && !(s->open && openapi_tolerates_unknown(s->open)))
            refuse(c, &here, "field not declared in schema");
        else
            check(c, &inner, f, &here);
    }
}

// Returns false if the item has no name.
static bool check_name(merge_check_t *c, const schema_t *s, const place_items_t *items, size_t i,
                       const where_t *at) {
    const char *why = NULL, *name = items->in_order[i].name;
    if (!name) {
        place_of_item(c->arena, s, items->in_order[i].node, &why);
        refuse(c, at, arena_printf(c->arena, "element %zu: %s", i, why));
    } else if (place_items_find(items, name)->at != i) {
        text_t shown = {.arena = c->arena};
        field_set_add_name(c->arena, name, &shown);
        refuse(c, at, arena_printf(c->arena, "duplicate entries for key %s", text_str(&shown)));
    }
    return name != NULL;
}

static void check_items(merge_check_t *c, const schema_t *s, const node_t *list,
                        const where_t *at) {
    schema_t inner = schema_item(s);
    bool has_right_names = s->is_atomic || node_has_distinct_names(list, schema_list_keys(s));
    place_items_t items = has_right_names ? (place_items_t){0} : place_items(c->arena, s, list);
    size_t i = 0;
    for (const node_t *item = list->first; item; item = item->next, i++)
        if (has_right_names || check_name(c, s, &items, i, at))
            check(c, &inner, item, &(where_t){at, item, s, i});
}

static void check(merge_check_t *c, const schema_t *s, const node_t *v, const where_t *at) {
    if (v->type == NODE_NULL) return;
    switch (s->form) {
    case SCHEMA_UNKNOWN:
    case SCHEMA_ANY: break;
    case SCHEMA_STRUCT:
    case SCHEMA_MAP:
        if (v->type == NODE_MAP)
            check_fields(c, s, v, at);
        else
            refuse_type(c, at, "map", v);
        break;
    case SCHEMA_LIST:
        if (v->type == NODE_LIST)
            check_items(c, s, v, at);
        else
            refuse_type(c, at, "list", v);
        break;
    case SCHEMA_STRING:
        if (v->type != NODE_STRING) refuse_type(c, at, "string", v);
        break;
    case SCHEMA_BOOL:
        if (v->type != NODE_BOOL) refuse_type(c, at, "boolean", v);
        break;
    case SCHEMA_NUMBER:
        if (v->type != NODE_NUMBER) refuse_type(c, at, "numeric (int or float)", v);
        break;
    case SCHEMA_SCALAR:
        if (v->type != NODE_NUMBER && v->type != NODE_STRING) refuse_type(c, at, "scalar", v);
        break;
    }
}

const char *merge_refusal(arena_t *arena, const schema_t *schema, const node_t *wanted) {
    merge_check_t c = {.arena = arena, .errors = {.arena = arena}};
    check(&c, schema, wanted, NULL);
    if (!c.len) return NULL;
    return c.len == 1 ? text_str(&c.errors)
                      : arena_printf(arena, "errors:\n  %s", text_str(&c.errors));
}

// ---- merging ------------------------------------------------------------------------------------
static node_t *merged(arena_t *arena, const schema_t *s, node_t *live, const node_t *wanted);

static void merge_fields(arena_t *arena, const schema_t *s, node_t *live, const node_t *wanted) {
    node_index_t have = node_index(arena, live), want = node_index(arena, (node_t *)wanted);
    for (const node_t *c = wanted->first; c; c = c->next) {
        if (node_index_get(&want, c) != c) continue; // the last of equal keys counts
        node_t *old = node_index_get(&have, c);
        if (old && c->type != NODE_MAP && c->type != NODE_LIST && node_equal(old, c)) continue;
        schema_t inner = schema_field(s, c->key, c->key_len);
        node_t *value = merged(arena, &inner, old, c);
        if (value != old) node_index_put(&have, c, value);
    }
}

// Items that both have stand in the order of `wanted`; those of one side keep their neighbours.
typedef struct {
    arena_t *arena;
    schema_t item;
    place_items_t live, wanted;
    bool *is_done;                // by place in `wanted`
    const place_item_t **partner; // of each live item, in `wanted`; NULL: none
    size_t next_shared;           // in `wanted`: the next one that the live list has too
    node_t *out;
} merge_order_t;

static void find_next_shared(merge_order_t *o, size_t from) {
    while (from < o->wanted.len && !place_items_find(&o->live, o->wanted.in_order[from].name))
        from++;
    o->next_shared = from;
}

static void add_item(merge_order_t *o, node_t *item) {
    item->next = NULL;
    node_add(o->out, item);
}

static void take_wanted(merge_order_t *o, size_t r) {
    const place_item_t *wanted = &o->wanted.in_order[r],
                       *live = place_items_find(&o->live, wanted->name);
    add_item(o, merged(o->arena, &o->item, live ? live->node : NULL, wanted->node));
    o->is_done[r] = true;
    if (r == o->next_shared) find_next_shared(o, r + 1);
}

static void merge_order(merge_order_t *o) {
    size_t l = 0, r = 0;
    while (l < o->live.len || r < o->wanted.len) {
        const place_item_t *partner = l < o->live.len ? o->partner[l] : NULL;
        bool has_both = l < o->live.len && r < o->wanted.len;
        if (has_both && partner && partner->at == r) {
            take_wanted(o, r++);
            l++;
        } else if (has_both && partner && o->next_shared < o->wanted.len &&
                   partner->at != o->next_shared) {
            l++; // it comes in its turn
        } else if (l < o->live.len && !partner) {
            add_item(o, o->live.in_order[l++].node);
        } else {
            if (l < o->live.len && o->is_done[partner->at]) l++;
            if (r < o->wanted.len) take_wanted(o, r++);
        }
    }
}

// Returns true if both lists have items with the same keys in the same order, as most applies do.
static bool has_same_items(const schema_t *s, const node_t *live, const node_t *wanted) {
    const char *const *keys = schema_list_keys(s);
    const node_t *a = live->first, *b = wanted->first;
    for (; keys && a && b; a = a->next, b = b->next)
        for (const char *const *key = keys; *key; key++) {
            const node_t *value = node_get(a, *key);
            if (!value || !node_equal(value, node_get(b, *key))) return false;
        }
    return keys && *keys && !a && !b;
}

static void merge_pairs(arena_t *arena, const schema_t *s, node_t *live, const node_t *wanted) {
    schema_t item = schema_item(s);
    const node_t *next = wanted->first;
    for (node_t *c = live->first; c; c = c->next, next = next->next)
        node_assign(c, merged(arena, &item, c, next));
}

static void merge_items(arena_t *arena, const schema_t *s, node_t *live, const node_t *wanted) {
    merge_order_t o = {.arena = arena,
                       .item = schema_item(s),
                       .live = place_items(arena, s, live),
                       .wanted = place_items(arena, s, wanted),
                       .out = live};
    o.is_done = ARENA_ARRAY(arena, bool, o.wanted.len + 1);
    o.partner = ARENA_ARRAY(arena, const place_item_t *, o.live.len + 1);
    for (size_t i = 0; i < o.live.len; i++)
        o.partner[i] = place_items_find(&o.wanted, o.live.in_order[i].name);
    find_next_shared(&o, 0);
    live->first = live->last = NULL;
    merge_order(&o);
}

// The value that comes of both; `live` itself, where it could be changed in place.
static node_t *merged(arena_t *arena, const schema_t *s, node_t *live, const node_t *wanted) {
    bool is_container = live && live->first && (live->type == NODE_MAP || live->type == NODE_LIST);
    // Nothing is wanted in a map or list: what others have there stays.
    if (is_container && wanted->type == NODE_NULL && !place_is_leaf(s, live)) return live;
    if (!is_container || live->type != wanted->type || place_is_leaf(s, wanted))
        return node_dup(arena, wanted);
    if (live->type == NODE_MAP)
        merge_fields(arena, s, live, wanted);
    else if (has_same_items(s, live, wanted))
        merge_pairs(arena, s, live, wanted);
    else
        merge_items(arena, s, live, wanted);
    return live;
}

void merge_wanted(arena_t *arena, const schema_t *schema, node_t *live, const node_t *wanted) {
    merge_fields(arena, schema, live, wanted);
}

// ---- what is no longer wanted -------------------------------------------------------------------
// A field of a struct counts as owned with what is in it; an item or a key only by itself.
static bool owns(const field_set_t *set, bool is_field) {
    return set && (set->is_member || (is_field && set->first));
}

static void prune(arena_t *arena, const schema_t *s, node_t *live, const field_set_t *last,
                  const field_set_t *owned, bool is_object);

// Does the value go with all that is in it? A struct does, since its other fields were filled in
// for those that the manager wanted. Maps, lists and the fields of the object itself lose only what
// was the manager's: Troupe's own actors write there, too, and are no managers. In the content of
// custom objects they write only the replicas, so all of that goes whole.
static bool goes_whole(const schema_t *s, const node_t *value, bool of_object) {
    return s->open || place_is_leaf(s, value) || !value->first ||
           (s->form == SCHEMA_STRUCT && !of_object);
}

// True: the value goes.
static bool prune_value(arena_t *arena, const schema_t *s, node_t *value, const field_set_t *last,
                        const field_set_t *owned, bool is_field, bool of_object) {
    if (!last) return false;
    if (goes_whole(s, value, of_object) && owns(last, is_field) && !owns(owned, is_field))
        return true;
    if (place_is_leaf(s, value) || !value->first) return false;
    prune(arena, s, value, last, owned, false);
    // An empty map that a manager owns has a meaning, such as a selector for all objects.
    return !value->first && !(s->open && value->type == NODE_MAP && owns(owned, false));
}

static void prune(arena_t *arena, const schema_t *s, node_t *live, const field_set_t *last,
                  const field_set_t *owned, bool is_object) {
    bool is_map = live->type == NODE_MAP;
    schema_t item = is_map ? (schema_t){0} : schema_item(s);
    field_index_t before = field_index(arena, last), now = field_index(arena, owned);
    for (node_t *c = live->first; c && before.len; c = c->next) {
        const char *name = is_map ? place_of_field(arena, c) : place_of_item(arena, s, c, NULL);
        if (!name) continue;
        schema_t inner = is_map ? schema_field(s, c->key, c->key_len) : item;
        c->removed =
            prune_value(arena, &inner, c, field_index_find(&before, name),
                        field_index_find(&now, name), is_map && !inner.is_element, is_object);
    }
    node_sweep(live);
}

void merge_prune(arena_t *arena, const schema_t *schema, node_t *live, const field_set_t *last,
                 const field_set_t *owned) {
    prune(arena, schema, live, last, owned, true);
}
