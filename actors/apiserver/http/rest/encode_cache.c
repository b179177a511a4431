// Two generations: what is asked for moves to the young one, the old one is dropped as a whole.
#include "actors/apiserver/http/rest/encode_cache.h"
#include "actors/apiserver/http/rest/protobuf_defaults.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/hash.h"

typedef struct {
    const kind_t *kind;
    blob_t *bytes;
    unsigned how;
    size_t identity_len;
    uint8_t identity[];
} encode_cache_one_t;

static void forget(encode_cache_one_t *one) {
    if (!one) return;
    blob_unref(&one->bytes);
    free(one);
}

static void drop(imap_t *all) {
    size_t at = 0;
    uint64_t hash;
    void *one;
    while (imap_next(all, &at, &hash, &one)) forget(one);
    imap_done(all);
    *all = (imap_t){0};
}

void encode_cache_age(encode_cache_t *w) {
    drop(&w->old);
    w->old = w->young;
    w->young = (imap_t){0};
    w->old_bytes = w->young_bytes;
    w->young_bytes = 0;
}

void encode_cache_done(encode_cache_t *w) {
    drop(&w->old);
    drop(&w->young);
    blob_unref(&w->unkept);
    arena_done(&w->scratch);
}

static bool is_it(const encode_cache_one_t *one, const encode_cache_key_t *key) {
    return one && one->kind == key->kind && one->how == key->how &&
           bytes_eq((bytes_t){one->identity, one->identity_len}, key->identity);
}

static size_t size_of(const encode_cache_one_t *one) {
    return sizeof *one + one->identity_len + one->bytes->len;
}

static bool has_room(const encode_cache_t *w, const encode_cache_one_t *one, size_t max) {
    size_t bytes = w->young_bytes + w->old_bytes + size_of(one);
    return bytes <= max && bytes + w->yielded_bytes <= ENCODE_CACHE_MAX_BYTES;
}

void encode_cache_yield(encode_cache_t *w, size_t bytes) {
    w->yielded_bytes = bytes;
    while (w->young_bytes + w->old_bytes &&
           w->young_bytes + w->old_bytes + bytes > ENCODE_CACHE_MAX_BYTES)
        encode_cache_age(w);
}

static blob_t *keep(encode_cache_t *w, uint64_t hash, encode_cache_one_t *one) {
    forget(imap_put(&w->young, hash, one));
    w->young_bytes += size_of(one);
    return one->bytes;
}

blob_t *encode_cache_find(encode_cache_t *w, const encode_cache_key_t *key) {
    uint64_t hash = key->hash + key->how;
    encode_cache_one_t *one = imap_get(&w->young, hash);
    if (is_it(one, key)) return one->bytes;
    one = imap_get(&w->old, hash);
    if (!is_it(one, key)) return NULL;
    imap_remove(&w->old, hash);
    w->old_bytes -= size_of(one);
    return keep(w, hash, one);
}

blob_t *encode_cache_keep(encode_cache_t *w, const encode_cache_key_t *key, blob_t *text,
                          encode_cache_use_t use) {
    uint64_t hash = key->hash + key->how;
    encode_cache_one_t *one = mem_new(sizeof *one + key->identity.len);
    *one = (encode_cache_one_t){key->kind, text, key->how, key->identity.len};
    memcpy(one->identity, key->identity.at, key->identity.len);
    if (use == ENCODE_CACHE_FOR_WATCH) {
        while (w->young_bytes + w->old_bytes && !has_room(w, one, ENCODE_CACHE_MAX_BYTES))
            encode_cache_age(w);
        return keep(w, hash, one);
    }
    if (has_room(w, one, ENCODE_CACHE_READS_MAX_BYTES)) return keep(w, hash, one);
    blob_unref(&w->unkept);
    w->unkept = blob_ref(one->bytes);
    forget(one);
    return w->unkept;
}

static bool write_json(arena_t *arena, const kind_t *k, bytes_t packed, text_t *out) {
    if (!kind_is_custom(k)) return json_write_packed_object(k, packed, out);
    const ProtobufCMessage *obj = msg_unpack_own(arena, k->type, packed);
    if (obj) custom_write_stored_json(k, obj, out);
    return obj != NULL;
}

// The result is *returned*. NULL: the object cannot be read.
static blob_t *encode(arena_t *scratch, const encode_cache_key_t *key, bytes_t packed) {
    text_t out = {.arena = scratch};
    text_reserve(&out, 3 * packed.len);
    bool is_read = key->how & ENCODE_CACHE_JSON
                       ? write_json(scratch, key->kind, packed, &out)
                       : protobuf_defaults_fill(key->kind->type, packed, &out);
    return is_read ? blob_from(out.at, out.len) : NULL;
}

static encode_cache_key_t key_of(const kind_t *k, bool is_json, bytes_t packed) {
    encode_cache_key_t key = {k, is_json ? ENCODE_CACHE_JSON : 0,
                              hash_object(packed.at, packed.len), packed_identity(packed)};
    // The row of another version may get the address of one that was freed.
    if (kind_is_custom(k)) key.hash ^= ((const custom_kind_t *)k)->id;
    return key;
}

static blob_t *find_or_write(encode_cache_t *w, const kind_t *k, bool is_json, bytes_t packed,
                             encode_cache_use_t use) {
    encode_cache_key_t key = key_of(k, is_json, packed);
    blob_t *text = encode_cache_find(w, &key);
    if (text) return text;
    text = encode(&w->scratch, &key, packed);
    arena_clear(&w->scratch);
    return text ? encode_cache_keep(w, &key, text, use) : NULL;
}

blob_t *encode_cache_peek(const encode_cache_t *w, const kind_t *k, bool is_json, bytes_t packed) {
    if (!w->young_bytes) return NULL;
    encode_cache_key_t key = key_of(k, is_json, packed);
    const encode_cache_one_t *one = imap_get(&w->young, key.hash + key.how);
    return is_it(one, &key) ? one->bytes : NULL;
}

typedef struct {
    encode_cache_key_t key;
    bytes_t packed;
    blob_t *text;
} encode_cache_miss_t;

static void encode_miss(void *arg, size_t item, size_t thread) {
    encode_cache_miss_t *miss = (encode_cache_miss_t *)arg + item;
    arena_t scratch CLEANUP(arena_done) = {0};
    miss->text = encode(&scratch, &miss->key, miss->packed);
}

void encode_cache_prepare(encode_cache_t *w, arena_t *arena, const kind_t *k, bool is_json,
                          const bytes_t *packed, size_t len) {
    encode_cache_miss_t *misses = ARENA_ARRAY(arena, encode_cache_miss_t, len);
    size_t count = 0;
    for (size_t i = 0; i < len; i++) {
        misses[count] = (encode_cache_miss_t){key_of(k, is_json, packed[i]), packed[i]};
        if (!encode_cache_find(w, &misses[count].key))
            count++;
        else if (i == 0)
            return; // another watcher has got these events
    }
    thread_pool_run(w->pool, &w->object_ns, encode_miss, misses, count);
    for (size_t i = 0; i < count; i++)
        if (misses[i].text)
            encode_cache_keep(w, &misses[i].key, misses[i].text, ENCODE_CACHE_FOR_WATCH);
}

blob_t *encode_cache_json(encode_cache_t *w, const kind_t *k, bytes_t packed,
                          encode_cache_use_t use) {
    return find_or_write(w, k, true, packed, use);
}

blob_t *encode_cache_protobuf(encode_cache_t *w, const kind_t *k, bytes_t packed,
                              encode_cache_use_t use) {
    return find_or_write(w, k, false, packed, use);
}
