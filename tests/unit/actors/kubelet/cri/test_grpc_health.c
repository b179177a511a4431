// The health check against a server at the other end of a socket pair.
#include "actors/kubelet/cri/grpc_health.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include <nghttp2/nghttp2.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

typedef struct {
    const char *status, *message; // trailers
    int health;                   // in the response; -1: no message
    char answer[8];
    size_t answer_len;
    text_t request;
    bool is_health_check;
} grpc_health_server_t;

#define NV(name, value) {(uint8_t *)(name), (uint8_t *)(value), strlen(name), strlen(value), 0}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                     void *arg) {
    grpc_health_server_t *s = arg;
    s->is_health_check |= streq((const char *)name, ":path") &&
                          streq((const char *)value, "/grpc.health.v1.Health/Check");
    return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream, const uint8_t *data,
                   size_t len, void *arg) {
    text_addn(&((grpc_health_server_t *)arg)->request, data, len);
    return 0;
}

static ssize_t read_answer(nghttp2_session *session, int32_t stream, uint8_t *buf, size_t len,
                           uint32_t *flags, nghttp2_data_source *source, void *arg) {
    const grpc_health_server_t *s = arg;
    const nghttp2_nv trailers[] = {NV("grpc-status", s->status), NV("grpc-message", s->message)};
    memcpy(buf, s->answer, s->answer_len);
    *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
    nghttp2_submit_trailer(session, stream, trailers, LENGTH_OF(trailers));
    return (ssize_t)s->answer_len;
}

static int on_frame(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    static const nghttp2_nv headers[] = {NV(":status", "200"),
                                         NV("content-type", "application/grpc")};
    const nghttp2_data_provider body = {.read_callback = read_answer};
    if (frame->hd.type == NGHTTP2_DATA && frame->hd.flags & NGHTTP2_FLAG_END_STREAM)
        nghttp2_submit_response(session, frame->hd.stream_id, headers, LENGTH_OF(headers), &body);
    return 0;
}

static nghttp2_session *session_of(grpc_health_server_t *s) {
    nghttp2_session_callbacks *callbacks;
    nghttp2_session *session;
    nghttp2_session_callbacks_new(&callbacks);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
    nghttp2_session_server_new(&session, callbacks, s);
    nghttp2_session_callbacks_del(callbacks);
    nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, NULL, 0);
    return session;
}

// What the check says: "healthy", or why not; *returned*.
static char *check(grpc_health_server_t *s, const char *service) {
    if (s->health >= 0) memcpy(s->answer, (char[]){0, 0, 0, 0, 2, 8, (char)s->health}, 7);
    s->answer_len = s->health >= 0 ? 7 : 0;
    nghttp2_session *session = session_of(s);
    int fds[2];
    cr_assert_not(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, fds));
    grpc_health_t *health = grpc_health_new(fds[0], "10.0.0.1:9000", service);
    const char *failure = NULL;
    for (int round = 0; round < 10 && !failure; round++) {
        uint8_t sent[1024];
        const uint8_t *data;
        ssize_t len = read(fds[1], sent, sizeof sent);
        if (len > 0) cr_assert_geq(nghttp2_session_mem_recv(session, sent, (size_t)len), 0);
        while ((len = nghttp2_session_mem_send(session, &data)) > 0)
            cr_assert_eq(write(fds[1], data, (size_t)len), len);
        failure = grpc_health_on_fd(health, EPOLLIN);
    }
    cr_assert_not_null(failure);
    char *result = str_dup(is_empty(failure) ? "healthy" : failure);
    grpc_health_destroy(&health);
    nghttp2_session_del(session);
    close(fds[0]);
    close(fds[1]);
    return result;
}

Test(grpc_health, only_a_service_that_serves_is_healthy)
{
    static const struct {
        grpc_health_server_t server;
        const char *result;
    } rows[] = {
        {{"0", "", 1}, "healthy"},
        {{"0", "", 2}, "service unhealthy (responded with \"NOT_SERVING\")"},
        {{"0", "", -1}, "service unhealthy (responded with \"UNKNOWN\")"},
        {{"5", "no such service", -1}, "error: health rpc probe failed: no such service"},
        {{"12", "unknown method", -1},
         "error: this server does not implement the grpc health protocol "
         "(grpc.health.v1.Health): unknown method"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        grpc_health_server_t s = rows[i].server;
        char *result CLEANUP(free_charp) = check(&s, "");
        cr_expect_str_eq(result, rows[i].result, "row %zu", i);
        cr_expect(s.is_health_check);
        text_done(&s.request);
    }
    ASSERT_NO_LEAKS();
}

Test(grpc_health, the_request_names_the_service)
{
    grpc_health_server_t s = {"0", "", 1};
    char *result CLEANUP(free_charp) = check(&s, "web");
    cr_expect_str_eq(result, "healthy");
    cr_assert_eq(s.request.len, 10);
    cr_expect_eq(memcmp(s.request.at, "\0\0\0\0\5\x0a\3web", 10), 0);
    text_done(&s.request);
    ASSERT_NO_LEAKS();
}
