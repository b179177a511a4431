#include "tests/support/http_visitor.h"
#include <criterion/criterion.h>
#include <ctype.h>

static void add_header(http_visit_t *visit, const char *name, const char *value) {
    for (; *name; name++) text_addc(&visit->headers, (char)tolower((unsigned char)*name));
    text_addf(&visit->headers, ": %s\n", value);
}

// ---- HTTP/1.1 -----------------------------------------------------------------------------------
static void http1_ask(http_visitor_t *v, http_visit_t *visit) {
    const http_visit_ask_t *ask = &visit->ask;
    text_t out = TEXT_HEAP;
    text_addf(&out, "%s %s HTTP/1.1\r\nHost: server\r\n", ask->method, ask->target);
    for (const http_header_t *h = ask->headers; h && h->name; h++)
        text_addf(&out, "%s: %s\r\n", h->name, h->value);
    text_addf(&out, "Content-Length: %zu\r\n\r\n", ask->body.len + ask->is_unfinished);
    text_addn(&out, ask->body.at, ask->body.len);
    visit->reply = (http_reply_t){.arena = &v->arena, .has_no_body = streq(ask->method, "HEAD")};
    tls_visitor_send(&v->tls, (bytes_t){(const uint8_t *)out.at, out.len});
    text_done(&out);
}

static void http1_read(const http_visitor_t *v, http_visit_t *visit, bytes_t bytes) {
    http_reply_t *reply = &visit->reply;
    why_t why;
    if (bytes.len)
        cr_assert_eq(http_reply_read(reply, bytes, &visit->body, &why), ERR_OK, "%s", why.text);
    if (!visit->code && reply->state != HTTP_REPLY_HEAD) {
        visit->code = reply->code;
        for (const http_header_t *h = reply->headers; h->name; h++)
            add_header(visit, h->name, h->value);
    }
    visit->is_whole = reply->state == HTTP_REPLY_DONE;
    visit->is_over = visit->is_whole || v->tls.has_ended;
}

// ---- HTTP/2 -------------------------------------------------------------------------------------
static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                     void *arg) {
    http_visit_t *visit = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    if (streq((const char *)name, ":status"))
        visit->code = (int)strtol((const char *)value, NULL, 10);
    else
        add_header(visit, (const char *)name, (const char *)value);
    return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t id, const uint8_t *data,
                   size_t len, void *arg) {
    http_visit_t *visit = nghttp2_session_get_stream_user_data(session, id);
    text_addn(&visit->body, data, len);
    nghttp2_session_consume_connection(session, len);
    if (!visit->ask.is_unread) nghttp2_session_consume_stream(session, id, len);
    return 0;
}

static int on_closed(nghttp2_session *session, int32_t id, uint32_t error, void *arg) {
    http_visit_t *visit = nghttp2_session_get_stream_user_data(session, id);
    visit->is_over = true;
    visit->is_whole = error == NGHTTP2_NO_ERROR;
    return 0;
}

static ssize_t on_read_body(nghttp2_session *session, int32_t id, uint8_t *buffer, size_t max,
                            uint32_t *flags, nghttp2_data_source *source, void *arg) {
    http_visit_t *visit = source->ptr;
    size_t left = visit->ask.body.len - visit->sent, len = left < max ? left : max;
    if (!left && visit->ask.is_unfinished) return NGHTTP2_ERR_DEFERRED;
    if (len) memcpy(buffer, visit->ask.body.at + visit->sent, len);
    visit->sent += len;
    if (len == left && !visit->ask.is_unfinished) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return (ssize_t)len;
}

static void http2_open(http_visitor_t *v) {
    nghttp2_session_callbacks *on;
    nghttp2_option *options;
    nghttp2_session_callbacks_new(&on);
    nghttp2_session_callbacks_set_on_header_callback(on, on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(on, on_data);
    nghttp2_session_callbacks_set_on_stream_close_callback(on, on_closed);
    nghttp2_option_new(&options);
    nghttp2_option_set_no_auto_window_update(options, 1);
    nghttp2_option_set_max_send_header_block_length(options, 1 << 20);
    cr_assert_eq(nghttp2_session_client_new2(&v->session, on, v, options), 0);
    nghttp2_submit_settings(v->session, NGHTTP2_FLAG_NONE, NULL, 0);
    nghttp2_option_del(options);
    nghttp2_session_callbacks_del(on);
}

static nghttp2_nv field_of(const char *name, const char *value) {
    return (nghttp2_nv){(uint8_t *)name, (uint8_t *)value, strlen(name), strlen(value), 0};
}

static void http2_ask(http_visitor_t *v, http_visit_t *visit) {
    const http_visit_ask_t *ask = &visit->ask;
    VEC(nghttp2_nv) fields = {0};
    vec_push(&fields, field_of(":method", ask->method));
    vec_push(&fields, field_of(":scheme", "https"));
    vec_push(&fields, field_of(":authority", "server"));
    vec_push(&fields, field_of(":path", ask->target));
    for (const http_header_t *h = ask->headers; h && h->name; h++)
        vec_push(&fields, field_of(h->name, h->value));
    const nghttp2_data_provider body = {.source.ptr = visit, .read_callback = on_read_body};
    visit->id = nghttp2_submit_request(v->session, NULL, fields.at, fields.len,
                                       ask->body.len || ask->is_unfinished ? &body : NULL, visit);
    vec_done(&fields);
}

void http_visitor_cancel(http_visitor_t *v, const http_visit_t *visit) {
    nghttp2_submit_rst_stream(v->session, NGHTTP2_FLAG_NONE, visit->id, NGHTTP2_CANCEL);
}

// ---- both ---------------------------------------------------------------------------------------
void http_visitor_open(http_visitor_t *v) {
    tls_visitor_open(&v->tls);
    if (streq(or_empty(v->tls.protocol), "h2")) http2_open(v);
}

void http_visitor_close(http_visitor_t *v) {
    nghttp2_session_del(v->session);
    tls_visitor_close(&v->tls);
    for (size_t i = 0; i < v->visits.len; i++) http_reply_done(&v->visits.at[i]->reply);
    vec_done(&v->visits);
    arena_done(&v->arena);
}

http_visit_t *http_visitor_ask(http_visitor_t *v, http_visit_ask_t ask) {
    http_visit_t *visit = ARENA_NEW(&v->arena, http_visit_t);
    if (!ask.method) ask.method = "GET";
    visit->ask = ask;
    visit->headers.arena = visit->body.arena = &v->arena;
    vec_push(&v->visits, visit);
    if (v->session)
        http2_ask(v, visit);
    else
        http1_ask(v, visit);
    return visit;
}

void http_visitor_step(http_visitor_t *v) {
    const uint8_t *frames;
    for (ssize_t len; v->session && (len = nghttp2_session_mem_send(v->session, &frames)) > 0;)
        tls_visitor_send(&v->tls, (bytes_t){frames, (size_t)len});
    text_t in = TEXT_HEAP;
    tls_visitor_read(&v->tls, &in);
    bytes_t bytes = {(const uint8_t *)text_str(&in), in.len};
    if (v->session)
        cr_assert_eq(nghttp2_session_mem_recv(v->session, bytes.at, bytes.len), (ssize_t)in.len);
    else if (v->visits.len)
        http1_read(v, v->visits.at[v->visits.len - 1], bytes);
    text_done(&in);
}

const http_visit_t *http_visitor_wait(http_visitor_t *v, const http_visit_t *visit) {
    while (!visit->is_over && !v->tls.has_ended) http_visitor_step(v);
    return visit;
}
