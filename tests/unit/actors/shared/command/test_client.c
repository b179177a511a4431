// The command's end of the bus, with a server in the same process.
#include "actors/shared/command/client.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/process/process.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <sched.h>
#include <stdatomic.h>

// ---- a server that sends as fast as it may ------------------------------------------------------
enum { CHUNK_BYTES = 64 << 10, CHUNKS = 1500 }; // 94 MiB
static atomic_int sent;
typedef struct {
    uint64_t stream;
} client_flood_t;

static void send_all(actor_t *me) {
    client_flood_t *self = actor_state(me);
    static uint8_t bytes[CHUNK_BYTES];
    Api__LogChunk chunk = {PROTOBUF_C_MESSAGE_INIT(&api__log_chunk__descriptor)};
    chunk.data = (ProtobufCBinaryData){sizeof bytes, bytes};
    for (; sent < CHUNKS; sent++) {
        chunk.offset = (int64_t)(sent + 1) * CHUNK_BYTES;
        if (!actor_stream_send(me, self->stream, &chunk.base)) return;
    }
    actor_stream_end(me, self->stream, ERR_OK, "");
}

static void on_logs(actor_t *me, const message_t *msg, const void *body) {
    client_flood_t *self = actor_state(me);
    self->stream = actor_stream_accept(me, msg, 0);
    if (streq(((const Api__PodLogs *)body)->pod, "stuck"))
        actor_stream_end(me, self->stream, ERR_TIMEOUT, "the runtime does not answer");
    else
        send_all(me);
}

static void on_credit(actor_t *me, const message_t *msg, const void *body) { send_all(me); }
static void on_gone(actor_t *me, const message_t *msg, const void *body) {}

static const handler_t handlers[] = {{&api__pod_logs__descriptor, on_logs, NULL, false},
                                     {&actor__stream_credit__descriptor, on_credit, NULL, false},
                                     {&actor__stream_gone__descriptor, on_gone, NULL, false},
                                     {NULL, NULL, NULL, false}};
static const actor_def_t flood = {.role = "apiserver",
                                  .state_size = sizeof(client_flood_t),
                                  .handlers = handlers};

static process_t *server_start(const char *endpoint) {
    why_t why;
    process_t *p;
    cr_assert_not(process_new(&(process_options_t){.name = "main", .host = "m1"}, &p, &why), "%s",
                  why.text);
    cr_assert_not(process_add_dispatcher(p, "main", &why), "%s", why.text);
    cr_assert_not(process_spawn(p, "main", &flood, "m1", NULL, NULL, &why), "%s", why.text);
    listen_options_t listen = {.endpoint = endpoint, .socket_mode = 0600, .principal = "admin"};
    cr_assert_not(process_listen(p, &listen, &why), "%s", why.text);
    return p;
}

// ---- tests --------------------------------------------------------------------------------------
Test(client, a_slow_reader_slows_the_stream_down, .timeout = 60)
{
    log_set_level(LOG_LEVEL_ERROR);
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    CLEANUP(free_charp) char *socket = str_printf("%s/sock", dir);
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s", socket);
    process_t *server = server_start(endpoint);
    client_t *client;
    why_t why;
    client_options_t options = {.socket = socket, .timeout_ms = 20000};
    cr_assert_not(client_new(&options, &client, &why), "%s", why.text);

    Api__PodLogs request = {PROTOBUF_C_MESSAGE_INIT(&api__pod_logs__descriptor)};
    request.namespace_ = request.pod = request.container = "";
    client_stream_t *stream = client_open(client, "apiserver", &request.base);
    // Nothing is read for a while: the server must stop on its own, long before the end.
    int64_t until_ms = clock_monotonic_ms() + 500;
    while (clock_monotonic_ms() < until_ms && sent < CHUNKS) sched_yield();
    cr_expect_lt(sent, CHUNKS / 4);

    arena_t arena = {0};
    void *chunk;
    failure_t failure = {0};
    err_t err;
    int read = 0;
    while (!(
        err = client_next(stream, &arena, &api__log_chunk__descriptor, 20000, &chunk, &failure))) {
        read++;
        cr_assert_eq(((Api__LogChunk *)chunk)->offset, (int64_t)read * CHUNK_BYTES);
        arena_clear(&arena);
    }
    cr_expect_eq(err, ERR_CANCELLED, "%s", failure.message); // it ended well
    cr_expect_eq(read, CHUNKS);
    arena_done(&arena);
    client_close(&stream);
    client_destroy(&client);
    process_stop(server);
    process_destroy(&server);
    scratch_remove(dir);
}

Test(client, a_stream_that_ends_with_a_timeout_has_ended, .timeout = 60)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    CLEANUP(arena_done) arena_t arena = {0};
    client_options_t options = {.socket = arena_printf(&arena, "%s/sock", dir),
                                .timeout_ms = 20000};
    process_t *server = server_start(arena_printf(&arena, "ipc://%s", options.socket));
    client_t *client;
    cr_assert_not(client_new(&options, &client, NULL));
    Api__PodLogs request = {PROTOBUF_C_MESSAGE_INIT(&api__pod_logs__descriptor), .pod = "stuck"};
    client_stream_t *stream = client_open(client, "apiserver", &request.base);
    void *chunk;
    failure_t failure = {0};
    cr_expect_eq(client_next(stream, &arena, &api__log_chunk__descriptor, 20000, &chunk, &failure),
                 ERR_UNAVAILABLE);
    cr_expect_str_eq(failure.message, "the runtime does not answer");
    client_close(&stream);
    client_destroy(&client);
    process_stop(server);
    process_destroy(&server);
    scratch_remove(dir);
}
