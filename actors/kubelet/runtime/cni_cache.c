#include "actors/kubelet/runtime/cni_cache.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <unistd.h>

static bool is_damaged(const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    node_t *result = NULL;
    if (fs_read(path, SIZE_MAX, &text, NULL)) return false;
    return node_parse_json(&arena, text_str(&text), text.len, SIZE_MAX, &result, NULL) ||
           result->type != NODE_MAP;
}

size_t cni_cache_repair(const char *dir) {
    DIR *results = opendir(dir);
    if (!results) return 0;
    size_t deleted = 0;
    for (const struct dirent *file; (file = readdir(results));) {
        // A file's name is NETWORK-SANDBOX-INTERFACE.
        if (!has_prefix(file->d_name, "troupe-") && !has_prefix(file->d_name, "cni-loopback-"))
            continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, file->d_name);
        if (is_damaged(path) && unlink(path) == 0) deleted++;
    }
    closedir(results);
    return deleted;
}
