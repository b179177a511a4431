// A SPDY client gets the replies for all its streams before any output.
#include "actors/apiserver/http/streams/channels.h"
#include "runtime/net/spdy.h"
#include <criterion/criterion.h>
#include <sys/socket.h>
#include <unistd.h>

static bool ignore(void *arg, uint8_t channel, bytes_t payload) { return true; }

// Opens a stream, and returns a letter for each frame that follows: r a reply, d data, e an end.
static const char *open_stream(arena_t *arena, channels_t *c, int fd, uint32_t id,
                               const char *type) {
    text_t request = {.arena = arena}, letters = {.arena = arena};
    uint8_t got[1024];
    spdy_add_stream(&request, id, type);
    cr_assert_eq(write(fd, request.at, request.len), (ssize_t)request.len);
    cr_assert(channels_run(c));
    const ssize_t len = read(fd, got, sizeof got);
    cr_assert_gt(len, 0);
    for (size_t at = 0, used; at < (size_t)len; at += used) {
        spdy_frame_t frame;
        spdy_next(got + at, (size_t)len - at, &frame, &used);
        cr_assert(used);
        if (frame.kind != SPDY_DATA) text_addc(&letters, 'r');
        if (frame.kind == SPDY_DATA && frame.len) text_addc(&letters, 'd');
        if (frame.kind == SPDY_DATA && frame.fin) text_addc(&letters, 'e');
    }
    return text_str(&letters);
}

Test(channels, output_waits_for_the_last_stream_and_counts_as_queued)
{
    arena_t arena = {0};
    int fds[2];
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, fds), 0);
    channels_t *c = channels_new(fds[0], (bytes_t){0}, true, ignore, NULL);
    channels_await(c, CHANNEL_STDOUT);
    channels_await(c, CHANNEL_STDERR);
    channels_send(c, CHANNEL_STDOUT, bytes_of_str("early"));
    cr_expect_str_eq(open_stream(&arena, c, fds[1], 1, "stdout"), "r");
    channels_send(c, CHANNEL_STDOUT, bytes_of_str("late"));
    channels_close(c);
    cr_expect_eq(channels_queued(c), strlen("earlylate"));
    cr_expect_str_eq(open_stream(&arena, c, fds[1], 3, "stderr"), "rdee");
    cr_expect_str_eq(open_stream(&arena, c, fds[1], 5, "error"), "re");
    channels_destroy(&c);
    close(fds[0]);
    close(fds[1]);
    arena_done(&arena);
}
