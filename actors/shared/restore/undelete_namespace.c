#include "actors/shared/restore/undelete_namespace.h"
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/store_keys/object_keys.h"

typedef struct {
    namespace_life_t *at;
    size_t len;
    void *present; // the last of them; NULL: none exists
} namespace_lives_t;

static err_t read_lives(restore_client_t *client, deleted_copies_t all, const char *name,
                        namespace_lives_t *lives, why_t *why) {
    const char *place =
        keys_object(client->arena, &namespace_kind, "", name) + strlen(KEYS_REGISTRY);
    size_t len = 0;
    for (size_t i = 0; i < all.len; i++) len += streq(all.at[i].place, place);
    lives->at = ARENA_ARRAY(client->arena, namespace_life_t, len + 1);
    for (const deleted_copy_t *c = all.at; c < all.at + all.len; c++) {
        restore_object_t o;
        if (!streq(c->place, place)) continue;
        const err_t err = deleted_copies_read(client, c->id, &o, why);
        if (err) return err;
        lives->at[lives->len++] =
            (namespace_life_t){.ns = o.message, .deleted_wall_ms = c->wall_ms};
    }
    const err_t err = restore_get(client, &namespace_kind, "", name, &lives->present, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    lives->at[lives->len++] =
        (namespace_life_t){.ns = lives->present, .deleted_wall_ms = INT64_MAX};
    return ERR_OK;
}

err_t undelete_namespace_find(undelete_namespaces_t *n, const deleted_copy_t *copy,
                              const ProtobufCMessage *object, const ProtobufCMessage **ret_ns,
                              bool *ret_is_deleted, why_t *why) {
    const char *name = or_empty(object_meta_read(object)->namespace_);
    *ret_ns = NULL;
    *ret_is_deleted = false;
    if (!*name) return ERR_OK;
    namespace_lives_t *lives = map_get(&n->by_name, name);
    if (!lives) {
        lives = ARENA_NEW(n->client->arena, namespace_lives_t);
        const err_t err = read_lives(n->client, n->copies, name, lives, why);
        if (err) return err;
        map_put(&n->by_name, name, lives);
    }
    *ret_ns = namespace_owner_find(lives->at, lives->len, object, copy->wall_ms);
    *ret_is_deleted = !namespace_owner_is_same(*ret_ns, lives->present);
    return ERR_OK;
}
