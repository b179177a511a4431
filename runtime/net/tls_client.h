// tls_client - the client's side of TLS without a socket: bytes in, bytes out.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct tls_client tls_client_t;

// What the server's certificate is checked against.
typedef struct {
    const char *host;    // the name or address that it must be for
    bytes_t authorities; // PEM; empty: those that this host trusts
} tls_trust_t;
// `trust` NULL: any certificate will do, as for a pod, which has none that others signed. Else
// ERR_MALFORMED: the authorities are no certificates.
err_t tls_client_new(const tls_trust_t *trust, tls_client_t **ret_client, why_t *why) MUST_USE;
// Names the server in the handshake of a client without `trust`. A port behind the name is ignored.
void tls_client_set_name(tls_client_t *c, const char *name);
// The client's own certificate (PEM), for a server that asks for one. Before the first run.
err_t tls_client_set_certificate(tls_client_t *c, const char *cert, const char *key,
                                 why_t *why) MUST_USE;
void tls_client_destroy(tls_client_t **client);
void tls_client_write(tls_client_t *c, bytes_t plain); // goes when the handshake is done
// What came from the server. `plain` gets what it says, `out` what is to be sent to it.
err_t tls_client_run(tls_client_t *c, bytes_t received, text_t *plain, text_t *out,
                     why_t *why) MUST_USE;
