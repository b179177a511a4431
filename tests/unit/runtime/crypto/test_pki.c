// The cluster's certificate authority: made once, kept, and trusted for what it signs.
#include "runtime/base/text.h"
#include "runtime/crypto/pki.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <gnutls/x509.h>
#include <sys/stat.h>
#include <unistd.h>

static gnutls_x509_crt_t cert_of(const char *pem) {
    gnutls_datum_t data = {(unsigned char *)pem, (unsigned)strlen(pem)};
    gnutls_x509_crt_t cert;
    cr_assert_eq(gnutls_x509_crt_init(&cert), 0);
    cr_assert_eq(gnutls_x509_crt_import(cert, &data, GNUTLS_X509_FMT_PEM), 0);
    return cert;
}

// Signed by this CA?
static bool is_trusted(const pki_ca_t *ca, const char *pem) {
    gnutls_x509_crt_t issuer = cert_of(pki_ca_cert(ca)), cert = cert_of(pem);
    unsigned problems = 0;
    cr_assert_geq(gnutls_x509_crt_list_verify(&cert, 1, &issuer, 1, NULL, 0, 0, &problems), 0);
    gnutls_x509_crt_deinit(issuer);
    gnutls_x509_crt_deinit(cert);
    return problems == 0;
}

Test(pki, the_first_start_makes_a_ca_that_later_ones_find)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *key = str_printf("%s/ca.key", dir);
    why_t why = {0};
    pki_ca_t *first = NULL, *second = NULL;
    cr_assert_eq(pki_open(dir, &first, &why), ERR_NOT_FOUND, "%s", why.text);
    cr_assert_eq(pki_open_or_create(dir, &first, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pki_open_or_create(dir, &second, &why), ERR_OK, "%s", why.text);
    cr_assert_str_eq(pki_ca_cert(first), pki_ca_cert(second));
    struct stat st;
    cr_assert_eq(stat(key, &st), 0);
    cr_assert_eq(st.st_mode & 0777, 0600, "the key may be read by others");
    pki_close(&first);
    pki_close(&second);
    free(key);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(pki, a_certificate_names_its_user_and_is_signed)
{
    char dir[SCRATCH_PATH_BYTES], other_dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    scratch_make(other_dir);
    why_t why = {0};
    pki_ca_t *ca = NULL, *other = NULL;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(pki_open_or_create(other_dir, &other, &why), ERR_OK, "%s", why.text);
    pki_subject_t subject = {.common_name = "jane",
                             .organizations = (const char *const[]){"dev", "ops", NULL}};
    pki_pair_t pair = {0};
    cr_assert_eq(pki_issue(ca, &subject, &pair, &why), ERR_OK, "%s", why.text);
    gnutls_x509_crt_t cert = cert_of(pair.cert);
    char name[128];
    size_t size = sizeof name;
    cr_assert_eq(gnutls_x509_crt_get_dn(cert, name, &size), 0);
    cr_assert(strstr(name, "CN=jane") && strstr(name, "O=dev") && strstr(name, "O=ops"), "%s",
              name);
    gnutls_x509_crt_deinit(cert);
    cr_assert(is_trusted(ca, pair.cert));
    cr_assert(!is_trusted(other, pair.cert), "another cluster's CA is trusted");
    pki_pair_done(&pair);
    pki_close(&ca);
    pki_close(&other);
    scratch_remove(dir);
    scratch_remove(other_dir);
    ASSERT_NO_LEAKS();
}

Test(pki, a_key_without_its_certificate_is_kept)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *cert = str_printf("%s/ca.crt", dir), *key = str_printf("%s/ca.key", dir);
    why_t why = {0};
    pki_ca_t *ca = NULL;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    pki_close(&ca);
    cr_assert_eq(unlink(cert), 0);
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_CORRUPT);
    cr_assert(strstr(why.text, "restore ca.crt"), "%s", why.text);
    cr_assert_eq(access(key, F_OK), 0);
    free(cert);
    free(key);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

// Certificate and hash are openssl's.
Test(pki, a_public_key_has_the_hash_that_kubeadm_shows)
{
    static const char cert[] = "-----BEGIN CERTIFICATE-----\n"
                               "MIIBfzCCASWgAwIBAgIUQ7uuL0dP61CpqrlfVJzDIHrNnqcwCgYIKoZIzj0EAwIw\n"
                               "FDESMBAGA1UEAwwJdHJvdXBlLWNhMCAXDTI2MTIyMjA2MTU1M1oYDzIxMjYxMTI4\n"
                               "MDYxNTUzWjAUMRIwEAYDVQQDDAl0cm91cGUtY2EwWTATBgcqhkjOPQIBBggqhkjO\n"
                               "PQMBBwNCAAQIXnPOaqWdEDQk43WftJlg+XwA+L6bv00u2u6XXM/kEQqwmofOh4E6\n"
                               "6zd2lfcQ2XbxIUC3LwtvkCvupVnz+5Ceo1MwUTAdBgNVHQ4EFgQURlUKkGOkxPWS\n"
                               "IMgbE3MBdzk6meUwHwYDVR0jBBgwFoAURlUKkGOkxPWSIMgbE3MBdzk6meUwDwYD\n"
                               "VR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAHDI4EI30+ntwfWMOyGXa+\n"
                               "W5f4wXVdqKiumCTk4GYa4gIhAPMaDErUaZEouCn/HQOIusb3ola92AYKEhlHCBcz\n"
                               "nCCB\n"
                               "-----END CERTIFICATE-----\n";
    char hash[PKI_HASH_MAX];
    why_t why = {0};
    cr_assert_eq(pki_key_hash(cert, strlen(cert), hash, &why), ERR_OK, "%s", why.text);
    cr_expect_str_eq(hash, "sha256:fba4f33bc340f57221b0e44ef619accd"
                           "4d1c042ef5816dd97a61d4a3ab88c5c2");
    cr_expect_eq(pki_key_hash("no", 2, hash, &why), ERR_MALFORMED);
    ASSERT_NO_LEAKS();
}

Test(pki, links_that_lead_nowhere_found_no_new_ca)
{
    char dir[SCRATCH_PATH_BYTES];
    pki_ca_t *ca = NULL;
    scratch_make(dir);
    CLEANUP(free_charp) char *cert = str_printf("%s/ca.crt", dir);
    CLEANUP(free_charp) char *key = str_printf("%s/ca.key", dir);
    cr_assert_eq(symlink("gone/ca.crt", cert), 0);
    cr_assert_eq(symlink("gone/ca.key", key), 0);
    cr_expect_neq(pki_open_or_create(dir, &ca, NULL), ERR_OK);
    cr_expect_neq(access(key, F_OK), 0);
    scratch_remove(dir);
}
