#include "actors/controllers/helm/helm_revision.h"
#include "runtime/format/base64.h"
#include "runtime/net/gzip.h"
#include <zlib.h>

#define STATUS "\"status\":\""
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

static bool read_json(arena_t *arena, bytes_t stored, text_t *out) {
    size_t len = 0;
    char *packed =
        stored.len ? base64_decode(arena, (const char *)stored.at, stored.len, &len) : NULL;
    return packed && unpack(packed, len, out);
}

// It is the last member, behind the chart and the values, which may have any key.
bool helm_revision_is_server_side(arena_t *arena, bytes_t stored) {
    CLEANUP(text_done) text_t json = TEXT_HEAP;
    return read_json(arena, stored, &json) &&
           has_suffix(text_str(&json), ",\"apply_method\":\"ssa\"}");
}

const char *helm_revision_as_failed(arena_t *arena, bytes_t stored) {
    CLEANUP(text_done) text_t json = TEXT_HEAP;
    if (!read_json(arena, stored, &json)) return NULL;
    // The release's own status comes before the chart and the values.
    const char *status = strstr(text_str(&json), STATUS);
    if (!status) return NULL;
    status += strlen(STATUS);
    if (!has_prefix(status, "deployed\"") && !has_prefix(status, "pending-") &&
        !has_prefix(status, "uninstalling"))
        return NULL;
    CLEANUP(pieces_done) pieces_t changed = {0};
    CLEANUP(text_done) text_t file = TEXT_HEAP;
    text_addn(&changed.own, json.at, (size_t)(status - json.at));
    text_add(&changed.own, "failed");
    text_add(&changed.own, status + strcspn(status, "\""));
    gzip_pack(&changed, &(gzip_part_t){0}, (bytes_t){0}, &file);
    return base64_encode(arena, file.at, file.len);
}
