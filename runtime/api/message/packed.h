// packed - reads and writes the fields of packed messages without unpacking them.
//
// For objects that this cluster's own API servers packed: fields in the order of their numbers,
// metadata first. Anything else is answered with "not there", never with a crash.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/format/varint.h"

void packed_add_varint(text_t *out, uint64_t value);
// The head of a length-delimited field, and a whole one.
void packed_begin_field(text_t *out, uint32_t number, size_t len);
void packed_add_field(text_t *out, uint32_t number, bytes_t payload);

typedef struct {
    uint32_t number;
    bytes_t payload;         // of a length-delimited field; else at NULL
    uint64_t scalar;         // of a varint, or the bits of a field of 8 bytes; else 0
    const uint8_t *at, *end; // the whole field
} packed_field_t;
// Takes the next field off the front of *rest. False: the end, or no field.
bool packed_next_any(bytes_t *rest, packed_field_t *ret_field);
static inline bool packed_next(bytes_t *rest, packed_field_t *ret_field) {
    // Most fields are strings or messages with one byte for the tag and one for the length.
    const uint8_t *at = rest->at;
    if (rest->len < 2) return false;
    if ((at[0] & 0x87) != 2 || at[0] == 2 || at[1] & 0x80 || at[1] > rest->len - 2)
        return packed_next_any(rest, ret_field);
    size_t len = at[1];
    *ret_field = (packed_field_t){
        .number = at[0] >> 3, .payload = {at + 2, len}, .at = at, .end = at + 2 + len};
    *rest = (bytes_t){at + 2 + len, rest->len - 2 - len};
    return true;
}
// The payload of the first field of this number; at NULL: none.
bytes_t packed_at(bytes_t packed, uint32_t number);

// The beginning of an object that names one state of it: its metadata up to the uid and the
// resourceVersion. The whole object if it lacks one of the two.
bytes_t packed_identity(bytes_t packed);

// The object as unpacking it, setting metadata.resourceVersion and packing it would have it.
// *returned*; NULL: it does not begin with metadata.
blob_t *packed_with_revision(bytes_t packed, int64_t revision) MUST_USE;
