// openapi_schemas - the schemas of an OpenAPI document, from the messages of the kinds.
#include "actors/gateway/discovery/openapi_custom.h"
#include "actors/gateway/discovery/openapi_parts.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/print/explain_text.h"
#include "runtime/api/tree/node.h"

typedef const ProtobufCFieldDescriptor proto_field_t;

// ---- names --------------------------------------------------------------------------------------
// "k8s.io.api.core.v1.Pod" is "io.k8s.api.core.v1.Pod" to clients.
// Names of protobuf have no dashes, those of Go's packages have no underscores.
static void add_type_name(const api_type_t *type, text_t *out) {
    const char *name = type->descriptor->name;
    bool is_kubernetes = has_prefix(name, "k8s.io.");
    if (is_kubernetes) text_add(out, "io.k8s.");
    for (name += is_kubernetes ? strlen("k8s.io.") : 0; *name; name++)
        text_addc(out, *name == '_' ? '-' : *name);
}

static void add_reference(document_t *d, int index) {
    if (!d->is_known[index]) {
        d->is_known[index] = true;
        d->types[d->len++] = index;
    }
    text_addf(d->out, "\"$ref\":\"#/%s/", d->is_2 ? "definitions" : "components/schemas");
    add_type_name(api_type_at(index), d->out);
    text_addc(d->out, '"');
}

void openapi_refer(document_t *d, const ProtobufCMessageDescriptor *type) {
    int i = 0;
    while (api_type_at(i)->descriptor != type) i++;
    add_reference(d, i);
}

// A text may belong to one kind only: each kind of the document is asked.
static void add_description(const document_t *d, const char *owner, const char *field) {
    char name[256];
    snprintf(name, sizeof name, "%s%s%s", owner, field ? "." : "", or_empty(field));
    const char *text = NULL;
    const kind_t *k;
    for (size_t i = 0; !text && (k = scheme_at(d->scheme, i)); i++)
        if (openapi_has(d, k)) text = explain_text(k, name);
    text_add(d->out, "\"description\":");
    json_write_string(d->out, or_empty(text), strlen(or_empty(text)));
}

// ---- values -------------------------------------------------------------------------------------
static const char *scalar_schema(proto_field_t *f) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT32: return "\"type\":\"integer\",\"format\":\"int32\"";
    case PROTOBUF_C_TYPE_INT64: return "\"type\":\"integer\",\"format\":\"int64\"";
    case PROTOBUF_C_TYPE_DOUBLE: return "\"type\":\"number\",\"format\":\"double\"";
    case PROTOBUF_C_TYPE_BOOL: return "\"type\":\"boolean\"";
    case PROTOBUF_C_TYPE_BYTES: return "\"type\":\"string\",\"format\":\"byte\"";
    default: return "\"type\":\"string\"";
    }
}

static const char *zero_of(proto_field_t *f) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_MESSAGE: return "{}";
    case PROTOBUF_C_TYPE_STRING: return "\"\"";
    case PROTOBUF_C_TYPE_BOOL: return "false";
    default: return "0";
    }
}

// Version 2 cannot say that a value has one of several types.
static const char *special_schema(const document_t *d, special_t special) {
    if (d->is_2 && special == SPECIAL_QUANTITY) return "\"type\":\"string\"";
    if (d->is_2 && special == SPECIAL_INT_OR_STRING)
        return "\"type\":\"string\",\"format\":\"int-or-string\"";
    switch (special) {
    case SPECIAL_TIME:
    case SPECIAL_MICRO_TIME: return "\"type\":\"string\",\"format\":\"date-time\"";
    case SPECIAL_QUANTITY: return "\"oneOf\":[{\"type\":\"string\"},{\"type\":\"number\"}]";
    case SPECIAL_INT_OR_STRING:
        return "\"format\":\"int-or-string\",\"oneOf\":[{\"type\":\"integer\"},{\"type\":"
               "\"string\"}]";
    case SPECIAL_STRINGS: return "\"type\":\"array\",\"items\":{\"type\":\"string\"}";
    case SPECIAL_DURATION: return "\"type\":\"string\"";
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS: return "";
    default: return "\"type\":\"object\"";
    }
}

// Version 3 allows nothing beside a reference. Lists of strings have no schema of their own.
static void add_type_of(document_t *d, const api_field_t *row) {
    if (api_type_at(row->type)->special == SPECIAL_STRINGS) {
        text_add(d->out, special_schema(d, SPECIAL_STRINGS));
        return;
    }
    if (!d->is_2) text_add(d->out, "\"allOf\":[{");
    add_reference(d, row->type);
    if (!d->is_2) text_add(d->out, "}]");
}

// Go has no pointers in lists and maps: what is left out there is the zero value.
static bool has_zero(const api_field_t *row, proto_field_t *f) {
    return f->type != PROTOBUF_C_TYPE_BYTES &&
           (row->type < 0 || api_type_at(row->type)->special == SPECIAL_NONE);
}

static void add_element(document_t *d, const api_field_t *row, proto_field_t *f) {
    text_addc(d->out, '{');
    if (row->type < 0)
        text_add(d->out, scalar_schema(f));
    else
        add_type_of(d, row);
    if (!d->is_2 && has_zero(row, f)) text_addf(d->out, ",\"default\":%s", zero_of(f));
    text_addc(d->out, '}');
}

// ---- fields -------------------------------------------------------------------------------------
// `"", A, B` → ["","A","B"]
static void add_words(const char *words, text_t *out) {
    text_addc(out, '[');
    for (const char *at = words; *at;) {
        size_t len = strcspn(at, ",");
        openapi_separate(out);
        json_write_string(out, at, has_prefix(at, "\"\"") ? 0 : len);
        at += len;
        at += strspn(at, ", ");
    }
    text_addc(out, ']');
}

static void add_default(const api_field_t *row, proto_field_t *f, text_t *out) {
    const char *named = api_field_default(row);
    bool is_struct = f->type == PROTOBUF_C_TYPE_MESSAGE;
    bool is_value = !(row->flags & (API_POINTER | API_MAP)) &&
                    f->label != PROTOBUF_C_LABEL_REPEATED && has_zero(row, f);
    if (named)
        text_addf(out, ",\"default\":%s", named);
    else if (is_value && (is_struct || row->flags & API_EMITTED))
        text_addf(out, ",\"default\":%s", zero_of(f));
}

// How strategic merge patches change it.
static void add_merge_rule(const api_field_t *row, text_t *out) {
    static const struct {
        int flag;
        const char *word;
    } strategies[] = {{API_MERGE, "merge"},
                      {API_RETAIN_KEYS, "retainKeys"},
                      {API_REPLACE, "replace"}};
    const char *separator = ",\"x-kubernetes-patch-strategy\":\"";
    for (size_t i = 0; i < LENGTH_OF(strategies); i++) {
        if (!(row->flags & strategies[i].flag)) continue;
        text_addf(out, "%s%s", separator, strategies[i].word);
        separator = ",";
    }
    if (streq(separator, ",")) text_addc(out, '"');
    const char *key = api_merge_key(row);
    if (key) text_addf(out, ",\"x-kubernetes-patch-merge-key\":\"%s\"", key);
}

// How server-side apply merges it.
static void add_apply_rule(const api_field_t *row, proto_field_t *f, text_t *out) {
    bool is_atomic = row->flags & API_ATOMIC || f->label != PROTOBUF_C_LABEL_REPEATED;
    const char *const *keys = is_atomic ? NULL : row->merge_keys;
    if (row->flags & API_MAP_TOLD)
        text_addf(out, ",\"x-kubernetes-map-type\":\"%s\"",
                  row->flags & API_ATOMIC ? "atomic" : "granular");
    if (!(row->flags & API_LIST_TOLD)) return;
    const char *type = is_atomic ? "atomic" : keys ? "map" : "set";
    text_addf(out, ",\"x-kubernetes-list-type\":\"%s\"", type);
    if (!keys) return;
    text_add(out, ",\"x-kubernetes-list-map-keys\":[");
    for (; *keys; keys++) {
        openapi_separate(out);
        text_addf(out, "\"%s\"", *keys);
    }
    text_addc(out, ']');
}

static void add_property(document_t *d, const api_type_t *type, const api_field_t *row) {
    proto_field_t *f;
    msg_holder(NULL, type->descriptor, row, &f);
    json_write_string(d->out, row->json, row->json_len);
    text_add(d->out, ":{");
    add_description(d, type->descriptor->short_name, row->json);
    text_addc(d->out, ',');
    if (row->flags & API_MAP) {
        text_add(d->out, "\"type\":\"object\",\"additionalProperties\":");
        add_element(d, row, &((const ProtobufCMessageDescriptor *)f->descriptor)->fields[1]);
    } else if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        text_add(d->out, "\"type\":\"array\",\"items\":");
        add_element(d, row, f);
    } else if (row->type < 0) {
        text_add(d->out, scalar_schema(f));
    } else {
        add_type_of(d, row);
    }
    const char *values = !d->is_2 && row->flags & API_ENUM_TOLD ? api_field_enum(row) : NULL;
    if (values) text_add(d->out, ",\"enum\":");
    if (values) add_words(values, d->out);
    if (!d->is_2) add_default(row, f, d->out);
    add_merge_rule(row, d->out);
    add_apply_rule(row, f, d->out);
    text_addc(d->out, '}');
}

// ---- schemas ------------------------------------------------------------------------------------
static void add_type_meta(text_t *out) {
    text_add(out, "\"apiVersion\":{" OPENAPI_API_VERSION "},\"kind\":{" OPENAPI_KIND "}");
}

static void add_required(const api_type_t *type, text_t *out) {
    const char *separator = ",\"required\":[";
    const api_field_t *rows = api_fields(type);
    for (size_t i = 0; i < type->len; i++) {
        if (!(rows[i].flags & API_REQUIRED)) continue;
        text_add(out, separator);
        json_write_string(out, rows[i].json, rows[i].json_len);
        separator = ",";
    }
    if (streq(separator, ",")) text_addc(out, ']');
}

static void add_kind(const kind_t *k, const char *name, text_t *out) {
    openapi_separate(out);
    openapi_add_gvk(k->group, k->version, name, out);
}

// Of kinds that are sent to a subresource only, such as Scale.
static const kind_t *find_body(const kind_t *k, const api_type_t *type) {
    for (const subresource_t *sub = k->subresources; sub && sub->name; sub++)
        if (sub->body && sub->body->type == type->descriptor) return sub->body;
    return NULL;
}

// Messages of the API itself are kinds of the core group; two of them are kinds of all groups.
static void add_meta_kinds(const document_t *d, const api_type_t *type) {
    const char *name = type->descriptor->short_name;
    bool is_event = type->descriptor == &meta__watch_event__descriptor,
         is_of_all = is_event || type->descriptor == &meta__delete_options__descriptor;
    if (!has_prefix(type->descriptor->name, "k8s.io.apimachinery.pkg.apis.meta.")) return;
    const kind_t *before = NULL, *k;
    for (size_t i = 0; is_of_all && (k = scheme_at(d->scheme, i)); before = k, i++)
        if (!before || !streq(before->group, k->group) || !streq(before->version, k->version))
            add_kind(k, name, d->out);
    if (type->type_meta && !is_of_all) add_kind(&pod_kind, name, d->out);
}

static void add_kinds_of(const document_t *d, const api_type_t *type) {
    text_t *out = d->out;
    size_t before = out->len;
    text_add(out, ",\"x-kubernetes-group-version-kind\":[");
    size_t empty = out->len;
    const kind_t *k, *body = NULL;
    for (size_t i = 0; (k = scheme_at(d->scheme, i)); i++) {
        bool is_list = k->list_type == type->descriptor;
        if (k->type == type->descriptor || is_list)
            add_kind(k, is_list ? type->descriptor->short_name : k->name, out);
        if (!body) body = find_body(k, type);
    }
    if (body && out->len == empty) add_kind(body, body->name, out);
    add_meta_kinds(d, type);
    if (out->len > empty) {
        text_addc(out, ']');
        return;
    }
    out->len = before;
    out->at[before] = 0;
}

// Structs of which one field says which other one is set.
static void add_union(const api_type_t *type, text_t *out) {
    static const struct {
        const char *type, *discriminator, *fields;
    } unions[] = {
        {"AppArmorProfile", "type", "\"localhostProfile\":\"LocalhostProfile\""},
        {"SeccompProfile", "type", "\"localhostProfile\":\"LocalhostProfile\""},
        {"LimitResponse", "type", "\"queuing\":\"Queuing\""},
        {"PriorityLevelConfigurationSpec", "type", "\"exempt\":\"Exempt\",\"limited\":\"Limited\""},
        {"Subject", "kind",
         "\"group\":\"Group\",\"serviceAccount\":\"ServiceAccount\",\"user\":\"User\""},
    };
    for (size_t i = 0; i < LENGTH_OF(unions); i++)
        if (streq(type->descriptor->short_name, unions[i].type) &&
            type->descriptor != &rbac__subject__descriptor)
            text_addf(out,
                      ",\"x-kubernetes-unions\":[{\"discriminator\":\"%s\",\"fields-to-"
                      "discriminateBy\":{%s}}]",
                      unions[i].discriminator, unions[i].fields);
}

static void add_schema(document_t *d, const api_type_t *type) {
    openapi_separate(d->out);
    text_addc(d->out, '"');
    add_type_name(type, d->out);
    text_add(d->out, "\":{");
    add_description(d, type->descriptor->short_name, NULL);
    if (type->special) {
        bool is_any = type->descriptor == &apiextensions__json__descriptor;
        const char *schema = is_any ? "" : special_schema(d, type->special);
        text_addf(d->out, "%s%s}", *schema ? "," : "", schema);
        return;
    }
    text_add(d->out, ",\"type\":\"object\",\"properties\":{");
    if (type->type_meta) add_type_meta(d->out);
    for (size_t i = 0; i < type->len; i++) {
        openapi_separate(d->out);
        add_property(d, type, &api_fields(type)[i]);
    }
    text_addc(d->out, '}');
    add_required(type, d->out);
    add_kinds_of(d, type);
    add_union(type, d->out);
    if (type->atomic) text_add(d->out, ",\"x-kubernetes-map-type\":\"atomic\"");
    text_addc(d->out, '}');
}

static const char *reference_to(document_t *d, const ProtobufCMessageDescriptor *type) {
    text_t ref = {.arena = &d->arena}, *out = d->out;
    d->out = &ref;
    openapi_refer(d, type);
    d->out = out;
    return text_str(&ref);
}

// Custom kinds describe their own fields; their metadata is that of all kinds.
static void add_custom_schemas(document_t *d) {
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(d->scheme, i)); i++) {
        if (!openapi_has(d, k) || !kind_is_custom(k)) continue;
        openapi_separate(d->out);
        openapi_custom_schemas(k, d->is_2, reference_to(d, &meta__object_meta__descriptor),
                               reference_to(d, &meta__list_meta__descriptor), d->out);
    }
}

static void add_external_schemas(const document_t *d) {
    for (size_t i = 0; d->all && i < d->all->len; i++) {
        const registered_version_t *r = d->all->at[i].external;
        if (r && r->schemas) text_addf(d->out, ",%s", r->schemas);
    }
}

static void add_version_schema(const document_t *d) {
    static const char *const required[] = {"major",     "minor",        "gitVersion",
                                           "gitCommit", "gitTreeState", "buildDate",
                                           "goVersion", "compiler",     "platform"},
                             *const others[] = {"emulationMajor", "emulationMinor",
                                                "minCompatibilityMajor", "minCompatibilityMinor"};
    text_t names = {.arena = (arena_t *)&d->arena};
    openapi_separate(d->out);
    text_add(d->out, "\"" OPENAPI_VERSION_NAME "\":{\"description\":\"Version of the API "
                     "server.\",\"type\":\"object\",\"properties\":{");
    for (size_t i = 0; i < LENGTH_OF(required); i++) {
        openapi_separate(d->out);
        text_addf(d->out, "\"%s\":{\"type\":\"string\"%s}", required[i],
                  d->is_2 ? "" : ",\"default\":\"\"");
        text_addf(&names, "%s\"%s\"", i ? "," : "", required[i]);
    }
    for (size_t i = 0; i < LENGTH_OF(others); i++)
        text_addf(d->out, ",\"%s\":{\"type\":\"string\"}", others[i]);
    text_addf(d->out, "},\"required\":[%s]}", text_str(&names));
}

void openapi_add_schemas(document_t *d) {
    if (d->has_version) add_version_schema(d);
    add_custom_schemas(d);
    for (; d->described < d->len; d->described++)
        add_schema(d, api_type_at(d->types[d->described]));
    add_external_schemas(d);
}
