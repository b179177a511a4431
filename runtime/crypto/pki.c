#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/text.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/format/hex.h"
#include "runtime/format/ip.h"
#include "runtime/format/rfc3339.h"
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { DAY_S = 24 * 60 * 60, SERIAL_BYTES = 16, PEM_MAX_BYTES = 64 * 1024, KEY_ID_MAX_BYTES = 64 };
// A CA is valid from then on, since the clock of its first start may be ahead.
static const time_t earliest_s = PKI_CLOCK_EARLIEST_MS / 1000;
#define CA_NAME "troupe-ca"

static err_t tls_failed(why_t *why, int code, const char *what) {
    return why_set(why, ERR_INTERNAL, "%s: %s", what, gnutls_strerror(code));
}

// ---- PEM ----------------------------------------------------------------------------------------
char *pki_print_cert(gnutls_x509_crt_t cert) {
    gnutls_datum_t out = {0};
    if (gnutls_x509_crt_export2(cert, GNUTLS_X509_FMT_PEM, &out) < 0) return NULL;
    char *text = str_dup_n((const char *)out.data, out.size);
    gnutls_free(out.data);
    return text;
}

char *pki_print_key(gnutls_x509_privkey_t key) {
    gnutls_datum_t out = {0};
    if (gnutls_x509_privkey_export2_pkcs8(key, GNUTLS_X509_FMT_PEM, NULL, GNUTLS_PKCS_PLAIN, &out) <
        0)
        return NULL;
    char *text = str_dup_n((const char *)out.data, out.size);
    gnutls_free(out.data);
    return text;
}

// Java's fabric8 client takes a key in PKCS #8 for RSA. So a client's key has the form of SEC 1.
static char *print_client_key(gnutls_x509_privkey_t key) {
    gnutls_datum_t out = {0};
    if (gnutls_x509_privkey_export2(key, GNUTLS_X509_FMT_PEM, &out) < 0) return NULL;
    char *text = str_dup_n((const char *)out.data, out.size);
    gnutls_free(out.data);
    return text;
}

// ---- certificates -------------------------------------------------------------------------------
int pki_set_names(gnutls_x509_crt_t cert, const pki_subject_t *subject) {
    int code = 0;
    for (const char *const *o = subject->organizations; o && *o && code >= 0; o++)
        code = gnutls_x509_crt_set_dn_by_oid(cert, GNUTLS_OID_X520_ORGANIZATION_NAME, 0, *o,
                                             (unsigned)strlen(*o));
    if (code >= 0)
        code = gnutls_x509_crt_set_dn_by_oid(cert, GNUTLS_OID_X520_COMMON_NAME, 0,
                                             subject->common_name,
                                             (unsigned)strlen(subject->common_name));
    for (const char *const *n = subject->dns_names; n && *n && code >= 0; n++)
        code = gnutls_x509_crt_set_subject_alt_name(cert, GNUTLS_SAN_DNSNAME, *n,
                                                    (unsigned)strlen(*n), GNUTLS_FSAN_APPEND);
    for (const char *const *a = subject->addresses; a && *a && code >= 0; a++) {
        ip_t ip = ip_parse(*a);
        if (!ip.family) return GNUTLS_E_INVALID_REQUEST;
        code = gnutls_x509_crt_set_subject_alt_name(cert, GNUTLS_SAN_IPADDRESS, ip.at,
                                                    (unsigned)ip_len(ip), GNUTLS_FSAN_APPEND);
    }
    return code;
}

static int set_purpose(gnutls_x509_crt_t cert, const pki_subject_t *subject, bool is_ca) {
    if (is_ca) {
        int code = gnutls_x509_crt_set_basic_constraints(cert, 1, -1);
        return code < 0 ? code
                        : gnutls_x509_crt_set_key_usage(cert, GNUTLS_KEY_KEY_CERT_SIGN |
                                                                  GNUTLS_KEY_DIGITAL_SIGNATURE);
    }
    int code = gnutls_x509_crt_set_key_usage(cert, GNUTLS_KEY_DIGITAL_SIGNATURE);
    if (code < 0) return code;
    return gnutls_x509_crt_set_key_purpose_oid(
        cert, subject->is_server ? GNUTLS_KP_TLS_WWW_SERVER : GNUTLS_KP_TLS_WWW_CLIENT, 0);
}

int pki_set_serial(gnutls_x509_crt_t cert) {
    unsigned char serial[SERIAL_BYTES];
    int code = gnutls_rnd(GNUTLS_RND_NONCE, serial, sizeof serial);
    serial[0] &= 0x7f; // a positive number
    return code < 0 ? code : gnutls_x509_crt_set_serial(cert, serial, sizeof serial);
}

int pki_set_authority(gnutls_x509_crt_t cert, gnutls_x509_crt_t ca_cert) {
    unsigned char id[KEY_ID_MAX_BYTES];
    size_t len = sizeof id;
    // A CA that an administrator has put there may have no identifier.
    if (gnutls_x509_crt_get_subject_key_id(ca_cert, id, &len, NULL) < 0) return 0;
    return gnutls_x509_crt_set_authority_key_id(cert, id, len);
}

// Everything but the signature.
static int fill(gnutls_x509_crt_t cert, gnutls_x509_privkey_t key, const pki_subject_t *subject,
                int days, bool is_ca) {
    unsigned char key_id[KEY_ID_MAX_BYTES];
    size_t key_id_len = sizeof key_id;
    time_t now = time(NULL), from = is_ca ? earliest_s : now - PKI_CLOCK_SKEW_S;
    int code = gnutls_x509_crt_set_version(cert, 3);
    if (code >= 0) code = pki_set_serial(cert);
    if (code >= 0) code = gnutls_x509_crt_set_activation_time(cert, from);
    if (code >= 0) code = gnutls_x509_crt_set_expiration_time(cert, now + (time_t)days * DAY_S);
    if (code >= 0) code = gnutls_x509_crt_set_key(cert, key);
    if (code >= 0) code = pki_set_names(cert, subject);
    if (code >= 0) code = set_purpose(cert, subject, is_ca);
    if (code >= 0)
        code = gnutls_x509_privkey_get_key_id(key, GNUTLS_KEYID_USE_SHA1, key_id, &key_id_len);
    if (code >= 0) code = gnutls_x509_crt_set_subject_key_id(cert, key_id, key_id_len);
    return code;
}

void pki_pair_done(pki_pair_t *pair) {
    free(pair->cert);
    free(pair->key);
    *pair = (pki_pair_t){0};
}

static int make(const pki_subject_t *subject, int days, gnutls_x509_crt_t ca_cert,
                gnutls_x509_privkey_t ca_key, pki_pair_t *ret_pair) {
    gnutls_x509_privkey_t key;
    gnutls_x509_crt_t cert;
    int code = gnutls_x509_privkey_init(&key);
    if (code < 0) return code;
    code = gnutls_x509_crt_init(&cert);
    if (code < 0) {
        gnutls_x509_privkey_deinit(key);
        return code;
    }
    code = gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                        GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0);
    if (code >= 0) code = fill(cert, key, subject, days, !ca_cert && !subject->is_server);
    if (code >= 0 && ca_cert) code = pki_set_authority(cert, ca_cert);
    if (code >= 0)
        code = gnutls_x509_crt_sign2(cert, ca_cert ? ca_cert : cert, ca_key ? ca_key : key,
                                     GNUTLS_DIG_SHA256, 0);
    bool is_client = ca_cert && !subject->is_server;
    if (code >= 0)
        *ret_pair = (pki_pair_t){pki_print_cert(cert),
                                 is_client ? print_client_key(key) : pki_print_key(key)};
    if (code >= 0 && (!ret_pair->cert || !ret_pair->key)) {
        pki_pair_done(ret_pair);
        code = GNUTLS_E_MEMORY_ERROR;
    }
    gnutls_x509_crt_deinit(cert);
    gnutls_x509_privkey_deinit(key);
    return code;
}

int pki_make_self_signed(const char *name, pki_pair_t *ret_pair) {
    pki_subject_t subject = {.common_name = name, .is_server = true};
    return make(&subject, PKI_CA_DAYS, NULL, NULL, ret_pair);
}

int pki_make_ca(const char *name, pki_pair_t *ret_pair) {
    return make(&(pki_subject_t){.common_name = name}, PKI_CA_DAYS, NULL, NULL, ret_pair);
}

err_t pki_issue(const pki_ca_t *ca, const pki_subject_t *subject, pki_pair_t *ret_pair,
                why_t *why) {
    int days = subject->is_server ? PKI_SERVER_DAYS : PKI_CLIENT_DAYS;
    int code = make(subject, days, ca->cert, ca->key, ret_pair);
    return code < 0 ? tls_failed(why, code, "sign a certificate") : ERR_OK;
}

const char *pki_first_cert(arena_t *arena, const char *pem) {
    const char *first = strstr(pem, "-----BEGIN");
    const char *second = first ? strstr(first + 1, "-----BEGIN") : NULL;
    return second ? arena_strndup(arena, pem, (size_t)(second - pem)) : pem;
}

int64_t pki_ends_wall_ms(const void *pem, size_t len) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    if (foreign_cert_parse((bytes_t){pem, len}, &certs, NULL)) return 0;
    time_t end = gnutls_x509_crt_get_expiration_time(certs.at[0]);
    return end > 0 ? (int64_t)end * 1000 : 0;
}

static bool is_valid_now(gnutls_x509_crt_t cert) {
    time_t now = time(NULL);
    return gnutls_x509_crt_get_activation_time(cert) <= now &&
           now < gnutls_x509_crt_get_expiration_time(cert);
}

bool pki_is_valid_now(const void *pem, size_t len) {
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    return !foreign_cert_parse((bytes_t){pem, len}, &certs, NULL) && is_valid_now(certs.at[0]);
}

err_t pki_check_clock(why_t *why) {
    char text[TIME_TEXT_MAX];
    time_t now = time(NULL);
    if (now >= earliest_s) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE,
                   "the clock shows %s, so the cluster's certificates would have expired: set the "
                   "clock first, for example with `timedatectl set-ntp true`",
                   rfc3339_of_ms((int64_t)now * 1000, text));
}

err_t pki_key_hash(const void *pem, size_t len, char ret_hash[static PKI_HASH_MAX], why_t *why) {
    enum { HASH_BYTES = 32 };
    unsigned char hash[HASH_BYTES];
    size_t hash_len = sizeof hash;
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    if (foreign_cert_parse((bytes_t){pem, len}, &certs, why))
        return why_wrap(why, ERR_MALFORMED, "a certificate");
    int code = gnutls_x509_crt_get_key_id(certs.at[0], GNUTLS_KEYID_USE_SHA256, hash, &hash_len);
    if (code < 0) return why_set(why, ERR_MALFORMED, "a certificate: %s", gnutls_strerror(code));
    int at = snprintf(ret_hash, PKI_HASH_MAX, "sha256:");
    static_assert(sizeof "sha256:" + 2 * sizeof hash <= PKI_HASH_MAX);
    hex_print(hash, hash_len, HEX_LOWER, ret_hash + at);
    return ERR_OK;
}

// ---- files --------------------------------------------------------------------------------------
static err_t read_pem(const char *dir, const char *name, char **ret_text, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    CLEANUP(free_charp) char *text = mem_new(PEM_MAX_BYTES + 1);
    if (!fs_read_start(path, text, PEM_MAX_BYTES + 1))
        return why_errno(why, errno, "read %s", path);
    *ret_text = x_steal(&text);
    return ERR_OK;
}

// The file appears whole or not at all.
static err_t write_pem(const char *dir, const char *name, mode_t mode, const char *text,
                       why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    return fs_replace(path, text, strlen(text), mode, why);
}

// The key that signs the tokens of service accounts.
static err_t create_token_key(const char *dir, why_t *why) {
    pki_pair_t pair = {0};
    int code = pki_make_ca("service-accounts", &pair);
    if (code < 0) return tls_failed(why, code, "create the key of service accounts");
    err_t err = write_pem(dir, "sa.key", 0600, pair.key, why);
    pki_pair_done(&pair);
    return err;
}

static bool exists(const char *dir, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    return !fs_is_missing(path);
}

// ca.key comes behind sa.key, which is looked for first (runtime/crypto/jwt.h). An sa.key that an
// administrator has put there stays.
static err_t create(const char *dir, why_t *why) {
    pki_pair_t pair = {0};
    err_t err = pki_check_clock(why);
    if (!err && !exists(dir, "sa.key")) err = create_token_key(dir, why);
    if (err) return err;
    int code = pki_make_ca(CA_NAME, &pair);
    if (code < 0) return tls_failed(why, code, "create the cluster's CA");
    err = write_pem(dir, "ca.key", 0600, pair.key, why);
    if (!err) err = write_pem(dir, "ca.crt", 0644, pair.cert, why);
    pki_pair_done(&pair);
    return err;
}

static int import(pki_ca_t *ca, const char *key_pem) {
    assert(ca->pem && key_pem);
    gnutls_datum_t cert = {(unsigned char *)ca->pem, (unsigned)strlen(ca->pem)};
    gnutls_datum_t key = {(unsigned char *)key_pem, (unsigned)strlen(key_pem)};
    int code = gnutls_x509_crt_init(&ca->cert);
    if (code >= 0) code = gnutls_x509_privkey_init(&ca->key);
    if (code >= 0) code = gnutls_x509_crt_import(ca->cert, &cert, GNUTLS_X509_FMT_PEM);
    if (code >= 0) code = gnutls_x509_privkey_import(ca->key, &key, GNUTLS_X509_FMT_PEM);
    return code;
}

err_t pki_from_keyring(const Keys__Keyring *ring, pki_ca_t **ret_ca, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const Keys__Key *active = keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__ACTIVE);
    const Keys__Key *former = keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__FORMER);
    pki_ca_t *ca = NEW(pki_ca_t);
    ca->pem = str_dup(keyring_bundle(&arena, ring));
    // Older cross certificates are left out: with them GnuTLS would refuse the active CA itself.
    // For that reason the former CA's issuers are sent only while clients have both CAs.
    if (pki_is_valid_now(active->cross_cert, strlen(active->cross_cert)))
        ca->chain = str_printf("%s%s", active->cross_cert,
                               former ? ca_chain_to_send(&arena, former->cert) : "");
    else
        ca->chain = str_dup(ca_chain_to_send(&arena, active->cert));
    ca->generation = ring->generation;
    int code = import(ca, active->secret);
    if (code >= 0) {
        *ret_ca = ca;
        return ERR_OK;
    }
    pki_close(&ca);
    return why_set(why, ERR_CORRUPT, "the CA in the keyring: %s", gnutls_strerror(code));
}

err_t pki_open(const char *dir, pki_ca_t **ret_ca, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Keys__Keyring *ring;
    err_t err = keyring_read(&arena, dir, &ring, why);
    if (err || ring) return err ? err : pki_from_keyring(ring, ret_ca, why);
    pki_ca_t *ca = NEW(pki_ca_t);
    char *key = NULL;
    err = read_pem(dir, "ca.crt", &ca->pem, why);
    if (!err) err = read_pem(dir, "ca.key", &key, why);
    int code = err ? 0 : import(ca, key);
    free(key);
    if (!err) ca->chain = str_dup(ca_chain_to_send(&arena, ca->pem));
    if (code < 0)
        err = why_set(why, ERR_CORRUPT, "%s/ca.crt or ca.key: %s", dir, gnutls_strerror(code));
    if (err)
        pki_close(&ca);
    else
        *ret_ca = ca;
    return err;
}

// Earlier releases made the CA with any clock. A CA that has expired after ten years stays.
static bool has_wrong_dates(gnutls_x509_crt_t cert) {
    char name[sizeof "CN=" CA_NAME];
    size_t len = sizeof name;
    if (is_valid_now(cert) || pki_check_clock(NULL)) return false;
    if (gnutls_x509_crt_get_dn(cert, name, &len) < 0 || !streq(name, "CN=" CA_NAME)) return false;
    time_t from = gnutls_x509_crt_get_activation_time(cert);
    return from < earliest_s || from > time(NULL);
}

// Key and name stay, so certificates that the CA has signed and the hash for `troupe join` do, too.
static err_t correct_dates(const char *dir, const pki_ca_t *ca, why_t *why) {
    const pki_subject_t subject = {.common_name = CA_NAME};
    gnutls_x509_crt_t cert = NULL;
    int code = gnutls_x509_crt_init(&cert);
    if (code >= 0) code = fill(cert, ca->key, &subject, PKI_CA_DAYS, true);
    if (code >= 0) code = gnutls_x509_crt_sign2(cert, cert, ca->key, GNUTLS_DIG_SHA256, 0);
    CLEANUP(free_charp) char *pem = code >= 0 ? pki_print_cert(cert) : NULL;
    if (cert) gnutls_x509_crt_deinit(cert);
    if (!pem) return tls_failed(why, code < 0 ? code : GNUTLS_E_MEMORY_ERROR, "renew the CA");
    return write_pem(dir, "ca.crt", 0644, pem, why);
}

err_t pki_open_or_create(const char *dir, pki_ca_t **ret_ca, why_t *why) {
    if (exists(dir, KEYRING_FILE)) return pki_open(dir, ret_ca, why);
    if (mkdir(dir, 0755) && errno != EEXIST) return why_errno(why, errno, "create %s", dir);
    int lock CLEANUP(close_fdp) = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0 || flock(lock, LOCK_EX)) return why_errno(why, errno, "lock %s", dir);
    bool has_cert = exists(dir, "ca.crt"), has_key = exists(dir, "ca.key");
    if (has_key && !has_cert)
        return why_set(
            why, ERR_CORRUPT,
            "%s has ca.key but no ca.crt; restore ca.crt, or get a new CA: sudo troupe accept keys",
            dir);
    err_t err = has_cert ? ERR_OK : create(dir, why);
    if (!err) err = pki_open(dir, ret_ca, why);
    if (err || !has_wrong_dates((*ret_ca)->cert)) return err;
    err = correct_dates(dir, *ret_ca, why);
    pki_close(ret_ca);
    return err ? err : pki_open(dir, ret_ca, why);
}

void pki_close(pki_ca_t **ca) {
    pki_ca_t *c = *ca;
    if (!c) return;
    if (c->cert) gnutls_x509_crt_deinit(c->cert);
    if (c->key) gnutls_x509_privkey_deinit(c->key);
    free(c->pem);
    free(c->chain);
    free(c);
    *ca = NULL;
}

const char *pki_ca_cert(const pki_ca_t *ca) { return ca->pem; }
const char *pki_ca_chain(const pki_ca_t *ca) { return or_empty(ca->chain); }
uint64_t pki_ca_generation(const pki_ca_t *ca) { return ca->generation; }

const char *pki_warn_of_end(arena_t *arena, const char *dir) {
    static const char *const files[] = {"ca.crt", "front-proxy/ca.crt"};
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const char *path = arena_printf(arena, "%s/%s", dir, files[i]);
        text_t pem = {.arena = arena};
        if (fs_read(path, PEM_MAX_BYTES, &pem, NULL)) continue;
        int64_t ends_ms = pki_ends_wall_ms(pem.at, pem.len);
        char when[TIME_TEXT_MAX];
        if (ends_ms && ends_ms - clock_wall_ms() < 1000LL * PKI_WARN_DAYS * DAY_S)
            return arena_printf(arena, "The CA %s ends at %s. Replace it with `troupe rotate ca`.",
                                path, rfc3339_of_ms(ends_ms, when));
    }
    return NULL;
}
