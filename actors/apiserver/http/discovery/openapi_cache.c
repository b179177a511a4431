#include "actors/apiserver/http/discovery/openapi_cache.h"
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/custom.h"
#include "runtime/base/hash.h"
#include "runtime/base/version.h"
#include <isa-l/igzip_lib.h>
#include <stdio.h>
#include <zlib.h>

enum { STEP_BYTES = 1 << 20 }; // one call writes about so much JSON
enum { PART_BEGIN, PART_MIDDLE, PART_END, PARTS };
typedef enum { ENTRY_BASE, ENTRY_KIND } openapi_entry_sort_t;

typedef struct {
    openapi_piece_t parts[PARTS]; // without blocks: empty
    openapi_format_t format;
    bool is_used;
    char key[32];
} openapi_entry_t;

// ---- entries ------------------------------------------------------------------------------------
static void drop(openapi_cache_t *cache, openapi_entry_t *entry) {
    map_remove(&cache->entries, entry->key);
    for (size_t i = 0; i < PARTS; i++) {
        cache->bytes -= blob_bytes(entry->parts[i].blocks).len;
        blob_unref(&entry->parts[i].blocks);
    }
    free(entry);
}

static openapi_entry_t entry_of(const openapi_ask_t *ask, openapi_entry_sort_t sort,
                                uint64_t hash) {
    openapi_entry_t entry = {.format = ask->format, .is_used = true};
    snprintf(entry.key, sizeof entry.key, "%u%u%llx", entry.format, sort, (unsigned long long)hash);
    return entry;
}

static const openapi_entry_t *find(const openapi_cache_t *cache, const openapi_entry_t *wanted) {
    openapi_entry_t *entry = map_get(&cache->entries, wanted->key);
    if (entry) entry->is_used = true;
    return entry;
}

static const openapi_entry_t *keep(openapi_cache_t *cache, const openapi_entry_t *made) {
    void *value;
    for (size_t at = 0;
         cache->bytes > OPENAPI_CACHE_MAX_BYTES && map_next(&cache->entries, &at, NULL, &value);)
        if (((openapi_entry_t *)value)->format != made->format) drop(cache, value);
    openapi_entry_t *entry = NEW(openapi_entry_t);
    *entry = *made;
    for (size_t i = 0; i < PARTS; i++) cache->bytes += blob_bytes(entry->parts[i].blocks).len;
    map_put(&cache->entries, entry->key, entry);
    cache->built++;
    return entry;
}

void openapi_cache_age(openapi_cache_t *cache) {
    void *value;
    for (size_t at = 0; map_next(&cache->entries, &at, NULL, &value);) {
        openapi_entry_t *entry = value;
        if (entry->is_used)
            entry->is_used = false;
        else
            drop(cache, entry);
    }
}

void openapi_cache_done(openapi_cache_t *cache) {
    void *value;
    for (size_t at = 0; map_next(&cache->entries, &at, NULL, &value);) drop(cache, value);
    map_done(&cache->entries);
}

// ---- hashes -------------------------------------------------------------------------------------
static uint64_t hash_text(uint64_t hash, const char *text) {
    return hash_fnv64a_more(hash, or_empty(text), strlen(or_empty(text)) + 1);
}

static uint64_t hash_of_base(const openapi_ask_t *ask) {
    if (ask->format == OPENAPI_3_JSON) return openapi_3_hash(ask->scheme, ask->group, ask->version);
    uint64_t hash = hash_fnv64a(version_build(), strlen(version_build()));
    for (size_t i = 0; i < ask->all->len; i++) {
        const group_version_t *one = &ask->all->at[i];
        hash = hash_text(hash_text(hash, one->group), one->version);
        hash = hash_text(hash, one->external ? one->external->schemas : "own");
    }
    return hash;
}

uint64_t openapi_cache_hash(const openapi_ask_t *ask) {
    uint64_t hash = hash_of_base(ask);
    const kind_t *k;
    for (size_t i = 0; ask->format != OPENAPI_3_JSON && (k = scheme_at(ask->scheme, i)); i++)
        if (kind_is_custom(k))
            hash = hash_fnv64a_more(hash, &((const custom_kind_t *)k)->id, sizeof(uint64_t));
    return hash;
}

// ---- pieces -------------------------------------------------------------------------------------
static openapi_piece_t piece_of(const char *at, size_t len) {
    gzip_part_t part = {0};
    blob_t *kept = gzip_keep((bytes_t){(const uint8_t *)at, len});
    gzip_add_kept(&part, kept);
    blob_unref(&kept);
    openapi_piece_t piece = {blob_from(part.blocks.at, part.blocks.len), len, part.crc};
    text_done(&part.blocks);
    return piece;
}

static openapi_piece_t protobuf_of(const char *json) {
    arena_t arena CLEANUP(arena_done) = {0};
    text_t packed CLEANUP(text_done) = TEXT_HEAP;
    err_t err = openapi_2_pack(&arena, bytes_of_str(json), &packed);
    assert(!err); // the document is our own
    return piece_of(packed.at, packed.len);
}

// Both add the bytes of JSON that they had to write to *written.
static const openapi_entry_t *base_entry(openapi_cache_t *cache, const openapi_ask_t *ask,
                                         size_t *written) {
    openapi_entry_t made = entry_of(ask, ENTRY_BASE, hash_of_base(ask));
    const openapi_entry_t *found = find(cache, &made);
    if (found) return found;
    text_t json CLEANUP(text_done) = TEXT_HEAP;
    openapi_cuts_t cuts = ask->format == OPENAPI_3_JSON
                              ? openapi_3(ask->scheme, ask->group, ask->version, &json)
                              : openapi_2(ask->scheme, ask->all, &json);
    const size_t at[] = {0, cuts.paths_end, cuts.schemas_end, json.len};
    if (ask->format == OPENAPI_2_PROTOBUF)
        made.parts[PART_BEGIN] = protobuf_of(json.at);
    else
        for (size_t i = 0; i < PARTS; i++)
            made.parts[i] = piece_of(json.at + at[i], at[i + 1] - at[i]);
    *written += json.len;
    return keep(cache, &made);
}

static const openapi_entry_t *kind_entry(openapi_cache_t *cache, const openapi_ask_t *ask,
                                         const kind_t *k, size_t *written) {
    openapi_entry_t made = entry_of(ask, ENTRY_KIND, ((const custom_kind_t *)k)->id);
    const openapi_entry_t *found = find(cache, &made);
    if (found) return found;
    arena_t arena CLEANUP(arena_done) = {0};
    text_t paths = {.arena = &arena}, schemas = {.arena = &arena};
    openapi_custom_parts(k, ask->format != OPENAPI_3_JSON, &paths, &schemas);
    if (ask->format == OPENAPI_2_PROTOBUF) {
        made.parts[PART_BEGIN] = protobuf_of(
            arena_printf(&arena, "{\"paths\":{%s},\"definitions\":{%s}}", paths.at, schemas.at));
    } else { // the base has members before these
        made.parts[PART_BEGIN] = piece_of(arena_printf(&arena, ",%s", paths.at), paths.len + 1);
        made.parts[PART_MIDDLE] =
            piece_of(arena_printf(&arena, ",%s", schemas.at), schemas.len + 1);
    }
    *written += paths.len + schemas.len;
    return keep(cache, &made);
}

// ---- documents ----------------------------------------------------------------------------------
static openapi_piece_t piece_ref(openapi_piece_t piece) {
    blob_ref(piece.blocks);
    return piece;
}

static void add_entry(openapi_build_t *build, const openapi_entry_t *entry) {
    const openapi_piece_t *parts = entry->parts;
    vec_push(&build->pieces, piece_ref(parts[PART_BEGIN]));
    if (parts[PART_MIDDLE].blocks) vec_push(&build->schemas, piece_ref(parts[PART_MIDDLE]));
    if (parts[PART_END].blocks) build->end = piece_ref(parts[PART_END]);
}

static bool has_custom_kind(const openapi_ask_t *ask, const kind_t *k) {
    return kind_is_custom(k) && (ask->format != OPENAPI_3_JSON ||
                                 (streq(k->group, ask->group) && streq(k->version, ask->version)));
}

static void gather(openapi_build_t *build) {
    for (size_t i = 0; i < build->schemas.len; i++) vec_push(&build->pieces, build->schemas.at[i]);
    vec_reset(&build->schemas);
    if (build->end.blocks) vec_push(&build->pieces, build->end);
    build->end.blocks = NULL;
}

bool openapi_build_step(openapi_build_t *build, openapi_cache_t *cache, const openapi_ask_t *ask) {
    size_t written = 0;
    if (!build->pieces.len) add_entry(build, base_entry(cache, ask, &written));
    for (const kind_t *k; (k = scheme_at(ask->scheme, build->next_kind)); build->next_kind++) {
        if (!has_custom_kind(ask, k)) continue;
        if (written >= STEP_BYTES) return false;
        add_entry(build, kind_entry(cache, ask, k, &written));
    }
    gather(build);
    return true;
}

pieces_t openapi_build_gzip(const openapi_build_t *build) {
    enum { HEADER_BYTES = 10 };
    gzip_part_t sums = {0};
    for (size_t i = 0; i < build->pieces.len; i++) {
        const openapi_piece_t *piece = &build->pieces.at[i];
        sums.crc = (uint32_t)crc32_combine(sums.crc, piece->crc, (z_off_t)piece->plain_len);
        sums.plain_len += piece->plain_len;
    }
    text_t frame CLEANUP(text_done) = TEXT_HEAP; // the file without its blocks
    gzip_pack(&(pieces_t){0}, &sums, (bytes_t){0}, &frame);
    pieces_t file = {0};
    text_addn(&file.own, frame.at, HEADER_BYTES);
    for (size_t i = 0; i < build->pieces.len; i++) pieces_add(&file, build->pieces.at[i].blocks);
    text_addn(&file.own, frame.at + HEADER_BYTES, frame.len - HEADER_BYTES);
    return file;
}

size_t openapi_build_read(openapi_build_t *build, uint8_t *out, size_t max) {
    if (!build->inflater) isal_inflate_init(build->inflater = NEW(struct inflate_state));
    struct inflate_state *z = build->inflater;
    z->next_out = out;
    z->avail_out = (uint32_t)max;
    for (;;) {
        int code = isal_inflate(z);
        assert(code == ISAL_DECOMP_OK);
        if (!z->avail_out || build->next_piece == build->pieces.len) return max - z->avail_out;
        blob_t *blocks = build->pieces.at[build->next_piece++].blocks;
        z->next_in = blocks->at;
        z->avail_in = (uint32_t)blocks->len;
    }
}

void openapi_build_done(openapi_build_t *build) {
    gather(build);
    for (size_t i = 0; i < build->pieces.len; i++) blob_unref(&build->pieces.at[i].blocks);
    vec_done(&build->pieces);
    vec_done(&build->schemas);
    free(build->inflater);
}
