// own_network - gives a fuzz target a network namespace of its own, and connections on its
// loopback.
#pragma once
#include "runtime/base/check.h"
#include <errno.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

// Call this before any thread starts. Without root it needs user namespaces.
static inline void own_network_enter(void) {
    struct ifreq loopback = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    bool has_failed = unshare(CLONE_NEWNET) && unshare(CLONE_NEWUSER | CLONE_NEWNET);
    CLEANUP(close_fdp) int fd = has_failed ? -1 : socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd >= 0 && !ioctl(fd, SIOCSIFFLAGS, &loopback)) return;
    perror("make a network namespace");
    exit(2);
}

// Returns a blocking socket that has sent the bytes, as far as its buffer takes them.
static inline int own_network_send(uint16_t port, const uint8_t *data, size_t len) {
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(port),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    while (connect(fd, (const struct sockaddr *)&to, sizeof to) && errno != EISCONN) {
        if (errno == EINTR) continue; // libFuzzer's timer
        perror("connect");
        abort();
    }
    (void)!send(fd, data, len, MSG_DONTWAIT | MSG_NOSIGNAL);
    return fd;
}
