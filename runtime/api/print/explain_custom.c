// The explanation of custom kinds: the texts and types are those of their definition's schema.
#include "runtime/api/custom.h"
#include "runtime/api/print/explain.h"
#include "runtime/api/tree/node.h"
#include "runtime/api/tree/node_map.h"

static const node_t *items_of(const node_t *schema) {
    const node_t *items = node_get(schema, "items");
    return items && items->type == NODE_MAP ? items : NULL;
}

static const node_t *values_of(const node_t *schema) {
    const node_t *more = node_get(schema, "additionalProperties");
    return more && more->type == NODE_MAP ? more : NULL;
}

// "[]string", "map[string]Object"
static const char *type_of(arena_t *arena, const node_t *schema) {
    const char *type = or_empty(node_get_str(schema, "type"));
    if (items_of(schema)) return arena_printf(arena, "[]%s", type_of(arena, items_of(schema)));
    if (values_of(schema))
        return arena_printf(arena, "map[string]%s", type_of(arena, values_of(schema)));
    return streq(type, "object") || !*type ? "Object" : type;
}

// Where the fields of a value are: in itself, or in the items of a list or map.
static const node_t *fields_of(const node_t *schema) {
    while (schema && (items_of(schema) || values_of(schema)))
        schema = items_of(schema) ? items_of(schema) : values_of(schema);
    return node_get(schema, "properties");
}

static const char *text_of(const node_t *schema) {
    const char *text = node_get_str(schema, "description");
    return is_empty(text) ? "<no description>" : text;
}

static bool is_required(const node_t *owner, const char *name) {
    while (owner && (items_of(owner) || values_of(owner)))
        owner = items_of(owner) ? items_of(owner) : values_of(owner);
    const node_t *required = node_get(owner, "required");
    for (const node_t *c = required ? required->first : NULL; c; c = c->next)
        if (c->type == NODE_STRING && streq(c->text, name)) return true;
    return false;
}

static void add_fields(arena_t *arena, const node_t *owner, bool recursive, size_t depth,
                       text_t *out) {
    enum { TEXT_INDENT = 4 };
    const node_t *fields = fields_of(owner);
    size_t len = 0;
    if (!fields) return;
    const node_t **sorted = ARENA_ARRAY(arena, const node_t *, node_len(fields) + 1);
    for (const node_t *c = fields->first; c; c = c->next) sorted[len++] = c;
    if (len) qsort(sorted, len, sizeof *sorted, node_key_order);
    for (size_t i = 0; i < len; i++) {
        text_addf(out, "%*s%s\t<%s>%s\n", (int)(2 * depth), "", sorted[i]->key,
                  type_of(arena, sorted[i]),
                  is_required(owner, sorted[i]->key) ? " -required-" : "");
        if (recursive) {
            add_fields(arena, sorted[i], true, depth + 1, out);
            continue;
        }
        explain_add_words(out, text_of(sorted[i]), TEXT_INDENT);
        text_addc(out, '\n');
    }
}

// Every object has these, whatever its schema says.
static void add_common_fields(arena_t *arena, node_t *schema) {
    static const struct {
        const char *name, *type, *text;
    } common[] = {{"apiVersion", "string",
                   "Group and version of the schema that this object follows."},
                  {"kind", "string", "What sort of object this is; it cannot change."},
                  {"metadata", "object", "Name, labels and other data that every object has."}};
    if (!node_get(schema, "properties"))
        node_put(arena, schema, "properties", node_new(arena, NODE_MAP));
    for (size_t i = 0; i < LENGTH_OF(common); i++) {
        node_t *field = node_new(arena, NODE_MAP);
        node_put(arena, field, "type", node_str(arena, common[i].type));
        node_put(arena, field, "description", node_str(arena, common[i].text));
        node_put(arena, node_get(schema, "properties"), common[i].name, field);
    }
}

err_t explain_print_custom(arena_t *arena, const kind_t *k, const char *path, bool recursive,
                           text_t *out, why_t *why) {
    enum { TEXT_INDENT = 4 };
    const char *json = ((const custom_kind_t *)k)->schema_json;
    node_t *root = NULL;
    if (*json && node_parse_json(arena, json, strlen(json), SIZE_MAX, &root, NULL)) root = NULL;
    if (!root) root = node_new(arena, NODE_MAP);
    add_common_fields(arena, root);
    const node_t *at = root;
    const char *name = NULL;
    for (size_t len; *path; path += len + (path[len] == '.')) {
        len = strcspn(path, ".");
        name = arena_strndup(arena, path, len);
        at = node_get(fields_of(at), name);
        if (!at) return why_set(why, ERR_NOT_FOUND, "field \"%s\" does not exist", name);
    }
    text_addf(out, "%-12s%s\n%-12s%s\n%-12s%s\n\n", "GROUP:", k->group, "KIND:", k->name,
              "VERSION:", k->version);
    if (name) text_addf(out, "FIELD: %s <%s>\n\n", name, type_of(arena, at));
    text_add(out, "DESCRIPTION:\n");
    explain_add_words(out, text_of(at), TEXT_INDENT);
    text_add(out, "    \n");
    if (!fields_of(at)) return ERR_OK;
    text_add(out, "FIELDS:\n");
    add_fields(arena, at, recursive, 1, out);
    text_addc(out, '\n');
    return ERR_OK;
}
