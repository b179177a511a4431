#include "actors/shared/volumes/folder_content.h"
#include "runtime/base/check.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

// A larger tree counts as data. That bounds the time and the depth of the walk.
constexpr int FOLDERS_MAX = 100;

static bool is_mount(int parent, const char *name) {
    constexpr int FLAGS =
        AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_STATX_DONT_SYNC;
    struct statx st;
    return !statx(parent, name, FLAGS, 0, &st) && (st.stx_attributes & STATX_ATTR_MOUNT_ROOT);
}

static bool is_no_content(const char *name) {
    return streq(name, ".") || streq(name, "..") || streq(name, "lost+found");
}

// NOLINTNEXTLINE(misc-no-recursion): FOLDERS_MAX bounds it.
static void read_folder(int parent, const char *name, int *folders, folder_content_t *content) {
    const int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *dir = fd < 0 || ++*folders > FOLDERS_MAX ? nullptr : fdopendir(fd);
    if (!dir) {
        if (fd >= 0) close(fd);
        content->has_data = true;
        return;
    }
    while (!content->has_data) {
        errno = 0;
        const struct dirent *e = readdir(dir);
        if (!e) {
            content->has_data = errno != 0;
            break;
        }
        if (is_no_content(e->d_name)) continue;
        if (is_mount(fd, e->d_name))
            content->has_mount = true;
        else
            read_folder(fd, e->d_name, folders, content);
    }
    closedir(dir);
}

folder_content_t folder_content_read(int fd) {
    folder_content_t content = {.has_data = fgetxattr(fd, FOLDER_HISTORY_ATTRIBUTE, nullptr, 0) > 0,
                                .has_mount = is_mount(fd, "")};
    int folders = 0;
    read_folder(fd, ".", &folders, &content);
    return content;
}
