#include "actors/kubelet/host/volume_group.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "runtime/base/text.h"
#include "runtime/io/beneath.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static mode_t wanted_mode(const struct stat *st) {
    enum { OF_FILES = 0660, OF_FOLDERS = S_ISGID | 0770 };
    return st->st_mode | (S_ISDIR(st->st_mode) ? OF_FOLDERS : S_ISLNK(st->st_mode) ? 0 : OF_FILES);
}

static bool is_set(const char *folder, gid_t group) {
    struct stat st;
    return stat(folder, &st) == 0 && st.st_gid == group && st.st_mode == wanted_mode(&st);
}

// An entry that is gone is no error.
static err_t set_entry(int dir, const char *name, gid_t group, why_t *why) {
    struct stat st;
    int fd CLEANUP(close_fdp) = openat(dir, name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st))
        return errno == ENOENT ? ERR_OK : why_errno(why, errno, "%s", name);
    bool has_group = st.st_gid == group;
    if (!has_group && fchownat(fd, "", (uid_t)-1, group, AT_EMPTY_PATH))
        return why_errno(why, errno, "%s", name);
    if (S_ISLNK(st.st_mode) || (has_group && st.st_mode == wanted_mode(&st))) return ERR_OK;
    // fchmod does not take a descriptor with O_PATH.
    return chmod(beneath_path(fd).text, wanted_mode(&st) & ALLPERMS)
               ? why_errno(why, errno, "%s", name)
               : ERR_OK;
}

typedef struct {
    gid_t group;
    why_t *first_error;
} volume_group_walk_t;

static void visit(void *arg, int dir, const char *name) {
    const volume_group_walk_t *walk = arg;
    (void)set_entry(dir, name, walk->group, *walk->first_error->text ? NULL : walk->first_error);
}

void volume_group_set_all(const char *folder, const Node__VolumeGroup *group, why_t *first_error) {
    // The dot follows a link that the administrator or a driver has made.
    CLEANUP(free_charp) char *top = str_printf("%s/.", folder);
    volume_group_walk_t walk = {.group = (gid_t)group->id, .first_error = first_error};
    if (group->only_if_top_differs && is_set(top, walk.group)) return;
    disk_use_t files;
    disk_use_begin(&files, top);
    files.visit = visit;
    files.visit_arg = &walk;
    while (disk_use_step(&files, INT32_MAX)) {}
    disk_use_done(&files);
    visit(&walk, AT_FDCWD, top);
}
