#include "actors/shared/network/policy_namespaces.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <unistd.h>

constexpr size_t FILE_MAX_BYTES = 16 << 20;

static char *path_of(const char *data_dir) { return str_printf("%s/policy-namespaces", data_dir); }

err_t policy_namespaces_write(const char *data_dir, const char *lines, why_t *why) {
    CLEANUP(free_charp) char *path = path_of(data_dir);
    if (*lines) return fs_replace_unsynced(path, lines, strlen(lines), 0644, why);
    if (unlink(path) == 0 || errno == ENOENT) return ERR_OK;
    return why_set(why, ERR_IO, "delete %s: %s", path, strerror(errno));
}

bool policy_namespaces_exist(const char *data_dir) {
    CLEANUP(free_charp) char *path = path_of(data_dir);
    return access(path, F_OK) == 0 || errno != ENOENT;
}

bool policy_namespaces_have(const char *data_dir, const char *name) {
    if (!policy_namespaces_exist(data_dir)) return false;
    CLEANUP(free_charp) char *path = path_of(data_dir), *line = str_printf("\n%s\n", name);
    CLEANUP(text_done) text_t lines = TEXT_HEAP;
    text_addc(&lines, '\n');
    return fs_read(path, FILE_MAX_BYTES, &lines, nullptr) || lines.len == 1 ||
           strstr(lines.at, line);
}
