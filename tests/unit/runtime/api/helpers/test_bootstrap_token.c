// Tokens of machines that join: their form, and the Secrets that hold them.
#include "runtime/api/helpers/bootstrap_token.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define NOW_MS 1767225600000 // 2026-01-01T00:00:00Z

Test(bootstrap_token, has_an_id_and_a_secret)
{
    static const char *const wrong[] = {
        "",
        "abcdef",
        "abcdef.0123456789abcde",
        "abcdef.0123456789abcdef0",
        "Abcdef.0123456789abcdef",
        "abcdef-0123456789abcdef",
        "abcde.f0123456789abcdef",
    };
    arena_t arena = {0};
    cr_expect(bootstrap_token_is("abcdef.0123456789abcdef"));
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_not(bootstrap_token_is(wrong[i]), "%s", wrong[i]);
    cr_expect_str_eq(bootstrap_token_object(&arena, "abcdef.0123456789abcdef"),
                     "bootstrap-token-abcdef");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static bool opens(const char *type, const char *data, const char *token) {
    arena_t arena = {0};
    const char *yaml = arena_printf(&arena,
                                    "{apiVersion: v1, kind: Secret, metadata: {name: a}, type: %s, "
                                    "stringData: {token-id: abcdef, token-secret: "
                                    "0123456789abcdef, usage-bootstrap-authentication: 'true'%s}}",
                                    type, data);
    const Core__Secret *secret = (const Core__Secret *)valid_object(&arena, yaml);
    bool does_open = bootstrap_token_opens(secret, token, NOW_MS);
    arena_done(&arena);
    return does_open;
}

Test(bootstrap_token, is_valid_until_its_end)
{
    static const char token[] = "abcdef.0123456789abcdef";
    cr_expect(opens(BOOTSTRAP_TOKEN_TYPE, "", token));
    cr_expect(opens(BOOTSTRAP_TOKEN_TYPE, ", expiration: '2026-01-01T00:00:01Z'", token));
    cr_expect(opens(BOOTSTRAP_TOKEN_TYPE, ", expiration: '2026-01-01T02:00:01+02:00'", token));
    cr_expect_not(opens(BOOTSTRAP_TOKEN_TYPE, ", expiration: '2025-12-31T23:59:59Z'", token));
    cr_expect_not(opens(BOOTSTRAP_TOKEN_TYPE, ", expiration: tomorrow", token));
    cr_expect_not(opens("Opaque", "", token));
    cr_expect_not(opens(BOOTSTRAP_TOKEN_TYPE, "", "abcdeg.0123456789abcdef"));
    cr_expect_not(opens(BOOTSTRAP_TOKEN_TYPE, "", "abcdef.0123456789abcdee"));
    ASSERT_NO_LEAKS();
}
