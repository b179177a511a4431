// rootca - keeps the certificate of the cluster's CA in ConfigMap kube-root-ca.crt of each
// namespace. The API server tells it in kube-system/extension-apiserver-authentication. A key is a
// namespace.
#include "actors/controllers/rows.h"

#define SOURCE     "extension-apiserver-authentication"
#define SOURCE_KEY "client-ca-file"
#define CHAIN_KEY  "root-ca-file" // if it exists, it has the same CA with its issuers
#define COPY       "kube-root-ca.crt"
#define COPY_KEY   "ca.crt"
#define NOTE       "kubernetes.io/description"
#define NOTE_TEXT                                                                             \
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal " \
    "endpoints such as the internal service IP or kubernetes.default.svc. No other usage is " \
    "guaranteed across distributions of Kubernetes clusters."

enum { NAMESPACES, CONFIG_MAPS };
static const follow_t follows[] = {
    [NAMESPACES] = {"", "v1", "Namespace"},
    [CONFIG_MAPS] = {"", "v1", "ConfigMap"},
    {0},
};

static const char *value_of(const Core__ConfigMap *map, const char *key) {
    for (size_t i = 0; map && i < map->n_data; i++)
        if (streq(or_empty(map->data[i]->key), key)) return or_empty(map->data[i]->value);
    return "";
}

static void on_map(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    const record_t *r = is ? is : was;
    if (streq(r->name, COPY)) controller_touch(c, r->namespace_);
    if (!streq(r->name, SOURCE) || !streq(r->namespace_, "kube-system")) return;
    records_t all = informer_all(controller_cache(c, NAMESPACES));
    for (size_t i = 0; i < all.len; i++) controller_touch(c, all.at[i]->key);
}

static void start(controller_t *c) {
    controller_touch_each(c, NAMESPACES);
    informer_subscribe(controller_cache(c, CONFIG_MAPS), on_map, c);
}

static void set_certificate(arena_t *arena, Core__ConfigMap *map, const char *certificate) {
    Core__ConfigMap__DataEntry *entry =
        MSG_NEW(arena, Core__ConfigMap__DataEntry, core__config_map__data_entry__descriptor);
    entry->key = COPY_KEY;
    entry->value = certificate;
    map->data = arena_dup(arena, &entry, sizeof(void *));
    map->n_data = 1;
    map->n_binarydata = 0;
    object_set_annotation(arena, &map->base, NOTE, NOTE_TEXT);
}

static void sync(controller_t *c, const char *key) {
    const record_t *ns = informer_get_key(controller_cache(c, NAMESPACES), key);
    informer_t *maps = controller_cache(c, CONFIG_MAPS);
    const record_t *source = informer_get(maps, "kube-system", SOURCE);
    const Core__ConfigMap *published = source ? RECORD_AS(Core__ConfigMap, source) : NULL;
    const char *certificate = value_of(published, CHAIN_KEY);
    if (!*certificate) certificate = value_of(published, SOURCE_KEY);
    if (!ns || object_meta_read(ns->object)->deletiontimestamp || !*certificate) return;
    arena_t *arena = controller_arena(c);
    const record_t *copy = informer_get(maps, key, COPY);
    const Core__ConfigMap *now = copy ? RECORD_AS(Core__ConfigMap, copy) : NULL;
    if (now && now->n_data == 1 && streq(value_of(now, COPY_KEY), certificate)) return;
    Core__ConfigMap *map = now ? msg_dup(arena, &now->base)
                               : MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &map->base);
    meta->name = COPY;
    meta->namespace_ = key;
    set_certificate(arena, map, certificate);
    if (now)
        controller_update(c, controller_kind(c, CONFIG_MAPS), NULL, &map->base);
    else
        controller_create(c, controller_kind(c, CONFIG_MAPS), &map->base);
}

const controller_def_t rootca_controller = {
    .name = "root-ca-certificate-publisher-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
