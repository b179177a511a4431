// ca_map - publishes the certificates by which other API servers check clients, in a ConfigMap.
#include "actors/apiserver/startup/startup.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/pki.h"

#define CA_MAP "extension-apiserver-authentication"

typedef struct {
    bool is_writing;
    cached_t *last; // the ConfigMap as it was last seen; NULL: it was missing
} ca_map_t;

static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    ca_map_t *state = module_state(me, MODULE_CA_MAP);
    server_t *s = actor_state(me);
    bool has_lost_race = err == ERR_EXISTS || err == ERR_CONFLICT; // maybe to an older keyring
    state->is_writing = false;
    if (err && !has_lost_race)
        log_warn("apiserver", "the cluster's certificate in " CA_MAP ": %s", why);
    if (has_lost_race || err_is_retryable(err)) s->ca_map_done = false;
    if (!s->ca_map_done) actor_settle_again(me);
}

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
static void set_data(actor_t *me, Core__ConfigMap *map, const char *ca) {
    arena_t *arena = actor_arena(me);
    const Keys__Keyring *ring = ((const server_t *)actor_state(me))->encryption.ring;
    const char *own = ring ? keyring_front_bundle(arena, ring) : front_proxy_ca(me);
    const char *all = ring ? "" : value_of(map, "requestheader-client-ca-file");
    if (!strstr(all, own)) all = arena_printf(arena, "%s%s", all, own);
    const char *for_clients = ca_chain_for_clients(arena, ca);
    const struct {
        const char *key, *value;                 // value NULL: the key is left out
    } rows[] = {{"client-ca-file", for_clients}, // sorted, as all maps are
                {"requestheader-allowed-names", "[\"front-proxy-client\"]"},
                {"requestheader-client-ca-file", all},
                {"requestheader-extra-headers-prefix", "[\"X-Remote-Extra-\"]"},
                {"requestheader-group-headers", "[\"X-Remote-Group\"]"},
                {"requestheader-username-headers", "[\"X-Remote-User\"]"},
                {"root-ca-file", streq(ca, for_clients) ? NULL : ca}};
    map->data = ARENA_ARRAY(arena, data_entry_t *, LENGTH_OF(rows));
    map->n_data = 0;
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        if (!rows[i].value) continue;
        data_entry_t *entry =
            MSG_NEW(arena, data_entry_t, core__config_map__data_entry__descriptor);
        entry->key = rows[i].key;
        entry->value = rows[i].value;
        map->data[map->n_data++] = entry;
    }
}

// Returns true once after the ConfigMap was deleted or has lost its certificate.
static bool notes_loss(actor_t *me, ca_map_t *state, cached_t *cached) {
    if (cached == state->last) return false;
    cached_unref(&state->last);
    if (!cached) return true;
    state->last = cached_ref(cached);
    return !*value_of(cached_object(actor_arena(me), cached), "client-ca-file");
}

// The map has the keys that Kubernetes writes. A controller copies the CA to each namespace: from
// root-ca-file if the CA has issuers that are not trusted for clients, else from client-ca-file.
static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    ca_map_t *state = module_state(me, MODULE_CA_MAP);
    if (!s->first_objects_done || is_empty(s->args.pki_dir)) return;
    cached_t *cached = cache_get(&s->cache, &configmap_kind, "kube-system/" CA_MAP);
    if (notes_loss(me, state, cached)) s->ca_map_done = false;
    if (s->ca_map_done || state->is_writing) return;
    const char *ca = accounts_ca(me);
    if (!ca) return;
    s->ca_map_done = true;
    arena_t *arena = actor_arena(me);
    Core__ConfigMap *map = cached ? cached_object(arena, cached)
                                  : MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &map->base);
    meta->name = CA_MAP;
    meta->namespace_ = "kube-system";
    set_data(me, map, ca);
    state->is_writing = !cached || !msg_equal(&map->base, cached_object(arena, cached));
    if (state->is_writing) first_write(me, &configmap_kind, &map->base, cached != NULL, on_told);
}

bool ca_map_is_current(actor_t *me) {
    const ca_map_t *state = module_state(me, MODULE_CA_MAP);
    return ((const server_t *)actor_state(me))->ca_map_done && !state->is_writing;
}

static void stop(actor_t *me) {
    ca_map_t *state = module_state(me, MODULE_CA_MAP);
    cached_unref(&state->last);
}

const module_t ca_map_module = {.state_size = sizeof(ca_map_t), .settle = settle, .stop = stop};
