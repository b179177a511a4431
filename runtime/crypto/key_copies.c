#include "runtime/crypto/key_copies.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "runtime/crypto/sealed.h"
#include "runtime/format/hex.h"
#include <gnutls/crypto.h>
#include <gnutls/x509.h>

enum { SHA256_BYTES = 32, ID_BYTES = 6, ID_DIGITS = 2 * ID_BYTES, NAME_MAX_BYTES = 128 };
#define CERT_BEGIN       "-----BEGIN CERTIFICATE"
#define COPIED_ID_PREFIX "copied-"

const key_copies_t key_copies_names = {
    .of = {[KEY_PART_CA] = {.cert = "ca.crt", .secret = "ca.key"},
           [KEY_PART_FRONT] = {.cert = "front-proxy/ca.crt", .secret = "front-proxy/ca.key"},
           [KEY_PART_ACCOUNTS] = {.secret = "sa.key"},
           [KEY_PART_SECRETS] = {.secret = "secrets.keys"}}};

const char *keyring_id_of(arena_t *arena, const char *secret) {
    uint8_t hash[SHA256_BYTES] = {0};
    (void)gnutls_hash_fast(GNUTLS_DIG_SHA256, secret, strlen(secret), hash);
    return hex_encode(arena, hash, ID_BYTES);
}

// Only the first key of Secrets counts: the stored Secrets are encrypted with it.
const char *key_copy_id(arena_t *arena, key_part_t part, key_copy_t copy) {
    const char *secret = or_empty(copy.secret), *cert = or_empty(copy.cert);
    size_t len = part == KEY_PART_SECRETS ? strcspn(secret, "\n") : strlen(secret);
    // A keyring's copy adds a missing line end to the certificate.
    int cert_len = (int)strlen(cert) - has_suffix(cert, "\n");
    return keyring_id_of(arena, arena_printf(arena, "%.*s%.*s", cert_len, cert, (int)len, secret));
}

// ---- checks -------------------------------------------------------------------------------------
static gnutls_datum_t pem_datum(const char *pem) {
    return (gnutls_datum_t){(unsigned char *)pem, (unsigned)strlen(pem)};
}

// Returns the first certificate, or NULL. The caller frees it.
static gnutls_x509_crt_t parse_cert(const char *pem) {
    const gnutls_datum_t datum = pem_datum(pem);
    gnutls_x509_crt_t cert = NULL;
    if (gnutls_x509_crt_init(&cert) < 0) return NULL;
    if (gnutls_x509_crt_import(cert, &datum, GNUTLS_X509_FMT_PEM) >= 0) return cert;
    gnutls_x509_crt_deinit(cert);
    return NULL;
}

// Only a self-signed certificate can be checked without its issuer.
static bool has_wrong_signature(gnutls_x509_crt_t cert) {
    const unsigned flags = GNUTLS_VERIFY_DO_NOT_ALLOW_SAME | GNUTLS_VERIFY_DISABLE_CA_SIGN |
                           GNUTLS_VERIFY_DISABLE_TIME_CHECKS | GNUTLS_VERIFY_ALLOW_BROKEN;
    unsigned status = 0;
    return gnutls_x509_crt_check_issuer(cert, cert) &&
           gnutls_x509_crt_verify(cert, &cert, 1, flags, &status) >= 0 &&
           (status & GNUTLS_CERT_SIGNATURE_FAILURE);
}

static bool is_cert_of(const char *pem, gnutls_x509_privkey_t key) {
    uint8_t of_cert[SHA256_BYTES], of_key[SHA256_BYTES];
    size_t cert_len = sizeof of_cert, key_len = sizeof of_key;
    gnutls_x509_crt_t cert = parse_cert(pem);
    if (!cert) return false;
    bool matches =
        gnutls_x509_crt_get_key_id(cert, GNUTLS_KEYID_USE_SHA256, of_cert, &cert_len) >= 0 &&
        gnutls_x509_privkey_get_key_id(key, GNUTLS_KEYID_USE_SHA256, of_key, &key_len) >= 0 &&
        memcmp(of_cert, of_key, sizeof of_key) == 0 && !has_wrong_signature(cert);
    gnutls_x509_crt_deinit(cert);
    return matches;
}

// `cert` NULL: the key has none.
static bool is_sound_signer(const char *secret, const char *cert) {
    const gnutls_datum_t datum = pem_datum(secret);
    gnutls_x509_privkey_t key = NULL;
    if (gnutls_x509_privkey_init(&key) < 0) return false;
    bool is_sound = gnutls_x509_privkey_import2(key, &datum, GNUTLS_X509_FMT_PEM, NULL, 0) >= 0 &&
                    gnutls_x509_privkey_verify_params(key) >= 0 && (!cert || is_cert_of(cert, key));
    gnutls_x509_privkey_deinit(key);
    return is_sound;
}

// A rotation names a key of Secrets after its hash. A user may have named one after a date.
static bool is_hash(const char *id) {
    return strlen(id) == ID_DIGITS && strspn(id, "0123456789abcdef") == ID_DIGITS &&
           strspn(id, "0123456789") < ID_DIGITS;
}

static bool has_sound_secrets(arena_t *arena, const Keys__Keyring *ring) {
    for (size_t i = 0; i < ring->n_keys; i++) {
        const Keys__Key *key = ring->keys[i];
        if (key->purpose != KEYS__PURPOSE__SECRETS || is_empty(key->secret)) continue;
        if (!sealed_text_is_valid(arena_printf(arena, "%s %s", key->id, key->secret)) ||
            (is_hash(key->id) && !streq(key->id, keyring_id_of(arena, key->secret))))
            return false;
    }
    return true;
}

bool key_copy_is_sound(key_part_t part, key_copy_t copy) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!copy.secret || (key_copies_names.of[part].cert && !copy.cert)) return false;
    if (part != KEY_PART_SECRETS) return is_sound_signer(copy.secret, copy.cert);
    return sealed_text_is_valid(copy.secret) &&
           has_sound_secrets(&arena, key_copies_parse_secrets(&arena, copy.secret));
}

bool key_copies_keyring_is_sound(const Keys__Keyring *ring) {
    CLEANUP(arena_done) arena_t arena = {0};
    const key_copies_t copies = key_copies_from_keyring(&arena, ring);
    for (key_part_t part = 0; part < KEY_PART_SECRETS; part++)
        if (!key_copy_is_sound(part, copies.of[part])) return false;
    return has_sound_secrets(&arena, ring);
}

// ---- from a keyring -----------------------------------------------------------------------------
static const char *print_secrets(arena_t *arena, const Keys__Keyring *ring) {
    const Keys__Key *active = keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE);
    text_t text = {.arena = arena};
    if (!active) return NULL;
    if (is_empty(active->secret))
        text_add(&text, "identity\n");
    else
        text_addf(&text, "%s %s\n", active->id, active->secret);
    for (size_t i = 0; i < ring->n_keys; i++) {
        const Keys__Key *key = ring->keys[i];
        if (key != active && key->purpose == KEYS__PURPOSE__SECRETS && !is_empty(key->secret))
            text_addf(&text, "%s %s\n", key->id, key->secret);
    }
    return text_str(&text);
}

key_copies_t key_copies_from_keyring(arena_t *arena, const Keys__Keyring *ring) {
    const Keys__Key *ca = keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__ACTIVE);
    const Keys__Key *accounts = keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__ACTIVE);
    const Keys__Key *front = keyring_front_signer(ring);
    return (key_copies_t){
        .of = {[KEY_PART_CA] = {.cert = keyring_bundle(arena, ring), .secret = ca->secret},
               [KEY_PART_FRONT] = {.cert = front->front_cert, .secret = front->front_secret},
               [KEY_PART_ACCOUNTS] = {.secret = accounts->secret},
               [KEY_PART_SECRETS] = {.secret = print_secrets(arena, ring)}}};
}

// ---- to a keyring -------------------------------------------------------------------------------
static void add_secrets(arena_t *arena, const char *text, Keys__Stage first, Keys__Keyring *ring) {
    char *rest = arena_strdup(arena, or_empty(text));
    for (char *line; (line = strsep(&rest, "\n"));) {
        char *words = NULL;
        Keys__Key key = KEYS__KEY__INIT;
        key.purpose = KEYS__PURPOSE__SECRETS;
        key.stage = first;
        key.id = strtok_r(line, " \t\r", &words);
        if (!key.id || *key.id == '#') continue;
        key.secret = or_empty(strtok_r(NULL, " \t\r", &words));
        if (*key.secret ? !streq(key.secret, "lost") : first == KEYS__STAGE__ACTIVE)
            keyring_add(arena, ring, &key);
        first = KEYS__STAGE__RETIRED;
    }
}

Keys__Keyring *key_copies_parse_secrets(arena_t *arena, const char *text) {
    Keys__Keyring *ring = MSG_NEW(arena, Keys__Keyring, keys__keyring__descriptor);
    add_secrets(arena, text, KEYS__STAGE__RETIRED, ring);
    return ring;
}

static bool is_from_rotation(const char *pem) {
    char name[NAME_MAX_BYTES];
    size_t len = sizeof name;
    gnutls_x509_crt_t cert = parse_cert(pem);
    if (!cert) return false;
    bool matches =
        gnutls_x509_crt_get_dn(cert, name, &len) >= 0 && has_prefix(name, "CN=" KEYRING_CA_PREFIX);
    gnutls_x509_crt_deinit(cert);
    return matches;
}

// Returns where the other CA of an open rotation begins, or NULL. A user's own CA may be followed
// by its issuers, which belong to it.
static const char *find_other_ca(const char *bundle) {
    const char *at = strstr(bundle, CERT_BEGIN);
    bool is_first_rotated = at && is_from_rotation(at);
    while (at && (at = strstr(at + 1, CERT_BEGIN)))
        if (is_first_rotated || is_from_rotation(at)) return at;
    return NULL;
}

Keys__Keyring *key_copies_to_keyring(arena_t *arena, const key_copies_t *copies, bool encrypts) {
    Keys__Keyring *ring = MSG_NEW(arena, Keys__Keyring, keys__keyring__descriptor);
    Keys__Key ca = KEYS__KEY__INIT, accounts = KEYS__KEY__INIT;
    const char *bundle = copies->of[KEY_PART_CA].cert, *other = find_other_ca(bundle);
    ca.purpose = KEYS__PURPOSE__CA;
    accounts.purpose = KEYS__PURPOSE__ACCOUNTS;
    ca.stage = accounts.stage = KEYS__STAGE__ACTIVE;
    ca.cert = other ? arena_strndup(arena, bundle, (size_t)(other - bundle)) : bundle;
    ca.secret = copies->of[KEY_PART_CA].secret;
    ca.front_cert = copies->of[KEY_PART_FRONT].cert;
    ca.front_secret = copies->of[KEY_PART_FRONT].secret;
    accounts.secret = copies->of[KEY_PART_ACCOUNTS].secret;
    if (!accounts.secret) accounts.secret = ca.secret; // a cluster without sa.key signs with it
    ca.id = keyring_id_of(arena, ca.secret);
    accounts.id = keyring_id_of(arena, accounts.secret);
    keyring_add(arena, ring, &ca);
    keyring_add(arena, ring, &accounts);
    if (other) {
        ca.stage = KEYS__STAGE__FORMER;
        ca.id = arena_printf(arena, COPIED_ID_PREFIX "%s", keyring_id_of(arena, other));
        ca.cert = other;
        ca.secret = "";
        keyring_add(arena, ring, &ca);
    }
    add_secrets(arena, copies->of[KEY_PART_SECRETS].secret,
                encrypts ? KEYS__STAGE__ACTIVE : KEYS__STAGE__RETIRED, ring);
    return ring;
}

bool key_copies_kept_old_front(const Keys__Keyring *ring) {
    for (size_t i = ring ? ring->n_keys : 0; i-- > 0;)
        if (ring->keys[i]->purpose == KEYS__PURPOSE__CA)
            return has_prefix(ring->keys[i]->id, COPIED_ID_PREFIX);
    return false;
}
