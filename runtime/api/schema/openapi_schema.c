#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/schema/openapi_schema_parts.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/budget.h"

const openapi_t openapi_any = {.type = "object",
                               .form = SCHEMA_STRUCT,
                               .format = "",
                               .preserves_unknown = true,
                               .min_length = -1,
                               .max_length = -1,
                               .min_items = -1,
                               .max_items = -1,
                               .min_properties = -1,
                               .max_properties = -1};
static const openapi_t inside_any = {.type = "",
                                     .form = SCHEMA_ANY,
                                     .format = "",
                                     .preserves_unknown = true,
                                     .min_length = -1,
                                     .max_length = -1,
                                     .min_items = -1,
                                     .max_items = -1,
                                     .min_properties = -1,
                                     .max_properties = -1};

// ---- reading ------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    why_t *why;
    const openapi_t *parent; // of the schema that is being read; NULL for the root
} parse_t;

static err_t parse_schema(parse_t *p, const node_t *tree, int depth, const openapi_t **ret);

static int64_t length_at(const node_t *tree, const char *key) {
    int64_t v;
    return node_is_int(node_get(tree, key), &v) ? v : -1;
}

static openapi_limit_t limit_at(parse_t *p, const node_t *tree, const char *key) {
    const node_t *n = node_get(tree, key);
    if (!n || n->type != NODE_NUMBER) return (openapi_limit_t){0};
    return (openapi_limit_t){n, strtod(node_scalar_text(p->arena, n), NULL)};
}

static const node_t *list_at(const node_t *tree, const char *key) {
    const node_t *n = node_get(tree, key);
    return n && n->type == NODE_LIST && n->first ? n : NULL;
}

static int property_order(const void *a, const void *b) {
    return strcmp(((const openapi_property_t *)a)->name, ((const openapi_property_t *)b)->name);
}

static err_t parse_properties(parse_t *p, const node_t *tree, int depth, openapi_t *s) {
    const node_t *map = node_get(tree, "properties");
    if (!map || map->type != NODE_MAP) return ERR_OK;
    openapi_property_t *at = ARENA_ARRAY(p->arena, openapi_property_t, node_len(map));
    err_t err = ERR_OK;
    size_t len = 0;
    for (const node_t *c = map->first; c && !err; c = c->next, len++) {
        const openapi_t *one = NULL;
        err = parse_schema(p, c, depth, &one);
        at[len] = (openapi_property_t){c->key, c->key_len, one};
        s->has_rules |= one && one->has_rules;
        s->has_strict_checks |= one && one->has_strict_checks;
    }
    if (err) return err;
    budget_sort(at, len, sizeof *at, property_order);
    s->properties = at;
    s->properties_len = len;
    return ERR_OK;
}

static err_t parse_one(parse_t *p, const node_t *tree, const char *key, int depth, openapi_t *s,
                       const openapi_t **ret) {
    const node_t *n = node_get(tree, key);
    if (!n || n->type != NODE_MAP) return ERR_OK;
    err_t err = parse_schema(p, n, depth, ret);
    if (!err) s->has_rules |= (*ret)->has_rules;
    if (!err) s->has_strict_checks |= (*ret)->has_strict_checks;
    return err;
}

static err_t parse_several(parse_t *p, const node_t *tree, const char *key, int depth,
                           openapi_list_t *ret) {
    const node_t *list = list_at(tree, key);
    if (!list) return ERR_OK;
    const openapi_t **at = ARENA_ARRAY(p->arena, const openapi_t *, node_len(list));
    err_t err = ERR_OK;
    size_t len = 0;
    for (const node_t *c = list->first; c && !err; c = c->next)
        err = parse_schema(p, c, depth, &at[len++]);
    *ret = (openapi_list_t){at, len};
    return err;
}

static const char *const *keys_of(arena_t *arena, const node_t *list) {
    if (!list) return NULL;
    const char **keys = ARENA_ARRAY(arena, const char *, node_len(list) + 1);
    size_t len = 0;
    for (const node_t *c = list->first; c; c = c->next)
        if (c->type == NODE_STRING) keys[len++] = c->text;
    return keys;
}

static void parse_topology(parse_t *p, const node_t *tree, openapi_t *s) {
    const char *list = or_empty(node_get_str(tree, "x-kubernetes-list-type"));
    const char *map = or_empty(node_get_str(tree, "x-kubernetes-map-type"));
    s->is_set = streq(list, "set");
    if (streq(list, "map"))
        s->list_keys = keys_of(p->arena, list_at(tree, "x-kubernetes-list-map-keys"));
    bool is_list = streq(s->type, "array");
    s->is_atomic = is_list ? !s->is_set && !s->list_keys : streq(map, "atomic");
}

static void parse_limits(parse_t *p, const node_t *tree, openapi_t *s) {
    s->maximum = limit_at(p, tree, "maximum");
    s->minimum = limit_at(p, tree, "minimum");
    s->multiple_of = limit_at(p, tree, "multipleOf");
    s->excludes_maximum = node_get_true(tree, "exclusiveMaximum");
    s->excludes_minimum = node_get_true(tree, "exclusiveMinimum");
    s->min_length = length_at(tree, "minLength");
    s->max_length = length_at(tree, "maxLength");
    s->min_items = length_at(tree, "minItems");
    s->max_items = length_at(tree, "maxItems");
    s->min_properties = length_at(tree, "minProperties");
    s->max_properties = length_at(tree, "maxProperties");
    s->is_unique = node_get_true(tree, "uniqueItems");
}

static schema_form_t form_of(const openapi_t *s) {
    static const struct {
        const char *type;
        schema_form_t form;
    } forms[] = {{"object", SCHEMA_STRUCT},  {"array", SCHEMA_LIST},    {"string", SCHEMA_STRING},
                 {"integer", SCHEMA_NUMBER}, {"number", SCHEMA_NUMBER}, {"boolean", SCHEMA_BOOL}};
    schema_form_t form = s->int_or_string ? SCHEMA_SCALAR : SCHEMA_ANY;
    for (size_t i = 0; i < LENGTH_OF(forms); i++)
        if (streq(forms[i].type, s->type)) form = forms[i].form;
    return form == SCHEMA_STRUCT && !s->properties_len && s->additional ? SCHEMA_MAP : form;
}

static err_t parse_schema(parse_t *p, const node_t *tree, int depth, const openapi_t **ret) {
    if (depth > NODE_DEPTH_MAX) return why_set(p->why, ERR_TOO_LARGE, "the schema is too deep");
    if (tree->type != NODE_MAP)
        return why_set(p->why, ERR_INVALID, "a schema must be a JSON object");
    openapi_t *s = ARENA_NEW(p->arena, openapi_t);
    if (!s) return why_set(p->why, ERR_TOO_LARGE, "the schema needs too much memory");
    s->type = or_empty(node_get_str(tree, "type"));
    s->format = or_empty(node_get_str(tree, "format"));
    s->pattern = node_get_str(tree, "pattern");
    s->preserves_unknown = node_get_true(tree, "x-kubernetes-preserve-unknown-fields");
    // A list passes this on to its items.
    if (p->parent && streq(p->parent->type, "array"))
        s->preserves_unknown |= p->parent->preserves_unknown;
    s->is_in_preserved = s->preserves_unknown || (p->parent && p->parent->is_in_preserved);
    s->int_or_string = node_get_true(tree, "x-kubernetes-int-or-string");
    s->is_embedded = node_get_true(tree, "x-kubernetes-embedded-resource");
    s->is_nullable = node_get_true(tree, "nullable");
    s->strict_form = openapi_form_of(s->format);
    s->has_strict_checks = s->strict_form || s->is_embedded;
    openapi_read_rules(p->arena, list_at(tree, "x-kubernetes-validations"), s);
    s->default_value = node_get(tree, "default");
    if (s->default_value) {
        text_t json = {.arena = p->arena};
        node_write_json_sorted(s->default_value, &json);
        s->default_json = text_str(&json);
    }
    s->values = list_at(tree, "enum");
    s->required = list_at(tree, "required");
    parse_topology(p, tree, s);
    parse_limits(p, tree, s);
    depth++;
    parse_t below = {.arena = p->arena, .why = p->why, .parent = s};
    p = &below;
    err_t err = parse_properties(p, tree, depth, s);
    if (!err) err = parse_one(p, tree, "additionalProperties", depth, s, &s->additional);
    if (!err) err = parse_one(p, tree, "items", depth, s, &s->items);
    if (!err) err = parse_one(p, tree, "not", depth, s, &s->not_);
    if (!err) err = parse_several(p, tree, "allOf", depth, &s->all_of);
    if (!err) err = parse_several(p, tree, "anyOf", depth, &s->any_of);
    if (!err) err = parse_several(p, tree, "oneOf", depth, &s->one_of);
    // additionalProperties: true
    if (node_get_true(tree, "additionalProperties")) s->additional = &inside_any;
    s->form = form_of(s);
    if (!err) s->differs_in_cel = openapi_differs_in_cel(p->arena, s);
    *ret = s;
    return err;
}

err_t openapi_parse(arena_t *arena, const node_t *tree, const openapi_t **ret_schema, why_t *why) {
    parse_t p = {arena, why};
    return parse_schema(&p, tree, 0, ret_schema);
}

// ---- parts --------------------------------------------------------------------------------------
const openapi_t *openapi_property(const openapi_t *s, const char *name, size_t len) {
    enum { SCANNED_MAX = 8 }; // among so few, the length and the first byte leave one or none
    size_t low = 0, high = s->properties_len;
    if (high <= SCANNED_MAX && len) {
        for (const openapi_property_t *p = s->properties; high--; p++)
            if (p->len == len && *p->name == *name && !memcmp(p->name, name, len)) return p->schema;
        return NULL;
    }
    while (low < high) {
        size_t middle = (low + high) / 2;
        const openapi_property_t *p = &s->properties[middle];
        size_t shorter = p->len < len ? p->len : len;
        int order = shorter ? (uint8_t)*p->name - (uint8_t)*name : 0; // saves most calls
        if (!order) order = memcmp(p->name, name, shorter);
        if (!order) order = (p->len > len) - (p->len < len);
        if (!order) return p->schema;
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

const openapi_t *openapi_value(const openapi_t *s, const node_t *value) {
    const openapi_t *found = openapi_property(s, value->key, value->key_len);
    if (!found) found = s->additional;
    return found ? found : s->preserves_unknown ? &inside_any : NULL;
}

bool openapi_is_typed_meta(const node_t *field) {
    char first = *field->key;
    return (first == 'k' && streq(field->key, "kind")) ||
           (first == 'a' && streq(field->key, "apiVersion")) ||
           (first == 'm' && streq(field->key, "metadata"));
}

// ---- what a value was ---------------------------------------------------------------------------
// The items of a list as a map, by the text of their keys.
static node_t *by_keys(arena_t *arena, const openapi_t *s, const node_t *list) {
    node_t *map = node_new(arena, NODE_MAP);
    for (const node_t *c = list ? list->first : NULL; c; c = c->next) {
        text_t key = {.arena = arena};
        for (const char *const *k = s->list_keys; *k; k++) {
            const node_t *value = node_get(c, *k);
            if (value) node_write_json_sorted(value, &key);
            text_addc(&key, ',');
        }
        node_t *item = arena_dup(arena, c, sizeof *c);
        item->key = text_str(&key);
        item->key_len = (uint32_t)key.len;
        item->next = NULL;
        node_add(map, item);
    }
    return map;
}

const node_t *const *openapi_old_parts(arena_t *arena, const openapi_t *s, const node_t *now,
                                       const node_t *old) {
    bool is_list = now->type == NODE_LIST;
    if (!old || old->type != now->type || (is_list ? !s->list_keys : now->type != NODE_MAP))
        return NULL;
    const node_t **ret = ARENA_ARRAY(arena, const node_t *, node_len(now) + 1);
    node_index_t olds = node_index(arena, is_list ? by_keys(arena, s, old) : (node_t *)old);
    const node_t *part = is_list ? by_keys(arena, s, now)->first : now->first;
    for (size_t i = 0; part; part = part->next) ret[i++] = node_index_get(&olds, part);
    return ret;
}

bool openapi_is_unchanged(arena_t *arena, const openapi_t *s, const node_t *now,
                          const node_t *old) {
    if (!old) return false;
    const node_t *const *olds = s ? openapi_old_parts(arena, s, now, old) : NULL;
    if (!olds) return node_equal(now, old);
    budget_spend(node_len(now));
    size_t i = 0;
    for (const node_t *c = now->first; c; c = c->next, i++)
        if (!openapi_is_unchanged(arena, now->type == NODE_LIST ? s->items : openapi_value(s, c), c,
                                  olds[i]))
            return false;
    return i == node_len(old);
}

// ---- unknown fields -----------------------------------------------------------------------------
typedef struct prune_path {
    const struct prune_path *up;
    const char *name; // NULL: an element
    size_t index;
} prune_path_t;

typedef struct {
    arena_t *arena;
    openapi_unknown_fn *unknown;
    void *arg;
} prune_t;

static void add_path(text_t *out, const prune_path_t *path) {
    if (path->up) add_path(out, path->up);
    if (path->name)
        text_addf(out, "%s%s", out->len ? "." : "", path->name);
    else
        text_addf(out, "[%zu]", path->index);
}

static void drop_unknown(prune_t *p, node_t *field, const prune_path_t *path) {
    field->removed = true;
    if (!p->unknown) return;
    text_t text = {.arena = p->arena};
    add_path(&text, path);
    p->unknown(p->arg, field, text_str(&text));
}

// The metadata of the object itself is a message. That of an embedded one is only JSON.
static void prune_metadata(prune_t *p, node_t *metadata, const prune_path_t *path) {
    const api_type_t *type = api_type_of(&meta__object_meta__descriptor);
    if (metadata->type != NODE_MAP) return;
    for (node_t *c = metadata->first; c; c = c->next)
        if (!api_field_find(type, c->key, c->key_len, SIZE_MAX))
            drop_unknown(p, c, &(prune_path_t){path, c->key, 0});
    node_sweep(metadata);
}

static void prune(prune_t *p, const openapi_t *s, node_t *value, bool is_object,
                  const prune_path_t *path) {
    size_t i = 0;
    if (value->type == NODE_LIST && s->items)
        for (node_t *c = value->first; c; c = c->next)
            prune(p, s->items, c, s->items->is_embedded, &(prune_path_t){path, NULL, i++});
    if (value->type != NODE_MAP) return;
    for (node_t *c = value->first; c; c = c->next) {
        const openapi_t *inside = openapi_value(s, c);
        prune_path_t here = {path, c->key, 0};
        if (is_object && openapi_is_typed_meta(c)) {
            if (path && streq(c->key, "metadata")) prune_metadata(p, c, &here);
        } else if (inside) {
            prune(p, inside, c, inside->is_embedded, &here);
        } else {
            drop_unknown(p, c, &here);
        }
    }
    node_sweep(value);
}

void openapi_prune(arena_t *arena, const openapi_t *schema, node_t *object,
                   openapi_unknown_fn *unknown, void *arg) {
    prune_t p = {arena, unknown, arg};
    prune(&p, schema, object, true, NULL);
}

// ---- defaults -----------------------------------------------------------------------------------
// A null that may not be, and has no default to take its place, is as if it were not there.
static void drop_nulls(const openapi_t *s, node_t *map) {
    for (node_t *c = map->first; c; c = c->next) {
        const openapi_t *inside = c->type == NODE_NULL ? openapi_value(s, c) : NULL;
        c->removed |=
            inside && inside != &inside_any && !inside->is_nullable && !inside->default_value;
    }
    node_sweep(map);
}

// *room is how many bytes of JSON may still be added.
static void add_defaults(arena_t *arena, const openapi_t *s, node_t *value, int64_t *room) {
    if (value->type == NODE_NULL && !s->is_nullable && s->default_value && *room > 0) {
        node_assign(value, node_dup(arena, s->default_value));
        *room -= (int64_t)strlen(s->default_json);
    }
    if (value->type == NODE_LIST && s->items)
        for (node_t *c = value->first; c; c = c->next) add_defaults(arena, s->items, c, room);
    if (value->type != NODE_MAP) return;
    drop_nulls(s, value);
    node_index_t have = node_index(arena, value);
    budget_spend(s->properties_len);
    for (size_t i = 0; i < s->properties_len && *room > 0; i++) {
        const openapi_property_t *p = &s->properties[i];
        if (!p->schema->default_value) continue;
        node_t key = {.key = p->name, .key_len = (uint32_t)p->len};
        const node_t *old = node_index_get(&have, &key);
        if (old && (old->type != NODE_NULL || p->schema->is_nullable)) continue;
        node_index_put(&have, &key, node_dup(arena, p->schema->default_value));
        *room -= (int64_t)(p->len + strlen("\"\":") + strlen(p->schema->default_json));
    }
    for (node_t *c = value->first; c; c = c->next) {
        if (c->type != NODE_MAP && c->type != NODE_LIST && c->type != NODE_NULL) continue;
        const openapi_t *inside = openapi_value(s, c);
        if (inside) add_defaults(arena, inside, c, room);
    }
}

void openapi_default(arena_t *arena, const openapi_t *schema, node_t *object) {
    int64_t room = OPENAPI_DEFAULTS_MAX_BYTES;
    add_defaults(arena, schema, object, &room);
}

bool openapi_has_default(const openapi_t *schema, const char *property) {
    const openapi_t *inside = openapi_property(schema, property, strlen(property));
    return inside && inside->default_value;
}

// ---- for schema.c -------------------------------------------------------------------------------
static schema_t schema_of(const openapi_t *s, bool is_element) {
    return (
        schema_t){.form = s->form, .open = s, .is_element = is_element, .is_atomic = s->is_atomic};
}

schema_t openapi_field(const schema_t *s, const char *name, size_t len) {
    const node_t key = {.key = name, .key_len = (uint32_t)len};
    if ((s->is_root || s->open->is_embedded) && openapi_is_typed_meta(&key)) {
        if (*name == 'm') return schema_of_type(api_type_of(&meta__object_meta__descriptor));
        return (schema_t){.form = SCHEMA_STRING};
    }
    const openapi_t *named = openapi_property(s->open, name, len);
    const openapi_t *inside = named ? named : openapi_value(s->open, &key);
    return inside ? schema_of(inside, !named) : (schema_t){0};
}

schema_t openapi_item(const schema_t *list) {
    const openapi_t *items = list->open->items;
    return schema_of(items ? items : &inside_any, true);
}

bool openapi_tolerates_unknown(const openapi_t *s) {
    return !s->properties_len || s->is_in_preserved;
}

const char *const *openapi_list_keys(const openapi_t *list) { return list->list_keys; }

const char *openapi_key_default(const openapi_t *list, const char *key) {
    const openapi_t *p = list->items ? openapi_property(list->items, key, strlen(key)) : NULL;
    return p ? p->default_json : NULL;
}
