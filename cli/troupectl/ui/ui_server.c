#include "cli/troupectl/ui/ui_server.h"
#include "cli/troupectl/ui/ui_files.h"
#include "cli/troupectl/ui/ui_guard.h"
#include "runtime/base/clock.h"
#include "runtime/base/rng.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include <errno.h>
#include <microhttpd.h>

enum {
    CONNECTIONS_MAX = 128,
    CONNECTION_TIMEOUT_S = 60,
    BODY_MAX_BYTES = 64 * 1024,
    BLOCK_BYTES = 32 * 1024,
    BEHIND_MAX_BYTES = 256 << 20,
    TICKET_MS = 60 * 1000,
    SECRET_CHARS = 32,
};

static const char content_policy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; trusted-types 'none'";

// A request of a feed, or of a call.
struct ui_call {
    struct MHD_Connection *connection;
    text_t body, out;
    size_t sent;   // of `out`, in a feed
    unsigned code; // of a call's answer; 0: none yet
    bool is_feed, is_begun, is_suspended, is_ending;
};

struct ui_server {
    struct MHD_Daemon *daemon;
    ui_handler_t handler;
    char token[SECRET_CHARS + 1], ticket[SECRET_CHARS + 1];
    int64_t ticket_until_ms;
    VEC(ui_call_t *) calls; // owned
};

static void make_secret(char secret[static SECRET_CHARS + 1]) {
    snprintf(secret, SECRET_CHARS + 1, "%016llx%016llx", (unsigned long long)rng_seed_from_kernel(),
             (unsigned long long)rng_seed_from_kernel());
}

static void suspend(ui_call_t *call) {
    call->is_suspended = true;
    MHD_suspend_connection(call->connection);
}

static void resume(ui_call_t *call) {
    if (call->is_suspended) MHD_resume_connection(call->connection);
    call->is_suspended = false;
}

// ---- answers ------------------------------------------------------------------------------------
// Takes the response.
static enum MHD_Result queue(struct MHD_Connection *c, unsigned code, const char *type,
                             struct MHD_Response *response) {
    MHD_add_response_header(response, "Content-Type", type);
    MHD_add_response_header(response, "Content-Security-Policy", content_policy);
    MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    MHD_add_response_header(response, "Referrer-Policy", "no-referrer");
    MHD_add_response_header(response, "Cross-Origin-Opener-Policy", "same-origin");
    MHD_add_response_header(response, "Cross-Origin-Resource-Policy", "same-origin");
    MHD_add_response_header(response, "Cache-Control", "no-store");
    enum MHD_Result result = MHD_queue_response(c, code, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result reply(struct MHD_Connection *c, unsigned code, const char *type,
                             bytes_t body) {
    return queue(c, code, type,
                 MHD_create_response_from_buffer(body.len, (void *)body.at, MHD_RESPMEM_MUST_COPY));
}

static enum MHD_Result reply_field(struct MHD_Connection *c, unsigned code, const char *name,
                                   const char *text) {
    arena_t arena = {0};
    enum MHD_Result result = reply(c, code, "application/json",
                                   bytes_of_str(json_printf(&arena, "{'%s':'%s'}", name, text)));
    arena_done(&arena);
    return result;
}

void ui_call_answer(ui_call_t *call, unsigned code, const char *json) {
    call->code = code;
    text_add(&call->out, json);
    resume(call);
}

void ui_call_fail(ui_call_t *call, unsigned code, const char *why) {
    json_addf(&call->out, "{'error':'%s'}", why);
    ui_call_answer(call, code, "");
}

const char *ui_call_query(const ui_call_t *call, const char *name) {
    return or_empty(MHD_lookup_connection_value(call->connection, MHD_GET_ARGUMENT_KIND, name));
}

const char *ui_call_body(const ui_call_t *call) { return text_str(&call->body); }

// ---- feeds --------------------------------------------------------------------------------------
static ssize_t read_feed(void *arg, uint64_t position, char *to, size_t max) {
    ui_call_t *feed = arg;
    if (feed->is_ending) return MHD_CONTENT_READER_END_OF_STREAM;
    size_t len = feed->out.len - feed->sent < max ? feed->out.len - feed->sent : max;
    if (len) {
        memcpy(to, feed->out.at + feed->sent, len);
        feed->sent += len;
    } else {
        text_done(&feed->out);
        feed->out = TEXT_HEAP;
        feed->sent = 0;
        suspend(feed);
    }
    return (ssize_t)len;
}

static enum MHD_Result open_feed(ui_server_t *s, ui_call_t *feed) {
    s->handler.on_page(s->handler.arg, &feed->out);
    feed->is_feed = true;
    return queue(feed->connection, MHD_HTTP_OK, "application/x-ndjson",
                 MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES, read_feed, feed,
                                                   NULL));
}

void ui_server_send(ui_server_t *s, bytes_t lines) {
    for (size_t i = 0; lines.len && i < s->calls.len; i++) {
        ui_call_t *feed = s->calls.at[i];
        if (!feed->is_feed || feed->is_ending) continue;
        feed->is_ending = feed->out.len > BEHIND_MAX_BYTES;
        text_addn(&feed->out, lines.at, lines.len);
        resume(feed);
    }
}

size_t ui_server_pages(const ui_server_t *s) {
    size_t count = 0;
    for (size_t i = 0; i < s->calls.len; i++) count += s->calls.at[i]->is_feed;
    return count;
}

// ---- requests -----------------------------------------------------------------------------------
static enum MHD_Result trade_ticket(ui_server_t *s, struct MHD_Connection *c,
                                    const ui_headers_t *headers) {
    if (clock_monotonic_ms() > s->ticket_until_ms || !ui_guard_has_secret(headers, s->ticket))
        return reply_field(c, MHD_HTTP_UNAUTHORIZED, "error", "the ticket is used or has expired");
    s->ticket[0] = 0;
    return reply_field(c, MHD_HTTP_OK, "token", s->token);
}

// Answers by the headers alone, or makes a call that waits for its body.
static enum MHD_Result on_headers(ui_server_t *s, struct MHD_Connection *c, const char *path,
                                  const char *method, void **state) {
    const ui_headers_t headers = {MHD_lookup_connection_value(c, MHD_HEADER_KIND, "Host"),
                                  MHD_lookup_connection_value(c, MHD_HEADER_KIND, "Origin"),
                                  MHD_lookup_connection_value(c, MHD_HEADER_KIND, "Authorization")};
    const char *type, *refusal = ui_guard_check_site(&headers);
    if (refusal) return reply_field(c, MHD_HTTP_FORBIDDEN, "error", refusal);
    bool is_call = has_prefix(path, "/api/") && !streq(path, "/api/feed");
    if (!streq(method, is_call ? "POST" : "GET"))
        return reply_field(c, MHD_HTTP_METHOD_NOT_ALLOWED, "error", "wrong method");
    bytes_t file = ui_file(path, &type);
    if (file.at) return reply(c, MHD_HTTP_OK, type, file);
    if (!has_prefix(path, "/api/")) return reply_field(c, MHD_HTTP_NOT_FOUND, "error", "not found");
    if (streq(path, "/api/token")) return trade_ticket(s, c, &headers);
    if (!ui_guard_has_secret(&headers, s->token))
        return reply_field(c, MHD_HTTP_UNAUTHORIZED, "error",
                           "wrong token: open the address that troupectl ui has printed");
    ui_call_t *call = NEW(ui_call_t);
    call->connection = c;
    vec_push(&s->calls, call);
    *state = call;
    return MHD_YES;
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *c, const char *path,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **state) {
    ui_server_t *s = arg;
    ui_call_t *call = *state;
    if (!call) return on_headers(s, c, path, method, state);
    if (*upload_len) {
        if (call->body.len <= BODY_MAX_BYTES) text_addn(&call->body, upload, *upload_len);
        *upload_len = 0;
        return MHD_YES;
    }
    if (call->body.len > BODY_MAX_BYTES)
        return reply_field(c, MHD_HTTP_CONTENT_TOO_LARGE, "error", "the body is too large");
    if (streq(path, "/api/feed")) return open_feed(s, call);
    if (!call->is_begun) s->handler.on_call(s->handler.arg, call, path + strlen("/api/"));
    call->is_begun = true;
    if (call->code)
        return reply(c, call->code, "application/json", bytes_of_str(text_str(&call->out)));
    suspend(call);
    return MHD_YES;
}

static void on_completed(void *arg, struct MHD_Connection *c, void **state,
                         enum MHD_RequestTerminationCode code) {
    ui_server_t *s = arg;
    ui_call_t *call = x_steal(state);
    if (!call) return;
    for (size_t i = 0; i < s->calls.len; i++)
        if (s->calls.at[i] == call) vec_swap_remove(&s->calls, i);
    text_done(&call->body);
    text_done(&call->out);
    free(call);
}

// ---- life ---------------------------------------------------------------------------------------
err_t ui_server_new(uint16_t port, ui_server_t **ret_server, why_t *why) {
    ui_server_t *s = NEW(ui_server_t);
    struct sockaddr_storage loopback;
    ip_to_sockaddr(ip_parse("127.0.0.1"), port, &loopback);
    make_secret(s->token);
    s->daemon = MHD_start_daemon(MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME, port, NULL, NULL,
                                 on_request, s, MHD_OPTION_SOCK_ADDR, &loopback,
                                 MHD_OPTION_CONNECTION_LIMIT, (unsigned)CONNECTIONS_MAX,
                                 MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)CONNECTION_TIMEOUT_S,
                                 MHD_OPTION_NOTIFY_COMPLETED, on_completed, s, MHD_OPTION_END);
    if (!s->daemon) {
        int code = errno;
        free(s);
        return why_errno(why, code, "listen on 127.0.0.1:%u", port);
    }
    *ret_server = s;
    return ERR_OK;
}

void ui_server_destroy(ui_server_t **server) {
    ui_server_t *s = x_steal(server);
    if (!s) return;
    for (size_t i = 0; i < s->calls.len; i++) {
        ui_call_t *call = s->calls.at[i];
        call->is_ending = true;
        if (!call->is_feed && !call->code)
            ui_call_fail(call, MHD_HTTP_SERVICE_UNAVAILABLE, "troupectl ui is ending");
        resume(call); // libmicrohttpd cannot stop with a suspended connection
    }
    MHD_stop_daemon(s->daemon);
    vec_done(&s->calls);
    free(s);
}

void ui_server_set_handler(ui_server_t *s, ui_handler_t handler) { s->handler = handler; }

const char *ui_server_url(ui_server_t *s, arena_t *arena, bool for_browser) {
    if (for_browser) {
        make_secret(s->ticket);
        s->ticket_until_ms = clock_monotonic_ms() + TICKET_MS;
    }
    return arena_printf(arena, "http://127.0.0.1:%u/#%s=%s",
                        MHD_get_daemon_info(s->daemon, MHD_DAEMON_INFO_BIND_PORT)->port,
                        for_browser ? "ticket" : "token", for_browser ? s->ticket : s->token);
}

int ui_server_fd(const ui_server_t *s) {
    return MHD_get_daemon_info(s->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
}

int64_t ui_server_run(ui_server_t *s) {
    MHD_UNSIGNED_LONG_LONG ms;
    MHD_run(s->daemon);
    return MHD_get_timeout(s->daemon, &ms) == MHD_YES ? (int64_t)ms : -1;
}
