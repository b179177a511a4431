// connects - asks admission whether a client may open a connection to a pod or service.
#include "actors/apiserver/verbs/verbs.h"
#include "actors/apiserver/write/stages.h"

// Webhooks are reached through such connections, too: they cannot be asked about their own.
// Requests to other API servers (actors/apiserver/http/aggregator.c) are no connections to a
// service.
static bool is_exempt(const identity_t *who) {
    bool is_passed_on = streq(who->role, "gateway") && streq(who->user, "system:aggregator") &&
                        identity_is_in(who, GROUP_MASTERS);
    return is_passed_on || streq(who->role, "webhooks");
}

bool connect_is_admitted(actor_t *me, job_t *job, const ProtobufCMessage *body) {
    arena_t *arena = actor_arena(me);
    identity_t who;
    if (body->descriptor != &api__pod_exec__descriptor) return true;
    const Meta__Status *status = job_authenticate(me, job, body, &who);
    if (status) {
        job_fail_status(me, job, status);
        return false;
    }
    const Api__PodExec *exec = (const Api__PodExec *)body;
    if (is_exempt(&who) || (exec->admitted && streq(who.role, "gateway"))) return true;
    request_t r = connect_request(&who, exec, job->seed);
    world_t world = request_world(me, &r);
    world.answers = webhook_calls_answers(arena, job->webhooks, &world.answers_len);
    decision_t decision = {0};
    connect_decide(arena, &r, exec, &world, &decision);
    if (decision.kind == DECISION_REPLY) return true;
    if (decision.kind == DECISION_FAIL) {
        job_fail_status(me, job, decision.status);
        return false;
    }
    job_ask_webhooks(me, job, &decision);
    return false;
}
