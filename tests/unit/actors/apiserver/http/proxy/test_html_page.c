// Pages that are packed: their links are rewritten as in others.
#include "actors/apiserver/http/proxy/html_page.h"
#include "support/leaks.h"
#include <zlib.h>

enum { GZIP = 16 + MAX_WBITS, ZLIB = MAX_WBITS, RAW = -MAX_WBITS };

static const link_proxy_t proxy = {"/P", "host"};

static void pack(const char *plain, int bits, text_t *out) {
    uint8_t packed[64 * 1024];
    z_stream stream = {.next_in = (Bytef *)plain, .avail_in = (uInt)strlen(plain)};
    cr_assert_eq(deflateInit2(&stream, 6, Z_DEFLATED, bits, 8, 0), Z_OK);
    stream.next_out = packed;
    stream.avail_out = sizeof packed;
    cr_assert_eq(deflate(&stream, Z_FINISH), Z_STREAM_END);
    text_addn(out, packed, stream.total_out);
    deflateEnd(&stream);
}

static const char *unpacked(arena_t *arena, const text_t *packed, int bits) {
    enum { MAX = 4 << 20 };
    char *plain = arena_alloc(arena, MAX + 1);
    z_stream stream = {.next_in = (Bytef *)packed->at, .avail_in = (uInt)packed->len};
    cr_assert_eq(inflateInit2(&stream, bits), Z_OK);
    stream.next_out = (Bytef *)plain;
    stream.avail_out = MAX;
    cr_expect_eq(inflate(&stream, Z_FINISH), Z_STREAM_END);
    cr_expect_eq(stream.avail_in, 0);
    inflateEnd(&stream);
    return plain;
}

static err_t pass(const char *encoding, const text_t *body, size_t piece, text_t *out) {
    html_page_t *page = html_page_new(&proxy, encoding);
    err_t err = ERR_OK;
    for (size_t at = 0; !err && at < body->len; at += piece) {
        size_t n = body->len - at < piece ? body->len - at : piece;
        err = html_page_read(page, (bytes_t){(const uint8_t *)body->at + at, n}, out, NULL);
    }
    html_page_end(page, out);
    html_page_destroy(&page);
    return err;
}

Test(html_page, packed_pages_are_rewritten_in_pieces_of_any_size)
{
    static const struct {
        const char *encoding;
        int bits;
    } rows[] = {{"gzip", GZIP}, {"deflate", ZLIB}, {"deflate", RAW}};
    static const size_t pieces[] = {1, 7, 100000};
    for (size_t i = 0; i < LENGTH_OF(rows) * LENGTH_OF(pieces); i++) {
        int bits = rows[i / LENGTH_OF(pieces)].bits;
        arena_t arena = {0};
        text_t page = {.arena = &arena}, want = page, body = page, out = page;
        for (int k = 0; k < 2000; k++) {
            text_addf(&page, "<a href=\"/%d\">%x</a>\n", k, k * 7919);
            text_addf(&want, "<a href=\"/P/%d\">%x</a>\n", k, k * 7919);
        }
        pack(page.at, bits, &body);
        cr_expect_eq(pass(rows[i / LENGTH_OF(pieces)].encoding, &body,
                          pieces[i % LENGTH_OF(pieces)], &out),
                     ERR_OK);
        cr_expect_str_eq(unpacked(&arena, &out, bits), want.at);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(html_page, a_page_may_be_packed_in_parts)
{
    for (size_t piece = 1; piece < 200; piece += 40) {
        arena_t arena = {0};
        text_t body = {.arena = &arena}, out = body;
        pack("<a hr", GZIP, &body);
        pack("ef=/a>", GZIP, &body);
        cr_expect_eq(pass("gzip", &body, piece, &out), ERR_OK);
        cr_expect_str_eq(unpacked(&arena, &out, GZIP), "<a href=/P/a>");
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(html_page, what_is_not_packed_as_it_says_is_refused)
{
    static const char *const encodings[] = {"gzip", "deflate"};
    for (size_t i = 0; i < LENGTH_OF(encodings); i++) {
        arena_t arena = {0};
        text_t body = {.arena = &arena}, out = body;
        text_add(&body, "<html><a href=/a></html>");
        cr_expect_eq(pass(encodings[i], &body, 5, &out), ERR_MALFORMED);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

// A small body may be a very large page: it is never in memory as a whole.
Test(html_page, a_page_is_not_held_in_memory)
{
    enum { LEN = 3 << 20 };
    arena_t arena = {0};
    char *plain = arena_alloc(&arena, LEN + 1);
    memset(plain, ' ', LEN);
    text_t body = {.arena = &arena}, out = TEXT_HEAP;
    pack(plain, GZIP, &body);
    cr_expect_eq(pass("gzip", &body, body.len, &out), ERR_OK);
    cr_expect_lt(out.cap, 64 * 1024);
    cr_expect_str_eq(unpacked(&arena, &out, GZIP), plain);
    text_done(&out);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(html_page, a_body_that_is_made_to_be_huge_is_refused)
{
    enum { LEN = HTML_UNPACKED_MAX_BYTES + 100000 };
    arena_t arena = {0};
    char *plain = arena_alloc(&arena, LEN + 1);
    memset(plain, ' ', LEN);
    text_t body = {.arena = &arena}, out = TEXT_HEAP;
    pack(plain, GZIP, &body);
    cr_expect_eq(pass("gzip", &body, 1000, &out), ERR_OK); // no piece has too much
    text_reset(&out);
    cr_expect_eq(pass("gzip", &body, body.len, &out), ERR_TOO_LARGE);
    text_done(&out);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
