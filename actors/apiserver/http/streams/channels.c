#include "actors/apiserver/http/streams/channels.h"
#include "runtime/net/spdy_link.h"

enum { CHANNELS_LEN = CHANNEL_RESIZE + 1 };

struct channels {
    websocket_t *websocket; // NULL: SPDY
    spdy_link_t *spdy;
    websocket_fn *fn;
    void *arg;
    // SPDY: the stream of each channel; 0: the client has not opened it yet. What is written before
    // waits.
    uint32_t streams[CHANNELS_LEN];
    text_t waiting[CHANNELS_LEN];
    bool is_awaited[CHANNELS_LEN];
    bool has_ended[CHANNELS_LEN];  // by this side
    bool end_is_due[CHANNELS_LEN]; // the client has ended it, and `fn` could not take that yet
    bool is_closing;
};

// ---- SPDY ---------------------------------------------------------------------------------------
static int channel_of(const channels_t *c, uint32_t stream) {
    for (int i = 0; i < CHANNELS_LEN; i++)
        if (c->streams[i] == stream) return i;
    return -1;
}

static bool awaits_stream(const channels_t *c) {
    for (int i = 0; i < CHANNELS_LEN; i++)
        if (c->is_awaited[i] && !c->streams[i]) return true;
    return false;
}

// Sends what has waited, and after channels_close the end of each stream.
static void send_waiting(channels_t *c) {
    if (awaits_stream(c)) return;
    for (int i = 0; i < CHANNELS_LEN; i++) {
        text_t *waiting = &c->waiting[i];
        if (!c->streams[i] || c->has_ended[i] || !(waiting->len || c->is_closing)) continue;
        spdy_link_send(c->spdy, c->streams[i],
                       (bytes_t){(const uint8_t *)text_str(waiting), waiting->len}, c->is_closing);
        c->has_ended[i] = c->is_closing;
        text_done(waiting);
        *waiting = TEXT_HEAP;
    }
}

static void on_stream(void *arg, uint32_t stream, const spdy_header_t *headers) {
    static const char *const types[CHANNELS_LEN] = {"stdin", "stdout", "stderr", "error", "resize"};
    channels_t *c = arg;
    const char *type = spdy_header(headers, "streamtype");
    for (int i = 0; i < CHANNELS_LEN; i++) {
        if (!streq(type, types[i]) || c->streams[i]) continue;
        c->streams[i] = stream;
        send_waiting(c);
        return;
    }
    spdy_link_reset(c->spdy, stream);
}

static bool on_data(void *arg, uint32_t stream, bytes_t data) {
    const channels_t *c = arg;
    int channel = channel_of(c, stream);
    return channel < 0 || c->fn(c->arg, (uint8_t)channel, data);
}

static void on_end(void *arg, uint32_t stream, bool is_reset) {
    channels_t *c = arg;
    int channel = channel_of(c, stream);
    if (channel >= 0) c->end_is_due[channel] = true;
}

static void tell_ends(channels_t *c) {
    for (int i = 0; i < CHANNELS_LEN; i++) {
        uint8_t channel = (uint8_t)i;
        if (c->end_is_due[i] && c->fn(c->arg, CHANNEL_CLOSE, (bytes_t){&channel, 1}))
            c->end_is_due[i] = false;
    }
}

// ---- both ---------------------------------------------------------------------------------------
channels_t *channels_new(int fd, bytes_t extra, bool is_spdy, websocket_fn *fn, void *arg) {
    static const spdy_handler_t handler = {on_stream, on_data, on_end};
    channels_t *c = NEW(channels_t);
    c->fn = fn;
    c->arg = arg;
    if (is_spdy)
        c->spdy = spdy_link_new(fd, extra, false, &handler, c);
    else
        c->websocket = websocket_new(fd, extra, true, fn, arg);
    return c;
}

channels_t *channels_new_plain(int fd, bytes_t extra, websocket_fn *fn, void *arg) {
    channels_t *c = NEW(channels_t);
    c->websocket = websocket_new(fd, extra, false, fn, arg);
    return c;
}

void channels_use_base64(channels_t *c) { websocket_use_base64(c->websocket); }

void channels_destroy(channels_t **channels) {
    channels_t *c = *channels;
    if (!c) return;
    websocket_destroy(&c->websocket);
    spdy_link_destroy(&c->spdy);
    for (int i = 0; i < CHANNELS_LEN; i++) text_done(&c->waiting[i]);
    free(c);
    *channels = NULL;
}

bool channels_run(channels_t *c) {
    if (c->spdy) {
        bool goes_on = spdy_link_run(c->spdy);
        tell_ends(c);
        return goes_on;
    }
    websocket_resume(c->websocket);
    return websocket_run(c->websocket);
}

bool channels_has_received_close(const channels_t *c) {
    return c->websocket && websocket_has_received_close(c->websocket);
}

uint32_t channels_events(const channels_t *c) {
    return c->spdy ? spdy_link_events(c->spdy) : websocket_events(c->websocket);
}

void channels_await(channels_t *c, uint8_t channel) { c->is_awaited[channel] = c->spdy; }

void channels_send(channels_t *c, uint8_t channel, bytes_t payload) {
    if (!c->spdy)
        websocket_send(c->websocket, channel, payload);
    else if (c->streams[channel] && !awaits_stream(c))
        spdy_link_send(c->spdy, c->streams[channel], payload, false);
    else
        text_addn(&c->waiting[channel], payload.at, payload.len);
}

void channels_close(channels_t *c) {
    c->is_closing = true;
    if (c->spdy)
        send_waiting(c);
    else
        websocket_close(c->websocket);
}

size_t channels_queued(const channels_t *c) {
    if (!c->spdy) return websocket_queued(c->websocket);
    size_t queued = spdy_link_queued(c->spdy);
    for (int i = 0; awaits_stream(c) && i < CHANNELS_LEN; i++) queued += c->waiting[i].len;
    return queued;
}
