// der - reads the outline of ASN.1 in DER (ITU-T X.690) in linear time, and blocks of PEM. Pure.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

enum { DER_INTEGER = 0x02, DER_OCTET_STRING = 0x04, DER_OID = 0x06, DER_SEQUENCE = 0x30 };

typedef struct {
    uint8_t tag;
    bytes_t content;
} der_element_t;

// Takes the first element off `rest`. Returns false, and changes nothing, if there is no whole one.
bool der_next(bytes_t *rest, der_element_t *ret);
// Returns an upper bound of the elements that a parser can find, also inside octet strings.
size_t der_count_elements(bytes_t der);
// Takes the next block off `pem` whose label is in `labels`, which ends with NULL, and puts its
// bytes into `der`. They are empty if the block is no base64. Returns false if there is none.
bool der_from_pem(bytes_t *pem, const char *const *labels, text_t *der);
