// restrict_files - the Landlock rules of a confined process. See restrict.h.
#include "runtime/base/check.h"
#include "runtime/confine/restrict.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

// The first ABI cannot allow a rename between folders. Debian 12's header has no scopes.
enum { ABI_MIN = 2, ABI_WITH_SCOPES = 6, SCOPE_SOCKETS_AND_SIGNALS = 3 };
typedef struct {
    uint64_t files, network, scopes;
} landlock_ruleset_t;

#define READING (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)
#define WRITING                                                                                  \
    (LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_MAKE_REG | LANDLOCK_ACCESS_FS_MAKE_DIR | \
     LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR | LANDLOCK_ACCESS_FS_REFER)
#define ALL_RIGHTS ((LANDLOCK_ACCESS_FS_REFER << 1) - 1)

static bool allow(int ruleset, const char *path, uint64_t rights) {
    CLEANUP(close_fdp) int fd = open(path, O_PATH | O_CLOEXEC);
    const struct landlock_path_beneath_attr rule = {rights, fd};
    return fd >= 0 &&
           !syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
}

err_t restrict_files(const jail_t *jail, why_t *why) {
    long abi = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
    if (abi < ABI_MIN) return why_set(why, ERR_UNSUPPORTED, "the kernel has no Landlock");
    const landlock_ruleset_t handled = {.files = ALL_RIGHTS,
                                        .scopes =
                                            abi < ABI_WITH_SCOPES ? 0 : SCOPE_SOCKETS_AND_SIGNALS};
    CLEANUP(close_fdp)
    int ruleset = (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
    bool is_ok = ruleset >= 0 && allow(ruleset, "/", READING);
    if (is_ok && jail->is_client) is_ok = allow(ruleset, JAIL_NAMES, READING | WRITING);
    for (size_t i = 0; is_ok && i < jail->folders_len; i++)
        if (jail->folders[i].kind != JAIL_SOCKETS)
            is_ok = allow(ruleset, jail->folders[i].path, READING | WRITING);
    if (!is_ok || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) ||
        syscall(SYS_landlock_restrict_self, ruleset, 0))
        return why_errno(why, errno, "set the rules of Landlock");
    return ERR_OK;
}
