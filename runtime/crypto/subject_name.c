#include "runtime/crypto/subject_name.h"
#include <string.h>

const char *subject_name_unescape(arena_t *arena, const char *escaped, size_t len) {
    if (memchr(escaped, 0, len) || (len && *escaped == '#')) return NULL;
    char *name = arena_strndup(arena, escaped, len), *to = name;
    for (const char *from = name; *from; from++) {
        if (*from == '\\') {
            from++;
            if (!*from || !strchr(",+\"\\<>;#= ", *from)) return NULL;
        }
        *to++ = *from;
    }
    *to = 0;
    return name;
}
