#include "cli/dev/containers/slirp.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { ANSWER_MAX_BYTES = 16 << 20, ANSWER_MAX_NODES = 1 << 20, ANSWER_TIMEOUT_S = 5 };

// Pods must not reach what the user runs on loopback.
[[noreturn]] static void become_slirp(const char *folder, pid_t site, int socket_fd) {
    arena_t arena = {0};
    (void)unlink(arena_printf(&arena, "%s/" SITE_SLIRP, folder));
    const char *const argv[] = {"slirp4netns",
                                ("--cidr=" SITE_NETWORK),
                                "--disable-host-loopback",
                                "--enable-seccomp",
                                arena_printf(&arena, "--api-socket=%s/" SITE_SLIRP, folder),
                                arena_printf(&arena, "--ready-fd=%d", dup(socket_fd)),
                                arena_printf(&arena, "--exit-fd=%d", dup(socket_fd)),
                                arena_printf(&arena, "%d", site),
                                SLIRP_DEVICE,
                                NULL};
    execvp(argv[0], (char *const *)(const void *)argv);
    _exit(1);
}

// Each byte from the site starts the program, which then sends "1". Its exit is reported by "x".
[[noreturn]] static void keep_slirp(const char *folder, pid_t site, int socket_fd) {
    for (char go; read(socket_fd, &go, 1) == 1;) {
        const pid_t pid = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, NULL);
        if (!pid) become_slirp(folder, site, socket_fd);
        if (pid > 0) spawn_wait(pid);
        if (write(socket_fd, "x", 1) != 1) break;
    }
    _exit(0);
}

err_t slirp_prepare(slirp_t *slirp, const char *folder, why_t *why) {
    int fds[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds))
        return why_errno(why, errno, "socketpair");
    const pid_t site = getpid();
    *slirp = (slirp_t){
        spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL, .name = "troupe:slirp"}, why), fds[0]};
    if (!slirp->pid) close(fds[0]);
    if (!slirp->pid) keep_slirp(folder, site, fds[1]);
    close(fds[1]);
    return slirp->pid < 0 ? ERR_EXHAUSTED : ERR_OK;
}

err_t slirp_start(const slirp_t *slirp, why_t *why) {
    char ready;
    if (write(slirp->socket_fd, "", 1) == 1 && read(slirp->socket_fd, &ready, 1) == 1 &&
        ready == '1')
        return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "slirp4netns has exited; --verbose shows its message");
}

void slirp_stop(const slirp_t *slirp) {
    if (slirp->pid > 0 && !shutdown(slirp->socket_fd, SHUT_RDWR)) spawn_wait(slirp->pid);
}

err_t slirp_restart(const slirp_t *slirp, why_t *why) {
    char exited;
    (void)!read(slirp->socket_fd, &exited, 1);
    return slirp_start(slirp, why);
}

// Returns the answer; NULL: there is none.
static const node_t *call(arena_t *arena, const char *folder, const char *request) {
    const struct timeval timeout = {.tv_sec = ANSWER_TIMEOUT_S};
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    (void)snprintf(to.sun_path, sizeof to.sun_path, "%s/" SITE_SLIRP, folder);
    CLEANUP(close_fdp) int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    text_t answer = {.arena = arena};
    node_t *tree;
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout) ||
        connect(fd, (struct sockaddr *)&to, sizeof to) ||
        send(fd, request, strlen(request), MSG_NOSIGNAL) < 0 || shutdown(fd, SHUT_WR) ||
        fs_read_fd(fd, SITE_SLIRP, ANSWER_MAX_BYTES, &answer, NULL) ||
        node_parse_json(arena, text_str(&answer), answer.len, ANSWER_MAX_NODES, &tree, NULL))
        return NULL;
    return tree;
}

int64_t slirp_add(const char *folder, const slirp_forward_t *f) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *request =
        json_printf(&arena,
                    "{'execute':'add_hostfwd','arguments':{'proto':'%s','host_addr':'%s',"
                    "'host_port':%d,'guest_addr':'%s','guest_port':%d}}",
                    f->is_udp ? "udp" : "tcp", f->host_address, f->host_port, f->address, f->port);
    const node_t *id = node_get(node_get(call(&arena, folder, request), "return"), "id");
    int64_t number;
    return id && node_is_int(id, &number) ? number : 0;
}

void slirp_remove(const char *folder, int64_t number) {
    CLEANUP(arena_done) arena_t arena = {0};
    (void)call(&arena, folder,
               json_printf(&arena, "{'execute':'remove_hostfwd','arguments':{'id':%lld}}",
                           (long long)number));
}

// Unlike the other answers, the list has no member "return".
void slirp_remove_after_first(const char *folder) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *request = json_printf(&arena, "{'execute':'list_hostfwd'}");
    const node_t *list = node_get(call(&arena, folder, request), "entries");
    if (!list || list->type != NODE_LIST || !list->first) return;
    for (const node_t *one = list->first->next; one; one = one->next) {
        int64_t number;
        if (node_get(one, "id") && node_is_int(node_get(one, "id"), &number))
            slirp_remove(folder, number);
    }
}
