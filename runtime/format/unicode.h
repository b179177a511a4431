// unicode - decodes UTF-8, UTF-16 and UTF-32 with RapidJSON's streams. Pure.
//
// The library chooses the encoding by the byte-order mark, else by the zero bytes of the first two
// characters (RFC 4627, section 3). It needs no modules of iconv, which the single file lacks.
#pragma once
#include <stddef.h>
#ifdef __cplusplus
extern "C" {
#endif

// Writes UTF-8 without a mark to `out`, which has room for 2 * len + 4 bytes. Returns false at an
// invalid sequence, and at a NUL before the end; *ret_len then covers the text before it.
[[nodiscard]] bool unicode_decode(const char *bytes, size_t len, char *out, size_t *ret_len);

#ifdef __cplusplus
}
#endif
