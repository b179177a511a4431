// Deep copies. With a likeness at hand, another message of the type, only what differs is copied;
// the copy points into the likeness for the rest:
//
//     like  {name: a, spec: {node: 1, tolerations: [x y]}}
//                                                  ▲
//     copy  {name: b, spec: {node: 2, tolerations: ┘   }}
#include "k8s/meta_v1.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/msg_walk.h"

typedef const ProtobufCMessageDescriptor desc_t;
typedef const ProtobufCFieldDescriptor field_t;

// ---- the same, to the byte ----------------------------------------------------------------------
static bool is_same(const ProtobufCMessage *a, const ProtobufCMessage *b);

static bool is_same_value(field_t *f, const void *a, const void *b) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: {
        const char *x = *(char *const *)a, *y = *(char *const *)b;
        return x == y || (x && y && strcmp(x, y) == 0);
    }
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *x = a, *y = b;
        return x->len == y->len && (x->len == 0 || memcmp(x->data, y->data, x->len) == 0);
    }
    case PROTOBUF_C_TYPE_MESSAGE:
        return is_same(*(ProtobufCMessage *const *)a, *(ProtobufCMessage *const *)b);
    default: return memcmp(a, b, msg_element_size(f)) == 0;
    }
}

static bool is_same_list(field_t *f, const ProtobufCMessage *a, const ProtobufCMessage *b) {
    size_t len = FIELD_IN(a, f->quantifier_offset, size_t), step = msg_element_size(f);
    if (len != FIELD_IN(b, f->quantifier_offset, size_t)) return false;
    const char *x = FIELD_IN(a, f->offset, char *), *y = FIELD_IN(b, f->offset, char *);
    for (size_t i = 0; i < len && x != y; i++)
        if (!is_same_value(f, x + i * step, y + i * step)) return false;
    return true;
}

// Is it the one of its oneof that is not chosen? Then its bytes are another's.
static bool is_passed_over(field_t *f, const ProtobufCMessage *msg) {
    return f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF &&
           FIELD_IN(msg, f->quantifier_offset, uint32_t) != f->id;
}

static bool is_same_field(field_t *f, const ProtobufCMessage *a, const ProtobufCMessage *b) {
    if (f->label == PROTOBUF_C_LABEL_REPEATED) return is_same_list(f, a, b);
    if (is_passed_over(f, a) || is_passed_over(f, b))
        return is_passed_over(f, a) && is_passed_over(f, b);
    if (f->quantifier_offset && FIELD_IN(a, f->quantifier_offset, protobuf_c_boolean) !=
                                    FIELD_IN(b, f->quantifier_offset, protobuf_c_boolean))
        return false;
    return is_same_value(f, (const char *)a + f->offset, (const char *)b + f->offset);
}

static bool has_same_unknown(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    if (a->n_unknown_fields != b->n_unknown_fields) return false;
    for (unsigned i = 0; i < a->n_unknown_fields; i++) {
        const ProtobufCMessageUnknownField *x = &a->unknown_fields[i], *y = &b->unknown_fields[i];
        if (x->tag != y->tag || !bytes_eq((bytes_t){x->data, x->len}, (bytes_t){y->data, y->len}))
            return false;
    }
    return true;
}

static bool is_same(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    if (a == b) return true;
    if (!a || !b || !has_same_unknown(a, b)) return false;
    for (unsigned i = 0; i < a->descriptor->n_fields; i++)
        if (!is_same_field(&a->descriptor->fields[i], a, b)) return false;
    return true;
}

// ---- copying ------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    bool shares;                  // the copy will not be changed: it may hold one thing twice
    const ProtobufCMessage *time; // the last one copied
} copier_t;

static ProtobufCMessage *dup_message(copier_t *c, const ProtobufCMessage *msg,
                                     const ProtobufCMessage *like);

// What a status has of its own are mostly times, and mostly one and the same.
static ProtobufCMessage *dup_time(copier_t *c, const ProtobufCMessage *msg) {
    if (!c->shares || !c->time || !is_same(msg, c->time)) c->time = dup_message(c, msg, NULL);
    return (ProtobufCMessage *)c->time;
}

// `like`: the value at the same place of the likeness; NULL: there is none.
static bool dup_value(copier_t *c, field_t *f, void *to, const void *from, const void *like) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING: {
        const char *s = *(char *const *)from;
        // A default value is shared by all messages; it is recognised by its address.
        if (s == f->default_value)
            *(const char **)to = s;
        else if (like && is_same_value(f, from, like))
            *(const char **)to = *(char *const *)like;
        else
            *(const char **)to = arena_strdup(c->arena, s);
        return !s || *(char **)to;
    }
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *b = from;
        *(ProtobufCBinaryData *)to =
            (ProtobufCBinaryData){b->len, b->len ? arena_dup(c->arena, b->data, b->len) : NULL};
        return !b->len || ((ProtobufCBinaryData *)to)->data;
    }
    case PROTOBUF_C_TYPE_MESSAGE: {
        const ProtobufCMessage *m = *(ProtobufCMessage *const *)from,
                               *l = like ? *(ProtobufCMessage *const *)like : NULL;
        *(const void **)to = !m                                         ? NULL
                             : l && is_same(m, l)                       ? l
                             : f->descriptor == &meta__time__descriptor ? dup_time(c, m)
                                                                        : dup_message(c, m, l);
        return !m || *(void **)to;
    }
    default: memcpy(to, from, msg_element_size(f)); return true;
    }
}

static bool dup_list(copier_t *c, field_t *f, ProtobufCMessage *to, const ProtobufCMessage *from,
                     const ProtobufCMessage *like) {
    if (like && is_same_list(f, from, like)) {
        FIELD_AT(to, f->offset, const void *) = FIELD_IN(like, f->offset, void *);
        return true;
    }
    size_t len = FIELD_IN(from, f->quantifier_offset, size_t), step = msg_element_size(f),
           like_len = like ? FIELD_IN(like, f->quantifier_offset, size_t) : 0;
    char *list = len ? arena_alloc(c->arena, len * step) : NULL;
    if (len && !list) return false;
    FIELD_AT(to, f->offset, void *) = list;
    const char *old = FIELD_IN(from, f->offset, char *),
               *likes = like_len ? FIELD_IN(like, f->offset, char *) : NULL;
    for (size_t i = 0; i < len; i++)
        if (!dup_value(c, f, list + i * step, old + i * step,
                       i < like_len ? likes + i * step : NULL))
            return false;
    return true;
}

static inline bool points_somewhere(field_t *f, const ProtobufCMessage *msg) {
    bool is_pointer = f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_STRING ||
                      f->type == PROTOBUF_C_TYPE_MESSAGE;
    return is_pointer ? FIELD_IN(msg, f->offset, void *) != NULL : f->type == PROTOBUF_C_TYPE_BYTES;
}

static bool dup_unknown(arena_t *arena, ProtobufCMessage *copy) {
    ProtobufCMessageUnknownField *list =
        arena_dup(arena, copy->unknown_fields, copy->n_unknown_fields * sizeof *list);
    copy->unknown_fields = list;
    for (unsigned i = 0; list && i < copy->n_unknown_fields; i++)
        if (!(list[i].data = arena_dup(arena, list[i].data, list[i].len))) return false;
    return list != NULL;
}

static ProtobufCMessage *dup_message(copier_t *c, const ProtobufCMessage *msg,
                                     const ProtobufCMessage *like) {
    desc_t *d = msg->descriptor;
    assert(!like || like->descriptor == d);
    ProtobufCMessage *copy = arena_dup(c->arena, msg, d->sizeof_message);
    if (!copy || (copy->n_unknown_fields && !dup_unknown(c->arena, copy))) return NULL;
    for (unsigned i = 0; i < d->n_fields; i++) {
        field_t *f = &d->fields[i];
        if (!points_somewhere(f, msg)) continue; // most fields; they are copied already
        bool has_like = like && !is_passed_over(f, like);
        bool whole = f->label == PROTOBUF_C_LABEL_REPEATED ? dup_list(c, f, copy, msg, like)
                     : is_passed_over(f, msg)
                         ? true
                         : dup_value(c, f, (char *)copy + f->offset, (const char *)msg + f->offset,
                                     has_like ? (const char *)like + f->offset : NULL);
        if (!whole) return NULL;
    }
    return copy;
}

void *msg_dup(arena_t *arena, const ProtobufCMessage *msg) {
    return dup_message(&(copier_t){.arena = arena}, msg, NULL);
}

const void *msg_dup_shared(arena_t *arena, const ProtobufCMessage *msg,
                           const ProtobufCMessage *like) {
    return dup_message(&(copier_t){.arena = arena, .shares = true}, msg, like);
}
