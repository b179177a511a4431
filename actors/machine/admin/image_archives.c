#include "actors/machine/admin/image_archives.h"
#include "runtime/base/fs.h"
#include "runtime/format/hex.h"
#include "runtime/linux/program.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <unistd.h>

enum { SHA256_BYTES = 32, CHUNK_BYTES = 64 << 10 };

// Runs `ctr COMMAND VERB [ARGUMENT]`.
static err_t ctr(const char *socket, const char *const words[3], text_t *output, why_t *why) {
    CLEANUP(text_done) text_t errors = TEXT_HEAP;
    const char *const argv[] = {"ctr",
                                "--namespace=k8s.io",
                                "--connect-timeout=2s",
                                "--address",
                                socket,
                                words[0],
                                words[1],
                                words[2],
                                NULL};
    if (!program_run(argv, NULL, output, &errors)) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "`ctr %s %s` has failed. Does Troupe run? %s", words[0],
                   words[1], text_str(&errors));
}

// A file that is gone or cannot be opened is left alone. One that cannot be read is damaged.
static bool is_damaged(int folder, const char *name) {
    CLEANUP(close_fdp) int fd = openat(folder, name, O_RDONLY | O_CLOEXEC);
    gnutls_hash_hd_t state;
    if (fd < 0 || gnutls_hash_init(&state, GNUTLS_DIG_SHA256)) return false;
    uint8_t chunk[CHUNK_BYTES], hash[SHA256_BYTES];
    for (ssize_t len; (len = read(fd, chunk, sizeof chunk)) > 0;)
        (void)gnutls_hash(state, chunk, (size_t)len);
    gnutls_hash_deinit(state, hash);
    char digest[2 * sizeof hash + 1];
    hex_print(hash, sizeof hash, HEX_LOWER, digest);
    return !streq(digest, name);
}

static err_t delete_damaged(arena_t *arena, const char *path, const char *socket, why_t *why) {
    DIR *dir = opendir(path);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "open %s", path);
    err_t err = ERR_OK;
    for (const struct dirent *f; !err && (f = readdir(dir));) {
        if (*f->d_name == '.' || !is_damaged(dirfd(dir), f->d_name)) continue;
        const char *digest = arena_printf(arena, "sha256:%s", f->d_name);
        err = ctr(socket, (const char *[]){"content", "remove", digest}, NULL, why);
        // containerd would delete the file only at its next collection.
        if (!err) (void)unlinkat(dirfd(dir), f->d_name, 0);
        if (!err) printf("deleted the damaged archive %s\n", digest);
    }
    closedir(dir);
    return err;
}

// While containerd has the record of an archive, no pull and no import writes its file again.
static err_t forget_missing(arena_t *arena, const char *path, const char *socket, why_t *why) {
    text_t digests = {.arena = arena};
    err_t err = ctr(socket, (const char *[]){"content", "list", "-q"}, &digests, why);
    char *rest = arena_strdup(arena, text_str(&digests));
    for (const char *digest; !err && (digest = strsep(&rest, "\n"));) {
        if (!has_prefix(digest, "sha256:") ||
            !fs_is_missing(arena_printf(arena, "%s/%s", path, digest + strlen("sha256:"))))
            continue;
        err = ctr(socket, (const char *[]){"content", "remove", digest}, NULL, why);
        if (!err) printf("the archive %s is missing\n", digest);
    }
    return err;
}

err_t image_archives_check(arena_t *arena, const char *data, const char *socket, text_t *lacking,
                           why_t *why) {
    text_t table = {.arena = arena};
    const char *path =
        arena_printf(arena, "%s/containerd/io.containerd.content.v1.content/blobs/sha256", data);
    err_t err = delete_damaged(arena, path, socket, why);
    if (!err) err = forget_missing(arena, path, socket, why);
    if (!err) err = ctr(socket, (const char *[]){"images", "check", NULL}, &table, why);
    // For an image without its configuration the command fails, but prints the whole table.
    if (err && !table.len) return err;
    char *rest = arena_strdup(arena, text_str(&table));
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (!has_prefix(line, "sha256:") &&
            (strstr(line, " incomplete ") || strstr(line, " unavailable ")))
            text_addf(lacking, "  %.*s\n", (int)strcspn(line, " \t"), line);
    return ERR_OK;
}
