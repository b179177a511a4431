#include "runtime/crypto/der.h"
#include <gnutls/gnutls.h>

enum { CONSTRUCTED = 0x20, LONG_TAG = 0x1f, LONG_LENGTH = 0x80, LENGTH_BYTES_MAX = 3 };
enum { NESTING_MAX = 32, ELEMENT_MIN_BYTES = 2 };

bool der_next(bytes_t *rest, der_element_t *ret) {
    if (rest->len < ELEMENT_MIN_BYTES || (rest->at[0] & LONG_TAG) == LONG_TAG) return false;
    size_t head = ELEMENT_MIN_BYTES, len = rest->at[1];
    if (len >= LONG_LENGTH) {
        size_t digits = len - LONG_LENGTH;
        if (!digits || digits > LENGTH_BYTES_MAX || digits > rest->len - head) return false;
        for (len = 0; digits; digits--) len = len << 8 | rest->at[head++];
    }
    if (len > rest->len - head) return false;
    *ret = (der_element_t){.tag = rest->at[0], .content = {rest->at + head, len}};
    *rest = (bytes_t){rest->at + head + len, rest->len - head - len};
    return true;
}

// A more lenient parser may read the bytes that are no DER, so they count as the smallest elements.
size_t der_count_elements(bytes_t der) {
    bytes_t open[NESTING_MAX] = {der};
    size_t count = 0;
    for (size_t depth = 1; depth;) {
        der_element_t element;
        if (depth == NESTING_MAX || !der_next(&open[depth - 1], &element)) {
            count += open[--depth].len / ELEMENT_MIN_BYTES;
            continue;
        }
        count++;
        if (element.tag & CONSTRUCTED || element.tag == DER_OCTET_STRING)
            open[depth++] = element.content;
    }
    return count;
}

// Moves `rest` behind the first `mark`, and returns what was before it. `at` NULL: there is none.
static bytes_t take_until(bytes_t *rest, const char *mark) {
    const uint8_t *found = rest->len ? memmem(rest->at, rest->len, mark, strlen(mark)) : NULL;
    if (!found) return (bytes_t){0};
    const bytes_t before = {rest->at, (size_t)(found - rest->at)};
    *rest = (bytes_t){found + strlen(mark), rest->len - before.len - strlen(mark)};
    return before;
}

static bool is_listed(bytes_t label, const char *const *labels) {
    while (*labels && !bytes_eq(label, bytes_of_str(*labels))) labels++;
    return *labels;
}

bool der_from_pem(bytes_t *pem, const char *const *labels, text_t *der) {
    text_reset(der);
    while (take_until(pem, "-----BEGIN ").at) {
        const bytes_t label = take_until(pem, "-----");
        if (!label.at || !is_listed(label, labels)) continue;
        const bytes_t body = take_until(pem, "-----END ");
        const gnutls_datum_t text = {(uint8_t *)body.at, (unsigned)body.len};
        gnutls_datum_t decoded = {0};
        if (body.len && gnutls_base64_decode2(&text, &decoded) >= 0)
            text_addn(der, decoded.data, decoded.size);
        gnutls_free(decoded.data);
        return true;
    }
    return false;
}
