#include "actors/kubelet/images/unpacker.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/path_probe.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { UNPACK_TIMEOUT_MS = 30 * 60 * 1000 };
#define PART ".part" // the registry does not read a name with a dot at its start

static const char *const formats[][2] = {{".tar.gz", "gzip"},  {".tgz", "gzip"},
                                         {".tar.zst", "zstd"}, {".tzst", "zstd"},
                                         {".tar.xz", "xz"},    {".tar.bz2", "bzip2"}};

static const char *const *format_of(const char *name) {
    for (size_t i = 0; i < LENGTH_OF(formats) && *name != '.'; i++)
        if (has_suffix(name, formats[i][0])) return formats[i];
    return NULL;
}

const char *unpacker_ending(const char *name) {
    const char *const *format = format_of(name);
    return format ? format[0] : NULL;
}

void unpacker_init(unpacker_t *u, const char *archives, const char *copies, uint64_t timer_tag) {
    *u = (unpacker_t){.archives = str_dup(archives), .copies = str_dup(copies)};
    child_init(&u->child, timer_tag);
}

static bool has_time(const char *path, struct timespec time) {
    struct stat st;
    return !stat(path, &st) && st.st_mtim.tv_sec == time.tv_sec &&
           st.st_mtim.tv_nsec == time.tv_nsec;
}

// The copy of NAME.tar.gz is the file NAME.tar.gz in the other folder.
static void remove_old_copies(const unpacker_t *u, arena_t *arena) {
    DIR *dir = opendir(u->copies);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        struct stat st;
        if (stat(arena_printf(arena, "%s/%s", u->archives, e->d_name), &st) ||
            !has_time(arena_printf(arena, "%s/%s", u->copies, e->d_name), st.st_mtim))
            (void)unlinkat(dirfd(dir), e->d_name, 0);
    }
    if (dir) closedir(dir);
}

static const char *failure_key(arena_t *arena, const char *archive, struct timespec time) {
    return arena_printf(arena, "%s %lld.%ld", archive, (long long)time.tv_sec, time.tv_nsec);
}

static void fail(unpacker_t *u, actor_t *me, const char *why) {
    why += strspn(why, "\n");
    log_warn(actor_address(me), "%s is not used: %.*s", u->archive, (int)strcspn(why, "\n"), why);
    map_put(&u->failed, failure_key(actor_arena(me), u->archive, u->modified), u);
}

static void start_if_new(unpacker_t *u, actor_t *me, const char *name, const char *program) {
    arena_t *arena = actor_arena(me);
    const char *archive = arena_printf(arena, "%s/%s", u->archives, name);
    const char *copy = arena_printf(arena, "%s/%s", u->copies, name);
    struct stat st;
    if (stat(archive, &st) || has_time(copy, st.st_mtim) ||
        map_get(&u->failed, failure_key(arena, archive, st.st_mtim)))
        return;
    free(u->archive);
    free(u->copy);
    u->archive = str_dup(archive);
    u->copy = str_dup(copy);
    u->modified = st.st_mtim;
    // With the sync, a power cut leaves no copy with holes.
    static const char script[] = "\"$0\" -dc < \"$1\" > \"$2\" && exec sync \"$2\"";
    const char *part = arena_printf(arena, "%s/" PART, u->copies);
    const char *argv[] = {"sh", "-c", script, program, archive, part, NULL};
    why_t why;
    if (fs_make_dirs(u->copies, 0700, &why) ||
        child_start(&u->child, me, argv, (bytes_t){0}, UNPACK_TIMEOUT_MS, &why))
        fail(u, me, why.text);
}

bool unpacker_run(unpacker_t *u, actor_t *me) {
    if (child_is_running(&u->child)) return true;
    if (path_probe_folder(u->archives, IMAGES_FOLDER_HANG_MS, NULL)) return false;
    remove_old_copies(u, actor_arena(me));
    DIR *dir = opendir(u->archives);
    for (const struct dirent *e; dir && !child_is_running(&u->child) && (e = readdir(dir));) {
        const char *const *format = format_of(e->d_name);
        if (format) start_if_new(u, me, e->d_name, format[1]);
    }
    if (dir) closedir(dir);
    return child_is_running(&u->child);
}

void unpacker_on_child_done(unpacker_t *u, actor_t *me) {
    const char *part = arena_printf(actor_arena(me), "%s/" PART, u->copies);
    const struct timespec times[] = {u->modified, u->modified};
    if (u->child.exit_code || u->child.timed_out)
        fail(u, me, u->child.timed_out ? "unpacking it has timed out" : text_str(&u->child.errors));
    else if (utimensat(AT_FDCWD, part, times, 0) || rename(part, u->copy))
        fail(u, me, strerror(errno));
    else
        log_info(actor_address(me), "%s is unpacked", u->archive);
}

void unpacker_done(unpacker_t *u, actor_t *me) {
    if (!u->archives) return;
    child_done(&u->child, me);
    map_done(&u->failed);
    free(u->archives);
    free(u->copies);
    free(u->archive);
    free(u->copy);
}
