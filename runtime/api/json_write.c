// Messages -> JSON as a Kubernetes 1.33 server writes it: fields in Go's order, empty ones where
// Go has no omitempty, special types in their own form.
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/intstr.pb-c.h"
#include "k8s/resource.pb-c.h"
#include "k8s/runtime.pb-c.h"
#include "runtime/api/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/msg_walk.h"
#include "runtime/api/node.h"
#include "runtime/api/special.h"
#include <math.h>

typedef const ProtobufCFieldDescriptor field_t;

static void write_message(text_t *out, const api_type_t *type, const ProtobufCMessage *msg);
static bool write_fields(text_t *out, const api_type_t *type, const ProtobufCMessage *msg,
                         bool first);
static void write_list(text_t *out, field_t *f, const api_type_t *type, const char *list,
                       size_t len);

// ---- numbers ------------------------------------------------------------------------------------
static void write_int(text_t *out, int64_t v) {
    char digits[24];
    size_t at = sizeof digits;
    uint64_t rest = v < 0 ? -(uint64_t)v : (uint64_t)v;
    do digits[--at] = (char)('0' + rest % 10);
    while (rest /= 10);
    if (v < 0) digits[--at] = '-';
    text_addn(out, digits + at, sizeof digits - at);
}

// The shortest text that reads back the same, exponents as Go's JSON has them.
static void write_double(text_t *out, double v) {
    char digits[40];
    if (!isfinite(v)) v = 0; // JSON has no form for it; nothing we read can hold it
    for (int precision = 1; precision <= 17; precision++) {
        snprintf(digits, sizeof digits, "%.*g", precision, v);
        if (strtod(digits, NULL) == v) break;
    }
    if (strchr(digits, 'e') && fabs(v) < 1e21 && fabs(v) >= 1e-6)
        snprintf(digits, sizeof digits, fabs(v) < 1 ? "%.10f" : "%.0f", v);
    char *zero = strstr(digits, "e-0"); // Go writes 1e-7
    if (zero) memmove(zero + 2, zero + 3, strlen(zero + 3) + 1);
    text_add(out, digits);
}

// ---- special types ------------------------------------------------------------------------------
static void write_time(text_t *out, bool is_set, int64_t seconds, int32_t nanos, int digits) {
    char text[SPECIAL_TEXT_MAX + 2];
    if (!is_set) {
        text_addn(out, "null", 4);
        return;
    }
    text[0] = '"';
    size_t len = special_time_print(seconds, nanos, digits, text + 1);
    text[len + 1] = '"';
    text_addn(out, text, len + 2);
}

static void write_base64(text_t *out, const ProtobufCBinaryData *b) {
    enum { STEP = 3 * 64 };
    char letters[STEP / 3 * 4];
    text_addc(out, '"');
    for (size_t i = 0; i < b->len; i += STEP) {
        size_t len = b->len - i < STEP ? b->len - i : STEP;
        special_base64_print(b->data + i, len, letters);
        text_addn(out, letters, special_base64_size(len));
    }
    text_addc(out, '"');
}

static void write_strings(text_t *out, const ProtobufCMessage *msg) {
    field_t *f = &msg->descriptor->fields[0];
    char *const *list = FIELD_IN(msg, f->offset, char **);
    size_t len = FIELD_IN(msg, f->quantifier_offset, size_t);
    text_addc(out, '[');
    for (size_t i = 0; i < len; i++) {
        if (i) text_addc(out, ',');
        json_write_string(out, list[i], strlen(list[i]));
    }
    text_addc(out, ']');
}

// Behind a key of printable ASCII that json_write_string would write just so. NULL: it is none.
static const uint8_t *skip_plain_key(const uint8_t *at, const uint8_t *end) {
    if (at == end || *at++ != '"') return NULL;
    for (; at < end && *at != '"'; at++) {
        if (*at == '\\' && (++at == end || *at != '"')) return NULL;
        if (*at < ' ' || *at > '~' || *at == '<' || *at == '>' || *at == '&') return NULL;
    }
    return end - at >= 2 && at[1] == ':' ? at + 2 : NULL;
}

// Behind compact maps with nothing but maps in them, as managedFields has. NULL: something else.
static const uint8_t *skip_plain_maps(const uint8_t *at, const uint8_t *end, int depth) {
    if (depth == NODE_DEPTH_MAX || end - at < 2 || *at != '{') return NULL;
    if (at[1] == '}') return at + 2;
    do {
        at = skip_plain_key(at + 1, end);
        if (at) at = skip_plain_maps(at, end, depth + 1);
        if (!at || at == end) return NULL;
    } while (*at == ',');
    return *at == '}' ? at + 1 : NULL;
}

// Raw JSON was checked and made compact when it was read; from protobuf it may be anything.
static void write_raw(text_t *out, const Runtime__RawExtension *raw) {
    if (!raw || raw->raw.len == 0) {
        text_addn(out, "null", 4);
        return;
    }
    const uint8_t *end = raw->raw.data + raw->raw.len;
    if (skip_plain_maps(raw->raw.data, end, 1) == end) {
        text_addn(out, raw->raw.data, raw->raw.len);
        return;
    }
    arena_t arena = {0};
    node_t *tree;
    err_t err =
        node_parse_json(&arena, (char *)raw->raw.data, raw->raw.len, CODEC_NODES_MAX, &tree, NULL);
    if (err)
        text_addn(out, "null", 4);
    else
        node_write_json(tree, out);
    arena_done(&arena);
}

// What stands in the place of a schema: a truth, a list of schemas or one of names.
static void write_schema_or(text_t *out, special_t special, const ProtobufCMessage *msg) {
    const ProtobufCMessageDescriptor *d = msg ? msg->descriptor : NULL;
    field_t *schema = d ? protobuf_c_message_descriptor_get_field_by_name(d, "schema") : NULL;
    const ProtobufCMessage *inside = schema ? FIELD_IN(msg, schema->offset, void *) : NULL;
    if (inside) {
        write_message(out, api_type_of(inside->descriptor), inside);
        return;
    }
    if (special == SPECIAL_SCHEMA_OR_BOOL) {
        bool allows = msg && ((const Apiextensions__JSONSchemaPropsOrBool *)msg)->allows;
        text_add(out, allows ? "true" : "false");
        return;
    }
    field_t *list = d ? &d->fields[1] : NULL;
    size_t len = list ? FIELD_IN(msg, list->quantifier_offset, size_t) : 0;
    const api_type_t *type = list && list->descriptor ? api_type_of(list->descriptor) : NULL;
    if (len)
        write_list(out, list, type, FIELD_IN(msg, list->offset, char *), len);
    else
        text_add(out, "null");
}

// `msg` may be NULL: the zero value.
static void write_special(text_t *out, special_t special, const ProtobufCMessage *msg) {
    switch (special) {
    case SPECIAL_TIME: {
        const Meta__Time *t = (const Meta__Time *)msg;
        write_time(out, t && t->has_seconds, t ? t->seconds : 0, 0, 0);
        break;
    }
    case SPECIAL_MICRO_TIME: {
        const Meta__MicroTime *t = (const Meta__MicroTime *)msg;
        write_time(out, t && t->has_seconds, t ? t->seconds : 0, t ? t->nanos : 0, 6);
        break;
    }
    case SPECIAL_DURATION: {
        char text[SPECIAL_TEXT_MAX];
        size_t len =
            special_duration_print(msg ? ((const Meta__Duration *)msg)->duration : 0, text);
        json_write_string(out, text, len);
        break;
    }
    case SPECIAL_QUANTITY: {
        const char *text = msg ? or_empty(((const Resource__Quantity *)msg)->string) : "";
        if (!*text) text = "0";
        json_write_string(out, text, strlen(text));
        break;
    }
    case SPECIAL_INT_OR_STRING: {
        const Intstr__IntOrString *v = (const Intstr__IntOrString *)msg;
        if (v && v->type == 1)
            json_write_string(out, or_empty(v->strval), strlen(or_empty(v->strval)));
        else
            write_int(out, v ? v->intval : 0);
        break;
    }
    case SPECIAL_RAW: write_raw(out, (const Runtime__RawExtension *)msg); break;
    case SPECIAL_STRINGS:
        if (msg)
            write_strings(out, msg);
        else
            text_addn(out, "null", 4);
        break;
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS: write_schema_or(out, special, msg); break;
    case SPECIAL_NONE: assert(!"not special");
    }
}

// ---- fields -------------------------------------------------------------------------------------
static void write_value(text_t *out, field_t *f, const api_type_t *type, const void *at) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: {
        const char *s = or_empty(*(char *const *)at);
        json_write_string(out, s, strlen(s));
        break;
    }
    case PROTOBUF_C_TYPE_BOOL: {
        bool v = *(const protobuf_c_boolean *)at;
        text_addn(out, v ? "true" : "false", v ? 4 : 5);
        break;
    }
    case PROTOBUF_C_TYPE_INT32: write_int(out, *(const int32_t *)at); break;
    case PROTOBUF_C_TYPE_INT64: write_int(out, *(const int64_t *)at); break;
    case PROTOBUF_C_TYPE_DOUBLE: write_double(out, *(const double *)at); break;
    case PROTOBUF_C_TYPE_BYTES: write_base64(out, at); break;
    case PROTOBUF_C_TYPE_MESSAGE: {
        const ProtobufCMessage *msg = *(ProtobufCMessage *const *)at;
        if (type->special)
            write_special(out, type->special, msg);
        else
            write_message(out, type, msg);
        break;
    }
    default: assert(!"no API message has such a field");
    }
}

static void write_map(text_t *out, const api_type_t *type, ProtobufCMessage *const *entries,
                      size_t len) {
    // Sorted when it came in; a list that was built by hand may not be.
    ProtobufCMessage **sorted = (ProtobufCMessage **)entries, **copy = NULL;
    for (size_t i = 1; i < len && !copy; i++) {
        field_t *key = &entries[0]->descriptor->fields[0];
        if (strcmp(or_empty(FIELD_IN(entries[i - 1], key->offset, char *)),
                   or_empty(FIELD_IN(entries[i], key->offset, char *))) < 0)
            continue;
        sorted = copy = mem_new(len * sizeof *copy);
        memcpy(copy, entries, len * sizeof *copy);
        len = msg_map_sort(copy, len);
    }
    text_addc(out, '{');
    for (size_t i = 0; i < len; i++) {
        field_t *fields = sorted[i]->descriptor->fields;
        const char *key = or_empty(FIELD_IN(sorted[i], fields[0].offset, char *));
        if (i) text_addc(out, ',');
        json_write_string(out, key, strlen(key));
        text_addc(out, ':');
        write_value(out, &fields[1], type, (const char *)sorted[i] + fields[1].offset);
    }
    text_addc(out, '}');
    free(copy);
}

// The claims that a StatefulSet makes are the only objects inside others that name their kind.
static void write_claims(text_t *out, const api_type_t *type, const char *list, size_t len) {
    ProtobufCMessage *const *claims = (ProtobufCMessage *const *)(const void *)list;
    for (size_t i = 0; i < len; i++) {
        text_add(out, i ? "," : "[");
        text_add(out, "{\"kind\":\"PersistentVolumeClaim\",\"apiVersion\":\"v1\"");
        write_fields(out, type, claims[i], false);
        text_addc(out, '}');
    }
    text_addc(out, ']');
}

static void write_list(text_t *out, field_t *f, const api_type_t *type, const char *list,
                       size_t len) {
    size_t step = msg_element_size(f);
    if (f->descriptor == &core__persistent_volume_claim__descriptor &&
        streq(f->name, "volumeClaimTemplates")) {
        write_claims(out, type, list, len);
        return;
    }
    text_addc(out, '[');
    for (size_t i = 0; i < len; i++) {
        if (i) text_addc(out, ',');
        write_value(out, f, type, list + i * step);
    }
    text_addc(out, ']');
}

// What Go writes for a zero value without omitempty.
static void write_empty(text_t *out, const api_field_t *row, field_t *f, const api_type_t *type) {
    if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        text_add(out, row->flags & API_EMPTY_LIST ? "[]" : "null");
        return;
    }
    switch (f->type) {
    case PROTOBUF_C_TYPE_MESSAGE:
        if (type->special)
            write_special(out, type->special, NULL);
        else if (row->flags & API_POINTER)
            text_add(out, "null");
        else
            write_message(out, type, NULL);
        break;
    case PROTOBUF_C_TYPE_STRING: text_add(out, row->flags & API_POINTER ? "null" : "\"\""); break;
    case PROTOBUF_C_TYPE_BYTES: text_add(out, "null"); break;
    case PROTOBUF_C_TYPE_BOOL: text_add(out, row->flags & API_POINTER ? "null" : "false"); break;
    default: text_add(out, row->flags & API_POINTER ? "null" : "0");
    }
}

static void write_name(text_t *out, const api_field_t *row, bool first) {
    char *to = text_extend(out, !first + row->json_len + strlen("\"\":"));
    if (!to) return;
    if (!first) *to++ = ',';
    *to++ = '"';
    for (const char *name = row->json; *name;) *to++ = *name++; // too short for memcpy to pay
    *to++ = '"';
    *to = ':';
}

// `msg` may be NULL: its fields as Go writes them when empty. Returns whether nothing was written.
static bool write_fields(text_t *out, const api_type_t *type, const ProtobufCMessage *msg,
                         bool first) {
    const api_field_t *rows = api_fields(type);
    const ProtobufCMessageDescriptor *d = type->descriptor;
    for (size_t i = 0; i < type->len; i++) {
        const api_field_t *row = &rows[i];
        field_t *f = &d->fields[row->at];
        const ProtobufCMessage *holder = msg;
        const api_type_t *holder_type = type;
        if (row->via[0]) {
            holder = msg_holder(msg, d, row, &f);
            holder_type = holder ? api_type_of(holder->descriptor) : NULL;
        }
        const api_type_t *value = api_type_at(row->type);
        if (!holder || !msg_field_is_set(holder_type, holder, f)) {
            if (!(row->flags & API_EMITTED)) continue;
            write_name(out, row, first);
            write_empty(out, row, f, value);
        } else {
            const char *at = (const char *)holder + f->offset;
            size_t len = f->label == PROTOBUF_C_LABEL_REPEATED
                             ? FIELD_IN(holder, f->quantifier_offset, size_t)
                             : 0;
            write_name(out, row, first);
            if (row->flags & API_MAP)
                write_map(out, value, *(ProtobufCMessage *const *const *)at, len);
            else if (len)
                write_list(out, f, value, *(const char *const *)at, len);
            else
                write_value(out, f, value, at);
        }
        first = false;
    }
    return first;
}

static void write_message(text_t *out, const api_type_t *type, const ProtobufCMessage *msg) {
    text_addc(out, '{');
    write_fields(out, type, msg, true);
    text_addc(out, '}');
}

void json_write_msg(const ProtobufCMessage *msg, text_t *out) {
    const api_type_t *type = api_type_of(msg->descriptor);
    assert(type);
    if (type->special)
        write_special(out, type->special, msg);
    else
        write_message(out, type, msg);
}

void json_write_object(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    if (object_is_custom(obj)) {
        custom_write_json(k, obj, out);
        return;
    }
    const api_type_t *type = api_type_of(obj->descriptor);
    assert(type);
    text_addf(out, "{\"kind\":\"%s\",\"apiVersion\":\"%s%s%s\"", k->name, k->group,
              *k->group ? "/" : "", k->version);
    write_fields(out, type, obj, false);
    text_addc(out, '}');
}
