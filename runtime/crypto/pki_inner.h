// pki_inner - what the files that sign certificates share. Private to them.
#pragma once
#include "runtime/crypto/pki.h"
#include "troupe/keys.pb-c.h"
#include <gnutls/x509.h>

enum { PKI_CLOCK_SKEW_S = 300 }; // certificates are valid from some minutes ago: clocks differ

struct pki_ca {
    gnutls_x509_crt_t cert;
    gnutls_x509_privkey_t key;
    char *pem, *chain; // chain NULL: none
    uint64_t generation;
};

int pki_set_names(gnutls_x509_crt_t cert, const pki_subject_t *subject);
int pki_set_serial(gnutls_x509_crt_t cert); // a random one
// Adds the Authority Key Identifier, which strict clients require (RFC 5280, 4.2.1.1).
int pki_set_authority(gnutls_x509_crt_t cert, gnutls_x509_crt_t ca_cert);
char *pki_print_cert(gnutls_x509_crt_t cert);            // PEM, *returned*; NULL: it failed
char *pki_print_key(gnutls_x509_privkey_t key);          // the same
int pki_make_ca(const char *name, pki_pair_t *ret_pair); // returns a code of GnuTLS
int pki_make_self_signed(const char *name, pki_pair_t *ret_pair); // the same, for a server
err_t pki_from_keyring(const Keys__Keyring *ring, pki_ca_t **ret_ca, why_t *why) MUST_USE;
