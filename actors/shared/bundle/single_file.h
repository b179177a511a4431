// single_file - reads the end of the single file, which says what the file holds.
//
//     ┌──────────┬──────────────────────┬────────────────────────────────────────┐
//     │ launcher │ tar archive, in zstd │ "troupe-file 1 NAME ARCH BYTES" and    │
//     │          │ of BYTES bytes       │ spaces, 128 bytes in all               │
//     └──────────┴──────────────────────┴────────────────────────────────────────┘
#pragma once
#include "runtime/base/why.h"

enum { SINGLE_FILE_END_BYTES = 128, SINGLE_FILE_WORD_MAX = 64 };

typedef struct {
    char name[SINGLE_FILE_WORD_MAX]; // of the version's folder: "VERSION-HASH"
    char arch[SINGLE_FILE_WORD_MAX]; // "amd64" or "arm64"
    int64_t archive_offset, archive_bytes;
} single_file_t;

// ERR_MALFORMED: it is another file, or an incomplete one. `path` is for the message.
err_t single_file_read(int fd, const char *path, single_file_t *ret_file, why_t *why) MUST_USE;
// Returns whether the text may name a version's folder.
bool single_file_is_name(const char *name);
