// Health check ports: what a load balancer is told.
#include "actors/shared/network/health.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

// A port that was free a moment ago.
static uint16_t free_port(void) {
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_ANY)};
    socklen_t len = sizeof at;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(bind(fd, (const struct sockaddr *)&at, sizeof at), 0);
    cr_assert_eq(getsockname(fd, (struct sockaddr *)&at, &len), 0);
    close(fd);
    return ntohs(at.sin_port);
}

// Head and body of the answer; NULL: the port is closed.
static char *get(health_t *h, uint16_t port) {
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons(port),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (connect(fd, (const struct sockaddr *)&to, sizeof to)) {
        close(fd);
        return NULL;
    }
    static const char request[] = "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    cr_assert_eq(write(fd, request, strlen(request)), (ssize_t)strlen(request));
    text_t answer = TEXT_HEAP;
    fcntl(fd, F_SETFL, O_NONBLOCK);
    for (int i = 0; i < 1000; i++) {
        struct pollfd fds[] = {{.fd = health_fd(h), .events = POLLIN},
                               {.fd = fd, .events = POLLIN}};
        poll(fds, 2, 10);
        health_serve(h);
        char buf[4096];
        ssize_t got = read(fd, buf, sizeof buf);
        if (got > 0) text_addn(&answer, buf, (size_t)got);
        if (got == 0) break;
    }
    close(fd);
    return text_steal(&answer);
}

static void expect(health_t *h, uint16_t port, const char *status, const char *body) {
    char *answer = get(h, port);
    cr_assert_not_null(answer);
    cr_expect_eq(strncmp(answer, status, strlen(status)), 0, "%s", answer);
    cr_expect_not_null(strstr(answer, body), "%s", answer);
    free(answer);
}

Test(proxy_health, a_port_tells_whether_the_node_has_ready_endpoints)
{
    health_t *h;
    why_t why;
    health_check_t checks[] = {{"d", "web", free_port(), 2}};
    cr_assert_eq(health_new(&h, &why), ERR_OK);
    health_set_working(h, true);
    cr_assert_eq(health_set(h, checks, 1, &why), ERR_OK, "%s", why.text);
    expect(h, checks[0].port, "HTTP/1.1 200", "\"localEndpoints\": 2");
    checks[0].local_len = 0;
    cr_assert_eq(health_set(h, checks, 1, &why), ERR_OK);
    expect(h, checks[0].port, "HTTP/1.1 503", "\"localEndpoints\": 0");
    checks[0].local_len = 1;
    cr_assert_eq(health_set(h, checks, 1, &why), ERR_OK);
    health_set_working(h, false);
    expect(h, checks[0].port, "HTTP/1.1 503", "\"serviceProxyHealthy\": false");
    cr_assert_eq(health_set(h, checks, 0, &why), ERR_OK);
    cr_assert_null(get(h, checks[0].port), "a port that no service has is closed");
    health_destroy(&h);
    ASSERT_NO_LEAKS();
}

Test(proxy_health, a_port_in_use_is_an_error_until_it_is_free)
{
    health_t *h, *other;
    why_t why;
    health_check_t check = {"d", "web", free_port(), 1};
    cr_assert_eq(health_new(&other, &why), ERR_OK);
    cr_assert_eq(health_set(other, &check, 1, &why), ERR_OK);
    cr_assert_eq(health_new(&h, &why), ERR_OK);
    cr_assert_neq(health_set(h, &check, 1, &why), ERR_OK);
    cr_assert_not_null(strstr(why.text, "service d/web"), "%s", why.text);
    health_destroy(&other);
    cr_assert_eq(health_set(h, &check, 1, &why), ERR_OK, "%s", why.text);
    health_destroy(&h);
    ASSERT_NO_LEAKS();
}

Test(proxy_health, idle_connections_do_not_keep_a_probe_out)
{
    health_t *h;
    const health_check_t check = {"d", "web", free_port(), 1};
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(check.port),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int idle[100];
    char byte;
    cr_assert_eq(health_new(&h, NULL), ERR_OK);
    health_set_working(h, true);
    cr_assert_eq(health_set(h, &check, 1, NULL), ERR_OK);
    for (size_t i = 0; i < LENGTH_OF(idle); i++) {
        idle[i] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        cr_assert_eq(connect(idle[i], (const struct sockaddr *)&to, sizeof to), 0);
        health_serve(h);
    }
    expect(h, check.port, "HTTP/1.1 200", "\"localEndpoints\": 1");
    cr_expect_eq(recv(idle[0], &byte, 1, MSG_DONTWAIT), 0);
    cr_expect_eq(recv(idle[LENGTH_OF(idle) - 1], &byte, 1, MSG_DONTWAIT), -1);
    for (size_t i = 0; i < LENGTH_OF(idle); i++) close(idle[i]);
    health_destroy(&h);
    ASSERT_NO_LEAKS();
}
