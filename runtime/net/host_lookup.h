// lookup - finds the address of a host without waiting for it: a thread asks the resolver.
#pragma once
#include "runtime/base/check.h"
#include <sys/socket.h>

typedef struct {
    int code; // of getaddrinfo; 0: found
    socklen_t len;
    struct sockaddr_storage address;
} lookup_t;

// A descriptor that becomes readable when the answer is there (lookup_read), and that the caller
// closes. -1: errno.
int lookup_begin(const char *host, const char *port) MUST_USE;
lookup_t lookup_read(int fd);
