#include "runtime/confine/keeper.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

enum { KEEPER_FD = 3, KEEPER_CHANNELS_MAX = 128 };

// Both ends are the same program at the same addresses. The keeper only compares `op`.
typedef struct {
    keeper_op_fn *op;
    int64_t number;
    char subject[PATH_MAX], other[PATH_MAX];
} keeper_packet_t;

// In the keeper.
static struct {
    const keeper_grant_t *grants;
    pthread_mutex_t *locks; // one for each grant, since its `arg` may have state
    size_t len;
    atomic_int channels;
} keeper;

// In the confined process.
static int keeper_fd = -1; // it carries new channels
static thread_local int keeper_channel = -1;
static pthread_key_t keeper_channel_key; // closes a thread's channel when the thread ends

// ---- grants -------------------------------------------------------------------------------------
static bool is_in_scope(const keeper_grant_t *grant, const char *text) {
    if (!has_prefix(text, grant->subject)) return false;
    const char *rest = text + strlen(grant->subject);
    if (!*rest) return true;
    if (grant->scope == KEEPER_BELOW)
        return *rest == '/' && !strstr(rest, "/../") && !has_suffix(rest, "/..");
    return grant->scope == KEEPER_NUMBERED && *rest == '.' && rest[1] &&
           !rest[1 + strspn(rest + 1, "0123456789")];
}

bool keeper_grant_covers(const keeper_grant_t *grant, keeper_op_fn *op,
                         const keeper_request_t *request) {
    if (grant->op != op || is_empty(grant->subject) || !is_in_scope(grant, request->subject))
        return false;
    return grant->scope != KEEPER_NUMBERED || is_empty(request->other) ||
           is_in_scope(grant, request->other);
}

// ---- packets with one descriptor ----------------------------------------------------------------
typedef union {
    struct cmsghdr header;
    char room[CMSG_SPACE(sizeof(int))];
} keeper_control_t;

static bool send_packet(int to, void *data, size_t len, int fd) {
    keeper_control_t control = {.header = {.cmsg_len = CMSG_LEN(sizeof fd),
                                           .cmsg_level = SOL_SOCKET,
                                           .cmsg_type = SCM_RIGHTS}};
    struct msghdr m = {.msg_iov = &(struct iovec){data, len},
                       .msg_iovlen = 1,
                       .msg_control = &control,
                       .msg_controllen = fd < 0 ? 0 : sizeof control};
    memcpy(CMSG_DATA(&control.header), &fd, sizeof fd);
    return TEMP_FAILURE_RETRY(sendmsg(to, &m, MSG_NOSIGNAL)) == (ssize_t)len;
}

// The buffer has room for one descriptor; the kernel closes further ones.
static bool receive_packet(int from, void *data, size_t len, int *ret_fd) {
    keeper_control_t control = {0};
    struct msghdr m = {.msg_iov = &(struct iovec){data, len},
                       .msg_iovlen = 1,
                       .msg_control = &control,
                       .msg_controllen = CMSG_LEN(sizeof(int))};
    ssize_t got = TEMP_FAILURE_RETRY(recvmsg(from, &m, MSG_CMSG_CLOEXEC));
    *ret_fd = -1;
    if (got > 0 && control.header.cmsg_type == SCM_RIGHTS &&
        control.header.cmsg_len == CMSG_LEN(sizeof(int)))
        memcpy(ret_fd, CMSG_DATA(&control.header), sizeof(int));
    return got == (ssize_t)len;
}

// ---- the keeper ---------------------------------------------------------------------------------
void keeper_fail(keeper_reply_t *reply, const char *subject) {
    reply->code = errno;
    reply->err = why_errno(&reply->why, reply->code, "%s", subject);
}

static keeper_reply_t answer(keeper_packet_t *packet, const int *fd) {
    keeper_reply_t reply = {.fd = -1};
    packet->subject[PATH_MAX - 1] = packet->other[PATH_MAX - 1] = 0;
    const keeper_request_t request = {packet->subject, packet->other, packet->number, fd};
    for (size_t i = 0; i < keeper.len; i++)
        if (keeper_grant_covers(&keeper.grants[i], packet->op, &request)) {
            pthread_mutex_lock(&keeper.locks[i]);
            keeper.grants[i].op(keeper.grants[i].arg, &request, &reply);
            pthread_mutex_unlock(&keeper.locks[i]);
            return reply;
        }
    errno = EACCES;
    keeper_fail(&reply, request.subject);
    return reply;
}

// Takes `arg`, which holds the descriptor.
static void *serve_channel(void *arg) {
    CLEANUP(close_fdp) int channel = *(int *)arg;
    keeper_packet_t packet;
    free(arg);
    for (int fd; receive_packet(channel, &packet, sizeof packet, &fd);) {
        keeper_reply_t reply = answer(&packet, fd < 0 ? NULL : &fd);
        close_fdp(&fd);
        bool is_sent = send_packet(channel, &reply, sizeof reply, reply.fd);
        close_fdp(&reply.fd);
        if (!is_sent) break;
    }
    keeper.channels--;
    return NULL;
}

[[noreturn]] static void serve(int socket, const keeper_grant_t *grants, size_t len) {
    // The other descriptors include the lock of the data folder.
    if (dup2(socket, KEEPER_FD) < 0) _exit(1);
    closefrom(KEEPER_FD + 1);
    prctl(PR_SET_NAME, "troupe-keeper");
    keeper.grants = grants;
    keeper.len = len;
    keeper.locks = calloc(len + 1, sizeof(pthread_mutex_t));
    if (!keeper.locks) _exit(1);
    for (size_t i = 0; i < len; i++) pthread_mutex_init(&keeper.locks[i], NULL);
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
    char byte;
    for (int fd; receive_packet(KEEPER_FD, &byte, 1, &fd);) {
        pthread_t thread;
        int *channel = NEW(int);
        *channel = fd;
        if (++keeper.channels > KEEPER_CHANNELS_MAX ||
            pthread_create(&thread, &attributes, serve_channel, channel))
            _exit(1);
    }
    _exit(0);
}

// ---- the confined process -----------------------------------------------------------------------
// Not by the log: it may need the keeper.
[[noreturn]] static void exit_without_keeper(void) {
    dprintf(STDERR_FILENO, "troupe: the keeper of this process is gone; exiting\n");
    _exit(1);
}

static void close_channel(void *channel) { close_fdp(channel); }

static bool open_channel(void) {
    int pair[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair)) return false;
    if (!send_packet(keeper_fd, &(char){0}, 1, pair[1])) exit_without_keeper();
    close(pair[1]);
    keeper_channel = pair[0];
    pthread_setspecific(keeper_channel_key, &keeper_channel);
    return true;
}

static void set_title(char *title) {
    size_t len = strlen(title);
    snprintf(title, len + 1, "%-*s", (int)len, "keeper");
}

err_t keeper_start(const keeper_grant_t *grants, size_t len, char *title, why_t *why) {
    int pair[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair))
        return why_errno(why, errno, "make the keeper's socket");
    pid_t pid = fork();
    if (!pid) {
        if (title) set_title(title);
        close(pair[0]);
        serve(pair[1], grants, len);
    }
    err_t err = pid < 0 ? why_errno(why, errno, "start the keeper") : ERR_OK;
    close(pair[1]);
    if (err) close_fdp(&pair[0]);
    keeper_fd = pair[0];
    if (!err && (pthread_key_create(&keeper_channel_key, close_channel) || !open_channel()))
        err = why_errno(why, errno, "open a channel to the keeper");
    return err;
}

static keeper_reply_t ask(keeper_op_fn *op, const keeper_request_t *request) {
    keeper_packet_t packet = {op, request->number};
    keeper_reply_t reply = {.fd = -1};
    int fd;
    snprintf(packet.subject, sizeof packet.subject, "%s", request->subject);
    snprintf(packet.other, sizeof packet.other, "%s", or_empty(request->other));
    if (keeper_channel < 0 && !open_channel()) {
        keeper_fail(&reply, request->subject);
        return reply;
    }
    if (!send_packet(keeper_channel, &packet, sizeof packet, request->fd ? *request->fd : -1) ||
        !receive_packet(keeper_channel, &reply, sizeof reply, &fd))
        exit_without_keeper();
    bool has_lost_fd = reply.fd >= 0 && fd < 0;
    reply.fd = fd;
    errno = EMFILE;
    if (has_lost_fd) keeper_fail(&reply, request->subject);
    return reply;
}

keeper_reply_t keeper_call(keeper_op_fn *op, void *arg, const keeper_request_t *request) {
    if (keeper_fd >= 0) return ask(op, request);
    keeper_reply_t reply = {.fd = -1};
    keeper_request_t whole = *request;
    whole.other = or_empty(whole.other);
    op(arg, &whole, &reply);
    return reply;
}

err_t keeper_result(const keeper_reply_t *reply, why_t *why) {
    return reply->err ? why_set(why, reply->err, "%s", reply->why.text) : ERR_OK;
}
