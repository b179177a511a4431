// Answers of HTTP servers, whole and byte by byte; and the other side of TLS.
#include "runtime/net/http_reply.h"
#include "support/leaks.h"

// "200 [Name: value]… body", or why it is refused.
static const char *read_all(arena_t *arena, const char *text, size_t piece, bool has_no_body) {
    http_reply_t reply = {.arena = arena, .has_no_body = has_no_body};
    text_t body = {.arena = arena}, out = {.arena = arena};
    why_t why;
    size_t len = strlen(text);
    for (size_t at = 0; at < len; at += piece) {
        bytes_t bytes = {(const uint8_t *)text + at, len - at < piece ? len - at : piece};
        if (http_reply_read(&reply, bytes, &body, &why)) {
            http_reply_done(&reply);
            return arena_strdup(arena, why.text);
        }
    }
    bool is_done = reply.state == HTTP_REPLY_DONE, is_whole = http_reply_end(&reply);
    text_addf(&out, "%d ", reply.code);
    for (const http_header_t *h = reply.headers; h->name; h++)
        text_addf(&out, "[%s: %s] ", h->name, h->value);
    text_addf(&out, "%s%s", text_str(&body), !is_whole ? " (cut off)" : is_done ? "" : " (end)");
    http_reply_done(&reply);
    return text_str(&out);
}

Test(http_reply, bodies_of_all_lengths_are_read)
{
    static const struct {
        const char *text, *reply;
        bool has_no_body;
    } rows[] = {
        {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\nX-A: b\r\n\r\nhello", "200 [X-A: b] hello",
         false},
        {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n", "200 ", true},
        {"HTTP/1.0 404 Not Found\r\n\r\nall of it", "404 all of it (end)", false},
        {"HTTP/1.1 200 OK\r\nTransfer-Encoding: "
         "chunked\r\n\r\n5;x=y\r\nhello\r\n1\r\n!\r\n0\r\n\r\n",
         "200 hello!", false},
        {"HTTP/1.1 204 No Content\r\n\r\n", "204 ", false},
        {"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 Created\r\nContent-Length: 1\r\n\r\na", "201 a",
         false},
        {"HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: a\r\n\r\nhello",
         "101 [Upgrade: a] hello (end)", false},
        {"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhello", "200 hello (cut off)", false},
        {"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nhello\r\n",
         "a chunk without a length", false},
        {"HTTP/1.1 200 OK\r\nno header\r\n\r\n", "a header without a colon", false},
        {"HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n", "a length that is no number", false},
        {"SSH-2.0-OpenSSH\r\n\r\n", "no status line", false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        for (size_t piece = 1; piece < 200; piece = piece * 4 + 1) {
            arena_t arena = {0};
            const char *reply = read_all(&arena, rows[i].text, piece, rows[i].has_no_body);
            cr_expect_str_eq(reply, rows[i].reply, "row %zu by %zu: %s", i, piece, reply);
            arena_done(&arena);
        }
    ASSERT_NO_LEAKS();
}

Test(http_reply, informational_answers_are_limited)
{
    arena_t arena = {0};
    const char *text = "HTTP/1.1 204 No Content\r\n\r\n";
    for (int i = 0; i <= HTTP_REPLY_INTERIM_MAX; i++) {
        cr_expect_str_eq(read_all(&arena, text, 7, false), "204 ");
        text = arena_printf(&arena, "HTTP/1.1 100 Continue\r\n\r\n%s", text);
    }
    cr_expect_str_eq(read_all(&arena, text, 7, false), "too many 1xx informational responses");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
