#include "runtime/api/message/packed.h"
#include <stdio.h>

enum {
    TAG_METADATA = 1 << 3 | 2, // field 1 of every kind
    UID = 5,                   // of metadata
    RESOURCE_VERSION = 6,
    TAG_RESOURCE_VERSION = RESOURCE_VERSION << 3 | 2,
};

static inline bool take_varint(bytes_t *from, uint64_t *ret) {
    if (!from->len) return false;
    if (*from->at < 0x80) { // most tags and lengths have one byte
        *ret = *from->at++;
        from->len--;
        return true;
    }
    const uint8_t *end = from->at + from->len;
    bool is_read = varint_take(&from->at, end, ret);
    from->len = (size_t)(end - from->at);
    return is_read;
}

bool packed_next_any(bytes_t *rest, packed_field_t *ret_field) {
    bytes_t from = *rest;
    uint64_t tag, len = 0, scalar = 0;
    if (!take_varint(&from, &tag) || tag >> 3 == 0 || tag >> 3 > UINT32_MAX) return false;
    bool is_bytes = (tag & 7) == 2;
    switch (tag & 7) {
    case 0:
        if (!take_varint(&from, &scalar)) return false;
        break;
    case 1: len = 8; break;
    case 2:
        if (!take_varint(&from, &len)) return false;
        break;
    case 5: len = 4; break;
    default: return false;
    }
    if (len > from.len) return false;
    if ((tag & 7) == 1) memcpy(&scalar, from.at, sizeof scalar);
    *ret_field = (packed_field_t){
        .number = (uint32_t)(tag >> 3),
        .payload = is_bytes ? (bytes_t){from.at, (size_t)len} : (bytes_t){0},
        .scalar = scalar,
        .at = rest->at,
        .end = from.at + len,
    };
    *rest = (bytes_t){from.at + len, from.len - (size_t)len};
    return true;
}

bytes_t packed_at(bytes_t packed, uint32_t number) {
    packed_field_t field;
    while (packed_next(&packed, &field))
        if (field.number == number) return field.payload;
    return (bytes_t){0};
}

bytes_t packed_identity(bytes_t packed) {
    bytes_t rest = packed;
    packed_field_t field;
    if (!packed.len || packed.at[0] != TAG_METADATA || !packed_next(&rest, &field)) return packed;
    bool has_uid = false;
    for (bytes_t fields = field.payload; packed_next(&fields, &field);) {
        if (field.number == UID) has_uid = field.payload.len > 0;
        if (field.number == RESOURCE_VERSION && has_uid && field.payload.len)
            return (bytes_t){packed.at, (size_t)(field.end - packed.at)};
    }
    return packed;
}

static uint8_t *put(uint8_t *to, const uint8_t *from, size_t len) {
    if (len) memcpy(to, from, len);
    return to + len;
}

void packed_add_varint(text_t *out, uint64_t value) {
    uint8_t bytes[VARINT_MAX_BYTES];
    text_addn(out, bytes, (size_t)(varint_put(bytes, value) - bytes));
}

void packed_begin_field(text_t *out, uint32_t number, size_t len) {
    uint8_t head[2 * VARINT_MAX_BYTES];
    uint8_t *end = varint_put(varint_put(head, (uint64_t)number << 3 | 2), len);
    text_addn(out, head, (size_t)(end - head));
}

void packed_add_field(text_t *out, uint32_t number, bytes_t payload) {
    packed_begin_field(out, number, payload.len);
    text_addn(out, payload.at, payload.len);
}

//    0a LEN [ name … uid | 32 LEN revision | generation … ] rest
//            ^ meta.at     ^ at        end ^              ^ rest
blob_t *packed_with_revision(bytes_t packed, int64_t revision) {
    bytes_t rest = packed;
    packed_field_t meta, field;
    if (!packed.len || packed.at[0] != TAG_METADATA || !packed_next(&rest, &meta)) return NULL;
    bytes_t fields = meta.payload;
    const uint8_t *at = fields.at, *end = at, *meta_end = at + fields.len;
    while (packed_next(&fields, &field) && field.number <= RESOURCE_VERSION) {
        end = field.end;
        if (field.number < RESOURCE_VERSION) at = end;
    }
    char text[24];
    size_t text_len = (size_t)snprintf(text, sizeof text, "%lld", (long long)revision);
    size_t before = (size_t)(at - meta.payload.at), after = (size_t)(meta_end - end);
    size_t meta_len = before + 2 + text_len + after;
    uint8_t head[1 + VARINT_MAX_BYTES] = {TAG_METADATA};
    size_t head_len = (size_t)(varint_put(head + 1, meta_len) - head);
    blob_t *blob = blob_new(head_len + meta_len + rest.len);
    uint8_t *to = put(blob->at, head, head_len);
    to = put(to, meta.payload.at, before);
    *to++ = TAG_RESOURCE_VERSION;
    *to++ = (uint8_t)text_len;
    to = put(to, (const uint8_t *)text, text_len);
    to = put(to, end, after);
    to = put(to, rest.at, rest.len);
    assert(to == blob->at + blob->len);
    return blob;
}
