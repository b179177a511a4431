// pieces - a long text in parts, some of which others have as well. They are not copied: a list
// consists of the JSON that is kept of its objects (encode_cache.h).
//
//     pieces_t list = {0};
//     text_add(&list.own, "[");
//     pieces_add(&list, json);       a blob
//     text_add(&list.own, "]");
//     pieces_done(&list);
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include <sys/uio.h>

typedef struct {
    blob_t *blob;
    size_t own_end; // of what stands before it
} piece_t;

typedef struct {
    text_t own; // what is not shared; add to it
    VEC(piece_t) shared;
    size_t shared_bytes;
} pieces_t;

void pieces_add(pieces_t *p, blob_t *blob);    // holds a reference
void pieces_move(pieces_t *p, pieces_t *from); // to the end of `p`; `from` is empty then
size_t pieces_len(const pieces_t *p);
// In order, *returned*; valid until the pieces change.
struct iovec *pieces_vectors(const pieces_t *p, size_t *ret_len) MUST_USE;
void pieces_join(const pieces_t *p, text_t *out);
void pieces_done(pieces_t *p);
