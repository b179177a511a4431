#include "actors/shared/volumes/lost_paths.h"
#include "actors/shared/volumes/folder_content.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <fcntl.h>

err_t lost_paths_mark(const char *data_dir, why_t *why) {
    CLEANUP(free_charp) char *pods = str_printf("%s/pods", data_dir);
    CLEANUP(free_charp) char *mark = str_printf("%s/" LOST_PATHS_MARK, data_dir);
    return fs_is_missing(pods) ? fs_replace(mark, "", 0, 0600, why) : ERR_OK;
}

static bool is_being_filled(const char *path) {
    DIR *dir = opendir(path);
    bool is_filling = false;
    for (const struct dirent *e; dir && !is_filling && (e = readdir(dir));)
        is_filling = has_prefix(e->d_name, LOST_PATHS_FETCHED);
    if (dir) closedir(dir);
    return is_filling;
}

static bool is_unfilled_disk(const char *path) {
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) return false;
    const folder_content_t content = folder_content_read(fd);
    return content.has_mount && (!content.has_data || is_being_filled(path));
}

err_t lost_paths_check(const char *data_dir, const char *path, const char *type, why_t *why) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" LOST_PATHS_MARK, data_dir);
    const bool is_made = is_empty(type) || has_suffix(type, "OrCreate");
    if (!host_data_may_be_at(path, type) || fs_is_missing(mark)) return ERR_OK;
    if (is_unfilled_disk(path))
        return why_set(why, ERR_NOT_FOUND,
                       "%s has no data yet, and the machine that this one replaces may "
                       "have had some. "
                       "If it has joined the backups, `troupe restore --volumes` fetches them. "
                       "Else put them back, or create any file there. To end such waits, delete %s",
                       path, mark);
    if (!is_made || !fs_is_missing(path)) return ERR_OK;
    return why_set(
        why, ERR_NOT_FOUND,
        "hostPath %s is missing, and the machine that this one replaces may have had "
        "data there. If it has joined the backups, `troupe restore --volumes` fetches it. "
        "Else put the data back, or create it empty. To have all such paths created "
        "again, delete %s",
        path, mark);
}
