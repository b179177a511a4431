#include "runtime/crypto/jwt.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/jwks.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/format/base64.h"
#include <errno.h>
#include <gnutls/abstract.h>
#include <gnutls/crypto.h>

enum { P256_BYTES = 32, KEY_ID_BYTES = 32, PARTS = 3, CACHED_MAX = 4096 };

struct jwt_key {
    gnutls_privkey_t private_key;
    gnutls_pubkey_t public_key;
    bool is_rsa;
    char *id;         // base64url of the public key's hash
    jwt_key_t *other; // during a rotation: its signatures are accepted, too
};

// ---- base64url (RFC 4648, section 5), without padding -------------------------------------------
static const char *encode(arena_t *arena, const void *bytes, size_t len) {
    char *out = base64_encode(arena, bytes, len);
    out[strcspn(out, "=")] = 0;
    for (char *c = out; *c; c++) *c = *c == '+' ? '-' : *c == '/' ? '_' : *c;
    return out;
}

bytes_t jwt_decode(arena_t *arena, const char *text, size_t len) {
    char *padded = arena_alloc(arena, len + 4);
    for (size_t i = 0; i < len; i++) {
        if (strchr("+/=", text[i])) return (bytes_t){0};
        padded[i] = text[i] == '-' ? '+' : text[i] == '_' ? '/' : text[i];
    }
    size_t padded_len = len;
    while (padded_len % 4) padded[padded_len++] = '=';
    char *bytes = base64_decode(arena, padded, padded_len, &len);
    return (bytes_t){(const uint8_t *)bytes, bytes ? len : 0};
}

bool jwt_split(arena_t *arena, const char *token, jwt_parts_t *ret) {
    if (strnlen(token, JWT_MAX_BYTES + 1) > JWT_MAX_BYTES) return false;
    bytes_t *parts[PARTS] = {&ret->header, &ret->claims, &ret->signature};
    const char *at = token;
    for (size_t i = 0; i < PARTS; i++) {
        size_t len = strcspn(at, ".");
        bool is_last = i + 1 == PARTS;
        if ((at[len] == 0) != is_last) return false;
        *parts[i] = jwt_decode(arena, at, len);
        if (!parts[i]->at) return false;
        if (is_last) ret->signed_text = (bytes_t){(const uint8_t *)token, (size_t)(at - token - 1)};
        at += len + 1;
    }
    return true;
}

// ---- the key ------------------------------------------------------------------------------------
static int import(jwt_key_t *key, const gnutls_datum_t *pem) {
    uint8_t id[KEY_ID_BYTES];
    size_t id_len = sizeof id;
    int code = gnutls_privkey_init(&key->private_key);
    if (code >= 0) code = gnutls_pubkey_init(&key->public_key);
    if (code >= 0)
        code = gnutls_privkey_import_x509_raw(key->private_key, pem, GNUTLS_X509_FMT_PEM, NULL, 0);
    if (code >= 0) code = gnutls_pubkey_import_privkey(key->public_key, key->private_key, 0, 0);
    if (code >= 0)
        code = gnutls_pubkey_get_key_id(key->public_key, GNUTLS_KEYID_USE_SHA256, id, &id_len);
    if (code < 0) return code;
    arena_t arena = {0};
    key->id = str_dup(encode(&arena, id, id_len));
    arena_done(&arena);
    int algorithm = gnutls_privkey_get_pk_algorithm(key->private_key, NULL);
    key->is_rsa = algorithm == GNUTLS_PK_RSA;
    return key->is_rsa || algorithm == GNUTLS_PK_ECDSA ? 0 : GNUTLS_E_UNIMPLEMENTED_FEATURE;
}

static int import_text(const Keys__Key *from, jwt_key_t **ret_key) {
    const gnutls_datum_t pem = {(unsigned char *)from->secret, (unsigned)strlen(from->secret)};
    *ret_key = NEW(jwt_key_t);
    return import(*ret_key, &pem);
}

static err_t open_keyring(const Keys__Keyring *ring, jwt_key_t **ret_key, why_t *why) {
    const Keys__Key *other = keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__NEXT);
    if (!other) other = keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__FORMER);
    jwt_key_t *key;
    int code = import_text(keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__ACTIVE), &key);
    if (code >= 0 && other) code = import_text(other, &key->other);
    if (code >= 0) {
        *ret_key = key;
        return ERR_OK;
    }
    jwt_key_close(&key);
    return why_set(why, ERR_CORRUPT, "the key for tokens in the keyring: %s",
                   gnutls_strerror(code));
}

static err_t open_file(const char *dir, jwt_key_t **ret_key, why_t *why) {
    char *path = str_printf("%s/sa.key", dir), *ca_path = str_printf("%s/ca.key", dir);
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    err_t err = fs_read(path, KEYRING_FILE_MAX_BYTES, &text, NULL) &&
                        fs_read(ca_path, KEYRING_FILE_MAX_BYTES, &text, NULL)
                    ? why_set(why, ERR_NOT_FOUND, "neither %s nor %s can be read", path, ca_path)
                    : ERR_OK;
    gnutls_datum_t pem = {(unsigned char *)text.at, (unsigned)text.len};
    int code = 0;
    jwt_key_t *key = NEW(jwt_key_t);
    if (!err) code = import(key, &pem);
    if (!err && code < 0)
        err = why_set(why, ERR_CORRUPT, "key in %s: %s", dir, gnutls_strerror(code));
    if (pem.data) gnutls_memset(pem.data, 0, pem.size);
    free(path);
    free(ca_path);
    if (err)
        jwt_key_close(&key);
    else
        *ret_key = key;
    return err;
}

err_t jwt_key_open(const char *dir, jwt_key_t **ret_key, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Keys__Keyring *ring;
    err_t err = keyring_read(&arena, dir, &ring, why);
    if (err) return err;
    return ring ? open_keyring(ring, ret_key, why) : open_file(dir, ret_key, why);
}

void jwt_key_close(jwt_key_t **key) {
    jwt_key_t *k = *key;
    if (!k) return;
    jwt_key_close(&k->other);
    if (k->private_key) gnutls_privkey_deinit(k->private_key);
    if (k->public_key) gnutls_pubkey_deinit(k->public_key);
    free(k->id);
    free(k);
    *key = NULL;
}

const char *jwt_key_algorithm(const jwt_key_t *key) { return key->is_rsa ? "RS256" : "ES256"; }

// ---- signatures ---------------------------------------------------------------------------------
static gnutls_sign_algorithm_t algorithm_of(const jwt_key_t *key) {
    return key->is_rsa ? GNUTLS_SIGN_RSA_SHA256 : GNUTLS_SIGN_ECDSA_SHA256;
}

// GnuTLS gives a number without its leading zeros, or with one more.
static void put_number(uint8_t *out, const gnutls_datum_t *number) {
    const uint8_t *at = number->data;
    size_t len = number->size;
    for (; len > P256_BYTES; len--) at++;
    memcpy(out + P256_BYTES - len, at, len);
}

// RFC 7518: the two numbers of an ECDSA signature, one behind the other.
static const char *encode_signature(arena_t *arena, const jwt_key_t *key,
                                    const gnutls_datum_t *signature) {
    if (key->is_rsa) return encode(arena, signature->data, signature->size);
    gnutls_datum_t r = {0}, s = {0};
    if (gnutls_decode_rs_value(signature, &r, &s) < 0) return NULL;
    uint8_t both[2 * P256_BYTES] = {0};
    put_number(both, &r);
    put_number(both + P256_BYTES, &s);
    gnutls_free(r.data);
    gnutls_free(s.data);
    return encode(arena, both, sizeof both);
}

const char *jwt_sign(arena_t *arena, const jwt_key_t *key, const char *claims) {
    const char *header = arena_printf(arena, "{\"alg\":\"%s\",\"kid\":\"%s\"}",
                                      key->is_rsa ? "RS256" : "ES256", key->id);
    const char *signed_part = arena_printf(arena, "%s.%s", encode(arena, header, strlen(header)),
                                           encode(arena, claims, strlen(claims)));
    gnutls_datum_t data = {(uint8_t *)signed_part, (unsigned)strlen(signed_part)}, signature = {0};
    if (gnutls_privkey_sign_data2(key->private_key, algorithm_of(key), 0, &data, &signature) < 0)
        return NULL;
    const char *last = encode_signature(arena, key, &signature);
    gnutls_free(signature.data);
    return last ? arena_printf(arena, "%s.%s", signed_part, last) : NULL;
}

// The header must name our algorithm: "none" and others are refused.
static bool has_our_algorithm(arena_t *arena, const jwt_key_t *key, bytes_t header) {
    enum { NODES_MAX = 64 };
    node_t *tree;
    why_t why;
    if (node_parse_json(arena, (const char *)header.at, header.len, NODES_MAX, &tree, &why))
        return false;
    return streq(or_empty(node_get_str(tree, "alg")), key->is_rsa ? "RS256" : "ES256");
}

static bool is_signed_by(arena_t *arena, const jwt_key_t *key, const jwt_parts_t *parts) {
    return key && has_our_algorithm(arena, key, parts->header) &&
           jwks_is_signed(key->public_key, jwt_key_algorithm(key), parts);
}

const char *jwt_verify(arena_t *arena, const jwt_key_t *key, const char *token) {
    jwt_parts_t parts;
    bool is_valid = jwt_split(arena, token, &parts) &&
                    (is_signed_by(arena, key, &parts) || is_signed_by(arena, key->other, &parts));
    return is_valid ? (const char *)parts.claims.at : NULL;
}

bool jwt_is_of_other_key(arena_t *arena, const jwt_key_t *key, const char *token) {
    jwt_parts_t parts;
    return jwt_split(arena, token, &parts) && is_signed_by(arena, key->other, &parts);
}

void jwt_cache_done(map_t *cache) {
    size_t at = 0;
    void *verified;
    while (map_next(cache, &at, NULL, &verified)) free(verified);
    map_done(cache);
    *cache = (map_t){0};
}

const jwt_verified_t *jwt_verify_cached(arena_t *arena, const jwt_key_t *key, map_t *cache,
                                        const char *token) {
    jwt_verified_t *verified = map_get(cache, token);
    if (verified || !key) return verified;
    const char *claims = jwt_verify(arena, key, token), *subject = "";
    if (!claims) return NULL;
    node_t *tree;
    if (!node_parse_json(arena, claims, strlen(claims), JWT_MAX_BYTES, &tree, NULL))
        subject = or_empty(node_get_str(tree, "sub"));
    size_t claims_size = strlen(claims) + 1, subject_size = strlen(subject) + 1;
    verified = mem_new(sizeof *verified + claims_size + subject_size);
    memcpy(verified->claims, claims, claims_size);
    verified->subject = memcpy(verified->claims + claims_size, subject, subject_size);
    if (map_len(cache) >= CACHED_MAX) jwt_cache_done(cache);
    map_put(cache, token, verified);
    return verified;
}

// ---- the public key -----------------------------------------------------------------------------
static const char *number_text(arena_t *arena, const gnutls_datum_t *number, bool is_rsa) {
    uint8_t fixed[P256_BYTES] = {0};
    const uint8_t *at = number->data;
    size_t len = number->size;
    if (!is_rsa) {
        put_number(fixed, number);
        return encode(arena, fixed, sizeof fixed);
    }
    for (; len > 1 && !*at; len--) at++;
    return encode(arena, at, len);
}

static void print_public(const jwt_key_t *key, text_t *out) {
    arena_t arena = {0};
    gnutls_datum_t a = {0}, b = {0};
    gnutls_ecc_curve_t curve;
    int code = key->is_rsa ? gnutls_pubkey_export_rsa_raw(key->public_key, &a, &b)
                           : gnutls_pubkey_export_ecc_raw(key->public_key, &curve, &a, &b);
    if (code >= 0) {
        text_addf(out, "{\"use\":\"sig\",\"kty\":\"%s\",\"kid\":\"%s\",",
                  key->is_rsa ? "RSA" : "EC", key->id);
        text_addf(out,
                  key->is_rsa ? "\"alg\":\"RS256\",\"n\":\"%s\",\"e\":\"%s\"}"
                              : "\"crv\":\"P-256\",\"alg\":\"ES256\",\"x\":\"%s\",\"y\":\"%s\"}",
                  number_text(&arena, &a, key->is_rsa), number_text(&arena, &b, key->is_rsa));
        gnutls_free(a.data);
        gnutls_free(b.data);
    }
    arena_done(&arena);
}

void jwt_key_set(const jwt_key_t *key, text_t *out) {
    text_add(out, "{\"keys\":[");
    print_public(key, out);
    if (key->other) {
        text_addc(out, ',');
        print_public(key->other, out);
    }
    text_add(out, "]}");
}
