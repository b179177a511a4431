// definition_types - derives from a schema the types that its rules are checked with, and the most
// that each value can hold. Without a limit in the schema, the size of a request is the limit.
#include "runtime/api/kinds/extensions/definition.h"
#include "runtime/api/schema/openapi_schema.h"

enum {
    REQUEST_BYTES = 3 << 20,
    CONTENT_BYTES = REQUEST_BYTES - 2, // between two quotes or brackets
    CHARACTER_BYTES = 4,
};
#define UNBOUNDED UINT64_MAX

typedef struct {
    arena_t *arena;
    void (*visit)(void *arg, const rule_place_t *place);
    void *arg;
    bool has_rules; // here or above: only then the types are built
    uint64_t values_max;
    const path_t *uncorrelated;
} types_walk_t;

typedef struct {
    const cel_decl_t *decl; // NULL: rules cannot use the value
    uint64_t json_min;      // bytes of its shortest text
} schema_type_t;

static schema_type_t walk(types_walk_t w, const path_t *path, const schema_props_t *s,
                          bool is_root);

static schema_type_t type_new(const types_walk_t *w, cel_decl_t decl, uint64_t json_min) {
    return (schema_type_t){w->has_rules ? arena_dup(w->arena, &decl, sizeof decl) : NULL, json_min};
}

static uint64_t limit_or(bool has_limit, int64_t limit, uint64_t other) {
    return !has_limit ? other : limit < 0 ? 0 : (uint64_t)limit;
}

// ---- scalars ------------------------------------------------------------------------------------
static uint64_t string_size(const schema_props_t *s) {
    if (s->has_maxlength) return cel_cost_times(limit_or(true, s->maxlength, 0), CHARACTER_BYTES);
    uint64_t longest = 0; // with its quotes
    for (size_t i = 0; i < s->n_enum_; i++)
        if (s->enum_[i]->raw.len > longest) longest = s->enum_[i]->raw.len;
    return longest >= 2 ? longest - 2 : CONTENT_BYTES;
}

static schema_type_t scalar_type(const types_walk_t *w, const schema_props_t *s) {
    static const struct {
        const char *type, *format;
        cel_decl_kind_t kind;
        uint64_t json_min, size_max;
    } rows[] = {{"boolean", NULL, CEL_DECL_BOOL, 4},
                {"integer", NULL, CEL_DECL_INT, 1},
                {"number", NULL, CEL_DECL_DOUBLE, 1},
                {"string", "duration", CEL_DECL_DURATION, 3, 32},
                {"string", "date", CEL_DECL_TIMESTAMP, 12, 12},
                {"string", "date-time", CEL_DECL_TIMESTAMP, 21, 32}};
    const char *type = or_empty(s->type), *format = or_empty(s->format);
    if (s->xkubernetesintorstring)
        return type_new(w, (cel_decl_t){CEL_DECL_DYN, .size_max = string_size(s)}, 1);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (streq(rows[i].type, type) && (!rows[i].format || streq(rows[i].format, format)))
            return type_new(w, (cel_decl_t){rows[i].kind, .size_max = rows[i].size_max},
                            rows[i].json_min);
    if (!streq(type, "string")) return (schema_type_t){0};
    if (!streq(format, "byte"))
        return type_new(w, (cel_decl_t){CEL_DECL_STRING, .size_max = string_size(s)}, 2);
    uint64_t size = limit_or(s->has_maxlength, s->maxlength, CONTENT_BYTES);
    return type_new(w, (cel_decl_t){CEL_DECL_BYTES, .size_max = size}, 2);
}

// ---- lists and maps -----------------------------------------------------------------------------
static types_walk_t repeated(types_walk_t w, bool has_limit, int64_t limit) {
    bool is_bounded = has_limit && w.values_max != UNBOUNDED;
    w.values_max = is_bounded ? cel_cost_times(w.values_max, limit_or(true, limit, 0)) : UNBOUNDED;
    return w;
}

static schema_type_t list_type(const types_walk_t *w, const path_t *path, const schema_props_t *s) {
    types_walk_t inner = repeated(*w, s->has_maxitems, s->maxitems);
    if (!inner.uncorrelated && !streq(or_empty(s->xkuberneteslisttype), "map"))
        inner.uncorrelated = path;
    schema_type_t item = walk(inner, PATH(path, "items"), s->items->schema, false);
    if (!item.decl) return item;
    uint64_t len = limit_or(s->has_maxitems, s->maxitems, CONTENT_BYTES / (item.json_min + 1));
    return type_new(w, (cel_decl_t){CEL_DECL_LIST, .item = item.decl, .size_max = len}, 2);
}

static schema_type_t map_type(const types_walk_t *w, const path_t *path, const schema_props_t *s) {
    enum { KEY_BYTES = 6 };
    schema_type_t item =
        walk(repeated(*w, s->has_maxproperties, s->maxproperties),
             PATH(path, "additionalProperties"), s->additionalproperties->schema, false);
    if (!item.decl) return item;
    uint64_t len = limit_or(s->has_maxproperties, s->maxproperties,
                            CONTENT_BYTES / (item.json_min + KEY_BYTES));
    return type_new(
        w, (cel_decl_t){CEL_DECL_MAP, cel_decl(CEL_DECL_STRING), item.decl, .size_max = len}, 2);
}

// ---- objects ------------------------------------------------------------------------------------
static const cel_decl_t any_string = {CEL_DECL_STRING, .size_max = CONTENT_BYTES};
static const cel_field_t metadata_fields[] = {{"generateName", &any_string}, {"name", &any_string}};
static const cel_decl_t metadata = {CEL_DECL_OBJECT, .fields = metadata_fields,
                                    .fields_len = LENGTH_OF(metadata_fields)};
static const cel_field_t resource_fields[] = {{"apiVersion", &any_string},
                                              {"kind", &any_string},
                                              {"metadata", &metadata}};

// Rules can read these fields of each resource, also where its schema does not have all of them.
static size_t add_resource_fields(cel_field_t *fields, size_t len) {
    cel_fields_sort(fields, len);
    const cel_decl_t own = {CEL_DECL_OBJECT, .fields = fields, .fields_len = len};
    const cel_decl_t *meta = cel_decl_field(&own, "metadata");
    if (cel_decl_field(&own, "apiVersion") && cel_decl_field(&own, "kind") && meta &&
        cel_decl_field(meta, "name") && cel_decl_field(meta, "generateName"))
        return len;
    for (size_t k = 0; k < LENGTH_OF(resource_fields); k++) {
        size_t i = 0;
        while (i < len && !streq(fields[i].name, resource_fields[k].name)) i++;
        fields[i] = resource_fields[k];
        len += i == len;
    }
    return len;
}

static schema_type_t object_type(const types_walk_t *w, const path_t *path, const schema_props_t *s,
                                 bool is_resource) {
    enum { PUNCTUATION_BYTES = 4 };
    size_t room = w->has_rules ? 2 * s->n_properties + LENGTH_OF(resource_fields) : 0, len = 0;
    cel_field_t *fields = ARENA_ARRAY(w->arena, cel_field_t, room);
    names_t required = names_of(w->arena, s->required, s->n_required, NAMES_ARE_ITEMS);
    uint64_t json_min = 2;
    for (size_t i = 0; i < s->n_properties; i++) {
        const char *name = or_empty(s->properties[i]->key);
        const schema_props_t *property = s->properties[i]->value;
        if (!property) continue;
        schema_type_t type = walk(*w, PATH_KEY(PATH(path, "properties"), name), property, false);
        if (!w->has_rules || !type.decl) continue;
        fields[len++] = (cel_field_t){openapi_name_in_cel(w->arena, name), type.decl};
        if (openapi_is_reserved_in_cel(name)) fields[len++] = (cel_field_t){name, type.decl};
        if (!property->default_ && names_has(&required, name))
            json_min += strlen(name) + type.json_min + PUNCTUATION_BYTES;
    }
    if (w->has_rules && is_resource) len = add_resource_fields(fields, len);
    cel_fields_sort(fields, len);
    return type_new(w, (cel_decl_t){CEL_DECL_OBJECT, .fields = fields, .fields_len = len},
                    json_min);
}

// ---- all ----------------------------------------------------------------------------------------
static schema_type_t walk(types_walk_t w, const path_t *path, const schema_props_t *s,
                          bool is_root) {
    schema_type_t type;
    w.has_rules |= s->n_xkubernetesvalidations > 0;
    if (s->items && s->items->schema)
        type = list_type(&w, path, s);
    else if (s->additionalproperties && s->additionalproperties->schema)
        type = map_type(&w, path, s);
    else if (s->n_properties || streq(or_empty(s->type), "object"))
        type = object_type(&w, path, s, is_root || s->xkubernetesembeddedresource);
    else
        type = scalar_type(&w, s);
    if (!s->n_xkubernetesvalidations) return type;
    uint64_t values_max =
        w.values_max == UNBOUNDED ? REQUEST_BYTES / (type.json_min + 1) : w.values_max;
    w.visit(w.arg, &(rule_place_t){path, s, type.decl, values_max, w.uncorrelated});
    return type;
}

void definition_visit_rules(arena_t *arena, const path_t *path, const schema_props_t *schema,
                            void (*visit)(void *arg, const rule_place_t *place), void *arg) {
    walk((types_walk_t){arena, visit, arg, .values_max = 1}, path, schema, true);
}
