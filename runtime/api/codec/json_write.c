// Packed messages -> JSON as a Kubernetes 1.33 server writes it: fields in Go's order, empty ones
// where Go has no omitempty, special types in their own form.
//
// Nothing is unpacked: servers have packed objects, and unpacking took longer than writing. Each
// message is read once to find its fields, which are in the order of their numbers. Stored
// objects may have zeros that mean "unset", and maps in any order.
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_values.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/message/special.h"
#include "runtime/base/budget.h"
#include "runtime/base/vec.h"
#include "runtime/format/duration.h"

typedef const ProtobufCFieldDescriptor field_t;

typedef struct {
    text_t *out;
    int depth;
    bool is_corrupt;
} json_writer_t;

enum { FIELDS_MAX = 64 }; // of one message, as api_type_t has bits for them
enum { MESSAGE_STEPS = 3 };

// Where the fields of one message are.
typedef struct {
    const ProtobufCMessageDescriptor *descriptor;
    uint64_t present;                     // bit i: descriptor->fields[i]
    packed_field_t first[FIELDS_MAX + 1]; // of those that are present; a list goes on behind it
    const uint8_t *end;
} found_fields_t;

static void write_message(json_writer_t *w, const api_type_t *type, bytes_t packed);
static bool write_fields(json_writer_t *w, const api_type_t *type, bytes_t packed, bool first);

static inline void put(json_writer_t *w, char c) {
    char *to = text_extend(w->out, 1);
    if (to) *to = c;
}

// ---- finding fields -----------------------------------------------------------------------------
static void find_fields(json_writer_t *w, const ProtobufCMessageDescriptor *d, bytes_t rest,
                        found_fields_t *ret) {
    ret->descriptor = d;
    ret->present = 0;
    ret->end = rest.len ? rest.at + rest.len : NULL;
    // Each field is read into the next free place, where it mostly belongs: to copy a struct that
    // was just written stalls the processor.
    for (unsigned i = 0; packed_next(&rest, &ret->first[i]);) {
        unsigned read_at = i, number = ret->first[i].number;
        // Numbers have few gaps, and a field's index is less than its number.
        unsigned end = number < d->n_fields ? number : d->n_fields;
        while (end > i && d->fields[end - 1].id > number) end--;
        if (end <= i || d->fields[end - 1].id != number) continue; // unknown, or a list
        i = end - 1;
        ret->present |= 1ull << i;
        if (i != read_at) ret->first[i] = ret->first[read_at];
        i++;
    }
    w->is_corrupt |= rest.len > 0;
}

static bool is_present(const found_fields_t *found, unsigned index) {
    return found->present >> index & 1;
}

// A field that is absent has the zero value.
static const packed_field_t *field_at(const found_fields_t *found, unsigned index) {
    static const packed_field_t zero;
    return is_present(found, index) ? &found->first[index] : &zero;
}

// As msg_field_is_set, had the message been unpacked.
static inline bool is_set(const found_fields_t *found, const api_field_t *row) {
    if (!is_present(found, row->at)) return false;
    const packed_field_t *value = &found->first[row->at];
    if (value->scalar || value->payload.len || row->flags & API_POINTER) return true;
    field_t *f = &found->descriptor->fields[row->at];
    return f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_MESSAGE;
}

// *element becomes the next one of its list. False: it was the last.
static bool next_element(const found_fields_t *found, packed_field_t *element) {
    bytes_t rest = {element->end, (size_t)(found->end - element->end)};
    uint32_t number = element->number;
    return packed_next(&rest, element) && element->number == number;
}

// ---- values -------------------------------------------------------------------------------------
static void write_text(json_writer_t *w, bytes_t text) {
    json_write_string(w->out, text.len ? (const char *)text.at : "", text.len);
}

static inline void write_value(json_writer_t *w, field_t *f, const api_type_t *type,
                               const packed_field_t *value) {
    double real;
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: write_text(w, value->payload); break;
    case PROTOBUF_C_TYPE_BOOL: text_add(w->out, value->scalar ? "true" : "false"); break;
    case PROTOBUF_C_TYPE_INT32: json_write_int(w->out, (int32_t)value->scalar); break;
    case PROTOBUF_C_TYPE_INT64: json_write_int(w->out, (int64_t)value->scalar); break;
    case PROTOBUF_C_TYPE_DOUBLE:
        memcpy(&real, &value->scalar, sizeof real);
        json_write_double(w->out, real);
        break;
    case PROTOBUF_C_TYPE_BYTES: json_write_base64(w->out, value->payload); break;
    case PROTOBUF_C_TYPE_MESSAGE: write_message(w, type, value->payload); break;
    default: assert(!"no API message has such a field");
    }
}

// ---- maps and lists -----------------------------------------------------------------------------
static int key_order(bytes_t entry, bytes_t other) {
    enum { KEY = 1 };
    return bytes_cmp(packed_at(entry, KEY), packed_at(other, KEY));
}

// Entries with one key stay in the order of their places.
static int entry_order(const void *a, const void *b) {
    const bytes_t *x = a, *y = b;
    int order = key_order(*x, *y);
    return order ? order : (x->at > y->at) - (x->at < y->at);
}

static void write_entry(json_writer_t *w, field_t *map, const api_type_t *type, bytes_t packed) {
    const ProtobufCMessageDescriptor *d = map->descriptor;
    found_fields_t entry;
    find_fields(w, d, packed, &entry);
    write_text(w, field_at(&entry, 0)->payload);
    put(w, ':');
    write_value(w, &d->fields[1], type, field_at(&entry, 1));
}

typedef VEC(bytes_t) map_entries_t;
static void map_entries_done(map_entries_t *entries) { vec_done(entries); }

// Sorted by key. Of equal keys the last one counts.
static void write_map(json_writer_t *w, const found_fields_t *found, unsigned index,
                      const api_type_t *type) {
    map_entries_t entries CLEANUP(map_entries_done) = {0};
    packed_field_t element = found->first[index];
    bool is_sorted = true;
    do {
        if (entries.len) is_sorted &= key_order(entries.at[entries.len - 1], element.payload) < 0;
        vec_push(&entries, element.payload);
    } while (next_element(found, &element));
    if (!is_sorted) budget_sort(entries.at, entries.len, sizeof *entries.at, entry_order);
    char before = '{';
    for (size_t i = 0; i < entries.len; i++) {
        if (!is_sorted && i + 1 < entries.len && !key_order(entries.at[i], entries.at[i + 1]))
            continue;
        put(w, before);
        write_entry(w, &found->descriptor->fields[index], type, entries.at[i]);
        before = ',';
    }
    put(w, '}');
}

// The claims that a StatefulSet makes are the only objects inside others that name their kind.
static void write_claim(json_writer_t *w, const api_type_t *type, bytes_t packed) {
    text_add(w->out, "{\"kind\":\"PersistentVolumeClaim\",\"apiVersion\":\"v1\"");
    write_fields(w, type, packed, false);
    put(w, '}');
}

static void write_list(json_writer_t *w, const found_fields_t *found, unsigned index,
                       const api_type_t *type) {
    field_t *f = &found->descriptor->fields[index];
    bool has_claims = f->descriptor == &core__persistent_volume_claim__descriptor &&
                      streq(f->name, "volumeClaimTemplates");
    packed_field_t element = found->first[index];
    char before = '[';
    do {
        put(w, before);
        if (has_claims)
            write_claim(w, type, element.payload);
        else
            write_value(w, f, type, &element);
        before = ',';
    } while (next_element(found, &element));
    put(w, ']');
}

// ---- special types ------------------------------------------------------------------------------
static void write_time(json_writer_t *w, const found_fields_t *time, bool has_fraction) {
    enum { SECONDS, NANOS, MICRO_DIGITS = 6 };
    if (is_present(time, SECONDS))
        json_write_time(w->out, (int64_t)field_at(time, SECONDS)->scalar,
                        has_fraction ? (int32_t)field_at(time, NANOS)->scalar : 0,
                        has_fraction ? MICRO_DIGITS : 0);
    else
        text_add(w->out, "null");
}

static void write_duration(json_writer_t *w, int64_t nanos) {
    char text[DURATION_TEXT_MAX];
    size_t len = duration_print(nanos, text);
    json_write_string(w->out, text, len);
}

static void write_int_or_string(json_writer_t *w, const found_fields_t *either) {
    enum { IS_STRING, NUMBER, STRING };
    if (field_at(either, IS_STRING)->scalar == 1)
        write_text(w, field_at(either, STRING)->payload);
    else
        json_write_int(w->out, (int32_t)field_at(either, NUMBER)->scalar);
}

// A schema, or what stands in its place: a truth, a list of schemas or one of names.
static void write_schema_or(json_writer_t *w, special_t special, const found_fields_t *either) {
    unsigned schema = special == SPECIAL_SCHEMA_OR_BOOL, other = !schema;
    const api_type_t *type = api_type_of(either->descriptor->fields[schema].descriptor);
    if (is_present(either, schema))
        write_message(w, type, either->first[schema].payload);
    else if (special == SPECIAL_SCHEMA_OR_BOOL)
        text_add(w->out, field_at(either, other)->scalar ? "true" : "false");
    else if (is_present(either, other))
        write_list(w, either, other, type);
    else
        text_add(w->out, "null");
}

static void write_special(json_writer_t *w, const api_type_t *type, bytes_t packed) {
    found_fields_t found;
    find_fields(w, type->descriptor, packed, &found);
    const packed_field_t *only = field_at(&found, 0);
    switch (type->special) {
    case SPECIAL_TIME: write_time(w, &found, false); break;
    case SPECIAL_MICRO_TIME: write_time(w, &found, true); break;
    case SPECIAL_DURATION: write_duration(w, (int64_t)only->scalar); break;
    case SPECIAL_QUANTITY:
        write_text(w, only->payload.len ? only->payload : bytes_of_str("0"));
        break;
    case SPECIAL_INT_OR_STRING: write_int_or_string(w, &found); break;
    case SPECIAL_RAW: json_write_raw(w->out, only->payload); break;
    case SPECIAL_STRINGS:
        if (is_present(&found, 0))
            write_list(w, &found, 0, NULL);
        else
            text_add(w->out, "[]");
        break;
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS: write_schema_or(w, type->special, &found); break;
    case SPECIAL_NONE: assert(!"not special");
    }
}

// ---- fields -------------------------------------------------------------------------------------
// What Go writes for a zero value without omitempty.
static void write_empty(json_writer_t *w, const api_field_t *row, field_t *f,
                        const api_type_t *type) {
    special_t special = type ? type->special : SPECIAL_NONE;
    bool is_nil = f->type == PROTOBUF_C_TYPE_BYTES || special == SPECIAL_STRINGS ||
                  (row->flags & API_POINTER && !special);
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        text_add(w->out, row->flags & API_EMPTY_LIST ? "[]" : "null");
    else if (is_nil)
        text_add(w->out, "null");
    else
        write_value(w, f, type, &(packed_field_t){0});
}

// For a length below 256 the compiler replaces memcpy with a slow loop.
static inline void copy_name(char *to, const char *name, size_t len) {
    if (len >= 4 && len <= 16) {
        size_t step = len < 8 ? 0 : 4;
        memcpy(to, name, 4);
        memcpy(to + step, name + step, 4);
        memcpy(to + len - 4 - step, name + len - 4 - step, 4);
        memcpy(to + len - 4, name + len - 4, 4);
        return;
    }
    memcpy(to, name, len);
}

static void write_name(text_t *out, const api_field_t *row, bool first) {
    size_t len = row->json_len;
    char *to = text_extend(out, !first + len + strlen("\"\":"));
    if (!to) return;
    if (!first) *to++ = ',';
    *to++ = '"';
    copy_name(to, row->json, len);
    to[len] = '"';
    to[len + 1] = ':';
}

static void write_field(json_writer_t *w, const api_field_t *row, const found_fields_t *holder,
                        bool has_value) {
    field_t *f = &holder->descriptor->fields[row->at];
    const api_type_t *type = row->type < 0 ? NULL : api_type_at(row->type);
    if (!has_value)
        write_empty(w, row, f, type);
    else if (row->flags & API_MAP)
        write_map(w, holder, row->at, type);
    else if (f->label == PROTOBUF_C_LABEL_REPEATED)
        write_list(w, holder, row->at, type);
    else
        write_value(w, f, type, &holder->first[row->at]);
}

// Returns a bit for each row that may have to be written. Most rows of a type are absent.
static uint64_t rows_to_write(const api_type_t *type, const found_fields_t *found) {
    const uint8_t *row_of = api_rows_by_field(type);
    uint64_t rows = type->emitted;
    for (uint64_t left = found->present; left; left &= left - 1)
        rows |= 1ull << row_of[__builtin_ctzll(left)];
    return rows;
}

// `first`: the JSON object has no field yet. Returns true if it still has none.
static bool write_fields(json_writer_t *w, const api_type_t *type, bytes_t packed, bool first) {
    found_fields_t found;
    find_fields(w, type->descriptor, packed, &found);
    const api_field_t *rows = api_fields(type);
    for (uint64_t left = rows_to_write(type, &found); left; left &= left - 1) {
        const api_field_t *row = &rows[__builtin_ctzll(left)];
        if (row->via[0]) {
            unsigned at = row->via[0] - 1u;
            first = write_fields(w, api_type_of(type->descriptor->fields[at].descriptor),
                                 field_at(&found, at)->payload, first);
            continue;
        }
        bool has_value = is_set(&found, row);
        if (!has_value && !(row->flags & API_EMITTED)) continue;
        write_name(w->out, row, first);
        write_field(w, row, &found, has_value);
        first = false;
    }
    return first;
}

static void write_message(json_writer_t *w, const api_type_t *type, bytes_t packed) {
    if (w->depth == NODE_DEPTH_MAX * 2) { // a level of JSON is two messages at most
        w->is_corrupt = true;
        return;
    }
    budget_spend(MESSAGE_STEPS);
    w->depth++;
    if (type->special) {
        write_special(w, type, packed);
    } else {
        put(w, '{');
        write_fields(w, type, packed, true);
        put(w, '}');
    }
    w->depth--;
}

bool json_write_packed(const ProtobufCMessageDescriptor *descriptor, bytes_t packed, text_t *out) {
    const api_type_t *type = api_type_of(descriptor);
    assert(type);
    json_writer_t w = {.out = out};
    write_message(&w, type, packed);
    return !w.is_corrupt;
}

bool json_write_packed_object(const kind_t *k, bytes_t packed, text_t *out) {
    const api_type_t *type = api_type_of(k->type);
    assert(type && !kind_is_custom(k));
    json_writer_t w = {.out = out};
    text_reserve(out, packed.len + packed.len / 2);
    text_addf(out, "{\"kind\":\"%s\",\"apiVersion\":\"%s%s%s\"", k->name, k->group,
              *k->group ? "/" : "", k->version);
    write_fields(&w, type, packed, false);
    text_addc(out, '}');
    return !w.is_corrupt;
}

void json_write_msg(const ProtobufCMessage *msg, text_t *out) {
    blob_t *packed CLEANUP(blob_unref) = msg_blob(msg);
    bool is_written = json_write_packed(msg->descriptor, blob_bytes(packed), out);
    assert(is_written);
}

void json_write_object(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    if (object_is_custom(obj)) {
        custom_write_json(k, obj, out);
        return;
    }
    assert(obj->descriptor == k->type);
    blob_t *packed CLEANUP(blob_unref) = msg_blob(obj);
    bool is_written = json_write_packed_object(k, blob_bytes(packed), out);
    assert(is_written);
}
