#include "cli/troupe/upgrade/file_sum.h"
#include "runtime/base/text.h"
#include <gnutls/crypto.h>

const char *file_sum(arena_t *arena, bytes_t content) {
    uint8_t sum[32];
    text_t hex = {.arena = arena};
    int code = gnutls_hash_fast(GNUTLS_DIG_SHA256, content.at, content.len, sum);
    assert(code == 0);
    for (size_t i = 0; i < sizeof sum; i++) text_addf(&hex, "%02x", sum[i]);
    return text_str(&hex);
}
