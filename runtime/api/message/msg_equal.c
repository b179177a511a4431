// Compares messages as API objects: what Go cannot tell apart is equal.
#include "k8s/resource.pb-c.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/budget.h"

typedef enum { AMOUNTS_BY_VALUE, AMOUNTS_BY_TEXT } amounts_t;

static bool equal(amounts_t amounts, const ProtobufCMessage *a, const ProtobufCMessage *b);

static bool msg_is_empty(const ProtobufCMessage *msg) {
    const api_type_t *type = api_type_of(msg->descriptor);
    for (unsigned i = 0; i < msg->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &msg->descriptor->fields[i];
        if (!msg_field_is_set(type, msg, f)) continue;
        bool plain = f->type == PROTOBUF_C_TYPE_MESSAGE && f->label != PROTOBUF_C_LABEL_REPEATED &&
                     type && !(type->pointers >> i & 1);
        if (!plain || !msg_is_empty(FIELD_IN(msg, f->offset, ProtobufCMessage *))) return false;
    }
    return true;
}

static bool quantity_equal(const Resource__Quantity *a, const Resource__Quantity *b) {
    const char *first = or_empty(a->string), *second = or_empty(b->string);
    quantity_t x, y;
    return streq(first, second) ||
           (!quantity_parse(first, &x) && !quantity_parse(second, &y) && quantity_cmp(x, y) == 0);
}

static bool value_equal(amounts_t amounts, const ProtobufCFieldDescriptor *f, const void *a,
                        const void *b) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        return streq(or_empty(*(char *const *)a), or_empty(*(char *const *)b));
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *x = a, *y = b;
        return x->len == y->len && (x->len == 0 || memcmp(x->data, y->data, x->len) == 0);
    }
    case PROTOBUF_C_TYPE_MESSAGE:
        return equal(amounts, *(ProtobufCMessage *const *)a, *(ProtobufCMessage *const *)b);
    case PROTOBUF_C_TYPE_BOOL:
        return !*(const protobuf_c_boolean *)a == !*(const protobuf_c_boolean *)b;
    case PROTOBUF_C_TYPE_DOUBLE: return *(const double *)a == *(const double *)b;
    case PROTOBUF_C_TYPE_FLOAT: return *(const float *)a == *(const float *)b;
    default: return memcmp(a, b, msg_element_size(f)) == 0;
    }
}

static bool map_equal(amounts_t amounts, ProtobufCMessage *const *a, ProtobufCMessage *const *b,
                      size_t len) {
    if (msg_map_is_sorted(a, len) && msg_map_is_sorted(b, len)) {
        for (size_t i = 0; i < len; i++)
            if (!equal(amounts, a[i], b[i])) return false;
        return true;
    }
    for (size_t i = 0; i < len; i++) { // built by hand, unsorted: short ones
        size_t k = 0;
        while (k < len && !equal(amounts, a[i], b[k])) k++;
        if (k == len) return false;
    }
    return true;
}

static bool list_equal(amounts_t amounts, const ProtobufCMessageDescriptor *owner,
                       const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                       const ProtobufCMessage *b) {
    size_t len = FIELD_IN(a, f->quantifier_offset, size_t), step = msg_element_size(f);
    if (len != FIELD_IN(b, f->quantifier_offset, size_t)) return false;
    const char *x = FIELD_IN(a, f->offset, char *), *y = FIELD_IN(b, f->offset, char *);
    if (len && msg_field_is_map(owner, f))
        return map_equal(amounts, (ProtobufCMessage *const *)x, (ProtobufCMessage *const *)y, len);
    for (size_t i = 0; i < len; i++)
        if (!value_equal(amounts, f, x + i * step, y + i * step)) return false;
    return true;
}

static bool field_equal(amounts_t amounts, const api_type_t *type,
                        const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                        const ProtobufCMessage *b) {
    if (f->label == PROTOBUF_C_LABEL_REPEATED) return list_equal(amounts, a->descriptor, f, a, b);
    bool in_a = msg_field_is_set(type, a, f), in_b = msg_field_is_set(type, b, f);
    const void *x = (const char *)a + f->offset, *y = (const char *)b + f->offset;
    if (in_a && in_b) return value_equal(amounts, f, x, y);
    if (in_a == in_b) return true;
    // One is unset: the same only as an empty struct that is no pointer in Go.
    if (f->type != PROTOBUF_C_TYPE_MESSAGE || !type) return false;
    if (type->pointers >> (f - a->descriptor->fields) & 1) return false;
    return msg_is_empty(*(ProtobufCMessage *const *)(in_a ? x : y));
}

static bool equal(amounts_t amounts, const ProtobufCMessage *a, const ProtobufCMessage *b) {
    if (a == b) return true;
    if (!a || !b) return msg_is_empty(a ? a : b);
    if (a->descriptor != b->descriptor) return false;
    if (amounts == AMOUNTS_BY_VALUE && a->descriptor == &resource__quantity__descriptor)
        return quantity_equal((const Resource__Quantity *)a, (const Resource__Quantity *)b);
    const api_type_t *type = api_type_of(a->descriptor);
    budget_spend(a->descriptor->n_fields);
    for (unsigned i = 0; i < a->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &a->descriptor->fields[i];
        if (!msg_field_is_set(type, a, f) && !msg_field_is_set(type, b, f)) continue; // most fields
        if (!field_equal(amounts, type, f, a, b)) return false;
    }
    return true;
}

bool msg_equal(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    return equal(AMOUNTS_BY_VALUE, a, b);
}

bool msg_identical(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    return equal(AMOUNTS_BY_TEXT, a, b);
}

bool msg_field_identical(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *a,
                         const ProtobufCMessage *b) {
    return field_equal(AMOUNTS_BY_TEXT, api_type_of(a->descriptor), f, a, b);
}
