// A bearer token. The input is checked as it is, and as claims that the key has signed.
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/pki.h"
#include <unistd.h>

static jwt_key_t *key;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    static const char *const files[] = {"ca.crt", "ca.key", "sa.key"};
    char dir[] = "/tmp/troupe-fuzz-XXXXXX", path[sizeof dir + 16];
    pki_ca_t *ca = NULL;
    why_t why;
    bool failed =
        !mkdtemp(dir) || pki_open_or_create(dir, &ca, &why) || jwt_key_open(dir, &key, &why);
    pki_close(&ca);
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        snprintf(path, sizeof path, "%s/%s", dir, files[i]);
        unlink(path);
    }
    rmdir(dir);
    assert(!failed);
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    arena_t arena = {0};
    const char *text = arena_strndup(&arena, (const char *)data, len);
    assert(!jwt_verify(&arena, key, text)); // this key has not signed it
    if (*text == '{' && len < JWT_MAX_BYTES / 2) {
        const char *token = jwt_sign(&arena, key, text);
        assert(streq(jwt_verify(&arena, key, token), text));
        // The token's own header and signature around other claims.
        const char *forged = arena_printf(&arena, "%.*s.%s%s", (int)strcspn(token, "."), token,
                                          text + 1, strrchr(token, '.'));
        assert(!jwt_verify(&arena, key, forged));
    }
    arena_done(&arena);
    return 0;
}
