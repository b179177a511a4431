// event_lease - the store's lease under which events are kept, so that they go by themselves. All
// events of a while share one: few leases, and expiry is near enough.
#include "actors/apiserver/server/server.h"

typedef struct {
    int64_t id;
    int64_t granted_ms;
    bool is_asked;
    id_list_t waiting;
} event_lease_t;

const answer_t *event_lease_answer(actor_t *me, size_t *ret_len) {
    const server_t *s = actor_state(me);
    const event_lease_t *lease = module_state(me, MODULE_EVENT_LEASE);
    bool is_young = actor_now_ms(me) - lease->granted_ms < s->args.event_ttl_ms / 12;
    if (!lease->id || !is_young) return NULL;
    arena_t *arena = actor_arena(me);
    Store__LeaseReply *reply = MSG_NEW(arena, Store__LeaseReply, store__lease_reply__descriptor);
    reply->id = lease->id;
    answer_t *answer = ARENA_ARRAY(arena, answer_t, 1);
    *answer = (answer_t){.name = CALL_EVENT_LEASE, .reply = &reply->base};
    *ret_len = 1;
    return answer;
}

void event_lease_ask(actor_t *me, job_t *job, const call_t *call) {
    event_lease_t *lease = module_state(me, MODULE_EVENT_LEASE);
    job->state = JOB_WAITS_OTHERS;
    vec_push(&lease->waiting, job->id);
    if (!lease->is_asked)
        actor_ask(me, call->to, call->request, STORE_TIMEOUT_MS, module_tag(MODULE_EVENT_LEASE, 0));
    lease->is_asked = true;
}

// `reply` NULL: the store refused.
static void take(actor_t *me, const Store__LeaseReply *reply) {
    server_t *s = actor_state(me);
    event_lease_t *lease = module_state(me, MODULE_EVENT_LEASE);
    lease->is_asked = false;
    if (reply) {
        lease->id = reply->id;
        lease->granted_ms = actor_now_ms(me);
    }
    for (size_t i = 0; i < lease->waiting.len; i++) {
        job_t *job = job_of(s, lease->waiting.at[i]);
        if (!job || job->state != JOB_WAITS_OTHERS) continue;
        job_retry(me, job);
        if (reply) job_set_runnable(s, job);
    }
    vec_reset(&lease->waiting);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) { take(me, body); }

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    take(me, NULL);
}

static void stop(actor_t *me) {
    event_lease_t *lease = module_state(me, MODULE_EVENT_LEASE);
    vec_done(&lease->waiting);
}

const module_t event_lease_module = {.state_size = sizeof(event_lease_t),
                                     .stop = stop,
                                     .on_failure = on_failure,
                                     .replies = {{&store__lease_reply__descriptor, on_reply}}};
