// launcher - the static program at the start of the single file. It unpacks the rest into a folder
// for its version, and runs troupe from there; under the name troupectl it runs that.
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/bundle/single_file.h"
#include "cli/launcher/unpack.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define ADVICE "name another folder in " BUNDLE_VARIABLE

// Another user must not be able to put programs there.
static err_t make_private_base(const char *base, why_t *why) {
    struct stat st;
    if (mkdir(base, 0700) && errno != EEXIST) return why_errno(why, errno, "%s", base);
    if (lstat(base, &st) || !S_ISDIR(st.st_mode) || st.st_uid != geteuid() || (st.st_mode & 077))
        return why_set(why, ERR_PERMISSION, "%s is not a private folder of this user", base);
    return ERR_OK;
}

static err_t choose_base(arena_t *arena, const char *name, const char **ret_base, why_t *why) {
    const char *given = getenv(BUNDLE_VARIABLE), *cache = getenv("XDG_CACHE_HOME"),
               *home = getenv("HOME");
    *ret_base = is_empty(given) ? BUNDLE_BASE : given;
    if (!is_empty(given) || !geteuid()) return fs_make_dirs(*ret_base, 0755, why);
    CLEANUP(free_charp) char *shared = realpath(arena_printf(arena, BUNDLE_BASE "/%s", name), NULL);
    if (shared && unpack_is_whole(shared)) return ERR_OK;
    if (is_empty(cache) && !is_empty(home)) cache = arena_printf(arena, "%s/.cache", home);
    *ret_base = arena_printf(arena, "%s/troupe", or_empty(cache));
    if (!is_empty(cache) && !fs_make_dirs(*ret_base, 0755, NULL) && !access(*ret_base, W_OK))
        return ERR_OK;
    *ret_base = arena_printf(arena, "/tmp/troupe-programs-%u", geteuid());
    return make_private_base(*ret_base, why);
}

static err_t choose_folder(arena_t *arena, const char *name, const char **ret_folder, why_t *why) {
    const char *base;
    err_t err = choose_base(arena, name, &base, why);
    if (err) return err;
    CLEANUP(free_charp) char *real = realpath(base, NULL);
    if (!real) return why_errno(why, errno, "%s", base);
    *ret_folder = arena_printf(arena, "%s/%s", real, name);
    if (strlen(*ret_folder) > UNPACK_FOLDER_MAX || strpbrk(real, ":$\n"))
        return why_set(why, ERR_INVALID, "the path %s is too long, or has a ':' or a '$'", real);
    return ERR_OK;
}

static err_t unpack_once(int self, const single_file_t *file, const char *folder, why_t *why) {
    if (unpack_is_whole(folder)) return ERR_OK;
    err_t err = fs_make_dirs(folder, 0755, why);
    if (err) return err;
    CLEANUP(close_fdp) int lock = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0) return why_errno(why, errno, "%s", folder);
    (void)flock(lock, LOCK_EX); // some network file systems lock no folders
    if (unpack_is_whole(folder)) return ERR_OK;
    size_t len = (size_t)(file->archive_offset + file->archive_bytes);
    const uint8_t *all = mmap(NULL, len, PROT_READ, MAP_PRIVATE, self, 0);
    if (all == MAP_FAILED) return why_errno(why, errno, "read this file");
    return unpack_into(folder, (bytes_t){all + file->archive_offset, (size_t)file->archive_bytes},
                       why);
}

static err_t prepare(arena_t *arena, const char **ret_folder, why_t *why) {
    CLEANUP(close_fdp) int self = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
    single_file_t file;
    if (self < 0) return why_errno(why, errno, "/proc/self/exe");
    if (single_file_read(self, "", &file, NULL))
        return why_set(why, ERR_MALFORMED, "this file is incomplete; get it again");
    mode_t mask = umask(022); // all users run troupectl from root's folder
    err_t err = choose_folder(arena, file.name, ret_folder, why);
    if (!err) err = unpack_once(self, &file, *ret_folder, why);
    umask(mask);
    if (!err) return ERR_OK;
    const char *reason = arena_strdup(arena, why->text);
    if (err == ERR_CORRUPT)
        return why_set(why, err, "this file is damaged (%s); get it again", reason);
    return why_set(why, err, "cannot unpack the programs: %s%s", reason,
                   getenv(BUNDLE_VARIABLE) ? "" : "; or " ADVICE);
}

int main(int argc, char **argv) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *folder = "";
    why_t why;
    if (prepare(&arena, &folder, &why)) {
        fprintf(stderr, "troupe: %s\n", why.text);
        return EXIT_FAILURE;
    }
    if (argc == 2 && streq(argv[1], BUNDLE_UNPACK)) return puts(folder) < 0;
    const char *called = argc ? argv[0] : "", *slash = strrchr(called, '/');
    bool is_client = has_prefix(slash ? slash + 1 : called, "troupectl");
    const char *program = arena_printf(&arena, "%s/bin/troupe%s", folder, is_client ? "ctl" : "");
    execv(program, argv);
    fprintf(stderr, "troupe: cannot run %s: %s. If its disk is mounted with noexec, " ADVICE "\n",
            program, strerror(errno));
    return EXIT_FAILURE;
}
