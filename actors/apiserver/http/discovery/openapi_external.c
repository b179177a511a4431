#include "actors/apiserver/http/discovery/openapi_external.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/map.h"

enum { NODES_MAX = 500 * 1000 };
#define REFERENCE "#/definitions/"

typedef struct {
    arena_t *arena;
    const char *group, *version;
    map_t left;    // name -> schema: those that nothing has referred to yet
    map_t known;   // name -> schema: all
    node_t *first; // list of names whose schemas are to be written
    text_t *out;
} schemas_t;

static const node_t *get(const node_t *map, const char *key, node_type_t type) {
    const node_t *n = node_get(map, key);
    return n && n->type == type ? n : NULL;
}

// ---- names --------------------------------------------------------------------------------------
static void add_string(text_t *out, const char *text) {
    json_write_string(out, text, strlen(text));
}

// Several servers may have schemas of one name.
static const char *own_name(const schemas_t *s, const char *name) {
    return arena_printf(s->arena, "%s_%s_%s", name, s->group, s->version);
}

static void want(schemas_t *s, const char *name) {
    if (!map_remove(&s->left, name)) return;
    node_t *one = node_str(s->arena, name);
    one->next = s->first;
    s->first = one;
}

// ---- schemas ------------------------------------------------------------------------------------
static void add_key(text_t *out, const char *key) {
    if (out->at[out->len - 1] != '{') text_addc(out, ',');
    add_string(out, key);
    text_addc(out, ':');
}

static void add_text(const node_t *schema, const char *key, text_t *out) {
    const char *text = node_get_str(schema, key);
    if (!text) return;
    add_key(out, key);
    add_string(out, text);
}

static void add_required(const node_t *schema, text_t *out) {
    const node_t *required = get(schema, "required", NODE_LIST);
    const char *separator = "";
    if (!required || !required->first) return;
    add_key(out, "required");
    text_addc(out, '[');
    for (const node_t *n = required->first; n; n = n->next) {
        if (n->type != NODE_STRING) continue;
        text_add(out, separator);
        add_string(out, n->text);
        separator = ",";
    }
    text_addc(out, ']');
}

static void add_schema(schemas_t *s, const node_t *schema);

static void add_inner(schemas_t *s, const node_t *schema, const char *key) {
    add_key(s->out, key);
    add_schema(s, get(schema, key, NODE_MAP));
}

static void add_properties(schemas_t *s, const node_t *properties) {
    add_key(s->out, "properties");
    text_addc(s->out, '{');
    for (const node_t *n = properties->first; n; n = n->next) {
        add_key(s->out, n->key);
        add_schema(s, n);
    }
    text_addc(s->out, '}');
}

// An object has named fields or is a map; a list names what it holds.
static void add_type(schemas_t *s, const node_t *schema) {
    const char *type = or_empty(node_get_str(schema, "type"));
    const node_t *properties = get(schema, "properties", NODE_MAP);
    bool is_list = streq(type, "array") && get(schema, "items", NODE_MAP);
    bool is_object = properties || streq(type, "object");
    bool is_scalar = streq(type, "string") || streq(type, "integer") || streq(type, "number") ||
                     streq(type, "boolean");
    if (!is_list && !is_object && !is_scalar) return;
    add_key(s->out, "type");
    add_string(s->out, is_object ? "object" : type);
    if (is_scalar) add_text(schema, "format", s->out);
    if (is_list) add_inner(s, schema, "items");
    if (!is_object) return;
    add_required(schema, s->out);
    if (properties)
        add_properties(s, properties);
    else if (get(schema, "additionalProperties", NODE_MAP))
        add_inner(s, schema, "additionalProperties");
}

static void add_reference(schemas_t *s, const char *to) {
    const char *name = has_prefix(to, REFERENCE) ? to + strlen(REFERENCE) : "";
    if (!map_get(&s->known, name)) return;
    want(s, name);
    add_key(s->out, "$ref");
    add_string(s->out, arena_printf(s->arena, REFERENCE "%s", own_name(s, name)));
}

static void add_schema(schemas_t *s, const node_t *schema) {
    const char *reference = node_get_str(schema, "$ref");
    text_addc(s->out, '{');
    add_text(schema, "description", s->out);
    if (reference)
        add_reference(s, reference);
    else
        add_type(s, schema);
    for (const node_t *n = schema && schema->type == NODE_MAP ? schema->first : NULL; n;
         n = n->next) {
        if (!has_prefix(n->key, "x-kubernetes-")) continue;
        add_key(s->out, n->key);
        node_write_json(n, s->out);
    }
    text_addc(s->out, '}');
}

// ---- the document -------------------------------------------------------------------------------
static bool is_kind(const schemas_t *s, const node_t *schema) {
    const node_t *kinds = get(schema, "x-kubernetes-group-version-kind", NODE_LIST);
    for (const node_t *n = kinds ? kinds->first : NULL; n; n = n->next)
        if (streq(or_empty(node_get_str(n, "group")), s->group) &&
            streq(or_empty(node_get_str(n, "version")), s->version))
            return true;
    return false;
}

static void add_wanted(schemas_t *s) {
    const char *separator = "";
    while (s->first) {
        const char *name = s->first->text;
        s->first = s->first->next;
        text_add(s->out, separator);
        add_string(s->out, own_name(s, name));
        text_addc(s->out, ':');
        add_schema(s, map_get(&s->known, name));
        separator = ",";
    }
}

err_t openapi_external_read(arena_t *arena, bytes_t document, const char *group,
                            const char *version, text_t *out) {
    node_t *root;
    schemas_t s = {.arena = arena, .group = group, .version = version, .out = out};
    if (node_parse_json(arena, (const char *)document.at, document.len, NODES_MAX, &root, NULL))
        return ERR_MALFORMED;
    const node_t *all = get(root, "definitions", NODE_MAP);
    if (!all) return ERR_MALFORMED;
    for (node_t *n = all->first; n; n = n->next) {
        map_put(&s.known, n->key, n);
        map_put(&s.left, n->key, n);
    }
    for (const node_t *n = all->first; n; n = n->next)
        if (is_kind(&s, n)) want(&s, n->key);
    add_wanted(&s);
    map_done(&s.known);
    map_done(&s.left);
    return ERR_OK;
}
