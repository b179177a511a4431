// Probes against a small server on the loopback address.
#include "actors/kubelet/cri/probe.h"
#include "runtime/format/ip.h"
#include "support/leaks.h"
#include <arpa/inet.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { ANSWERS_MAX = 12, REQUEST_MAX = 1024, TIMEOUT_MS = 20 * 1000 };

typedef struct {
    const char *answers[ANSWERS_MAX];             // one for each connection, in order
    gnutls_certificate_credentials_t credentials; // NULL: plain HTTP
    const char *host;                             // NULL: 127.0.0.1
    int fd;
    uint32_t port; // 0: it does not listen yet
    char requests[ANSWERS_MAX][REQUEST_MAX];
    size_t served;
} probe_server_t;

static void answer_tls(const probe_server_t *s, int fd, char *request, const char *answer) {
    gnutls_session_t session;
    gnutls_init(&session, GNUTLS_SERVER);
    gnutls_set_default_priority(session);
    gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, s->credentials);
    gnutls_transport_set_int(session, fd);
    if (gnutls_handshake(session) == 0) {
        (void)gnutls_record_recv(session, request, REQUEST_MAX - 1);
        (void)gnutls_record_send(session, answer, strlen(answer));
        (void)gnutls_bye(session, GNUTLS_SHUT_WR);
    }
    gnutls_deinit(session);
}

// Reads what is left first: a socket that is closed over unread bytes resets the connection, and
// the client may never see the answer.
static void hang_up(int fd) {
    char rest[REQUEST_MAX];
    shutdown(fd, SHUT_WR);
    while (recv(fd, rest, sizeof rest, 0) > 0) {}
    close(fd);
}

static void *serve(void *arg) {
    probe_server_t *s = arg;
    for (; s->served < ANSWERS_MAX && s->answers[s->served]; s->served++) {
        int fd = accept(s->fd, NULL, NULL);
        const char *answer = s->answers[s->served];
        char *request = s->requests[s->served];
        if (s->credentials)
            answer_tls(s, fd, request, answer);
        else if (recv(fd, request, REQUEST_MAX - 1, 0) > 0)
            (void)send(fd, answer, strlen(answer), MSG_NOSIGNAL);
        hang_up(fd);
    }
    return NULL;
}

static void listen_on_loopback(probe_server_t *s) {
    struct sockaddr_storage to;
    socklen_t len = ip_to_sockaddr(ip_parse(s->host ? s->host : "127.0.0.1"), 0, &to);
    s->fd = socket(to.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int failure = bind(s->fd, (const struct sockaddr *)&to, len);
    if (failure && to.ss_family == AF_INET6) cr_skip_test("needs IPv6 on the loopback device");
    cr_assert_eq(failure, 0);
    cr_assert_eq(listen(s->fd, 8), 0);
    cr_assert_eq(getsockname(s->fd, (struct sockaddr *)&to, &len), 0);
    s->port = ip_port_of_sockaddr(&to);
}

// "ok OUTPUT" or "failed OUTPUT"; *returned*
static char *run(Node__Probe what) {
    what.base.descriptor = &node__probe__descriptor;
    if (!what.host) what.host = "127.0.0.1";
    if (!what.path) what.path = "";
    if (!what.host_header) what.host_header = "";
    probe_t probe;
    bool is_over = !probe_start(&probe, &what);
    while (!is_over) {
        struct pollfd wait = {.fd = probe.fd, .events = (short)probe_events(&probe)};
        cr_assert_eq(poll(&wait, 1, TIMEOUT_MS), 1);
        is_over = probe_on_fd(&probe, (uint32_t)wait.revents);
    }
    char *result = str_printf("%s %s", probe.ok ? "ok" : "failed", probe.output);
    probe_done(&probe);
    return result;
}

static char *run_against(probe_server_t *s, Node__Probe what) {
    pthread_t thread;
    if (!s->port) listen_on_loopback(s);
    what.host = s->host;
    cr_assert_eq(pthread_create(&thread, NULL, serve, s), 0);
    what.port = s->port;
    char *result = run(what);
    // Redirects that were not followed leave the server waiting.
    shutdown(s->fd, SHUT_RDWR);
    pthread_join(thread, NULL);
    close(s->fd);
    return result;
}

#define HTTP(status, headers) "HTTP/1.1 " status "\r\n" headers "Content-Length: 0\r\n\r\n"

Test(probe, the_status_of_the_response_decides)
{
    static const struct {
        const char *answer, *result;
    } rows[] = {
        {HTTP("200 OK", ""), "ok "},
        {HTTP("204 No Content", ""), "ok "},
        {"HTTP/1.1 200 OK\n", "ok "},
        {"HTTP/1.0 200 OK\nno colon\n\n", "ok "},
        {"HTTP/1.1 100 Continue\r\n\r\n" HTTP("200 OK", ""), "ok "},
        {HTTP("404 Not Found", ""), "failed HTTP probe failed with statuscode: 404"},
        {HTTP("302 Found", "Location: http://elsewhere.example/\r\n"),
         "ok Probe terminated redirects, Response body: "},
        {"HTTP/1.1 302 Found\r\nLocation: //0.0.0.0/\r\nContent-Length: 5\r\n\r\nFound",
         "ok Probe terminated redirects, Response body: Found"},
        {HTTP("302 Found", ""), "ok Probe terminated redirects, Response body: "},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        probe_server_t s = {.answers = {rows[i].answer}};
        char *result CLEANUP(free_charp) =
            run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .path = "/"});
        cr_expect_str_eq(result, rows[i].result, "row %zu", i);
    }
    ASSERT_NO_LEAKS();
}

Test(probe, redirects_to_the_same_host_are_followed)
{
    probe_server_t s = {.answers = {HTTP("301 Moved", "location: /b/c?x=1\r\n"),
                                    HTTP("302 Found", "Location: d#part\r\n"),
                                    HTTP("500 Internal Server Error", "")}};
    char *result CLEANUP(free_charp) = run_against(
        &s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .path = "/a", .host_header = "web"});
    cr_expect_str_eq(result, "failed HTTP probe failed with statuscode: 500");
    cr_expect(has_prefix(s.requests[0], "GET /a HTTP/1.1\r\nHost: web\r\n"), "%s", s.requests[0]);
    cr_expect(has_prefix(s.requests[1], "GET /b/c?x=1 HTTP/1.1\r\nHost: web\r\n"), "%s",
              s.requests[1]);
    cr_expect(has_prefix(s.requests[2], "GET /b/d HTTP/1.1\r\nHost: web\r\n"), "%s", s.requests[2]);
    ASSERT_NO_LEAKS();
}

Test(probe, a_redirect_to_an_ipv6_address_is_followed_only_on_the_same_host)
{
    probe_server_t s = {.host = "::1"};
    listen_on_loopback(&s);
    char same[128], other[128], request[128];
    snprintf(same, sizeof same, HTTP("302 Found", "Location: http://[::1]:%u/b\r\n"), s.port);
    snprintf(other, sizeof other, HTTP("302 Found", "Location: http://[::1:1]:%u/c\r\n"), s.port);
    snprintf(request, sizeof request, "GET /b HTTP/1.1\r\nHost: [::1]:%u\r\n", s.port);
    s.answers[0] = same;
    s.answers[1] = other;
    s.answers[2] = HTTP("500 Internal Server Error", "");
    char *result CLEANUP(free_charp) = run_against(
        &s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .path = "/a", .host_header = "web"});
    cr_expect_str_eq(result, "ok Probe terminated redirects, Response body: ");
    cr_expect(has_prefix(s.requests[1], request), "%s", s.requests[1]);
    ASSERT_NO_LEAKS();
}

Test(probe, a_redirect_that_cannot_be_parsed_fails)
{
    probe_server_t s = {.answers = {HTTP("302 Found", "Location: /bad%\r\n")}};
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .path = "/"});
    cr_expect(has_suffix(result, "/\": failed to parse Location header"), "%s", result);
}

Test(probe, a_redirect_loop_ends)
{
    probe_server_t s = {0};
    for (int i = 0; i <= PROBE_REDIRECTS_MAX; i++)
        s.answers[i] = HTTP("302 Found", "Location: /\r\n");
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .path = "/"});
    cr_expect(has_suffix(result, "/\": stopped after 10 redirects"), "%s", result);
    ASSERT_NO_LEAKS();
}

Test(probe, own_headers_replace_the_default_ones)
{
    static const char *headers[] = {"user-agent: me", "X: y"};
    probe_server_t s = {.answers = {HTTP("200 OK", "")}};
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTP,
                                      .headers = headers,
                                      .n_headers = LENGTH_OF(headers)});
    cr_expect_str_eq(result, "ok ");
    cr_expect(strstr(s.requests[0], "Accept: */*\r\n") &&
                  strstr(s.requests[0], "user-agent: me\r\n") &&
                  strstr(s.requests[0], "X: y\r\n") && !strstr(s.requests[0], "kube-probe"),
              "%s", s.requests[0]);
    ASSERT_NO_LEAKS();
}

Test(probe, says_why_a_request_could_not_be_made)
{
    probe_server_t s = {0};
    listen_on_loopback(&s); // the port is free after this
    close(s.fd);
    char *http CLEANUP(free_charp) =
        run((Node__Probe){.kind = NODE__PROBE__KIND__HTTP, .port = s.port, .path = "/up"});
    char *tcp CLEANUP(free_charp) = run((Node__Probe){.port = s.port});
    char *refused CLEANUP(free_charp) =
        str_printf("dial tcp 127.0.0.1:%u: connect: connection refused", s.port);
    char *wanted_http CLEANUP(free_charp) =
        str_printf("failed Get \"http://127.0.0.1:%u/up\": %s", s.port, refused);
    char *wanted_tcp CLEANUP(free_charp) = str_printf("failed %s", refused);
    cr_expect_str_eq(http, wanted_http);
    cr_expect_str_eq(tcp, wanted_tcp);
    ASSERT_NO_LEAKS();
}

// A self-signed certificate, as no client would trust it.
static gnutls_certificate_credentials_t new_credentials(void) {
    gnutls_certificate_credentials_t credentials;
    gnutls_x509_privkey_t key;
    gnutls_x509_crt_t crt;
    gnutls_x509_privkey_init(&key);
    gnutls_x509_crt_init(&crt);
    gnutls_certificate_allocate_credentials(&credentials);
    gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                 GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0);
    gnutls_x509_crt_set_version(crt, 3);
    gnutls_x509_crt_set_serial(crt, "1", 1);
    gnutls_x509_crt_set_activation_time(crt, 1);
    gnutls_x509_crt_set_expiration_time(crt, 2);
    gnutls_x509_crt_set_dn(crt, "CN=test", NULL);
    gnutls_x509_crt_set_key(crt, key);
    cr_assert_eq(gnutls_x509_crt_sign2(crt, crt, key, GNUTLS_DIG_SHA256, 0), 0);
    cr_assert_eq(gnutls_certificate_set_x509_key(credentials, &crt, 1, key), 0);
    gnutls_x509_crt_deinit(crt);
    gnutls_x509_privkey_deinit(key);
    return credentials;
}

Test(probe, https_takes_any_certificate)
{
    probe_server_t s = {.answers = {HTTP("302 Found", "Location: /x\r\n"),
                                    HTTP("503 Unavailable", "")},
                        .credentials = new_credentials()};
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTPS, .path = "/"});
    cr_expect_str_eq(result, "failed HTTP probe failed with statuscode: 503");
    cr_expect(has_prefix(s.requests[1], "GET /x HTTP/1.1\r\n"), "%s", s.requests[1]);
    gnutls_certificate_free_credentials(s.credentials);
    ASSERT_NO_LEAKS();
}

Test(probe, https_to_a_plain_server_fails)
{
    probe_server_t s = {.answers = {HTTP("200 OK", "")}};
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__HTTPS, .path = "/"});
    cr_expect(has_prefix(result, "failed Get \"https://127.0.0.1:") && strstr(result, "tls: "),
              "%s", result);
    ASSERT_NO_LEAKS();
}

Test(probe, a_server_without_grpc_is_not_healthy)
{
    probe_server_t s = {.answers = {HTTP("400 Bad Request", "")}};
    char *result CLEANUP(free_charp) =
        run_against(&s, (Node__Probe){.kind = NODE__PROBE__KIND__GRPC, .path = ""});
    cr_expect_str_eq(result,
                     "failed error: health rpc probe failed: the server does not speak gRPC");
    ASSERT_NO_LEAKS();
}
