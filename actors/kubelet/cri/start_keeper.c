#include "actors/kubelet/cri/start_keeper.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <sys/socket.h>
#include <sys/un.h>

static int open_socket(const char *run_dir, struct sockaddr_un *ret_address) {
    *ret_address = (struct sockaddr_un){.sun_family = AF_UNIX};
    snprintf(ret_address->sun_path, sizeof ret_address->sun_path, "%s/containerd.keep", run_dir);
    return socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

int start_keeper_listen(const char *run_dir, why_t *why) {
    struct sockaddr_un address;
    CLEANUP(close_fdp) int fd = open_socket(run_dir, &address);
    if (fd >= 0) (void)fs_unlink(address.sun_path);
    if (fd >= 0 && !bind(fd, (struct sockaddr *)&address, sizeof address) && !listen(fd, SOMAXCONN))
        return x_steal_fd(&fd);
    (void)why_errno(why, errno, "listen on %s", address.sun_path);
    return -1;
}

err_t start_keeper_keep(const char *run_dir, int connection, why_t *why) {
    struct sockaddr_un address;
    CLEANUP(close_fdp) int fd = open_socket(run_dir, &address);
    union {
        char bytes[CMSG_SPACE(sizeof connection)];
        struct cmsghdr header;
    } control = {};
    control.header = (struct cmsghdr){.cmsg_len = CMSG_LEN(sizeof connection),
                                      .cmsg_level = SOL_SOCKET,
                                      .cmsg_type = SCM_RIGHTS};
    memcpy(CMSG_DATA(&control.header), &connection, sizeof connection);
    const struct msghdr message = {.msg_iov = &(struct iovec){.iov_base = &(char){0}, .iov_len = 1},
                                   .msg_iovlen = 1,
                                   .msg_control = &control,
                                   .msg_controllen = sizeof control};
    if (fd < 0 || connect(fd, (struct sockaddr *)&address, sizeof address) ||
        sendmsg(fd, &message, MSG_NOSIGNAL) < 0)
        return why_errno(why, errno, "send to %s", address.sun_path);
    return ERR_OK;
}
