// archive - reads the entries of a ustar archive that is compressed by zstd.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/why.h"

enum { ARCHIVE_NAME_MAX = 100 };

typedef enum { ARCHIVE_END, ARCHIVE_FILE, ARCHIVE_LINK, ARCHIVE_FOLDER } archive_kind_t;

typedef struct {
    archive_kind_t kind;
    char name[ARCHIVE_NAME_MAX + 1];   // relative, and without ".."
    char target[ARCHIVE_NAME_MAX + 1]; // of a link
    bool is_program;
    bytes_t content; // borrowed until the next call; it may be changed
} archive_entry_t;

typedef struct archive_reader archive_reader_t;

// Returns the size after decompression; 0: it is not known.
uint64_t archive_bytes(bytes_t packed);

// `packed` is borrowed for the reader's life.
archive_reader_t *archive_reader_new(bytes_t packed) MUST_USE;
// ERR_CORRUPT. The checksum is verified before the call returns ARCHIVE_END.
err_t archive_reader_next(archive_reader_t *reader, archive_entry_t *ret_entry,
                          why_t *why) MUST_USE;
void archive_reader_destroy(archive_reader_t **reader);
