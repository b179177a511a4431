#include "runtime/api/schema/schema.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/schema/openapi_schema.h"

// ---- compiled kinds: descriptors and the side table ---------------------------------------------
static schema_form_t form_of_scalar(const ProtobufCFieldDescriptor *f) {
    assert(f); // only the root has none, and it is a message
    switch (f->type) {
    case PROTOBUF_C_TYPE_BOOL: return SCHEMA_BOOL;
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_DOUBLE: return SCHEMA_NUMBER;
    default: return SCHEMA_STRING;
    }
}

// Of one value, outside of lists and maps.
static schema_t one_value(const api_type_t *type, const ProtobufCFieldDescriptor *f) {
    schema_t s = {.type = type, .field = f};
    if (!type) {
        s.form = form_of_scalar(f);
        return s;
    }
    switch (type->special) {
    case SPECIAL_NONE: s.form = SCHEMA_STRUCT; break;
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS:
    case SPECIAL_RAW:
        s.form = SCHEMA_ANY;
        s.is_atomic = true;
        break;
    case SPECIAL_STRINGS:
        s.form = SCHEMA_LIST;
        s.is_atomic = true;
        break;
    case SPECIAL_TIME:
    case SPECIAL_MICRO_TIME:
    case SPECIAL_DURATION: s.form = SCHEMA_STRING; break;
    case SPECIAL_QUANTITY:
    case SPECIAL_INT_OR_STRING: s.form = SCHEMA_SCALAR; break;
    }
    return s;
}

schema_t schema_of_type(const api_type_t *type) { return one_value(type, NULL); }

bool schema_drops_field(const api_type_t *type, const char *name, size_t len) {
    static const char *const fields[][2] = {
        {"CSIDriverSpec", "preventPodSchedulingIfMissing"},
        {"Device", "nodeAllocatableResourceMappings"},
        {"DeviceAttribute", "bools"},
        {"DeviceAttribute", "ints"},
        {"DeviceAttribute", "strings"},
        {"DeviceAttribute", "versions"},
        {"PodSpec", "schedulingGroup"},
        {"PodStatus", "nodeAllocatableResourceClaimStatuses"},
        {"VolumeMountStatus", "volumeStatus"},
        {"VolumeProjection", "podCertificate"},
    };
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (strlen(fields[i][1]) == len && memcmp(fields[i][1], name, len) == 0 &&
            streq(type->descriptor->short_name, fields[i][0]))
            return true;
    return false;
}

static schema_t field_of_type(const schema_t *s, const char *name, size_t len) {
    const api_field_t *row = api_field_find(s->type, name, len, SIZE_MAX);
    bool is_type_meta = s->type->type_meta && ((len == 4 && memcmp(name, "kind", 4) == 0) ||
                                               (len == 10 && memcmp(name, "apiVersion", 10) == 0));
    if (!row && schema_drops_field(s->type, name, len))
        return (schema_t){.form = SCHEMA_ANY, .is_atomic = true};
    if (!row) return (schema_t){.form = is_type_meta ? SCHEMA_STRING : SCHEMA_UNKNOWN};
    const ProtobufCFieldDescriptor *f;
    msg_holder(NULL, s->type->descriptor, row, &f);
    const api_type_t *type = api_type_at(row->type);
    bool is_map = row->flags & API_MAP;
    schema_t field = is_map || f->label == PROTOBUF_C_LABEL_REPEATED
                         ? (schema_t){.form = is_map ? SCHEMA_MAP : SCHEMA_LIST, .type = type}
                         : one_value(type, f);
    field.field = f;
    field.row = row;
    field.is_atomic |= (row->flags & API_ATOMIC) != 0;
    return field;
}

static schema_t element_of(const schema_t *s) {
    const ProtobufCFieldDescriptor *f = s->field;
    if (s->form == SCHEMA_MAP) f = &((const ProtobufCMessageDescriptor *)f->descriptor)->fields[1];
    schema_t element = one_value(s->type, f);
    element.is_element = true;
    element.is_atomic |= s->type && s->type->atomic;
    // Items of a list such as volumes keep only the wanted keys, each by itself.
    if (schema_retains(s)) element.row = s->row;
    return element;
}

// ---- both ---------------------------------------------------------------------------------------
schema_t schema_of_kind(const kind_t *k) {
    if (!kind_is_custom(k)) return schema_of_type(api_type_of(k->type));
    const openapi_t *schema = custom_schema(k);
    return (
        schema_t){.form = SCHEMA_STRUCT, .is_root = true, .open = schema ? schema : &openapi_any};
}

schema_t schema_field(const schema_t *s, const char *name, size_t len) {
    if (s->open) return openapi_field(s, name, len);
    if (s->form == SCHEMA_MAP) return element_of(s);
    if (s->form == SCHEMA_STRUCT) return field_of_type(s, name, len);
    return (schema_t){.form = s->form == SCHEMA_ANY ? SCHEMA_ANY : SCHEMA_UNKNOWN,
                      .is_atomic = s->is_atomic};
}

schema_t schema_item(const schema_t *list) {
    if (list->open) return openapi_item(list);
    if (list->form == SCHEMA_LIST && list->type && list->type->special == SPECIAL_STRINGS)
        return (schema_t){.form = SCHEMA_STRING, .is_element = true};
    if (list->form == SCHEMA_LIST && list->field) return element_of(list);
    return (schema_t){.form = SCHEMA_ANY, .is_element = true, .is_atomic = true};
}

bool schema_merges(const schema_t *s) {
    return s->form == SCHEMA_LIST && s->row && (s->row->flags & API_MERGE);
}

const char *schema_merge_key(const schema_t *s) { return s->row ? api_merge_key(s->row) : NULL; }

bool schema_retains(const schema_t *s) { return s->row && (s->row->flags & API_RETAIN_KEYS); }
bool schema_replaces(const schema_t *s) { return s->row && (s->row->flags & API_REPLACE); }

const char *const *schema_list_keys(const schema_t *list) {
    if (list->open) return openapi_list_keys(list->open);
    return list->row ? list->row->merge_keys : NULL;
}

// Go's schemas have a default for each string and number that is always written, and for these two.
const char *schema_key_default(const schema_t *list, const char *key) {
    if (list->open) return openapi_key_default(list->open, key);
    const api_field_t *row = api_field_find(list->type, key, strlen(key), SIZE_MAX);
    if (!row) return NULL;
    if (streq(key, "protocol")) return "\"TCP\"";
    const ProtobufCFieldDescriptor *f;
    msg_holder(NULL, list->type->descriptor, row, &f);
    bool is_reference = streq(list->type->descriptor->short_name, "LocalObjectReference");
    if (!(row->flags & API_EMITTED) && !is_reference) return NULL;
    return form_of_scalar(f) == SCHEMA_NUMBER ? "0" : "\"\"";
}
