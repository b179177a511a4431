#include "runtime/format/clean_path.h"
#include "runtime/base/text.h"

const char *clean_path(arena_t *arena, const char *path) {
    text_t clean = {.arena = arena};
    for (char *rest = arena_strdup(arena, path), *part; (part = strsep(&rest, "/"));) {
        if (streq(part, "..") && clean.len)
            clean.len = (size_t)((char *)memrchr(clean.at, '/', clean.len) - clean.at);
        else if (*part && !streq(part, ".") && !streq(part, ".."))
            text_addf(&clean, "/%s", part);
    }
    return clean.len ? arena_strndup(arena, clean.at, clean.len) : "/";
}
