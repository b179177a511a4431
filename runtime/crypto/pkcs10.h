// pkcs10 - requests for certificates (RFC 2986): what one asks for, and the certificate.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/crypto/pki.h"

typedef struct {
    const char *common_name; // "": none
    const char *const *organizations;
    size_t organizations_len;
    bool names_hosts, names_addresses, names_emails, names_uris; // subjectAltNames
    const char *pem;
} pkcs10_t;

// ERR_INVALID: not a request, a key that foreign_keys.h refuses, a wrong signature, or a subject
// with two meanings.
err_t pkcs10_parse(arena_t *arena, const void *pem, size_t len, pkcs10_t *ret, why_t *why) MUST_USE;

typedef struct {
    const char *const *usages; // as in certificates.k8s.io/v1: "client auth", …
    size_t usages_len;
    int64_t seconds; // from now on; never longer than the CA is valid
} pkcs10_terms_t;

// The certificate as PEM, *returned*. It has the subject and the names of the request, no other
// extension.
err_t pkcs10_sign(const pki_ca_t *ca, const pkcs10_t *request, const pkcs10_terms_t *terms,
                  char **ret_pem, why_t *why) MUST_USE;
// The same for a server whose names the signer chooses. Only the key is that of the request.
err_t pkcs10_sign_server(const pki_ca_t *ca, const pkcs10_t *request, const pki_subject_t *subject,
                         int64_t seconds, char **ret_pem, why_t *why) MUST_USE;

// Makes a key, and a request for it in place of the certificate.
err_t pkcs10_new(const char *common_name, pki_pair_t *ret_pair, why_t *why) MUST_USE;
