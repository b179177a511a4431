#include "actors/apiserver/http/rest/runs.h"
#include "actors/apiserver/http/rest/protobuf_defaults.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/hash.h"

// Shorter runs are written anew less often, and compress worse.
enum { RUN_MIN_OBJECTS = 16, RUN_END_ODDS = 32, RUN_MAX_BYTES = 256 * 1024, ITEMS_FIELD = 2 };
enum { RUNS_AT_ONCE = 16 }; // in a thread pool

typedef struct {
    encode_cache_key_t key;
    const ProtobufCBinaryData *objects;
    size_t len;
    text_t identities, text, object; // used again by the next run
    blob_t *result;                  // one reference; NULL: not written yet, or unreadable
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

static void write_run(void *arg, size_t item, size_t thread) {
    list_run_t *run = ((list_run_t **)arg)[item];
    text_reset(&run->text);
    for (size_t i = 0; i < run->len; i++)
        if (!write_object(run, i)) return;
    run->result = run->key.how & ENCODE_CACHE_GZIP ? gzip_keep(bytes_of(&run->text))
                                                   : blob_from(run->text.at, run->text.len);
}

static void find_or_write(encode_cache_t *w, list_run_t *runs, size_t len) {
    list_run_t *missing[RUNS_AT_ONCE];
    size_t count = 0;
    for (size_t i = 0; i < len; i++) {
        runs[i].result = blob_ref(encode_cache_find(w, &runs[i].key));
        if (!runs[i].result) missing[count++] = &runs[i];
    }
    thread_pool_run(w->pool, &w->run_ns, write_run, missing, count);
    for (size_t i = 0; i < count; i++)
        if (missing[i]->result)
            encode_cache_keep(w, &missing[i]->key, blob_ref(missing[i]->result),
                              ENCODE_CACHE_FOR_READ);
}

static err_t add_runs(list_run_t *runs, size_t len, list_items_t *items) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < len; i++) {
        if (!runs[i].result) err = ERR_CORRUPT;
        if (!err && items->is_compressing) gzip_add_kept(&items->compressed, runs[i].result);
        if (!err && !items->is_compressing) pieces_add(&items->pieces, runs[i].result);
        if (!err) items->len += runs[i].len;
        blob_unref(&runs[i].result);
    }
    return err;
}

err_t runs_add(encode_cache_t *w, const kind_t *k, bool is_json, const Api__ListReply *page,
               list_items_t *items) {
    list_run_t runs[RUNS_AT_ONCE] = {0};
    err_t err = ERR_OK;
    for (size_t at = 0; at < page->n_items && !err;) {
        items->is_compressing |= items->takes_gzip && pieces_len(&items->pieces) >= GZIP_MIN_BYTES;
        unsigned how = ENCODE_CACHE_RUN | (is_json ? ENCODE_CACHE_JSON : 0) |
                       (items->is_compressing ? ENCODE_CACHE_GZIP : 0);
        // Until compression begins, the form of a run depends on the size of those before it.
        size_t max = w->pool && (items->is_compressing || !items->takes_gzip) ? RUNS_AT_ONCE : 1;
        size_t len = 0;
        for (; len < max && at < page->n_items; at += runs[len++].len) {
            runs[len].key.kind = k;
            runs[len].key.how = how | (items->len || len ? 0 : ENCODE_CACHE_FIRST);
            runs[len].objects = page->items + at;
            measure(&runs[len], page->n_items - at);
        }
        find_or_write(w, runs, len);
        err = add_runs(runs, len, items);
    }
    for (size_t i = 0; i < RUNS_AT_ONCE; i++) {
        text_done(&runs[i].identities);
        text_done(&runs[i].text);
        text_done(&runs[i].object);
    }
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
