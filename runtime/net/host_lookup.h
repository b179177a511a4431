// host_lookup - finds the addresses of a host without waiting for them, and connects to one after
// the other. A thread asks the resolver.
#pragma once
#include "runtime/base/check.h"
#include <netinet/in.h>

enum { HOST_LOOKUP_ADDRESSES_MAX = 8 };

typedef struct {
    int code; // of getaddrinfo; 0: found
    struct {
        socklen_t len;
        struct sockaddr_in6 address; // or one of IPv4
    } at[HOST_LOOKUP_ADDRESSES_MAX];
    size_t len, tried;
} host_lookup_t;

// A descriptor that becomes readable when the answer is there (host_lookup_read), and that the
// caller closes. -1: errno.
int host_lookup_begin(const char *host, const char *port) MUST_USE;
host_lookup_t host_lookup_read(int fd);

static inline bool host_lookup_has_more(const host_lookup_t *found) {
    return found->tried < found->len;
}
// Returns a socket that is connecting to the next address, as http_socket_connect does; -1: errno.
// If that connection fails, call it again while there are more. Each address but the last fails
// after some seconds without an answer.
int host_lookup_connect(host_lookup_t *found) MUST_USE;
