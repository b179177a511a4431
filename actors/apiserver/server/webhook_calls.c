#include "actors/apiserver/server/webhook_calls.h"
#include "actors/apiserver/webhooks/webhooks_actor.h"
#include "runtime/base/vec.h"
#include "troupe/webhook.pb-c.h"

enum { ANSWER_GRACE_MS = 500 }; // the other actor's own end of the time comes first

typedef struct {
    char *name, *why;
    blob_t *answer;
    bool is_known;
} webhook_call_t;

struct webhook_calls {
    VEC(webhook_call_t) all;
    size_t awaited;
    int64_t since_ms;
};

static bool is_asked(const webhook_calls_t *calls, const char *name) {
    for (size_t i = 0; i < calls->all.len; i++)
        if (streq(calls->all.at[i].name, name)) return true;
    return false;
}

// Most clusters have no webhooks.
const char *webhook_caller(actor_t *me) {
    const char *address = arena_printf(actor_arena(me), "webhooks/%s", actor_name(me));
    why_t why;
    if (!actor_is_known(me, address) &&
        actor_spawn(me, &webhooks_actor, actor_name(me), NULL, &why))
        actor_exit(me, why.text);
    return address;
}

void webhook_calls_ask(actor_t *me, webhook_calls_t **calls, const decision_t *decision,
                       uint64_t tag) {
    if (!*calls) *calls = NEW(webhook_calls_t);
    webhook_calls_t *c = *calls;
    if (!c->since_ms) c->since_ms = actor_wall_ms(me);
    const char *to = webhook_caller(me);
    for (size_t i = 0; i < decision->calls_len; i++) {
        const call_t *call = &decision->calls[i];
        if (is_asked(c, call->name)) continue;
        int64_t timeout_ms = ((const Webhook__Call *)call->request)->timeout_ms + ANSWER_GRACE_MS;
        actor_ask(me, to, call->request, timeout_ms, tag | c->all.len);
        vec_push(&c->all, ((webhook_call_t){.name = str_dup(call->name)}));
        c->awaited++;
    }
}

bool webhook_calls_take(webhook_calls_t *calls, size_t index, blob_t *answer, const char *why) {
    if (!calls || index >= calls->all.len || calls->all.at[index].is_known) return false;
    webhook_call_t *call = &calls->all.at[index];
    call->is_known = true;
    call->answer = blob_ref(answer);
    call->why = why ? str_dup(why) : NULL;
    return --calls->awaited == 0;
}

const answer_t *webhook_calls_answers(arena_t *arena, const webhook_calls_t *calls,
                                      size_t *ret_len) {
    *ret_len = 0;
    if (!calls) return NULL;
    answer_t *answers = ARENA_ARRAY(arena, answer_t, calls->all.len + 1);
    for (size_t i = 0; i < calls->all.len; i++) {
        const webhook_call_t *call = &calls->all.at[i];
        if (!call->is_known) continue;
        answer_t *answer = &answers[(*ret_len)++];
        *answer = (answer_t){.name = call->name};
        if (call->why) {
            answer->err = ERR_UNAVAILABLE;
            answer->why = call->why;
        } else {
            answer->reply =
                msg_unpack_own(arena, &webhook__answer__descriptor, blob_bytes(call->answer));
        }
    }
    return answers;
}

int64_t webhook_calls_since_ms(const webhook_calls_t *calls) { return calls ? calls->since_ms : 0; }

void webhook_calls_destroy(webhook_calls_t **calls) {
    webhook_calls_t *c = *calls;
    if (!c) return;
    for (size_t i = 0; i < c->all.len; i++) {
        free(c->all.at[i].name);
        free(c->all.at[i].why);
        blob_unref(&c->all.at[i].answer);
    }
    vec_done(&c->all);
    free(c);
    *calls = NULL;
}
