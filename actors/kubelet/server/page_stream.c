// page_stream - sends a page of the kubelet through a stream, as the bytes of an HTTP/1.1 answer.
// For nodes/NAME/proxy the API server pushes the bytes of the request; the port sends it parsed.
// The API server has authorized its client, and port_access.c that of the port.
#include "actors/kubelet/server/port.h"
#include "actors/kubelet/streams/kubelet_stream.h"
#include "runtime/format/percent.h"

enum { REQUEST_MAX_BYTES = 64 << 10, PIECE_BYTES = 32 << 10, INPUT_WINDOW = 16 };

struct page_stream {
    kubelet_page_t *page; // NULL: the request is not complete, or has no meaning
    text_t unsent;
    size_t sent;
    bool is_begun, is_complete;
    bool has_no_body; // HEAD
};

static void pump(actor_t *me, stream_t *s) {
    struct page_stream *p = s->page;
    while (p->sent < p->unsent.len && actor_stream_credit(me, s->handle) > 0) {
        size_t left = p->unsent.len - p->sent, len = left < PIECE_BYTES ? left : PIECE_BYTES;
        stream_say(me, s, API__EXEC_OUTPUT__CHANNEL__STDOUT, p->unsent.at + p->sent, len, 0, "");
        p->sent += len;
    }
    if (p->sent < p->unsent.len) return;
    if (p->is_complete) return stream_end(me, s, ERR_OK, NULL);
    text_reset(&p->unsent);
    p->sent = 0;
    if (p->page) page_ask_more(me, p->page);
}

// An answer that is broken off is shorter than its Content-Length.
static void on_part(actor_t *me, void *arg, const page_part_t *part) {
    stream_t *s = arg;
    struct page_stream *p = s->page;
    if (part->code)
        text_addf(&p->unsent,
                  "HTTP/1.1 %d %s\r\nContent-Type: %s\r\nContent-Length: %lld\r\n"
                  "X-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n",
                  part->code, part->code == 200 ? "OK" : "Error", part->content_type,
                  (long long)part->length);
    if (!p->has_no_body && part->data.len) text_addn(&p->unsent, part->data.at, part->data.len);
    p->is_complete = part->is_last;
    pump(me, s);
}

static void begin(actor_t *me, stream_t *s, const char *method, char *target) {
    struct page_stream *p = s->page;
    char *query = target;
    page_request_t request = {method, percent_decode(strsep(&query, "?"), PERCENT_PATH)};
    for (const char *pair; (pair = strsep(&query, "&"));)
        request.has_log_query |= has_prefix(pair, "query=");
    p->has_no_body = streq(method, "HEAD");
    p->page = page_open(me, &request, on_part, s);
}

// Only the first line matters; a body is ignored.
static void on_input(actor_t *me, stream_t *s) {
    static const char refusal[] = "400 bad request\n";
    char method[16], target[4096];
    struct page_stream *p = s->page;
    if (p->is_begun) return text_reset(&s->rest);
    if (!strstr(text_str(&s->rest), "\r\n\r\n")) {
        if (s->in_ended || s->rest.len > REQUEST_MAX_BYTES)
            stream_end(me, s, ERR_BAD_REQUEST, "the request is not complete");
        return;
    }
    p->is_begun = true;
    if (sscanf(text_str(&s->rest), "%15s %4095s", method, target) == 2)
        begin(me, s, method, target);
    else
        on_part(me, s,
                &(page_part_t){400, PAGE_TEXT, sizeof refusal - 1, bytes_of_str(refusal), true});
}

static void on_done(actor_t *me, stream_t *s) {
    struct page_stream *p = x_steal(&s->page);
    page_close(me, &p->page);
    text_done(&p->unsent);
    free(p);
}

static const stream_kind_t stream_page = {
    .name = "page", .input = on_input, .credit = pump, .done = on_done};

static stream_t *add_stream(actor_t *me, const message_t *msg, uint32_t input_window) {
    stream_t *s = stream_add(me, msg, input_window);
    if (!s) return NULL;
    s->kind = &stream_page;
    s->page = NEW(struct page_stream);
    return s;
}

void kubelet_open_page(actor_t *me, const message_t *msg) { add_stream(me, msg, INPUT_WINDOW); }

void kubelet_on_port_page(actor_t *me, const message_t *msg, const void *body) {
    const Port__Page *wanted = body;
    if (!port_check_sender(me, msg)) return;
    if (!port_access_was_granted(me, wanted->path))
        return actor_fail(me, msg, ERR_FORBIDDEN,
                          "no client has shown the right to read this page");
    stream_t *s = add_stream(me, msg, 0);
    if (!s) return;
    const page_request_t request = {wanted->method, wanted->path, wanted->has_log_query};
    s->page->is_begun = true;
    s->page->has_no_body = streq(wanted->method, "HEAD");
    s->page->page = page_open(me, &request, on_part, s);
}
