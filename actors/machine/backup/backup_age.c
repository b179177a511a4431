#include "actors/machine/backup/backup_age.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

bool backup_is_encrypted(const char *path) {
    char start[sizeof "age-encryption.org/"];
    return fs_read_start(path, start, sizeof start) && streq(start, "age-encryption.org/");
}

// age prints the cause of a failure itself.
static err_t run_age(const char *const *argv, const char *from, int to, const char *failure,
                     why_t *why) {
    CLEANUP(close_fdp) int input = open(from, O_RDONLY | O_CLOEXEC);
    if (input < 0) return why_errno(why, errno, "%s", from);
    pid_t pid;
    int code =
        spawn_start(&(spawn_t){argv, .fds = {{input, STDIN_FILENO}, {to, STDOUT_FILENO}}}, &pid);
    if (code) return why_errno(why, code, "encrypted backups need the package age");
    return spawn_wait(pid) ? why_set(why, ERR_INVALID, "%s", failure) : ERR_OK;
}

err_t backup_encrypt(arena_t *arena, const char *from, const char *to,
                     const config_strings_t *recipients, why_t *why) {
    const char **argv = ARENA_ARRAY(arena, const char *, recipients->len + 2);
    argv[0] = "age";
    for (size_t i = 0; i < recipients->len; i++)
        argv[i + 1] = arena_printf(arena, "--recipient=%s", recipients->at[i]);
    (void)unlink(to);
    CLEANUP(close_fdp) int fd = open(to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return why_errno(why, errno, "%s", to);
    err_t err =
        run_age(argv, from, fd, "age could not encrypt; check `recipients` and the disk", why);
    return !err && fsync(fd) ? why_errno(why, errno, "%s", to) : err;
}

err_t backup_decrypt(const char *from, const char *identity, int *ret_fd, why_t *why) {
    const char *const argv[] = {"age", "--decrypt", "--identity", identity, NULL};
    *ret_fd = memfd_create("backup", MFD_CLOEXEC);
    if (*ret_fd < 0) return why_errno(why, errno, "memfd_create");
    return run_age(
        argv, from, *ret_fd,
        "age could not decrypt the backup: the key is another one, or the file is damaged", why);
}
