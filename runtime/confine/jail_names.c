// jail_names - keeps copies of the machine's files for name lookups in the jail. See jail.h.
//
// A mount or a link would not do: /etc/resolv.conf may be closed to other users, or point into a
// folder that is made later, or made anew.
#include "runtime/base/fs.h"
#include "runtime/confine/jail.h"
#include "runtime/confine/keeper_ops.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_BYTES_MAX = 64 << 20 };

const char *const jail_name_files[JAIL_NAME_FILES] = {"/etc/resolv.conf", "/etc/hosts",
                                                      "/etc/host.conf", "/etc/gai.conf",
                                                      "/etc/nsswitch.conf"};

uint64_t jail_names_stamp(void) {
    uint64_t stamp = 1;
    for (size_t i = 0; i < JAIL_NAME_FILES; i++) {
        struct stat st;
        if (stat(jail_name_files[i], &st)) st = (struct stat){0};
        const uint64_t facts[] = {st.st_ino, (uint64_t)st.st_size, (uint64_t)st.st_ctim.tv_sec,
                                  (uint64_t)st.st_ctim.tv_nsec};
        for (size_t k = 0; k < LENGTH_OF(facts); k++) stamp = stamp * 1000003 + facts[k];
    }
    return stamp;
}

static err_t copy_file(const char *path, why_t *why) {
    CLEANUP(free_charp) char *copy = str_printf(JAIL_NAMES "%s", strrchr(path, '/'));
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    const keeper_reply_t reply =
        keeper_call(keeper_op_read, NULL, &(keeper_request_t){.subject = path});
    CLEANUP(close_fdp) int fd = reply.fd;
    if (reply.err && reply.code == ENOENT) {
        (void)unlink(copy);
        return ERR_OK;
    }
    err_t err = keeper_result(&reply, why);
    if (!err) err = fs_read_fd(fd, path, FILE_BYTES_MAX, &text, why);
    return err ? err : fs_replace_unsynced(copy, text_str(&text), text.len, 0600, why);
}

err_t jail_names_copy(why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < JAIL_NAME_FILES; i++) {
        err_t one = copy_file(jail_name_files[i], why);
        if (one) err = one;
    }
    return err;
}
