#include "cli/dev/containers/blob_cache.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define CONTAINERD_BLOBS "containerd/io.containerd.content.v1.content/blobs/sha256"

err_t blob_cache_link_all(const char *from, const char *to, why_t *why) {
    err_t err = fs_make_dirs(to, 0700, why);
    if (err) return err;
    CLEANUP(close_fdp) int target = open(to, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *source = opendir(from);
    for (const struct dirent *e; source && (e = readdir(source));)
        if (*e->d_name != '.' && faccessat(target, e->d_name, F_OK, AT_SYMLINK_NOFOLLOW) &&
            linkat(dirfd(source), e->d_name, target, e->d_name, AT_SYMLINK_FOLLOW))
            err = why_errno(why, errno, "%s/%s must be your own file, on that folder's disk", from,
                            e->d_name);
    if (source) closedir(source);
    return err;
}

void blob_cache_share(const char *cache, const char *data) {
    CLEANUP(free_charp) char *blobs = str_printf("%s/" CONTAINERD_BLOBS, data);
    (void)!blob_cache_link_all(blobs, cache, NULL);
    (void)!blob_cache_link_all(cache, blobs, NULL);
}

typedef struct {
    const char *name;
    int64_t bytes, made_s;
} cached_blob_t;

static int compare_ages(const void *left, const void *right) {
    const cached_blob_t *a = left, *b = right;
    return (a->made_s < b->made_s) - (a->made_s > b->made_s);
}

void blob_cache_trim(const char *cache, int64_t max_bytes) {
    CLEANUP(arena_done) arena_t arena = {0};
    VEC(cached_blob_t) blobs = {0};
    DIR *dir = opendir(cache);
    if (!dir) return;
    struct stat st;
    for (const struct dirent *e; (e = readdir(dir));)
        if (!fstatat(dirfd(dir), e->d_name, &st, AT_SYMLINK_NOFOLLOW) && S_ISREG(st.st_mode))
            vec_push(&blobs,
                     ((cached_blob_t){arena_strdup(&arena, e->d_name), st.st_size, st.st_mtime}));
    if (blobs.len) qsort(blobs.at, blobs.len, sizeof *blobs.at, compare_ages);
    for (size_t i = 0; i < blobs.len; i++) {
        max_bytes -= blobs.at[i].bytes;
        if (max_bytes < 0) (void)unlinkat(dirfd(dir), blobs.at[i].name, 0);
    }
    closedir(dir);
    vec_done(&blobs);
}
