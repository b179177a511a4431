#include "actors/controllers/helm/helm_revision.h"
#include "runtime/format/base64.h"
#include "runtime/net/gzip.h"
#include <zlib.h>

#define DEPLOYED "\"status\":\"deployed\""
#define FAILED   "\"status\":\"failed\""
enum { JSON_MAX_BYTES = 32 << 20, STEP_BYTES = 16 << 10, GZIP_WINDOW_BITS = 16 + MAX_WBITS };

static bool unpack(char *packed, size_t len, text_t *out) {
    z_stream stream = {.next_in = (Bytef *)packed, .avail_in = (uInt)len};
    int code = inflateInit2(&stream, GZIP_WINDOW_BITS);
    while (code == Z_OK && out->len < JSON_MAX_BYTES) {
        Bytef step[STEP_BYTES];
        stream.next_out = step;
        stream.avail_out = sizeof step;
        code = inflate(&stream, Z_NO_FLUSH);
        text_addn(out, step, sizeof step - stream.avail_out);
    }
    inflateEnd(&stream);
    return code == Z_STREAM_END;
}

const char *helm_revision_as_failed(arena_t *arena, bytes_t stored) {
    size_t len = 0;
    char *packed =
        stored.len ? base64_decode(arena, (const char *)stored.at, stored.len, &len) : NULL;
    CLEANUP(text_done) text_t json = TEXT_HEAP;
    if (!packed || !unpack(packed, len, &json)) return NULL;
    // The release's own status comes before the chart and the values, which may have any key.
    const char *status = strstr(text_str(&json), "\"status\":");
    if (!status || !has_prefix(status, DEPLOYED)) return NULL;
    CLEANUP(pieces_done) pieces_t changed = {0};
    CLEANUP(text_done) text_t file = TEXT_HEAP;
    text_addn(&changed.own, json.at, (size_t)(status - json.at));
    text_add(&changed.own, FAILED);
    text_add(&changed.own, status + strlen(DEPLOYED));
    gzip_pack(&changed, &(gzip_part_t){0}, (bytes_t){0}, &file);
    return base64_encode(arena, file.at, file.len);
}
