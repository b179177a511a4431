#include "actors/gateway/rest/runs.h"
#include "actors/gateway/rest/protobuf_defaults.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/hash.h"

// Shorter runs are written anew less often, and compress worse.
enum { RUN_MIN_OBJECTS = 16, RUN_END_ODDS = 32, RUN_MAX_BYTES = 256 * 1024, ITEMS_FIELD = 2 };

typedef struct {
    encode_cache_key_t key;
    const ProtobufCBinaryData *objects;
    size_t len;
    text_t identities, text, object; // used again by the next run
} list_run_t;

static bytes_t bytes_of(const text_t *text) {
    return (bytes_t){(const uint8_t *)text_str(text), text->len};
}

// Finds the end of the run that begins with run->objects; `max` of them are there.
static void measure(list_run_t *run, size_t max) {
    size_t bytes = 0;
    text_reset(&run->identities);
    run->key.hash = run->len = 0;
    for (bool ends = false; !ends && run->len < max; run->len++) {
        bytes_t packed = {run->objects[run->len].data, run->objects[run->len].len};
        uint64_t hashes[] = {run->key.hash, hash_object(packed.at, packed.len)};
        run->key.hash = hash_words(hashes, sizeof hashes);
        packed_add_field(&run->identities, 1, packed_identity(packed));
        bytes += packed.len;
        ends = (run->len >= RUN_MIN_OBJECTS && hashes[1] % RUN_END_ODDS == 0) ||
               bytes >= RUN_MAX_BYTES;
    }
    run->key.identity = bytes_of(&run->identities);
}

static bool write_object(list_run_t *run, size_t i) {
    const ProtobufCMessageDescriptor *type = run->key.kind->type;
    bytes_t packed = {run->objects[i].data, run->objects[i].len};
    if (run->key.how & ENCODE_CACHE_JSON) {
        if (i || !(run->key.how & ENCODE_CACHE_FIRST)) text_addc(&run->text, ',');
        return json_write_packed(type, packed, &run->text);
    }
    text_reset(&run->object);
    if (!protobuf_defaults_fill(type, packed, &run->object)) return false;
    packed_add_field(&run->text, ITEMS_FIELD, bytes_of(&run->object));
    return true;
}

static blob_t *find_or_write(encode_cache_t *w, list_run_t *run) {
    blob_t *text = encode_cache_find(w, &run->key);
    if (text) return text;
    text_reset(&run->text);
    for (size_t i = 0; i < run->len; i++)
        if (!write_object(run, i)) return NULL;
    text = run->key.how & ENCODE_CACHE_GZIP ? gzip_keep(bytes_of(&run->text))
                                            : blob_from(run->text.at, run->text.len);
    return encode_cache_keep(w, &run->key, text, ENCODE_CACHE_FOR_READ);
}

static err_t add_run(encode_cache_t *w, list_run_t *run, bool is_json, list_items_t *items) {
    items->is_compressing |= items->takes_gzip && pieces_len(&items->pieces) >= GZIP_MIN_BYTES;
    bool is_compressed = items->is_compressing;
    run->key.how = ENCODE_CACHE_RUN | (is_json ? ENCODE_CACHE_JSON : 0) |
                   (items->len ? 0 : ENCODE_CACHE_FIRST) | (is_compressed ? ENCODE_CACHE_GZIP : 0);
    blob_t *text = find_or_write(w, run);
    if (!text) return ERR_CORRUPT;
    if (is_compressed)
        gzip_add_kept(&items->compressed, text);
    else
        pieces_add(&items->pieces, text);
    items->len += run->len;
    return ERR_OK;
}

err_t runs_add(encode_cache_t *w, const kind_t *k, bool is_json, const Api__ListReply *page,
               list_items_t *items) {
    list_run_t run = {.key.kind = k};
    err_t err = ERR_OK;
    for (size_t at = 0; at < page->n_items && !err; at += run.len) {
        run.objects = page->items + at;
        measure(&run, page->n_items - at);
        err = add_run(w, &run, is_json, items);
    }
    text_done(&run.identities);
    text_done(&run.text);
    text_done(&run.object);
    return err;
}

size_t list_items_plain_bytes(const list_items_t *items) {
    return pieces_len(&items->pieces) + items->compressed.plain_len;
}

void list_items_clear(list_items_t *items) {
    pieces_done(&items->pieces);
    text_done(&items->compressed.blocks);
    items->compressed = (gzip_part_t){0};
}

void list_items_done(list_items_t *items) {
    list_items_clear(items);
    *items = (list_items_t){0};
}
