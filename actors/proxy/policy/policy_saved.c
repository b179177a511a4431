#include "actors/proxy/policy/policy_saved.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { SAVED_BYTES_MAX = 1 << 30 };

static char *path_of(const char *run_dir) { return str_printf("%s/policies.nft", run_dir); }

err_t policy_saved_write(const char *run_dir, const policy_table_t *table, why_t *why) {
    CLEANUP(free_charp) char *path = path_of(run_dir);
    CLEANUP(text_done) text_t input = TEXT_HEAP;
    policy_table_print_change(&(policy_table_t){0}, table, &input);
    err_t err = fs_replace_unsynced(path, input.at, input.len, 0600, why);
    if (err) (void)unlink(path);
    return err;
}

bool policy_saved_read(const char *run_dir, text_t *out) {
    CLEANUP(free_charp) char *path = path_of(run_dir);
    return !fs_read(path, SAVED_BYTES_MAX, out, NULL) && out->len;
}

bool policy_saved_exists(const char *run_dir) {
    CLEANUP(free_charp) char *path = path_of(run_dir);
    return access(path, F_OK) == 0;
}

void policy_saved_remove(const char *run_dir) {
    CLEANUP(free_charp) char *path = path_of(run_dir);
    (void)unlink(path);
}
