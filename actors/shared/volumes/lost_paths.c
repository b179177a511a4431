#include "actors/shared/volumes/lost_paths.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/base/fs.h"

err_t lost_paths_mark(const char *data_dir, why_t *why) {
    CLEANUP(free_charp) char *pods = str_printf("%s/pods", data_dir);
    CLEANUP(free_charp) char *mark = str_printf("%s/" LOST_PATHS_MARK, data_dir);
    return fs_is_missing(pods) ? fs_replace(mark, "", 0, 0600, why) : ERR_OK;
}

err_t lost_paths_check(const char *data_dir, const char *path, const char *type, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" LOST_PATHS_MARK, data_dir);
    const bool is_made = is_empty(type) || has_suffix(type, "OrCreate");
    if (!is_made || !host_data_may_be_at(path, type) || fs_is_missing(mark) || !fs_is_missing(path))
        return ERR_OK;
    return why_set(
        why, ERR_NOT_FOUND,
        "hostPath %s is missing, and the machine that this one replaces may have had "
        "data there. If it has joined the backups, `troupe restore --volumes` fetches it. "
        "Else put the data back, or create it empty. To have all such paths created "
        "again, delete %s",
        path, mark);
}
