#include "runtime/net/spdy_link.h"
#include "runtime/base/log.h"
#include "runtime/net/websocket.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>

enum { READ_BYTES = 64 * 1024, INPUT_MAX_BYTES = 256 * 1024 };

struct spdy_link {
    int fd;
    spdy_server_t *spdy;
    websocket_t *websocket; // NULL: the socket itself carries the frames
    text_t in, out;
    size_t sent; // of `out`
    // is_full: a receiver of data cannot take more; reading goes on when it can.
    bool is_full, has_ended;
};

// ---- from the client ----------------------------------------------------------------------------
static void read_frames(spdy_link_t *l) {
    size_t taken;
    why_t why;
    if (spdy_server_read(l->spdy, (bytes_t){(const uint8_t *)text_str(&l->in), l->in.len}, &taken,
                         &why)) {
        log_info("gateway", "a client's connection ends: %s", why.text);
        l->has_ended = true;
        return;
    }
    // Frames are complete when they fit: what is left of a full buffer could not be taken.
    if (taken) memmove(l->in.at, l->in.at + taken, l->in.len - taken);
    l->in.len -= taken;
    l->is_full = l->in.len >= INPUT_MAX_BYTES - READ_BYTES;
}

static bool on_message(void *arg, uint8_t channel, bytes_t payload) {
    spdy_link_t *l = arg;
    if (l->is_full) return false;
    text_addn(&l->in, payload.at, payload.len);
    read_frames(l);
    return true;
}

static void receive(spdy_link_t *l) {
    char piece[READ_BYTES];
    while (!l->is_full && !l->has_ended) {
        ssize_t got = recv(l->fd, piece, sizeof piece, MSG_DONTWAIT);
        if (got < 0 && (errno == EAGAIN || errno == EINTR)) return;
        if (got <= 0) {
            l->has_ended = true;
            return;
        }
        text_addn(&l->in, piece, (size_t)got);
        read_frames(l);
    }
}

// ---- to the client ------------------------------------------------------------------------------
static void flush(spdy_link_t *l) {
    spdy_server_take_answers(l->spdy, &l->out);
    if (l->websocket && l->out.len) {
        websocket_send(l->websocket, 0, (bytes_t){(const uint8_t *)l->out.at, l->out.len});
        l->sent = l->out.len;
    }
    while (!l->websocket && l->sent < l->out.len) {
        ssize_t put =
            send(l->fd, l->out.at + l->sent, l->out.len - l->sent, MSG_DONTWAIT | MSG_NOSIGNAL);
        if (put < 0 && (errno == EAGAIN || errno == EINTR)) return;
        if (put < 0) {
            l->has_ended = true;
            return;
        }
        l->sent += (size_t)put;
    }
    text_reset(&l->out);
    l->sent = 0;
}

bool spdy_link_run(spdy_link_t *l) {
    if (l->in.len) read_frames(l); // what could not be taken before
    if (!l->websocket) receive(l);
    flush(l);
    if (!l->websocket) return !l->has_ended;
    websocket_resume(l->websocket);
    bool goes_on = websocket_run(l->websocket);
    flush(l); // answers to what was read now
    return goes_on && !l->has_ended && websocket_run(l->websocket);
}

uint32_t spdy_link_events(const spdy_link_t *l) {
    if (l->websocket) return websocket_events(l->websocket);
    return (l->is_full ? 0 : EPOLLIN) | (l->out.len ? EPOLLOUT : 0);
}

void spdy_link_send(spdy_link_t *l, uint32_t stream, bytes_t data, bool ends) {
    spdy_server_take_answers(l->spdy, &l->out); // the reply stands before the stream's data
    spdy_server_send(stream, data, ends, &l->out);
}

void spdy_link_reset(spdy_link_t *l, uint32_t stream) {
    spdy_server_take_answers(l->spdy, &l->out);
    spdy_server_reset(stream, &l->out);
}

size_t spdy_link_queued(const spdy_link_t *l) {
    return l->out.len - l->sent + (l->websocket ? websocket_queued(l->websocket) : 0);
}

// ---- life ---------------------------------------------------------------------------------------
spdy_link_t *spdy_link_new(int fd, bytes_t extra, bool in_websocket, const spdy_handler_t *handler,
                           void *arg) {
    spdy_link_t *l = NEW(spdy_link_t);
    l->fd = fd;
    l->spdy = spdy_server_new(handler, arg);
    if (in_websocket)
        l->websocket = websocket_new(fd, extra, false, on_message, l);
    else
        text_addn(&l->in, extra.at, extra.len);
    return l;
}

void spdy_link_destroy(spdy_link_t **link) {
    spdy_link_t *l = *link;
    if (!l) return;
    websocket_destroy(&l->websocket);
    spdy_server_destroy(&l->spdy);
    text_done(&l->in);
    text_done(&l->out);
    free(l);
    *link = NULL;
}
