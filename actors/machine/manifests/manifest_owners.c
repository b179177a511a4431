#include "actors/machine/manifests/manifest_owners.h"
#include "actors/machine/manifests/manifest_inventory.h"
#include "runtime/client/api_client.h"

typedef struct {
    const ProtobufCMessage *object;
    const char *holder; // of the data: this object, or one that it owns
} owned_object_t;

typedef struct {
    client_t *client;
    arena_t *arena;
    const scheme_t *scheme;
    map_t *owners;
    VEC(owned_object_t) open; // their owners are not added yet
} owner_search_t;

// The version in a reference may not be served any more.
static const kind_t *kind_of_owner(const owner_search_t *s, const Meta__OwnerReference *ref) {
    const char *api_version = or_empty(ref->apiversion), *slash = strchr(api_version, '/');
    const char *group =
        arena_strndup(s->arena, api_version, slash ? (size_t)(slash - api_version) : 0);
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(s->scheme, i)); i++)
        if (k->plural && streq(k->group, group) && streq(k->name, or_empty(ref->kind)))
            return scheme_by_plural(s->scheme, group, "", k->plural);
    return NULL;
}

static err_t add_owner(owner_search_t *s, const owned_object_t *owned,
                       const Meta__OwnerReference *ref, why_t *why) {
    if (is_empty(ref->uid) || map_get(s->owners, ref->uid)) return ERR_OK;
    map_put(s->owners, ref->uid, (void *)owned->holder);
    const kind_t *kind = kind_of_owner(s, ref);
    const char *ns = or_empty(object_meta_read(owned->object)->namespace_);
    if (!kind || !kind_has_word(kind->verbs, "get") || (kind->namespaced && !*ns)) return ERR_OK;
    void *owner = NULL;
    err_t err = admin_get(s->client, s->arena, kind, kind->namespaced ? ns : "",
                          or_empty(ref->name), &owner, why);
    if (!err) vec_push(&s->open, ((owned_object_t){.object = owner, .holder = owned->holder}));
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

static err_t add_holders(owner_search_t *s, const kind_t *kind, why_t *why) {
    admin_list_t list;
    err_t err = admin_list(s->client, s->arena, kind, "", "", &list, why);
    for (size_t i = 0; !err && i < list.len; i++) {
        const char *holder =
            arena_printf(s->arena, "%s %s", kind->name, object_meta_read(list.at[i])->name);
        vec_push(&s->open, ((owned_object_t){.object = list.at[i], .holder = holder}));
    }
    return err;
}

err_t manifest_owners_find(client_t *client, arena_t *arena, const scheme_t *scheme, map_t *owners,
                           why_t *why) {
    owner_search_t s = {.client = client, .arena = arena, .scheme = scheme, .owners = owners};
    err_t err = ERR_OK;
    const kind_t *k;
    for (size_t i = 0; !err && (k = kind_at(i)); i++)
        if (k->plural && !(k->strategy & STRATEGY_NOT_STORED) &&
            inventory_holds_data(&(inventory_item_t){.group = k->group, .plural = k->plural}))
            err = add_holders(&s, k, why);
    for (size_t i = 0; !err && i < s.open.len; i++) {
        const owned_object_t owned = s.open.at[i];
        const Meta__ObjectMeta *meta = object_meta_read(owned.object);
        for (size_t r = 0; !err && r < meta->n_ownerreferences; r++)
            err = add_owner(&s, &owned, meta->ownerreferences[r], why);
    }
    vec_done(&s.open);
    return err;
}
