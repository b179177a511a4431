#include "actors/kubelet/host/volume_group.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static mode_t wanted_mode(const struct stat *st) {
    enum { OF_FILES = 0660, OF_FOLDERS = S_ISGID | 0770 };
    return st->st_mode | (S_ISDIR(st->st_mode) ? OF_FOLDERS : S_ISLNK(st->st_mode) ? 0 : OF_FILES);
}

bool volume_group_is_set(const char *folder, gid_t group) {
    struct stat st;
    return stat(folder, &st) == 0 && st.st_gid == group && st.st_mode == wanted_mode(&st);
}

err_t volume_group_set(int dir, const char *name, gid_t group, why_t *why) {
    struct stat st;
    int fd CLEANUP(close_fdp) = openat(dir, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st))
        return errno == ENOENT ? ERR_OK : why_errno(why, errno, "%s", name);
    bool has_group = st.st_gid == group;
    if (!has_group && fchownat(fd, "", (uid_t)-1, group, AT_EMPTY_PATH))
        return why_errno(why, errno, "%s", name);
    if (S_ISLNK(st.st_mode) || (has_group && st.st_mode == wanted_mode(&st))) return ERR_OK;
    char path[32]; // fchmod does not take a descriptor with O_PATH
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    return chmod(path, wanted_mode(&st) & ALLPERMS) ? why_errno(why, errno, "%s", name) : ERR_OK;
}
