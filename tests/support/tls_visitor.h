// tls_visitor - a TLS client on loopback for a server that runs in the test's own thread. Each call
// that has to wait runs the server meanwhile.
#pragma once
#include "runtime/crypto/pki.h"
#include "runtime/net/tls.h"
#include <gnutls/gnutls.h>

typedef struct {
    void (*run_server)(void *arg);
    void *arg;
    uint16_t port;
    const char *protocol;   // for ALPN; NULL: none
    const pki_pair_t *pair; // the client's certificate; NULL: none
    // Set by tls_visitor_open.
    int fd;
    gnutls_session_t session;
    gnutls_certificate_credentials_t credentials;
    bool has_ended; // the server has closed the connection
} tls_visitor_t;

// For a server on 127.0.0.1 with a new certificate for `name`, which *ret_pair holds.
tls_options_t tls_visitor_server(const pki_ca_t *ca, const char *name, pki_pair_t *ret_pair);
void tls_visitor_open(tls_visitor_t *v);
void tls_visitor_close(tls_visitor_t *v);
void tls_visitor_send(tls_visitor_t *v, bytes_t bytes); // all, unless the server closes
void tls_visitor_read(tls_visitor_t *v, text_t *out);   // runs the server once, adds what is there
