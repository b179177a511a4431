// Bytes of a client inside TLS. The first one chooses the protocol, and how many are given at once.
// This file takes the place of tls.c: it has one connection, in memory.
#include "actors/apiserver/http/auth/users.h"
#include "actors/apiserver/http/rest/route.h"
#include "runtime/net/http.h"
#include "runtime/net/upgrade.h"

struct tls_link {
    const tls_handler_t *handler;
    void *state;
    bool is_http2;
    ip_t peer;
};
struct tls {
    tls_open_fn *on_open;
    void *arg;
    tls_link_t link;
};
static tls_t one;

static void close_link(void) {
    if (one.link.handler) one.link.handler->on_closed(one.link.state);
    one.link.handler = NULL;
}

err_t tls_new(const tls_options_t *options, tls_open_fn *on_open, void *arg, tls_t **ret,
              why_t *why) {
    one = (tls_t){on_open, arg, {.peer = {IP_V4}}};
    *ret = &one;
    return ERR_OK;
}
void tls_destroy(tls_t **tls) { close_link(); }
err_t tls_renew(tls_t *tls, const tls_options_t *options, why_t *why) { return ERR_OK; }
uint16_t tls_port(const tls_t *tls) { return 0; }
int tls_fd(const tls_t *tls) { return -1; }
void tls_receive(tls_t *tls, int64_t now_ms) {}
bool tls_has_output(const tls_t *tls) { return false; }
void tls_reap(tls_t *tls, int64_t now_ms) {}
void tls_wake(tls_link_t *link) {}
void tls_linger(tls_link_t *link, bool lingers) {}
size_t tls_batch_bytes(const tls_link_t *link) { return TLS_BATCH_BYTES; }
bool tls_set_user(tls_link_t *link, const char *user, shares_rank_t rank) { return true; }
size_t tls_user_connections(const tls_t *tls) { return 0; }
bool tls_has_user(const tls_link_t *link) { return false; }
bool tls_is_http2(const tls_link_t *link) { return link->is_http2; }
ip_t tls_peer(const tls_link_t *link) { return link->peer; }
const char *tls_peer_chain(const tls_link_t *link, arena_t *arena) { return ""; }

void tls_send(tls_t *tls) {
    text_t out = TEXT_HEAP;
    if (one.link.handler && one.link.handler->give(one.link.state, &out) == TLS_OUTPUT_LAST)
        close_link();
    text_done(&out);
}

void tls_attach(tls_link_t *link, const tls_handler_t *handler, void *state) {
    link->handler = handler;
    link->state = state;
}

void tls_cut_at_frames(tls_link_t *link) {}
tls_subject_t tls_subject(tls_link_t *link, int64_t now_ms) {
    static const char *const none[] = {NULL};
    return (tls_subject_t){"", none};
}

// ---- the owner ----------------------------------------------------------------------------------
static void add_pair(void *arg, const char *name, const char *value) {
    text_addf(arg, "%s=%s\n", name, value);
}

// The path's length chooses the answer: whole, a stream that ends, breaks or stays, or none.
static void on_body(void *arg, http_exchange_t *x) {
    size_t choice = strlen(x->path) % 5;
    text_t body = TEXT_HEAP;
    http_each_query(x, add_pair, &body);
    http_each_header(x, add_pair, &body);
    text_addn(&body, x->body.at, x->body.len);
    const http_header_t headers[] = {{"Path", x->path}, {NULL, NULL}};
    if (choice == 0) http_answer(x, 200, "text/plain", headers, &body);
    if (choice > 1) http_stream(x, 200, "text/plain", headers);
    if (choice > 1) http_write(x, (bytes_t){(const uint8_t *)body.at, body.len});
    if (choice == 2) http_end(x);
    if (choice == 3) http_break(x);
    text_done(&body);
}

// Reads what the gateway reads of a request before it knows the sender's rights.
static void read_headers(const http_exchange_t *x) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *refusal = NULL;
    const user_t *user = users_authenticate(&(users_t){0}, &arena, x);
    assert(user && !user_is_master(user));
    user = users_impersonate(&arena, user, x, &refusal);
    assert(user ? !user_is_master(user) && user_identity(&arena, user) : refusal != NULL);
    (void)route_parse(&arena, x->path);
    for (upgrade_use_t use = 0; use <= UPGRADE_FOR_WATCH && upgrade_of(x); use++)
        (void)upgrade_accept(&arena, x, use);
}

static void on_request(void *arg, http_exchange_t *x) {
    read_headers(x);
    ++*(size_t *)arg;
    if (!x->pending_bytes || strlen(x->path) % 2 || http_read_body(x)) on_body(arg, x);
}
static void on_drained(void *arg, http_exchange_t *x) {}
static void on_gone(void *arg, http_exchange_t *x) { --*(size_t *)arg; }

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    enum { TURN_MS = 20 * 1000 };
    static const http_handler_t handler = {on_request, on_drained, NULL, on_gone, on_body};
    http_server_t *server;
    size_t open = 0;
    int64_t now_ms = 0;
    if (!len || http_new(&(tls_options_t){0}, &handler, &open, &server, NULL)) return 0;
    size_t piece = (size_t)(data[0] / 2) * 8 + 8;
    one.link.is_http2 = data[0] % 2;
    one.on_open(one.arg, &one.link);
    for (size_t at = 1; at < len && one.link.handler; at += piece) {
        if (one.link.handler->wants_input(one.link.state))
            one.link.handler->take(one.link.state,
                                   (bytes_t){data + at, len - at < piece ? len - at : piece});
        http_run(server, now_ms);
        http_reap(server, now_ms += TURN_MS);
        http_run(server, now_ms);
    }
    http_destroy(&server);
    assert(open == 0);
    return 0;
}
