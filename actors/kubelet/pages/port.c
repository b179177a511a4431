#include "actors/kubelet/pages/port.h"
#include "runtime/client/network_follow.h"
#include "runtime/linux/host_check.h"
#include <errno.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    TICK_MS = 5 * 1000,
    IDLE_MS = 10 * 60 * 1000,
    LISTEN_SOON_MS = 500, // a child between fork and exec may hold the socket of the last kubelet
    LISTEN_LATER_MS = 5 * 1000,
    REFUSE_MS = 1000, // between two attempts to get the first certificate
    BACKLOG = 128,
    UNREAD_MAX_BYTES = 32 << 20, // answers that wait for their clients
};
enum { TIMER_LISTEN, TIMER_WATCH, TIMER_TICK, TIMER_HTTP };

typedef struct {
    bool is_decided, is_listening;
    bool must_decide;    // the settings have changed
    bool must_run;       // the HTTP server has work
    int listener;        // valid while is_listening
    int failures, error; // in a row, to listen; the last errno
    http_server_t *http; // NULL: not serving
    imap_t visits;       // id -> port_visit_t, owned
    uint64_t last_id;
    int64_t asked_ms; // the last request
} kubelet_port_t;

static kubelet_port_t *state_of(actor_t *me) { return module_state(me, MODULE_PORT); }
static void set_timer(actor_t *me, uint64_t id, int64_t delay_ms) {
    actor_timer(me, module_tag(MODULE_PORT, id), delay_ms);
}

// ---- requests -----------------------------------------------------------------------------------
static const http_header_t page_headers[] = {{"X-Content-Type-Options", "nosniff"}, {0}};

port_visit_t *port_visit(actor_t *me, uint64_t id) { return imap_get(&state_of(me)->visits, id); }

static void on_part(actor_t *me, void *arg, const page_part_t *part) {
    port_visit_t *v = arg;
    state_of(me)->must_run = true;
    if (part->code && v->http->code) return; // the server has answered 408
    if (part->code && part->is_last && part->length == (int64_t)part->data.len) {
        text_t body = TEXT_HEAP;
        if (part->data.len) text_addn(&body, part->data.at, part->data.len);
        return http_answer(v->http, part->code, part->content_type, page_headers, &body);
    }
    if (part->code) http_stream(v->http, part->code, part->content_type, page_headers);
    if (!streq(v->http->method, "HEAD")) http_write(v->http, part->data);
    if (part->is_broken)
        http_break(v->http);
    else if (part->is_last)
        http_end(v->http);
}

// Closing the connection makes each attempt with another token cost a handshake.
static void refuse(port_visit_t *v, int code, const char *text) {
    static const http_header_t headers[] = {{"Connection", "close"}, {0}};
    text_t body = TEXT_HEAP;
    text_addf(&body, "%s\n", text);
    http_answer(v->http, code, PAGE_TEXT, headers, &body);
}

void port_on_decision(actor_t *me, port_visit_t *v, const port_decision_t *decision) {
    kubelet_port_t *k = state_of(me);
    k->must_run = true;
    if (v->http->code) return;
    if (decision->code != 200) return refuse(v, decision->code, decision->text);
    if (!http_set_user(v->http, decision->text, decision->rank))
        return refuse(v, 429, "this user has too many connections to the node; close some");
    if (http_total_queued(k->http) > UNREAD_MAX_BYTES)
        return refuse(v, 429, "too many answers of this node are not read yet; try again later");
    const page_request_t request = {v->http->method, v->http->path,
                                    http_query(v->http, "query") != NULL};
    v->page = page_open(me, &request, on_part, v);
}

static void on_request(void *arg, http_exchange_t *x) {
    kubelet_port_t *k = state_of(arg);
    port_visit_t *v = x->owner = NEW(port_visit_t);
    v->id = ++k->last_id;
    v->http = x;
    imap_put(&k->visits, v->id, v);
    k->asked_ms = actor_now_ms(arg);
    port_access_check(arg, v);
}

static void on_drained(void *arg, http_exchange_t *x) {
    const port_visit_t *v = x->owner;
    if (v->page) page_ask_more(arg, v->page);
}

static void on_gone(void *arg, http_exchange_t *x) {
    port_visit_t *v = x->owner;
    actor_count(arg,
                arena_printf(actor_arena(arg), "kubelet_port_requests_total{code=\"%d\"}", x->code),
                1);
    imap_remove(&state_of(arg)->visits, v->id);
    page_close(arg, &v->page);
    arena_done(&v->arena);
    free(v);
}

// ---- serving ------------------------------------------------------------------------------------
err_t port_use_certificate(actor_t *me, const tls_options_t *pem, why_t *why) {
    static const http_handler_t handler = {.on_request = on_request,
                                           .on_drained = on_drained,
                                           .on_gone = on_gone};
    kubelet_port_t *k = state_of(me);
    if (k->http) return http_renew(k->http, pem, why);
    tls_options_t options = *pem;
    options.listener = &k->listener;
    options.is_small = true; // this thread also reports that the node is alive
    err_t err = http_new(&options, &handler, me, &k->http, why);
    if (err) return err;
    int fds[2];
    http_fds(k->http, fds);
    for (size_t i = 0; i < LENGTH_OF(fds); i++) actor_watch_fd(me, fds[i], EPOLLIN);
    k->asked_ms = actor_now_ms(me);
    actor_beat(me, module_tag(MODULE_PORT, TIMER_TICK), TICK_MS);
    return ERR_OK;
}

void port_lacks_certificate(actor_t *me) {
    const kubelet_port_t *k = state_of(me);
    if (k->http) return;
    for (int i = 0, fd; i < BACKLOG && (fd = accept4(k->listener, NULL, NULL, SOCK_CLOEXEC)) >= 0;
         i++)
        close(fd);
    set_timer(me, TIMER_WATCH, REFUSE_MS);
}

static void stop_serving(actor_t *me) {
    kubelet_port_t *k = state_of(me);
    int fds[2];
    if (k->http) http_fds(k->http, fds);
    for (size_t i = 0; k->http && i < LENGTH_OF(fds); i++) actor_unwatch_fd(me, fds[i]);
    http_destroy(&k->http);
    imap_done(&k->visits);
    k->visits = (imap_t){0};
    port_key_forget(me);
    port_access_expire(me, INT64_MAX);
}

static void run(actor_t *me) {
    kubelet_port_t *k = state_of(me);
    k->must_run = false;
    http_run(k->http, actor_now_ms(me));
    int64_t delay_ms = k->must_run ? 0 : http_timeout_ms(k->http);
    k->must_run = false;
    if (delay_ms >= 0) set_timer(me, TIMER_HTTP, delay_ms);
}

static void tick(actor_t *me) {
    kubelet_port_t *k = state_of(me);
    if (!imap_len(&k->visits) && actor_now_ms(me) - k->asked_ms >= IDLE_MS) {
        stop_serving(me);
        actor_watch_fd(me, k->listener, EPOLLIN);
        return;
    }
    http_reap(k->http, actor_now_ms(me));
    k->must_run = true;
    port_key_refresh(me);
    port_access_expire(me, actor_now_ms(me));
    actor_beat(me, module_tag(MODULE_PORT, TIMER_TICK), TICK_MS);
}

// ---- the socket ---------------------------------------------------------------------------------
// Returns 0 or an errno.
static int listen_at(const char *address, int64_t port, int *ret_fd) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(address), (uint16_t)port, &at);
    if (!len) return EINVAL;
    int yes = 1, no = 0;
    int fd CLEANUP(close_fdp) = socket(at.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0) return errno;
    if (at.ss_family == AF_INET6) setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (bind(fd, (struct sockaddr *)&at, len) || listen(fd, BACKLOG)) return errno;
    *ret_fd = x_steal_fd(&fd);
    return 0;
}

static void open_port(actor_t *me) {
    const kubelet_args_t *a = &((kubelet_t *)actor_state(me))->args;
    kubelet_port_t *k = state_of(me);
    k->error = listen_at(is_empty(a->address) ? "::" : a->address, a->port, &k->listener);
    if (k->error == EAFNOSUPPORT && is_empty(a->address))
        k->error = listen_at("0.0.0.0", a->port, &k->listener);
    k->is_listening = !k->error;
    k->failures = k->error ? k->failures + (k->failures < 2) : 0;
    if (k->is_listening)
        actor_watch_fd(me, k->listener, EPOLLIN);
    else
        set_timer(me, TIMER_LISTEN, k->failures == 1 ? LISTEN_SOON_MS : LISTEN_LATER_MS);
}

static void close_port(actor_t *me) {
    kubelet_port_t *k = state_of(me);
    k->failures = 0;
    if (!k->is_listening) return;
    stop_serving(me);
    actor_unwatch_fd(me, k->listener);
    close(k->listener);
    k->is_listening = false;
}

int32_t kubelet_port(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_port_t *k = state_of(me);
    if (k->is_listening) return (int32_t)self->args.port;
    return k->is_decided && k->failures != 1 ? 0 : -1;
}

Node__HostFinding *kubelet_port_finding(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_port_t *k = state_of(me);
    arena_t *arena = actor_arena(me);
    if (k->failures < 2) return NULL;
    const host_finding_t finding = {
        "KubeletPortInUse", HOST_WARNING,
        arena_printf(arena,
                     "the kubelet cannot listen on port %lld (%s): monitoring systems cannot read "
                     "its pages there",
                     (long long)self->args.port, strerror(k->error)),
        arena_printf(arena,
                     "stop the program that `sudo ss -lntp 'sport = :%lld'` shows, or change "
                     "`port` or `address` in kubelet.yaml",
                     (long long)self->args.port)};
    return host_finding_pack(arena, &finding);
}

static void decide(actor_t *me, const informer_t *settings) {
    kubelet_t *self = actor_state(me);
    kubelet_port_t *k = state_of(me);
    int32_t port = kubelet_port(me);
    bool had_finding = k->failures > 1;
    k->is_decided = true;
    k->must_decide = false;
    if (self->args.port < 0 || !network_follow_settings(settings).has_kubelet_port)
        close_port(me);
    else if (!k->is_listening)
        open_port(me);
    self->node_dirty |= port != kubelet_port(me);
    if (had_finding != (k->failures > 1)) kubelet_check_again(me);
}

void kubelet_port_on_settings(void *arg, const record_t *was, const record_t *is) {
    state_of(arg)->must_decide = true;
}

// ---- the module ---------------------------------------------------------------------------------
static void settle(actor_t *me) {
    const kubelet_port_t *k = state_of(me);
    const informer_t *settings =
        k->is_decided && !k->must_decide ? NULL : kubelet_network_settings(me);
    if (settings && network_follow_is_known(settings)) decide(me, settings);
    if (k->http && k->must_run) run(me);
}

// The connection waits in the socket's backlog until there is a certificate.
static void on_fd(actor_t *me, int fd, uint32_t events) {
    kubelet_port_t *k = state_of(me);
    k->must_run = true;
    if (!k->is_listening || k->http || fd != k->listener) return;
    actor_unwatch_fd(me, fd);
    port_key_refresh(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_port_t *k = state_of(me);
    if (id == TIMER_LISTEN) k->must_decide = true;
    if (id == TIMER_WATCH && k->is_listening && !k->http) actor_watch_fd(me, k->listener, EPOLLIN);
    if (id == TIMER_TICK && k->http) tick(me);
    if (id == TIMER_HTTP) k->must_run = true;
}

const module_t kubelet_port_module = {.state_size = sizeof(kubelet_port_t),
                                      .stop = close_port,
                                      .settle = settle,
                                      .on_timer = on_timer,
                                      .on_fd = on_fd};
