// Bearer tokens that browsers send as a subprotocol of a WebSocket.
#include "actors/apiserver/http/auth/socket_token.h"
#include "support/leaks.h"

#define BEARER  "base64url.bearer.authorization.k8s.io."
#define INVALID "invalid token"

Test(socket_token, is_read_and_removed)
{
    static const struct {
        const char *offer, *token, *others;
    } rows[] = {
        {"", "", ""},
        {"v4.channel.k8s.io,channel.k8s.io", "", "v4.channel.k8s.io, channel.k8s.io"},
        {BEARER "c2VjcmV0, binary.k8s.io", "secret", "binary.k8s.io"},
        {"a," BEARER "YWI-YWI_YQ ,b", "ab>ab?a", "a, b"},
        {BEARER "c2VjcmV0", INVALID, ""},
        {BEARER "YQ, " BEARER "Yg, a", INVALID, "a"},
        {BEARER "!, a", INVALID, "a"},
        {BEARER "YQBi, a", INVALID, "a"}, // has a NUL
        {BEARER "_w, a", INVALID, "a"},   // is not UTF-8
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_expect_str_eq(socket_token_read(&arena, rows[i].offer), rows[i].token, "row %zu", i);
        cr_expect_str_eq(socket_token_remove(&arena, rows[i].offer), rows[i].others, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
