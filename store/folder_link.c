#include "store/folder_link.h"
#include <limits.h>
#include <string.h>
#include <unistd.h>

enum { LINKS_MAX = 40 }; // as in the kernel

const char *folder_link_follow(arena_t *arena, const char *dir) {
    for (int links = 0; links < LINKS_MAX; links++) {
        char target[PATH_MAX];
        ssize_t len = readlink(dir, target, sizeof target);
        if (len <= 0) break;
        while (len > 1 && target[len - 1] == '/') len--;
        const char *slash = strrchr(dir, '/');
        int parent_len = *target == '/' || !slash ? 0 : (int)(slash + 1 - dir);
        dir = arena_printf(arena, "%.*s%.*s", parent_len, dir, (int)len, target);
    }
    return dir;
}
