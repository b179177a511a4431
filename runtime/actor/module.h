// module - a part of a large actor with its own state, timers and replies.
//
// A module is a module_t in its own file, and a row in the actor's table of modules. The tag of
// each of its asks, streams and timers holds the number of that row, so the outcome reaches only
// this module:
//
//     tag = row (8 bits) | id (56 bits, chosen by the module)
//
// Row 0 has no module: the outcome of an ask with tag 0 is dropped.
#pragma once
#include "runtime/actor/kit.h"

typedef struct {
    const ProtobufCMessageDescriptor *type; // needs a row in the actor's handlers, too
    void (*handle)(actor_t *me, const message_t *msg, const void *body);
} module_reply_t;

typedef struct {
    err_t err;        // ERR_OK: a stream has ended normally
    const char *why;  // never NULL
    bytes_t status;   // a packed Meta__Status, or empty
    const void *body; // the Actor__Failure or Actor__StreamEnd
} module_failure_t;

enum { MODULE_REPLIES_MAX = 5, TAG_ID_BITS = 56 };

// Each member may be left out.
typedef struct {
    size_t state_size; // zeroed before the first module starts; see module_state
    void (*start)(actor_t *me);
    void (*stop)(actor_t *me);   // frees what the state owns; also called without a start
    void (*settle)(actor_t *me); // once per round
    // Called for the module's own tags only.
    void (*on_timer)(actor_t *me, uint64_t id);
    module_reply_t replies[MODULE_REPLIES_MAX];                                  // and chunks
    void (*on_other_reply)(actor_t *me, const message_t *msg, const void *body); // NULL: dropped
    void (*on_failure)(actor_t *me, const message_t *msg, const module_failure_t *failure);
    void (*on_stream_end)(actor_t *me, const message_t *msg, const module_failure_t *end);
    // Called for all streams to clients, monitored actors and descriptors, of any module.
    void (*on_client_credit)(actor_t *me, uint64_t stream);
    void (*on_client_gone)(actor_t *me, uint64_t stream);
    void (*on_up)(actor_t *me, const Actor__Up *up);
    void (*on_down)(actor_t *me, const char *address);
    void (*on_fd)(actor_t *me, int fd, uint32_t epoll_events);
} module_t;

// Must be the first member of the actor's state.
typedef struct {
    const module_t *const *rows;
    size_t len;
    void **states; // by row; the states follow in the same allocation
} modules_t;

// An actor lists its modules as `#define MODULES(ROW) ROW(NAME, name_module) …`, and expands the
// list with these: to its row numbers, its declarations and its table.
#define MODULE_ID(id, module)      MODULE_##id,
#define MODULE_DECLARE(id, module) extern const module_t module;
#define MODULE_ROW(id, module)     [MODULE_##id] = &(module),

static inline uint64_t module_tag(size_t row, uint64_t id) {
    assert(id >> TAG_ID_BITS == 0);
    return (uint64_t)row << TAG_ID_BITS | id;
}
static inline uint64_t tag_id(uint64_t tag) { return tag & ((1ULL << TAG_ID_BITS) - 1); }
static inline void *module_state(actor_t *me, size_t row) {
    return ((modules_t *)actor_state(me))->states[row];
}

// Allocates the states. Call it first in the actor's start. `rows` is borrowed; rows[0] is unused.
void modules_init(actor_t *me, const module_t *const *rows, size_t len);
// These call the modules in the order of the rows.
void modules_start(actor_t *me);
void modules_stop(actor_t *me); // then frees the states
void modules_settle(actor_t *me);

// For the actor's definition and its table of handlers.
void modules_on_timer(actor_t *me, uint64_t tag);
void modules_on_fd(actor_t *me, int fd, uint32_t epoll_events);
void modules_on_reply(actor_t *me, const message_t *msg, const void *body);
void modules_on_failure(actor_t *me, const message_t *msg, const void *body);
void modules_on_stream_end(actor_t *me, const message_t *msg, const void *body);
void modules_on_stream_credit(actor_t *me, const message_t *msg, const void *body);
void modules_on_stream_gone(actor_t *me, const message_t *msg, const void *body);
void modules_on_up(actor_t *me, const message_t *msg, const void *body);
void modules_on_down(actor_t *me, const message_t *msg, const void *body);
