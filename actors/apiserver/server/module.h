// module - a part of the API server with its own state, timers and replies.
//
// A module is a module_t in its own file, and a row of MODULES. The tag of each of its asks,
// streams and timers holds the number of that row, so apiserver_actor.c passes the outcome to the
// module:
//
//     tag = row (8 bits) | id (56 bits, chosen by the module)
#pragma once
#include "runtime/actor/kit.h"

// Callbacks run in this order. Modules that start jobs come before JOBS, so that these run in the
// same round. RELAYS comes after it: a job that is stopped removes its relay.
#define MODULES(ROW)                               \
    ROW(FEED, feed_module)                         \
    ROW(FIRST_OBJECTS, first_objects_module)       \
    ROW(FIRST_RIGHTS, first_rights_module)         \
    ROW(DEFINITIONS, definitions_module)           \
    ROW(CA_MAP, ca_map_module)                     \
    ROW(KEY_ROTATION, key_rotation_module)         \
    ROW(JOBS, jobs_module)                         \
    ROW(WATCHES, watches_module)                   \
    ROW(LEADERS, leaders_module)                   \
    ROW(LIVES, lives_module)                       \
    ROW(DRAINS, drains_module)                     \
    ROW(MEMBERS, members_module)                   \
    ROW(RELAYS, relays_module)                     \
    ROW(JOB_WEBHOOKS, job_webhooks_module)         \
    ROW(CONVERSION_CALLS, conversion_calls_module) \
    ROW(EVENT_LEASE, event_lease_module)           \
    ROW(REFUSAL, refusal_module)                   \
    ROW(ACCOUNTS, accounts_module)                 \
    ROW(USAGE, usage_module)                       \
    ROW(ACTORS, actors_module)                     \
    ROW(ROUNDS, rounds_module)                     \
    ROW(LASTING, lasting_module)                   \
    ROW(TRACES, traces_module)

#define MODULE_ID(id, module) MODULE_##id,
typedef enum { MODULE_NONE, MODULES(MODULE_ID) MODULES_END } module_id_t; // NONE: no tag

typedef struct {
    const ProtobufCMessageDescriptor *type; // needs a row in the actor's handlers, too
    void (*handle)(actor_t *me, const message_t *msg, const void *body);
} module_reply_t;

typedef struct {
    err_t err;       // ERR_OK: a stream has ended normally
    const char *why; // never NULL
    bytes_t status;  // a packed Meta__Status, or empty
} module_failure_t;

enum { MODULE_REPLIES_MAX = 5 };

// Each member may be left out.
typedef struct {
    size_t state_size; // zeroed before the first module starts; see module_state
    void (*start)(actor_t *me);
    void (*stop)(actor_t *me);   // frees what the state owns; also called without a start
    void (*settle)(actor_t *me); // once per round
    // Called for the module's own tags only.
    void (*on_timer)(actor_t *me, uint64_t id);
    module_reply_t replies[MODULE_REPLIES_MAX]; // and chunks; other types are dropped
    void (*on_failure)(actor_t *me, const message_t *msg, const module_failure_t *failure);
    void (*on_stream_end)(actor_t *me, const message_t *msg, const module_failure_t *end);
    // Called for all streams to clients and all monitored actors, also those of other modules.
    void (*on_client_credit)(actor_t *me, uint64_t stream);
    void (*on_client_gone)(actor_t *me, uint64_t stream);
    void (*on_down)(actor_t *me, const char *address);
} module_t;

#define MODULE_DECLARE(id, module) extern const module_t module;
MODULES(MODULE_DECLARE)

enum { TAG_ID_BITS = 56 };

static inline uint64_t module_tag(module_id_t module, uint64_t id) {
    assert(id >> TAG_ID_BITS == 0);
    return (uint64_t)module << TAG_ID_BITS | id;
}
static inline module_id_t tag_module(uint64_t tag) { return (module_id_t)(tag >> TAG_ID_BITS); }
static inline uint64_t tag_id(uint64_t tag) { return tag & ((1ULL << TAG_ID_BITS) - 1); }
