#include "actors/shared/network/health.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include "runtime/format/rfc3339.h"
#include <errno.h>
#include <microhttpd.h>
#include <sys/epoll.h>
#include <unistd.h>

// A probe takes a moment, so the oldest connection makes room for a new one. The library's own
// limit leaves room for those that are being closed.
enum { PORT_CONNECTIONS_MAX = 16, CONNECTIONS_MAX = 512, LIBRARY_CONNECTIONS_MAX = 64 };
enum { CONNECTION_TIMEOUT_S = 10 };
enum { STATUS_PORT = 10249, HEALTH_PORT = 10256 };

typedef struct {
    health_t *health;
    struct MHD_Daemon *daemon;
    char *ns, *service; // NULL: the proxy's own pages
    uint16_t port;
    size_t local_len;
} proxy_check_t;

typedef struct {
    const proxy_check_t *check;
    int fd; // the library's
} health_connection_t;

struct health {
    VEC(health_connection_t) connections; // oldest first
    int epoll_fd;                         // holds the epoll descriptor of each daemon
    bool is_working, has_own_pages;
    const char *mode; // the mode in which the last rules were written
    int64_t written_wall_ms;
    imap_t checks; // port -> proxy_check_t
};

// ---- answering ---------------------------------------------------------------------------------

// Takes `text`.
static enum MHD_Result reply(struct MHD_Connection *connection, unsigned code, char *text) {
    const char *type = *text == '{' ? "application/json" : "text/plain; charset=utf-8";
    struct MHD_Response *response =
        MHD_create_response_from_buffer(strlen(text), text, MHD_RESPMEM_MUST_FREE);
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, type);
    MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    enum MHD_Result result = MHD_queue_response(connection, code, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result reply_own(const health_t *h, struct MHD_Connection *connection,
                                 const char *url) {
    char written[TIME_TEXT_MAX], now[TIME_TEXT_MAX];
    if (streq(url, "/proxyMode")) return reply(connection, MHD_HTTP_OK, str_dup(or_empty(h->mode)));
    if (!streq(url, "/healthz") && !streq(url, "/livez"))
        return reply(connection, MHD_HTTP_NOT_FOUND, str_dup("404 page not found\n"));
    return reply(connection, h->is_working ? MHD_HTTP_OK : MHD_HTTP_SERVICE_UNAVAILABLE,
                 str_printf("{\"lastUpdated\":\"%s\",\"currentTime\":\"%s\",\"healthy\":%s}\n",
                            rfc3339_of_ms(h->written_wall_ms, written),
                            rfc3339_of_ms(clock_wall_ms(), now), h->is_working ? "true" : "false"));
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **state) {
    const proxy_check_t *check = arg;
    if (!check->service) return reply_own(check->health, connection, url);
    bool is_working = check->health->is_working;
    char *text =
        str_printf("{\n\t\"service\": {\n\t\t\"namespace\": \"%s\",\n\t\t\"name\": \"%s\"\n"
                   "\t},\n\t\"localEndpoints\": %zu,\n\t\"serviceProxyHealthy\": %s\n}",
                   check->ns, check->service, check->local_len, is_working ? "true" : "false");
    return reply(connection,
                 check->local_len && is_working ? MHD_HTTP_OK : MHD_HTTP_SERVICE_UNAVAILABLE, text);
}

// ---- connections -------------------------------------------------------------------------------

static void end_connection(health_t *h, size_t at) {
    shutdown(h->connections.at[at].fd, SHUT_RDWR);
    vec_remove(&h->connections, at);
}

static void add_connection(const proxy_check_t *check, int fd) {
    health_t *h = check->health;
    size_t of_port = 0, oldest = 0;
    for (size_t i = h->connections.len; i-- > 0;)
        if (h->connections.at[i].check == check) of_port++, oldest = i;
    if (of_port >= PORT_CONNECTIONS_MAX)
        end_connection(h, oldest);
    else if (h->connections.len >= CONNECTIONS_MAX)
        end_connection(h, 0);
    vec_push(&h->connections, ((health_connection_t){check, fd}));
}

static void on_connection(void *arg, struct MHD_Connection *connection, void **state,
                          enum MHD_ConnectionNotificationCode code) {
    const proxy_check_t *check = arg;
    health_t *h = check->health;
    int fd = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
    if (code == MHD_CONNECTION_NOTIFY_STARTED) return add_connection(check, fd);
    for (size_t i = h->connections.len; i-- > 0;)
        if (h->connections.at[i].fd == fd) vec_remove(&h->connections, i);
}

// ---- ports -------------------------------------------------------------------------------------

static void close_check(health_t *h, proxy_check_t *check) {
    imap_remove(&h->checks, check->port);
    if (check->daemon) MHD_stop_daemon(check->daemon); // its descriptor leaves the epoll set
    free(check->ns);
    free(check->service);
    free(check);
}

static struct MHD_Daemon *start_daemon(proxy_check_t *check, unsigned flags) {
    struct sockaddr_storage loopback;
    ip_to_sockaddr(ip_parse("127.0.0.1"), check->port, &loopback);
    return MHD_start_daemon(MHD_USE_EPOLL | flags, check->port, NULL, NULL, on_request, check,
                            MHD_OPTION_CONNECTION_LIMIT, (unsigned)LIBRARY_CONNECTIONS_MAX,
                            MHD_OPTION_NOTIFY_CONNECTION, on_connection, check,
                            MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)CONNECTION_TIMEOUT_S,
                            MHD_OPTION_SOCK_ADDR, check->service ? NULL : &loopback,
                            MHD_OPTION_END);
}

static err_t open_check(health_t *h, const health_check_t *wanted, why_t *why) {
    proxy_check_t *check = NEW(proxy_check_t);
    *check = (proxy_check_t){.health = h,
                             .ns = wanted->ns ? str_dup(wanted->ns) : NULL,
                             .service = wanted->service ? str_dup(wanted->service) : NULL,
                             .port = wanted->port,
                             .local_len = wanted->local_len};
    imap_put(&h->checks, check->port, check);
    if (check->service) check->daemon = start_daemon(check, MHD_USE_DUAL_STACK);
    if (!check->daemon) check->daemon = start_daemon(check, 0); // also on a kernel without IPv6
    int code = errno;
    struct epoll_event event = {.events = EPOLLIN, .data.ptr = check};
    if (check->daemon &&
        epoll_ctl(h->epoll_fd, EPOLL_CTL_ADD,
                  MHD_get_daemon_info(check->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd,
                  &event) == 0)
        return ERR_OK;
    if (check->daemon) code = errno;
    close_check(h, check);
    return why_errno(why, code, "health check port %u of service %s/%s", wanted->port,
                     or_empty(wanted->ns), or_empty(wanted->service));
}

static const health_check_t *wanted_for(const proxy_check_t *check, const health_check_t *checks,
                                        size_t len) {
    for (size_t i = 0; i < len; i++)
        if (checks[i].port == check->port && streq(checks[i].ns, check->ns) &&
            streq(checks[i].service, check->service))
            return &checks[i];
    return NULL;
}

err_t health_set(health_t *h, const health_check_t *checks, size_t len, why_t *why) {
    size_t at = 0;
    uint64_t port;
    void *value;
    while (imap_next(&h->checks, &at, &port, &value)) {
        proxy_check_t *check = value;
        if (!check->service) continue;
        const health_check_t *wanted = wanted_for(check, checks, len);
        if (wanted)
            check->local_len = wanted->local_len;
        else
            close_check(h, check);
    }
    err_t err = ERR_OK;
    for (size_t i = 0; i < len; i++) {
        err_t one = imap_get(&h->checks, checks[i].port) ? ERR_OK : open_check(h, &checks[i], why);
        if (one) err = one;
    }
    return err;
}

static const uint16_t own_ports[] = {STATUS_PORT, HEALTH_PORT};

void health_open_own_pages(health_t *h) {
    for (size_t i = 0; i < LENGTH_OF(own_ports) && !h->has_own_pages; i++)
        if (!imap_get(&h->checks, own_ports[i]))
            (void)open_check(h, &(health_check_t){.port = own_ports[i]}, NULL);
    h->has_own_pages = true;
}

void health_close_own_pages(health_t *h) {
    for (size_t i = 0; i < LENGTH_OF(own_ports); i++) {
        proxy_check_t *check = imap_get(&h->checks, own_ports[i]);
        if (check && !check->service) close_check(h, check);
    }
    h->has_own_pages = false;
}

void health_set_written(health_t *h, const char *mode, int64_t wall_ms) {
    h->mode = mode;
    h->written_wall_ms = wall_ms;
}

void health_set_working(health_t *h, bool is_working) { h->is_working = is_working; }

// ---- serving -----------------------------------------------------------------------------------

int health_fd(const health_t *h) { return h->epoll_fd; }

// All of them: those without an event may have a connection that timed out.
void health_serve(health_t *h) {
    size_t at = 0;
    uint64_t port;
    void *check;
    while (imap_next(&h->checks, &at, &port, &check)) MHD_run(((proxy_check_t *)check)->daemon);
}

int64_t health_timeout_ms(const health_t *h) {
    int64_t least_ms = -1;
    size_t at = 0;
    uint64_t port;
    void *check;
    while (imap_next(&h->checks, &at, &port, &check)) {
        MHD_UNSIGNED_LONG_LONG ms;
        if (MHD_get_timeout(((proxy_check_t *)check)->daemon, &ms) != MHD_YES) continue;
        if (least_ms < 0 || (int64_t)ms < least_ms) least_ms = (int64_t)ms;
    }
    return least_ms;
}

// ---- life --------------------------------------------------------------------------------------

err_t health_new(health_t **ret_health, why_t *why) {
    int fd = epoll_create1(EPOLL_CLOEXEC);
    if (fd < 0) return why_errno(why, errno, "epoll_create1");
    health_t *h = NEW(health_t);
    h->epoll_fd = fd;
    *ret_health = h;
    return ERR_OK;
}

void health_destroy(health_t **p) {
    health_t *h = x_steal(p);
    if (!h) return;
    size_t at = 0;
    uint64_t port;
    void *check;
    while (imap_next(&h->checks, &at, &port, &check)) close_check(h, check);
    imap_done(&h->checks);
    vec_done(&h->connections);
    close(h->epoll_fd);
    free(h);
}
