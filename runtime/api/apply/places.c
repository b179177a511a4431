#include "runtime/api/apply/places.h"
#include "runtime/base/budget.h"
#include "runtime/base/str_list.h"
#include "runtime/format/json_writer.h"

// ---- one place ----------------------------------------------------------------------------------
static bool is_map(const node_t *v) { return v && v->type == NODE_MAP; }
static bool is_list(const node_t *v) { return v && v->type == NODE_LIST; }

bool place_is_leaf(const schema_t *s, const node_t *v) {
    if (is_map(v)) return s->is_atomic;
    if (is_list(v)) return s->is_atomic || s->form == SCHEMA_ANY;
    return true;
}

const char *place_of_field(arena_t *arena, const node_t *field) {
    char *name = arena_alloc(arena, field->key_len + 3);
    memcpy(name, "f:", 2);
    memcpy(name + 2, field->key, field->key_len);
    name[field->key_len + 2] = 0;
    return name;
}

static const char *no_place(const char **ret_why, const char *why) {
    if (ret_why) *ret_why = why;
    return NULL;
}

static const char *place_by_keys(arena_t *arena, const schema_t *list, const char *const *keys,
                                 const node_t *item, const char **ret_why) {
    enum { KEYS_MAX = 16 };
    const char *sorted[KEYS_MAX];
    size_t len = 0;
    if (item->type == NODE_NULL)
        return no_place(ret_why, "associative list with keys may not have a null element");
    if (item->type != NODE_MAP)
        return no_place(ret_why, "associative list with keys may not have non-map elements");
    for (; keys[len] && len < KEYS_MAX; len++) sorted[len] = keys[len];
    if (len > 1) str_list_sort(sorted, len);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) {
        const node_t *value = node_get(item, sorted[i]);
        const char *missing = value ? NULL : schema_key_default(list, sorted[i]);
        if (!value && !missing) continue; // an optional key is no part of the name
        text_add(&out, out.len ? "," : "k:{");
        json_write_string(&out, sorted[i], strlen(sorted[i]));
        text_addc(&out, ':');
        if (value)
            node_write_json_sorted(value, &out);
        else
            text_add(&out, missing);
    }
    if (!out.len)
        return no_place(ret_why,
                        arena_printf(arena,
                                     "associative list with keys has an element that omits "
                                     "key field \"%s\" (and doesn't have default value)",
                                     or_empty(*keys)));
    text_addc(&out, '}');
    return text_str(&out);
}

const char *place_of_item(arena_t *arena, const schema_t *list, const node_t *item,
                          const char **ret_why) {
    const char *const *keys = schema_list_keys(list);
    if (keys) return place_by_keys(arena, list, keys, item, ret_why);
    switch ((node_type_t)item->type) {
    case NODE_MAP:
        return no_place(ret_why, "associative list without keys has an element that's a map type");
    case NODE_LIST:
        return no_place(ret_why, "not supported: associative list with lists as elements");
    case NODE_NULL:
        return no_place(ret_why,
                        "associative list without keys has an element that's an explicit null");
    default: break;
    }
    text_t out = {.arena = arena};
    text_add(&out, "v:");
    node_write_json(item, &out);
    return text_str(&out);
}

// ---- items of a list ----------------------------------------------------------------------------
static int item_order(const void *a, const void *b) {
    const place_item_t *x = a, *y = b;
    int order = x->name && y->name ? strcmp(x->name, y->name) : !x->name - !y->name;
    return order ? order : (x->at > y->at) - (x->at < y->at);
}

place_items_t place_items(arena_t *arena, const schema_t *list, const node_t *value) {
    size_t len = is_list(value) ? node_len(value) : 0, i = 0;
    if (!len) return (place_items_t){0};
    place_items_t items = {ARENA_ARRAY(arena, place_item_t, len),
                           ARENA_ARRAY(arena, place_item_t, len), len};
    for (node_t *c = value->first; c; c = c->next, i++)
        items.in_order[i] = (place_item_t){place_of_item(arena, list, c, NULL), c, i};
    memcpy(items.by_name, items.in_order, len * sizeof *items.by_name);
    budget_sort(items.by_name, len, sizeof *items.by_name, item_order);
    return items;
}

const place_item_t *place_items_find(const place_items_t *items, const char *name) {
    enum { COMPARISON_STEPS = 6 };
    size_t low = 0, high = items->len;
    while (name && low < high) {
        size_t middle = (low + high) / 2;
        budget_spend(COMPARISON_STEPS);
        const char *there = items->by_name[middle].name;
        if (there && strcmp(there, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    bool found = name && low < items->len && items->by_name[low].name &&
                 streq(items->by_name[low].name, name);
    return found ? &items->by_name[low] : NULL;
}

// ---- the fields of a tree -----------------------------------------------------------------------
static const field_set_t *places_below(arena_t *arena, const schema_t *s, const node_t *v);

static const field_set_t *fields_below(arena_t *arena, const schema_t *s, const node_t *map) {
    const field_set_t *below = NULL;
    node_index_t index = node_index(arena, (node_t *)map);
    for (const node_t *c = map->first; c; c = c->next) {
        if (node_index_get(&index, c) != c) continue; // the last of equal keys counts
        schema_t inner = schema_field(s, c->key, c->key_len);
        bool is_leaf = place_is_leaf(&inner, c);
        const field_set_t *inside = is_leaf ? NULL : places_below(arena, &inner, c);
        // A field that holds others is not wanted for itself; the key of a map is.
        bool is_empty_map = c->type == NODE_MAP && !c->first;
        bool is_member = is_leaf || is_empty_map || inner.is_element;
        below = field_set_link(field_set_place(arena, is_member, inside), place_of_field(arena, c),
                               below);
    }
    return below;
}

static const field_set_t *items_below(arena_t *arena, const schema_t *s, const node_t *list) {
    const field_set_t *below = NULL;
    schema_t inner = schema_item(s);
    place_items_t items = place_items(arena, s, list);
    for (size_t i = 0; i < items.len && items.by_name[i].name; i++) {
        const place_item_t *item = &items.by_name[i];
        if (i && streq(item[-1].name, item->name)) continue; // the first of equal items counts
        const field_set_t *inside =
            place_is_leaf(&inner, item->node) ? NULL : places_below(arena, &inner, item->node);
        below = field_set_link(field_set_place(arena, true, inside), item->name, below);
    }
    return below;
}

// Returns a list for field_set_place.
static const field_set_t *places_below(arena_t *arena, const schema_t *s, const node_t *v) {
    return is_map(v) ? fields_below(arena, s, v) : is_list(v) ? items_below(arena, s, v) : NULL;
}

const field_set_t *places_of(arena_t *arena, const schema_t *schema, const node_t *tree) {
    return field_set_place(arena, false, places_below(arena, schema, tree));
}

// ---- differences --------------------------------------------------------------------------------
static bool is_empty_value(const node_t *v) {
    return !v || v->type == NODE_NULL || ((is_map(v) || is_list(v)) && !v->first);
}

static places_between_t leaf_between(arena_t *arena, const node_t *before, const node_t *after) {
    if (!after) return (places_between_t){.removed = field_set_place(arena, true, NULL)};
    if (before && node_equal(before, after)) return (places_between_t){0};
    return (places_between_t){.changed = field_set_place(arena, true, NULL)};
}

static void add_between(places_between_t *below, places_between_t one, const char *name) {
    below->changed = field_set_link(one.changed, name, below->changed);
    below->removed = field_set_link(one.removed, name, below->removed);
}

static places_between_t maps_between(arena_t *arena, const schema_t *s, const node_t *before,
                                     const node_t *after) {
    places_between_t below = {0};
    node_index_t old = node_index(arena, (node_t *)before),
                 new = node_index(arena, (node_t *)after);
    for (int pass = 0; pass < 2; pass++) { // what is there after, then what was only before
        const node_index_t *index = pass ? &old : &new;
        for (const node_t *c = index->map ? index->map->first : NULL; c; c = c->next) {
            const node_t *was = node_index_get(&old, c), *is = node_index_get(&new, c);
            if (c != (pass ? was : is) || (pass && is)) continue;
            schema_t inner = schema_field(s, c->key, c->key_len);
            places_between_t one = places_between(arena, &inner, was, is);
            if (one.changed || one.removed) add_between(&below, one, place_of_field(arena, c));
        }
    }
    return below;
}

static places_between_t lists_between(arena_t *arena, const schema_t *s, const node_t *before,
                                      const node_t *after) {
    places_between_t below = {0};
    if (node_equal(before, after)) return below; // cheaper than the names of the items
    schema_t inner = schema_item(s);
    place_items_t old = place_items(arena, s, before), new = place_items(arena, s, after);
    for (int pass = 0; pass < 2; pass++) {
        const place_items_t *items = pass ? &old : &new;
        for (size_t i = 0; i < items->len; i++) {
            const char *name = items->in_order[i].name;
            const place_item_t *was = place_items_find(&old, name),
                               *is = place_items_find(&new, name), *mine = pass ? was : is;
            if (!mine || mine->at != i || (pass && is)) continue;
            add_between(&below,
                        places_between(arena, &inner, was ? was->node : NULL, is ? is->node : NULL),
                        name);
        }
    }
    return below;
}

places_between_t places_between(arena_t *arena, const schema_t *s, const node_t *before,
                                const node_t *after) {
    const node_t *shown = is_empty_value(after) ? before : after; // whose form counts
    bool is_leaf = (is_empty_value(before) && is_empty_value(after)) || place_is_leaf(s, shown) ||
                   (!is_empty_value(before) && before->type != shown->type);
    if (is_leaf) return leaf_between(arena, before, after);
    places_between_t below = is_map(shown) ? maps_between(arena, s, before, after)
                                           : lists_between(arena, s, before, after);
    return (places_between_t){field_set_place(arena, !before, below.changed),
                              field_set_place(arena, !after, below.removed)};
}

// ---- sets from before a change of the schema ----------------------------------------------------
static schema_t schema_of_place(const schema_t *parent, const field_set_t *place) {
    const char *key = place->name + strlen("f:");
    return *place->name == 'f' ? schema_field(parent, key, strlen(key)) : schema_item(parent);
}

// Returns the atomic places that the set has something below.
static const field_set_t *entered_atoms(arena_t *arena, const schema_t *s, const field_set_t *set) {
    if (s->is_atomic) return field_set_place(arena, true, NULL);
    const field_set_t *below = NULL;
    for (const field_set_t *c = set->first; c; c = c->next) {
        if (!c->first) continue;
        schema_t inner = schema_of_place(s, c);
        below = field_set_link(entered_atoms(arena, &inner, c), c->name, below);
    }
    return field_set_place(arena, false, below);
}

const field_set_t *places_fit(arena_t *arena, const schema_t *schema, const field_set_t *set) {
    const field_set_t *atoms = set ? entered_atoms(arena, schema, set) : NULL;
    return field_set_union(arena, field_set_without(arena, set, atoms), atoms);
}
