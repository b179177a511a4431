// accounts - the key for tokens of service accounts, and whether what a token names is still there.
#include "actors/apiserver/auth/bootstrap_users.h"
#include "actors/apiserver/server.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/pki.h"
#include "runtime/io/files.h"

#define CA_MAP "extension-apiserver-authentication"

enum { CA_MAX_BYTES = 64 * 1024 };

static const char *uid_of(void *arg, const char *plural, const char *ns, const char *name) {
    actor_t *me = arg;
    const server_t *s = actor_state(me);
    const kind_t *k = kind_by_plural("", "v1", plural);
    const cached_t *cached = cache_get(&s->cache, k, keys_path(actor_arena(me), k, ns, name));
    return cached ? object_meta_read(cached_object(actor_arena(me), cached))->uid : NULL;
}

static const char *node_of(void *arg, const char *ns, const char *pod) {
    actor_t *me = arg;
    const server_t *s = actor_state(me);
    const cached_t *cached =
        cache_get(&s->cache, &pod_kind, keys_path(actor_arena(me), &pod_kind, ns, pod));
    const Core__Pod *obj = cached ? cached_object(actor_arena(me), cached) : NULL;
    return obj && obj->spec && !is_empty(obj->spec->nodename) ? obj->spec->nodename : NULL;
}

static void read_ca(server_t *s) {
    CLEANUP(free_charp) char *path = str_printf("%s/ca.crt", s->args.pki_dir);
    text_t text = TEXT_HEAP;
    if (!fs_read(path, CA_MAX_BYTES, &text, NULL) && text.len) s->tokens.ca = text_steal(&text);
    text_done(&text);
}

// The first start of the gateway makes the key. Its first client may create a pod, which needs a
// token: so it is looked for whenever it is missed.
static void open_key(actor_t *me) {
    server_t *s = actor_state(me);
    if (s->tokens.key && !s->tokens.ca) read_ca(s);
    if (s->tokens.key || is_empty(s->args.pki_dir)) return;
    why_t why;
    if (jwt_key_open(s->args.pki_dir, &s->tokens.key, &why) && !s->tokens.is_missed)
        log_info("apiserver", "no tokens for service accounts yet: %s", why.text);
    s->tokens.is_missed = true;
}

const tokens_t *accounts_tokens(actor_t *me) {
    server_t *s = actor_state(me);
    open_key(me);
    if (!s->tokens.key) return NULL;
    tokens_t *tokens = ARENA_NEW(actor_arena(me), tokens_t);
    *tokens = (tokens_t){.key = s->tokens.key,
                         .uid_of = uid_of,
                         .node_of = node_of,
                         .ca = s->tokens.ca,
                         .verified = &s->tokens.verified,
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
    *ret = token_identity(arena, &claims);
    return NULL;
}

static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    server_t *s = actor_state(me);
    if (!err || err == ERR_EXISTS || err == ERR_CONFLICT) return;
    log_warn("apiserver", "the cluster's certificate in " CA_MAP ": %s", why);
    if (err_is_retryable(err)) s->tokens.is_told = false;
}

// ---- what other servers check clients by --------------------------------------------------------
// The CA by which a gateway is known to other API servers. Each master may have its own.
static const char *front_proxy_ca(actor_t *me) {
    const server_t *s = actor_state(me);
    pki_ca_t *ca;
    why_t why;
    if (pki_open_or_create(arena_printf(actor_arena(me), "%s/front-proxy", s->args.pki_dir), &ca,
                           &why)) {
        log_warn("apiserver", "other API servers will not know the gateway: %s", why.text);
        return "";
    }
    const char *pem = arena_strdup(actor_arena(me), pki_ca_cert(ca));
    pki_close(&ca);
    return pem;
}

static const char *value_of(const Core__ConfigMap *map, const char *key) {
    for (size_t i = 0; i < map->n_data; i++)
        if (streq(map->data[i]->key, key)) return or_empty(map->data[i]->value);
    return "";
}

typedef Core__ConfigMap__DataEntry data_entry_t;
static void set_data(actor_t *me, Core__ConfigMap *map) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *own = front_proxy_ca(me), *all = value_of(map, "requestheader-client-ca-file");
    if (!strstr(all, own)) all = arena_printf(arena, "%s%s", all, own);
    const struct {
        const char *key, *value;
    } rows[] = {{"client-ca-file", s->tokens.ca}, // sorted, as all maps are
                {"requestheader-allowed-names", "[\"front-proxy-client\"]"},
                {"requestheader-client-ca-file", all},
                {"requestheader-extra-headers-prefix", "[\"X-Remote-Extra-\"]"},
                {"requestheader-group-headers", "[\"X-Remote-Group\"]"},
                {"requestheader-username-headers", "[\"X-Remote-User\"]"}};
    map->data = ARENA_ARRAY(arena, data_entry_t *, LENGTH_OF(rows));
    map->n_data = 0;
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        data_entry_t *entry =
            MSG_NEW(arena, data_entry_t, core__config_map__data_entry__descriptor);
        entry->key = rows[i].key;
        entry->value = rows[i].value;
        map->data[map->n_data++] = entry;
    }
}

// As Kubernetes' API server tells it. A controller copies the first one to each namespace.
void accounts_tell_ca(actor_t *me) {
    server_t *s = actor_state(me);
    if (!s->first_objects_done || s->tokens.is_told || is_empty(s->args.pki_dir)) return;
    open_key(me);
    if (!s->tokens.ca) return;
    s->tokens.is_told = true;
    arena_t *arena = actor_arena(me);
    const char *path = keys_path(arena, &configmap_kind, "kube-system", CA_MAP);
    const cached_t *cached = cache_get(&s->cache, &configmap_kind, path);
    Core__ConfigMap *map = cached ? cached_object(arena, cached)
                                  : MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &map->base);
    meta->name = CA_MAP;
    meta->namespace_ = "kube-system";
    set_data(me, map);
    if (!cached || !msg_equal(&map->base, cached_object(arena, cached)))
        first_write(me, &configmap_kind, &map->base, cached != NULL, on_told);
}

void accounts_stop(server_t *s) {
    free(s->tokens.ca);
    jwt_key_close(&s->tokens.key);
    tokens_forget(&s->tokens.verified);
}
