#include "cli/launcher/archive.h"
#include "runtime/base/vec.h"
#include <zstd.h>

enum {
    BLOCK_BYTES = 512,
    MODE_AT = 100,
    SIZE_AT = 124,
    TYPE_AT = 156,
    TARGET_AT = 157,
    ENTRY_BYTES_MAX = 256 << 20,
};

struct archive_reader {
    ZSTD_DStream *stream;
    ZSTD_inBuffer in;
    bool has_ended;
    VEC(uint8_t) content;
};

uint64_t archive_bytes(bytes_t packed) {
    unsigned long long bytes = ZSTD_getFrameContentSize(packed.at, packed.len);
    return bytes >= ZSTD_CONTENTSIZE_ERROR ? 0 : bytes;
}

archive_reader_t *archive_reader_new(bytes_t packed) {
    archive_reader_t *r = NEW(archive_reader_t);
    r->stream = ZSTD_createDStream();
    r->in = (ZSTD_inBuffer){.src = packed.at, .size = packed.len};
    assert(r->stream);
    return r;
}

void archive_reader_destroy(archive_reader_t **reader) {
    archive_reader_t *r = x_steal(reader);
    if (!r) return;
    ZSTD_freeDStream(r->stream);
    vec_done(&r->content);
    free(r);
}

// Fills `out`, unless the archive ends before.
static err_t decompress(archive_reader_t *r, ZSTD_outBuffer *out, why_t *why) {
    while (out->pos < out->size && !r->has_ended) {
        size_t code = ZSTD_decompressStream(r->stream, out, &r->in);
        if (ZSTD_isError(code)) return why_set(why, ERR_CORRUPT, "%s", ZSTD_getErrorName(code));
        r->has_ended = code == 0;
        if (code && r->in.pos == r->in.size && out->pos < out->size)
            return why_set(why, ERR_CORRUPT, "the archive ends too early");
    }
    return ERR_OK;
}

static err_t read_exactly(archive_reader_t *r, void *into, size_t len, why_t *why) {
    ZSTD_outBuffer out = {.dst = into, .size = len};
    err_t err = decompress(r, &out, why);
    return err || out.pos == len ? err : why_set(why, ERR_CORRUPT, "an entry is incomplete");
}

static err_t read_rest(archive_reader_t *r, why_t *why) {
    char padding[BLOCK_BYTES];
    err_t err = ERR_OK;
    while (!err && !r->has_ended)
        err = decompress(r, &(ZSTD_outBuffer){.dst = padding, .size = sizeof padding}, why);
    return err;
}

err_t archive_reader_next(archive_reader_t *r, archive_entry_t *ret_entry, why_t *why) {
    char header[BLOCK_BYTES + 1] = {0};
    archive_entry_t *e = ret_entry;
    *e = (archive_entry_t){.kind = ARCHIVE_END};
    err_t err = read_exactly(r, header, BLOCK_BYTES, why);
    if (err || !*header) return err ? err : read_rest(r, why);
    memcpy(e->name, header, ARCHIVE_NAME_MAX);
    memcpy(e->target, header + TARGET_AT, ARCHIVE_NAME_MAX);
    e->is_program = strtoul(header + MODE_AT, NULL, 8) & 0100;
    char type = header[TYPE_AT];
    e->kind = type == '0' ? ARCHIVE_FILE : type == '2' ? ARCHIVE_LINK : ARCHIVE_FOLDER;
    size_t len = strtoull(header + SIZE_AT, NULL, 8);
    if (!type || !strchr("025", type) || len > ENTRY_BYTES_MAX || *e->name == '/' ||
        strstr(e->name, ".."))
        return why_set(why, ERR_CORRUPT, "the header of an entry is wrong");
    size_t padded = (len + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    vec_reserve(&r->content, padded + 1);
    e->content = (bytes_t){r->content.at, len};
    return read_exactly(r, r->content.at, padded, why);
}
