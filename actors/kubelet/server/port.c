#include "actors/kubelet/server/port.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/network/network_follow.h"
#include "runtime/base/log.h"

enum {
    LISTEN_SOON_MS = 500, // a child between fork and exec may hold the socket of the last port
    LISTEN_LATER_MS = 5 * 1000,
};

typedef struct {
    bool is_decided, is_listening;
    bool must_decide; // the settings have changed
    bool is_wanted, has_actor;
    uint64_t ask;        // 0: none is open
    int failures, error; // in a row, to listen; the last errno
} kubelet_port_t;

static kubelet_port_t *state_of(actor_t *me) { return module_state(me, MODULE_PORT); }
static const char *port_address(actor_t *me) {
    return arena_printf(actor_arena(me), "port/%s", actor_name(me));
}

bool port_check_sender(actor_t *me, const message_t *msg) {
    if (streq(msg->from, port_address(me))) return true;
    actor_fail(me, msg, ERR_FORBIDDEN, "only this node's port may send that");
    return false;
}

// ---- what the Node shows ------------------------------------------------------------------------
int32_t kubelet_port(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_port_t *k = state_of(me);
    if (k->is_listening) return (int32_t)self->args.port;
    return k->is_decided && k->failures != 1 ? 0 : -1;
}

Node__HostFinding *kubelet_port_finding(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_port_t *k = state_of(me);
    arena_t *arena = actor_arena(me);
    if (k->failures < 2) return NULL;
    const host_finding_t finding = {
        "KubeletPortInUse", HOST_WARNING,
        arena_printf(arena,
                     "the kubelet cannot listen on port %lld (%s): monitoring systems cannot read "
                     "its pages there",
                     (long long)self->args.port, strerror(k->error)),
        arena_printf(arena,
                     "stop the program that `sudo ss -lntp 'sport = :%lld'` shows, or change "
                     "`kubeletPortNumber` or `kubeletBindAddress`",
                     (long long)self->args.port)};
    return host_finding_pack(arena, &finding);
}

static void note_result(actor_t *me, int error) {
    kubelet_t *self = actor_state(me);
    kubelet_port_t *k = state_of(me);
    int32_t port = kubelet_port(me);
    bool had_finding = k->failures > 1;
    k->is_decided = true;
    k->is_listening = k->is_wanted && !error;
    k->error = error;
    k->failures = error ? k->failures + (k->failures < 2) : 0;
    if (error)
        actor_timer(me, module_tag(MODULE_PORT, 0),
                    k->failures == 1 ? LISTEN_SOON_MS : LISTEN_LATER_MS);
    self->node_dirty |= port != kubelet_port(me);
    if (had_finding != (k->failures > 1)) kubelet_check_again(me);
}

// ---- orders to the port -------------------------------------------------------------------------
static void start_actor(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    why_t why;
    state_of(me)->has_actor = true;
    if (!self->args.has_port_actor && actor_spawn(me, &port_actor, actor_name(me), NULL, &why))
        log_error(actor_address(me), "%s", why.text);
    actor_monitor(me, port_address(me));
}

static void decide(actor_t *me, const informer_t *settings) {
    const kubelet_t *self = actor_state(me);
    kubelet_port_t *k = state_of(me);
    k->must_decide = false;
    k->is_wanted = self->args.port >= 0 && network_follow_settings(settings).has_kubelet_port;
    if (!k->has_actor && (k->is_wanted || self->args.has_port_actor)) start_actor(me);
    if (!k->is_wanted) note_result(me, 0);
    if (!k->has_actor) return;
    Port__Listen order = PORT__LISTEN__INIT;
    order.address = or_empty(self->args.address);
    order.port = k->is_wanted ? (uint32_t)self->args.port : 0;
    if (k->ask) actor_forget(me, k->ask);
    k->ask = actor_ask(me, port_address(me), &order.base, ASK_TIMEOUT_DEFAULT_MS,
                       module_tag(MODULE_PORT, 0));
}

static void on_listening(actor_t *me, const message_t *msg, const void *body) {
    state_of(me)->ask = 0;
    note_result(me, ((const Port__Listening *)body)->error);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    state_of(me)->ask = 0;
    actor_timer(me, module_tag(MODULE_PORT, 0), LISTEN_LATER_MS);
}

void kubelet_on_port_idle(actor_t *me, const message_t *msg, const void *body) {
    if (!port_check_sender(me, msg)) return;
    port_key_forget(me);
    port_access_expire(me, INT64_MAX);
}

// ---- the module ---------------------------------------------------------------------------------
void kubelet_port_on_settings(void *arg, const record_t *was, const record_t *is) {
    state_of(arg)->must_decide = true;
}

static void start(actor_t *me) { state_of(me)->must_decide = true; }
static void on_timer(actor_t *me, uint64_t id) { state_of(me)->must_decide = true; }

static void on_up(actor_t *me, const Actor__Up *up) {
    state_of(me)->must_decide |= streq(up->address, port_address(me));
}

static void settle(actor_t *me) {
    const informer_t *settings = state_of(me)->must_decide ? kubelet_network_settings(me) : NULL;
    if (settings && informer_is_synced(settings)) decide(me, settings);
}

const module_t kubelet_port_module = {.state_size = sizeof(kubelet_port_t),
                                      .start = start,
                                      .settle = settle,
                                      .on_timer = on_timer,
                                      .on_up = on_up,
                                      .replies = {{&port__listening__descriptor, on_listening}},
                                      .on_failure = on_failure};
