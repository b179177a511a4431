#include "actors/kubelet/cri/probe.h"
#include "runtime/base/utf8.h"
#include "runtime/base/version.h"
#include "runtime/format/ip.h"
#include "runtime/format/number.h"
#include "runtime/format/url.h"
#include "runtime/io/typed_file.h"
#include <ctype.h>
#include <errno.h>
#include <strings.h>
#include <sys/epoll.h>

// ---- the end of a probe -----------------------------------------------------------------------
static void hang_up(probe_t *p) {
    http_client_done(&p->http);
    text_done(&p->body);
    grpc_health_destroy(&p->health);
    close_fdp(&p->fd);
    p->is_connected = false;
}

static bool over(probe_t *p, bool ok, char *output) {
    p->ok = ok;
    free(p->output);
    p->output = output;
    hang_up(p);
    return true;
}

// Returns "HOST:PORT"; *returned*.
static char *authority_of(const probe_t *p) {
    return str_printf(ip_is_v6(p->host) ? "[%s]:%u" : "%s:%u", p->host, p->port);
}

// As Go's HTTP client names the request that failed.
static bool failed(probe_t *p, const char *why) {
    char *address CLEANUP(free_charp) = authority_of(p);
    return over(p, false,
                p->is_http ? str_printf("Get \"%s://%s%s\": %s", p->is_tls ? "https" : "http",
                                        address, p->path, why)
                           : str_dup(why));
}

static bool dial_failed(probe_t *p, int code) {
    const char *text = strerror(code); // "Connection refused"; Go writes it in small letters
    char *address CLEANUP(free_charp) = authority_of(p);
    char *why CLEANUP(free_charp) = str_printf("dial tcp %s: connect: %c%s", address,
                                               tolower((unsigned char)text[0]), text + 1);
    return failed(p, why);
}

void probe_time_out(probe_t *p) {
    char *address CLEANUP(free_charp) = authority_of(p);
    char *dial CLEANUP(free_charp) = str_printf("dial tcp %s: i/o timeout", address);
    (void)failed(p, p->is_http ? "context deadline exceeded (Client.Timeout exceeded while "
                                 "awaiting headers)"
                               : dial);
}

// ---- one request ------------------------------------------------------------------------------
static void start_request(probe_t *p) {
    char *address CLEANUP(free_charp) = authority_of(p);
    text_t request = TEXT_HEAP;
    tls_client_t *tls = NULL;
    err_t err = p->is_tls ? tls_client_new(NULL, &tls, NULL) : ERR_OK;
    assert(!err); // only certificates to trust can be wrong
    http_head_begin(&request, "GET", p->path, p->host_header ? p->host_header : address);
    text_add(&request, text_str(&p->headers));
    http_head_end(&request, (bytes_t){0});
    http_client_start(&p->http, &tls, &request);
    text_done(&request);
}

// Connects and prepares the request. False: over.
static bool begin(probe_t *p) {
    if (!ip_parse(p->host).family) {
        char *why CLEANUP(free_charp) = str_printf("dial tcp: lookup %s: no such host", p->host);
        return !failed(p, why);
    }
    struct sockaddr_storage to;
    socklen_t len = ip_to_sockaddr(ip_parse(p->host), (uint16_t)p->port, &to);
    p->fd = http_socket_connect((const struct sockaddr *)&to, len);
    if (p->fd < 0) return !dial_failed(p, errno);
    if (p->is_http) start_request(p);
    return true;
}

// `line` is "NAME: VALUE". Like Go, this drops the spaces around the value.
static void add_header_line(probe_t *p, const char *line) {
    char *copy CLEANUP(free_charp) = str_dup(line), *value = copy;
    const char *name = strsep(&value, ":");
    http_head_add(&p->headers, name, value ? typed_trim(value) : "");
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
    if (what->kind == NODE__PROBE__KIND__GRPC) p->service = str_dup(what->path);
    if (!has_header(what, "User-Agent"))
        http_head_add(&p->headers, "User-Agent", "kube-probe/1." KUBERNETES_MINOR);
    if (!has_header(what, "Accept")) http_head_add(&p->headers, "Accept", "*/*");
    http_head_add(&p->headers, "Connection", "close");
    for (size_t i = 0; i < what->n_headers; i++) add_header_line(p, what->headers[i]);
    return begin(p);
}

// ---- redirects --------------------------------------------------------------------------------
// Where `url` leads from the current request. False: to another host, or to no address.
static bool follow(probe_t *p, url_t url) {
    int folder = 0; // of the current path, for a relative one
    if (*url.scheme || *url.authority) {
        if (!*url.scheme) url.scheme = p->is_tls ? "https" : "http";
        const bool is_tls = streq(url.scheme, "https");
        int64_t port;
        if (!streq(url.host, p->host) || !(is_tls || streq(url.scheme, "http")) ||
            !number_parse(url_port_or_default(&url), 1, UINT16_MAX, &port))
            return false;
        p->is_tls = is_tls;
        p->port = (uint32_t)port;
        free(p->host_header); // it was meant for the first address
        p->host_header = NULL;
    } else if (!*url.path) { // only a query
        folder = (int)strcspn(p->path, "?#");
        url.target += strlen("/");
    } else if (*url.path != '/') {
        folder = (int)strcspn(p->path, "?#");
        while (folder > 1 && p->path[folder - 1] != '/') folder--;
    }
    char *path = str_printf("%.*s%s", folder, p->path, url.target);
    free(p->path);
    p->path = path;
    return true;
}

static bool redirect(probe_t *p, bool has_ended) {
    const char *location = http_reply_header(&p->http.reply, "Location");
    if (p->redirects == PROBE_REDIRECTS_MAX) return failed(p, "stopped after 10 redirects");
    CLEANUP(arena_done) arena_t arena = {0};
    url_t url;
    if (location && !url_parse(&arena, location, &url))
        return failed(p, "failed to parse Location header");
    if (location && follow(p, url)) {
        p->redirects++;
        hang_up(p);
        return !begin(p);
    }
    if (!has_ended && p->body.len < PROBE_BODY_MAX_BYTES) return false;
    text_t warning = TEXT_HEAP;
    text_add(&warning, "Probe terminated redirects, Response body: ");
    utf8_add_mended(&warning, text_str(&p->body),
                    p->body.len < PROBE_BODY_MAX_BYTES ? p->body.len : PROBE_BODY_MAX_BYTES);
    return over(p, true, text_steal(&warning));
}

// ---- the response -----------------------------------------------------------------------------
static bool is_redirect(int code) {
    return code == 301 || code == 302 || code == 303 || code == 307 || code == 308;
}

// The status line decides, so a shell script that prints nothing else passes. Only a redirect
// needs the whole head.
static bool read_answer(probe_t *p) {
    why_t why;
    err_t err = http_client_on_socket(&p->http, p->fd, &p->body, &why);
    int code = p->status_code = p->http.reply.early_code;
    if (code < 200 && code != 101) // "100 Continue" precedes the answer
        return err && failed(p, err == ERR_MALFORMED ? "malformed HTTP response" : why.text);
    if (is_redirect(code))
        return (err || p->http.reply.state != HTTP_REPLY_HEAD) &&
               redirect(p, err || p->http.reply.state == HTTP_REPLY_DONE);
    if (code >= 200 && code < 400) return over(p, true, str_dup(""));
    return over(p, false, str_printf("HTTP probe failed with statuscode: %d", code));
}

static bool read_health(probe_t *p, uint32_t epoll_events) {
    if (!p->health) {
        char *authority CLEANUP(free_charp) = authority_of(p);
        p->health = grpc_health_new(p->fd, authority, p->service);
    }
    const char *result = grpc_health_on_fd(p->health, epoll_events);
    return result && over(p, !*result, str_dup(result));
}

uint32_t probe_events(const probe_t *p) {
    if (!p->is_connected) return EPOLLOUT;
    return p->health ? grpc_health_events(p->health) : http_client_events(&p->http);
}

bool probe_on_fd(probe_t *p, uint32_t epoll_events) {
    int code = p->is_connected ? 0 : http_socket_error(p->fd);
    if (code) return dial_failed(p, code);
    p->is_connected = true;
    if (p->service) return read_health(p, epoll_events);
    return p->is_http ? read_answer(p) : over(p, true, str_dup(""));
}

void probe_done(probe_t *p) {
    hang_up(p);
    text_done(&p->headers);
    free(p->service);
    free(p->host);
    free(p->path);
    free(p->host_header);
    free(p->output);
    *p = (probe_t){.fd = -1};
}
