#include "runtime/api/schema/schema_decl.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "runtime/api/schema/openapi_schema_parts.h"
#include "runtime/base/str_list.h"

typedef struct {
    arena_t *arena;
    cel_field_t *at;
    size_t len;
} decl_fields_t;

static const cel_decl_t *decl_of(arena_t *arena, const schema_t *s);

static void add_field(decl_fields_t *fields, const schema_t *of, const char *name) {
    schema_t field = schema_field(of, name, strlen(name));
    if (field.form == SCHEMA_UNKNOWN) return;
    const cel_decl_t *decl = decl_of(fields->arena, &field);
    const char *escaped = openapi_name_in_cel(fields->arena, name);
    fields->at[fields->len++] = (cel_field_t){name, decl};
    if (escaped != name) fields->at[fields->len++] = (cel_field_t){escaped, decl};
}

static const cel_decl_t *struct_decl(arena_t *arena, const schema_t *s) {
    static const char *const common[] = {"apiVersion", "kind", "metadata"};
    // The first has any fields, and the second contains itself.
    if (s->open ? s->open->preserves_unknown
                : s->type->descriptor == &apiextensions__jsonschema_props__descriptor)
        return cel_decl(CEL_DECL_DYN);
    size_t len = s->open ? s->open->properties_len : s->type->len;
    decl_fields_t fields = {arena, ARENA_ARRAY(arena, cel_field_t, 2 * len + LENGTH_OF(common))};
    for (size_t i = 0; i < LENGTH_OF(common); i++) add_field(&fields, s, common[i]);
    for (size_t i = 0; i < len; i++) {
        const char *name = s->open ? s->open->properties[i].name : api_fields(s->type)[i].json;
        if (!str_list_has(common, LENGTH_OF(common), name)) add_field(&fields, s, name);
    }
    cel_fields_sort(fields.at, fields.len);
    const cel_decl_t decl = {CEL_DECL_OBJECT, .fields = fields.at, .fields_len = fields.len};
    return arena_dup(arena, &decl, sizeof decl);
}

static const cel_decl_t *container_decl(arena_t *arena, const schema_t *s) {
    bool is_list = s->form == SCHEMA_LIST;
    schema_t item = is_list ? schema_item(s) : schema_field(s, "", 0);
    const cel_decl_t decl = {is_list ? CEL_DECL_LIST : CEL_DECL_MAP,
                             is_list ? NULL : cel_decl(CEL_DECL_STRING), decl_of(arena, &item)};
    return arena_dup(arena, &decl, sizeof decl);
}

static const cel_decl_t *decl_of(arena_t *arena, const schema_t *s) {
    switch (s->form) {
    case SCHEMA_STRUCT: return struct_decl(arena, s);
    case SCHEMA_MAP:
    case SCHEMA_LIST: return container_decl(arena, s);
    case SCHEMA_BOOL: return cel_decl(CEL_DECL_BOOL);
    case SCHEMA_STRING: {
        bool has_format = s->open ? !is_empty(s->open->format) : s->type != NULL;
        return cel_decl(has_format ? CEL_DECL_DYN : CEL_DECL_STRING);
    }
    case SCHEMA_NUMBER: {
        bool is_whole =
            s->open ? streq(s->open->type, "integer") : s->field->type != PROTOBUF_C_TYPE_DOUBLE;
        return cel_decl(is_whole ? CEL_DECL_INT : CEL_DECL_DOUBLE);
    }
    default: return cel_decl(CEL_DECL_DYN);
    }
}

const cel_decl_t *schema_decl_of_kind(arena_t *arena, const kind_t *k) {
    schema_t root = schema_of_kind(k);
    return decl_of(arena, &root);
}
