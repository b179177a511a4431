#include "actors/shared/store_keys/object_keys.h"

// Each request makes several of these: a third of the time that printf takes.
static const char *join(arena_t *arena, const char *const *parts, size_t parts_len) {
    size_t len = 0;
    for (size_t i = 0; i < parts_len; i++) len += strlen(parts[i]);
    char *joined = arena_alloc(arena, len + 1), *at = joined;
    for (size_t i = 0; i < parts_len; i++) at = stpcpy(at, parts[i]);
    return joined;
}

const char *keys_path(arena_t *arena, const kind_t *stored, const char *ns, const char *name) {
    assert(!stored->stored_as);
    if (!stored->namespaced) return arena_strdup(arena, or_empty(name));
    const char *const parts[] = {or_empty(ns), "/", or_empty(name)};
    return join(arena, parts, LENGTH_OF(parts));
}

const char *keys_object(arena_t *arena, const kind_t *stored, const char *ns, const char *name) {
    assert(!stored->stored_as);
    const char *const parts[] = {KEYS_REGISTRY,
                                 stored->storage_prefix,
                                 "/",
                                 stored->namespaced ? or_empty(ns) : "",
                                 stored->namespaced ? "/" : "",
                                 or_empty(name)};
    return join(arena, parts, LENGTH_OF(parts));
}

// One prefix may begin like another ("services/specs" and "services"): the number of parts that
// remain must fit the kind's scope.
static bool is_key_of(const kind_t *k, bytes_t rest, bytes_t *ret_path) {
    if (k->stored_as || !k->storage_prefix || *k->storage_prefix != (char)*rest.at) return false;
    size_t len = strlen(k->storage_prefix);
    if (rest.len <= len + 1 || memcmp(rest.at, k->storage_prefix, len) != 0 || rest.at[len] != '/')
        return false;
    bytes_t path = {rest.at + len + 1, rest.len - len - 1};
    size_t slashes = 0;
    for (size_t c = 0; c < path.len; c++) slashes += path.at[c] == '/';
    if (slashes != (k->namespaced ? 1 : 0)) return false;
    *ret_path = path;
    return true;
}

const kind_t *keys_kind(const scheme_t *scheme, bytes_t key, bytes_t *ret_path) {
    size_t registry = strlen(KEYS_REGISTRY);
    if (key.len <= registry || memcmp(key.at, KEYS_REGISTRY, registry) != 0) return NULL;
    bytes_t rest = {key.at + registry, key.len - registry};
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        if (is_key_of(k, rest, ret_path)) return k;
    const uint8_t *slash = memchr(rest.at, '/', rest.len); // a custom kind's begins with its group
    if (!slash) return NULL;
    scheme_group_t group = scheme_group(scheme, (const char *)rest.at, (size_t)(slash - rest.at));
    while ((k = scheme_group_next(&group)))
        if (is_key_of(k, rest, ret_path)) return k;
    return NULL;
}
