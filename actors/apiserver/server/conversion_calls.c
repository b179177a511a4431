#include "actors/apiserver/server/conversion_calls.h"
#include "actors/apiserver/cache/conversion.h"
#include "actors/apiserver/server/server.h"
#include "actors/apiserver/server/webhook_calls.h"

typedef struct {
    const scheme_t *scheme; // one reference: it has the kind
    const kind_t *asked;
    cached_list_t objects;
    char *uid;
    conversion_told_fn told;
    uint64_t arg;
} conversion_call_t;

typedef struct {
    imap_t under_way; // id -> what was asked
    uint64_t last;
} conversion_calls_t;

static void call_free(conversion_call_t *call) {
    cached_list_done(&call->objects);
    scheme_unref(&call->scheme);
    free(call->uid);
    free(call);
}

static const versioned_t *objects_of(arena_t *arena, const conversion_call_t *call) {
    versioned_t *objects = ARENA_ARRAY(arena, versioned_t, call->objects.len + 1);
    for (size_t i = 0; i < call->objects.len; i++) {
        const cached_t *one = call->objects.at[i];
        objects[i] = (versioned_t){one->version, cached_object(arena, one)};
    }
    return objects;
}

void conversion_calls_ask(actor_t *me, const scheme_t *scheme, const kind_t *asked,
                          cached_list_t *objects, conversion_told_fn told, uint64_t arg) {
    conversion_calls_t *calls = module_state(me, MODULE_CONVERSION_CALLS);
    arena_t *arena = actor_arena(me);
    conversion_call_t *call = NEW(conversion_call_t);
    *call = (conversion_call_t){.scheme = scheme_ref(scheme),
                                .asked = asked,
                                .objects = *objects,
                                .told = told,
                                .arg = arg};
    *objects = (cached_list_t){0};
    uint64_t id = ++calls->last;
    conversion_question_t question =
        conversion_ask(arena, asked, id, objects_of(arena, call), call->objects.len);
    call->uid = str_dup(question.uid);
    imap_put(&calls->under_way, id, call);
    actor_ask(me, webhook_caller(me), &question.call->base,
              question.call->timeout_ms + ANSWER_AHEAD_MS, module_tag(MODULE_CONVERSION_CALLS, id));
}

static void run_job(actor_t *me, uint64_t id, const char *why) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, id);
    if (job && why)
        job_fail_status(me, job, status_new(actor_arena(me), 500, "", why));
    else if (job)
        job_set_runnable(s, job);
}

bool conversion_calls_job(actor_t *me, job_t *job, const kind_t *asked, cached_list_t *objects) {
    if (!objects->len) return true;
    job->state = JOB_WAITS_OTHERS;
    conversion_calls_ask(me, job->scheme, asked, objects, run_job, job->id);
    return false;
}

// Takes the answer to the call `id`, or the reason why there is none.
static void take(actor_t *me, uint64_t id, const Webhook__Answer *answer, const char *why) {
    conversion_calls_t *calls = module_state(me, MODULE_CONVERSION_CALLS);
    arena_t *arena = actor_arena(me);
    conversion_call_t *call = imap_remove(&calls->under_way, id);
    if (!call) return;
    size_t len = call->objects.len;
    ProtobufCMessage **converted = ARENA_ARRAY(arena, ProtobufCMessage *, len + 1);
    why_t problem;
    if (!why && conversion_read(arena, call->asked, call->uid, objects_of(arena, call), len, answer,
                                converted, &problem))
        why = problem.text;
    for (size_t i = 0; i < len && !why; i++)
        cached_set_converted(call->objects.at[i], call->asked, converted[i]);
    if (why) why = conversion_failure(arena, call->asked, call->objects.at[0]->version, why);
    call->told(me, call->arg, why);
    call_free(call);
}

static void on_answer(actor_t *me, const message_t *msg, const void *body) {
    take(me, tag_id(msg->tag), body, NULL);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    take(me, tag_id(msg->tag), NULL, failure->why);
}

static void stop(actor_t *me) {
    conversion_calls_t *calls = module_state(me, MODULE_CONVERSION_CALLS);
    size_t at = 0;
    uint64_t id;
    void *call;
    while (imap_next(&calls->under_way, &at, &id, &call)) call_free(call);
    imap_done(&calls->under_way);
}

const module_t conversion_calls_module = {.state_size = sizeof(conversion_calls_t),
                                          .stop = stop,
                                          .on_failure = on_failure,
                                          .replies = {{&webhook__answer__descriptor, on_answer}}};
