#include "actors/kubelet/plugins/plugin_client.h"
#include "runtime/base/vec.h"
#include "runtime/net/grpc.h"

enum { REPLY_MAX_BYTES = 4 << 20, CODE_INTERNAL = 13, CODE_UNAVAILABLE = 14 };

typedef struct {
    plugin_client_t *client;
    plugin_call_t call; // without its path and request
} plugin_open_call_t;

struct plugin_client {
    plugin_clients_t *pool;
    uint64_t number;
    grpc_t *grpc;
    VEC(plugin_open_call_t *) calls;
    bool is_closed;
};

// ---- calls --------------------------------------------------------------------------------------
static plugin_reply_t failure(actor_t *me, err_t err, int code, const char *text) {
    static const char *const names[] = {
        "OK",       "Canceled",       "Unknown",          "InvalidArgument",   "DeadlineExceeded",
        "NotFound", "AlreadyExists",  "PermissionDenied", "ResourceExhausted", "FailedPrecondition",
        "Aborted",  "OutOfRange",     "Unimplemented",    "Internal",          "Unavailable",
        "DataLoss", "Unauthenticated"};
    const char *name = code >= 0 && (size_t)code < LENGTH_OF(names) ? names[code] : "Unknown";
    return (plugin_reply_t){.err = err,
                            .code = code,
                            .message = arena_printf(actor_arena(me),
                                                    "rpc error: code = %s desc = %s", name, text)};
}

static plugin_reply_t unpack(actor_t *me, const plugin_call_t *call, bytes_t packed) {
    void *body;
    why_t why;
    err_t err = msg_unpack(actor_arena(me), call->reply_type, packed, &body, &why);
    return err ? failure(me, err, CODE_INTERNAL, why.text)
               : (plugin_reply_t){.message = "", .body = body};
}

// A message that cannot be unpacked is skipped.
static void on_item(void *arg, bytes_t packed) {
    const plugin_open_call_t *open = arg;
    actor_t *me = open->client->pool->me;
    plugin_reply_t reply = unpack(me, &open->call, packed);
    if (!reply.err && !open->client->is_closed) open->call.on_chunk(me, open->call.tag, &reply);
}

static void on_result(void *arg, const grpc_result_t *result) {
    plugin_open_call_t *open = arg;
    plugin_client_t *client = open->client;
    actor_t *me = client->pool->me;
    const plugin_call_t call = open->call;
    for (size_t i = client->calls.len; i-- > 0;)
        if (client->calls.at[i] == open) vec_remove(&client->calls, i);
    free(open);
    plugin_reply_t reply = {.message = ""};
    if (result->err)
        reply = failure(me, result->err, result->code, result->message);
    else if (!call.on_chunk)
        reply = unpack(me, &call, result->body);
    call.on_done(me, call.tag, &reply);
}

void plugin_client_call(plugin_client_t *client, const plugin_call_t *call) {
    assert(!client->is_closed && (call->timeout_ms > 0 || call->on_chunk));
    plugin_open_call_t *open = NEW(plugin_open_call_t);
    *open = (plugin_open_call_t){client, *call};
    open->call.path = NULL;
    open->call.request = NULL;
    vec_push(&client->calls, open);
    (void)grpc_open(client->grpc, call->path, call->request, call->timeout_ms,
                    call->on_chunk ? on_item : NULL, on_result, open);
}

// ---- clients ------------------------------------------------------------------------------------
static actor_t *actor_of(void *client) { return ((plugin_client_t *)client)->pool->me; }
static void loop_watch(void *arg, int fd, uint32_t events) {
    actor_watch_fd(actor_of(arg), fd, events);
}
static void loop_unwatch(void *arg, int fd) { actor_unwatch_fd(actor_of(arg), fd); }
static int64_t loop_now(void *arg) { return actor_now_ms(actor_of(arg)); }

static void loop_timer(void *arg, int64_t delay_ms) {
    const plugin_client_t *client = arg;
    uint64_t tag = client->pool->first_tag + client->number;
    if (delay_ms < 0)
        actor_timer_cancel(actor_of(arg), tag);
    else
        actor_timer(actor_of(arg), tag, delay_ms);
}

plugin_client_t *plugin_client_open(plugin_clients_t *pool, const char *socket_path) {
    plugin_client_t *client = NEW(plugin_client_t);
    client->pool = pool;
    client->number = ++pool->last_number;
    grpc_loop_t loop = {client, loop_watch, loop_unwatch, loop_timer, loop_now};
    client->grpc = grpc_new(socket_path, &loop, REPLY_MAX_BYTES);
    imap_put(&pool->by_number, client->number, client);
    return client;
}

void plugin_client_close(plugin_client_t **client) {
    if (!*client) return;
    (*client)->is_closed = true;
    actor_settle_again((*client)->pool->me);
    *client = NULL;
}

bool plugin_client_is_connected(const plugin_client_t *client) {
    return grpc_is_connected(client->grpc);
}

static void client_destroy(plugin_client_t *client, bool fails_calls) {
    actor_t *me = client->pool->me;
    imap_remove(&client->pool->by_number, client->number);
    grpc_destroy(&client->grpc);
    for (size_t i = 0; i < client->calls.len; i++) {
        const plugin_call_t *call = &client->calls.at[i]->call;
        if (fails_calls) {
            plugin_reply_t reply =
                failure(me, ERR_UNAVAILABLE, CODE_UNAVAILABLE, "the plugin has gone");
            call->on_done(me, call->tag, &reply);
        }
        free(client->calls.at[i]);
    }
    vec_done(&client->calls);
    free(client);
}

// ---- the pool -----------------------------------------------------------------------------------
// Returns a copy that ends with NULL, because callbacks may open clients.
static plugin_client_t **all_clients(plugin_clients_t *pool) {
    plugin_client_t **all =
        ARENA_ARRAY(actor_arena(pool->me), plugin_client_t *, imap_len(&pool->by_number) + 1);
    size_t at = 0, len = 0;
    uint64_t number;
    for (void *client; imap_next(&pool->by_number, &at, &number, &client);) all[len++] = client;
    return all;
}

void plugin_clients_on_fd(plugin_clients_t *pool, int fd, uint32_t epoll_events) {
    if (!imap_len(&pool->by_number)) return;
    for (plugin_client_t **client = all_clients(pool); *client; client++)
        grpc_on_fd((*client)->grpc, fd, epoll_events);
}

void plugin_clients_on_timer(plugin_clients_t *pool, uint64_t number) {
    plugin_client_t *client = imap_get(&pool->by_number, number);
    if (client && !client->is_closed) grpc_on_timer(client->grpc);
}

void plugin_clients_settle(plugin_clients_t *pool) {
    if (!imap_len(&pool->by_number)) return;
    for (plugin_client_t **client = all_clients(pool); *client; client++)
        if ((*client)->is_closed) client_destroy(*client, true);
}

void plugin_clients_done(plugin_clients_t *pool) {
    size_t at = 0;
    uint64_t number;
    for (void *client; imap_next(&pool->by_number, &at, &number, &client);)
        client_destroy(client, false);
    imap_done(&pool->by_number);
}
