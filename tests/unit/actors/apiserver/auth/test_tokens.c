// Tokens of service accounts: good while what they name is there, and for those that they are for.
#include "actors/apiserver/auth/tokens.h"
#include "runtime/api/kinds.h"
#include "tests/support/leaks.h"

#define NOW 1700000000000

typedef struct {
    arena_t *arena;
    const char *gone; // an object that does not exist any more; NULL: all are there
    const char *held; // an object that was deleted at NOW, and that a finalizer holds
} cluster_t;

static const ProtobufCMessage *find(void *arg, const kind_t *k, const char *ns, const char *name) {
    const cluster_t *cluster = arg;
    if (streq(or_empty(cluster->gone), name)) return NULL;
    ProtobufCMessage *obj = msg_new(cluster->arena, k->type);
    Meta__ObjectMeta *meta = object_meta(cluster->arena, obj);
    meta->uid = "u-1";
    if (streq(or_empty(cluster->held), name))
        meta->deletiontimestamp = time_new(cluster->arena, NOW);
    return obj;
}

// Claims whose signature was checked before: no key is needed here.
static void add_verified(map_t *verified, const char *token, const token_claims_t *claims) {
    arena_t arena = {0};
    const char *json = token_print(&arena, claims);
    jwt_verified_t *entry = mem_new(sizeof *entry + strlen(json) + 1);
    memcpy(entry->claims, json, strlen(json));
    map_put(verified, token, entry);
    arena_done(&arena);
}

Test(tokens, end_with_their_time_and_with_what_they_name)
{
    static const char *const api[] = {TOKEN_ISSUER}, *const vault[] = {"vault"};
    const token_claims_t claims = {.ns = "a",
                                   .account = {"robot", "u-1"},
                                   .pod = {"web", "u-1"},
                                   .node = {"n1", "u-1"},
                                   .audiences = api,
                                   .audiences_len = 1,
                                   .issued_s = NOW / 1000,
                                   .expires_s = NOW / 1000 + 600,
                                   .id = "j-1"};
    const struct {
        const char *token, *gone;
        int64_t after_s;
        const char *const *audiences;
        size_t len;
        token_check_t want;
        const char *held;
    } rows[] = {
        {"t", NULL, 0, NULL, 0, TOKEN_OK},
        {"t", NULL, 599, NULL, 0, TOKEN_OK},
        {"t", NULL, 601, NULL, 0, TOKEN_INVALID},
        {"t", NULL, -60, NULL, 0, TOKEN_INVALID}, // not yet
        {"t", "robot", 0, NULL, 0, TOKEN_INVALID},
        {"t", "web", 0, NULL, 0, TOKEN_INVALID},
        {"t", NULL, 0, vault, 1, TOKEN_OTHER_AUDIENCE},
        {"t", "n1", 0, NULL, 0, TOKEN_OK}, // it is bound to the pod
        {"t", NULL, 59, NULL, 0, TOKEN_OK, "web"},
        {"t", NULL, 61, NULL, 0, TOKEN_INVALID, "web"},
        {"t", NULL, 61, NULL, 0, TOKEN_INVALID, "robot"},
        {"of-node", NULL, 0, NULL, 0, TOKEN_OK},
        {"of-node", "n1", 0, NULL, 0, TOKEN_INVALID},
        {"of-node", NULL, 61, NULL, 0, TOKEN_INVALID, "n1"},
        {"other", NULL, 0, NULL, 0, TOKEN_INVALID},
    };
    arena_t arena = {0};
    token_claims_t of_node = claims;
    of_node.pod = (token_ref_t){0};
    map_t verified = {0};
    add_verified(&verified, "t", &claims);
    add_verified(&verified, "of-node", &of_node);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cluster_t cluster = {&arena, rows[i].gone, rows[i].held};
        const tokens_t tokens = {.find = find,
                                 .verified = &verified,
                                 .arg = &cluster,
                                 .now_wall_ms = NOW + rows[i].after_s * 1000};
        token_claims_t found;
        cr_expect_eq(tokens_check(&arena, &tokens, rows[i].token, rows[i].audiences, rows[i].len,
                                  &found),
                     rows[i].want, "row %zu", i);
    }
    identity_t who = token_identity(&arena, &claims);
    cr_expect_str_eq(who.user, "system:serviceaccount:a:robot");
    cr_expect_str_eq(who.groups[1], "system:serviceaccounts:a");
    cr_expect_eq(who.extra_len, 5); // credential, pod and its UID, node and its UID
    tokens_forget(&verified);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(tokens, the_api_has_the_audience_of_k3s_and_kind_once)
{
    static const char *alias[] = {"https://kubernetes.default.svc.cluster.local"};
    arena_t arena = {0};
    const config_strings_t api = tokens_api_audiences(&arena, NULL);
    cr_assert_eq(api.len, 2);
    cr_expect_str_eq(api.at[1], alias[0]);
    cr_expect_eq(tokens_api_audiences(&arena, &(tokens_t){.audiences = {alias, 1}}).len, 2);
    arena_done(&arena);
}

Test(tokens, a_request_without_a_key_is_refused)
{
    arena_t arena = {0};
    const tokens_t none = {0};
    const token_request_t of = {.ns = "a", .account = "robot", .account_uid = "u-1", .id = "j"};
    Authentication__TokenRequest *request =
        MSG_NEW(&arena, Authentication__TokenRequest, authentication__token_request__descriptor);
    tokenrequest_kind.defaults(&arena, &request->base);
    cr_expect_eq(tokens_request(&arena, &none, &of, request)->code, 503);
    request->spec->expirationseconds = 5;
    cr_expect_eq(tokens_prepare(&arena, &of, request)->code, 422);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
