#include "actors/machine/import/import_store.h"
#include "actors/apiserver/decision/allocs.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/definitions.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "store/snapshot.h"

enum { CHUNK_BYTES = 1 << 20 };

// ---- decoding -----------------------------------------------------------------------------------
static void note_refusal(import_objects_t *all, const import_object_t *o) {
    field_errors_t errors = {.arena = all->arena};
    const kind_t *stored = kind_stored(o->row);
    if (o->is_quiet || kind_is_custom(stored) || !stored->validate ||
        import_object_is(o, "Job Pod CustomResourceDefinition")) // controllers have changed these
        return;
    stored->validate(o->message, NULL, &errors);
    if (errors.len)
        import_note(all, o, IMPORT_CHANGES,
                    "it moves, but Troupe would refuse it as new: %s: %.300s", errors.at[0].path,
                    errors.at[0].message);
}

static void lose(import_objects_t *all, import_object_t *o, const char *reason) {
    o->is_left_out = true;
    import_note(all, o, IMPORT_LOST, "%.300s", reason);
}

static void decode(import_objects_t *all, const scheme_t *scheme, import_object_t *o) {
    arena_t *arena = all->arena;
    text_t json = {.arena = arena};
    why_t why, unknown;
    if (!scheme_by_api_version(scheme, import_text_at(o->tree, "apiVersion"), o->kind))
        return lose(all, o, "Troupe does not have this kind");
    node_write_json(o->tree, &json);
    if (json_read_object(arena, scheme, json.at, json.len, true, &o->row, &o->message, &unknown)) {
        if (json_read_object(arena, scheme, json.at, json.len, false, &o->row, &o->message, &why))
            return lose(all, o, why.text);
        import_note(all, o, IMPORT_CHANGES, "it loses fields: %.300s", unknown.text);
    }
    if (msg_packed_size(o->message) > OBJECT_MAX_BYTES)
        return lose(all, o, "it is larger than 1.5 MiB");
    if (!kind_is_custom(o->row) && o->row->defaults) o->row->defaults(arena, o->message);
    if (!kind_is_custom(o->row) && o->row->stored_as)
        o->message = o->row->to_stored(arena, o->message);
    note_refusal(all, o);
}

static void add_kinds(import_objects_t *all, import_object_t *o, const scheme_t **scheme) {
    const scheme_t *more;
    size_t len;
    why_t why;
    Api__Kind **kinds = definition_kinds(all->arena, (const definition_t *)o->message, &len);
    if (scheme_with(*scheme, kinds, len, &more, &why)) return lose(all, o, why.text);
    scheme_unref(scheme);
    *scheme = more;
}

void import_store_decode(import_objects_t *all, const scheme_t **ret_scheme) {
    *ret_scheme = scheme_ref(&scheme_compiled);
    for (int pass = 0; pass < 2; pass++)
        for (import_object_t *o = all->at; o < all->at + all->len; o++) {
            if (o->is_left_out || import_object_is(o, "CustomResourceDefinition") != !pass)
                continue;
            decode(all, *ret_scheme, o);
            if (!pass && !o->is_left_out) add_kinds(all, o, ret_scheme);
        }
}

// ---- keys ---------------------------------------------------------------------------------------
typedef VEC(Store__KeyValue *) import_keys_t;

static void add_key(arena_t *arena, import_keys_t *keys, const char *key, bytes_t value) {
    Store__KeyValue *kv = MSG_NEW(arena, Store__KeyValue, store__key_value__descriptor);
    kv->key = (ProtobufCBinaryData){.len = strlen(key), .data = (uint8_t *)key};
    kv->value =
        (ProtobufCBinaryData){.len = value.len, .data = arena_dup(arena, value.at, value.len)};
    kv->version = 1;
    vec_push(keys, kv);
}

// With a webhook for conversions, the stored form names the version of its content.
static void add_object(arena_t *arena, import_keys_t *keys, const kind_t *kind,
                       ProtobufCMessage *message) {
    Meta__ObjectMeta *meta = object_meta(arena, message);
    const kind_t *stored = kind_stored(kind);
    const char *ns = or_empty(meta->namespace_);
    meta->resourceversion = NULL;
    CLEANUP(blob_unref)
    blob_t *value = object_encode_stored(custom_conversion(kind) ? kind : stored, message);
    add_key(arena, keys, keys_object(arena, stored, ns, meta->name), blob_bytes(value));
    if (stored != &service_kind) return;
    alloc_plan_t held = {0};
    service_release(arena, (const Core__Service *)message, &held);
    for (size_t i = 0; i < held.give_len; i++)
        add_key(arena, keys, held.give[i], bytes_of_str(keys_path(arena, stored, ns, meta->name)));
}

static void add_own_map(arena_t *arena, import_keys_t *keys, Core__ConfigMap *map) {
    int64_t now_ms = clock_wall_ms();
    const char *hex =
        csi_hash(arena, arena_printf(arena, "%s %lld", map->metadata->name, (long long)now_ms));
    map->metadata->uid = arena_printf(arena, "%.8s-%.4s-4%.3s-8%.3s-%.12s", hex, hex + 8, hex + 12,
                                      hex + 15, hex + 18);
    map->metadata->creationtimestamp = time_new(arena, now_ms / 1000 * 1000);
    add_object(arena, keys, &configmap_kind, &map->base);
}

static void add_own_maps(const import_objects_t *all, const node_t *settings, import_keys_t *keys) {
    Core__ConfigMap *network = network_settings_initial(all->arena);
    for (size_t i = 0; i < network->n_data; i++)
        if (node_get_str(settings, network->data[i]->key))
            network->data[i]->value = node_get_str(settings, network->data[i]->key);
    add_own_map(all->arena, keys, network);
    Core__ConfigMap *mark = MSG_NEW(all->arena, Core__ConfigMap, core__config_map__descriptor);
    object_meta(all->arena, &mark->base)->namespace_ = NETWORK_SETTINGS_NAMESPACE;
    mark->metadata->name = IMPORT_UNFINISHED_NAME;
    if (all->own_node) add_own_map(all->arena, keys, mark);
}

static int key_order(const void *left, const void *right) {
    return strcmp((const char *)(*(Store__KeyValue *const *)left)->key.data,
                  (const char *)(*(Store__KeyValue *const *)right)->key.data);
}

static err_t write_keys(snapshot_writer_t *writer, const import_keys_t *keys, int64_t revision,
                        why_t *why) {
    for (size_t at = 0; at < keys->len;) {
        Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor,
                                      .kvs = keys->at + at};
        for (size_t bytes = 0; at < keys->len && bytes < CHUNK_BYTES; at++, chunk.n_kvs++) {
            Store__KeyValue *kv = keys->at[at];
            if (at && !key_order(&keys->at[at - 1], &kv))
                return why_set(why, ERR_CONFLICT, "two objects need %s",
                               (const char *)kv->key.data);
            kv->create_revision = kv->mod_revision = revision;
            bytes += kv->key.len + kv->value.len;
        }
        err_t err = snapshot_add(writer, &chunk, why);
        if (err) return err;
    }
    return snapshot_finish(writer, why);
}

static void seal_secrets(arena_t *arena, const sealed_keys_t *sealing, const import_keys_t *keys) {
    for (size_t i = 0; i < keys->len; i++) {
        Store__KeyValue *kv = keys->at[i];
        if (!has_prefix((const char *)kv->key.data, KEYS_SECRETS)) continue;
        const bytes_t value = sealed_close(arena, sealing, (bytes_t){kv->key.data, kv->key.len},
                                           (bytes_t){kv->value.data, kv->value.len});
        kv->value = (ProtobufCBinaryData){value.len, (uint8_t *)value.at};
    }
}

err_t import_store_write(const import_objects_t *all, const node_t *settings, int64_t revision,
                         const sealed_keys_t *sealing, const char *path, why_t *why) {
    import_keys_t keys = {0};
    snapshot_writer_t *writer = NULL;
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (!o->is_left_out) add_object(all->arena, &keys, o->row, o->message);
    add_own_maps(all, settings, &keys);
    seal_secrets(all->arena, sealing, &keys);
    qsort(keys.at, keys.len, sizeof(void *), key_order);
    const snapshot_header_t header = {.cluster_id = 1,
                                      .revision = revision,
                                      .made_ms = clock_wall_ms()};
    err_t err = snapshot_create(files_real(), path, &header, &writer, why);
    if (!err) err = write_keys(writer, &keys, revision, why);
    snapshot_writer_destroy(&writer);
    vec_done(&keys);
    return err;
}
