// gzip - packs answers for clients that take them so (RFC 1952). Parts are compressed each by
// itself, so a part can be kept and used in another answer. Pure.
#pragma once
#include "runtime/net/pieces.h"

enum { GZIP_MIN_BYTES = 128 * 1024 }; // smaller answers go as they are, as kube-apiserver's do

typedef struct {
    text_t blocks; // of deflate; none is marked as the last
    size_t plain_len;
    uint32_t crc;
} gzip_part_t;

bool gzip_is_accepted(const char *accept_encoding); // the header; NULL: not given
// Returns true if nearly all of the text looks random, so that it would only be copied.
bool gzip_is_useless(const pieces_t *plain);

blob_t *gzip_keep(bytes_t plain) MUST_USE; // *returned*, for gzip_add_kept
void gzip_add_kept(gzip_part_t *part, const blob_t *kept);

// These three in a row, as a whole file. `middle` and `end` may be empty.
void gzip_pack(const pieces_t *begin, const gzip_part_t *middle, bytes_t end, text_t *out);

// The same in steps. `file` is zeroed at first; the caller may empty file->blocks between steps.
void gzip_begin(gzip_part_t *file);
void gzip_add(gzip_part_t *file, const pieces_t *plain, const gzip_part_t *packed); // in this order
void gzip_end(gzip_part_t *file, bytes_t end);
