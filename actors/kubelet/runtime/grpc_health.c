#include "actors/kubelet/runtime/grpc_health.h"
#include "runtime/base/version.h"
#include <nghttp2/nghttp2.h>

enum { FRAME_HEAD_BYTES = 5, ANSWER_MAX_BYTES = 1024, CODE_NONE = -1, CODE_UNIMPLEMENTED = 12 };
enum { STATUS_UNKNOWN, STATUS_SERVING, STATUS_NOT_SERVING, STATUS_SERVICE_UNKNOWN };

struct grpc_health {
    nghttp2_session *session;
    text_t request, answer; // gRPC frames: 1 byte "compressed", 4 bytes length, message
    size_t request_sent;
    int code; // grpc-status
    text_t message;
    bool is_over;
};

// ---- messages ---------------------------------------------------------------------------------
// HealthCheckRequest { string service = 1; }
static void write_request(text_t *out, const char *service) {
    text_t body = TEXT_HEAP;
    size_t len = strlen(service);
    if (len) text_addc(&body, 1 << 3 | 2);
    for (size_t left = len; left; left >>= 7)
        text_addc(&body, (char)((left & 0x7f) | (left > 0x7f ? 0x80 : 0)));
    text_add(&body, service);
    const char head[FRAME_HEAD_BYTES] = {0, (char)(body.len >> 24), (char)(body.len >> 16),
                                         (char)(body.len >> 8), (char)body.len};
    text_addn(out, head, sizeof head);
    text_addn(out, text_str(&body), body.len);
    text_done(&body);
}

// HealthCheckResponse { ServingStatus status = 1; }
static int status_of(const text_t *answer) {
    bool has_status = answer->len >= FRAME_HEAD_BYTES + 2 && answer->at[FRAME_HEAD_BYTES] == 1 << 3;
    return has_status ? answer->at[FRAME_HEAD_BYTES + 1] : STATUS_UNKNOWN;
}

char *grpc_health_failure(const grpc_health_t *h) {
    static const char *const names[] = {"UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"};
    const char *message = text_str(&h->message);
    if (h->code == CODE_UNIMPLEMENTED)
        return str_printf("error: this server does not implement the grpc health protocol "
                          "(grpc.health.v1.Health): %s",
                          message);
    if (h->code != 0) return str_printf("error: health rpc probe failed: %s", message);
    int status = status_of(&h->answer);
    if (status == STATUS_SERVING) return NULL;
    return str_printf("service unhealthy (responded with \"%s\")",
                      status >= 0 && status <= STATUS_SERVICE_UNKNOWN ? names[status] : names[0]);
}

// ---- nghttp2's callbacks ----------------------------------------------------------------------
static ssize_t read_request(nghttp2_session *session, int32_t stream, uint8_t *buf, size_t len,
                            uint32_t *flags, nghttp2_data_source *source, void *arg) {
    grpc_health_t *h = arg;
    size_t part = h->request.len - h->request_sent;
    if (part > len) part = len;
    memcpy(buf, h->request.at + h->request_sent, part);
    h->request_sent += part;
    if (h->request_sent == h->request.len) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return (ssize_t)part;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t stream, const uint8_t *data,
                   size_t len, void *arg) {
    grpc_health_t *h = arg;
    if (h->answer.len + len <= ANSWER_MAX_BYTES) text_addn(&h->answer, data, len);
    return 0;
}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                     void *arg) {
    grpc_health_t *h = arg;
    // nghttp2 ends both with a NUL.
    if (streq((const char *)name, "grpc-status"))
        h->code = (int)strtol((const char *)value, NULL, 10);
    if (streq((const char *)name, "grpc-message") && !h->message.len)
        text_addn(&h->message, value, value_len < ANSWER_MAX_BYTES ? value_len : ANSWER_MAX_BYTES);
    return 0;
}

static int on_close(nghttp2_session *session, int32_t stream, uint32_t error_code, void *arg) {
    ((grpc_health_t *)arg)->is_over = true;
    return 0;
}

// ---- public -----------------------------------------------------------------------------------
#define HEADER(name, value) \
    { (uint8_t *)(name), (uint8_t *)(value), strlen(name), strlen(value), NGHTTP2_NV_FLAG_NONE }

grpc_health_t *grpc_health_new(const char *authority, const char *service) {
    grpc_health_t *h = NEW(grpc_health_t);
    h->code = CODE_NONE;
    write_request(&h->request, service);
    nghttp2_session_callbacks *callbacks;
    int failed = nghttp2_session_callbacks_new(&callbacks);
    assert(!failed); // only without memory
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
    failed = nghttp2_session_client_new(&h->session, callbacks, h);
    assert(!failed);
    nghttp2_session_callbacks_del(callbacks);
    const nghttp2_nv headers[] = {HEADER(":method", "POST"),
                                  HEADER(":scheme", "http"),
                                  HEADER(":path", "/grpc.health.v1.Health/Check"),
                                  HEADER(":authority", authority),
                                  HEADER("content-type", "application/grpc"),
                                  HEADER("te", "trailers"),
                                  HEADER("user-agent", "kube-probe/1." KUBERNETES_MINOR)};
    const nghttp2_data_provider body = {.read_callback = read_request};
    failed = nghttp2_submit_settings(h->session, NGHTTP2_FLAG_NONE, NULL, 0);
    assert(!failed);
    failed = nghttp2_submit_request(h->session, NULL, headers, LENGTH_OF(headers), &body, NULL) < 0;
    assert(!failed);
    return h;
}

void grpc_health_destroy(grpc_health_t **health) {
    grpc_health_t *h = x_steal(health);
    if (!h) return;
    nghttp2_session_del(h->session);
    text_done(&h->request);
    text_done(&h->answer);
    text_done(&h->message);
    free(h);
}

void grpc_health_send(grpc_health_t *h, text_t *out) {
    const uint8_t *data;
    ssize_t len;
    while ((len = nghttp2_session_mem_send(h->session, &data)) > 0)
        text_addn(out, data, (size_t)len);
}

bool grpc_health_receive(grpc_health_t *h, const void *data, size_t len) {
    return nghttp2_session_mem_recv(h->session, data, len) >= 0;
}

bool grpc_health_is_over(const grpc_health_t *h) { return h->is_over; }
