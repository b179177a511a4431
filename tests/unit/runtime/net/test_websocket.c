// Kubernetes' channels over a WebSocket, between two ends of a socket pair.
#include "runtime/net/websocket.h"
#include "support/leaks.h"
#include <sys/socket.h>
#include <unistd.h>

typedef struct {
    text_t said; // "0:abc " for each message
    bool is_full;
} websocket_heard_t;

static bool hear(void *arg, uint8_t channel, bytes_t payload) {
    websocket_heard_t *heard = arg;
    if (heard->is_full) return false;
    text_addf(&heard->said, "%d:%.*s ", channel, (int)payload.len, (const char *)payload.at);
    return true;
}

typedef struct {
    int client, server;
    websocket_heard_t heard;
    websocket_t *socket;
} websocket_world_t;

static websocket_world_t *world_new(void) {
    websocket_world_t *w = NEW(websocket_world_t);
    int ends[2];
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends), 0);
    w->client = ends[0];
    w->server = ends[1];
    w->socket = websocket_new(w->server, (bytes_t){0}, true, hear, &w->heard);
    return w;
}

static void world_free(websocket_world_t *w) {
    websocket_destroy(&w->socket);
    text_done(&w->heard.said);
    close(w->client);
    close(w->server);
    free(w);
}

// A client's frame, masked with zeros.
static void send_frame(const websocket_world_t *w, uint8_t opcode, uint8_t channel,
                       const char *text) {
    text_t frame = TEXT_HEAP;
    size_t len = strlen(text) + 1;
    text_addc(&frame, (char)(0x80 | opcode));
    text_addc(&frame, (char)(0x80 | len));
    text_addn(&frame, "\0\0\0\0", 4);
    text_addc(&frame, (char)channel);
    text_add(&frame, text);
    cr_assert_eq(write(w->client, frame.at, frame.len), (ssize_t)frame.len);
    text_done(&frame);
}

Test(websocket, the_handshake_is_that_of_the_rfc)
{
    text_t out = TEXT_HEAP;
    websocket_accept("dGhlIHNhbXBsZSBub25jZQ==", &out); // RFC 6455, section 1.3
    cr_assert_str_eq(text_str(&out), "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    text_done(&out);
    ASSERT_NO_LEAKS();
}

Test(websocket, a_slow_reader_gets_each_message_once_and_in_order)
{
    websocket_world_t *w = world_new();
    send_frame(w, 2, CHANNEL_STDIN, "a");
    w->heard.is_full = true;
    cr_assert(websocket_run(w->socket));
    send_frame(w, 2, CHANNEL_STDIN, "b");
    cr_assert(websocket_run(w->socket));
    cr_assert_str_eq(text_str(&w->heard.said), "");
    w->heard.is_full = false;
    websocket_resume(w->socket);
    cr_assert(websocket_run(w->socket));
    cr_assert_str_eq(text_str(&w->heard.said), "0:a 0:b ");
    world_free(w);
    ASSERT_NO_LEAKS();
}

Test(websocket, messages_before_a_close_reach_a_slow_reader)
{
    websocket_world_t *w = world_new();
    w->heard.is_full = true;
    send_frame(w, 2, CHANNEL_STDIN, "a");
    send_frame(w, 8, 1000 >> 8, "\xe8"); // a close with the code 1000
    cr_assert(websocket_run(w->socket));
    w->heard.is_full = false;
    websocket_resume(w->socket);
    cr_expect(!websocket_run(w->socket));
    cr_expect_str_eq(text_str(&w->heard.said), "0:a ");
    world_free(w);
    ASSERT_NO_LEAKS();
}

Test(websocket, a_long_message_is_given_in_pieces_without_the_pings_inside_it)
{
    websocket_world_t *w = world_new();
    static const uint8_t head[] = {2, 0xff, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, CHANNEL_RESIZE};
    static char text[WEBSOCKET_PIECE_BYTES];
    memset(text, 'x', sizeof text - 1);
    cr_assert_eq(write(w->client, head, sizeof head), (ssize_t)sizeof head);
    cr_assert_eq(write(w->client, text, strlen(text)), (ssize_t)strlen(text));
    send_frame(w, 9, 'p', "ing");
    send_frame(w, 0, 'a', "bc"); // the last fragment
    send_frame(w, 2, CHANNEL_STDIN, "d");
    cr_assert(websocket_run(w->socket));
    cr_assert_gt(w->heard.said.len, sizeof text);
    cr_expect(has_prefix(w->heard.said.at, "4:x"));
    cr_expect_str_eq(w->heard.said.at + sizeof text, "xa 4:bc 0:d ");
    world_free(w);
    ASSERT_NO_LEAKS();
}

// The exit code is the last message: a close that overtakes it would lose it.
Test(websocket, all_that_was_sent_arrives_before_the_close)
{
    enum { SIZE = 1000 * 1000 };
    websocket_world_t *w = world_new();
    char *big = mem_new(SIZE), buffer[65536];
    websocket_send(w->socket, CHANNEL_STDOUT, (bytes_t){(const uint8_t *)big, SIZE});
    websocket_send(w->socket, CHANNEL_ERROR, bytes_of_str("end"));
    websocket_close(w->socket);
    text_t got = TEXT_HEAP;
    for (int round = 0; round < 1000 && got.len < SIZE + 22; round++) {
        cr_assert(websocket_run(w->socket));
        ssize_t len;
        while ((len = read(w->client, buffer, sizeof buffer)) > 0)
            text_addn(&got, buffer, (size_t)len);
    }
    // 10 bytes before the big message, 2 before the small one; then an empty close of 4 bytes.
    cr_assert_eq(got.len, 10 + 1 + SIZE + 2 + 4 + 4);
    cr_assert_eq(memcmp(got.at + got.len - 7, "end\x88\x02\x03\xe8", 7), 0);
    cr_assert_eq(read(w->client, buffer, sizeof buffer), 0, "the stream ends after the close");
    text_done(&got);
    free(big);
    world_free(w);
    ASSERT_NO_LEAKS();
}

Test(websocket, in_base64_messages_are_text_and_the_channel_is_a_digit)
{
    websocket_world_t *w = world_new();
    websocket_use_base64(w->socket);
    send_frame(w, 1, '0', "bHM=");
    send_frame(w, 1, '0', "no base64!");
    send_frame(w, 1, '4', "e30=");
    websocket_send(w->socket, CHANNEL_STDOUT, bytes_of_str("\xff"));
    cr_assert(websocket_run(w->socket));
    cr_expect_str_eq(text_str(&w->heard.said), "0:ls 4:{} ");
    char frame[16] = "";
    cr_assert_eq(read(w->client, frame, sizeof frame), 7);
    cr_expect_str_eq(frame, "\x81\x05"
                            "1/w==");
    world_free(w);
    ASSERT_NO_LEAKS();
}

Test(websocket, a_client_that_leaves_ends_it)
{
    websocket_world_t *w = world_new();
    cr_assert(websocket_run(w->socket));
    shutdown(w->client, SHUT_RDWR);
    cr_assert(!websocket_run(w->socket));
    world_free(w);
    ASSERT_NO_LEAKS();
}
