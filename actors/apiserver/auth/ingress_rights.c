#include "actors/apiserver/auth/ingress_rights.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/ingress_class.h"
#include "runtime/api/helpers/network_settings.h"

static const void *find(arena_t *arena, const cache_t *cache, const kind_t *k, const char *path) {
    const cached_t *cached = cache_get(cache, k, path);
    return cached ? cached_object(arena, cached) : NULL;
}

static ingress_classes_t all_classes(arena_t *arena, const cache_t *cache) {
    cached_list_t list CLEANUP(cached_list_done) = {0};
    if (cache_snapshot(cache, &ingressclass_kind, "", NULL, 0, 0, &list))
        return (ingress_classes_t){0};
    const Networking__IngressClass **classes =
        ARENA_ARRAY(arena, const Networking__IngressClass *, list.len);
    for (size_t i = 0; i < list.len; i++) classes[i] = cached_object(arena, list.at[i]);
    return (ingress_classes_t){classes, list.len};
}

static bool is_named(arena_t *arena, const cache_t *cache, const char *ns, const char *name) {
    cached_list_t list CLEANUP(cached_list_done) = {0};
    if (cache_snapshot(cache, &ingress_kind, arena_printf(arena, "%s/", ns), NULL, 0, 0, &list))
        return false;
    ingress_classes_t classes = all_classes(arena, cache);
    for (size_t i = 0; i < list.len; i++) {
        if (!memmem(list.at[i]->blob->at, list.at[i]->blob->len, name, strlen(name))) continue;
        const Networking__Ingress *ingress = cached_object(arena, list.at[i]);
        for (size_t k = 0; ingress->spec && k < ingress->spec->n_tls; k++)
            if (streq(or_empty(ingress->spec->tls[k]->secretname), name) &&
                ingress_class_serves(classes, ingress))
                return true;
    }
    return false;
}

// The controller lists a Secret only for an accepted listener, and with the grant that it needs.
static bool is_of_listener(arena_t *arena, const cache_t *cache, const char *key) {
    const Core__ConfigMap *list =
        find(arena, cache, &configmap_kind, GATEWAY_API_NAMESPACE "/" GATEWAY_API_MAP);
    for (size_t i = 0; list && i < list->n_data; i++)
        if (streq(or_empty(list->data[i]->value), key)) return true;
    return false;
}

bool ingress_rights_allow(const cache_t *cache, const access_t *what) {
    if (!cache || what->path || !streq(what->verb, "get") || !is_empty(what->group) ||
        !streq(what->plural, "secrets") || !is_empty(what->subresource) || is_empty(what->ns) ||
        is_empty(what->name))
        return false;
    arena_t arena CLEANUP(arena_done) = {0};
    const Core__ConfigMap *settings =
        find(&arena, cache, &configmap_kind, NETWORK_SETTINGS_NAMESPACE "/" NETWORK_SETTINGS_NAME);
    const char *key = arena_printf(&arena, "%s/%s", what->ns, what->name);
    const Core__Secret *secret = find(&arena, cache, &secret_kind, key);
    return network_settings_of(settings).has_ingress && secret &&
           streq(or_empty(secret->type), "kubernetes.io/tls") &&
           (is_named(&arena, cache, what->ns, what->name) || is_of_listener(&arena, cache, key));
}
