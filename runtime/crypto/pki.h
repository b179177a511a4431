// pki - the cluster's certificate authority (CA), and certificates that it signs.
//
// The CA is two files, DIR/ca.crt and DIR/ca.key, made by the first start, and with them sa.key,
// which signs the tokens of service accounts. Masters of one cluster need the same files. Keys are
// ECDSA P-256. After a rotation the CA is read from the keyring (keyring_files.h).
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

enum { PKI_CLIENT_DAYS = 365, PKI_SERVER_DAYS = 365, PKI_CA_DAYS = 3650 };

typedef struct pki_ca pki_ca_t;
typedef struct {
    char *cert, *key; // PEM; *owned*
} pki_pair_t;
typedef struct {
    const char *common_name;          // a user's name
    const char *const *organizations; // groups; ends with NULL; may be NULL
    bool is_server;
    const char *const *dns_names, *const *addresses; // of a server; end with NULL; may be NULL
} pki_subject_t;

#define PKI_CLOCK_EARLIEST_MS 1735689600000LL // 2025-01-01, before the first release
// The clocks of two machines may differ by less than this. Certificates allow for five minutes.
enum { PKI_CLOCK_DIFFERENCE_MS = 240 * 1000 };
// ERR_UNAVAILABLE, with the next step: the wall clock shows an earlier time, so it was not set yet.
err_t pki_check_clock(why_t *why) MUST_USE;
// Creates the CA if DIR has none, unless pki_check_clock fails. A CA that Troupe made with a wrong
// clock gets new dates and keeps its key. ERR_CORRUPT: one of the two files is missing or damaged.
err_t pki_open_or_create(const char *dir, pki_ca_t **ret_ca, why_t *why) MUST_USE;
err_t pki_open(const char *dir, pki_ca_t **ret_ca, why_t *why) MUST_USE; // ERR_NOT_FOUND: no CA
void pki_close(pki_ca_t **ca);
// Returns the certificate as PEM. Its issuers may follow it (ca_chain.h), and during a rotation the
// other accepted CA.
const char *pki_ca_cert(const pki_ca_t *ca);
// Returns what a server sends behind its own certificate, for clients that trust the former CA or
// only the root.
const char *pki_ca_chain(const pki_ca_t *ca);
uint64_t pki_ca_generation(const pki_ca_t *ca); // of the keyring; 0: there is none
err_t pki_issue(const pki_ca_t *ca, const pki_subject_t *subject, pki_pair_t *ret_pair,
                why_t *why) MUST_USE;
const char *pki_first_cert(arena_t *arena, const char *pem); // cuts the others off
int64_t pki_ends_wall_ms(const void *pem, size_t len); // of a certificate; 0: it is unreadable
bool pki_is_valid_now(const void *pem, size_t len);    // by its dates alone
enum { PKI_WARN_DAYS = 30 };
// Returns a warning if a CA in the folder ends within PKI_WARN_DAYS; else NULL.
const char *pki_warn_of_end(arena_t *arena, const char *dir);
// The SHA-256 of the certificate's public key (SubjectPublicKeyInfo), as kubeadm shows it:
// "sha256:" and 64 hex digits. By it a new machine knows the cluster's CA.
enum { PKI_HASH_MAX = 72 };
err_t pki_key_hash(const void *pem, size_t len, char ret_hash[static PKI_HASH_MAX],
                   why_t *why) MUST_USE;
void pki_pair_done(pki_pair_t *pair);
