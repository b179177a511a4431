#include "actors/shared/command/dev_shell.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include <limits.h>
#include <unistd.h>

#define SOCKET_VARIABLE "TROUPE_SOCKET="
enum { ANCESTORS_MAX = 32, ENVIRONMENT_MAX_BYTES = 4 << 20 };

bool dev_shell_is_socket(const char *socket) {
    const char *slash = strrchr(socket, '/');
    CLEANUP(free_charp)
    char *mark = str_printf("%.*s" DEV_MARK, slash ? (int)(slash + 1 - socket) : 0, socket);
    return !access(mark, F_OK);
}

static bool has_dev_socket(arena_t *arena, int64_t pid) {
    text_t all = {.arena = arena};
    if (fs_read(arena_printf(arena, "/proc/%lld/environ", (long long)pid), ENVIRONMENT_MAX_BYTES,
                &all, NULL))
        return false;
    for (size_t at = 0; at < all.len; at += strlen(all.at + at) + 1)
        if (has_prefix(all.at + at, SOCKET_VARIABLE "/"))
            return dev_shell_is_socket(all.at + at + strlen(SOCKET_VARIABLE));
    return false;
}

static bool is_below_dev_shell(void) {
    CLEANUP(arena_done) arena_t arena = {0};
    int64_t pid = getpid();
    for (int i = 0; i < ANCESTORS_MAX && pid > 1; i++) {
        if (has_dev_socket(&arena, pid)) return true;
        pid = fs_number_after(arena_printf(&arena, "/proc/%lld/status", (long long)pid), "PPid:");
    }
    return false;
}

err_t dev_shell_refuse(why_t *why) {
    char host[HOST_NAME_MAX + 1] = "";
    if (!is_below_dev_shell()) return ERR_OK;
    (void)gethostname(host, sizeof host - 1);
    return why_set(why, ERR_CONFLICT,
                   "this shell has a cluster of `troupe dev`, but the command would act on the "
                   "real cluster of this machine, %s. Leave sudo out, or use another shell",
                   host);
}
