// The HTTPS server with clients of HTTP/1.1 and HTTP/2. Time is what the tests say.
#include "runtime/net/http.h"
#include "support/http_visitor.h"
#include "support/leaks.h"
#include "support/scratch.h"

enum { LONG_PARTS = 20000, HUGE_BYTES = 32 << 20 }; // more than the kernel buffers
#define SHARED_PART "shared by all answers; "

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    pki_ca_t *ca;
    http_server_t *server;
    int64_t now_ms;
    size_t requests, drained, gone; // calls of the handler
    http_exchange_t *stream;        // the latest one; NULL: it is gone
    http_visitor_t client;
} http_test_t;

// ---- the server's owner -------------------------------------------------------------------------
static void add_pair(void *arg, const char *name, const char *value) {
    text_addf(arg, " [%s=%s]", name, value);
}

static void answer_long(http_exchange_t *x) {
    pieces_t body = {0};
    blob_t *shared = blob_from(SHARED_PART, strlen(SHARED_PART));
    for (int i = 0; i < LONG_PARTS; i++) {
        text_addf(&body.own, "%d ", i);
        pieces_add(&body, shared);
    }
    blob_unref(&shared);
    http_answer_pieces(x, 200, "text/plain", NULL, &body);
}

static void answer_huge(http_exchange_t *x) {
    text_t body = TEXT_HEAP;
    memset(text_extend(&body, HUGE_BYTES), 'x', HUGE_BYTES);
    http_answer(x, 200, "text/plain", NULL, &body);
}

static void answer_echo(http_exchange_t *x) {
    static const http_header_t headers[] = {{"Bad", "a\r\nMade: 1"}, {"Good", "b"}, {NULL, NULL}};
    text_t body = TEXT_HEAP;
    text_addf(&body, "%s %s", x->method, x->path);
    http_each_query(x, add_pair, &body);
    text_addf(&body, " host %s, cookie %s, %zu bytes", http_request_header(x, "HOST"),
              or_empty(http_request_header(x, "Cookie")), x->body.len);
    http_answer(x, x->is_body_too_large ? 413 : 200, "text/plain", headers, &body);
}

static void on_body(void *arg, http_exchange_t *x) { answer_echo(x); }

static void on_request(void *arg, http_exchange_t *x) {
    http_test_t *t = arg;
    t->requests++;
    if (streq(x->path, "/stream"))
        http_stream(t->stream = x, 200, "text/plain", NULL);
    else if (streq(x->path, "/long"))
        answer_long(x);
    else if (streq(x->path, "/huge"))
        answer_huge(t->stream = x);
    else if (streq(x->path, "/later"))
        t->stream = x;
    else if (!x->pending_bytes || http_read_body(x))
        answer_echo(x);
}

static void on_drained(void *arg, http_exchange_t *x) { ((http_test_t *)arg)->drained++; }

static void on_gone(void *arg, http_exchange_t *x) {
    http_test_t *t = arg;
    t->gone++;
    if (t->stream == x) t->stream = NULL;
}

// ---- steps of tests -----------------------------------------------------------------------------
static void run(void *arg) {
    const http_test_t *t = arg;
    http_run(t->server, t->now_ms);
}

static void connect_client(http_test_t *t, const char *protocol) {
    t->client = (http_visitor_t){
        .tls = {.run_server = run, .arg = t, .port = http_port(t->server), .protocol = protocol}};
    http_visitor_open(&t->client);
}

static void start(http_test_t *t, const char *protocol) {
    static const http_handler_t handler = {on_request, on_drained, NULL, on_gone, on_body};
    pki_pair_t pair;
    why_t why;
    *t = (http_test_t){0};
    scratch_make(t->dir);
    cr_assert_eq(pki_open_or_create(t->dir, &t->ca, &why), ERR_OK, "%s", why.text);
    tls_options_t options = tls_visitor_server(t->ca, "server", &pair);
    cr_assert_eq(http_new(&options, &handler, t, &t->server, &why), ERR_OK, "%s", why.text);
    pki_pair_done(&pair);
    connect_client(t, protocol);
}

static void finish(http_test_t *t) {
    http_destroy(&t->server);
    cr_expect_eq(t->gone, t->requests, "each request ends once");
    http_visitor_close(&t->client);
    pki_close(&t->ca);
    scratch_remove(t->dir);
    ASSERT_NO_LEAKS();
}

static const http_visit_t *call(http_test_t *t, http_visit_ask_t ask) {
    return http_visitor_wait(&t->client, http_visitor_ask(&t->client, ask));
}

static http_visit_t *open_stream(http_test_t *t, bool is_unread) {
    http_visit_t *visit = http_visitor_ask(&t->client, (http_visit_ask_t){.target = "/stream",
                                                                          .is_unread = is_unread});
    while (!visit->code) http_visitor_step(&t->client); // the headers come before any body
    return visit;
}

static void pass_time(http_test_t *t, int64_t ms) {
    http_reap(t->server, t->now_ms += ms);
    http_visitor_step(&t->client);
}

static const char *const PROTOCOLS[] = {"http/1.1", "h2", NULL};

// ---- both protocols -----------------------------------------------------------------------------
Test(http, a_request_and_its_answer_are_the_same_in_both_protocols)
{
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        const http_visit_t *v =
            call(&t, (http_visit_ask_t){.method = "PUT",
                                        .target = "/a%20b+c%00?x=1+2&watch&&x=%3D%zz=",
                                        .headers = (http_header_t[]){{"cookie", "k=v"}, {0}},
                                        .body = bytes_of_str("body")});
        cr_expect_eq(v->code, 200);
        cr_expect_str_eq(text_str(&v->body), "PUT /a b+c%00 [x=1 2] [watch=] [x==%zz=] "
                                             "host server, cookie k=v, 4 bytes");
        const char *headers = text_str(&v->headers);
        cr_expect(strstr(headers, "good: b\n") && strstr(headers, "content-type: text/plain\n") &&
                      strstr(headers, "cache-control: no-cache, private\n") &&
                      strstr(headers, " GMT\n") && !strstr(headers, "ade"),
                  "%s: %s", *protocol, headers);
        v = call(&t, (http_visit_ask_t){.method = "HEAD", .target = "/"});
        cr_expect(v->is_whole && v->code == 200 && !v->body.len, "%s", *protocol);
        finish(&t);
    }
}

Test(http, a_long_answer_of_shared_parts_arrives_whole)
{
    text_t wanted = TEXT_HEAP;
    for (int i = 0; i < LONG_PARTS; i++) text_addf(&wanted, "%d " SHARED_PART, i);
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        const http_visit_t *v = call(&t, (http_visit_ask_t){.target = "/long"});
        cr_expect(v->is_whole && streq(text_str(&v->body), wanted.at), "%s", *protocol);
        finish(&t);
    }
    text_done(&wanted);
}

Test(http, a_large_answer_can_be_aborted_while_it_is_sent)
{
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        const http_visit_t *v = http_visitor_ask(&t.client, (http_visit_ask_t){.target = "/huge"});
        while (!v->body.len) http_visitor_step(&t.client);
        cr_assert(t.stream && http_queued(t.stream) == HUGE_BYTES);
        http_abort(t.stream);
        cr_expect_eq(http_total_queued(t.server), 0);
        cr_expect(!http_visitor_wait(&t.client, v)->is_whole, "%s", *protocol);
        finish(&t);
    }
}

Test(http, a_stream_arrives_as_it_is_written_and_a_broken_one_has_no_end)
{
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        const http_visit_t *v = open_stream(&t, false);
        http_write(t.stream, bytes_of_str("one "));
        while (v->body.len < 4) http_visitor_step(&t.client);
        cr_expect_eq(t.drained, 1);
        http_write(t.stream, bytes_of_str("two"));
        http_end(t.stream);
        cr_expect(http_visitor_wait(&t.client, v)->is_whole);
        cr_expect_str_eq(text_str(&v->body), "one two");

        v = open_stream(&t, false);
        http_write(t.stream, bytes_of_str("half"));
        http_break(t.stream);
        cr_expect(!http_visitor_wait(&t.client, v)->is_whole, "%s", *protocol);
        cr_expect_str_eq(text_str(&v->body), "half");
        finish(&t);
    }
}

Test(http, a_stream_ends_with_its_client_or_with_the_server)
{
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        open_stream(&t, false);
        http_visitor_close(&t.client);
        while (t.stream) {
            run(&t);
            http_reap(t.server, t.now_ms);
        }
        connect_client(&t, *protocol);
        open_stream(&t, false);
        finish(&t);
    }
}

Test(http, a_body_above_the_limit_is_dropped_and_the_connection_goes_on)
{
    bytes_t body = {mem_new(HTTP_BODY_MAX_BYTES + 1), HTTP_BODY_MAX_BYTES + 1};
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        http_visit_ask_t ask = {.method = "POST", .target = "/", .body = body};
        cr_expect_eq(call(&t, ask)->code, 413, "%s", *protocol);
        ask.body.len--;
        cr_expect(has_suffix(text_str(&call(&t, ask)->body), " 3145728 bytes"), "%s", *protocol);
        finish(&t);
    }
    free((void *)body.at);
}

Test(http, a_large_body_is_received_only_if_the_owner_wants_it)
{
    bytes_t body = {mem_new(HTTP_SMALL_BODY_BYTES + 1), HTTP_SMALL_BODY_BYTES + 1};
    for (int i = 0; i < 4; i++) {
        bool is_wanted = i >= 2;
        http_test_t t;
        start(&t, PROTOCOLS[i % 2]);
        const http_visit_t *v = http_visitor_ask(
            &t.client, (http_visit_ask_t){.method = "POST", .target = "/later", .body = body});
        while (!t.stream) http_visitor_step(&t.client);
        cr_expect(t.stream->pending_bytes >= body.len && !t.stream->body.len);
        if (!is_wanted || http_read_body(t.stream)) answer_echo(t.stream);
        cr_expect(has_suffix(text_str(&http_visitor_wait(&t.client, v)->body),
                             is_wanted ? " 32769 bytes" : " 0 bytes"),
                  "%d", i);
        cr_expect_eq(call(&t, (http_visit_ask_t){.target = "/"})->code, 200);
        finish(&t);
    }
    free((void *)body.at);
}

Test(http, a_client_that_leaves_with_its_last_bytes_is_noticed)
{
    enum { RUNS = 10 };
    http_test_t t;
    start(&t, "http/1.1");
    for (int i = 0; i < RUNS; i++) run(&t);
    tls_visitor_send(&t.client.tls, bytes_of_str("POST / HTTP/1.1\r\nHost: server\r\n"
                                                 "Content-Length: 100000\r\n\r\n"));
    cr_assert_eq(gnutls_bye(t.client.tls.session, GNUTLS_SHUT_WR), 0);
    for (int i = 0; i < RUNS; i++) {
        run(&t);
        http_reap(t.server, t.now_ms);
    }
    cr_expect(t.requests == 1 && t.gone == 1);
    finish(&t);
}

Test(http, large_headers_get_431)
{
    static char value[14 * 1000];
    memset(value, 'x', sizeof value - 1);
    const http_header_t headers[] = {{"a", value}, {"b", value}, {"c", value},
                                     {"d", value}, {"e", value}, {NULL, NULL}};
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        cr_expect_eq(call(&t, (http_visit_ask_t){.target = "/", .headers = headers + 3})->code,
                     200);
        cr_expect_eq(call(&t, (http_visit_ask_t){.target = "/", .headers = headers})->code, 431);
        cr_expect_eq(t.requests, 1);
        finish(&t);
    }
}

Test(http, a_request_that_is_never_complete_gets_408)
{
    for (const char *const *protocol = PROTOCOLS; *protocol; protocol++) {
        http_test_t t;
        start(&t, *protocol);
        call(&t, (http_visit_ask_t){.target = "/"});
        pass_time(&t, HTTP_REQUEST_MAX_MS + 1); // a pause between two requests does not count
        const http_visit_t *v = http_visitor_ask(
            &t.client, (http_visit_ask_t){.method = "POST", .target = "/", .is_unfinished = true});
        http_visitor_step(&t.client);
        pass_time(&t, HTTP_REQUEST_MAX_MS);
        cr_expect(!v->code && !t.client.tls.has_ended, "%s", *protocol);
        while (!v->is_over) pass_time(&t, 1);
        cr_expect_eq(v->code, 408, "%s", *protocol);
        cr_expect_eq(t.requests, 1);
        finish(&t);
    }
}

// ---- HTTP/1.1 -----------------------------------------------------------------------------------
Test(http1, headers_that_come_a_byte_at_a_time_get_408)
{
    http_test_t t;
    start(&t, NULL); // a client without ALPN
    text_t got = TEXT_HEAP;
    tls_visitor_send(&t.client.tls, bytes_of_str("GET / HTTP/1.1\r\nSlow: "));
    while (!t.client.tls.has_ended) {
        if (t.now_ms <= HTTP_REQUEST_MAX_MS) tls_visitor_send(&t.client.tls, bytes_of_str("x"));
        tls_visitor_read(&t.client.tls, &got);
        http_reap(t.server, t.now_ms += 1000);
    }
    cr_expect(has_prefix(text_str(&got), "HTTP/1.1 408 "), "%s", text_str(&got));
    text_done(&got);
    finish(&t);
}

// ---- HTTP/2 -------------------------------------------------------------------------------------
Test(http2, cookies_become_one_header)
{
    const http_header_t headers[] = {{"cookie", "a=1"}, {"cookie", "b=2"}, {NULL, NULL}};
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *v = call(&t, (http_visit_ask_t){.target = "/", .headers = headers});
    cr_expect_not_null(strstr(text_str(&v->body), "cookie a=1; b=2,"));
    finish(&t);
}

Test(http2, a_cancelled_stream_ends_alone)
{
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *first = open_stream(&t, false), *second = open_stream(&t, false);
    http_visitor_cancel(&t.client, first);
    while (!t.gone) http_visitor_step(&t.client);
    cr_assert_not_null(t.stream);
    http_end(t.stream);
    cr_expect(http_visitor_wait(&t.client, second)->is_whole);
    finish(&t);
}

Test(http2, many_cancelled_requests_do_not_end_the_connection)
{
    enum { COUNT = 1500 }; // libnghttp2 allows 1,000 by default
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *kept = open_stream(&t, false);
    http_exchange_t *stream = t.stream;
    for (int i = 0; i < COUNT && !kept->is_over; i++)
        http_visitor_cancel(&t.client, open_stream(&t, false));
    while (t.gone < COUNT && !kept->is_over) http_visitor_step(&t.client);
    cr_assert_not(kept->is_over);
    http_end(stream);
    cr_expect(http_visitor_wait(&t.client, kept)->is_whole);
    finish(&t);
}

Test(http2, a_stream_that_is_not_read_delays_no_other_one_and_is_reset)
{
    bytes_t much = {mem_new(HTTP_QUEUE_MAX_BYTES), HTTP_QUEUE_MAX_BYTES};
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *quiet = open_stream(&t, false), *unread = open_stream(&t, true);
    http_write(t.stream, much);
    cr_expect(call(&t, (http_visit_ask_t){.target = "/long"})->is_whole);
    cr_expect_eq(unread->body.len, NGHTTP2_INITIAL_WINDOW_SIZE);
    cr_expect_eq(http_total_queued(t.server), much.len);
    pass_time(&t, 0);
    pass_time(&t, TLS_STALL_MS);
    cr_expect_not_null(t.stream);
    pass_time(&t, 1);
    cr_expect(!http_visitor_wait(&t.client, unread)->is_whole);
    cr_expect(!t.stream && !quiet->is_over);
    free((void *)much.at);
    finish(&t);
}

Test(http2, unfinished_requests_of_a_connection_have_a_limit)
{
    bytes_t body = {mem_new(HTTP_BODY_MAX_BYTES), HTTP_BODY_MAX_BYTES};
    const http_visit_ask_t ask = {.method = "POST", .target = "/later", .body = body};
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *first = http_visitor_ask(&t.client, ask), *v = first;
    for (size_t count = 1; !v->is_over; count++) {
        while (t.requests < count && !v->is_over) http_visitor_step(&t.client);
        if (!v->is_over) v = http_visitor_ask(&t.client, ask);
    }
    cr_expect_eq(v->code, 429);
    cr_expect_not_null(strstr(text_str(&v->headers), "retry-after: 1\n"));
    cr_expect_eq(t.requests, HTTP_UNFINISHED_MAX_BYTES / NGHTTP2_INITIAL_WINDOW_SIZE - 1);
    cr_expect_eq(first->sent, NGHTTP2_INITIAL_WINDOW_SIZE);
    http_visitor_cancel(&t.client, first);
    cr_expect_eq(call(&t, (http_visit_ask_t){.method = "POST", .target = "/", .body = body})->code,
                 200);
    free((void *)body.at);
    finish(&t);
}

Test(http2, a_connection_without_streams_is_closed_after_a_while)
{
    http_test_t t;
    start(&t, "h2");
    const http_visit_t *v = open_stream(&t, false);
    pass_time(&t, 10 * HTTP_IDLE_MS);
    cr_assert_not_null(t.stream);
    http_end(t.stream);
    http_visitor_wait(&t.client, v);
    pass_time(&t, HTTP_IDLE_MS);
    cr_expect(nghttp2_session_want_read(t.client.session));
    pass_time(&t, 1);
    while (!t.client.tls.has_ended) http_visitor_step(&t.client);
    cr_expect(!nghttp2_session_want_read(t.client.session), "there was no GOAWAY");
    finish(&t);
}
