// SPDY as kubectl speaks it: frames from a client written here, whole and byte by byte.
#include "runtime/net/spdy_server.h"
#include "support/leaks.h"
#include <zlib.h>

// ---- the client ---------------------------------------------------------------------------------
typedef struct {
    z_stream packer;
    text_t out;
} spdy_client_t;

static void add_number(text_t *out, uint32_t number) {
    for (int shift = 24; shift >= 0; shift -= 8) text_addc(out, (char)(number >> shift));
}

static void add_string(text_t *out, const char *text) {
    add_number(out, (uint32_t)strlen(text));
    text_add(out, text);
}

static void client_init(spdy_client_t *c) {
    *c = (spdy_client_t){0};
    text_t dictionary = TEXT_HEAP;
    spdy_dictionary(&dictionary);
    cr_assert_eq(deflateInit(&c->packer, Z_BEST_COMPRESSION), Z_OK);
    deflateSetDictionary(&c->packer, (const Bytef *)dictionary.at, (uInt)dictionary.len);
    text_done(&dictionary);
}

static void client_done(spdy_client_t *c) {
    deflateEnd(&c->packer);
    text_done(&c->out);
}

static void client_open(spdy_client_t *c, uint32_t stream, const char *type, bool ends) {
    text_t block = TEXT_HEAP;
    add_number(&block, 2);
    add_string(&block, "streamtype");
    add_string(&block, type);
    add_string(&block, "port");
    add_string(&block, "80");
    uint8_t packed[512];
    c->packer.next_in = (Bytef *)block.at;
    c->packer.avail_in = (uInt)block.len;
    c->packer.next_out = packed;
    c->packer.avail_out = sizeof packed;
    cr_assert_eq(deflate(&c->packer, Z_SYNC_FLUSH), Z_OK);
    size_t len = sizeof packed - c->packer.avail_out;
    text_done(&block);
    add_number(&c->out, 0x80030001);
    add_number(&c->out, (uint32_t)ends << 24 | (uint32_t)(10 + len));
    add_number(&c->out, stream);
    add_number(&c->out, 0);
    text_addn(&c->out, "\0\0", 2);
    text_addn(&c->out, packed, len);
}

// ---- the server ---------------------------------------------------------------------------------
typedef struct {
    text_t seen;
    int room; // data that is still taken; negative: all
} spdy_server_seen_t;

static void on_stream(void *arg, uint32_t stream, const spdy_header_t *headers) {
    spdy_server_seen_t *s = arg;
    text_addf(&s->seen, "open %u %s %s\n", stream, spdy_header(headers, "streamtype"),
              spdy_header(headers, "port"));
}
static bool on_data(void *arg, uint32_t stream, bytes_t data) {
    spdy_server_seen_t *s = arg;
    if (!s->room) return false;
    s->room--;
    text_addf(&s->seen, "%.*s", (int)data.len, (const char *)data.at);
    return true;
}
static void on_end(void *arg, uint32_t stream, bool is_reset) {
    spdy_server_seen_t *s = arg;
    text_addf(&s->seen, "\n%s %u\n", is_reset ? "reset" : "end", stream);
}
static const spdy_handler_t handler = {on_stream, on_data, on_end};

static void write_session(spdy_client_t *c) {
    client_open(c, 1, "error", true);
    client_open(c, 3, "data", false);
    spdy_server_send(3, bytes_of_str("hello "), false, &c->out);
    spdy_server_send(3, bytes_of_str("world"), true, &c->out);
    spdy_server_send(3, bytes_of_str("too late"), false, &c->out);
    client_open(c, 5, "data", false);
    spdy_server_reset(5, &c->out);
    add_number(&c->out, 0x80030006); // ping
    add_number(&c->out, 4);
    add_number(&c->out, 7);
}
#define SESSION \
    "open 1 error 80\n\nend 1\nopen 3 data 80\nhello world\nend 3\nopen 5 data 80\n\nreset 5\n"

Test(spdy_server, the_dictionary_is_everybodys)
{
    enum { ADLER = 0xe3c6a7c2 }; // as each packed header names it
    text_t dictionary = TEXT_HEAP;
    spdy_dictionary(&dictionary);
    cr_expect_eq(adler32(adler32(0, NULL, 0), (const Bytef *)dictionary.at, (uInt)dictionary.len),
                 ADLER);
    text_done(&dictionary);
    ASSERT_NO_LEAKS();
}

Test(spdy_server, streams_are_read_however_the_bytes_arrive)
{
    for (size_t piece = 1; piece < 4000; piece = piece * 3 + 1) {
        spdy_client_t client;
        client_init(&client);
        write_session(&client);
        spdy_server_seen_t seen = {.room = -1};
        spdy_server_t *server = spdy_server_new(&handler, &seen);
        for (size_t from = 0, there = 0, taken; there < client.out.len;) {
            there = there + piece < client.out.len ? there + piece : client.out.len;
            bytes_t bytes = {(const uint8_t *)client.out.at + from, there - from};
            cr_assert_eq(spdy_server_read(server, bytes, &taken, NULL), ERR_OK);
            from += taken;
            cr_assert(there < client.out.len || from == there);
        }
        cr_expect_str_eq(text_str(&seen.seen), SESSION);
        text_t answers = TEXT_HEAP;
        spdy_server_take_answers(server, &answers);
        // Three replies, and the ping.
        cr_expect_eq(answers.at[answers.len - 1], 7);
        text_done(&answers);
        text_done(&seen.seen);
        spdy_server_destroy(&server);
        client_done(&client);
    }
    ASSERT_NO_LEAKS();
}

Test(spdy_server, data_waits_until_it_can_be_taken)
{
    spdy_client_t client;
    client_init(&client);
    client_open(&client, 1, "data", false);
    spdy_server_send(1, bytes_of_str("a"), false, &client.out);
    spdy_server_send(1, bytes_of_str("b"), true, &client.out);
    spdy_server_seen_t seen = {.room = 1};
    spdy_server_t *server = spdy_server_new(&handler, &seen);
    bytes_t bytes = {(const uint8_t *)client.out.at, client.out.len};
    size_t taken;
    cr_assert_eq(spdy_server_read(server, bytes, &taken, NULL), ERR_OK);
    cr_expect_str_eq(text_str(&seen.seen), "open 1 data 80\na");
    seen.room = 1;
    bytes = (bytes_t){bytes.at + taken, bytes.len - taken};
    cr_assert_eq(spdy_server_read(server, bytes, &taken, NULL), ERR_OK);
    cr_expect_eq(taken, bytes.len);
    cr_expect_str_eq(text_str(&seen.seen), "open 1 data 80\nab\nend 1\n");
    text_done(&seen.seen);
    spdy_server_destroy(&server);
    client_done(&client);
    ASSERT_NO_LEAKS();
}

Test(spdy_server, what_is_no_spdy_ends_the_connection)
{
    static const struct {
        const char *bytes;
        size_t len;
    } rows[] = {
        {"\x80\x02\0\1\0\0\0\0", 8},                          // version 2
        {"\x80\x03\0\1\0\xff\xff\xff", 8},                    // too large
        {"\x80\x03\0\1\0\0\0\4\0\0\0\1", 12},                 // too short
        {"\x80\x03\0\1\0\0\0\x0c\0\0\0\1\0\0\0\0\0\0no", 20}, // headers that are not packed
        // Packed with another dictionary than SPDY's.
        {"\x80\x03\0\1\0\0\0\x10\0\0\0\1\0\0\0\0\0\0\x78\xf9GGGG", 24},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        spdy_server_seen_t seen = {.room = -1};
        spdy_server_t *server = spdy_server_new(&handler, &seen);
        size_t taken;
        why_t why;
        cr_expect_eq(spdy_server_read(server,
                                      (bytes_t){(const uint8_t *)rows[i].bytes, rows[i].len},
                                      &taken, &why),
                     ERR_MALFORMED, "row %zu", i);
        spdy_server_destroy(&server);
        text_done(&seen.seen);
    }
    ASSERT_NO_LEAKS();
}
