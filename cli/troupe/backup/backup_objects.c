#include "cli/troupe/backup/backup_objects.h"
#include "actors/apiserver/cache/keys.h"
#include "cli/troupe/backup/backup_secrets.h"
#include "k8s/core_v1.pb-c.h"
#include "store/snapshot.h"

typedef struct {
    arena_t *arena;
    const scheme_t *scheme;
    const sealed_keys_t *keys;
    const char *ns;
} object_reader_t;

static bool is_of_namespace(const object_reader_t *r, const kind_t *kind,
                            const ProtobufCMessage *object) {
    if (kind != &persistentvolume_kind) return true;
    const Core__PersistentVolumeSpec *spec = ((const Core__PersistentVolume *)object)->spec;
    return spec && spec->claimref && streq(or_empty(spec->claimref->namespace_), r->ns);
}

backup_object_t backup_object_decode(arena_t *arena, const kind_t *kind, bytes_t value) {
    if (!kind || !value.at) return (backup_object_t){kind};
    const bytes_t version = object_stored_version(value);
    return (backup_object_t){kind, object_decode_stored(arena, kind, value),
                             version.at
                                 ? arena_strndup(arena, (const char *)version.at, version.len)
                                 : NULL};
}

static void add_value(const object_reader_t *r, arena_t *page, const Store__KeyValue *kv,
                      backup_objects_t *ret) {
    const bytes_t place = {kv->key.data, kv->key.len};
    const char *key = arena_strndup(page, (const char *)place.at, place.len);
    const char *part = arena_printf(page, "/%s/", r->ns), *name = strrchr(key, '/');
    if (!has_prefix(key, KEYS_REGISTRY)) return;
    bytes_t path;
    const kind_t *kind = keys_kind(r->scheme, place, &path);
    bool is_inside = kind ? kind->namespaced && has_prefix(key + (path.at - place.at) - 1, part)
                          : has_suffix(arena_strndup(page, key, (size_t)(name + 1 - key)), part);
    if (!is_inside && kind != &persistentvolume_kind &&
        !(kind == &namespace_kind && streq(name + 1, r->ns)))
        return;
    bytes_t value = sealed_open(page, r->keys, place, (bytes_t){kv->value.data, kv->value.len});
    if (value.at) value.at = arena_dup(r->arena, value.at, value.len);
    const backup_object_t object = backup_object_decode(r->arena, kind, value);
    if (!object.message)
        text_addf(&ret->unreadable, "    %s\n", key + strlen(KEYS_REGISTRY));
    else if (is_of_namespace(r, kind, object.message))
        vec_push(&ret->all, object);
}

err_t backup_objects_read(arena_t *arena, const char *path, const Store__SnapshotChunk *machine,
                          const scheme_t *scheme, const char *ns, backup_objects_t *ret,
                          why_t *why) {
    snapshot_reader_t *reader = NULL;
    sealed_keys_t *keys = machine->origin ? backup_secrets_keys(arena, machine) : NULL;
    const object_reader_t r = {.arena = arena, .scheme = scheme, .keys = keys, .ns = ns};
    *ret = (backup_objects_t){.unreadable.arena = arena};
    err_t err = snapshot_open(files_real(), path, &reader, why);
    for (bool has_more = !err; has_more;) {
        CLEANUP(arena_done) arena_t page = {0};
        Store__SnapshotChunk *chunk = NULL;
        err = snapshot_next(reader, &page, &chunk, why);
        for (size_t i = 0; !err && chunk && i < chunk->n_kvs; i++)
            add_value(&r, &page, chunk->kvs[i], ret);
        has_more = !err && chunk;
    }
    snapshot_reader_destroy(&reader);
    sealed_keys_destroy(&keys);
    return err;
}

void *backup_objects_find(const backup_objects_t *objects, const kind_t *kind, const char *name) {
    for (size_t i = 0; i < objects->all.len; i++) {
        const backup_object_t *o = &objects->all.at[i];
        if (o->kind == kind && streq(object_meta_read(o->message)->name, name)) return o->message;
    }
    return NULL;
}
