#include "runtime/net/http_target.h"
#include "runtime/format/percent.h"

static const char *decode(arena_t *arena, const char *at, size_t len, bool is_query) {
    return percent_decode(arena_strndup(arena, at, len), is_query ? PERCENT_QUERY : PERCENT_PATH);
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
