#include "actors/apiserver/http/proxy/html_page.h"
#include <zlib.h>

enum { GZIP_FORMAT = 16, PIECE_BYTES = 16 * 1024 };

struct html_page {
    html_links_t *links;
    bool is_packed, is_gzip;
    bool is_begun, has_ended; // has_ended: of the packed body
    uint8_t first;            // byte of a body in "deflate", until the second one comes
    bool has_first;
    z_stream in, out;
};

bool html_page_can_read(const char *encoding) {
    return !*encoding || streq(encoding, "gzip") || streq(encoding, "deflate");
}

// ---- packing ------------------------------------------------------------------------------------
// `bits` as zlib has them: the window's size and the format. Packing again takes a small window, as
// there may be thousands of pages at once.
static void begin(html_page_t *p, int bits) {
    enum { MEMORY_LEVEL = 6, SMALLER = 2 };
    int out_bits = bits < 0 ? bits + SMALLER : bits - SMALLER;
    p->is_begun = true;
    int err = inflateInit2(&p->in, bits);
    assert(err == Z_OK);
    err =
        deflateInit2(&p->out, Z_BEST_SPEED, Z_DEFLATED, out_bits, MEMORY_LEVEL, Z_DEFAULT_STRATEGY);
    assert(err == Z_OK);
}

static void pack(html_page_t *p, const text_t *plain, int flush, text_t *out) {
    uint8_t piece[PIECE_BYTES];
    p->out.next_in = (Bytef *)text_str(plain);
    p->out.avail_in = (uInt)plain->len;
    do {
        p->out.next_out = piece;
        p->out.avail_out = sizeof piece;
        int err = deflate(&p->out, flush);
        assert(err != Z_STREAM_ERROR);
        text_addn(out, piece, sizeof piece - p->out.avail_out);
    } while (!p->out.avail_out);
}

// ---- unpacking ----------------------------------------------------------------------------------
// Servers send "deflate" with the header of zlib, as the standard says, or without it.
static bool has_zlib_header(uint8_t first, uint8_t second) {
    return (first & 0x0f) == Z_DEFLATED && (first << 8 | second) % 31 == 0;
}

static err_t unpack(html_page_t *p, bytes_t body, text_t *out, why_t *why) {
    uint8_t piece[PIECE_BYTES];
    text_t plain = TEXT_HEAP;
    p->in.next_in = (Bytef *)body.at;
    p->in.avail_in = (uInt)body.len;
    int code;
    size_t unpacked = 0;
    do {
        // A body in "gzip" may have several parts, one behind the other.
        if (p->has_ended) inflateReset(&p->in);
        p->in.next_out = piece;
        p->in.avail_out = sizeof piece;
        code = inflate(&p->in, Z_NO_FLUSH);
        text_reset(&plain);
        html_links_read(p->links, (bytes_t){piece, sizeof piece - p->in.avail_out}, &plain);
        pack(p, &plain, Z_NO_FLUSH, out);
        p->has_ended = code == Z_STREAM_END;
        if (p->has_ended && p->is_gzip && p->in.avail_in) code = Z_OK;
        unpacked += sizeof piece - p->in.avail_out;
    } while (code == Z_OK && (p->in.avail_in || !p->in.avail_out) &&
             unpacked <= HTML_UNPACKED_MAX_BYTES);
    text_done(&plain);
    if (unpacked > HTML_UNPACKED_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "its page is many times larger than its body");
    if (code == Z_OK || code == Z_STREAM_END || code == Z_BUF_ERROR) return ERR_OK;
    return why_set(why, ERR_MALFORMED, "its page is not packed as Content-Encoding says");
}

static err_t read_packed(html_page_t *p, bytes_t body, text_t *out, why_t *why) {
    if (!body.len || (p->has_ended && !p->is_gzip)) return ERR_OK;
    if (!p->is_begun && p->is_gzip) begin(p, GZIP_FORMAT + MAX_WBITS);
    if (!p->is_begun && !p->has_first) {
        p->first = body.at[0];
        p->has_first = true;
        body = (bytes_t){body.at + 1, body.len - 1};
        if (!body.len) return ERR_OK;
    }
    err_t err = ERR_OK;
    if (!p->is_begun) {
        begin(p, has_zlib_header(p->first, body.at[0]) ? MAX_WBITS : -MAX_WBITS);
        err = unpack(p, (bytes_t){&p->first, 1}, out, why);
    }
    if (!err) err = unpack(p, body, out, why);
    // What has come shall be seen: pages may be written slowly.
    if (!err) pack(p, &TEXT_HEAP, Z_SYNC_FLUSH, out);
    return err;
}

// ---- the page -----------------------------------------------------------------------------------
err_t html_page_read(html_page_t *p, bytes_t body, text_t *out, why_t *why) {
    if (p->is_packed) return read_packed(p, body, out, why);
    html_links_read(p->links, body, out);
    return ERR_OK;
}

void html_page_end(html_page_t *p, text_t *out) {
    text_t plain = TEXT_HEAP;
    html_links_end(p->links, p->is_packed ? &plain : out);
    if (p->is_begun) pack(p, &plain, Z_FINISH, out);
    text_done(&plain);
}

html_page_t *html_page_new(const link_proxy_t *proxy, const char *encoding) {
    html_page_t *p = NEW(html_page_t);
    p->links = html_links_new(proxy);
    p->is_packed = *encoding;
    p->is_gzip = streq(encoding, "gzip");
    return p;
}

void html_page_destroy(html_page_t **page) {
    html_page_t *p = *page;
    if (!p) return;
    html_links_destroy(&p->links);
    if (p->is_begun) {
        inflateEnd(&p->in);
        deflateEnd(&p->out);
    }
    free(p);
    *page = NULL;
}
