#include "runtime/net/http_target.h"
#include <ctype.h>

// The byte that "%XX" at the start of the text means; 0: there is no such escape.
static char escaped_byte(const char *at, size_t len) {
    if (len < 3 || *at != '%' || !isxdigit((uint8_t)at[1]) || !isxdigit((uint8_t)at[2])) return 0;
    return (char)strtol((const char[]){at[1], at[2], 0}, NULL, 16);
}

static const char *decode(arena_t *arena, const char *at, size_t len, bool is_query) {
    char *out = arena_alloc(arena, len + 1), *to = out;
    for (size_t i = 0; i < len; i++) {
        char byte = escaped_byte(at + i, len - i);
        if (byte)
            i += 2;
        else
            byte = is_query && at[i] == '+' ? ' ' : at[i];
        *to++ = byte;
    }
    return out;
}

const char *http_target_parse(arena_t *arena, const char *target, http_pairs_t *query) {
    size_t path_len = strcspn(target, "?");
    for (const char *at = target + path_len; *at;) {
        at++; // "?" or "&"
        size_t len = strcspn(at, "&"), name_len = strcspn(at, "&=");
        size_t value_at = name_len + (name_len < len);
        if (len)
            vec_push(query, ((http_header_t){decode(arena, at, name_len, true),
                                             decode(arena, at + value_at, len - value_at, true)}));
        at += len;
    }
    return decode(arena, target, path_len, false);
}
