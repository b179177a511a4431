#include "runtime/io/tree_remove.h"
#include "runtime/base/canary.h"
#include "runtime/base/text.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

// A folder that lies deeper is moved to the top of the tree. So few descriptors serve any depth.
enum { DEPTH_MAX = 16, SHORT_NAME_BYTES = 32 };

typedef struct {
    DIR *dir;
    char name[NAME_MAX + 1]; // in the folder above
} tree_level_t;

struct tree_removal {
    char *parent; // the path of the folder that holds the tree; owned
    int parent_fd;
    tree_mounts_t mounts;
    tree_level_t levels[DEPTH_MAX];
    size_t depth;      // open levels
    uint64_t moved;    // names the next folder that is moved to the top
    bool has_progress; // in this pass over the top folder
    err_t err;         // the first of this pass
    why_t why;
};

// ---- one entry ----------------------------------------------------------------------------------
static void note_failure(tree_removal_t *r, const char *name, int code) {
    if (r->err || code == ENOENT) return;
    CLEANUP(text_done) text_t path = TEXT_HEAP;
    text_add(&path, r->parent);
    for (size_t i = 0; i < r->depth; i++) text_addf(&path, "%s/", r->levels[i].name);
    text_add(&path, name);
    if (code == EBUSY || code == EXDEV)
        r->err = why_set(&r->why, ERR_CONFLICT, "%s is a mount point; unmount it", path.at);
    else
        r->err = why_errno(&r->why, code, "delete %s", path.at);
}

// Returns 0 or the error's code. A mount point gives EBUSY, whatever is mounted there.
static int unlink_entry(int dir_fd, const char *name) {
    if (unlinkat(dir_fd, name, 0) == 0) return 0;
    return errno == EISDIR && unlinkat(dir_fd, name, AT_REMOVEDIR) == 0 ? 0 : errno;
}

static bool detach(int dir_fd, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("/proc/thread-self/fd/%d/%s", dir_fd, name);
    return umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0;
}

// Deletes a file or an empty folder. Returns true if it is a folder that must be emptied first.
static bool remove_entry(tree_removal_t *r, int dir_fd, const char *name) {
    int code = unlink_entry(dir_fd, name);
    if (code == EBUSY && r->mounts == TREE_MOUNTS_STAY && CANARY(RESET_ENTERS_MOUNTS)) return true;
    while (code == EBUSY && r->mounts == TREE_MOUNTS_DETACH && detach(dir_fd, name))
        code = unlink_entry(dir_fd, name);
    if (code == ENOTEMPTY || code == EEXIST) return true;
    if (code) note_failure(r, name, code);
    r->has_progress |= !code;
    return false;
}

// Without openat2, as in some sandboxes, only the EBUSY of unlink_entry shows a mount point.
static int open_folder(int dir_fd, const char *name) {
    enum { FLAGS = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC };
    struct open_how how = {.flags = FLAGS, .resolve = RESOLVE_NO_XDEV | RESOLVE_NO_SYMLINKS};
    if (CANARY(RESET_ENTERS_MOUNTS)) how.resolve = 0;
    int fd = (int)syscall(SYS_openat2, dir_fd, name, &how, sizeof how);
    return fd < 0 && (errno == ENOSYS || errno == EPERM) ? openat(dir_fd, name, FLAGS) : fd;
}

static void enter(tree_removal_t *r, int dir_fd, const char *name) {
    CLEANUP(close_fdp) int fd = open_folder(dir_fd, name);
    tree_level_t *level = &r->levels[r->depth];
    level->dir = fd < 0 ? NULL : fdopendir(fd);
    if (!level->dir) {
        note_failure(r, name, errno);
        return;
    }
    (void)x_steal_fd(&fd);
    snprintf(level->name, sizeof level->name, "%s", name);
    r->depth++;
}

static void move_to_top(tree_removal_t *r, int dir_fd, const char *name) {
    char target[SHORT_NAME_BYTES];
    int code;
    do {
        snprintf(target, sizeof target, "deep-%llu", (unsigned long long)r->moved++);
        code = renameat(dir_fd, name, dirfd(r->levels[0].dir), target) ? errno : 0;
    } while (code == ENOTEMPTY || code == EEXIST || code == ENOTDIR);
    if (code) note_failure(r, name, code);
    r->has_progress |= !code;
}

// ---- the walk -----------------------------------------------------------------------------------
// A listing may miss entries that came meanwhile, so the top is read until a pass deletes nothing.
static void end_listing(tree_removal_t *r) {
    tree_level_t *level = &r->levels[r->depth - 1];
    if (r->depth == 1 && r->has_progress) {
        r->has_progress = false;
        r->err = ERR_OK;
        rewinddir(level->dir);
        return;
    }
    closedir(level->dir);
    r->depth--;
    if (r->depth && remove_entry(r, dirfd(r->levels[r->depth - 1].dir), level->name))
        note_failure(r, level->name, ENOTEMPTY);
}

bool tree_removal_step(tree_removal_t *r) {
    if (!r->depth) return false;
    DIR *dir = r->levels[r->depth - 1].dir;
    const struct dirent *entry = readdir(dir);
    if (!entry) {
        end_listing(r);
        return r->depth > 0;
    }
    const char *name = entry->d_name;
    if (streq(name, ".") || streq(name, "..") || !remove_entry(r, dirfd(dir), name)) return true;
    if (r->depth < DEPTH_MAX)
        enter(r, dirfd(dir), name);
    else
        move_to_top(r, dirfd(dir), name);
    return true;
}

// Opens the folder that holds the tree. The tree's name goes to levels[0].
static tree_removal_t *open_parent(const char *path, tree_mounts_t mounts) {
    size_t end = strlen(path);
    while (end && path[end - 1] == '/') end--; // "link/" would follow the link
    size_t start = end;
    while (start && path[start - 1] != '/') start--;
    tree_removal_t *r = NEW(tree_removal_t);
    r->parent = str_dup_n(path, start);
    r->parent_fd = -1;
    r->mounts = mounts;
    char *name = r->levels[0].name;
    snprintf(name, sizeof r->levels[0].name, "%.*s", (int)(end - start), path + start);
    if (!*name || streq(name, ".") || streq(name, "..") || end - start > NAME_MAX) {
        r->err = why_set(&r->why, ERR_INVALID, "\"%s\" does not end in a file's name", path);
        return r;
    }
    r->parent_fd = open(start ? r->parent : ".", O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (r->parent_fd < 0) note_failure(r, name, errno);
    return r;
}

static void enter_top(tree_removal_t *r) {
    CLEANUP(free_charp) char *name = str_dup(r->levels[0].name);
    enter(r, r->parent_fd, name);
}

tree_removal_t *tree_removal_new(const char *path, tree_mounts_t mounts) {
    tree_removal_t *r = open_parent(path, mounts);
    if (r->parent_fd >= 0) enter_top(r);
    return r;
}

err_t tree_removal_result(const tree_removal_t *r, why_t *why) {
    assert(!r->depth);
    return r->err ? why_set(why, r->err, "%s", r->why.text) : ERR_OK;
}

void tree_removal_destroy(tree_removal_t **removal) {
    tree_removal_t *r = x_steal(removal);
    if (!r) return;
    while (r->depth) closedir(r->levels[--r->depth].dir);
    close_fdp(&r->parent_fd);
    free(r->parent);
    free(r);
}

err_t tree_remove(const char *path, tree_mounts_t mounts, why_t *why) {
    CLEANUP(tree_removal_destroy) tree_removal_t *r = open_parent(path, mounts);
    const char *name = r->levels[0].name;
    if (r->parent_fd >= 0 && remove_entry(r, r->parent_fd, name)) {
        enter_top(r);
        while (tree_removal_step(r)) {}
        if (remove_entry(r, r->parent_fd, name)) note_failure(r, name, ENOTEMPTY);
    }
    return tree_removal_result(r, why);
}
