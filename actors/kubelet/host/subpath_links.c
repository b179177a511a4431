#include "actors/kubelet/host/subpath_links.h"
#include "runtime/base/text.h"
#include <stdlib.h>

// Returns the rest of a path that is the folder or lies below it, or NULL.
static const char *rest_below(const char *path, const char *folder) {
    size_t len = streq(folder, "/") ? 0 : strlen(folder);
    return !strncmp(path, folder, len) && (!path[len] || path[len] == '/') ? path + len : NULL;
}

char *subpath_resolve_links(const char *volume, const char *below) {
    char *top CLEANUP(free_charp) = realpath(volume, NULL);
    // The end of the path may not exist yet.
    for (size_t len = strlen(below); top && len;) {
        char *start CLEANUP(free_charp) = str_printf("%s/%.*s", top, (int)len, below);
        char *real CLEANUP(free_charp) = realpath(start, NULL);
        const char *rest = real ? rest_below(real, top) : NULL;
        if (rest) return str_printf("%s%s", rest, below + len);
        if (real) break;
        while (len && below[--len] != '/') {}
    }
    return str_dup(below);
}
