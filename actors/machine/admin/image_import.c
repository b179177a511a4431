#include "actors/machine/admin/image_import.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/images/registry.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

enum { BLOCK_BYTES = 1 << 20, PROGRESS_MS = 200, MIB_SHIFT = 20 };
enum { UNPACK_TIMEOUT_MS = 60 * 60 * 1000 };

typedef struct {
    const char *name;
    int fd;
    char *block;
    size_t len; // in the block; 0: the end
} archive_input_t;

// ---- copying ------------------------------------------------------------------------------------
static err_t read_block(archive_input_t *in, why_t *why) {
    for (in->len = 0; in->len < BLOCK_BYTES;) {
        ssize_t got = read(in->fd, in->block + in->len, BLOCK_BYTES - in->len);
        if (got < 0) return why_errno(why, errno, "read %s", in->name);
        if (!got) break;
        in->len += (size_t)got;
    }
    return ERR_OK;
}

static err_t write_block(const archive_input_t *in, int to, why_t *why) {
    for (size_t at = 0; at < in->len;) {
        ssize_t put = write(to, in->block + at, in->len - at);
        if (put < 0) return why_errno(why, errno, "copy %s", in->name);
        at += (size_t)put;
    }
    return ERR_OK;
}

static err_t copy_all(archive_input_t *in, int to, why_t *why) {
    struct stat st = {0};
    (void)fstat(in->fd, &st);
    long long bytes = 0;
    int64_t due_ms = isatty(STDERR_FILENO) ? 0 : INT64_MAX;
    err_t err = ERR_OK;
    while (!err && in->len) {
        bytes += (long long)in->len;
        if (clock_monotonic_ms() >= due_ms) {
            due_ms = clock_monotonic_ms() + PROGRESS_MS;
            fprintf(stderr, "\r%s: %lld", in->name, bytes >> MIB_SHIFT);
            if (st.st_size) fprintf(stderr, " of %lld", (long long)st.st_size >> MIB_SHIFT);
            fputs(" MiB", stderr);
        }
        err = write_block(in, to, why);
        if (!err) err = read_block(in, why);
    }
    if (due_ms != INT64_MAX) fputs("\r\033[K", stderr);
    return err;
}

// Returns the program that unpacks a file which begins so; NULL: it is not compressed.
static const char *unpacker_of(const archive_input_t *in) {
    static const char *const marks[][2] = {
        {"\037\213", "gzip"}, {"\050\265\057\375", "zstd"}, {"\3757zXZ", "xz"}, {"BZh", "bzip2"}};
    for (size_t i = 0; i < LENGTH_OF(marks); i++)
        if (in->len >= strlen(marks[i][0]) && !memcmp(in->block, marks[i][0], strlen(marks[i][0])))
            return marks[i][1];
    return NULL;
}

static err_t copy_through(archive_input_t *in, const char *program, int to, why_t *why) {
    int pipe_fds[2];
    if (pipe2(pipe_fds, O_CLOEXEC)) return why_errno(why, errno, "pipe");
    const char *argv[] = {program, "-dc", NULL};
    pid_t pid;
    int code =
        spawn_start(&(spawn_t){argv, .fds = {{pipe_fds[0], STDIN_FILENO}, {to, STDOUT_FILENO}}},
                    &pid);
    close(pipe_fds[0]);
    signal(SIGPIPE, SIG_IGN);
    err_t err = code ? why_errno(why, code, "%s needs the program %s", in->name, program)
                     : copy_all(in, pipe_fds[1], why);
    close(pipe_fds[1]);
    if (!code && spawn_wait(pid))
        err = why_set(why, ERR_INVALID, "%s could not unpack %s", program, in->name);
    return err;
}

static err_t copy_plain(archive_input_t *in, int to, why_t *why) {
    err_t err = read_block(in, why);
    if (err) return err;
    const char *program = unpacker_of(in);
    return program ? copy_through(in, program, to, why) : copy_all(in, to, why);
}

// ---- naming -------------------------------------------------------------------------------------
// An image that has only a tag is named after its file, which here is the number of a descriptor.
static err_t check_names(const char *source, const char *const *names, int fd, why_t *why) {
    CLEANUP(free_charp) char *nameless = str_printf("docker.io/library/%d:", fd);
    if (!*names)
        return why_set(why, ERR_INVALID,
                       "%s is no complete OCI or Docker archive with a named image", source);
    for (; *names; names++)
        if (has_prefix(*names, nameless))
            return why_set(why, ERR_INVALID,
                           "an image in %s has only the tag %s; save it with its whole name",
                           source, *names + strlen(nameless));
    return ERR_OK;
}

// The copy has no name until it is complete, so an interrupted import leaves nothing.
err_t image_import(arena_t *arena, const char *source, const image_folder_t *folder,
                   image_import_t *ret, why_t *why) {
    bool is_stdin = streq(source, "-");
    if (is_stdin && isatty(STDIN_FILENO))
        return why_set(why, ERR_USAGE, "standard input is a terminal; name a file");
    CLEANUP(close_fdp) int from = is_stdin ? dup(STDIN_FILENO) : open(source, O_RDONLY | O_CLOEXEC);
    if (from < 0) return why_errno(why, errno, "%s", source);
    err_t err = fs_make_dirs(folder->path, 0700, why);
    if (err) return err;
    CLEANUP(close_fdp) int to = open(folder->path, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    if (to < 0) return why_errno(why, errno, "write to %s", folder->path);
    CLEANUP(free_charp) char *block = mem_new(BLOCK_BYTES);
    archive_input_t in = {is_stdin ? "standard input" : source, from, block};
    err = copy_plain(&in, to, why);
    if (err) return err;
    const char *copy = arena_printf(arena, "/proc/self/fd/%d", to);
    ret->names = registry_archive_names(arena, copy);
    err = check_names(in.name, ret->names, to, why);
    if (err) return err;
    // The folder is locked only after the long sync.
    if (fsync(to)) return why_errno(why, errno, "write to %s", folder->path);
    return image_folder_add_import(folder, arena, to, ret->names, &ret->path, why);
}

image_folder_t image_import_folder(arena_t *arena, const char *images_dir, const char *data_dir) {
    return (image_folder_t){.path = images_dir,
                            .unpacked = arena_printf(arena, "%s/" IMAGE_FOLDER_UNPACKED, data_dir)};
}

err_t image_import_remove(arena_t *arena, const image_folder_t *folder, const char *const *words,
                          size_t len, text_t *done, why_t *why) {
    const char **names = ARENA_ARRAY(arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) {
        CLEANUP(free_charp) char *name = image_whole_name(words[i]);
        if (!name) return why_set(why, ERR_INVALID, "\"%s\" is no name of an image", words[i]);
        names[i] = arena_strdup(arena, name);
    }
    return image_folder_remove(folder, names, done, why);
}

err_t image_import_unpack(runtime_client_t *client, const char *name, why_t *why) {
    Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = name};
    Cri__PullImageRequest request = {.base.descriptor = &cri__pull_image_request__descriptor,
                                     .image = &spec};
    client->timeout_ms = UNPACK_TIMEOUT_MS;
    return runtime_client_call(client, "ImageService/PullImage", &request.base,
                               &cri__pull_image_response__descriptor, NULL, why);
}

err_t image_import_unpack_all(const char *data_dir, const char *socket, const char *run_dir,
                              const char *const *names, text_t *done, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(close_fdp) int hold = -1;
    err_t err = pull_settings_hold_folder(&arena, data_dir, &hold, why);
    if (err) return err;
    runtime_client_t client;
    err = runtime_client_open(&client, &arena, socket, run_dir, why);
    for (; !err && *names; names++) {
        err = image_import_unpack(&client, *names, why);
        if (!err) text_addf(done, "unpacked %s\n", *names);
    }
    runtime_client_close(&client);
    return err;
}
