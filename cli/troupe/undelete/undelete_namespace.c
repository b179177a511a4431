#include "cli/troupe/undelete/undelete_namespace.h"
#include "actors/apiserver/cache/keys.h"
#include "cli/troupe/backup/namespace_owner.h"

typedef struct {
    namespace_life_t *at;
    size_t len;
    void *present; // the last of them; NULL: none exists
} namespace_lives_t;

static err_t read_lives(deleted_store_t *s, client_t *client, const char *name,
                        namespace_lives_t *lives, why_t *why) {
    const char *place = keys_object(s->arena, &namespace_kind, "", name) + strlen(KEYS_REGISTRY);
    size_t len = 0;
    for (size_t i = 0; i < s->all.len; i++) len += streq(s->all.at[i].place, place);
    lives->at = ARENA_ARRAY(s->arena, namespace_life_t, len + 1);
    for (const deleted_copy_t *c = s->all.at; c < s->all.at + s->all.len; c++) {
        backup_object_t o;
        if (!streq(c->place, place)) continue;
        const err_t err = deleted_store_read(s, c, &namespace_kind, &o, why);
        if (err) return err;
        lives->at[lives->len++] =
            (namespace_life_t){.ns = o.message, .deleted_wall_ms = c->wall_ms};
    }
    const err_t err = admin_get(client, s->arena, &namespace_kind, "", name, &lives->present, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    lives->at[lives->len++] =
        (namespace_life_t){.ns = lives->present, .deleted_wall_ms = INT64_MAX};
    return ERR_OK;
}

err_t undelete_namespace_find(undelete_namespaces_t *n, client_t *client,
                              const deleted_copy_t *copy, const ProtobufCMessage *object,
                              const ProtobufCMessage **ret_ns, bool *ret_is_deleted, why_t *why) {
    const char *name = or_empty(object_meta_read(object)->namespace_);
    *ret_ns = NULL;
    *ret_is_deleted = false;
    if (!*name) return ERR_OK;
    namespace_lives_t *lives = map_get(&n->by_name, name);
    if (!lives) {
        lives = ARENA_NEW(n->copies->arena, namespace_lives_t);
        const err_t err = read_lives(n->copies, client, name, lives, why);
        if (err) return err;
        map_put(&n->by_name, name, lives);
    }
    *ret_ns = namespace_owner_find(lives->at, lives->len, object, copy->wall_ms);
    *ret_is_deleted = !namespace_owner_is_same(*ret_ns, lives->present);
    return ERR_OK;
}
