// accounts - the key for tokens of service accounts, and whether what a token names is still there.
#include "actors/apiserver/auth/bootstrap_users.h"
#include "actors/apiserver/server/server.h"
#include "runtime/base/fs.h"
#include "runtime/io/files.h"

enum { CA_MAX_BYTES = 64 * 1024 };

typedef struct {
    jwt_key_t *key; // NULL: none yet
    char *ca;       // the cluster's certificate
    bool is_missed;
    map_t verified;
} accounts_t;

static const ProtobufCMessage *find(void *arg, const kind_t *k, const char *ns, const char *name) {
    actor_t *me = arg;
    const server_t *s = actor_state(me);
    const cached_t *cached = cache_get(&s->cache, k, keys_path(actor_arena(me), k, ns, name));
    return cached ? cached_object(actor_arena(me), cached) : NULL;
}

static void read_ca(actor_t *me) {
    server_t *s = actor_state(me);
    accounts_t *accounts = module_state(me, MODULE_ACCOUNTS);
    CLEANUP(free_charp) char *path = str_printf("%s/ca.crt", s->args.pki_dir);
    text_t text = TEXT_HEAP;
    if (!fs_read(path, CA_MAX_BYTES, &text, NULL) && text.len) accounts->ca = text_steal(&text);
    text_done(&text);
}

// The first start of the gateway makes the key. Its first client may create a pod, which needs a
// token: so it is looked for whenever it is missed.
static void open_key(actor_t *me) {
    server_t *s = actor_state(me);
    accounts_t *accounts = module_state(me, MODULE_ACCOUNTS);
    why_t why;
    if (!accounts->key && !is_empty(s->args.pki_dir)) {
        if (jwt_key_open(s->args.pki_dir, &accounts->key, &why) && !accounts->is_missed)
            log_info("apiserver", "no tokens for service accounts yet: %s", why.text);
        accounts->is_missed = true;
    }
    if (accounts->key && !accounts->ca) read_ca(me);
}

const tokens_t *accounts_tokens(actor_t *me) {
    accounts_t *accounts = module_state(me, MODULE_ACCOUNTS);
    open_key(me);
    if (!accounts->key) return NULL;
    tokens_t *tokens = ARENA_NEW(actor_arena(me), tokens_t);
    *tokens = (tokens_t){.key = accounts->key,
                         .find = find,
                         .ca = accounts->ca,
                         .verified = &accounts->verified,
                         .issuer = ((const server_t *)actor_state(me))->args.token_issuer,
                         .audiences = ((const server_t *)actor_state(me))->args.audiences,
                         .arg = me,
                         .now_wall_ms = actor_wall_ms(me)};
    return tokens;
}

static bool is_joining(actor_t *me, arena_t *arena, const char *token, identity_t *ret) {
    const server_t *s = actor_state(me);
    if (!bootstrap_token_is(token)) return false;
    const char *name = bootstrap_token_object(arena, token);
    const cached_t *secret =
        cache_get(&s->cache, &secret_kind, keys_path(arena, &secret_kind, "kube-system", name));
    return bootstrap_user(arena, token, secret ? cached_object(arena, secret) : NULL,
                          actor_wall_ms(me), ret);
}

Meta__Status *accounts_authenticate(void *arg, arena_t *arena, const char *token, identity_t *ret) {
    const tokens_t *tokens = accounts_tokens(arg);
    const server_t *s = actor_state(arg);
    if (!s->feed.is_ready)
        return status_new(arena, 503, "ServiceUnavailable",
                          "the API server is reading the cluster's accounts; try again");
    if (is_joining(arg, arena, token, ret)) return NULL;
    token_claims_t claims;
    if (!tokens || tokens_check(arena, tokens, token, NULL, 0, &claims) != TOKEN_OK)
        return status_new(arena, 401, "Unauthorized", "Unauthorized");
    if (claims.warn_after_s && claims.warn_after_s < tokens->now_wall_ms / 1000)
        actor_count(arg, "serviceaccount_stale_tokens_total", 1);
    *ret = token_identity(arena, &claims);
    return NULL;
}

const char *accounts_ca(actor_t *me) {
    accounts_t *accounts = module_state(me, MODULE_ACCOUNTS);
    open_key(me);
    return accounts->ca;
}

void accounts_forget_keys(actor_t *me) {
    accounts_t *accounts = module_state(me, MODULE_ACCOUNTS);
    free(x_steal(&accounts->ca));
    jwt_key_close(&accounts->key);
    tokens_forget(&accounts->verified);
}

const module_t accounts_module = {.state_size = sizeof(accounts_t), .stop = accounts_forget_keys};
