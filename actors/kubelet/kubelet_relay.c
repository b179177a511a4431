// What pod actors ask of the API goes through kubelet/NODE: rights belong to the node, and only its
// kubelet may speak for it over a link. So do reads of a master's images (master_images.h).
#include "actors/kubelet/kubelet_state.h"
#include "runtime/base/log.h"

enum { RELAYS_MAX = 4096, IMAGE_RELAYS_MAX = 128 }; // each part of an image has 256 KiB

typedef struct {
    imap_t relays; // number -> caller_t: pods that wait for the API server
    uint64_t relay_next;
} kubelet_relay_t;

static const ProtobufCMessageDescriptor *type_of(const void *body) {
    return ((const ProtobufCMessage *)body)->descriptor;
}

static void relay(actor_t *me, const message_t *msg, const void *body, const char *to, size_t most) {
    kubelet_relay_t *k = module_state(me, MODULE_RELAY);
    int64_t left_ms = msg->deadline_ms ? msg->deadline_ms - actor_now_ms(me) : API_TIMEOUT_MS;
    if (imap_len(&k->relays) >= most || left_ms <= 0) {
        actor_fail(me, msg, left_ms <= 0 ? ERR_TIMEOUT : ERR_OVERLOADED,
                   "too many questions of pods");
        return;
    }
    uint64_t number = ++k->relay_next;
    imap_put(&k->relays, number, actor_keep_caller(me, msg));
    actor_ask_blob(me, to, type_of(body), msg->body, left_ms, module_tag(MODULE_RELAY, number));
}

void kubelet_on_relay(actor_t *me, const message_t *msg, const void *body) {
    relay(me, msg, body, API_SERVER, RELAYS_MAX);
}

void kubelet_on_await_rules(actor_t *me, const message_t *msg, const void *body) {
    relay(me, msg, body, arena_printf(actor_arena(me), "policy/%s", actor_name(me)), RELAYS_MAX);
}

void kubelet_on_read_image(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    const Node__ReadImage *request = body;
    if (streq(msg->from, self->runtime_address)) {
        relay(me, msg, body, or_empty(request->master), RELAYS_MAX);
        return;
    }
    // Another node uses an image of the folder, which may be new there.
    if (request->is_manifest && request->length) kubelet_images_changed(me);
    relay(me, msg, body, self->runtime_address, IMAGE_RELAYS_MAX);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_relay_t *k = module_state(me, MODULE_RELAY);
    caller_t *caller = imap_remove(&k->relays, tag_id(msg->tag));
    if (caller) caller_reply_blob(me, &caller, type_of(body), msg->body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_relay_t *k = module_state(me, MODULE_RELAY);
    caller_t *caller = imap_remove(&k->relays, tag_id(msg->tag));
    if (caller)
        caller_fail(me, &caller, failure->err, api_failure(actor_arena(me), failure->body).why);
}

static void stop(actor_t *me) {
    kubelet_relay_t *k = module_state(me, MODULE_RELAY);
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&k->relays, &at, &number, &value)) caller_drop(&(caller_t *){value});
    imap_done(&k->relays);
}

const module_t kubelet_relay_module = {.state_size = sizeof(kubelet_relay_t),
                                       .stop = stop,
                                       .on_other_reply = on_reply,
                                       .on_failure = on_failure};
