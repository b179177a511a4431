// Nothing is unpacked. Each type has the zeros of all its fields in one row of bytes, so the fields
// that are missing between two stored ones are one copy.
#include "actors/apiserver/http/rest/protobuf_defaults.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/message/packed.h"
#include <pthread.h>

typedef struct protobuf_defaults_type protobuf_defaults_type_t;
typedef struct {
    uint32_t number;
    uint32_t start, end;                    // of its zero in the type's row
    const protobuf_defaults_type_t *inside; // NULL: a stored value is copied
} protobuf_defaults_field_t;

struct protobuf_defaults_type {
    protobuf_defaults_field_t *fields; // in the order of their numbers
    size_t len;
    text_t row;
    bool is_time; // an unset time has no fields
};

enum { ENTRY_VALUE = 2 };

static protobuf_defaults_type_t *types; // as api_type_at() counts them; kept until the process ends

// ---- the wire -----------------------------------------------------------------------------------
// The tag, and one byte for the length. Returns where the payload starts.
static size_t begin_payload(text_t *out, uint32_t number) {
    packed_begin_field(out, number, 0);
    return out->len;
}

static void end_payload(text_t *out, size_t start) {
    uint8_t length[VARINT_MAX_BYTES];
    size_t payload_len = out->len - start;
    size_t len = (size_t)(varint_put(length, payload_len) - length);
    if (len > 1) {
        text_addn(out, length, len - 1);
        memmove(out->at + start + len - 1, out->at + start, payload_len);
    }
    memcpy(out->at + start - 1, length, len);
}

// ---- the table ----------------------------------------------------------------------------------
static bool is_time(const api_type_t *type) {
    return type->special == SPECIAL_TIME || type->special == SPECIAL_MICRO_TIME;
}

static void add_zero(text_t *out, const api_type_t *type, unsigned index) {
    const ProtobufCFieldDescriptor *f = &type->descriptor->fields[index];
    bool is_nil = f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_BYTES ||
                  type->pointers >> index & 1;
    if (is_nil) return;
    if (f->type == PROTOBUF_C_TYPE_DOUBLE) {
        packed_add_varint(out, (uint64_t)f->id << 3 | PROTOBUF_C_WIRE_TYPE_64BIT);
        text_addn(out, &(double){0}, sizeof(double));
        return;
    }
    if (f->type != PROTOBUF_C_TYPE_STRING && f->type != PROTOBUF_C_TYPE_MESSAGE) {
        packed_add_varint(out, (uint64_t)f->id << 3 | PROTOBUF_C_WIRE_TYPE_VARINT);
        packed_add_varint(out, 0);
        return;
    }
    size_t start = begin_payload(out, f->id);
    const api_type_t *inside = f->descriptor ? api_type_of(f->descriptor) : NULL;
    if (type->special == SPECIAL_QUANTITY) text_addc(out, '0');
    for (unsigned i = 0; inside && !is_time(inside) && i < inside->descriptor->n_fields; i++)
        add_zero(out, inside, i);
    end_payload(out, start);
}

static protobuf_defaults_type_t *type_of(const ProtobufCMessageDescriptor *descriptor) {
    const api_type_t *type = api_type_of(descriptor);
    return type ? &types[type - api_type_at(0)] : NULL;
}

// An entry of a map is stored with its key and its value; only a value can lack fields.
static const protobuf_defaults_type_t *inside_of(const ProtobufCMessageDescriptor *owner,
                                                 const ProtobufCFieldDescriptor *f) {
    if (f->type != PROTOBUF_C_TYPE_MESSAGE) return NULL;
    if (!msg_field_is_map(owner, f)) return type_of(f->descriptor);
    const ProtobufCMessageDescriptor *entry = f->descriptor;
    const protobuf_defaults_type_t *value = inside_of(entry, &entry->fields[1]);
    if (!value) return NULL;
    protobuf_defaults_type_t *made = NEW(protobuf_defaults_type_t);
    made->fields = NEW(protobuf_defaults_field_t);
    made->fields[made->len++] = (protobuf_defaults_field_t){.number = ENTRY_VALUE, .inside = value};
    return made;
}

static void make_types(void) {
    types = mem_new((size_t)api_types_len() * sizeof *types);
    for (int t = 0; t < api_types_len(); t++) {
        const api_type_t *type = api_type_at(t);
        const ProtobufCMessageDescriptor *d = type->descriptor;
        protobuf_defaults_type_t made = {.fields = mem_new((d->n_fields + 1) * sizeof *made.fields),
                                         .len = d->n_fields,
                                         .is_time = is_time(type)};
        for (unsigned i = 0; i < d->n_fields; i++) {
            uint32_t start = (uint32_t)made.row.len;
            add_zero(&made.row, type, i);
            made.fields[i] =
                (protobuf_defaults_field_t){d->fields[i].id, start, (uint32_t)made.row.len,
                                            inside_of(d, &d->fields[i])};
        }
        types[t] = made;
    }
}

// ---- filling ------------------------------------------------------------------------------------
// Adds the row from *done up to `end`.
static void add_missing(const protobuf_defaults_type_t *type, size_t *done, size_t end,
                        text_t *out) {
    if (end <= *done) return;
    text_addn(out, type->row.at + *done, end - *done);
    *done = end;
}

// Recursion is as deep as the message, which msg_unpack has limited.
static bool fill(const protobuf_defaults_type_t *type, bytes_t rest, text_t *out) {
    if (type->is_time && !rest.len) return true;
    const protobuf_defaults_field_t *f = type->fields, *end = f + type->len;
    size_t done = 0;
    packed_field_t stored;
    while (packed_next(&rest, &stored)) {
        while (f < end && f->number < stored.number) f++;
        bool is_known = f < end && f->number == stored.number;
        if (is_known) add_missing(type, &done, f->start, out);
        if (is_known) done = f->end;
        if (!is_known || !f->inside || !stored.payload.at) {
            text_addn(out, stored.at, (size_t)(stored.end - stored.at));
            continue;
        }
        size_t start = begin_payload(out, stored.number);
        if (!fill(f->inside, stored.payload, out)) return false;
        end_payload(out, start);
    }
    add_missing(type, &done, type->row.len, out);
    return !rest.len;
}

bool protobuf_defaults_fill(const ProtobufCMessageDescriptor *type, bytes_t packed, text_t *out) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, make_types);
    const protobuf_defaults_type_t *zeros = type_of(type);
    assert(zeros && !(out->arena && out->arena->limit));
    text_reserve(out, packed.len + packed.len / 2);
    return fill(zeros, packed, out);
}
