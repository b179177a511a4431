// Bytes become a message in one walk: each field is looked at and put where it belongs, in the
// arena. Our own parser, since protobuf-c 1.4.1's overflows the stack at depth 10,000, takes
// strings that are no UTF-8, cuts them at NUL, and goes through everything twice.
//
// A list's capacity is not kept anywhere: it follows from its length.
//
//     length    0  1  2  3  4  5 … 8  9 … 16
//     capacity  0  2  2  4  4  8      16
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/meta_v1.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
#include "runtime/format/varint.h"

typedef const ProtobufCMessageDescriptor desc_t;
typedef const ProtobufCFieldDescriptor field_t;

typedef struct {
    arena_t *arena;
    size_t bytes_left, elements_left;
    bool is_foreign;                 // its texts are looked at
    bool borrows;                    // fields of type bytes are not copied
    bool drops_unknown;              // see unknown_fields.h
    const char *path[MSG_DEPTH_MAX]; // names of the fields that lead to where we are
    int depth;
    why_t *why;
} unpack_t;

typedef struct {
    const uint8_t *at, *end;
} reader_t;

enum {
    // Small messages may be mostly structure, as a pod with 2,000 volumes and 1,000 containers.
    UNPACK_FLOOR_BYTES = 1 << 20,
    SCHEMA_FACTOR_MAX = 64, // a field in the schema of a custom kind has 15 bytes, and takes 700
    // The API server has less than this for all the work on a request that stores an object.
    STORED_BYTES_MAX = 256 << 20,
};

// ---- refusing -----------------------------------------------------------------------------------
static err_t refuse(const unpack_t *u, err_t err, const char *what) {
    char path[WHY_TEXT_MAX / 2];
    size_t len = 0;
    path[0] = 0;
    for (int i = 0; i < u->depth && len < sizeof path; i++)
        len += (size_t)snprintf(path + len, sizeof path - len, "%s%s", i ? "." : "", u->path[i]);
    return u->depth ? why_set(u->why, err, "%s: %s", path, what) : why_set(u->why, err, "%s", what);
}

static err_t no_room(const unpack_t *u) {
    return refuse(u, ERR_TOO_LARGE, "unpacks into too much memory");
}

static bool may_take(unpack_t *u, size_t size) {
    size = (size + ARENA_ALIGN_BYTES - 1) & ~(size_t)(ARENA_ALIGN_BYTES - 1);
    if (size > u->bytes_left) return false;
    u->bytes_left -= size;
    return true;
}

static void *take(unpack_t *u, size_t size) {
    return may_take(u, size) ? arena_alloc(u->arena, size) : NULL;
}

static err_t count(unpack_t *u) {
    if (!u->elements_left) return refuse(u, ERR_TOO_LARGE, "too many elements");
    u->elements_left--;
    return ERR_OK;
}

// ---- the wire -----------------------------------------------------------------------------------
typedef struct {
    const uint8_t *next; // NULL: it is malformed
    uint64_t value;
} long_varint_t;

// It takes no addresses, because they would give each caller a stack canary.
[[gnu::noinline]] static long_varint_t read_long_varint(reader_t r) {
    uint64_t value = 0;
    const bool is_read = varint_take(&r.at, r.end, &value);
    return (long_varint_t){is_read ? r.at : NULL, value};
}

static ALWAYS_INLINE bool read_varint(reader_t *r, uint64_t *ret_v) {
    if (r->at != r->end && !(*r->at & 0x80)) {
        *ret_v = *r->at++;
        return true;
    }
    const long_varint_t read = read_long_varint(*r);
    *ret_v = read.value;
    if (read.next) r->at = read.next;
    return read.next;
}

static bool read_fixed(reader_t *r, size_t len, reader_t *ret_body) {
    if (len > (size_t)(r->end - r->at)) return false;
    *ret_body = (reader_t){r->at, r->at + len};
    r->at += len;
    return true;
}

static ALWAYS_INLINE bool read_body(reader_t *r, reader_t *ret_body) {
    uint64_t len;
    return read_varint(r, &len) && read_fixed(r, len, ret_body);
}

static ProtobufCWireType wire_of(field_t *f) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_SFIXED32:
    case PROTOBUF_C_TYPE_FIXED32:
    case PROTOBUF_C_TYPE_FLOAT: return PROTOBUF_C_WIRE_TYPE_32BIT;
    case PROTOBUF_C_TYPE_SFIXED64:
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_DOUBLE: return PROTOBUF_C_WIRE_TYPE_64BIT;
    case PROTOBUF_C_TYPE_STRING:
    case PROTOBUF_C_TYPE_BYTES:
    case PROTOBUF_C_TYPE_MESSAGE: return PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
    default: return PROTOBUF_C_WIRE_TYPE_VARINT;
    }
}

static bool skip_wire(reader_t *r, ProtobufCWireType wire) {
    uint64_t v;
    reader_t body;
    switch (wire) {
    case PROTOBUF_C_WIRE_TYPE_VARINT: return read_varint(r, &v);
    case PROTOBUF_C_WIRE_TYPE_32BIT: return read_fixed(r, 4, &body);
    case PROTOBUF_C_WIRE_TYPE_64BIT: return read_fixed(r, 8, &body);
    case PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED: return read_body(r, &body);
    default: return false; // groups are no part of any schema here
    }
}

// ---- values -------------------------------------------------------------------------------------
static err_t read_message(unpack_t *u, ProtobufCMessage *msg, reader_t r);

static void put_number(field_t *f, uint64_t v, void *to) {
    uint32_t low = (uint32_t)v;
    if (f->type == PROTOBUF_C_TYPE_SINT32) low = low >> 1 ^ -(low & 1);
    if (f->type == PROTOBUF_C_TYPE_SINT64) v = v >> 1 ^ -(v & 1);
    if (f->type == PROTOBUF_C_TYPE_BOOL)
        *(protobuf_c_boolean *)to = v != 0;
    else if (msg_element_size(f) == sizeof low)
        memcpy(to, &low, sizeof low);
    else
        memcpy(to, &v, sizeof v);
}

static err_t put_with_nuls(unpack_t *u, const char *bytes, size_t len, char **to) {
    text_t text CLEANUP(text_done) = TEXT_HEAP;
    nul_encode(&text, bytes, len);
    *to = may_take(u, text.len + 1) ? arena_strndup(u->arena, text.at, text.len) : NULL;
    return *to ? ERR_OK : no_room(u);
}

static err_t put_text(unpack_t *u, field_t *f, reader_t body, char **to) {
    size_t len = (size_t)(body.end - body.at);
    bool takes_nul = msg_field_takes_nul(f);
    bool has_nul = (u->is_foreign || takes_nul) && len && memchr(body.at, 0, len);
    if (has_nul && !takes_nul) return refuse(u, ERR_MALFORMED, "NUL inside a string");
    if (u->is_foreign && !utf8_is_valid((const char *)body.at, len))
        return refuse(u, ERR_MALFORMED, "a string that is not UTF-8");
    if (has_nul) return put_with_nuls(u, (const char *)body.at, len, to);
    *to = may_take(u, len + 1) ? arena_strndup(u->arena, (const char *)body.at, len) : NULL;
    return *to ? ERR_OK : no_room(u);
}

static err_t put_bytes(unpack_t *u, reader_t body, ProtobufCBinaryData *to) {
    size_t len = (size_t)(body.end - body.at);
    *to = (ProtobufCBinaryData){.len = len};
    if (!len) return ERR_OK;
    if (u->borrows) {
        to->data = (uint8_t *)body.at;
        return ERR_OK;
    }
    to->data = may_take(u, len) ? arena_dup(u->arena, body.at, len) : NULL;
    return to->data ? ERR_OK : no_room(u);
}

// Go clients write an unset time as a message with zeros.
static bool is_unset_time(const ProtobufCMessage *msg) {
    const Meta__Time *time = (const Meta__Time *)msg; // MicroTime has the same fields
    bool is_time = msg->descriptor == &meta__time__descriptor ||
                   msg->descriptor == &meta__micro_time__descriptor;
    return is_time && !time->seconds && !time->nanos;
}

// Given twice, the second adds to the first, as protobuf wants it.
static err_t put_message(unpack_t *u, desc_t *type, reader_t body, ProtobufCMessage **to) {
    if (!*to && may_take(u, type->sizeof_message)) *to = msg_new(u->arena, type);
    return *to ? read_message(u, *to, body) : no_room(u);
}

static err_t read_value(unpack_t *u, field_t *f, reader_t *r, void *to) {
    ProtobufCWireType wire = wire_of(f);
    uint64_t v;
    reader_t body;
    if (wire == PROTOBUF_C_WIRE_TYPE_VARINT) {
        if (!read_varint(r, &v)) return refuse(u, ERR_MALFORMED, "cut off");
        put_number(f, v, to);
        return ERR_OK;
    }
    if (wire != PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED) {
        size_t len = msg_element_size(f);
        if (!read_fixed(r, len, &body)) return refuse(u, ERR_MALFORMED, "cut off");
        memcpy(to, body.at, len);
        return ERR_OK;
    }
    if (!read_body(r, &body)) return refuse(u, ERR_MALFORMED, "a length beyond the end");
    if (f->type == PROTOBUF_C_TYPE_STRING) return put_text(u, f, body, to);
    if (f->type == PROTOBUF_C_TYPE_BYTES) return put_bytes(u, body, to);
    ProtobufCMessage **message = to;
    err_t err = put_message(u, f->descriptor, body, message);
    if (!err && u->is_foreign && is_unset_time(*message) && f->label != PROTOBUF_C_LABEL_REPEATED)
        *message = NULL;
    return err;
}

// ---- lists --------------------------------------------------------------------------------------
static size_t list_cap(size_t len) {
    if (len < 3) return len ? 2 : 0;
    return (size_t)1 << (64 - __builtin_clzll(len - 1));
}

static err_t read_element(unpack_t *u, field_t *f, reader_t *r, ProtobufCMessage *msg) {
    size_t *len = &FIELD_AT(msg, f->quantifier_offset, size_t), step = msg_element_size(f);
    char **list = &FIELD_AT(msg, f->offset, char *);
    if (list_cap(*len + 1) > list_cap(*len)) {
        char *bigger = take(u, list_cap(*len + 1) * step);
        if (!bigger) return no_room(u);
        if (*len) memcpy(bigger, *list, *len * step);
        *list = bigger;
    }
    void *to = *list + (*len)++ * step;
    memset(to, 0, step); // a map that was sorted has left something there
    return read_value(u, f, r, to);
}

static err_t read_packed(unpack_t *u, field_t *f, reader_t *r, ProtobufCMessage *msg) {
    reader_t body;
    if (!read_body(r, &body)) return refuse(u, ERR_MALFORMED, "a length beyond the end");
    while (body.at < body.end) {
        err_t err = count(u);
        if (!err) err = read_element(u, f, &body, msg);
        if (err) return err;
    }
    return ERR_OK;
}

// ---- fields -------------------------------------------------------------------------------------
static err_t read_field(unpack_t *u, field_t *f, ProtobufCWireType wire, reader_t *r,
                        ProtobufCMessage *msg) {
    bool is_list = f->label == PROTOBUF_C_LABEL_REPEATED;
    if (wire != wire_of(f)) {
        bool is_packed = is_list && wire == PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
        return is_packed ? read_packed(u, f, r, msg) : refuse(u, ERR_MALFORMED, "wrong wire type");
    }
    if (is_list) return read_element(u, f, r, msg);
    void *to = (char *)msg + f->offset;
    if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) {
        uint32_t *which = &FIELD_AT(msg, f->quantifier_offset, uint32_t);
        if (*which != f->id) memset(to, 0, msg_element_size(f));
        *which = f->id;
    } else if (f->quantifier_offset) {
        FIELD_AT(msg, f->quantifier_offset, protobuf_c_boolean) = true;
    }
    return read_value(u, f, r, to);
}

static err_t read_unknown(unpack_t *u, uint64_t tag, reader_t *r, ProtobufCMessage *msg) {
    const uint8_t *start = r->at;
    if (!skip_wire(r, tag & 7)) return refuse(u, ERR_MALFORMED, "cut off");
    if (u->drops_unknown || !api_type_of(msg->descriptor)) return ERR_OK;
    size_t len = msg->n_unknown_fields, size = (size_t)(r->at - start);
    if (list_cap(len + 1) > list_cap(len)) {
        ProtobufCMessageUnknownField *bigger = take(u, list_cap(len + 1) * sizeof *bigger);
        if (!bigger) return no_room(u);
        if (len) memcpy(bigger, msg->unknown_fields, len * sizeof *bigger);
        msg->unknown_fields = bigger;
    }
    uint8_t *data = take(u, size);
    if (!data) return no_room(u);
    msg->unknown_fields[msg->n_unknown_fields++] = (ProtobufCMessageUnknownField){
        (uint32_t)(tag >> 3), tag & 7, size, memcpy(data, start, size)};
    return ERR_OK;
}

// Fields mostly come in the order of their numbers: the search goes on where the last one was.
static field_t *field_of(desc_t *d, uint64_t id, unsigned *near) {
    for (unsigned i = *near; i < d->n_fields && d->fields[i].id <= id; i++) {
        if (d->fields[i].id != id) continue;
        *near = i;
        return &d->fields[i];
    }
    return protobuf_c_message_descriptor_get_field(d, (unsigned)id);
}

static void sort_maps(ProtobufCMessage *msg) {
    desc_t *d = msg->descriptor;
    for (unsigned i = 0; i < d->n_fields; i++) {
        field_t *f = &d->fields[i];
        if (f->label != PROTOBUF_C_LABEL_REPEATED) continue;
        size_t *len = &FIELD_AT(msg, f->quantifier_offset, size_t);
        if (*len > 1 && msg_field_is_map(d, f))
            *len = msg_map_sort(FIELD_AT(msg, f->offset, ProtobufCMessage **), *len);
    }
}

// Recursion is as deep as the schema allows the message to be, and at most MSG_DEPTH_MAX.
static err_t read_message(unpack_t *u, ProtobufCMessage *msg, reader_t r) {
    if (u->depth == MSG_DEPTH_MAX) return refuse(u, ERR_TOO_LARGE, "nested too deeply");
    int depth = u->depth;
    unsigned near = 0;
    bool has_lists = false;
    while (r.at < r.end) {
        uint64_t tag;
        if (!read_varint(&r, &tag) || tag >> 3 == 0 || tag >> 3 > UINT32_MAX >> 3)
            return refuse(u, ERR_MALFORMED, "a tag that is none");
        err_t err = count(u);
        if (err) return err;
        field_t *f = field_of(msg->descriptor, tag >> 3, &near);
        u->path[u->depth++] = f ? f->name : "(unknown field)";
        err = f ? read_field(u, f, tag & 7, &r, msg) : read_unknown(u, tag, &r, msg);
        if (err) return err;
        has_lists |= f && f->label == PROTOBUF_C_LABEL_REPEATED;
        u->depth = depth;
    }
    if (has_lists) sort_maps(msg);
    return ERR_OK;
}

static err_t unpack(unpack_t *u, desc_t *type, bytes_t packed, void **ret_msg) {
    ProtobufCMessage *msg = NULL;
    // Of no bytes at all there is no end.
    reader_t body = {packed.at, packed.len ? packed.at + packed.len : packed.at};
    err_t err = put_message(u, type, body, &msg);
    if (err == ERR_OK) *ret_msg = msg;
    return err;
}

err_t msg_unpack(arena_t *arena, desc_t *type, bytes_t packed, void **ret_msg, why_t *why) {
    bool is_schema = type == &apiextensions__custom_resource_definition__descriptor;
    size_t factor = is_schema ? SCHEMA_FACTOR_MAX : MSG_ARENA_FACTOR_MAX;
    unpack_t u = {.arena = arena,
                  .bytes_left = packed.len * factor + UNPACK_FLOOR_BYTES,
                  .elements_left = MSG_ELEMENTS_MAX,
                  .is_foreign = true,
                  .drops_unknown = true,
                  .why = why};
    return unpack(&u, type, packed, ret_msg);
}

static err_t unpack_stored(arena_t *arena, desc_t *type, bytes_t packed, bool drops_unknown,
                           void **ret_msg, why_t *why) {
    unpack_t u = {.arena = arena,
                  .bytes_left = STORED_BYTES_MAX,
                  .elements_left = SIZE_MAX,
                  .is_foreign = true,
                  .drops_unknown = drops_unknown,
                  .why = why};
    return unpack(&u, type, packed, ret_msg);
}

err_t msg_unpack_stored(arena_t *arena, desc_t *type, bytes_t packed, void **ret_msg, why_t *why) {
    return unpack_stored(arena, type, packed, true, ret_msg, why);
}

err_t msg_unpack_whole(arena_t *arena, desc_t *type, bytes_t packed, void **ret_msg, why_t *why) {
    return unpack_stored(arena, type, packed, false, ret_msg, why);
}

static void *unpack_own(arena_t *arena, desc_t *type, bytes_t packed, bool borrows) {
    unpack_t u = {
        .arena = arena, .bytes_left = SIZE_MAX, .elements_left = SIZE_MAX, .borrows = borrows};
    void *msg = NULL;
    return unpack(&u, type, packed, &msg) == ERR_OK ? msg : NULL;
}

void *msg_unpack_own(arena_t *arena, desc_t *type, bytes_t packed) {
    return unpack_own(arena, type, packed, false);
}

void *msg_unpack_view(arena_t *arena, desc_t *type, bytes_t packed) {
    return unpack_own(arena, type, packed, true);
}
