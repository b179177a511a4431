#include "actors/kubelet/logs/log_files.h"
#include "runtime/base/str_list.h"
#include "runtime/base/utf8.h"
#include "runtime/io/beneath.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static err_t open_below(const char *root, const char *path, int *ret_fd, struct stat *ret_about,
                        why_t *why) {
    CLEANUP(close_fdp) int found = beneath_find(root, path);
    if (found >= 0 && !fstat(found, ret_about))
        *ret_fd = beneath_reopen(found, S_ISDIR(ret_about->st_mode) ? O_DIRECTORY : O_RDONLY);
    if (*ret_fd >= 0) return ERR_OK;
    if (errno == EXDEV) return why_set(why, ERR_FORBIDDEN, "the path must not contain ..");
    if (errno == ELOOP || errno == ENXIO)
        return why_set(why, ERR_FORBIDDEN, "links and special files are not served");
    return found < 0 ? why_set(why, ERR_NOT_FOUND, "no such file")
                     : why_errno(why, errno, "open the file");
}

static err_t list(arena_t *arena, int *fd, Node__HostReadLogReply *reply, why_t *why) {
    DIR *dir = fdopendir(*fd);
    if (!dir) return why_errno(why, errno, "list the folder");
    *fd = -1;
    reply->is_folder = true;
    reply->names = ARENA_ARRAY(arena, const char *, LOG_FILES_NAMES_MAX);
    const struct dirent *e;
    while ((e = readdir(dir)) && reply->n_names < LOG_FILES_NAMES_MAX) {
        if (streq(e->d_name, ".") || streq(e->d_name, "..")) continue;
        text_t name = {.arena = arena};
        utf8_add_mended(&name, e->d_name, strlen(e->d_name));
        if (e->d_type == DT_DIR) text_addc(&name, '/');
        reply->names[reply->n_names++] = text_str(&name);
    }
    bool has_more = e != NULL;
    closedir(dir);
    str_list_sort(reply->names, reply->n_names);
    return has_more ? why_set(why, ERR_TOO_LARGE, "the folder has more than %d files",
                              LOG_FILES_NAMES_MAX)
                    : ERR_OK;
}

err_t log_files_read(arena_t *arena, const char *root, const Node__HostReadLog *wanted,
                     Node__HostReadLogReply *reply, why_t *why) {
    int fd CLEANUP(close_fdp) = -1;
    struct stat about = {0};
    err_t err = open_below(root, wanted->path, &fd, &about, why);
    if (err) return err;
    if (S_ISDIR(about.st_mode)) return list(arena, &fd, reply, why);
    reply->size = about.st_size;
    reply->inode = about.st_ino;
    reply->data.data = ARENA_ARRAY(arena, uint8_t, LOG_FILES_PART_BYTES);
    ssize_t got = pread(fd, reply->data.data, LOG_FILES_PART_BYTES, wanted->offset);
    if (got < 0) return why_errno(why, errno, "read the file");
    reply->data.len = (size_t)got;
    return ERR_OK;
}
