#include "actors/apiserver/http/streams/port_link.h"
#include "actors/apiserver/http/rest/options.h"
#include "runtime/net/spdy_link.h"
#include "runtime/net/upgrade.h"
#include "runtime/net/websocket.h"
#include <sys/epoll.h>

enum { PORTS_MAX = QUERY_PORTS_MAX, CHANNELS_MAX = 2 * PORTS_MAX };

struct port_link {
    spdy_link_t *spdy; // NULL: channels
    websocket_t *websocket;
    const spdy_handler_t *handler;
    void *arg;
    char *ports[PORTS_MAX];
    size_t ports_len, ended; // ended: channels
    bool is_told;            // the owner knows the streams
};

// ---- channels -----------------------------------------------------------------------------------
// Streams have numbers from 1: the channel's number and one more.
static bool on_message(void *arg, uint8_t channel, bytes_t payload) {
    const port_link_t *l = arg;
    bool is_data = channel % 2 == 0 && channel / 2 < l->ports_len;
    return !is_data || !payload.len || l->handler->on_data(l->arg, channel + 1u, payload);
}

// Each channel begins with its port, in two bytes, the lower first.
static void send_port(port_link_t *l, size_t channel) {
    unsigned long number = strtoul(l->ports[channel / 2], NULL, 10);
    const uint8_t head[] = {(uint8_t)number, (uint8_t)(number >> 8)};
    websocket_send(l->websocket, (uint8_t)channel, (bytes_t){head, sizeof head});
}

static void tell_channel(port_link_t *l, size_t channel) {
    const char *port = l->ports[channel / 2];
    char id[24];
    snprintf(id, sizeof id, "%zu", channel / 2);
    const spdy_header_t headers[] = {
        {"requestid", id}, {"streamtype", channel % 2 ? "error" : "data"}, {"port", port}, {0}};
    l->handler->on_stream(l->arg, (uint32_t)channel + 1, headers);
}

static void tell_channels(port_link_t *l) {
    l->is_told = true;
    for (size_t channel = 0; channel < 2 * l->ports_len; channel++) send_port(l, channel);
    for (size_t i = 0; i < l->ports_len; i++) {
        tell_channel(l, 2 * i + 1); // as with SPDY, the one for errors comes first
        tell_channel(l, 2 * i);
    }
}

static void read_ports(const http_exchange_t *x, port_link_t *l) {
    const char *lists[PORTS_MAX];
    size_t len = http_query_all(x, "ports", lists, PORTS_MAX);
    for (size_t i = 0; i < len && i < PORTS_MAX; i++)
        for (const char *at = lists[i]; *at && l->ports_len < PORTS_MAX; at += *at == ',') {
            size_t size = strcspn(at, ",");
            l->ports[l->ports_len++] = str_dup_n(at, size);
            at += size;
        }
}

// ---- both ---------------------------------------------------------------------------------------
port_link_t *port_link_new(const http_exchange_t *x, int fd, bytes_t extra,
                           const spdy_handler_t *handler, void *arg) {
    port_link_t *l = NEW(port_link_t);
    l->handler = handler;
    l->arg = arg;
    if (upgrade_has_port_channels(x)) {
        read_ports(x, l);
        l->websocket = websocket_new(fd, extra, true, on_message, l);
        if (upgrade_has_base64(x, UPGRADE_FOR_PORTS)) websocket_use_base64(l->websocket);
    } else {
        l->spdy = spdy_link_new(fd, extra, upgrade_of(x) == UPGRADE_WEBSOCKET, handler, arg);
    }
    return l;
}

void port_link_destroy(port_link_t **link) {
    port_link_t *l = *link;
    if (!l) return;
    spdy_link_destroy(&l->spdy);
    websocket_destroy(&l->websocket);
    for (size_t i = 0; i < l->ports_len; i++) free(l->ports[i]);
    free(l);
    *link = NULL;
}

bool port_link_run(port_link_t *l) {
    if (l->spdy) return spdy_link_run(l->spdy);
    if (!l->is_told) tell_channels(l);
    websocket_resume(l->websocket);
    return websocket_run(l->websocket);
}

bool port_link_has_received_close(const port_link_t *l) {
    return l->websocket && websocket_has_received_close(l->websocket);
}

uint32_t port_link_events(const port_link_t *l) {
    if (l->spdy) return spdy_link_events(l->spdy);
    return websocket_events(l->websocket) | (l->is_told ? 0 : EPOLLOUT);
}

void port_link_send(port_link_t *l, uint32_t stream, bytes_t data, bool ends) {
    if (l->spdy) {
        spdy_link_send(l->spdy, stream, data, ends);
        return;
    }
    if (data.len) websocket_send(l->websocket, (uint8_t)(stream - 1), data);
    l->ended += ends;
    if (l->ended == 2 * l->ports_len) websocket_close(l->websocket);
}

void port_link_reset(port_link_t *l, uint32_t stream) {
    if (l->spdy) spdy_link_reset(l->spdy, stream);
}

size_t port_link_queued(const port_link_t *l) {
    return l->spdy ? spdy_link_queued(l->spdy) : websocket_queued(l->websocket);
}
