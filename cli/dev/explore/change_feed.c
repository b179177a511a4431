#include "cli/dev/explore/change_feed.h"
#include "actors/shared/command/client_scheme.h"
#include "actors/shared/store_keys/keys.h"
#include "cli/dev/dev_state.h"
#include "runtime/api/codec/codec.h"

enum { CHUNKS_AT_ONCE = 256 }; // a program that writes without end must not keep the caller here

static bytes_t bytes_of(ProtobufCBinaryData data) { return (bytes_t){data.data, data.len}; }

// The program may have defined a kind since the last call.
static err_t find_kind(change_feed_t *feed, arena_t *arena, bytes_t key, const kind_t **ret_kind,
                       why_t *why) {
    bytes_t path;
    *ret_kind = feed->scheme ? keys_kind(feed->scheme, key, &path) : NULL;
    if (*ret_kind) return ERR_OK;
    scheme_unref(&feed->scheme);
    const err_t err = client_scheme(feed->client, arena, &feed->scheme, why);
    if (!err) *ret_kind = keys_kind(feed->scheme, key, &path);
    return err;
}

static bool is_ending_pod(const object_facts_t *o) {
    return o && o->is_deleting && streq(o->resource, "pods");
}

static bool is_held(const object_facts_t *o) { return o && o->is_deleting && o->is_held; }

static err_t add_change(change_feed_t *feed, const Store__KeyValue *kv, bool is_deleted,
                        why_t *why) {
    CLEANUP(arena_done) arena_t scratch = {0};
    const char *key = arena_strndup(&scratch, (const char *)kv->key.data, kv->key.len);
    const kind_t *kind = NULL;
    if (kv->mod_revision > feed->revision) feed->revision = kv->mod_revision;
    if (!has_prefix(key, KEYS_REGISTRY)) return ERR_OK;
    const err_t err = find_kind(feed, &scratch, bytes_of(kv->key), &kind, why);
    if (err || (kind ? object_facts_ignore(feed->ignores, kind) : !is_deleted)) return err;
    run_change_t change = {.key = arena_strdup(&feed->run->arena, key)};
    if (!is_deleted) {
        const ProtobufCMessage *object = object_decode_stored(&scratch, kind, bytes_of(kv->value));
        if (!object) return why_set(why, ERR_CORRUPT, "%s cannot be read", key);
        change.object = object_facts_of(&feed->run->arena, kind->plural,
                                        object_tree(&scratch, kind, object), feed->ignores);
    }
    const object_facts_t *last = change.object
                                     ? map_put(&feed->last, change.key, (void *)change.object)
                                     : map_remove(&feed->last, change.key);
    feed->ending_pods += is_ending_pod(change.object) - is_ending_pod(last);
    feed->held_objects += is_held(change.object) - is_held(last);
    change.before = last;
    change.revision = kv->mod_revision;
    if (!last || !change.object || !object_facts_eq(last, change.object))
        vec_push(&feed->run->changes, change);
    return ERR_OK;
}

err_t change_feed_open(change_feed_t *feed, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Store__WatchRequest watch = STORE__WATCH_REQUEST__INIT;
    state_keys_t keys;
    err_t err = dev_state_read(feed->client, &arena, &keys, &watch.from_revision, why);
    for (size_t i = 0; !err && i < keys.len; i++) err = add_change(feed, keys.at[i], false, why);
    if (err) return err;
    feed->run->first_change = feed->run->changes.len;
    watch.from_revision++;
    watch.key = (ProtobufCBinaryData){strlen(KEYS_REGISTRY), (uint8_t *)KEYS_REGISTRY};
    watch.range_end =
        (ProtobufCBinaryData){strlen(KEYS_REGISTRY_END), (uint8_t *)KEYS_REGISTRY_END};
    feed->stream = client_open(feed->client, "store", &watch.base);
    return ERR_OK;
}

err_t change_feed_read(change_feed_t *feed, int64_t wait_ms, why_t *why) {
    for (size_t chunks = 0; chunks < CHUNKS_AT_ONCE; chunks++) {
        CLEANUP(arena_done) arena_t arena = {0};
        Store__WatchEvents *events;
        failure_t failure;
        err_t err = client_next(feed->stream, &arena, &store__watch_events__descriptor,
                                chunks ? 0 : wait_ms, (void **)&events, &failure);
        if (err == ERR_TIMEOUT) break;
        if (err) return why_set(why, ERR_UNAVAILABLE, "watch the store: %s", failure.message);
        for (size_t i = 0; !err && i < events->n_events; i++)
            err = add_change(feed, events->events[i]->kv, events->events[i]->deleted, why);
        if (err) return err;
    }
    return ERR_OK;
}

void change_feed_close(change_feed_t *feed) {
    map_done(&feed->last);
    client_close(&feed->stream);
    scheme_unref(&feed->scheme);
}
