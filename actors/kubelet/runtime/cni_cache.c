#include "actors/kubelet/runtime/cni_cache.h"
#include "runtime/base/text.h"
#include <dirent.h>
#include <jansson.h>
#include <unistd.h>

static bool is_damaged(const char *path) {
    json_error_t error;
    json_t *result = json_load_file(path, 0, &error);
    bool has_failed = !result && json_error_code(&error) != json_error_cannot_open_file;
    json_decref(result);
    return has_failed;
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
