#include "runtime/api/codec/json_values.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node_numbers.h"
#include "runtime/base/utf8.h"
#include "runtime/format/base64.h"
#include "runtime/format/json_plain.h"
#include "runtime/format/rfc3339.h"
#include <math.h>

// ---- numbers ------------------------------------------------------------------------------------
void json_write_int(text_t *out, int64_t v) {
    char digits[24];
    size_t at = sizeof digits;
    uint64_t rest = v < 0 ? -(uint64_t)v : (uint64_t)v;
    do digits[--at] = (char)('0' + rest % 10);
    while (rest /= 10);
    if (v < 0) digits[--at] = '-';
    text_addn(out, digits + at, sizeof digits - at);
}

void json_write_double(text_t *out, double v) {
    if (!isfinite(v)) v = 0; // JSON has no form for it; nothing we read can hold it
    node_write_double(out, v);
}

// ---- strings ------------------------------------------------------------------------------------
void json_write_time(text_t *out, int64_t seconds, int32_t nanos, int digits) {
    char text[TIME_TEXT_MAX + 2];
    text[0] = '"';
    size_t len = rfc3339_print(seconds, nanos, digits, text + 1);
    text[len + 1] = '"';
    text_addn(out, text, len + 2);
}

void json_write_base64(text_t *out, bytes_t bytes) {
    size_t len = base64_size(bytes.len);
    char *to = text_extend(out, len + 2);
    if (!to) return;
    to[0] = to[len + 1] = '"';
    base64_print(bytes.at, bytes.len, to + 1);
}

// ---- raw JSON -----------------------------------------------------------------------------------
// Behind a key that json_write_string would write just so. NULL: it is none.
static const uint8_t *skip_plain_key(const uint8_t *at, const uint8_t *end) {
    if (at == end || *at++ != '"') return NULL;
    for (;; at += 2) {
        at += json_plain_len((const char *)at, (size_t)(end - at));
        if (end - at < 2 || at[0] != '\\' || at[1] != '"') break;
    }
    return end - at >= 2 && at[0] == '"' && at[1] == ':' ? at + 2 : NULL;
}

// Behind compact maps with nothing but maps in them, as managedFields has. NULL: something else.
static const uint8_t *skip_plain_maps(const uint8_t *at, const uint8_t *end, int depth) {
    if (depth == NODE_DEPTH_MAX || end - at < 2 || *at != '{') return NULL;
    if (at[1] == '}') return at + 2;
    do {
        at = skip_plain_key(at + 1, end);
        if (at) at = skip_plain_maps(at, end, depth + 1);
        if (!at || at == end) return NULL;
    } while (*at == ',');
    return *at == '}' ? at + 1 : NULL;
}

bool json_is_plain_maps(bytes_t json) {
    return json.len && skip_plain_maps(json.at, json.at + json.len, 1) == json.at + json.len &&
           utf8_is_valid((const char *)json.at, json.len);
}

// Raw JSON was checked and made compact when it was read; from protobuf it may be anything.
void json_write_raw(text_t *out, bytes_t json) {
    if (json_is_plain_maps(json)) {
        text_addn(out, json.at, json.len);
        return;
    }
    arena_t arena CLEANUP(arena_done) = {0};
    node_t *tree;
    if (!json.len ||
        node_parse_json(&arena, (const char *)json.at, json.len, CODEC_NODES_MAX, &tree, NULL))
        text_add(out, "null");
    else
        node_write_json(tree, out);
}
