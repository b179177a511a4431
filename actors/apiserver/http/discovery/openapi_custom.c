#include "actors/apiserver/http/discovery/openapi_custom.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"

// example.com, v1, Backup: "com.example.v1.Backup"
static const char *name_of(arena_t *arena, const kind_t *k) {
    text_t name = {.arena = arena}, *out = &name;
    for (size_t end = strlen(k->group); end > 0;) {
        size_t start = end;
        while (start > 0 && k->group[start - 1] != '.') start--;
        text_addn(out, k->group + start, end - start);
        text_addc(out, '.');
        end = start ? start - 1 : 0;
    }
    text_addf(out, "%s.%s", k->version, k->name);
    return text_str(out);
}

void openapi_custom_reference(const kind_t *k, bool is_2, bool is_list, text_t *out) {
    arena_t arena = {0};
    json_addf(out, "'$ref':'#/%s/%s%s'", is_2 ? "definitions" : "components/schemas",
              name_of(&arena, k), is_list ? "List" : "");
    arena_done(&arena);
}

static bool is_set(const node_t *schema, const char *name) {
    const node_t *value = node_get(schema, name);
    return value && value->type == NODE_BOOL && value->is_true;
}

static bool has_type(const node_t *schema, const char *type) {
    return streq(or_empty(node_get_str(schema, "type")), type);
}

// Version 2 knows no choice between schemas, and no null. Where unknown fields are kept, clients
// would refuse them beside known ones.
static void make_version_2(node_t *schema) {
    static const char *const unknown[] = {"anyOf", "allOf", "oneOf", "not", "nullable", "default"};
    if (schema->type != NODE_MAP && schema->type != NODE_LIST) return;
    bool is_nullable = is_set(schema, "nullable"),
         keeps_unknown = is_set(schema, "x-kubernetes-preserve-unknown-fields");
    if (is_nullable || keeps_unknown) {
        node_remove(schema, "items");
        node_remove(schema, "properties");
    }
    if (is_nullable || (keeps_unknown && has_type(schema, "object")) ||
        (has_type(schema, "array") && !node_get(schema, "items")))
        node_remove(schema, "type");
    for (size_t i = 0; i < LENGTH_OF(unknown); i++) node_remove(schema, unknown[i]);
    node_t *properties = node_get(schema, "properties"), *items = node_get(schema, "items"),
           *more = node_get(schema, "additionalProperties");
    for (node_t *c = properties ? properties->first : NULL; c; c = c->next) make_version_2(c);
    if (items) make_version_2(items);
    if (more) make_version_2(more);
}

static node_t *parse(arena_t *arena, const char *json) {
    node_t *tree;
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, &tree, NULL)
               ? node_new(arena, NODE_MAP)
               : tree;
}

static void add_common_fields(arena_t *arena, node_t *schema, bool is_2, const char *metadata) {
    if (!node_get(schema, "properties"))
        node_put(arena, schema, "properties", node_new(arena, NODE_MAP));
    node_t *properties = node_get(schema, "properties");
    node_put(arena, properties, "apiVersion",
             parse(arena, json_printf(arena, OPENAPI_API_VERSION)));
    node_put(arena, properties, "kind", parse(arena, json_printf(arena, OPENAPI_KIND)));
    const char *reference =
        json_printf(arena, is_2 ? "{%s,'description':'%s'}" : "{'allOf':[{%s}],'description':'%s'}",
                    metadata, "Standard object's metadata: name, labels and others.");
    node_put(arena, properties, "metadata", parse(arena, reference));
}

static void add_list(const kind_t *k, const char *name, bool is_2, const char *metadata,
                     text_t *out) {
    json_addf(out, ",'%sList':{'description':'%sList is a list of %s.','type':'object',", name,
              k->name, k->name);
    json_addf(out, "'required':['items'],'properties':{'apiVersion':" OPENAPI_API_VERSION
                   ",'items':{'description':'The objects.','type':'array','items':{");
    openapi_custom_reference(k, is_2, false, out);
    json_addf(out, "}},'kind':" OPENAPI_KIND ",'metadata':");
    json_addf(out, is_2 ? "{%s}}" : "{'allOf':[{%s}]}}", metadata);
    json_addf(out,
              ",'x-kubernetes-group-version-kind':[{'group':'%s','kind':'%sList','version':'%s'}]}",
              k->group, k->name, k->version);
}

void openapi_custom_schemas(const kind_t *k, bool is_2, const char *metadata,
                            const char *list_metadata, text_t *out) {
    arena_t arena = {0};
    const char *json = ((const custom_kind_t *)k)->schema_json;
    node_t *schema = *json ? parse(&arena, json) : NULL;
    // Clients would refuse all other fields if some were named.
    if (!schema || (is_2 && is_set(schema, "x-kubernetes-preserve-unknown-fields"))) {
        schema = parse(&arena, "{\"type\":\"object\"}");
    } else {
        if (is_2) make_version_2(schema);
        add_common_fields(&arena, schema, is_2, metadata);
    }
    const char *gvk = json_printf(&arena, "[{'group':'%s','kind':'%s','version':'%s'}]", k->group,
                                  k->name, k->version);
    node_put(&arena, schema, "x-kubernetes-group-version-kind", parse(&arena, gvk));
    const char *name = name_of(&arena, k);
    json_addf(out, ",'%s':", name);
    node_write_json(schema, out);
    add_list(k, name, is_2, list_metadata, out);
    arena_done(&arena);
}
