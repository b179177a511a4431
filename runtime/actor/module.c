#include "runtime/actor/module.h"

// Calls a callback of each module that has it.
#define CALL_EACH(me, callback, ...)                                             \
    do {                                                                         \
        const modules_t *all = actor_state(me);                                  \
        for (size_t row = 1; row < all->len; row++)                              \
            if (all->rows[row]->callback) all->rows[row]->callback(__VA_ARGS__); \
    } while (0)

static size_t aligned(size_t size) {
    return (size + alignof(max_align_t) - 1) & ~(alignof(max_align_t) - 1);
}

void modules_init(actor_t *me, const module_t *const *rows, size_t len) {
    size_t offset = aligned(len * sizeof(void *)), size = offset;
    for (size_t row = 1; row < len; row++) size += aligned(rows[row]->state_size);
    void **states = mem_new(size);
    for (size_t row = 1; row < len; row++) {
        if (rows[row]->state_size) states[row] = (char *)states + offset;
        offset += aligned(rows[row]->state_size);
    }
    *(modules_t *)actor_state(me) = (modules_t){rows, len, states};
}

void modules_start(actor_t *me) { CALL_EACH(me, start, me); }
void modules_settle(actor_t *me) { CALL_EACH(me, settle, me); }

void modules_stop(actor_t *me) {
    CALL_EACH(me, stop, me);
    free(((modules_t *)actor_state(me))->states);
}

// Tags never leave this process, so they are all our own.
static const module_t *module_of(actor_t *me, uint64_t tag) {
    static const module_t no_module;
    const modules_t *all = actor_state(me);
    size_t row = tag >> TAG_ID_BITS;
    assert(row < all->len);
    return row ? all->rows[row] : &no_module;
}

void modules_on_timer(actor_t *me, uint64_t tag) { module_of(me, tag)->on_timer(me, tag_id(tag)); }

void modules_on_reply(actor_t *me, const message_t *msg, const void *body) {
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    const module_t *module = module_of(me, msg->tag);
    for (size_t i = 0; i < MODULE_REPLIES_MAX && module->replies[i].type; i++) {
        if (module->replies[i].type != type) continue;
        module->replies[i].handle(me, msg, body);
        return;
    }
    if (module->on_other_reply) module->on_other_reply(me, msg, body);
}

void modules_on_failure(actor_t *me, const message_t *msg, const void *body) {
    const Actor__Failure *sent = body;
    const module_t *module = module_of(me, msg->tag);
    err_t err = sent->err > 0 && sent->err < ERR_MAX ? (err_t)sent->err : ERR_INTERNAL;
    bytes_t status = {sent->status.data, sent->status.len};
    if (module->on_failure)
        module->on_failure(me, msg, &(module_failure_t){err, or_empty(sent->why), status, body});
}

void modules_on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *sent = body;
    const module_t *module = module_of(me, msg->tag);
    err_t err = sent->err >= 0 && sent->err < ERR_MAX ? (err_t)sent->err : ERR_INTERNAL;
    bytes_t status = {sent->status.data, sent->status.len};
    if (module->on_stream_end)
        module->on_stream_end(me, msg, &(module_failure_t){err, or_empty(sent->why), status, body});
}

void modules_on_stream_credit(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag) // for pushes into a stream that a module opened
        modules_on_reply(me, msg, body);
    else
        CALL_EACH(me, on_client_credit, me, ((const Actor__StreamCredit *)body)->stream);
}

void modules_on_stream_gone(actor_t *me, const message_t *msg, const void *body) {
    CALL_EACH(me, on_client_gone, me, ((const Actor__StreamGone *)body)->stream);
}

void modules_on_up(actor_t *me, const message_t *msg, const void *body) {
    CALL_EACH(me, on_up, me, body);
}

void modules_on_down(actor_t *me, const message_t *msg, const void *body) {
    CALL_EACH(me, on_down, me, ((const Actor__Down *)body)->address);
}

void modules_on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    CALL_EACH(me, on_fd, me, fd, epoll_events);
}
