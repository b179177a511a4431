#include "actors/machine/backup/backup_objects.h"
#include "actors/machine/admin/workload_pods.h"
#include "actors/machine/backup/backup_secrets.h"
#include "actors/shared/store_keys/object_keys.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/vec.h"
#include "store/snapshot.h"

typedef struct {
    arena_t *arena;
    const sealed_keys_t *keys;
    const char *ns; // NULL: all objects of the kinds in backup_gaps_view_t
    VEC(Steps__PartObject *) all;
} object_reader_t;

static bool is_volume_of(arena_t *page, bytes_t value, const char *ns) {
    const Core__PersistentVolume *volume =
        value.len ? (const void *)object_decode_stored(page, &persistentvolume_kind, value) : NULL;
    const Core__ObjectReference *claim = volume && volume->spec ? volume->spec->claimref : NULL;
    return claim && streq(or_empty(claim->namespace_), ns);
}

// `kind` is NULL for a custom one.
static bool is_wanted(arena_t *page, const char *ns, const kind_t *kind, const char *key,
                      const char *path) {
    if (kind == &persistentvolume_kind) return true;
    for (const kind_t *const *workload = workload_pod_kinds; !ns && *workload; workload++)
        if (kind == *workload) return true;
    if (!ns)
        return kind == &persistentvolumeclaim_kind || kind == &pod_kind || kind == &node_kind ||
               kind == &namespace_kind;
    const char *part = arena_printf(page, "/%s/", ns), *name = strrchr(key, '/');
    if (!kind) return has_suffix(arena_strndup(page, key, (size_t)(name + 1 - key)), part);
    return kind->namespaced ? has_prefix(path - 1, part)
                            : kind == &namespace_kind && streq(name + 1, ns);
}

static void add_value(object_reader_t *r, arena_t *page, const Store__KeyValue *kv) {
    const bytes_t place = {kv->key.data, kv->key.len};
    const char *key = arena_strndup(page, (const char *)place.at, place.len);
    if (!has_prefix(key, KEYS_REGISTRY)) return;
    bytes_t path;
    const kind_t *kind = keys_kind(&scheme_compiled, place, &path);
    if (!is_wanted(page, r->ns, kind, key, kind ? key + (path.at - place.at) : key)) return;
    const bytes_t value =
        sealed_open(page, r->keys, place, (bytes_t){kv->value.data, kv->value.len});
    if (r->ns && kind == &persistentvolume_kind && !is_volume_of(page, value, r->ns)) return;
    Steps__PartObject *object = msg_new(r->arena, &steps__part_object__descriptor);
    object->place = arena_strdup(r->arena, key + strlen(KEYS_REGISTRY));
    if (value.at)
        object->value = (ProtobufCBinaryData){.len = value.len,
                                              .data = arena_dup(r->arena, value.at, value.len)};
    vec_push(&r->all, object);
}

err_t backup_objects_read(arena_t *arena, const char *path, const snapshot_content_t *file,
                          const char *ns, Steps__PartContent **ret, why_t *why) {
    snapshot_reader_t *reader = NULL;
    sealed_keys_t *keys = file->machine.origin ? backup_secrets_keys(arena, &file->machine) : NULL;
    object_reader_t r = {.arena = arena, .keys = keys, .ns = ns};
    err_t err = snapshot_open(files_real(), path, &reader, why);
    for (bool has_more = !err; has_more;) {
        CLEANUP(arena_done) arena_t page = {0};
        Store__SnapshotChunk *chunk = NULL;
        err = snapshot_next(reader, &page, &chunk, why);
        for (size_t i = 0; !err && chunk && i < chunk->n_kvs; i++)
            add_value(&r, &page, chunk->kvs[i]);
        has_more = !err && chunk;
    }
    Steps__PartContent *content = msg_new(arena, &steps__part_content__descriptor);
    content->made_ms = file->header.made_ms;
    content->objects = ARENA_ARRAY(arena, Steps__PartObject *, r.all.len + 1);
    for (size_t i = 0; i < r.all.len; i++) content->objects[content->n_objects++] = r.all.at[i];
    *ret = err ? NULL : content;
    vec_done(&r.all);
    snapshot_reader_destroy(&reader);
    sealed_keys_destroy(&keys);
    return err;
}

static err_t decode_all(arena_t *arena, const Steps__PartContent *all, const kind_t *kind,
                        backup_gaps_list_t *ret, why_t *why) {
    ProtobufCMessage **objects = ARENA_ARRAY(arena, ProtobufCMessage *, all->n_objects + 1);
    *ret = (backup_gaps_list_t){.at = objects};
    for (size_t i = 0; i < all->n_objects; i++) {
        const Steps__PartObject *o = all->objects[i];
        const bytes_t key = bytes_of_str(arena_printf(arena, KEYS_REGISTRY "%s", o->place));
        if (keys_kind(&scheme_compiled, key, &(bytes_t){}) != kind) continue;
        objects[ret->len] =
            object_decode_stored(arena, kind, (bytes_t){o->value.data, o->value.len});
        if (objects[ret->len])
            ret->len++;
        else if (kind == &persistentvolume_kind || kind == &persistentvolumeclaim_kind)
            return why_set(why, ERR_CORRUPT, "%s cannot be read", o->place);
    }
    return ERR_OK;
}

static err_t decode_pods(arena_t *arena, const Steps__PartContent *all, backup_gaps_list_t *ret,
                         why_t *why) {
    err_t err = decode_all(arena, all, &pod_kind, ret, why);
    ProtobufCMessage **pods = (ProtobufCMessage **)ret->at; // it has room for all objects
    for (const kind_t *const *kind = workload_pod_kinds; !err && *kind; kind++) {
        backup_gaps_list_t workloads;
        err = decode_all(arena, all, *kind, &workloads, why);
        for (size_t i = 0; !err && i < workloads.len; i++) {
            Core__Pod *pod = workload_pod(arena, *kind, workloads.at[i]);
            if (pod) pods[ret->len++] = &pod->base;
        }
    }
    return err;
}

err_t backup_objects_read_volumes(arena_t *arena, const char *path, covered_volumes_t *ret,
                                  backup_gaps_t *ret_gaps, why_t *why) {
    snapshot_content_t file;
    Steps__PartContent *all = NULL;
    backup_gaps_view_t view;
    err_t err = snapshot_verify(arena, path, &file, why);
    if (!err) err = backup_objects_read(arena, path, &file, NULL, &all, why);
    if (!err) err = decode_all(arena, all, &persistentvolume_kind, &view.volumes, why);
    if (!err) err = decode_all(arena, all, &persistentvolumeclaim_kind, &view.claims, why);
    if (!err) err = decode_pods(arena, all, &view.pods, why);
    if (!err) err = decode_all(arena, all, &node_kind, &view.nodes, why);
    if (!err) err = decode_all(arena, all, &namespace_kind, &view.namespaces, why);
    if (err) return err;
    *ret = volume_coverage_of(arena, view.volumes.at, view.volumes.len, view.claims.at,
                              view.claims.len);
    *ret_gaps = backup_gaps_find(arena, &view);
    return ERR_OK;
}
