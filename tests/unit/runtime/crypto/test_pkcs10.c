// Requests for certificates: what is read, what is refused, and what is signed.
#include "runtime/base/text.h"
#include "runtime/crypto/pkcs10.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <gnutls/x509.h>
#include <time.h>

typedef struct {
    const char *names[2];  // common names
    const char *groups[3]; // organizations
    const char *host;
} pkcs10_ask_t;

static const char *make(arena_t *arena, const pkcs10_ask_t *ask) {
    gnutls_x509_privkey_t key;
    gnutls_x509_crq_t crq;
    gnutls_datum_t out = {0};
    cr_assert_eq(gnutls_x509_privkey_init(&key), 0);
    cr_assert_eq(gnutls_x509_crq_init(&crq), 0);
    cr_assert_eq(gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                              GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0),
                 0);
    for (size_t i = 0; i < LENGTH_OF(ask->names) && ask->names[i]; i++)
        gnutls_x509_crq_set_dn_by_oid(crq, GNUTLS_OID_X520_COMMON_NAME, 0, ask->names[i],
                                      (unsigned)strlen(ask->names[i]));
    for (size_t i = 0; i < LENGTH_OF(ask->groups) && ask->groups[i]; i++)
        gnutls_x509_crq_set_dn_by_oid(crq, GNUTLS_OID_X520_ORGANIZATION_NAME, 0, ask->groups[i],
                                      (unsigned)strlen(ask->groups[i]));
    if (ask->host)
        gnutls_x509_crq_set_subject_alt_name(crq, GNUTLS_SAN_DNSNAME, ask->host,
                                             (unsigned)strlen(ask->host), GNUTLS_FSAN_SET);
    gnutls_x509_crq_set_key(crq, key);
    cr_assert_eq(gnutls_x509_crq_sign2(crq, key, GNUTLS_DIG_SHA256, 0), 0);
    cr_assert_eq(gnutls_x509_crq_export2(crq, GNUTLS_X509_FMT_PEM, &out), 0);
    const char *pem = arena_strndup(arena, (const char *)out.data, out.size);
    gnutls_free(out.data);
    gnutls_x509_crq_deinit(crq);
    gnutls_x509_privkey_deinit(key);
    return pem;
}

static const char *print(arena_t *arena, const char *pem) {
    pkcs10_t r;
    why_t why;
    if (pkcs10_parse(arena, pem, strlen(pem), &r, &why)) return arena_strdup(arena, why.text);
    text_t out = {.arena = arena};
    text_add(&out, r.common_name);
    for (size_t i = 0; i < r.organizations_len; i++) text_addf(&out, " %s", r.organizations[i]);
    if (r.names_hosts) text_add(&out, " hosts");
    return text_str(&out);
}

Test(pkcs10, a_request_is_read)
{
    arena_t arena = {0};
    cr_expect_str_eq(print(&arena,
                           make(&arena, &(pkcs10_ask_t){{"jane"}, {"dev", "ops"}, "a.example"})),
                     "jane dev ops hosts");
    cr_expect_str_eq(print(&arena, make(&arena, &(pkcs10_ask_t){{"jane", "root"}})),
                     "the subject has more than one common name");
    cr_expect_str_eq(print(&arena, "words"), "PEM block type must be CERTIFICATE REQUEST");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pkcs10, a_signed_certificate_has_the_subject_and_the_terms)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    arena_t arena = {0};
    why_t why;
    pki_ca_t *ca = NULL;
    pkcs10_t request;
    char *pem = NULL;
    const char *const usages[] = {"client auth", "digital signature"};
    const pkcs10_terms_t terms = {usages, LENGTH_OF(usages), 600};
    const char *text = make(&arena, &(pkcs10_ask_t){{"jane"}, {"dev"}, "a.example"});
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pkcs10_parse(&arena, text, strlen(text), &request, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pkcs10_sign(ca, &request, &terms, &pem, &why), ERR_OK, "%s", why.text);
    int64_t left_s = pki_ends_wall_ms(pem, strlen(pem)) / 1000 - (int64_t)time(NULL);
    cr_expect(left_s > 500 && left_s <= 600, "%lld s", (long long)left_s);

    gnutls_datum_t data = {(unsigned char *)pem, (unsigned)strlen(pem)};
    gnutls_datum_t issuer = {(unsigned char *)pki_ca_cert(ca), (unsigned)strlen(pki_ca_cert(ca))};
    gnutls_x509_crt_t cert, by;
    gnutls_x509_crt_init(&cert);
    gnutls_x509_crt_init(&by);
    cr_assert_eq(gnutls_x509_crt_import(cert, &data, GNUTLS_X509_FMT_PEM), 0);
    cr_assert_eq(gnutls_x509_crt_import(by, &issuer, GNUTLS_X509_FMT_PEM), 0);
    unsigned problems = 0;
    gnutls_x509_crt_list_verify(&cert, 1, &by, 1, NULL, 0, 0, &problems);
    cr_expect_eq(problems, 0);
    char name[64], purpose[64];
    size_t len = sizeof name;
    cr_assert_eq(gnutls_x509_crt_get_dn_by_oid(cert, GNUTLS_OID_X520_COMMON_NAME, 0, 0, name, &len),
                 0);
    cr_expect_str_eq(name, "jane");
    len = sizeof purpose;
    cr_assert_eq(gnutls_x509_crt_get_key_purpose_oid(cert, 0, purpose, &len, NULL), 0);
    cr_expect_str_eq(purpose, GNUTLS_KP_TLS_WWW_CLIENT);
    cr_expect_eq(gnutls_x509_crt_get_ca_status(cert, NULL), 0);
    len = sizeof name;
    cr_expect_eq(gnutls_x509_crt_get_authority_key_id(cert, name, &len, NULL), 0);
    gnutls_x509_crt_deinit(cert);
    gnutls_x509_crt_deinit(by);

    free(pem);
    pki_close(&ca);
    arena_done(&arena);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
