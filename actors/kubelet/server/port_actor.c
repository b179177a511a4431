// port_actor - the socket and the certificate of port/NODE. See port_state.h.
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/server/port_state.h"
#include "runtime/base/log.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/format/ip.h"
#include "troupe/api.pb-c.h"
#include "troupe/port.pb-c.h"
#include <errno.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    TICK_MS = 5 * 1000,
    IDLE_MS = 10 * 60 * 1000,
    REFUSE_MS = 1000, // between two attempts to get the first certificate
    REFRESH_TIMEOUT_MS = 30 * 1000,
    BACKLOG = 128,
};

bool port_check_own_node(actor_t *me, const message_t *msg) {
    const char *name = strchr(msg->from, '/');
    if (name && streq(name + 1, actor_name(me))) return true;
    actor_fail(me, msg, ERR_FORBIDDEN, "only an actor of this node may send that");
    return false;
}

// ---- serving ------------------------------------------------------------------------------------
static void refresh(actor_t *me) {
    port_server_t *self = actor_state(me);
    Port__Refresh ask = PORT__REFRESH__INIT;
    ask.has_certificate = self->http && !self->may_be_outdated;
    ask.served = self->served;
    ask.n_served = PORT_CODES;
    if (self->refresh) return;
    self->refresh = actor_ask(me, self->kubelet, &ask.base, REFRESH_TIMEOUT_MS, PORT_TAG_REFRESH);
    memset(self->served, 0, sizeof self->served);
}

static err_t use_certificate(actor_t *me, const Port__Certificate *pem, why_t *why) {
    port_server_t *self = actor_state(me);
    tls_options_t options = {.cert = pem->chain, .key = pem->key, .client_ca = pem->client_ca};
    if (self->http) return http_renew(self->http, &options, why);
    options.listener = &self->listener;
    options.is_small =
        true; // the thread may be the kubelet's, which reports that the node is alive
    err_t err = http_new(&options, &port_visits_handler, me, &self->http, why);
    if (err) return err;
    int fds[2];
    http_fds(self->http, fds);
    for (size_t i = 0; i < LENGTH_OF(fds); i++) actor_watch_fd(me, fds[i], EPOLLIN);
    self->asked_ms = actor_now_ms(me);
    actor_beat(me, PORT_TIMER_TICK, TICK_MS);
    return ERR_OK;
}

// Without a certificate, the waiting connections are closed.
static void end_refresh(actor_t *me, bool is_lost) {
    port_server_t *self = actor_state(me);
    self->refresh = 0;
    self->may_be_outdated = is_lost;
    if (self->http) return;
    for (int i = 0; i < BACKLOG; i++) {
        CLEANUP(close_fdp) int fd = accept4(self->listener, NULL, NULL, SOCK_CLOEXEC);
        if (fd < 0) break;
    }
    actor_timer(me, PORT_TIMER_WATCH, REFUSE_MS);
}

static void on_certificate(actor_t *me, const message_t *msg, const void *body) {
    const Port__Certificate *pem = body;
    why_t why;
    bool has_failed = !is_empty(pem->chain) && use_certificate(me, pem, &why);
    if (has_failed) log_warn(actor_address(me), "cannot use its certificate: %s", why.text);
    end_refresh(me, has_failed);
}

static void stop_serving(actor_t *me) {
    port_server_t *self = actor_state(me);
    if (self->refresh) actor_forget(me, self->refresh);
    self->refresh = 0;
    if (!self->http) return;
    int fds[2];
    http_fds(self->http, fds);
    for (size_t i = 0; i < LENGTH_OF(fds); i++) actor_unwatch_fd(me, fds[i]);
    http_destroy(&self->http);
    imap_done(&self->visits);
    self->visits = (imap_t){0};
    actor_tell(me, self->kubelet, msg_new(actor_arena(me), &port__idle__descriptor));
}

static void tick(actor_t *me) {
    port_server_t *self = actor_state(me);
    if (!imap_len(&self->visits) && actor_now_ms(me) - self->asked_ms >= IDLE_MS) {
        stop_serving(me);
        actor_watch_fd(me, self->listener, EPOLLIN);
        return;
    }
    http_reap(self->http, actor_now_ms(me));
    refresh(me);
    actor_beat(me, PORT_TIMER_TICK, TICK_MS);
}

// ---- the socket ---------------------------------------------------------------------------------
// Returns 0 or an errno.
static int listen_at(const char *address, uint32_t port, int *ret_fd) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(address), (uint16_t)port, &at);
    if (!len) return EINVAL;
    int yes = 1, no = 0;
    int fd CLEANUP(close_fdp) = socket(at.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0) return errno;
    if (at.ss_family == AF_INET6) setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (keeper_bind(fd, &at, len) || listen(fd, BACKLOG)) return errno;
    *ret_fd = x_steal_fd(&fd);
    return 0;
}

static void close_port(actor_t *me) {
    port_server_t *self = actor_state(me);
    stop_serving(me);
    if (self->listener >= 0) actor_unwatch_fd(me, self->listener);
    close_fdp(&self->listener);
    free_charp(&self->address);
}

static int open_port(actor_t *me, const Port__Listen *wanted) {
    port_server_t *self = actor_state(me);
    if (self->listener >= 0 && self->port == wanted->port && streq(self->address, wanted->address))
        return 0;
    close_port(me);
    if (!wanted->port) return 0;
    int error = listen_at(*wanted->address ? wanted->address : "::", wanted->port, &self->listener);
    if (error == EAFNOSUPPORT && !*wanted->address)
        error = listen_at("0.0.0.0", wanted->port, &self->listener);
    if (error) return error;
    self->address = str_dup(wanted->address);
    self->port = wanted->port;
    actor_watch_fd(me, self->listener, EPOLLIN);
    return 0;
}

static void on_listen(actor_t *me, const message_t *msg, const void *body) {
    Port__Listening reply = PORT__LISTENING__INIT;
    if (!port_check_own_node(me, msg)) return;
    reply.error = open_port(me, body);
    actor_reply(me, msg, &reply.base);
}

// ---- the actor ----------------------------------------------------------------------------------
static void settle(actor_t *me) {
    port_server_t *self = actor_state(me);
    if (!self->http || !self->must_run) return;
    self->must_run = false;
    http_run(self->http, actor_now_ms(me));
    int64_t delay_ms = http_timeout_ms(self->http);
    if (delay_ms >= 0) actor_timer(me, PORT_TIMER_HTTP, delay_ms);
}

// The connection waits in the socket's backlog until there is a certificate.
static void on_fd(actor_t *me, int fd, uint32_t events) {
    port_server_t *self = actor_state(me);
    if (self->health && fd == health_fd(self->health)) return port_health_serve(me);
    self->must_run = true;
    if (self->http || fd != self->listener) return;
    actor_unwatch_fd(me, fd);
    refresh(me);
}

static void on_timer(actor_t *me, uint64_t tag) {
    port_server_t *self = actor_state(me);
    if (tag == PORT_TIMER_HEALTH) return port_health_serve(me);
    self->must_run = true;
    if (tag == PORT_TIMER_WATCH && self->listener >= 0 && !self->http)
        actor_watch_fd(me, self->listener, EPOLLIN);
    if (tag == PORT_TIMER_TICK && self->http) tick(me);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == PORT_TAG_REFRESH)
        end_refresh(me, true);
    else
        port_end_visit(me, msg->tag, ERR_UNAVAILABLE);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    port_end_visit(me, msg->tag, (err_t)((const Actor__StreamEnd *)body)->err);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    port_server_t *self = actor_state(me);
    snprintf(self->kubelet, sizeof self->kubelet, "kubelet/%s", actor_name(me));
    self->listener = -1;
    return ERR_OK;
}

static void stop(actor_t *me) {
    close_port(me);
    port_health_stop(me);
}

static const handler_t handlers[] = {
    {&port__health_checks__descriptor, port_on_health_checks, "proxy"},
    {&port__listen__descriptor, on_listen, "kubelet"},
    {&port__certificate__descriptor, on_certificate, "kubelet"},
    {&port__decision__descriptor, port_on_decision, "kubelet"},
    {&api__exec_output__descriptor, port_on_output, "kubelet"},
    {&actor__stream_end__descriptor, on_stream_end},
    {&actor__failure__descriptor, on_failure},
    {0},
};

const actor_def_t port_actor = {
    .role = "port",
    .state_size = sizeof(port_server_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
