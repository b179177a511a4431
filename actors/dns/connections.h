// connections - clients that ask by TCP: each message has its length in front (RFC 7766).
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/format/ip.h"

typedef struct dns_connections dns_connections_t;
typedef void (*dns_asked_fn)(void *arg, uint32_t connection, bytes_t query);
dns_connections_t *dns_connections_new(actor_t *me, uint64_t timer_tag, dns_asked_fn asked,
                                       void *arg) MUST_USE;
void dns_connections_destroy(dns_connections_t **c);
void dns_connections_accept(dns_connections_t *c, int listen_fd);
ip_t dns_connections_client(const dns_connections_t *c, uint32_t connection);
// A connection that is gone by now gets nothing.
void dns_connections_send(dns_connections_t *c, uint32_t connection, bytes_t message);
bool dns_connections_ready(dns_connections_t *c, int fd); // false: not one of its descriptors
void dns_connections_timer(dns_connections_t *c);
