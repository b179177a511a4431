#include "actors/kubelet/plugins/plugin_server.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include <errno.h>
#include <nghttp2/nghttp2.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

// A message on the wire: 1 byte "compressed", 4 bytes length (big-endian), the packed message.
enum { HEAD_BYTES = 5, READ_BYTES = 16 << 10 };
#define CODE_UNKNOWN       "2"
#define CODE_UNIMPLEMENTED "12"
#define CODE_INTERNAL      "13"

typedef struct {
    const plugin_method_t *method; // NULL: unknown
    text_t data;                   // the request, and then the reply
    size_t sent;
    bool is_answered;
} server_call_t;

typedef struct {
    plugin_server_t *server;
    int fd;
    nghttp2_session *session;
    VEC(server_call_t *) calls; // deleting a session reports no end of its streams
} server_link_t;

struct plugin_server {
    actor_t *me;
    const plugin_method_t *methods;
    int fd;
    VEC(server_link_t *) links; // the oldest first
};

// ---- replies ------------------------------------------------------------------------------------
#define HEADER(name, value) \
    {(uint8_t *)(name), (uint8_t *)(value), sizeof(name) - 1, strlen(value), NGHTTP2_NV_FLAG_NONE}

static void refuse(server_link_t *link, int32_t stream, const char *code, const char *why) {
    text_t message = {.arena = actor_arena(link->server->me)};
    for (const unsigned char *at = (const unsigned char *)why; *at && message.len < 1024; at++)
        text_addf(&message, *at <= ' ' || *at > '~' || *at == '%' ? "%%%02X" : "%c", *at);
    nghttp2_nv headers[] = {HEADER(":status", "200"), HEADER("content-type", "application/grpc"),
                            HEADER("grpc-status", code),
                            HEADER("grpc-message", text_str(&message))};
    nghttp2_submit_response(link->session, stream, headers, LENGTH_OF(headers), NULL);
}

static ssize_t read_reply(nghttp2_session *session, int32_t stream, uint8_t *buf, size_t len,
                          uint32_t *flags, nghttp2_data_source *source, void *arg) {
    server_call_t *call = source->ptr;
    size_t part = call->data.len - call->sent < len ? call->data.len - call->sent : len;
    memcpy(buf, call->data.at + call->sent, part);
    call->sent += part;
    if (call->sent < call->data.len) return (ssize_t)part;
    nghttp2_nv trailers[] = {HEADER("grpc-status", "0")};
    *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
    nghttp2_submit_trailer(session, stream, trailers, LENGTH_OF(trailers));
    return (ssize_t)part;
}

static void send_reply(server_link_t *link, int32_t stream, server_call_t *call, bytes_t packed) {
    const uint8_t head[HEAD_BYTES] = {0, (uint8_t)(packed.len >> 24), (uint8_t)(packed.len >> 16),
                                      (uint8_t)(packed.len >> 8), (uint8_t)packed.len};
    nghttp2_nv headers[] = {HEADER(":status", "200"), HEADER("content-type", "application/grpc")};
    nghttp2_data_provider body = {{.ptr = call}, read_reply};
    text_reset(&call->data);
    text_addn(&call->data, head, sizeof head);
    if (packed.len) text_addn(&call->data, packed.at, packed.len);
    nghttp2_submit_response(link->session, stream, headers, LENGTH_OF(headers), &body);
}

static bool is_one_message(const text_t *data) {
    const uint8_t *at = (const uint8_t *)data->at;
    return data->len >= HEAD_BYTES && !at[0] &&
           ((size_t)at[1] << 24 | (size_t)at[2] << 16 | (size_t)at[3] << 8 | at[4]) ==
               data->len - HEAD_BYTES;
}

static void answer(server_link_t *link, int32_t stream, server_call_t *call) {
    actor_t *me = link->server->me;
    void *request;
    const char *error = "";
    why_t why;
    call->is_answered = true;
    if (!call->method) {
        refuse(link, stream, CODE_UNIMPLEMENTED, "unknown method");
    } else if (!is_one_message(&call->data)) {
        refuse(link, stream, CODE_INTERNAL, "the request is compressed, too large or malformed");
    } else if (msg_unpack(actor_arena(me), call->method->request_type,
                          (bytes_t){(const uint8_t *)call->data.at + HEAD_BYTES,
                                    call->data.len - HEAD_BYTES},
                          &request, &why)) {
        refuse(link, stream, CODE_INTERNAL, why.text);
    } else {
        const ProtobufCMessage *reply = call->method->call(me, request, &error);
        if (reply)
            send_reply(link, stream, call, msg_pack(actor_arena(me), reply));
        else
            refuse(link, stream, CODE_UNKNOWN, error);
    }
}

// ---- callbacks of nghttp2 -----------------------------------------------------------------------
static ssize_t on_send(nghttp2_session *session, const uint8_t *data, size_t len, int flags,
                       void *arg) {
    ssize_t sent = send(((server_link_t *)arg)->fd, data, len, MSG_NOSIGNAL);
    if (sent >= 0) return sent;
    return errno == EAGAIN || errno == EINTR ? NGHTTP2_ERR_WOULDBLOCK
                                             : NGHTTP2_ERR_CALLBACK_FAILURE;
}

static int on_begin(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    server_link_t *link = arg;
    if (frame->hd.type != NGHTTP2_HEADERS || frame->headers.cat != NGHTTP2_HCAT_REQUEST) return 0;
    server_call_t *call = NEW(server_call_t);
    vec_push(&link->calls, call);
    return nghttp2_session_set_stream_user_data(session, frame->hd.stream_id, call);
}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                     void *arg) {
    server_call_t *call = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    if (!call || !streq((const char *)name, ":path")) return 0;
    for (const plugin_method_t *m = ((server_link_t *)arg)->server->methods; m->path; m++)
        if (streq(m->path, (const char *)value)) call->method = m;
    return 0;
}

// What exceeds the limit is dropped, so the request fails its check of the length.
static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream, const uint8_t *data,
                   size_t len, void *arg) {
    server_call_t *call = nghttp2_session_get_stream_user_data(session, stream);
    if (!call || call->is_answered) return 0;
    size_t room = PLUGIN_SERVER_REQUEST_MAX_BYTES - call->data.len;
    text_addn(&call->data, data, len < room ? len : room);
    return 0;
}

static int on_frame(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    server_call_t *call = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    bool has_content = frame->hd.type == NGHTTP2_DATA || frame->hd.type == NGHTTP2_HEADERS;
    if (call && !call->is_answered && has_content && (frame->hd.flags & NGHTTP2_FLAG_END_STREAM))
        answer(arg, frame->hd.stream_id, call);
    return 0;
}

static void drop_call(server_link_t *link, size_t at) {
    text_done(&link->calls.at[at]->data);
    free(link->calls.at[at]);
    vec_swap_remove(&link->calls, at);
}

static int on_close(nghttp2_session *session, int32_t stream, uint32_t error_code, void *arg) {
    server_link_t *link = arg;
    const server_call_t *call = nghttp2_session_get_stream_user_data(session, stream);
    for (size_t i = link->calls.len; i-- > 0;)
        if (link->calls.at[i] == call) drop_call(link, i);
    return 0;
}

// ---- connections --------------------------------------------------------------------------------
static bool open_session(server_link_t *link) {
    const nghttp2_settings_entry limit = {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS,
                                          PLUGIN_SERVER_CALLS_MAX};
    nghttp2_session_callbacks *callbacks = NULL;
    nghttp2_option *option = NULL;
    bool is_open = !nghttp2_session_callbacks_new(&callbacks) && !nghttp2_option_new(&option);
    if (is_open) {
        // Go's clients may send the socket's path as :authority, which the checks of HTTP refuse.
        nghttp2_option_set_no_http_messaging(option, 1);
        nghttp2_session_callbacks_set_send_callback(callbacks, on_send);
        nghttp2_session_callbacks_set_on_begin_headers_callback(callbacks, on_begin);
        nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
        nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
        nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
        nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
        is_open = !nghttp2_session_server_new2(&link->session, callbacks, link, option) &&
                  !nghttp2_submit_settings(link->session, NGHTTP2_FLAG_NONE, &limit, 1);
    }
    nghttp2_option_del(option);
    nghttp2_session_callbacks_del(callbacks);
    return is_open;
}

static void drop_link(plugin_server_t *server, size_t at) {
    server_link_t *link = server->links.at[at];
    vec_remove(&server->links, at);
    actor_unwatch_fd(server->me, link->fd);
    close(link->fd);
    nghttp2_session_del(link->session);
    while (link->calls.len) drop_call(link, 0);
    vec_done(&link->calls);
    free(link);
}

// Returns false if the connection has ended.
static bool serve(server_link_t *link) {
    uint8_t buf[READ_BYTES];
    ssize_t got = recv(link->fd, buf, sizeof buf, 0);
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR)) return false;
    if (got > 0 && nghttp2_session_mem_recv(link->session, buf, (size_t)got) < 0) return false;
    if (nghttp2_session_send(link->session)) return false;
    bool writes = nghttp2_session_want_write(link->session);
    actor_watch_fd(link->server->me, link->fd, writes ? EPOLLIN | EPOLLOUT : EPOLLIN);
    return writes || nghttp2_session_want_read(link->session);
}

static void accept_link(plugin_server_t *server) {
    int fd = accept4(server->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0) return;
    if (server->links.len == PLUGIN_SERVER_CONNECTIONS_MAX) drop_link(server, 0);
    server_link_t *link = NEW(server_link_t);
    *link = (server_link_t){server, fd};
    vec_push(&server->links, link);
    actor_watch_fd(server->me, fd, EPOLLIN);
    if (!open_session(link) || !serve(link)) drop_link(server, server->links.len - 1);
}

// ---- the server ---------------------------------------------------------------------------------
plugin_server_t *plugin_server_new(actor_t *me, const char *path, const plugin_method_t *methods,
                                   why_t *why) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (strlen(path) >= sizeof address.sun_path) {
        (void)why_set(why, ERR_INVALID, "%s: the path is too long for a socket", path);
        return NULL;
    }
    memcpy(address.sun_path, path, strlen(path));
    (void)unlink(path);
    int fd CLEANUP(close_fdp) = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    // The new file gets the mode of the socket.
    if (fd < 0 || fchmod(fd, 0660) || bind(fd, (const struct sockaddr *)&address, sizeof address) ||
        listen(fd, PLUGIN_SERVER_CONNECTIONS_MAX)) {
        (void)why_set(why, err_from_errno(errno), "%s: %s", path, strerror(errno));
        return NULL;
    }
    plugin_server_t *server = NEW(plugin_server_t);
    *server = (plugin_server_t){me, methods, x_steal_fd(&fd)};
    actor_watch_fd(me, server->fd, EPOLLIN);
    return server;
}

void plugin_server_destroy(plugin_server_t **server_p) {
    plugin_server_t *server = x_steal(server_p);
    if (!server) return;
    while (server->links.len) drop_link(server, 0);
    vec_done(&server->links);
    actor_unwatch_fd(server->me, server->fd);
    close(server->fd);
    free(server);
}

void plugin_server_on_fd(plugin_server_t *server, int fd) {
    if (fd == server->fd) accept_link(server);
    for (size_t i = server->links.len; i-- > 0;)
        if (server->links.at[i]->fd == fd && !serve(server->links.at[i])) drop_link(server, i);
}
