// lookups - asks other servers, and lets every client wait that wants to know the same.
//
//     ask ─► UDP, a socket and a number of its own ─► answer ─► told to each client
//                 │ no answer in TRY_MS: the next server   │ it was cut: again by TCP
//
// A late answer to an earlier try counts, too.
// A spoofed answer must hit the random port, the random number, the server's address and the
// question (RFC 5452).
#pragma once
#include "actors/dns/cache.h"
#include "actors/dns/upstreams.h"
#include "runtime/actor/kit.h"

// Who asked, and what. Made by dns_client_new.
typedef struct {
    uint32_t connection;      // the TCP connection; 0 for UDP
    struct sockaddr_in6 peer; // or a sockaddr_in
    uint16_t len;
    uint8_t query[];
} dns_client_t;
dns_client_t *dns_client_new(uint32_t connection, const struct sockaddr_in6 *peer,
                             bytes_t query) MUST_USE; // free it

typedef struct dns_lookups dns_lookups_t;
// `message`: what a server answered; empty: none did.
typedef void (*dns_found_fn)(void *arg, const dns_client_t *client, bytes_t message);
dns_lookups_t *dns_lookups_new(actor_t *me, uint64_t timer_tag, dns_found_fn found,
                               void *arg) MUST_USE;
void dns_lookups_destroy(dns_lookups_t **l);
// Takes the client. False: too many wait, and it was not taken.
bool dns_lookups_ask(dns_lookups_t *l, const dns_question_t *q, const dns_route_t *route,
                     dns_client_t **client) MUST_USE;
// An answer that is not too old; empty: there is none.
bytes_t dns_lookups_known(const dns_lookups_t *l, const dns_question_t *q, int64_t *ret_age_s);
void dns_lookups_forget(dns_lookups_t *l);        // other servers may answer otherwise
bool dns_lookups_ready(dns_lookups_t *l, int fd); // false: not one of its descriptors
void dns_lookups_timer(dns_lookups_t *l);
