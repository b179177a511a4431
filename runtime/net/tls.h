// tls - accepts TCP connections, ends their TLS (GnuTLS) and exchanges the plain bytes with a
// handler for each. The handler is asked for output only when the network has taken the last one.
//
//     tls_receive ──► on_open, then handler.take
//     tls_send    ──► handler.give      for connections that have received, or got tls_wake
//
// Watch tls_fd for EPOLLIN. Call both when it is ready, and tls_send while tls_has_output.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "runtime/format/ip.h"
#include "runtime/linux/thread_pool.h"
#include "runtime/net/shares.h"
#include <netinet/in.h>

enum {
    TLS_CONNECTIONS_MAX = 4096,
    TLS_RESERVED_CONNECTIONS = 512, // see shares.h
    // A connection is anonymous until tls_set_user. For a new connection above a limit, the oldest
    // anonymous one of the address with the most is closed.
    TLS_ANONYMOUS_MIN = 256, // users cannot take these places
    TLS_ANONYMOUS_MAX = 1024,
    TLS_ANONYMOUS_PER_ADDRESS = 64, // further ones are closed after TLS_SURPLUS_MS
    TLS_SURPLUS_MS = 10 * 1000,
    TLS_HANDSHAKE_MS = 32 * 1000, // as in Kubernetes
    TLS_STALL_MS = 120 * 1000,    // a client that takes nothing for so long is disconnected
    TLS_BATCH_BYTES = 512 * 1024, // sent at once; each send may have to wake the client's thread
};

typedef struct tls tls_t;
typedef struct tls_link tls_link_t; // a connection

typedef enum {
    TLS_OUTPUT_ALL,  // until the next tls_wake
    TLS_OUTPUT_MORE, // ask again
    TLS_OUTPUT_LAST, // close the connection behind it
} tls_output_t;

typedef struct {
    bool (*wants_input)(const void *state); // call tls_wake when it does again
    // No bytes: the client sends no more, but may still read.
    void (*take)(void *state, bytes_t bytes);
    tls_output_t (*give)(void *state, text_t *out); // adds about tls_batch_bytes at most
    void (*on_closed)(void *state);                 // the link is invalid afterwards
} tls_handler_t;

// The handshake is over. A link that does not get a handler now (tls_attach) is closed.
typedef void tls_open_fn(void *arg, tls_link_t *link);

typedef struct {
    const char *address;                // NULL: all of IPv4; "::": all of both families
    uint16_t port;                      // 0: any
    const char *cert, *key, *client_ca; // PEM
    const int *listener;                // a listening socket to use instead; it is duplicated
    // For a thread that has more urgent work: a sixteenth of the connections, no HTTP/2, and one
    // step of a handshake for each tls_receive.
    bool is_small;
    thread_pool_t *pool; // encrypts and sends for several connections at once; may be NULL
} tls_options_t;

err_t tls_new(const tls_options_t *options, tls_open_fn *on_open, void *arg, tls_t **ret,
              why_t *why) MUST_USE;
void tls_destroy(tls_t **tls); // closes every link
// New connections get the certificate of `options`; those that are open keep theirs. The
// clients of both are checked against the new `client_ca`.
err_t tls_renew(tls_t *tls, const tls_options_t *options, why_t *why) MUST_USE;
bool tls_can_trust(const char *pem); // as `client_ca`: it has certificates, and none is damaged
uint16_t tls_port(const tls_t *tls);
int tls_fd(const tls_t *tls); // an epoll descriptor
void tls_receive(tls_t *tls, int64_t now_ms);
void tls_send(tls_t *tls);
bool tls_has_output(const tls_t *tls);
// Closes connections whose handshake takes too long, or whose client does not read.
void tls_reap(tls_t *tls, int64_t now_ms);

void tls_attach(tls_link_t *link, const tls_handler_t *handler, void *state);
void tls_wake(tls_link_t *link);
// With `lingers`, TLS_OUTPUT_LAST ends only the server's direction, and input is still taken for up
// to TLS_STALL_MS. Closing a socket with unread input would discard the output that is on its way.
void tls_linger(tls_link_t *l, bool lingers);
// From now on each WebSocket frame gets its own record. Python's client reads one frame, and then
// waits for the socket although the record has further ones.
void tls_cut_at_frames(tls_link_t *link);
// Returns TLS_BATCH_BYTES, or less while much output waits for slow clients.
size_t tls_batch_bytes(const tls_link_t *link);
// Counts the connection for its first user. Returns false if that user has no share left.
bool tls_set_user(tls_link_t *link, const char *user, shares_rank_t rank);
bool tls_has_user(const tls_link_t *link);
size_t tls_user_connections(const tls_t *tls); // returns how many have a user
bool tls_is_http2(const tls_link_t *link);     // the client has chosen it (ALPN)
ip_t tls_peer(const tls_link_t *link);

typedef struct {
    const char *common_name;          // "": no certificate that the trusted CA has signed
    const char *const *organizations; // ends with NULL
    bool is_refused;         // there is a certificate, but it has expired or is of another CA
    int64_t from_s, until_s; // the dates of an accepted certificate, on the wall clock
    const char *uid;         // Kubernetes' attribute of the subject; NULL: it has none
} tls_subject_t;
// The subject of the client's certificate, *borrowed* until the next call. A check of the signature
// costs more than most requests, so its result is kept for a second.
tls_subject_t tls_subject(tls_link_t *link, int64_t now_ms);
// Returns the client's certificates as PEM, unchecked; "" if it has sent none.
const char *tls_peer_chain(const tls_link_t *link, arena_t *arena);
// Checks such a chain against the CAs in `client_ca` (PEM), as tls_subject does. This does not
// prove that the sender of the chain has its key.
tls_subject_t tls_subject_of_chain(arena_t *arena, const char *chain, const char *client_ca);
