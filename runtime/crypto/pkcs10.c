#include "runtime/crypto/pkcs10.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/pki_inner.h"
#include "runtime/crypto/subject_name.h"
#include <gnutls/abstract.h>
#include <gnutls/x509-ext.h>
#include <time.h>

enum { PART_MAX_BYTES = SUBJECT_NAME_MAX_BYTES, ORGANIZATIONS_MAX = 64, NAMES_MAX = 256 };
enum { EXTENSIONS_MAX = 32 };
#define OID_ALT_NAME "2.5.29.17"

static err_t refuse(why_t *why, const char *text) { return why_set(why, ERR_INVALID, "%s", text); }

// ---- reading ------------------------------------------------------------------------------------
// NULL: there is no such part, or it is unreadable.
static const char *subject_part(arena_t *arena, gnutls_x509_crq_t crq, const char *oid,
                                unsigned index, bool *is_bad) {
    char text[PART_MAX_BYTES];
    size_t size = sizeof text;
    int code = gnutls_x509_crq_get_dn_by_oid(crq, oid, (int)index, 0, text, &size);
    if (code == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE) return NULL;
    const char *name = code < 0 ? NULL : subject_name_unescape(arena, text, size);
    *is_bad |= !name;
    return name;
}

// Two common names would be two users: each program might take another one.
static err_t read_subject(arena_t *arena, gnutls_x509_crq_t crq, pkcs10_t *ret, why_t *why) {
    bool is_bad = false;
    const char *name = subject_part(arena, crq, GNUTLS_OID_X520_COMMON_NAME, 0, &is_bad);
    if (subject_part(arena, crq, GNUTLS_OID_X520_COMMON_NAME, 1, &is_bad))
        return refuse(why, "the subject has more than one common name");
    const char **groups = ARENA_ARRAY(arena, const char *, ORGANIZATIONS_MAX);
    const char *group;
    unsigned len = 0;
    while ((group = subject_part(arena, crq, GNUTLS_OID_X520_ORGANIZATION_NAME, len, &is_bad))) {
        if (len == ORGANIZATIONS_MAX) return refuse(why, "the subject has too many organizations");
        groups[len++] = group;
    }
    if (is_bad) return refuse(why, "the subject is unreadable");
    ret->common_name = name ? name : "";
    ret->organizations = groups;
    ret->organizations_len = len;
    return ERR_OK;
}

static err_t read_name_types(gnutls_subject_alt_names_t names, pkcs10_t *ret, why_t *why) {
    for (unsigned i = 0; i < NAMES_MAX; i++) {
        gnutls_datum_t name, other_oid;
        unsigned type = 0;
        int code = gnutls_subject_alt_names_get(names, i, &type, &name, &other_oid);
        if (code == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE) return ERR_OK;
        if (code < 0 || name.size >= PART_MAX_BYTES)
            return refuse(why, "a subjectAltName is unreadable");
        ret->names_hosts |= type == GNUTLS_SAN_DNSNAME;
        ret->names_addresses |= type == GNUTLS_SAN_IPADDRESS;
        ret->names_emails |= type == GNUTLS_SAN_RFC822NAME;
        ret->names_uris |= type == GNUTLS_SAN_URI;
    }
    return refuse(why, "too many subjectAltNames");
}

// GnuTLS decodes all extensions again for each one that it passes, so they are searched only once.
static err_t read_names(gnutls_x509_crq_t crq, pkcs10_t *ret, why_t *why) {
    char oid[PART_MAX_BYTES];
    size_t size = sizeof oid;
    if (gnutls_x509_crq_get_extension_info(crq, EXTENSIONS_MAX, oid, &size, NULL) !=
        GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE)
        return refuse(why, "the extensions are too many or unreadable");
    gnutls_datum_t extension = {0};
    gnutls_subject_alt_names_t names = NULL;
    int code = gnutls_x509_crq_get_extension_by_oid2(crq, OID_ALT_NAME, 0, &extension, NULL);
    if (code == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE) return ERR_OK;
    if (code >= 0) code = gnutls_subject_alt_names_init(&names);
    if (code >= 0) code = gnutls_x509_ext_import_subject_alt_names(&extension, names, 0);
    err_t err =
        code < 0 ? refuse(why, "a subjectAltName is unreadable") : read_name_types(names, ret, why);
    if (names) gnutls_subject_alt_names_deinit(names);
    gnutls_free(extension.data);
    return err;
}

static err_t import(gnutls_x509_crq_t *ret_crq, bytes_t pem, why_t *why) {
    if (gnutls_x509_crq_init(ret_crq) >= 0)
        return foreign_request_read(pem, *ret_crq, why) ? ERR_INVALID : ERR_OK;
    *ret_crq = NULL;
    return why_set(why, ERR_INTERNAL, "out of memory");
}

err_t pkcs10_parse(arena_t *arena, const void *pem, size_t len, pkcs10_t *ret, why_t *why) {
    gnutls_x509_crq_t crq = NULL;
    *ret = (pkcs10_t){.pem = arena_strndup(arena, pem, len)};
    err_t err = import(&crq, (bytes_t){pem, len}, why);
    if (!err && gnutls_x509_crq_verify(crq, 0) < 0)
        err = refuse(why, "x509: the signature of the request is wrong");
    if (!err) err = read_subject(arena, crq, ret, why);
    if (!err) err = read_names(crq, ret, why);
    if (crq) gnutls_x509_crq_deinit(crq);
    return err;
}

// ---- usages -------------------------------------------------------------------------------------
static const struct {
    const char *name;
    unsigned usage;
    const char *purpose; // OID
} usage_table[] = {
    {"signing", GNUTLS_KEY_DIGITAL_SIGNATURE, NULL},
    {"digital signature", GNUTLS_KEY_DIGITAL_SIGNATURE, NULL},
    {"content commitment", GNUTLS_KEY_NON_REPUDIATION, NULL},
    {"key encipherment", GNUTLS_KEY_KEY_ENCIPHERMENT, NULL},
    {"key agreement", GNUTLS_KEY_KEY_AGREEMENT, NULL},
    {"data encipherment", GNUTLS_KEY_DATA_ENCIPHERMENT, NULL},
    {"client auth", 0, GNUTLS_KP_TLS_WWW_CLIENT},
    {"server auth", 0, GNUTLS_KP_TLS_WWW_SERVER},
};

static int set_usages(gnutls_x509_crt_t cert, const pkcs10_terms_t *terms) {
    unsigned usage = 0;
    int code = 0;
    for (size_t u = 0; u < terms->usages_len && code >= 0; u++) {
        size_t i = 0;
        while (i < LENGTH_OF(usage_table) && strcmp(usage_table[i].name, terms->usages[u]) != 0)
            i++;
        if (i == LENGTH_OF(usage_table)) return GNUTLS_E_INVALID_REQUEST;
        usage |= usage_table[i].usage;
        if (usage_table[i].purpose)
            code = gnutls_x509_crt_set_key_purpose_oid(cert, usage_table[i].purpose, 0);
    }
    return code < 0 || !usage ? code : gnutls_x509_crt_set_key_usage(cert, usage);
}

// ---- signing ------------------------------------------------------------------------------------
static int set_validity(gnutls_x509_crt_t cert, const pki_ca_t *ca, int64_t seconds) {
    time_t now = time(NULL), end = now + (time_t)seconds;
    time_t last = gnutls_x509_crt_get_expiration_time(ca->cert);
    int code = gnutls_x509_crt_set_activation_time(cert, now - PKI_CLOCK_SKEW_S);
    return code < 0 ? code : gnutls_x509_crt_set_expiration_time(cert, end > last ? last : end);
}

static int set_own_subject(gnutls_x509_crt_t cert, gnutls_x509_crq_t crq, const pkcs10_t *request) {
    bool has_names = request->names_hosts || request->names_addresses || request->names_emails ||
                     request->names_uris;
    int code = gnutls_x509_crt_set_crq(cert, crq); // subject and key
    if (code >= 0 && has_names)
        code = gnutls_x509_crt_set_crq_extension_by_oid(cert, crq, OID_ALT_NAME, 0);
    return code;
}

static int set_other_subject(gnutls_x509_crt_t cert, gnutls_x509_crq_t crq,
                             const pki_subject_t *subject) {
    gnutls_pubkey_t key;
    int code = gnutls_pubkey_init(&key);
    if (code < 0) return code;
    code = gnutls_pubkey_import_x509_crq(key, crq, 0);
    if (code >= 0) code = gnutls_x509_crt_set_pubkey(cert, key);
    gnutls_pubkey_deinit(key);
    return code < 0 ? code : pki_set_names(cert, subject);
}

static int set_terms(gnutls_x509_crt_t cert, const pki_ca_t *ca, const pkcs10_terms_t *terms) {
    int code = gnutls_x509_crt_set_version(cert, 3);
    if (code >= 0) code = pki_set_serial(cert);
    if (code >= 0) code = set_validity(cert, ca, terms->seconds);
    if (code >= 0) code = gnutls_x509_crt_set_basic_constraints(cert, 0, -1);
    if (code >= 0) code = set_usages(cert, terms);
    return code < 0 ? code : pki_set_authority(cert, ca->cert);
}

// `subject` NULL: that of the request.
static err_t sign(const pki_ca_t *ca, const pkcs10_t *request, const pki_subject_t *subject,
                  const pkcs10_terms_t *terms, char **ret_pem, why_t *why) {
    gnutls_x509_crq_t crq = NULL;
    gnutls_x509_crt_t cert = NULL;
    int code = import(&crq, bytes_of_str(request->pem), NULL) ? GNUTLS_E_INVALID_REQUEST : 0;
    if (code >= 0) code = gnutls_x509_crt_init(&cert);
    if (code >= 0)
        code =
            subject ? set_other_subject(cert, crq, subject) : set_own_subject(cert, crq, request);
    if (code >= 0) code = set_terms(cert, ca, terms);
    if (code >= 0) code = gnutls_x509_crt_sign2(cert, ca->cert, ca->key, GNUTLS_DIG_SHA256, 0);
    char *pem = code >= 0 ? pki_print_cert(cert) : NULL;
    if (cert) gnutls_x509_crt_deinit(cert);
    if (crq) gnutls_x509_crq_deinit(crq);
    *ret_pem = pem;
    if (pem) return ERR_OK;
    return why_set(why, ERR_INTERNAL, "sign the certificate: %s",
                   gnutls_strerror(code < 0 ? code : GNUTLS_E_MEMORY_ERROR));
}

err_t pkcs10_sign(const pki_ca_t *ca, const pkcs10_t *request, const pkcs10_terms_t *terms,
                  char **ret_pem, why_t *why) {
    return sign(ca, request, NULL, terms, ret_pem, why);
}

err_t pkcs10_sign_server(const pki_ca_t *ca, const pkcs10_t *request, const pki_subject_t *subject,
                         int64_t seconds, char **ret_pem, why_t *why) {
    static const char *const usages[] = {"digital signature", "server auth"};
    return sign(ca, request, subject, &(pkcs10_terms_t){usages, LENGTH_OF(usages), seconds},
                ret_pem, why);
}

// ---- asking -------------------------------------------------------------------------------------
static int make_request(gnutls_x509_privkey_t key, const char *common_name, char **ret_pem) {
    gnutls_x509_crq_t crq;
    gnutls_datum_t out = {0};
    int code = gnutls_x509_crq_init(&crq);
    if (code < 0) return code;
    code = gnutls_x509_crq_set_version(crq, 1);
    if (code >= 0) code = gnutls_x509_crq_set_key(crq, key);
    if (code >= 0)
        code = gnutls_x509_crq_set_dn_by_oid(crq, GNUTLS_OID_X520_COMMON_NAME, 0, common_name,
                                             (unsigned)strlen(common_name));
    if (code >= 0) code = gnutls_x509_crq_sign2(crq, key, GNUTLS_DIG_SHA256, 0);
    if (code >= 0) code = gnutls_x509_crq_export2(crq, GNUTLS_X509_FMT_PEM, &out);
    if (code >= 0) *ret_pem = str_dup_n((const char *)out.data, out.size);
    gnutls_free(out.data);
    gnutls_x509_crq_deinit(crq);
    return code;
}

err_t pkcs10_new(const char *common_name, pki_pair_t *ret_pair, why_t *why) {
    gnutls_x509_privkey_t key = NULL;
    *ret_pair = (pki_pair_t){0};
    int code = gnutls_x509_privkey_init(&key);
    if (code >= 0)
        code = gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                            GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0);
    if (code >= 0) code = make_request(key, common_name, &ret_pair->cert);
    if (code >= 0) ret_pair->key = pki_print_key(key);
    if (key) gnutls_x509_privkey_deinit(key);
    if (ret_pair->key) return ERR_OK;
    pki_pair_done(ret_pair);
    return why_set(why, ERR_INTERNAL, "make a key: %s",
                   gnutls_strerror(code < 0 ? code : GNUTLS_E_MEMORY_ERROR));
}
