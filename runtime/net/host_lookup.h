// host_lookup - finds the address of a host without waiting for it: a thread asks the resolver.
#pragma once
#include "runtime/base/check.h"
#include <sys/socket.h>

typedef struct {
    int code; // of getaddrinfo; 0: found
    socklen_t len;
    struct sockaddr_storage address;
} host_lookup_t;

// A descriptor that becomes readable when the answer is there (host_lookup_read), and that the
// caller closes. -1: errno.
int host_lookup_begin(const char *host, const char *port) MUST_USE;
host_lookup_t host_lookup_read(int fd);
