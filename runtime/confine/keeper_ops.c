#include "runtime/confine/keeper_ops.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

// ---- files --------------------------------------------------------------------------------------
// O_NONBLOCK keeps a FIFO from holding the keeper.
static void open_file(const char *path, int flags, mode_t mode, keeper_reply_t *reply) {
    struct stat st;
    CLEANUP(close_fdp) int fd = open(path, flags | O_NONBLOCK | O_NOCTTY | O_CLOEXEC, mode);
    if (fd < 0 || fstat(fd, &st) || fcntl(fd, F_SETFL, flags)) return keeper_fail(reply, path);
    errno = EISDIR;
    if (S_ISDIR(st.st_mode)) return keeper_fail(reply, path);
    reply->fd = x_steal_fd(&fd);
}

void keeper_op_read(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    open_file(request->subject, O_RDONLY | ((int)request->number & O_NONBLOCK), 0, reply);
}

void keeper_op_find(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    struct stat st;
    if (lstat(request->subject, &st)) keeper_fail(reply, request->subject);
}

void keeper_op_append(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    open_file(request->subject, O_WRONLY | O_APPEND | O_CREAT, (mode_t)request->number & 0640,
              reply);
}

void keeper_op_remove(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    if (unlink(request->subject)) keeper_fail(reply, request->subject);
}

void keeper_op_rename(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    if (rename(request->subject, request->other)) keeper_fail(reply, request->subject);
}

static int fall_back(fs_call_t call, const char *path, const char *to, int flags, mode_t mode) {
    static keeper_op_fn *const ops[] = {[FS_CALL_OPEN] = keeper_op_read,
                                        [FS_CALL_UNLINK] = keeper_op_remove,
                                        [FS_CALL_RENAME] = keeper_op_rename,
                                        [FS_CALL_FIND] = keeper_op_find};
    keeper_op_fn *op = flags & O_APPEND ? keeper_op_append : ops[call];
    assert(op != keeper_op_read || (flags & O_ACCMODE) == O_RDONLY);
    const keeper_request_t request = {path, to, flags & O_APPEND ? (int)mode : flags};
    const keeper_reply_t reply = keeper_call(op, NULL, &request);
    errno = reply.code;
    return reply.err ? -1 : call == FS_CALL_OPEN ? reply.fd : 0;
}

void keeper_serve_files(void) { fs_set_fallback(fall_back); }

// ---- ports --------------------------------------------------------------------------------------
void keeper_op_bind(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    struct sockaddr_storage at;
    uint16_t port = (uint16_t)strtoul(request->subject, NULL, 10);
    socklen_t len = ip_to_sockaddr(ip_parse(request->other), port, &at);
    errno = EINVAL;
    if (!len || !request->fd || bind(*request->fd, (const struct sockaddr *)&at, len))
        keeper_fail(reply, request->other);
}

int keeper_bind(int fd, const struct sockaddr_storage *at, socklen_t len) {
    if (!bind(fd, (const struct sockaddr *)at, len)) return 0;
    if (errno != EACCES) return -1;
    CLEANUP(arena_done) arena_t arena = {0};
    const keeper_request_t request = {
        .subject = arena_printf(&arena, "%u", ip_port_of_sockaddr(at)),
        .other = ip_print(&arena, ip_from_sockaddr((const struct sockaddr *)at)),
        .fd = &fd};
    const keeper_reply_t reply = keeper_call(keeper_op_bind, NULL, &request);
    errno = reply.code;
    return reply.err ? -1 : 0;
}
