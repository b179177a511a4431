#include "cli/dev/containers/user_namespace.h"
#include "runtime/base/fs.h"
#include "runtime/format/number.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/program.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <sched.h>
#include <sys/socket.h>
#include <unistd.h>

enum { FIRST_SUBORDINATE_ID = 100000, FILE_MAX_BYTES = 64 << 20, PASSWD_BYTES = 16384 };

id_range_t id_range_find(const char *text, const char *user, int64_t uid) {
    CLEANUP(free_charp) char *copy = str_dup(text);
    id_range_t range = {.first_free = FIRST_SUBORDINATE_ID};
    for (char *rest = copy, *line; (line = strsep(&rest, "\n"));) {
        const char *owner = strsep(&line, ":");
        int64_t first, count, number;
        if (!number_parse(strsep(&line, ":"), 1, UINT32_MAX, &first) ||
            !number_parse(line, 1, UINT32_MAX, &count))
            continue;
        if (first + count > range.first_free) range.first_free = first + count;
        const bool is_ours = streq(owner, user) || number_parse(owner, uid, uid, &number);
        if (is_ours && count >= USER_NAMESPACE_IDS_MIN && count > range.count) {
            range.first = first;
            range.count = count;
        }
    }
    return range;
}

const char *user_namespace_user(arena_t *arena) {
    struct passwd entry, *found = NULL;
    (void)getpwuid_r(geteuid(), &entry, arena_alloc(arena, PASSWD_BYTES), PASSWD_BYTES, &found);
    return found ? found->pw_name : arena_printf(arena, "%u", geteuid());
}

id_range_t id_range_read(const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    (void)!fs_read(path, FILE_MAX_BYTES, &text, NULL);
    return id_range_find(text_str(&text), user_namespace_user(&arena), geteuid());
}

// ---- entering -----------------------------------------------------------------------------------
// `kind` is "uid" or "gid". Root needs no range and no helper: it keeps its ids.
static err_t write_map(pid_t pid, const char *kind, unsigned own, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!geteuid()) {
        const char *map = arena_printf(&arena, "0 0 %d\n", USER_NAMESPACE_IDS_MIN + 1);
        return fs_write(arena_printf(&arena, "/proc/%d/%s_map", pid, kind), map, strlen(map), why);
    }
    const id_range_t range = id_range_read(arena_printf(&arena, "/etc/sub%s", kind));
    const char *const argv[] = {arena_printf(&arena, "new%smap", kind),
                                arena_printf(&arena, "%d", pid),
                                "0",
                                arena_printf(&arena, "%u", own),
                                "1",
                                "1",
                                arena_printf(&arena, "%lld", (long long)range.first),
                                arena_printf(&arena, "%lld", (long long)range.count),
                                NULL};
    text_t errors = {.arena = &arena};
    if (!program_run(argv, NULL, NULL, &errors)) return ERR_OK;
    return why_set(why, ERR_PERMISSION, "%s has failed: %.*s", argv[0],
                   (int)strcspn(text_str(&errors), "\n"), text_str(&errors));
}

// Only a process outside of the namespace can write its maps.
[[noreturn]] static void be_mapper(pid_t pid, int socket_fd) {
    why_t why = {0};
    char go;
    if (read(socket_fd, &go, 1) != 1) _exit(1);
    const bool has_failed =
        write_map(pid, "uid", geteuid(), &why) || write_map(pid, "gid", getegid(), &why);
    (void)!write(socket_fd, &why, sizeof why);
    _exit(has_failed);
}

static err_t refuse(int code, why_t *why) {
    static const struct {
        const char *file, *value, *cure;
    } switches[] = {
        {"/proc/sys/kernel/apparmor_restrict_unprivileged_userns", "1\n",
         "kernel.apparmor_restrict_unprivileged_userns=0"},
        {"/proc/sys/kernel/unprivileged_userns_clone", "0\n", "kernel.unprivileged_userns_clone=1"},
        {"/proc/sys/user/max_user_namespaces", "0\n", "user.max_user_namespaces=15000"},
    };
    for (size_t i = 0; i < LENGTH_OF(switches); i++) {
        char value[16];
        if (fs_read_start(switches[i].file, value, sizeof value) && streq(value, switches[i].value))
            return why_set(why, ERR_PERMISSION,
                           "this computer restricts user namespaces. To allow them until the next "
                           "boot:\n    sudo sysctl -w %s",
                           switches[i].cure);
    }
    return why_errno(why, code, "make a user namespace (a container must be privileged for that)");
}

err_t user_namespace_enter(int more, why_t *why) {
    int fds[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, fds))
        return why_errno(why, errno, "socketpair");
    const pid_t own = getpid(), mapper = spawn_fork(&(spawn_copy_t){0}, why);
    if (!mapper) close(fds[0]);
    if (!mapper) be_mapper(own, fds[1]);
    close(fds[1]);
    why_t problem = {"the helper that maps the ids has exited"};
    const int code = mapper > 0 && unshare(CLONE_NEWUSER) ? errno : 0;
    if (mapper > 0 && !code && write(fds[0], "", 1) == 1)
        (void)!read(fds[0], &problem, sizeof problem);
    close(fds[0]);
    if (mapper < 0) return ERR_EXHAUSTED;
    const bool is_mapped = !spawn_wait(mapper);
    if (code) return refuse(code, why);
    if (!is_mapped) return why_set(why, ERR_PERMISSION, "%s", problem.text);
    return unshare(more) ? refuse(errno, why) : ERR_OK;
}

void user_namespace_remove(const char *path) {
    const pid_t pid = spawn_fork(&(spawn_copy_t){0}, NULL);
    if (!pid) _exit(user_namespace_enter(0, NULL) || tree_remove(path, TREE_MOUNTS_STAY, NULL));
    if (pid > 0) spawn_wait(pid);
}
