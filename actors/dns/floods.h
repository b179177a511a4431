// floods - keeps a client that floods the UDP socket from displacing the queries of other clients.
//
// All clients share the socket's receive buffer. If it is half full, a socket filter drops the
// packets of the address that sends most, until the caller ends that after DNS_FLOOD_DROP_MS.
#pragma once
#include "runtime/format/ip.h"

enum {
    DNS_FLOOD_DROP_MS = 100,
    DNS_FLOODERS_MAX = 128,
};

typedef struct {
    ip_t dropped[DNS_FLOODERS_MAX];
    size_t len;
} dns_floods_t;

// `senders` are those of the packets that were just received from `fd`.
// Returns true if the socket had no filter, and has one now.
bool dns_floods_check(dns_floods_t *floods, int fd, const ip_t *senders, size_t len);
// Accepts the packets of all addresses again.
void dns_floods_reset(dns_floods_t *floods, int fd);
