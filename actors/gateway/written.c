// Two generations: what is asked for moves to the young one, the old one is dropped as a whole.
// An entry is found by the hash of the whole object. Users can make objects with equal hashes, so
// its identity is compared too, which the API server gives.
#include "actors/gateway/written.h"
#include "actors/gateway/zeros.h"
#include "runtime/api/codec.h"
#include "runtime/api/packed.h"
#include "runtime/base/hash.h"

typedef struct {
    const kind_t *kind;
    blob_t *bytes;
    bool is_json;
    size_t identity_len;
    uint8_t identity[];
} written_one_t;

static void forget(written_one_t *one) {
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

void written_age(written_t *w) {
    drop(&w->old);
    w->old = w->young;
    w->young = (imap_t){0};
    w->old_bytes = w->young_bytes;
    w->young_bytes = 0;
}

void written_done(written_t *w) {
    drop(&w->old);
    drop(&w->young);
    blob_unref(&w->unkept);
    arena_done(&w->scratch);
}

static bool is_it(const written_one_t *one, const kind_t *k, bool is_json, bytes_t identity) {
    return one && one->kind == k && one->is_json == is_json &&
           bytes_eq((bytes_t){one->identity, one->identity_len}, identity);
}

static written_one_t *write_one(written_t *w, const kind_t *k, bool is_json, bytes_t packed,
                                bytes_t identity) {
    text_t out = {.arena = &w->scratch};
    written_one_t *one = NULL;
    text_reserve(&out, 3 * packed.len);
    if (is_json ? json_write_packed(k->type, packed, &out) : zeros_fill(k->type, packed, &out)) {
        one = mem_new(sizeof *one + identity.len);
        *one = (written_one_t){k, blob_from(out.at, out.len), is_json, identity.len};
        memcpy(one->identity, identity.at, identity.len);
    }
    arena_clear(&w->scratch);
    return one;
}

static size_t size_of(const written_one_t *one) {
    return sizeof *one + one->identity_len + one->bytes->len;
}

static bool has_room(const written_t *w, const written_one_t *one, size_t max) {
    return w->young_bytes + w->old_bytes + size_of(one) <= max;
}

static blob_t *keep(written_t *w, uint64_t hash, written_one_t *one) {
    forget(imap_put(&w->young, hash, one));
    w->young_bytes += size_of(one);
    return one->bytes;
}

static blob_t *find_or_write(written_t *w, const kind_t *k, bool is_json, bytes_t packed,
                             written_use_t use) {
    uint64_t hash = hash_object(packed.at, packed.len) + is_json;
    bytes_t identity = packed_identity(packed);
    written_one_t *one = imap_get(&w->young, hash);
    if (is_it(one, k, is_json, identity)) return one->bytes;
    one = imap_get(&w->old, hash);
    if (is_it(one, k, is_json, identity)) {
        imap_remove(&w->old, hash);
        w->old_bytes -= size_of(one);
        return keep(w, hash, one);
    }
    one = write_one(w, k, is_json, packed, identity);
    if (!one) return NULL;
    if (use == WRITTEN_FOR_WATCH) {
        while (w->young_bytes + w->old_bytes && !has_room(w, one, WRITTEN_MAX_BYTES))
            written_age(w);
        return keep(w, hash, one);
    }
    if (has_room(w, one, WRITTEN_READS_MAX_BYTES)) return keep(w, hash, one);
    blob_unref(&w->unkept);
    w->unkept = blob_ref(one->bytes);
    forget(one);
    return w->unkept;
}

blob_t *written_json(written_t *w, const kind_t *k, bytes_t packed, written_use_t use) {
    return find_or_write(w, k, true, packed, use);
}

blob_t *written_protobuf(written_t *w, const kind_t *k, bytes_t packed, written_use_t use) {
    return find_or_write(w, k, false, packed, use);
}
