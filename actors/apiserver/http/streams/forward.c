#include "actors/apiserver/http/streams/forward.h"
#include "actors/apiserver/http/streams/port_link.h"
#include "runtime/base/vec.h"
#include "runtime/format/number.h"

enum { PORTS_FORWARDED_MAX = 256 };

// One connection. The client opens its error stream first, then that of the data.
typedef struct {
    char *request_id;
    uint32_t error_stream, data_stream;
    uint64_t ask, tag; // 0: not begun; ask 0: or ended
    bool end_is_due;   // the client has ended, and the pod's stream had no room for that yet
} forwarded_t;

struct forward {
    actor_t *me;
    http_exchange_t *http;
    int fd;
    uint32_t events; // that are waited for
    port_link_t *link;
    const Api__PodExec *request;
    forward_open_fn *open;
    forward_forget_fn *forget;
    void *arg;
    VEC(forwarded_t *) connections;
    bool is_held, lingers;
};

// ---- connections --------------------------------------------------------------------------------
static void remove_at(forward_t *f, size_t i) {
    forwarded_t *c = f->connections.at[i];
    if (c->ask) actor_cancel(f->me, c->ask);
    if (c->tag) f->forget(f->me, c->tag);
    free(c->request_id);
    free(c);
    vec_swap_remove(&f->connections, i);
}

static size_t index_of(const forward_t *f, uint32_t data_stream) {
    size_t i = 0;
    while (i < f->connections.len && f->connections.at[i]->data_stream != data_stream) i++;
    return i;
}

static forwarded_t *of_request(forward_t *f, const char *request_id) {
    for (size_t i = 0; i < f->connections.len; i++)
        if (streq(f->connections.at[i]->request_id, request_id)) return f->connections.at[i];
    if (f->connections.len == PORTS_FORWARDED_MAX) return NULL;
    forwarded_t *c = NEW(forwarded_t);
    c->request_id = str_dup(request_id);
    vec_push(&f->connections, c);
    return c;
}

static void end_at(forward_t *f, size_t i, const char *why) {
    const forwarded_t *c = f->connections.at[i];
    port_link_send(f->link, c->error_stream, bytes_of_str(why), true);
    port_link_send(f->link, c->data_stream, (bytes_t){0}, true);
    remove_at(f, i);
}

static void connect_pod(forward_t *f, forwarded_t *c, const char *port) {
    int64_t number;
    if (!number_parse(port, 1, UINT16_MAX, &number)) {
        end_at(f, index_of(f, c->data_stream),
               arena_printf(actor_arena(f->me), "\"%s\" is no port: from 1 to 65535", port));
        return;
    }
    Api__PodExec request = *f->request;
    request.port = (uint32_t)number;
    c->ask = f->open(f->me, f->arg, &request, &c->tag);
}

// ---- from the client ----------------------------------------------------------------------------
static void on_stream(void *arg, uint32_t stream, const spdy_header_t *headers) {
    forward_t *f = arg;
    const char *id = spdy_header(headers, "requestid"), *type = spdy_header(headers, "streamtype");
    forwarded_t *c = *id ? of_request(f, id) : NULL;
    if (c && streq(type, "error") && !c->error_stream) {
        c->error_stream = stream;
    } else if (c && streq(type, "data") && c->error_stream && !c->data_stream) {
        c->data_stream = stream;
        connect_pod(f, c, spdy_header(headers, "port"));
    } else {
        port_link_reset(f->link, stream);
    }
}

static bool on_data(void *arg, uint32_t stream, bytes_t data) {
    const forward_t *f = arg;
    size_t i = index_of(f, stream);
    if (i == f->connections.len) return true; // the pod has ended it: what comes is dropped
    Api__ExecInput input = API__EXEC_INPUT__INIT;
    input.data = (ProtobufCBinaryData){data.len, (uint8_t *)data.at};
    return actor_push(f->me, f->connections.at[i]->ask, &input.base);
}

static void on_end(void *arg, uint32_t stream, bool is_reset) {
    forward_t *f = arg;
    size_t i = index_of(f, stream);
    if (i == f->connections.len) return;
    if (is_reset)
        remove_at(f, i);
    else
        f->connections.at[i]->end_is_due = true;
}

static void tell_ends(const forward_t *f) {
    for (size_t i = 0; i < f->connections.len; i++) {
        forwarded_t *c = f->connections.at[i];
        Api__ExecInput input = API__EXEC_INPUT__INIT;
        input.end = true;
        if (c->end_is_due && actor_push(f->me, c->ask, &input.base)) c->end_is_due = false;
    }
}

// ---- to the client ------------------------------------------------------------------------------
// Cancelling the streams now would drop the input that is still on its way to the node.
static void linger(forward_t *f) {
    if (f->events) actor_unwatch_fd(f->me, f->fd);
    f->events = 0;
    for (size_t i = 0; i < f->connections.len && !f->lingers; i++) {
        f->connections.at[i]->end_is_due = true;
        actor_stream_hold(f->me, f->connections.at[i]->ask, false);
    }
    f->lingers = true;
    tell_ends(f);
}

bool forward_lingers(const forward_t *f) { return f->lingers; }

void forward_run(forward_t *f) {
    if (f->lingers || !port_link_run(f->link)) {
        if (f->connections.len && port_link_has_received_close(f->link))
            linger(f);
        else
            http_close(f->http); // on_gone ends the rest
        return;
    }
    tell_ends(f);
    bool is_full = port_link_queued(f->link) > HTTP_QUEUE_MAX_BYTES;
    for (size_t i = 0; i < f->connections.len && is_full != f->is_held; i++)
        if (f->connections.at[i]->tag) actor_stream_hold(f->me, f->connections.at[i]->ask, is_full);
    f->is_held = is_full;
    uint32_t events = port_link_events(f->link);
    if (events == f->events) return;
    f->events = events;
    if (events)
        actor_watch_fd(f->me, f->fd, events);
    else // no pod takes data now: forward_run is called when one does
        actor_unwatch_fd(f->me, f->fd);
}

static size_t of_tag(const forward_t *f, uint64_t tag) {
    size_t i = 0;
    while (i < f->connections.len && f->connections.at[i]->tag != tag) i++;
    return i;
}

void forward_output(forward_t *f, uint64_t tag, const Api__ExecOutput *output) {
    size_t i = of_tag(f, tag);
    if (i == f->connections.len || !output->data.len || f->lingers) return;
    bytes_t data = {output->data.data, output->data.len};
    port_link_send(f->link, f->connections.at[i]->data_stream, data, false);
    forward_run(f);
}

void forward_end(forward_t *f, uint64_t tag, const Meta__Status *failure) {
    size_t i = of_tag(f, tag);
    if (i == f->connections.len) return;
    f->connections.at[i]->ask = 0;
    end_at(f, i, failure ? or_empty(failure->message) : "");
    forward_run(f);
}

// ---- life ---------------------------------------------------------------------------------------
forward_t *forward_new(actor_t *me, http_exchange_t *x, int fd, bytes_t extra,
                       const Api__PodExec *request, forward_open_fn *open,
                       forward_forget_fn *forget, void *arg) {
    static const spdy_handler_t handler = {on_stream, on_data, on_end};
    forward_t *f = NEW(forward_t);
    f->me = me;
    f->http = x;
    f->fd = fd;
    f->request = request;
    f->open = open;
    f->forget = forget;
    f->arg = arg;
    f->link = port_link_new(x, fd, extra, &handler, f);
    f->events = port_link_events(f->link);
    actor_watch_fd(me, fd, f->events);
    return f;
}

void forward_destroy(forward_t **forward) {
    forward_t *f = *forward;
    if (!f) return;
    while (f->connections.len) remove_at(f, 0);
    vec_done(&f->connections);
    if (f->events) actor_unwatch_fd(f->me, f->fd);
    port_link_destroy(&f->link);
    free(f);
    *forward = NULL;
}
