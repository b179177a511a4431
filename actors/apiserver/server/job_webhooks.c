// job_webhooks - calls webhooks for a job, and runs the job again when all have answered.
#include "actors/apiserver/server/server.h"
#include "troupe/webhook.pb-c.h"

enum { CALL_BITS = 12 }; // id = job's id << CALL_BITS | number of the call

void job_ask_webhooks(actor_t *me, job_t *job, const decision_t *decision) {
    job->state = JOB_WAITS_OTHERS;
    webhook_calls_ask(me, &job->webhooks, decision,
                      module_tag(MODULE_JOB_WEBHOOKS, job->id << CALL_BITS));
}

// `why` NULL: `answer` is a packed Webhook.Answer.
static void take(actor_t *me, uint64_t id, blob_t *answer, const char *why) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, id >> CALL_BITS);
    if (!job) return;
    bool is_last = webhook_calls_take(job->webhooks, id & ((1U << CALL_BITS) - 1), answer, why);
    if (is_last && job->state == JOB_WAITS_OTHERS) job_set_runnable(s, job);
}

static void on_answer(actor_t *me, const message_t *msg, const void *body) {
    take(me, tag_id(msg->tag), msg->body, NULL);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    take(me, tag_id(msg->tag), NULL, failure->why);
}

const module_t job_webhooks_module = {.on_failure = on_failure,
                                      .replies = {{&webhook__answer__descriptor, on_answer}}};
