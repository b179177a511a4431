#include "actors/kubelet/runtime/probe.h"
#include "runtime/base/version.h"
#include <arpa/inet.h>
#include <ctype.h>
#include <errno.h>
#include <gnutls/gnutls.h>
#include <netinet/in.h>
#include <strings.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

// ---- the end of a probe -----------------------------------------------------------------------
struct probe_tls {
    gnutls_session_t session;
    gnutls_certificate_credentials_t credentials;
    bool is_open; // the handshake is done
};

static void hang_up(probe_t *p) {
    if (p->tls) {
        gnutls_deinit(p->tls->session);
        gnutls_certificate_free_credentials(p->tls->credentials);
        free(p->tls);
        p->tls = NULL;
    }
    if (p->fd >= 0) close(p->fd);
    p->fd = -1;
    p->is_connected = false;
}

static bool over(probe_t *p, bool ok, char *output) {
    p->ok = ok;
    free(p->output);
    p->output = output;
    hang_up(p);
    return true;
}

// As Go's HTTP client names the request that failed.
static bool failed(probe_t *p, const char *why) {
    return over(p, false,
                p->is_http ? str_printf("Get \"%s://%s:%u%s\": %s", p->is_tls ? "https" : "http",
                                        p->host, p->port, p->path, why)
                           : str_dup(why));
}

static bool dial_failed(probe_t *p, int code) {
    const char *text = strerror(code); // "Connection refused"; Go writes it in small letters
    char *why CLEANUP(free_charp) = str_printf("dial tcp %s:%u: connect: %c%s", p->host, p->port,
                                               tolower((unsigned char)text[0]), text + 1);
    return failed(p, why);
}

void probe_time_out(probe_t *p) {
    char *dial CLEANUP(free_charp) = str_printf("dial tcp %s:%u: i/o timeout", p->host, p->port);
    (void)failed(p, p->is_http ? "context deadline exceeded (Client.Timeout exceeded while "
                                 "awaiting headers)"
                               : dial);
}

// ---- one request ------------------------------------------------------------------------------
static bool open_tls(probe_t *p) {
    p->tls = NEW(probe_tls_t);
    // Without a call that verifies, GnuTLS accepts any certificate.
    return gnutls_certificate_allocate_credentials(&p->tls->credentials) == 0 &&
           gnutls_init(&p->tls->session, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) == 0 &&
           gnutls_set_default_priority(p->tls->session) == 0 &&
           gnutls_credentials_set(p->tls->session, GNUTLS_CRD_CERTIFICATE, p->tls->credentials) ==
               0;
}

static void write_request(probe_t *p) {
    text_reset(&p->out);
    text_reset(&p->in);
    p->sent = 0;
    text_addf(&p->out, "GET %s HTTP/1.1\r\n", p->path);
    if (p->host_header)
        text_addf(&p->out, "Host: %s\r\n", p->host_header);
    else
        text_addf(&p->out, "Host: %s:%u\r\n", p->host, p->port);
    text_addf(&p->out, "%s\r\n", text_str(&p->headers));
}

// Connects and prepares the request. False: over.
static bool begin(probe_t *p) {
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons((uint16_t)p->port)};
    if (inet_pton(AF_INET, p->host, &to.sin_addr) != 1) {
        char *why CLEANUP(free_charp) = str_printf("dial tcp: lookup %s: no such host", p->host);
        return !failed(p, why);
    }
    if (p->is_http) write_request(p);
    if (p->health) grpc_health_send(p->health, &p->out);
    p->fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (p->fd < 0 ||
        (connect(p->fd, (const struct sockaddr *)&to, sizeof to) && errno != EINPROGRESS))
        return !dial_failed(p, errno);
    if (p->is_tls && !open_tls(p)) return !failed(p, "tls: no session");
    if (p->is_tls) gnutls_transport_set_int(p->tls->session, p->fd);
    return true;
}

static bool has_header(const Node__Probe *what, const char *name) {
    size_t len = strlen(name);
    for (size_t i = 0; i < what->n_headers; i++)
        if (!strncasecmp(what->headers[i], name, len) && what->headers[i][len] == ':') return true;
    return false;
}

bool probe_start(probe_t *p, const Node__Probe *what) {
    bool is_https = what->kind == NODE__PROBE__KIND__HTTPS;
    *p = (probe_t){.fd = -1,
                   .is_http = is_https || what->kind == NODE__PROBE__KIND__HTTP,
                   .is_tls = is_https,
                   .host = str_dup(what->host),
                   .port = what->port,
                   .path = str_printf("%s%s", what->path[0] == '/' ? "" : "/", what->path),
                   .host_header = is_empty(what->host_header) ? NULL : str_dup(what->host_header)};
    if (what->kind == NODE__PROBE__KIND__GRPC) {
        char *authority CLEANUP(free_charp) = str_printf("%s:%u", what->host, what->port);
        p->health = grpc_health_new(authority, what->path);
        return begin(p);
    }
    if (!has_header(what, "User-Agent"))
        text_add(&p->headers, "User-Agent: kube-probe/1." KUBERNETES_MINOR "\r\n");
    if (!has_header(what, "Accept")) text_add(&p->headers, "Accept: */*\r\n");
    text_add(&p->headers, "Connection: close\r\n");
    for (size_t i = 0; i < what->n_headers; i++) text_addf(&p->headers, "%s\r\n", what->headers[i]);
    return begin(p);
}

// ---- redirects --------------------------------------------------------------------------------
// The value of a header of a complete response head, or NULL. *returned*
static char *header_value(const char *head, const char *name) {
    size_t len = strlen(name);
    for (const char *line = strchr(head, '\n'); line; line = strchr(line, '\n')) {
        line++;
        if (strncasecmp(line, name, len) != 0 || line[len] != ':') continue;
        const char *from = line + len + 1;
        from += strspn(from, " \t");
        return str_dup_n(from, strcspn(from, "\r\n"));
    }
    return NULL;
}

// Where `location` leads from the current request. False: to another host, or to no address.
static bool follow(probe_t *p, const char *location) {
    bool is_tls = p->is_tls;
    const char *rest = location;
    if (!strncasecmp(rest, "http://", 7) || !strncasecmp(rest, "https://", 8)) {
        is_tls = rest[4] == 's' || rest[4] == 'S';
        rest += is_tls ? 6 : 5;
    }
    char *path = NULL;
    if (has_prefix(rest, "//")) {
        size_t host_len = strcspn(rest += 2, ":/?#");
        if (host_len != strlen(p->host) || strncmp(rest, p->host, host_len) != 0) return false;
        rest += host_len;
        p->port = *rest == ':' ? (uint32_t)strtoul(rest + 1, NULL, 10) : is_tls ? 443 : 80;
        rest += strcspn(rest, "/?#");
        path = str_printf("%s%s", *rest == '/' ? "" : "/", rest);
        free(p->host_header); // it was meant for the first address
        p->host_header = NULL;
    } else if (*rest == '/') {
        path = str_dup(rest);
    } else { // relative to the folder of the current path
        size_t folder = strcspn(p->path, "?#");
        while (folder > 1 && p->path[folder - 1] != '/') folder--;
        path = str_printf("%.*s%s", (int)folder, p->path, rest);
    }
    path[strcspn(path, "#")] = 0;
    free(p->path);
    p->path = path;
    p->is_tls = is_tls;
    return true;
}

static bool redirect(probe_t *p) {
    char *location CLEANUP(free_charp) = header_value(text_str(&p->in), "Location");
    if (p->redirects++ == PROBE_REDIRECTS_MAX) return failed(p, "stopped after 10 redirects");
    if (!location || !follow(p, location))
        return over(p, true, str_dup("Probe terminated redirects"));
    hang_up(p);
    return !begin(p);
}

// ---- the response -----------------------------------------------------------------------------
static bool is_redirect(int code) {
    return code == 301 || code == 302 || code == 303 || code == 307 || code == 308;
}

// "HTTP/1.1 200 …". Only a redirect needs the whole head.
static bool read_status(probe_t *p, bool is_end) {
    int code = 0;
    const char *head = text_str(&p->in);
    if (sscanf(head, "HTTP/%*d.%*d %d", &code) != 1) return failed(p, "malformed HTTP response");
    p->status_code = code;
    if (is_redirect(code)) {
        bool is_whole = strstr(head, "\r\n\r\n") || strstr(head, "\n\n");
        return is_whole || is_end ? redirect(p) : false;
    }
    if (code >= 200 && code < 400) return over(p, true, str_dup(""));
    return over(p, false, str_printf("HTTP probe failed with statuscode: %d", code));
}

// ---- gRPC -------------------------------------------------------------------------------------
static bool read_health(probe_t *p, bool is_end) {
    bool is_http2 = grpc_health_receive(p->health, text_str(&p->in), p->in.len);
    text_reset(&p->in);
    if (grpc_health_is_over(p->health)) {
        char *why = grpc_health_failure(p->health);
        return over(p, !why, why ? why : str_dup(""));
    }
    if (!is_http2 || is_end)
        return failed(p, "error: health rpc probe failed: the server does not speak gRPC");
    text_reset(&p->out); // all of it was sent
    p->sent = 0;
    grpc_health_send(p->health, &p->out);
    return false;
}

// ---- bytes, plain or encrypted ----------------------------------------------------------------
enum { WOULD_BLOCK = -1, BROKEN = -2 };

static ssize_t outcome_of(ssize_t done) {
    if (done >= 0) return done;
    return errno == EAGAIN || errno == EINTR ? WOULD_BLOCK : BROKEN;
}
static ssize_t tls_outcome(ssize_t done) {
    if (done >= 0) return done;
    return done == GNUTLS_E_AGAIN || done == GNUTLS_E_INTERRUPTED ||
                   !gnutls_error_is_fatal((int)done)
               ? WOULD_BLOCK
               : BROKEN;
}
static ssize_t send_some(const probe_t *p, const char *at, size_t len) {
    return p->tls ? tls_outcome(gnutls_record_send(p->tls->session, at, len))
                  : outcome_of(send(p->fd, at, len, MSG_NOSIGNAL));
}
static ssize_t receive_some(const probe_t *p, char *at, size_t len) {
    return p->tls ? tls_outcome(gnutls_record_recv(p->tls->session, at, len))
                  : outcome_of(recv(p->fd, at, len, 0));
}

uint32_t probe_events(const probe_t *p) {
    if (!p->is_connected) return EPOLLOUT;
    if (p->tls && !p->tls->is_open)
        return gnutls_record_get_direction(p->tls->session) ? EPOLLOUT : EPOLLIN;
    return p->sent < p->out.len ? EPOLLOUT : EPOLLIN;
}

static bool shake_hands(probe_t *p) {
    int code = gnutls_handshake(p->tls->session);
    p->tls->is_open = code == 0;
    if (code == 0 || !gnutls_error_is_fatal(code)) return false;
    char *why CLEANUP(free_charp) = str_printf("tls: %s", gnutls_strerror(code));
    return failed(p, why);
}

bool probe_on_fd(probe_t *p, uint32_t epoll_events) {
    int code = 0;
    socklen_t code_len = sizeof code;
    if (getsockopt(p->fd, SOL_SOCKET, SO_ERROR, &code, &code_len) == 0 && code)
        return dial_failed(p, code);
    p->is_connected = true;
    if (!p->is_http && !p->health) return over(p, true, str_dup(""));
    if (p->tls && !p->tls->is_open) return shake_hands(p);
    if (p->sent < p->out.len) {
        ssize_t sent = send_some(p, p->out.at + p->sent, p->out.len - p->sent);
        if (sent == BROKEN) return failed(p, "write: connection reset by peer");
        if (sent > 0) p->sent += (size_t)sent;
        return false;
    }
    char buf[4096];
    ssize_t got;
    // What GnuTLS has decrypted already wakes no loop: everything is read.
    while ((got = receive_some(p, buf, sizeof buf)) > 0 && p->in.len <= PROBE_ANSWER_MAX_BYTES)
        text_addn(&p->in, buf, (size_t)got);
    bool is_end = got == 0 || got == BROKEN || p->in.len > PROBE_ANSWER_MAX_BYTES;
    if (p->health) return read_health(p, is_end);
    if (p->in.len && memchr(p->in.at, '\n', p->in.len)) return read_status(p, is_end);
    return is_end ? failed(p, p->in.len ? "malformed HTTP response" : "EOF") : false;
}

void probe_done(probe_t *p) {
    hang_up(p);
    text_done(&p->out);
    text_done(&p->in);
    text_done(&p->headers);
    grpc_health_destroy(&p->health);
    free(p->host);
    free(p->path);
    free(p->host_header);
    free(p->output);
    *p = (probe_t){.fd = -1};
}
