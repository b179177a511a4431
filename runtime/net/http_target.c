#include "runtime/net/http_target.h"
#include "runtime/format/percent.h"

const char *http_target_parse(arena_t *arena, const char *target, http_pairs_t *query) {
    size_t path_len = strcspn(target, "?");
    for (const char *at = target + path_len; *at;) {
        at++; // "?" or "&"
        size_t len = strcspn(at, "&"), name_len = strcspn(at, "&=");
        size_t value_at = name_len + (name_len < len);
        if (len)
            vec_push(query, ((http_header_t){
                                percent_decode(arena_strndup(arena, at, name_len), PERCENT_QUERY),
                                percent_decode(arena_strndup(arena, at + value_at, len - value_at),
                                               PERCENT_QUERY)}));
        at += len;
    }
    return percent_decode(arena_strndup(arena, target, path_len), PERCENT_PATH);
}
