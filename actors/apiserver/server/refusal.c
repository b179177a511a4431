// refusal - why the store answers nothing, for requests that end late.
//
// A member without a leader refuses with the members that it misses. One that never had a leader
// since it started is reached by its own address only, so it is asked for its status.
#include "actors/apiserver/server/server.h"

typedef struct {
    char text[256];
} store_refusal_t;

static void keep(actor_t *me, const char *text) {
    store_refusal_t *refusal = module_state(me, MODULE_REFUSAL);
    snprintf(refusal->text, sizeof refusal->text, "%s", text);
}

typedef struct {
    arena_t *arena;
    const char *address;
} first_t;

static void keep_first(void *arg, const char *address, const char *process) {
    first_t *first = arg;
    if (!first->address) first->address = arena_strdup(first->arena, address);
}

// The one on this host, if there is one: others may be those that are missing.
static void ask_member(actor_t *me) {
    first_t first = {actor_arena(me), NULL};
    const char *own = arena_printf(actor_arena(me), "store/%s", actor_name(me));
    if (actor_is_known(me, own))
        first.address = own;
    else
        actor_each_known(me, "store", keep_first, &first);
    Store__StatusRequest request = STORE__STATUS_REQUEST__INIT;
    if (first.address)
        actor_ask(me, first.address, &request.base, STORE_TIMEOUT_MS,
                  module_tag(MODULE_REFUSAL, 0));
}

// One question a failed page or read is enough: those are repeated one at a time. That another
// member leads is no reason: it may be gone already.
void refusal_learn(actor_t *me, const module_failure_t *failure, bool is_repeated) {
    err_t err = failure->err;
    bool is_other_leader = has_prefix(failure->why, "this member does not lead");
    if (err == ERR_NOT_LEADER && !is_other_leader)
        keep(me, failure->why);
    else if ((err == ERR_UNAVAILABLE || err == ERR_TIMEOUT || is_other_leader) && is_repeated)
        ask_member(me);
}

static void on_status(actor_t *me, const message_t *msg, const void *body) {
    const Store__StatusReply *status = body;
    if (!is_empty(status->no_leader)) keep(me, status->no_leader);
}

void refusal_over(actor_t *me) { keep(me, ""); }

const char *refusal_text(actor_t *me) {
    const store_refusal_t *refusal = module_state(me, MODULE_REFUSAL);
    return refusal->text;
}

const module_t refusal_module = {.state_size = sizeof(store_refusal_t),
                                 .replies = {{&store__status_reply__descriptor, on_status}}};
