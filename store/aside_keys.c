#include "store/aside_keys.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/io/files.h"
#include "runtime/io/tree_remove.h"
#include "store/folder_link.h"
#include "store/offline.h"
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

#define STORE_NAME    "/store"
#define SETTINGS_NAME "/cluster.json"
enum { DEPTH_MAX = 4 };

static const char *own_keys(arena_t *arena, const char *data) {
    return folder_link_follow(arena, arena_printf(arena, "%s/pki", data));
}

const char *aside_keys_path(arena_t *arena, const char *data, const char *kept) {
    return arena_printf(arena, "%s%s", own_keys(arena, data), strrchr(kept, '.'));
}

err_t aside_keys_add_settings(const char *data, const char *keys, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *settings = arena_printf(&arena, "%s/settings" SETTINGS_NAME, data);
    text_t json = {.arena = &arena};
    if (fs_is_missing(settings))
        text_add(&json, "{}");
    else if (fs_read(settings, KEYRING_FILE_MAX_BYTES, &json, NULL))
        return ERR_OK;
    return fs_replace(arena_printf(&arena, "%s" SETTINGS_NAME, keys), text_str(&json), json.len,
                      0600, why);
}

static err_t copy_file(arena_t *arena, const char *from, const char *to, mode_t mode, why_t *why) {
    CLEANUP(close_fdp) int fd = fs_open(from, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0);
    text_t text = {.arena = arena};
    if (fd < 0) return why_errno(why, errno, "open %s", from);
    const err_t err = fs_read_fd(fd, from, KEYRING_FILE_MAX_BYTES, &text, why);
    return err ? err : fs_replace(to, text_str(&text), text.len, mode, why);
}

static err_t copy_link(const char *from, const char *to, why_t *why) {
    char target[PATH_MAX] = "";
    if (readlink(from, target, sizeof target - 1) < 0 || symlink(target, to))
        return why_errno(why, errno, "copy the link %s", from);
    return ERR_OK;
}

static err_t copy_tree(arena_t *arena, const char *from, const char *to, int depth, why_t *why) {
    const char **names = NULL;
    size_t len = 0;
    struct stat st;
    if (lstat(from, &st)) return why_errno(why, errno, "%s", from);
    if (S_ISLNK(st.st_mode)) return copy_link(from, to, why);
    if (S_ISREG(st.st_mode)) return copy_file(arena, from, to, st.st_mode & 0777, why);
    if (!S_ISDIR(st.st_mode) || depth > DEPTH_MAX) return ERR_OK;
    err_t err = fs_make_dirs(to, st.st_mode & 0777, why);
    if (!err) err = files_list(files_real(), from, arena, &names, &len, why);
    for (size_t i = 0; !err && i < len; i++)
        err = copy_tree(arena, arena_printf(arena, "%s/%s", from, names[i]),
                        arena_printf(arena, "%s/%s", to, names[i]), depth + 1, why);
    return err;
}

// The copy gets its name last, so that a partial one never comes back.
static err_t copy_keys(arena_t *arena, const char *data, const char *copy, why_t *why) {
    const char *made = arena_printf(arena, "%s.new", copy);
    (void)!tree_remove(made, TREE_MOUNTS_STAY, NULL);
    err_t err = copy_tree(arena, own_keys(arena, data), made, 0, why);
    if (!err) err = aside_keys_add_settings(data, made, why);
    if (!err) err = files_rename(files_real(), made, copy, why);
    if (err) (void)!tree_remove(made, TREE_MOUNTS_STAY, NULL);
    fs_sync_parent(copy);
    return err;
}

void aside_keys_copy(const char *dir, const char *kept) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!kept || fs_is_missing(kept) || !has_suffix(dir, STORE_NAME)) return;
    const char *data = arena_strndup(&arena, dir, strlen(dir) - strlen(STORE_NAME));
    const char *keys = own_keys(&arena, data), *copy = aside_keys_path(&arena, data, kept);
    why_t why;
    // No copy could come back in the place of a mount point.
    if (!fs_has_content(keys) || !fs_is_missing(copy) || offline_check_replaceable(keys, NULL))
        return;
    if (copy_keys(&arena, data, copy, &why))
        log_warn("store", "%s is kept without its keys and settings: %s", kept, why.text);
}
