// Signed tokens: what this key signed is accepted, everything else is not.
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/pki.h"
#include "tests/support/leaks.h"
#include <unistd.h>

static jwt_key_t *key_in(const char *dir) {
    why_t why;
    pki_ca_t *ca;
    jwt_key_t *key = NULL;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK);
    pki_close(&ca);
    cr_assert_eq(jwt_key_open(dir, &key, &why), ERR_OK);
    return key;
}

static void remove_dir(const char *dir) {
    static const char *const names[] = {"ca.crt", "ca.key", "sa.key"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        char *path = str_printf("%s/%s", dir, names[i]);
        unlink(path);
        free(path);
    }
    rmdir(dir);
}

Test(jwt, accepts_what_this_key_signed)
{
    char one[] = "/tmp/troupe-jwt-XXXXXX", two[] = "/tmp/troupe-jwt-XXXXXX";
    cr_assert(mkdtemp(one) && mkdtemp(two));
    jwt_key_t *key = key_in(one), *other = key_in(two);
    arena_t arena = {0};
    const char *token = jwt_sign(&arena, key, "{\"sub\":\"x\"}");
    cr_assert_not_null(token);
    cr_expect_str_eq(jwt_verify(&arena, key, token), "{\"sub\":\"x\"}");
    cr_expect_null(jwt_verify(&arena, other, token));
    static const char *const bad[] = {"",     ".",    "..",       "a.b.c",
                                      "a.b",  "....", "e30.e30.", "eyJhbGciOiJub25lIn0.e30.",
                                      "=.=.="};
    for (size_t i = 0; i < LENGTH_OF(bad); i++) cr_expect_null(jwt_verify(&arena, key, bad[i]));
    // One changed letter in each part, and a cut at each place.
    char *copy = arena_strdup(&arena, token);
    size_t len = strlen(token);
    for (size_t i = 0; i + 1 < len; i += 7) {
        char was = copy[i];
        copy[i] = was == 'A' ? 'B' : 'A';
        cr_expect_null(jwt_verify(&arena, key, copy), "letter %zu", i);
        copy[i] = was;
        cr_expect_null(jwt_verify(&arena, key, arena_strndup(&arena, token, i)), "cut at %zu", i);
    }
    text_t set = {.arena = &arena};
    jwt_key_set(key, &set);
    cr_expect_not_null(strstr(text_str(&set), "\"alg\":\"ES256\",\"x\":\""));
    jwt_key_close(&key);
    jwt_key_close(&other);
    remove_dir(one);
    remove_dir(two);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(jwt, the_cache_keeps_only_tokens_with_a_valid_signature)
{
    char dir[] = "/tmp/troupe-jwt-XXXXXX";
    cr_assert(mkdtemp(dir));
    jwt_key_t *key = key_in(dir);
    arena_t arena = {0};
    map_t cache = {0};
    const char *token = jwt_sign(&arena, key, "{\"sub\":\"x\"}");
    cr_expect_null(jwt_verify_cached(&arena, NULL, &cache, token));
    const jwt_verified_t *verified = jwt_verify_cached(&arena, key, &cache, token);
    cr_assert_not_null(verified);
    cr_expect_str_eq(verified->claims, "{\"sub\":\"x\"}");
    cr_expect_str_eq(verified->subject, "x");
    cr_expect_eq(jwt_verify_cached(&arena, NULL, &cache, token), verified);
    cr_expect_null(jwt_verify_cached(&arena, key, &cache, "e30.e30."));
    cr_expect_eq(map_len(&cache), 1);
    const char *nameless = jwt_sign(&arena, key, "{}");
    cr_expect_str_eq(jwt_verify_cached(&arena, key, &cache, nameless)->subject, "");
    jwt_cache_done(&cache);
    jwt_key_close(&key);
    remove_dir(dir);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
