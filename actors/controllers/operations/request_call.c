#include "actors/controllers/operations/request_call.h"

enum { ATTEMPT_MS = 250 };

typedef struct {
    restore_answer_t answer; // first, for restore_client.h
    bool is_open;
    uint64_t stream, ask; // these two are set for a step
    char *node;
    int64_t patience_ms, failing_since_ms, next_attempt_ms;
} request_caller_t;

static int64_t now_ms(controller_t *c) { return actor_now_ms(controller_actor(c)); }

static void forget(request_caller_t *call) {
    free(call->answer.why);
    blob_unref(&call->answer.reply);
    call->answer = (restore_answer_t){0};
}

static void close_call(request_caller_t *call, controller_t *c) {
    if (c && call->ask) actor_cancel(controller_actor(c), call->ask);
    free(call->node);
    call->node = NULL;
    call->is_open = false;
    call->stream = call->ask = 0;
}

void request_call_reset(map_t *answers, controller_t *c) {
    void *call;
    for (size_t at = 0; map_next(answers, &at, NULL, &call);) {
        close_call(call, c);
        forget(call);
        free(call);
    }
    map_done(answers);
    *answers = (map_t){0};
}

void request_call_perform(map_t *answers, controller_t *c, const restore_client_t *client) {
    for (const restore_request_t *r = client->wanted; r < client->wanted + client->wanted_len;
         r++) {
        request_caller_t *call = map_get(answers, r->key);
        if (!call) map_put(answers, r->key, call = NEW(request_caller_t));
        if (call->is_open || now_ms(c) < call->next_attempt_ms) continue;
        forget(call);
        call->is_open = true;
        call->patience_ms = r->patience_ms;
        if (r->message->descriptor != &steps__step__descriptor) {
            controller_ask(c, &restore_kind, r->key, r->message);
            continue;
        }
        call->node = str_dup(((const Steps__Step *)r->message)->node);
        call->ask = controller_open(c, r->message, &call->stream);
    }
}

static void end(request_caller_t *call, controller_t *c, const ProtobufCMessage *reply, err_t err,
                const char *why) {
    call->answer =
        (restore_answer_t){.known_ms = now_ms(c) ? now_ms(c) : 1,
                           .err = err == RESTORE_PENDING ? ERR_TIMEOUT : err,
                           .why = !err         ? NULL
                                  : call->node ? str_printf("node %s: %s", call->node, why)
                                               : str_dup(why),
                           .reply = err ? NULL : msg_blob(reply)};
    call->failing_since_ms = 0;
    close_call(call, c);
}

static void fail_attempt(request_caller_t *call, controller_t *c, err_t err, const char *why) {
    if (!call->failing_since_ms) call->failing_since_ms = now_ms(c);
    if (!err_is_retryable(err) || now_ms(c) - call->failing_since_ms >= call->patience_ms)
        return end(call, c, NULL, err, why);
    call->next_attempt_ms = now_ms(c) + ATTEMPT_MS;
    close_call(call, c);
}

void request_call_on_reply(const map_t *answers, controller_t *c, const write_t *w,
                           const ProtobufCMessage *reply, const api_failure_t *failure) {
    request_caller_t *call = map_get(answers, w->name);
    if (!call || !call->is_open) return;
    if (failure)
        fail_attempt(call, c, failure->err, failure->why);
    else
        end(call, c, reply, ERR_OK, NULL);
}

static void on_break(request_caller_t *call, controller_t *c, const Actor__Failure *broken) {
    const api_failure_t failure = api_failure(controller_arena(c), broken);
    fail_attempt(call, c, broken->err ? failure.err : ERR_UNAVAILABLE,
                 broken->err ? failure.why : "it has ended without an answer");
}

bool request_call_on_stream(const map_t *answers, controller_t *c, uint64_t id,
                            const ProtobufCMessage *body) {
    const Steps__Report *report = (const Steps__Report *)body;
    const Actor__StreamEnd *ended = (const Actor__StreamEnd *)body;
    request_caller_t *call = NULL;
    void *other;
    for (size_t at = 0; !call && map_next(answers, &at, NULL, &other);)
        if (((request_caller_t *)other)->stream == id) call = other;
    if (!call) return false;
    if (body->descriptor == &steps__report__descriptor && report->has_ended)
        end(call, c, body,
            report->err >= 0 && report->err < ERR_MAX ? (err_t)report->err : ERR_INTERNAL,
            report->why);
    else if (body->descriptor == &actor__stream_end__descriptor)
        on_break(call, c,
                 &(Actor__Failure){.err = ended->err, .why = ended->why, .status = ended->status});
    else if (body->descriptor == &actor__failure__descriptor)
        on_break(call, c, (const Actor__Failure *)body);
    return !call->is_open;
}
