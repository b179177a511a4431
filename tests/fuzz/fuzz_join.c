// Any text as the token of a machine that joins, and as the body of its request.
#include "actors/apiserver/auth/bootstrap_users.h"
#include "actors/apiserver/http/joining.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"

#define TOKEN "abcdef.0123456789abcdef"

static void check_token(arena_t *arena, const char *token) {
    static const char *const rows[][2] = {{"token-id", "abcdef"},
                                          {"token-secret", "0123456789abcdef"},
                                          {"usage-bootstrap-authentication", "true"}};
    Core__Secret__DataEntry entries[LENGTH_OF(rows)], *list[LENGTH_OF(rows)];
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        entries[i] =
            (Core__Secret__DataEntry){.key = rows[i][0],
                                      .value = {strlen(rows[i][1]), (uint8_t *)rows[i][1]}};
        list[i] = &entries[i];
    }
    const Core__Secret secret = {.base.descriptor = &core__secret__descriptor,
                                 .metadata = msg_new(arena, &meta__object_meta__descriptor),
                                 .type = BOOTSTRAP_TOKEN_TYPE,
                                 .n_data = LENGTH_OF(rows),
                                 .data = list};
    identity_t user;
    bool is_token = bootstrap_token_is(token);
    if (is_token) assert(!strchr(bootstrap_token_object(arena, token), '/'));
    assert((is_token && bootstrap_user(arena, token, &secret, 1, &user)) == streq(token, TOKEN));
}

static void check_request(arena_t *arena, const char *role, bytes_t body) {
    static const char first[] = "{\"name\":\"m1\",\"address\":\"10.0.0.1\",\"publicKey\":"
                                "\"0123456789012345678901234567890123456789\"}";
    const char *why = NULL;
    Machines__Machine *master = joining_read(arena, "master", bytes_of_str(first), &why);
    const Machines__Machine *wanted = joining_read(arena, role, body, &why);
    const machines_t all = {.at = &master, .len = 1};
    assert(master && (wanted || why));
    if (!wanted || joining_plan(arena, &all, wanted, &why) == JOINING_REFUSE) return;
    text_t answer = {.arena = arena};
    node_t *tree;
    joining_answer(&answer, &all, wanted, 1, NULL, 0, NULL);
    assert(!node_parse_json(arena, answer.at, answer.len, 1000, &tree, NULL));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    CLEANUP(arena_done) arena_t arena = {0};
    check_token(&arena, arena_strndup(&arena, (const char *)data, len));
    check_request(&arena, "master", (bytes_t){data, len});
    check_request(&arena, "worker", (bytes_t){data, len});
    return 0;
}
