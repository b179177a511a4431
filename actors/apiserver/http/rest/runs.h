// runs - the items of a list, written and kept in runs of about 50 objects. Pure.
//
// A run ends after an object whose hash says so, or with the page. So a change, a new object or a
// deleted one leaves the runs around it as they were, and the next list writes only a few anew.
// For a client that takes gzip, the runs after the first GZIP_MIN_BYTES are kept compressed.
#pragma once
#include "actors/apiserver/http/rest/encode_cache.h"
#include "runtime/net/gzip.h"
#include "troupe/api.pb-c.h"

// Zeroed at first.
typedef struct {
    bool takes_gzip;
    bool is_compressing; // all further runs are compressed
    size_t len;
    pieces_t pieces;
    gzip_part_t compressed; // follows the pieces
} list_items_t;

// Objects of a compiled kind: as JSON with commas, or as field 2 of a list in protobuf.
// ERR_CORRUPT: one cannot be read.
err_t runs_add(encode_cache_t *w, const kind_t *k, bool is_json, const Api__ListReply *page,
               list_items_t *items) MUST_USE;
size_t list_items_plain_bytes(const list_items_t *items); // before compression
void list_items_clear(list_items_t *items);               // frees the text; more items may follow
void list_items_done(list_items_t *items);
