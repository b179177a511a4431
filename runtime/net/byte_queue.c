#include "runtime/net/byte_queue.h"
#include <errno.h>
#include <sys/socket.h>

void byte_queue_add(byte_queue_t *q, bytes_t bytes) {
    size_t len = byte_queue_len(q);
    if (q->taken > len) { // a receiver that never catches up must not make the buffer grow
        memmove(q->bytes.at, q->bytes.at + q->taken, len);
        q->bytes.len = len;
        q->taken = 0;
    }
    if (bytes.len) text_addn(&q->bytes, bytes.at, bytes.len);
}

static void byte_queue_drop(byte_queue_t *q, size_t len) {
    q->taken += len;
    if (!byte_queue_len(q)) byte_queue_done(q);
}

void byte_queue_take(byte_queue_t *q, void *to, size_t len) {
    assert(len <= byte_queue_len(q));
    if (len) memcpy(to, q->bytes.at + q->taken, len);
    byte_queue_drop(q, len);
}

void byte_queue_done(byte_queue_t *q) {
    text_done(&q->bytes);
    *q = (byte_queue_t){0};
}

// How many bytes the socket took; -1: the peer has closed it.
static ssize_t send_some(int fd, const void *at, size_t len) {
    ssize_t sent = len ? send(fd, at, len, MSG_NOSIGNAL) : 0;
    return sent < 0 && (errno == EAGAIN || errno == EINTR) ? 0 : sent;
}

bool byte_queue_flush(byte_queue_t *q, int fd) {
    if (!byte_queue_len(q)) return true;
    ssize_t sent = send_some(fd, q->bytes.at + q->taken, byte_queue_len(q));
    if (sent > 0) byte_queue_drop(q, (size_t)sent);
    return sent >= 0;
}

bool byte_queue_send(byte_queue_t *q, int fd, bytes_t bytes) {
    ssize_t sent = byte_queue_len(q) ? 0 : send_some(fd, bytes.at, bytes.len);
    if (sent >= 0 && (size_t)sent < bytes.len)
        byte_queue_add(q, (bytes_t){bytes.at + sent, bytes.len - (size_t)sent});
    return sent >= 0;
}
