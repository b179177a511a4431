#include "actors/proxy/ingress/listener_ports.h"
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"

enum { AGAIN_MS = 5000 };

typedef struct {
    port_wait_t wait;
    bool is_open, is_marked;
} listener_port_t;

// The ports of HAProxy. They are read at most once in an update, and only if a port is in use.
typedef struct {
    bool is_read;
    imap_t ports;
} listener_ports_held_t;

static bool read_held(const listener_ports_t *self, listener_ports_held_t *held, int port) {
    if (!held->is_read) held->ports = haproxy_process_find_ports(self->folder);
    held->is_read = true;
    return imap_get(&held->ports, (uint64_t)port);
}

// Returns false if the port is not usable. The file marks all ports that wait, and after a restart
// the two for which the Ingresses may have made it.
static bool check(listener_ports_t *self, int port, listener_port_t *state, int64_t now_ms,
                  listener_ports_held_t *held) {
    if (state->is_open) return true;
    const bool is_used = haproxy_process_is_port_used(port);
    const bool is_own = is_used && read_held(self, held, port);
    bool is_web = port == HAPROXY_HTTP_PORT || port == HAPROXY_HTTPS_PORT;
    const port_wait_view_t view = {
        .now_ms = now_ms,
        .is_taken = (is_used && !is_own) || own_ports_find(self->own_ports, NULL, port),
        .is_marked = !is_own && (state->is_marked || (is_web && !state->wait.is_known)) &&
                     haproxy_process_are_ports_marked(self->own_ports, is_web)};
    port_wait_action_t action = port_wait_step(&state->wait, view);
    if (action == PORT_WAIT_MARK) haproxy_process_mark_ports(self->own_ports, is_web);
    state->is_open = action == PORT_WAIT_START;
    state->is_marked = !state->is_open && (view.is_marked || action == PORT_WAIT_MARK);
    if (!state->is_open && self->again_ms != PORT_WAIT_TAKEN_MS)
        self->again_ms = state->is_marked ? AGAIN_MS : PORT_WAIT_TAKEN_MS;
    return state->is_open;
}

imap_t listener_ports_update(listener_ports_t *self, const ingress_plan_t *plan, int64_t now_ms) {
    CLEANUP(imap_done) imap_t wanted = haproxy_config_ports(plan);
    imap_t states = {0}, closed = {0};
    listener_ports_held_t held = {0};
    bool had_closed = self->again_ms;
    uint64_t port;
    self->again_ms = 0;
    for (size_t at = 0; imap_next(&wanted, &at, &port, NULL);) {
        listener_port_t *state = imap_remove(&self->states, port);
        if (!state) state = NEW(listener_port_t);
        imap_put(&states, port, state);
        if (!check(self, (int)port, state, now_ms, &held)) imap_put(&closed, port, self);
    }
    imap_done(&held.ports);
    if (had_closed && !self->again_ms) haproxy_process_unmark_ports(self->own_ports);
    listener_ports_done(self);
    self->states = states;
    return closed;
}

bool listener_ports_note(const listener_ports_t *self, arena_t *arena, const imap_t *closed) {
    text_t text = {.arena = arena};
    uint64_t port;
    for (size_t at = 0; imap_next(&self->states, &at, &port, NULL);)
        if (!imap_get(closed, port)) text_addf(&text, " %d ", (int)port);
    return haproxy_process_note_ports(arena, self->folder, text_str(&text));
}

void listener_ports_doubt(listener_ports_t *self) {
    void *state;
    for (size_t at = 0; imap_next(&self->states, &at, NULL, &state);)
        ((listener_port_t *)state)->is_open = false;
}

void listener_ports_done(listener_ports_t *self) {
    void *state;
    for (size_t at = 0; imap_next(&self->states, &at, NULL, &state);) free(state);
    imap_done(&self->states);
}
