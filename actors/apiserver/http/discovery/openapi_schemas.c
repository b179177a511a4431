// openapi_schemas - the schemas of an OpenAPI document, from the messages of the kinds.
#include "actors/apiserver/http/discovery/openapi_custom.h"
#include "actors/apiserver/http/discovery/openapi_parts.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/print/explain_text.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"

typedef const ProtobufCFieldDescriptor proto_field_t;

enum { NAME_MAX_BYTES = 256 }; // of a compiled type or field

// ---- names --------------------------------------------------------------------------------------
// "k8s.io.api.core.v1.Pod" is "io.k8s.api.core.v1.Pod" to clients.
// Names of protobuf have no dashes, those of Go's packages have no underscores.
static const char *type_name(const api_type_t *type, char ret_name[static NAME_MAX_BYTES]) {
    const char *name = type->descriptor->name;
    size_t len = strlen(name);
    assert(len < NAME_MAX_BYTES);
    for (size_t i = 0; i <= len; i++) ret_name[i] = (char)(name[i] == '_' ? '-' : name[i]);
    if (has_prefix(name, "k8s.io.")) memcpy(ret_name, "io.k8s.", sizeof "io.k8s." - 1);
    return ret_name;
}

static void add_reference(document_t *d, int index) {
    if (!d->is_known[index]) {
        d->is_known[index] = true;
        d->types[d->len++] = index;
    }
    char name[NAME_MAX_BYTES];
    json_addf(d->out, ",'$ref':'#/%s/%s'", d->is_2 ? "definitions" : "components/schemas",
              type_name(api_type_at(index), name));
}

void openapi_refer(document_t *d, const ProtobufCMessageDescriptor *type) {
    add_reference(d, (int)(api_type_of(type) - api_type_at(0)));
}

static void add_description(const char *text, text_t *out) {
    if (text) json_addf(out, "'description':'%s'", text);
}

// ---- values -------------------------------------------------------------------------------------
static void add_type(const char *type, const char *format, text_t *out) {
    json_addf(out, ",'type':'%s'", type);
    if (format) json_addf(out, ",'format':'%s'", format);
}

static void add_scalar(proto_field_t *f, text_t *out) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT32: add_type("integer", "int32", out); break;
    case PROTOBUF_C_TYPE_INT64: add_type("integer", "int64", out); break;
    case PROTOBUF_C_TYPE_DOUBLE: add_type("number", "double", out); break;
    case PROTOBUF_C_TYPE_BOOL: add_type("boolean", NULL, out); break;
    case PROTOBUF_C_TYPE_BYTES: add_type("string", "byte", out); break;
    default: add_type("string", NULL, out);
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
static void add_special(const document_t *d, special_t special) {
    text_t *out = d->out;
    switch (special) {
    case SPECIAL_TIME:
    case SPECIAL_MICRO_TIME: add_type("string", "date-time", out); break;
    case SPECIAL_QUANTITY:
        json_addf(out,
                  d->is_2 ? ",'type':'string'" : ",'oneOf':[{'type':'string'},{'type':'number'}]");
        break;
    case SPECIAL_INT_OR_STRING:
        json_addf(out,
                  d->is_2
                      ? ",'type':'string','format':'int-or-string'"
                      : ",'format':'int-or-string','oneOf':[{'type':'integer'},{'type':'string'}]");
        break;
    case SPECIAL_STRINGS: json_addf(out, ",'type':'array','items':{'type':'string'}"); break;
    case SPECIAL_DURATION: add_type("string", NULL, out); break;
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS: break;
    default: add_type("object", NULL, out);
    }
}

// Version 3 allows nothing beside a reference. Lists of strings have no schema of their own.
static void add_type_of(document_t *d, const api_field_t *row) {
    if (api_type_at(row->type)->special == SPECIAL_STRINGS) {
        add_special(d, SPECIAL_STRINGS);
        return;
    }
    if (!d->is_2) json_addf(d->out, ",'allOf':[{");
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
        add_scalar(f, d->out);
    else
        add_type_of(d, row);
    if (!d->is_2 && has_zero(row, f)) json_addf(d->out, ",'default':%s", zero_of(f));
    text_addc(d->out, '}');
}

// ---- fields -------------------------------------------------------------------------------------
// `"", A, B` → ["","A","B"]
static void add_words(const char *words, text_t *out) {
    text_addc(out, '[');
    for (const char *at = words; *at;) {
        size_t len = strcspn(at, ",");
        json_addf(out, ",'%.*s'", has_prefix(at, "\"\"") ? 0 : (int)len, at);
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
        json_addf(out, ",'default':%s", named);
    else if (is_value && (is_struct || row->flags & API_EMITTED))
        json_addf(out, ",'default':%s", zero_of(f));
}

// How strategic merge patches change it.
static void add_merge_rule(const api_field_t *row, text_t *out) {
    static const struct {
        int flag;
        const char *word;
    } strategies[] = {{API_MERGE, "merge"},
                      {API_RETAIN_KEYS, "retainKeys"},
                      {API_REPLACE, "replace"}};
    text_t words = TEXT_HEAP;
    for (size_t i = 0; i < LENGTH_OF(strategies); i++)
        if (row->flags & strategies[i].flag)
            text_addf(&words, "%s%s", words.len ? "," : "", strategies[i].word);
    if (words.len) json_addf(out, ",'x-kubernetes-patch-strategy':'%s'", text_str(&words));
    text_done(&words);
    const char *key = api_merge_key(row);
    if (key) json_addf(out, ",'x-kubernetes-patch-merge-key':'%s'", key);
}

// How server-side apply merges it.
static void add_apply_rule(const api_field_t *row, proto_field_t *f, text_t *out) {
    bool is_atomic = row->flags & API_ATOMIC || f->label != PROTOBUF_C_LABEL_REPEATED;
    const char *const *keys = is_atomic ? NULL : row->merge_keys;
    if (row->flags & API_MAP_TOLD)
        json_addf(out, ",'x-kubernetes-map-type':'%s'",
                  row->flags & API_ATOMIC ? "atomic" : "granular");
    if (!(row->flags & API_LIST_TOLD)) return;
    const char *type = is_atomic ? "atomic" : keys ? "map" : "set";
    json_addf(out, ",'x-kubernetes-list-type':'%s'", type);
    if (!keys) return;
    json_addf(out, ",'x-kubernetes-list-map-keys':[");
    for (; *keys; keys++) json_addf(out, ",'%s'", *keys);
    text_addc(out, ']');
}

static void add_property(document_t *d, const api_type_t *type, const api_field_t *row) {
    proto_field_t *f;
    msg_holder(NULL, type->descriptor, row, &f);
    json_addf(d->out, ",'%.*s':{", (int)row->json_len, row->json);
    add_description(explain_field_text(type, row), d->out);
    if (row->flags & API_MAP) {
        json_addf(d->out, ",'type':'object','additionalProperties':");
        add_element(d, row, &((const ProtobufCMessageDescriptor *)f->descriptor)->fields[1]);
    } else if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        json_addf(d->out, ",'type':'array','items':");
        add_element(d, row, f);
    } else if (row->type < 0) {
        add_scalar(f, d->out);
    } else {
        add_type_of(d, row);
    }
    const char *values = !d->is_2 && row->flags & API_ENUM_TOLD ? api_field_enum(row) : NULL;
    if (values) json_addf(d->out, ",'enum':");
    if (values) add_words(values, d->out);
    if (!d->is_2) add_default(row, f, d->out);
    add_merge_rule(row, d->out);
    add_apply_rule(row, f, d->out);
    text_addc(d->out, '}');
}

static void add_required(const api_type_t *type, text_t *out) {
    const api_field_t *rows = api_fields(type);
    size_t count = 0;
    for (size_t i = 0; i < type->len; i++) {
        if (!(rows[i].flags & API_REQUIRED)) continue;
        if (!count++) json_addf(out, ",'required':[");
        json_addf(out, ",'%.*s'", (int)rows[i].json_len, rows[i].json);
    }
    if (count) text_addc(out, ']');
}

static void add_kind(const kind_t *k, const char *name, text_t *out) {
    json_addf(out, ",{'group':'%s','kind':'%s','version':'%s'}", k->group, name, k->version);
}

// Of kinds that are sent to a subresource only, such as Scale.
static const kind_t *find_body(const kind_t *k, const api_type_t *type) {
    for (const subresource_t *sub = k->subresources; sub && sub->name; sub++)
        if (sub->body && sub->body->type == type->descriptor) return sub->body;
    return NULL;
}

// The kinds of one group and version need not be neighbours in a scheme.
static bool is_first_of_version(const scheme_t *s, size_t index) {
    const kind_t *k = scheme_at(s, index);
    while (index--) {
        const kind_t *before = scheme_at(s, index);
        if (streq(before->group, k->group) && streq(before->version, k->version)) return false;
    }
    return true;
}

// Messages of the API itself are kinds of the core group; two of them are kinds of all groups.
static void add_meta_kinds(const document_t *d, const api_type_t *type) {
    const char *name = type->descriptor->short_name;
    bool is_event = type->descriptor == &meta__watch_event__descriptor,
         is_of_all = is_event || type->descriptor == &meta__delete_options__descriptor;
    if (!has_prefix(type->descriptor->name, "k8s.io.apimachinery.pkg.apis.meta.")) return;
    const kind_t *k;
    for (size_t i = 0; is_of_all && (k = scheme_at(d->scheme, i)); i++)
        if (is_first_of_version(d->scheme, i)) add_kind(k, name, d->out);
    if (type->type_meta && !is_of_all) add_kind(&pod_kind, name, d->out);
}

static void add_kinds_of(const document_t *d, const api_type_t *type) {
    text_t *out = d->out;
    size_t before = out->len;
    json_addf(out, ",'x-kubernetes-group-version-kind':[");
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
            json_addf(out,
                      ",'x-kubernetes-unions':[{'discriminator':'%s','fields-to-"
                      "discriminateBy':{%s}}]",
                      unions[i].discriminator, unions[i].fields);
}

static void add_schema(document_t *d, const api_type_t *type) {
    char name[NAME_MAX_BYTES];
    json_addf(d->out, ",'%s':{", type_name(type, name));
    add_description(explain_type_text(type), d->out);
    if (type->special) {
        bool is_any = type->descriptor == &apiextensions__json__descriptor;
        if (!is_any) add_special(d, type->special);
        text_addc(d->out, '}');
        return;
    }
    // Go's clients read an empty "properties", and do not write it again.
    bool has_properties = type->type_meta || type->len;
    json_addf(d->out, has_properties ? ",'type':'object','properties':{" : ",'type':'object'");
    if (type->type_meta)
        json_addf(d->out, "'apiVersion':" OPENAPI_API_VERSION ",'kind':" OPENAPI_KIND);
    for (size_t i = 0; i < type->len; i++) add_property(d, type, &api_fields(type)[i]);
    if (has_properties) text_addc(d->out, '}');
    add_required(type, d->out);
    add_kinds_of(d, type);
    add_union(type, d->out);
    if (type->atomic) json_addf(d->out, ",'x-kubernetes-map-type':'atomic'");
    text_addc(d->out, '}');
}

static void add_external_schemas(const document_t *d) {
    for (size_t i = 0; d->all && i < d->all->len; i++) {
        const registered_version_t *r = d->all->at[i].external;
        if (r && r->schemas) text_addf(d->out, ",%s", r->schemas);
    }
}

static void add_version_schema(const document_t *d) {
    static const struct {
        const char *name, *text;
        bool is_required;
    } fields[] = {
        {"major", "The major version of the Kubernetes API that is served.", true},
        {"minor", "The minor version of the Kubernetes API that is served.", true},
        {"gitVersion", "The full version of the server.", true},
        {"gitCommit", "The commit from which the server was built.", true},
        {"gitTreeState", "Whether the source had uncommitted changes.", true},
        {"buildDate", "The time of the build, if it is known.", true},
        {"goVersion", "The version of Go, which Troupe does not use.", true},
        {"compiler", "The compiler that built the server.", true},
        {"platform", "The operating system and the architecture, such as linux/amd64.", true},
        {"emulationMajor", "The major version of the release whose behavior is emulated."},
        {"emulationMinor", "The minor version of the release whose behavior is emulated."},
        {"minCompatibilityMajor", "The major version of the oldest compatible release."},
        {"minCompatibilityMinor", "The minor version of the oldest compatible release."},
    };
    json_addf(d->out, ",'" OPENAPI_VERSION_NAME "':{'description':'Version of the API "
                      "server.','type':'object','properties':{");
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        json_addf(d->out, ",'%s':{'description':'%s','type':'string'", fields[i].name,
                  fields[i].text);
        json_addf(d->out, fields[i].is_required && !d->is_2 ? ",'default':''}" : "}");
    }
    json_addf(d->out, "},'required':[");
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (fields[i].is_required) json_addf(d->out, ",'%s'", fields[i].name);
    text_add(d->out, "]}");
}

void openapi_add_schemas(document_t *d) {
    if (d->has_version) add_version_schema(d);
    for (; d->described < d->len; d->described++)
        add_schema(d, api_type_at(d->types[d->described]));
    add_external_schemas(d);
}
