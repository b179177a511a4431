// Whether the schema of a custom kind is structural: each field says its type, and the parts that
// only restrict values (allOf, anyOf, oneOf, not) say nothing else. Texts and their order are those
// of Kubernetes' validation.
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/extensions/definition.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/base/budget.h"

// ---- walking ------------------------------------------------------------------------------------
static const schema_props_t *item_of(const schema_props_t *s) {
    return s->items ? s->items->schema : NULL;
}

static const schema_props_t *additional_of(const schema_props_t *s) {
    return s->additionalproperties ? s->additionalproperties->schema : NULL;
}

static const schema_props_t *property_of(const schema_props_t *s, const char *name) {
    for (size_t i = 0; i < s->n_properties; i++)
        if (streq(or_empty(s->properties[i]->key), name)) return s->properties[i]->value;
    return NULL;
}

static bool has_type(const schema_props_t *s, const char *type) {
    return streq(or_empty(s->type), type);
}

bool definition_has_defaults(const schema_props_t *s) {
    if (!s) return false;
    if (s->default_ || definition_has_defaults(item_of(s)) ||
        definition_has_defaults(additional_of(s)))
        return true;
    for (size_t i = 0; i < s->n_properties; i++)
        if (definition_has_defaults(s->properties[i]->value)) return true;
    return false;
}

// ---- structure: value validations ---------------------------------------------------------------
static void check_nested(field_errors_t *e, const path_t *path, const schema_props_t *s,
                         bool skips_any_of, bool skips_first_all_of);

// "anyOf: [{type: integer}, {type: string}]": the one place where types may stand inside.
static bool is_int_or_string(schema_props_t *const *any_of, size_t len) {
    return len == 2 && has_type(any_of[0], "integer") && has_type(any_of[1], "string");
}

static void check_values(field_errors_t *e, const path_t *path, const schema_props_t *s,
                         bool skips_any_of, bool skips_first_all_of) {
    for (size_t i = 0; i < s->n_anyof && !skips_any_of; i++)
        check_nested(e, PATH_AT(PATH(path, "anyOf"), i), s->anyof[i], false, false);
    for (size_t i = 0; i < s->n_allof; i++)
        check_nested(e, PATH_AT(PATH(path, "allOf"), i), s->allof[i], skips_first_all_of && !i,
                     false);
    for (size_t i = 0; i < s->n_oneof; i++)
        check_nested(e, PATH_AT(PATH(path, "oneOf"), i), s->oneof[i], false, false);
    if (s->not_) check_nested(e, PATH(path, "not"), s->not_, false, false);
}

static void check_nested(field_errors_t *e, const path_t *path, const schema_props_t *s,
                         bool skips_any_of, bool skips_first_all_of) {
    const struct {
        bool is_set;
        const char *field, *text;
    } forbidden[] = {
        {!is_empty(s->type), "type", "must be empty to be structural"},
        {s->additionalproperties, "additionalProperties", "must be undefined to be structural"},
        {s->default_, "default", "must be undefined to be structural"},
        {!is_empty(s->title), "title", "must be empty to be structural"},
        {!is_empty(s->description), "description", "must be empty to be structural"},
        {s->nullable, "nullable", "must be false to be structural"},
        {s->xkubernetespreserveunknownfields, "x-kubernetes-preserve-unknown-fields",
         "must be false to be structural"},
        {s->xkubernetesembeddedresource, "x-kubernetes-embedded-resource",
         "must be false to be structural"},
        {s->xkubernetesintorstring, "x-kubernetes-int-or-string", "must be false to be structural"},
        {s->n_xkuberneteslistmapkeys, "x-kubernetes-list-map-keys",
         "must be empty to be structural"},
        {s->xkuberneteslisttype, "x-kubernetes-list-type", "must be undefined to be structural"},
        {s->xkubernetesmaptype, "x-kubernetes-map-type", "must be undefined to be structural"},
        {s->n_xkubernetesvalidations, "x-kubernetes-validations", "must be empty to be structural"},
    };
    check_values(e, path, s, skips_any_of, skips_first_all_of);
    if (item_of(s)) check_nested(e, PATH(path, "items"), item_of(s), false, false);
    for (size_t i = 0; i < s->n_properties; i++) {
        const char *name = or_empty(s->properties[i]->key);
        const path_t *at = PATH_KEY(PATH(path, "properties"), name);
        if (s->properties[i]->value) check_nested(e, at, s->properties[i]->value, false, false);
        if (streq(name, "metadata"))
            tell_forbidden(e, at, "must not be specified in a nested context");
    }
    for (size_t i = 0; i < LENGTH_OF(forbidden); i++)
        if (forbidden[i].is_set)
            tell_forbidden(e, PATH(path, forbidden[i].field), forbidden[i].text);
}

// ---- structure: fields --------------------------------------------------------------------------
typedef enum { AT_ROOT, AT_ITEM, AT_FIELD } place_t;

// Metadata is known: of the object's own only the names may be restricted.
static void check_metadata(field_errors_t *e, const path_t *path, const schema_props_t *s,
                           place_t place, bool is_object) {
    if (is_object && !has_type(s, "object"))
        tell_invalid(e, PATH(path, "type"), or_empty(s->type), "must be object");
    if (place != AT_ROOT) return;
    size_t names = (property_of(s, "name") != NULL) + (property_of(s, "generateName") != NULL);
    bool has_more = s->n_properties > names || s->additionalproperties || s->items ||
                    s->xkubernetespreserveunknownfields || s->xkubernetesembeddedresource ||
                    s->n_required || s->n_allof || s->n_anyof || s->n_oneof || s->not_ ||
                    !is_empty(s->description) || !is_empty(s->title) || s->nullable;
    if (has_more)
        tell_forbidden(e, path,
                       "must not specify anything other than name and generateName, but metadata "
                       "is implicitly specified");
}

static void check_type(field_errors_t *e, const path_t *path, const schema_props_t *s,
                       place_t place) {
    static const char *const missing[] = {[AT_ROOT] = "must not be empty at the root",
                                          [AT_ITEM] = "must not be empty for specified array items",
                                          [AT_FIELD] =
                                              "must not be empty for specified object fields"};
    static const char embedded[] = "must be object if x-kubernetes-embedded-resource is true";
    const path_t *type = PATH(path, "type");
    bool is_free = s->xkubernetesintorstring || s->xkubernetespreserveunknownfields;
    if (s->xkubernetesembeddedresource && is_empty(s->type))
        tell_required(e, type, embedded);
    else if (s->xkubernetesembeddedresource && !has_type(s, "object"))
        tell_invalid(e, type, s->type, embedded);
    else if (is_empty(s->type) && !is_free)
        tell_required(e, type, missing[place]);
    if (place == AT_ROOT && !is_empty(s->type) && !has_type(s, "object"))
        tell_invalid(e, type, s->type, "must be object at the root");
}

static void check_type_meta(field_errors_t *e, const path_t *path, const schema_props_t *s) {
    static const char *const names[] = {"kind", "apiVersion"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const schema_props_t *p = property_of(s, names[i]);
        if (p && !has_type(p, "string"))
            tell_invalid(e, PATH(PATH_KEY(PATH(path, "properties"), names[i]), "type"),
                         or_empty(p->type), "must be string");
    }
}

static void check_structure(field_errors_t *e, const path_t *path, const schema_props_t *s,
                            place_t place) {
    bool is_object = place == AT_ROOT || s->xkubernetesembeddedresource;
    const path_t *properties = PATH(path, "properties"), *more = PATH(path, "additionalProperties");
    if (has_type(s, "array") && !item_of(s))
        tell_required(e, PATH(path, "items"), "must be specified");
    if (item_of(s)) check_structure(e, PATH(path, "items"), item_of(s), AT_ITEM);
    for (size_t i = 0; i < s->n_properties; i++)
        if (s->properties[i]->value)
            check_structure(e, PATH_KEY(properties, or_empty(s->properties[i]->key)),
                            s->properties[i]->value, AT_FIELD);
    if (s->additionalproperties && place == AT_ROOT)
        tell_forbidden(e, more, "must not be used at the root");
    if (additional_of(s)) check_structure(e, more, additional_of(s), AT_FIELD);
    if (s->xkubernetesintorstring && s->xkubernetespreserveunknownfields)
        tell_invalid_raw(e, PATH(path, "x-kubernetes-preserve-unknown-fields"), "true",
                         "must be false if x-kubernetes-int-or-string is true");
    if (s->xkubernetesintorstring && s->xkubernetesembeddedresource)
        tell_invalid_raw(e, PATH(path, "x-kubernetes-embedded-resource"), "true",
                         "must be false if x-kubernetes-int-or-string is true");
    bool first_all_of = s->n_allof && is_int_or_string(s->allof[0]->anyof, s->allof[0]->n_anyof);
    check_values(e, path, s, is_int_or_string(s->anyof, s->n_anyof), first_all_of);
    check_type(e, path, s, place);
    if (s->xkubernetesembeddedresource && s->additionalproperties)
        tell_forbidden(e, more, "must not be used if x-kubernetes-embedded-resource is set");
    if (is_object) check_type_meta(e, path, s);
    const schema_props_t *metadata = property_of(s, "metadata");
    if (metadata) check_metadata(e, PATH_KEY(properties, "metadata"), metadata, place, is_object);
    if (s->xkubernetesembeddedresource && !s->xkubernetespreserveunknownfields && !s->n_properties)
        tell_required(e, properties,
                      "must not be empty if x-kubernetes-embedded-resource is true without "
                      "x-kubernetes-preserve-unknown-fields");
}

// As "PATH: MESSAGE" sorts.
static int error_order(const void *a, const void *b) {
    const field_error_t *x = a, *y = b;
    const char *p = x->path, *q = y->path;
    while (*p && *p == *q) p++, q++;
    if (!*p && !*q) return strcmp(x->message, y->message);
    return (*p ? *p : ':') - (*q ? *q : ':');
}

// ---- what each schema may say -------------------------------------------------------------------
typedef struct {
    const char *no_defaults; // why there may be none; NULL: there may
    bool in_metadata;
} inside_t;

static void check_unsupported(field_errors_t *e, const path_t *path, const schema_props_t *s,
                              const inside_t *in) {
    static const char *const types[] = {"array",  "boolean", "integer", "number",
                                        "object", "string",  NULL};
    const struct {
        bool is_set;
        const char *field, *text;
    } forbidden[] = {
        {!is_empty(s->id), "id", "id is not supported"},
        {s->additionalitems, "additionalItems", "additionalItems is not supported"},
        {s->n_patternproperties, "patternProperties", "patternProperties is not supported"},
        {s->n_definitions, "definitions", "definitions is not supported"},
        {s->n_dependencies, "dependencies", "dependencies is not supported"},
        {s->ref, "$ref", "$ref is not supported"},
        {has_type(s, "null"), "type", "type cannot be set to null, use nullable as an alternative"},
        {s->items && s->items->n_jsonschemas, "items",
         "items must be a schema object and not an array"},
        {in->in_metadata && s->xkubernetesembeddedresource, "x-kubernetes-embedded-resource",
         "must not be used inside of resource meta"},
        {s->uniqueitems, "uniqueItems",
         "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"},
    };
    if (!is_empty(s->type) && !is_one_of(s->type, types))
        tell_not_supported(e, PATH(path, "type"), s->type, types);
    if (!is_empty(s->schema))
        tell_forbidden(strict(e), PATH(path, "$schema"), "$schema is not supported");
    if (s->default_ && in->no_defaults)
        tell_forbidden(e, PATH(path, "default"),
                       arena_printf(e->arena, "must not be set %s", in->no_defaults));
    for (size_t i = 0; i < LENGTH_OF(forbidden); i++)
        if (forbidden[i].is_set)
            tell_forbidden(e, PATH(path, forbidden[i].field), forbidden[i].text);
}

static void check_type_for(field_errors_t *e, const path_t *path, const schema_props_t *s,
                           const char *type, const char *text) {
    if (is_empty(s->type))
        tell_required(e, PATH(path, "type"), text);
    else if (!has_type(s, type))
        tell_invalid(e, PATH(path, "type"), s->type, text);
}

// An item of a set is compared as a whole.
static void check_set(field_errors_t *e, const path_t *path, const schema_props_t *item) {
    static const char text[] = "must be atomic as item of a list with x-kubernetes-list-type=set";
    const char *list = item->xkuberneteslisttype, *map = item->xkubernetesmaptype;
    const path_t *items = PATH(path, "items");
    if (has_type(item, "array") && list && !streq(list, "atomic"))
        tell_invalid(e, PATH(items, "x-kubernetes-list-type"), list, text);
    if (has_type(item, "object") && !(map && streq(map, "atomic")))
        tell_invalid_raw(e, PATH(items, "x-kubernetes-map-type"), "null", text);
}

static void check_key(field_errors_t *e, const path_t *path, const schema_props_t *list,
                      size_t at) {
    const schema_props_t *item = item_of(list);
    const char *key = list->xkuberneteslistmapkeys[at];
    const schema_props_t *p = property_of(item, key);
    const path_t *keys = PATH(path, "x-kubernetes-list-map-keys"),
                 *property = PATH_KEY(PATH(PATH(path, "items"), "properties"), key);
    const char *all =
        go_strings(e->arena, list->xkuberneteslistmapkeys, list->n_xkuberneteslistmapkeys);
    if (!p) tell_invalid_raw(e, keys, all, "entries must all be names of item properties");
    if (p && (has_type(p, "array") || has_type(p, "object")))
        tell_invalid(e, PATH(property, "type"), item->type,
                     "must be a scalar type if parent array's x-kubernetes-list-type is map");
    for (size_t i = 0; i < at; i++) {
        if (!streq(list->xkuberneteslistmapkeys[i], key)) continue;
        tell_invalid_raw(e, keys, all, "must not contain duplicate entries");
        break;
    }
    if (p && !REPEATED_HAS(item, required, key) && !p->default_)
        tell_required(e, PATH(property, "default"),
                      "this property is in x-kubernetes-list-map-keys, so it must have a default "
                      "or be a required property");
    if (p && p->nullable)
        tell_forbidden(e, PATH(property, "nullable"),
                       "this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
}

static void check_list_map(field_errors_t *e, const path_t *path, const schema_props_t *s) {
    const schema_props_t *item = item_of(s);
    if (!s->n_xkuberneteslistmapkeys)
        tell_required(e, PATH(path, "x-kubernetes-list-map-keys"),
                      "must not be empty if x-kubernetes-list-type is map");
    if (!s->items)
        tell_required(e, PATH(path, "items"),
                      "must have a schema if x-kubernetes-list-type is map");
    if (item && !has_type(item, "object"))
        tell_invalid(e, PATH(PATH(path, "items"), "type"), or_empty(item->type),
                     "must be object if parent array's x-kubernetes-list-type is map");
    for (size_t i = 0; item && has_type(item, "object") && i < s->n_xkuberneteslistmapkeys; i++)
        check_key(e, path, s, i);
}

static void check_topology(field_errors_t *e, const path_t *path, const schema_props_t *s) {
    static const char *const lists[] = {"atomic", "set", "map", NULL};
    static const char *const maps[] = {"atomic", "granular", NULL};
    const char *list = s->xkuberneteslisttype, *map = s->xkubernetesmaptype;
    const path_t *at = PATH(path, "x-kubernetes-list-type");
    if (map)
        check_type_for(e, path, s, "object",
                       "must be object if x-kubernetes-map-type is specified");
    if (map && !is_one_of(map, maps))
        tell_not_supported(e, PATH(path, "x-kubernetes-map-type"), map, maps);
    if (list && !has_type(s, "array"))
        check_type_for(e, path, s, "array", "must be array if x-kubernetes-list-type is specified");
    else if (list && streq(list, "set") && item_of(s))
        check_set(e, path, item_of(s));
    if (list && !is_one_of(list, lists)) tell_not_supported(e, at, list, lists);
    static const char keys[] = "must be map if x-kubernetes-list-map-keys is non-empty";
    if (s->n_xkuberneteslistmapkeys && !list) tell_required(e, at, keys);
    if (s->n_xkuberneteslistmapkeys && list && !streq(list, "map")) tell_invalid(e, at, list, keys);
    bool has_identity = list && (streq(list, "set") || streq(list, "map"));
    if (list && streq(list, "map")) check_list_map(e, path, s);
    if (has_identity && item_of(s) && item_of(s)->nullable)
        tell_forbidden(e, PATH(PATH(path, "items"), "nullable"),
                       arena_printf(e->arena,
                                    "cannot be nullable when x-kubernetes-list-type is %s", list));
}

static void check_schema(field_errors_t *e, const path_t *path, const schema_props_t *s,
                         bool is_root, const inside_t *in);

static void check_schemas(field_errors_t *e, const path_t *path, schema_props_t *const *at,
                          size_t len, const inside_t *in) {
    for (size_t i = 0; i < len; i++) check_schema(e, PATH_AT(path, i), at[i], false, in);
}

static void check_properties(field_errors_t *e, const path_t *path, const schema_props_t *s,
                             bool is_root, const inside_t *in) {
    static const char *const meta[] = {"metadata", "kind", "apiVersion", NULL};
    for (size_t i = 0; i < s->n_properties; i++) {
        const char *name = or_empty(s->properties[i]->key);
        inside_t below = *in;
        if ((is_root || s->xkubernetesembeddedresource) && is_one_of(name, meta)) {
            below.in_metadata = true;
            if (is_root) below.no_defaults = arena_printf(e->arena, "in top-level %s", name);
        }
        if (s->properties[i]->value)
            check_schema(e, PATH_KEY(PATH(path, "properties"), name), s->properties[i]->value,
                         false, &below);
    }
}

static void check_schema(field_errors_t *e, const path_t *path, const schema_props_t *s,
                         bool is_root, const inside_t *in) {
    check_unsupported(e, path, s, in);
    const Apiextensions__JSONSchemaPropsOrBool *more = s->additionalproperties;
    if (more && s->n_properties && (!more->allows || more->schema))
        tell_forbidden(e, PATH(path, "additionalProperties"),
                       "additionalProperties and properties are mutual exclusive");
    inside_t below = *in;
    if (in->in_metadata)
        below.no_defaults = "inside additionalProperties applying to object metadata";
    if (additional_of(s))
        check_schema(e, PATH(path, "additionalProperties"), additional_of(s), false, &below);
    check_properties(e, path, s, is_root, in);
    if (s->not_) check_schema(e, PATH(path, "not"), s->not_, false, in);
    check_schemas(e, PATH(path, "allOf"), s->allof, s->n_allof, in);
    check_schemas(e, PATH(path, "oneOf"), s->oneof, s->n_oneof, in);
    check_schemas(e, PATH(path, "anyOf"), s->anyof, s->n_anyof, in);
    if (item_of(s)) check_schema(e, PATH(path, "items"), item_of(s), false, in);
    if (s->has_xkubernetespreserveunknownfields && !s->xkubernetespreserveunknownfields)
        tell_invalid_raw(e, PATH(path, "x-kubernetes-preserve-unknown-fields"), "false",
                         "must be true or undefined");
    check_topology(e, path, s);
    check_rule_texts(e, path, s);
}

static void check_defaults(field_errors_t *e, const path_t *path, const schema_props_t *schema) {
    if (!definition_has_defaults(schema)) return;
    text_t json = {.arena = e->arena};
    json_write_msg(&schema->base, &json);
    node_t *tree;
    const openapi_t *parsed;
    why_t why;
    err_t err = node_parse_json(e->arena, text_str(&json), json.len, CODEC_NODES_MAX, &tree, &why);
    if (!err) err = openapi_parse(e->arena, tree, &parsed, &why);
    if (err)
        tell_invalid(e, path, "", why.text);
    else
        openapi_check_defaults(parsed, path, e);
}

// With a status subresource, the status is checked alone, so the root may have no rules about it.
static void check_root_with_status(field_errors_t *e, const path_t *path, const schema_props_t *s) {
    if (s->n_allof || s->n_anyof || s->n_oneof || s->not_ || s->default_ || s->n_enum_ ||
        s->has_minproperties || s->has_maxproperties || s->xkubernetesmaptype ||
        s->xkubernetesembeddedresource || s->xkubernetesintorstring)
        tell_invalid_raw(e, path, "{}",
                         "only [Description Type Format Title Maximum ExclusiveMaximum Minimum "
                         "ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems "
                         "UniqueItems MultipleOf Required Items Properties ExternalDocs Example "
                         "XPreserveUnknownFields XValidations] fields are allowed at the root of "
                         "the schema if the status subresource is enabled");
}

void check_definition_schema(field_errors_t *e, const path_t *path, const schema_props_t *schema,
                             bool has_status, definition_patterns_t *patterns) {
    static const char root[] = "only \"object\" is allowed as the type at the root of the schema "
                               "if the status subresource is enabled";
    if (has_status && !is_empty(schema->type) && !has_type(schema, "object"))
        tell_invalid(e, PATH(path, "type"), schema->type, root);
    if (has_status) check_root_with_status(strict(e), path, schema);
    if (schema->nullable)
        tell_forbidden(e, PATH(path, "nullable"), "nullable cannot be true at the root");
    size_t first = e->len;
    check_structure(e, path, schema, AT_ROOT);
    definition_patterns_check(patterns, path, schema);
    if (e->len > first)
        budget_sort(e->at + first, e->len - first, sizeof *e->at, error_order);
    else
        check_defaults(e, path, schema);
    check_schema(e, path, schema, true, &(inside_t){0});
    if (e->len == first) check_rules(e, path, schema, patterns);
}
