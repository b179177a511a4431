// foreign_keys - checks type and size of the keys and certificates of peers and users, before
// GnuTLS computes with them. One signature of a huge RSA key takes minutes, and parsing takes time
// that grows with the square of the number of elements.
//
// The accepted keys are RSA within the limits below, ECDSA and EdDSA. Errors are ERR_INVALID, or
// ERR_NOT_FOUND if the text has no readable PEM block of the wanted type.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"
#include <gnutls/abstract.h>

enum {
    FOREIGN_RSA_BITS_MAX = 8192, // as in Go's TLS
    FOREIGN_RSA_EXPONENT_BITS_MAX = 64,
    FOREIGN_DER_MAX_BYTES = 64 * 1024, // of one certificate or request
    FOREIGN_ELEMENTS_MAX = 4096,       // of ASN.1 in a chain or a request; a certificate has 150
    FOREIGN_BUNDLE_ELEMENTS_MAX = 128 * 1024,
    FOREIGN_CHAIN_MAX = 16, // certificates
};

typedef VEC(gnutls_x509_crt_t) foreign_certs_t;
void foreign_certs_done(foreign_certs_t *certs);

err_t foreign_key_check(gnutls_pubkey_t key, why_t *why) MUST_USE;

// These read PEM. The caller frees the result, also after an error.
err_t foreign_chain_read(bytes_t pem, foreign_certs_t *certs, why_t *why) MUST_USE;
// Leaves out the authorities whose keys are refused. It fails if none remains.
err_t foreign_bundle_read(bytes_t pem, foreign_certs_t *certs, why_t *why) MUST_USE;
// Reads the first certificate for its dates and names. Its key is not checked, so do not use it.
err_t foreign_cert_parse(bytes_t pem, foreign_certs_t *certs, why_t *why) MUST_USE;
// These fill an object that the caller has initialized.
err_t foreign_request_read(bytes_t pem, gnutls_x509_crq_t request, why_t *why) MUST_USE;
err_t foreign_private_key_read(bytes_t pem, gnutls_x509_privkey_t key, why_t *why) MUST_USE;
// Takes a point of `curve`. With GNUTLS_ECC_CURVE_INVALID it takes modulus and exponent of RSA.
err_t foreign_numbers_read(gnutls_ecc_curve_t curve, bytes_t first, bytes_t second,
                           gnutls_pubkey_t key, why_t *why) MUST_USE;

// Makes the handshake fail if the peer's chain is refused, and then fills `refusal`, which may be
// NULL. It takes the session's user pointer.
void foreign_guard_session(gnutls_session_t session, why_t *refusal);
// Turns off stapled OCSP responses, which can bring further keys.
void foreign_guard_credentials(gnutls_certificate_credentials_t credentials);
