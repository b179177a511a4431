// Clients that send by UDP, from several addresses of the loopback device.
#include "actors/dns/floods.h"
#include "support/leaks.h"
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { FLOOD_PACKETS = 1000, BUFFER_BYTES = 64 << 10, ARRIVAL_MS = 10 * 1000 };

static int open_at(const char *ip) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(ip), 0, &at);
    int fd = socket(at.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(bind(fd, (struct sockaddr *)&at, len), 0);
    cr_assert_eq(setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &(int){BUFFER_BYTES}, sizeof(int)), 0);
    return fd;
}

static void send_from(const char *ip, int server, char byte, size_t count) {
    struct sockaddr_storage to;
    socklen_t len = sizeof to;
    int fd = open_at(ip);
    cr_assert_eq(getsockname(server, (struct sockaddr *)&to, &len), 0);
    for (size_t i = 0; i < count; i++)
        cr_assert_eq(sendto(fd, &byte, 1, 0, (struct sockaddr *)&to, len), 1);
    close(fd);
}

static char receive(int server) {
    char byte = 0;
    cr_assert_eq(poll(&(struct pollfd){.fd = server, .events = POLLIN}, 1, ARRIVAL_MS), 1);
    cr_assert_eq(recv(server, &byte, 1, 0), 1);
    return byte;
}

Test(dns_floods, the_address_that_fills_the_buffer_is_dropped_until_the_reset)
{
    const char *quiet = "127.0.0.2", *loud = "127.0.0.3";
    const ip_t senders[] = {ip_parse(quiet), ip_parse(loud), ip_parse(loud)};
    dns_floods_t floods = {0};
    int server = open_at("127.0.0.1");
    send_from(loud, server, 'l', 3);
    cr_expect(!dns_floods_check(&floods, server, senders, 3));
    send_from(loud, server, 'l', FLOOD_PACKETS);
    cr_expect(dns_floods_check(&floods, server, senders, 3));
    cr_expect(!dns_floods_check(&floods, server, senders + 1, 2));
    cr_expect_eq(floods.len, 1);
    while (recv(server, &(char){0}, 1, MSG_DONTWAIT) > 0) continue;

    send_from(loud, server, 'l', FLOOD_PACKETS);
    send_from(quiet, server, 'q', 1);
    cr_expect_eq(receive(server), 'q');
    dns_floods_reset(&floods, server);
    send_from(loud, server, 'a', 1);
    cr_expect_eq(receive(server), 'a');
    close(server);
    ASSERT_NO_LEAKS();
}
