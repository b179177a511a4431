// Frames (all numbers are big-endian):
//
//     control  1 | version 3 (15 bits) | type (16) | flags (8) | length (24) | fields
//     data     0 | stream (31)                     | flags (8) | length (24) | bytes
//
// Headers are packed with zlib, one state for the whole connection, and begin with a dictionary.
#include "runtime/net/spdy_server.h"
#include "runtime/base/map.h"
#include "runtime/net/spdy.h"
#include <zlib.h>

enum { FRAME_HEAD = 8, VERSION_BITS = 0x8003, FLAG_FIN = 1 };
typedef enum {
    FRAME_SYN_STREAM = 1,
    FRAME_SYN_REPLY = 2,
    FRAME_RST_STREAM = 3,
    FRAME_PING = 6,
    FRAME_GOAWAY = 7,
    FRAME_HEADERS = 8,
} spdy_frame_type_t;

struct spdy_server {
    spdy_handler_t handler;
    void *arg;
    z_stream unpacker, packer; // of headers
    imap_t open;               // streams that the client has not ended
    uint32_t last_id;          // of the client's streams
    // Of the data frame that is being read.
    uint32_t data_stream, data_left;
    bool is_in_data, data_ends;
    text_t answers;
};

// ---- the dictionary -----------------------------------------------------------------------------
static const char *const dictionary_words[] = {"options",
                                               "head",
                                               "post",
                                               "put",
                                               "delete",
                                               "trace",
                                               "accept",
                                               "accept-charset",
                                               "accept-encoding",
                                               "accept-language",
                                               "accept-ranges",
                                               "age",
                                               "allow",
                                               "authorization",
                                               "cache-control",
                                               "connection",
                                               "content-base",
                                               "content-encoding",
                                               "content-language",
                                               "content-length",
                                               "content-location",
                                               "content-md5",
                                               "content-range",
                                               "content-type",
                                               "date",
                                               "etag",
                                               "expect",
                                               "expires",
                                               "from",
                                               "host",
                                               "if-match",
                                               "if-modified-since",
                                               "if-none-match",
                                               "if-range",
                                               "if-unmodified-since",
                                               "last-modified",
                                               "location",
                                               "max-forwards",
                                               "pragma",
                                               "proxy-authenticate",
                                               "proxy-authorization",
                                               "range",
                                               "referer",
                                               "retry-after",
                                               "server",
                                               "te",
                                               "trailer",
                                               "transfer-encoding",
                                               "upgrade",
                                               "user-agent",
                                               "vary",
                                               "via",
                                               "warning",
                                               "www-authenticate",
                                               "method",
                                               "get",
                                               "status",
                                               "200 OK",
                                               "version",
                                               "HTTP/1.1",
                                               "url",
                                               "public",
                                               "set-cookie",
                                               "keep-alive",
                                               "origin"};
static const char dictionary_end[] =
    "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505"
    "203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 "
    "Unauthorized403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service "
    "UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, "
    "Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xml,"
    "application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,"
    "sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.";

static uint32_t number_at(const uint8_t *at) {
    return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

void spdy_dictionary(text_t *out) {
    for (size_t i = 0; i < LENGTH_OF(dictionary_words); i++) {
        spdy_add_number(out, (uint32_t)strlen(dictionary_words[i]), 4);
        text_add(out, dictionary_words[i]);
    }
    text_add(out, dictionary_end);
}

// Z_OK, or an error: the headers were packed with another one.
static int set_dictionary(z_stream *unpacker) {
    text_t dictionary = TEXT_HEAP;
    spdy_dictionary(&dictionary);
    int err = inflateSetDictionary(unpacker, (const Bytef *)dictionary.at, (uInt)dictionary.len);
    text_done(&dictionary);
    return err;
}

// ---- life ---------------------------------------------------------------------------------------
spdy_server_t *spdy_server_new(const spdy_handler_t *handler, void *arg) {
    spdy_server_t *s = NEW(spdy_server_t);
    s->handler = *handler;
    s->arg = arg;
    enum { SMALLEST_WINDOW = 9, SMALLEST_MEMORY = 1 }; // replies have no headers
    int err = inflateInit(&s->unpacker);
    assert(err == Z_OK);
    err = deflateInit2(&s->packer, Z_BEST_SPEED, Z_DEFLATED, SMALLEST_WINDOW, SMALLEST_MEMORY,
                       Z_DEFAULT_STRATEGY);
    assert(err == Z_OK);
    return s;
}

void spdy_server_destroy(spdy_server_t **spdy) {
    spdy_server_t *s = *spdy;
    if (!s) return;
    inflateEnd(&s->unpacker);
    deflateEnd(&s->packer);
    imap_done(&s->open);
    text_done(&s->answers);
    free(s);
    *spdy = NULL;
}

// ---- writing ------------------------------------------------------------------------------------
static void add_control(text_t *out, spdy_frame_type_t type, uint32_t flags_and_length) {
    spdy_add_number(out, (uint32_t)VERSION_BITS << 16 | type, 4);
    spdy_add_number(out, flags_and_length, 4);
}

void spdy_server_send(uint32_t stream, bytes_t data, bool ends, text_t *out) {
    enum { PIECE_MAX = 1 << 20 }; // lengths have 24 bits
    do {
        size_t len = data.len < PIECE_MAX ? data.len : PIECE_MAX;
        bool is_last = len == data.len;
        spdy_add_number(out, stream, 4);
        spdy_add_number(out, (uint32_t)(ends && is_last ? FLAG_FIN : 0) << 24 | (uint32_t)len, 4);
        text_addn(out, data.at, len);
        data = (bytes_t){data.at + len, data.len - len};
    } while (data.len);
}

void spdy_server_reset(uint32_t stream, text_t *out) {
    enum { STATUS_CANCEL = 5 };
    add_control(out, FRAME_RST_STREAM, 8);
    spdy_add_number(out, stream, 4);
    spdy_add_number(out, STATUS_CANCEL, 4);
}

// A reply has no headers: their number, 0, is packed.
static void add_reply(spdy_server_t *s, uint32_t stream) {
    static const uint8_t none[4] = {0};
    uint8_t packed[64];
    s->packer.next_in = (Bytef *)none;
    s->packer.avail_in = sizeof none;
    s->packer.next_out = packed;
    s->packer.avail_out = sizeof packed;
    int err = deflate(&s->packer, Z_SYNC_FLUSH);
    assert(err == Z_OK && s->packer.avail_out);
    size_t len = sizeof packed - s->packer.avail_out;
    add_control(&s->answers, FRAME_SYN_REPLY, (uint32_t)(4 + len));
    spdy_add_number(&s->answers, stream, 4);
    text_addn(&s->answers, packed, len);
}

void spdy_server_take_answers(spdy_server_t *s, text_t *out) {
    text_addn(out, text_str(&s->answers), s->answers.len);
    text_reset(&s->answers);
}

// ---- headers ------------------------------------------------------------------------------------
static err_t unpack(spdy_server_t *s, bytes_t packed, text_t *out, why_t *why) {
    uint8_t piece[4096];
    s->unpacker.next_in = (Bytef *)packed.at;
    s->unpacker.avail_in = (uInt)packed.len;
    int err;
    do {
        s->unpacker.next_out = piece;
        s->unpacker.avail_out = sizeof piece;
        err = inflate(&s->unpacker, Z_SYNC_FLUSH);
        if (err == Z_NEED_DICT) {
            err = set_dictionary(&s->unpacker);
            continue;
        }
        text_addn(out, piece, sizeof piece - s->unpacker.avail_out);
        if (out->len > SPDY_HEADERS_MAX_BYTES)
            return why_set(why, ERR_MALFORMED, "SPDY: headers are too large");
    } while (err == Z_OK && (s->unpacker.avail_in || !s->unpacker.avail_out));
    // Z_BUF_ERROR: there is nothing more to do.
    return err == Z_OK || err == Z_BUF_ERROR
               ? ERR_OK
               : why_set(why, ERR_MALFORMED, "SPDY: headers cannot be unpacked");
}

// A length and so many bytes. False: they are not there.
static bool take_string(arena_t *arena, bytes_t *from, const char **ret) {
    if (from->len < 4) return false;
    uint32_t len = number_at(from->at);
    if (len > from->len - 4) return false;
    *ret = arena_strndup(arena, (const char *)from->at + 4, len);
    *from = (bytes_t){from->at + 4 + len, from->len - 4 - len};
    return true;
}

static err_t read_headers(spdy_server_t *s, arena_t *arena, bytes_t packed, spdy_header_t **ret,
                          why_t *why) {
    text_t block = {.arena = arena};
    err_t err = unpack(s, packed, &block, why);
    if (err) return err;
    bytes_t left = {(const uint8_t *)text_str(&block), block.len};
    uint32_t count = left.len < 4 ? 0 : number_at(left.at);
    // Each has two lengths at least.
    if (count > left.len / 8) return why_set(why, ERR_MALFORMED, "SPDY: headers are cut off");
    if (left.len >= 4) left = (bytes_t){left.at + 4, left.len - 4};
    spdy_header_t *headers = ARENA_ARRAY(arena, spdy_header_t, count + 1);
    for (uint32_t i = 0; i < count; i++)
        if (!take_string(arena, &left, &headers[i].name) ||
            !take_string(arena, &left, &headers[i].value))
            return why_set(why, ERR_MALFORMED, "SPDY: headers are cut off");
    *ret = headers;
    return ERR_OK;
}

const char *spdy_header(const spdy_header_t *headers, const char *name) {
    for (; headers->name; headers++)
        if (streq(headers->name, name)) return headers->value;
    return "";
}

// ---- reading ------------------------------------------------------------------------------------
static void end_stream(spdy_server_t *s, uint32_t stream, bool is_reset) {
    if (!imap_remove(&s->open, stream)) return;
    s->handler.on_end(s->arg, stream, is_reset);
}

static err_t open_stream(spdy_server_t *s, bytes_t body, bool ends, why_t *why) {
    enum { FIXED = 10 }; // stream, associated stream, priority, slot
    if (body.len < FIXED) return why_set(why, ERR_MALFORMED, "SPDY: a frame is too short");
    uint32_t stream = number_at(body.at) & INT32_MAX;
    arena_t arena = {0};
    spdy_header_t *headers = NULL;
    err_t err =
        read_headers(s, &arena, (bytes_t){body.at + FIXED, body.len - FIXED}, &headers, why);
    bool is_new = stream % 2 == 1 && stream > s->last_id;
    if (!err && (!is_new || s->open.len >= SPDY_STREAMS_MAX)) {
        spdy_server_reset(stream, &s->answers);
    } else if (!err) {
        s->last_id = stream;
        imap_put(&s->open, stream, s);
        add_reply(s, stream);
        s->handler.on_stream(s->arg, stream, headers);
        if (ends) end_stream(s, stream, false);
    }
    arena_done(&arena);
    return err;
}

static err_t read_control(spdy_server_t *s, spdy_frame_type_t type, uint8_t flags, bytes_t body,
                          why_t *why) {
    if (type == FRAME_SYN_STREAM) return open_stream(s, body, flags & FLAG_FIN, why);
    uint32_t first = body.len >= 4 ? number_at(body.at) : 0;
    if (type == FRAME_RST_STREAM) {
        end_stream(s, first & INT32_MAX, true);
    } else if (type == FRAME_PING && first % 2 == 1) { // the client's own have odd numbers
        add_control(&s->answers, FRAME_PING, 4);
        spdy_add_number(&s->answers, first, 4);
    } else if (type == FRAME_HEADERS && body.len >= 4) { // the state of zlib goes on
        arena_t arena = {0};
        spdy_header_t *ignored = NULL;
        err_t err = read_headers(s, &arena, (bytes_t){body.at + 4, body.len - 4}, &ignored, why);
        arena_done(&arena);
        if (err) return err;
        if (flags & FLAG_FIN) end_stream(s, first & INT32_MAX, false);
    }
    return ERR_OK;
}

// False: the owner cannot take more now.
static bool read_data(spdy_server_t *s, bytes_t *left) {
    size_t len = left->len < s->data_left ? left->len : s->data_left;
    bool is_open = imap_get(&s->open, s->data_stream);
    if (len && is_open && !s->handler.on_data(s->arg, s->data_stream, (bytes_t){left->at, len}))
        return false;
    s->data_left -= (uint32_t)len;
    *left = (bytes_t){left->at + len, left->len - len};
    if (s->data_left) return true;
    s->is_in_data = false;
    if (s->data_ends) end_stream(s, s->data_stream, false);
    return true;
}

err_t spdy_server_read(spdy_server_t *s, bytes_t bytes, size_t *ret_taken, why_t *why) {
    bytes_t left = bytes;
    err_t err = ERR_OK;
    while (!err && (s->is_in_data ? left.len || !s->data_left : left.len >= FRAME_HEAD)) {
        if (s->is_in_data) {
            if (!read_data(s, &left)) break;
            continue;
        }
        uint32_t first = number_at(left.at), second = number_at(left.at + 4);
        uint8_t flags = (uint8_t)(second >> 24);
        uint32_t len = second & 0xffffff;
        if (!(first >> 31)) {
            s->is_in_data = true;
            s->data_stream = first;
            s->data_left = len;
            s->data_ends = flags & FLAG_FIN;
            left = (bytes_t){left.at + FRAME_HEAD, left.len - FRAME_HEAD};
            continue;
        }
        if (first >> 16 != VERSION_BITS || len > SPDY_FRAME_MAX_BYTES) {
            err = why_set(why, ERR_MALFORMED, "SPDY: a frame of another version, or too large");
            break;
        }
        if (left.len - FRAME_HEAD < len) break;
        err = read_control(s, (spdy_frame_type_t)(first & 0xffff), flags,
                           (bytes_t){left.at + FRAME_HEAD, len}, why);
        left = (bytes_t){left.at + FRAME_HEAD + len, left.len - FRAME_HEAD - len};
    }
    *ret_taken = bytes.len - left.len;
    return err;
}
