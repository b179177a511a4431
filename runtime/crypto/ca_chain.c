#include "runtime/crypto/ca_chain.h"
#include "runtime/base/text.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/pki_inner.h"
#include <time.h>

#define CERT_BEGIN  "-----BEGIN CERTIFICATE-----"
#define CERT_END    "-----END CERTIFICATE-----"
#define TIE_MARK    "# Troupe trusts this file only while the cluster accepts the CA "
#define ISSUER_MARK "# An issuer of the CA of the API. It is not trusted for client certificates.\n"

// Returns the end of the first certificate with its line end, or NULL.
static const char *end_of_cert(const char *pem) {
    const char *end = strstr(pem, CERT_END);
    return end ? end + strlen(CERT_END) + strspn(end + strlen(CERT_END), "\r\n") : NULL;
}

static bool is_root(gnutls_x509_crt_t cert) { return gnutls_x509_crt_check_issuer(cert, cert); }

// Returns the index of an issuer from `first` on that is no root, or certs->len.
static size_t find_issuer(const foreign_certs_t *certs, size_t first, gnutls_x509_crt_t cert) {
    size_t at = first;
    while (at < certs->len &&
           (is_root(certs->at[at]) || !gnutls_x509_crt_check_issuer(cert, certs->at[at]) ||
            gnutls_x509_crt_get_expiration_time(certs->at[at]) <= time(NULL)))
        at++;
    return at;
}

const char *ca_chain_to_send(arena_t *arena, const char *pem) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    text_t chain = {.arena = arena};
    if (foreign_bundle_read(bytes_of_str(pem), &certs, NULL) || is_root(certs.at[0])) return "";
    // The certificates before `len` are in the chain. The server's own certificate counts, too.
    for (size_t len = 0, next = 0; next < certs.len && len + 1 < FOREIGN_CHAIN_MAX; len++) {
        gnutls_x509_crt_t cert = certs.at[next];
        CLEANUP(free_charp) char *text = pki_print_cert(cert);
        text_add(&chain, or_empty(text));
        certs.at[next] = certs.at[len];
        certs.at[len] = cert;
        next = find_issuer(&certs, len + 1, cert);
    }
    return text_str(&chain);
}

const char *ca_chain_mark_issuers(arena_t *arena, const char *pem) {
    text_t marked = {.arena = arena};
    for (const char *begin, *end; (begin = strstr(pem, CERT_BEGIN)) && (end = end_of_cert(begin));
         pem = end)
        text_addf(&marked, "%s%.*s%s", marked.len ? ISSUER_MARK : "", (int)(end - begin), begin,
                  end[-1] == '\n' ? "" : "\n");
    return text_str(&marked);
}

const char *ca_chain_for_clients(arena_t *arena, const char *pem) {
    text_t trusted = {.arena = arena};
    for (const char *mark; (mark = strstr(pem, ISSUER_MARK)); pem = or_empty(end_of_cert(mark)))
        text_addn(&trusted, pem, (size_t)(mark - pem));
    text_add(&trusted, pem);
    return text_str(&trusted);
}

const char *ca_chain_tie(arena_t *arena, const char *pem, const char *ca) {
    char hash[PKI_HASH_MAX];
    const char *begin = strstr(ca, CERT_BEGIN), *end = begin ? end_of_cert(begin) : nullptr;
    if (!end || pki_key_hash(begin, (size_t)(end - begin), hash, &(why_t){})) return pem;
    return arena_printf(arena, TIE_MARK "%s\n%s", hash, pem);
}

bool ca_chain_is_tied(const char *pem) { return has_prefix(pem, TIE_MARK); }

bool ca_chain_has_ended(const char *pem, const char *accepted) {
    char hash[PKI_HASH_MAX];
    if (!ca_chain_is_tied(pem)) return false;
    for (const char *begin, *end;
         (begin = strstr(accepted, CERT_BEGIN)) && (end = end_of_cert(begin)); accepted = end)
        if (!pki_key_hash(begin, (size_t)(end - begin), hash, &(why_t){}) &&
            has_prefix(pem + strlen(TIE_MARK), hash))
            return false;
    return true;
}
