// members - changes of the store's members that the controllers ask for. Controllers are not linked
// to the store, so the API server passes the question on, and the answer back.
#include "actors/apiserver/cluster/cluster.h"

enum { MEMBER_ASKS_MAX = 64 };

void members_on_wish(actor_t *me, const message_t *msg, const void *body) {
    imap_t *asks = module_state(me, MODULE_MEMBERS); // ask id -> caller_t *
    const election_t *controllers = elections_of(&cluster_shared(me)->elections, "controllers");
    // The store does not compare epochs of these messages.
    if (!msg->epoch || (controllers && msg->epoch < controllers->epoch)) {
        actor_fail(me, msg, ERR_DEPOSED, "another controllers actor leads");
        return;
    }
    if (imap_len(asks) >= MEMBER_ASKS_MAX) {
        actor_fail(me, msg, ERR_OVERLOADED, "too many questions about the store's members");
        return;
    }
    uint64_t ask = actor_ask_blob(me, "store", ((const ProtobufCMessage *)body)->descriptor,
                                  msg->body, STORE_TIMEOUT_MS, module_tag(MODULE_MEMBERS, 0));
    imap_put(asks, ask, actor_keep_caller(me, msg));
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    imap_t *asks = module_state(me, MODULE_MEMBERS);
    caller_t *caller = imap_remove(asks, msg->in_reply_to);
    if (caller)
        caller_reply_blob(me, &caller, ((const ProtobufCMessage *)body)->descriptor, msg->body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    imap_t *asks = module_state(me, MODULE_MEMBERS);
    caller_t *caller = imap_remove(asks, msg->in_reply_to);
    if (caller) caller_fail(me, &caller, failure->err, failure->why);
}

static void stop(actor_t *me) {
    imap_t *asks = module_state(me, MODULE_MEMBERS);
    size_t at = 0;
    uint64_t ask;
    void *value;
    while (imap_next(asks, &at, &ask, &value)) {
        caller_t *caller = value;
        caller_drop(&caller);
    }
    imap_done(asks);
}

const module_t members_module = {.state_size = sizeof(imap_t),
                                 .stop = stop,
                                 .on_failure = on_failure,
                                 .replies = {{&store__member_reply__descriptor, on_reply}}};
