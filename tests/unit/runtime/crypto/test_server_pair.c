// The certificate and the key of a user's Secret.
#include "runtime/crypto/server_pair.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

// Returns the PEM text or the error.
static const char *read_pair(arena_t *arena, const char *type, const char *cert, const char *key) {
    Core__Secret__DataEntry entries[] = {
        {.key = "tls.crt", .value = {strlen(cert), (uint8_t *)cert}},
        {.key = "tls.key", .value = {strlen(key), (uint8_t *)key}}};
    Core__Secret secret = {.type = type,
                           .n_data = 2,
                           .data = (Core__Secret__DataEntry *[]){entries, entries + 1}};
    text_t pem = {.arena = arena};
    why_t why;
    return server_pair_from_secret(&secret, &pem, &why) ? arena_strdup(arena, why.text) : pem.at;
}

Test(server_pair, only_a_matching_pair_is_accepted_and_other_text_is_dropped)
{
    static const char tls[] = "kubernetes.io/tls";
    arena_t arena = {0};
    text_t one = {.arena = &arena}, two = {.arena = &arena};
    cr_assert_eq(server_pair_self_signed("one", &one, NULL), ERR_OK);
    cr_assert_eq(server_pair_self_signed("two", &two, NULL), ERR_OK);
    const char *pem = read_pair(&arena, tls, arena_printf(&arena, "a remark\n%s", one.at), one.at);
    cr_expect(has_prefix(pem, "-----BEGIN CERTIFICATE") &&
                  has_suffix(pem, "END PRIVATE KEY-----\n"),
              "%s", pem);
    cr_expect(has_prefix(read_pair(&arena, tls, one.at, two.at), "tls.key is not the key"));
    cr_expect(has_prefix(read_pair(&arena, tls, one.at, "junk"), "tls.key has no"));
    cr_expect(has_prefix(read_pair(&arena, tls, "junk", one.at), "tls.crt has no"));
    cr_expect(has_prefix(read_pair(&arena, tls, "", ""), "tls.crt has no"));
    cr_expect(has_prefix(read_pair(&arena, "Opaque", one.at, one.at), "its type"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
