// openapi_cache - builds /openapi/v2 and the documents of /openapi/v3 from pieces, and keeps these.
//
//     base, begin │ paths of each custom kind │ base, middle │ their schemas │ base, end
//
// The base has the compiled kinds. Each piece is kept as blocks of deflate. All answers share them,
// and a changed definition costs only its own. Pure.
#pragma once
#include "actors/apiserver/http/discovery/group_versions.h"
#include "runtime/base/map.h"
#include "runtime/net/gzip.h"

// Above this size, the cache keeps only the pieces of the format that it is building.
enum { OPENAPI_CACHE_MAX_BYTES = 12 << 20 };

typedef struct {
    map_t entries;
    size_t bytes;
    uint64_t built; // entries so far
} openapi_cache_t;
// Drops the pieces that were not used since the last call.
void openapi_cache_age(openapi_cache_t *cache);
void openapi_cache_done(openapi_cache_t *cache);

typedef enum { OPENAPI_3_JSON, OPENAPI_2_JSON, OPENAPI_2_PROTOBUF } openapi_format_t;
typedef struct {
    const scheme_t *scheme;
    openapi_format_t format;
    const char *group, *version; // for OpenAPI 3
    const group_versions_t *all; // for OpenAPI 2
} openapi_ask_t;
// Returns a number that changes with the content of the document. 0: there is no such document.
uint64_t openapi_cache_hash(const openapi_ask_t *ask);

typedef struct {
    blob_t *blocks;
    size_t plain_len;
    uint32_t crc;
} openapi_piece_t;

// One answer with a document. It is zeroed at first.
typedef struct {
    VEC(openapi_piece_t) pieces, schemas; // `schemas` and `end` move to `pieces` at last
    openapi_piece_t end;
    size_t next_kind, next_piece;
    struct inflate_state *inflater;
} openapi_build_t;
// Does a limited amount of work on a document that exists. Returns true when it is complete;
// otherwise call it again, with the same scheme. Only the first call reads ask->all.
bool openapi_build_step(openapi_build_t *build, openapi_cache_t *cache, const openapi_ask_t *ask);
// Returns a complete document as a gzip file, without copying it.
pieces_t openapi_build_gzip(const openapi_build_t *build) MUST_USE;
// Or unpacks its next bytes. Returns how many there are; fewer than `max` at the end.
size_t openapi_build_read(openapi_build_t *build, uint8_t *out, size_t max);
void openapi_build_done(openapi_build_t *build);
