// components - ComponentStatus objects, made from what this API server knows: which actor leads a
// role, and whether its cache follows the store.
#include "actors/apiserver/cluster/cluster.h"
#include "actors/apiserver/operator/unstored.h"

enum { LEADER_SILENCE_MAX_MS = 5000 };

static bool is_led(actor_t *me, const char *role) {
    const elections_t *elections = &cluster_shared(me)->elections;
    for (size_t i = 0; i < elections->all.len; i++) {
        const election_t *one = &elections->all.at[i];
        if (streq(one->role, role))
            return !is_empty(one->leader) && !one->is_gone &&
                   (one->rests || actor_now_ms(me) - one->heard_ms < LEADER_SILENCE_MAX_MS);
    }
    return false;
}

static Core__ComponentStatus *component(arena_t *arena, const char *name, bool works,
                                        const char *error) {
    Core__ComponentStatus *c =
        MSG_NEW(arena, Core__ComponentStatus, core__component_status__descriptor);
    Core__ComponentCondition *condition =
        MSG_NEW(arena, Core__ComponentCondition, core__component_condition__descriptor);
    object_meta(arena, &c->base)->name = name;
    condition->type = "Healthy";
    condition->status = works ? "True" : "False";
    condition->message = works ? "ok" : "";
    condition->error = works ? "" : error;
    c->conditions = ARENA_ARRAY(arena, Core__ComponentCondition *, 1);
    c->conditions[c->n_conditions++] = condition;
    return c;
}

static void answer(actor_t *me, job_t *job, Core__ComponentStatus *const *all, size_t len) {
    arena_t *arena = actor_arena(me);
    Api__ListReply reply = API__LIST_REPLY__INIT;
    reply.api_version = "v1";
    reply.kind = "ComponentStatus";
    reply.items = ARENA_ARRAY(arena, ProtobufCBinaryData, len);
    for (size_t i = 0; i < len; i++) {
        bytes_t packed = msg_pack(arena, &all[i]->base);
        reply.items[reply.n_items++] = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    }
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

static void run(actor_t *me, job_t *job) {
    const ProtobufCMessage *body = job_body(me, job);
    arena_t *arena = actor_arena(me);
    server_t *s = actor_state(me);
    Core__ComponentStatus *all[] = {
        component(arena, "controller-manager", is_led(me, "controllers"), "no leader is reachable"),
        component(arena, "etcd-0", s->cache.revision > 0, "the store has not been read"),
        component(arena, "scheduler", is_led(me, "scheduler"), "no leader is reachable"),
    };
    if (body->descriptor == &api__list__descriptor) {
        answer(me, job, all, LENGTH_OF(all));
        return;
    }
    const char *name = or_empty(((const Api__Get *)body)->resource->name);
    for (size_t i = 0; i < LENGTH_OF(all); i++) {
        if (!streq(all[i]->metadata->name, name)) continue;
        bytes_t packed = msg_pack(arena, &all[i]->base);
        Api__Object object = API__OBJECT__INIT;
        object.api_version = "v1";
        object.kind = "ComponentStatus";
        object.raw = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
        Api__Reply reply = API__REPLY__INIT;
        reply.object = &object;
        caller_reply(me, &job->caller, &reply.base);
        job_end(me, job);
        return;
    }
    // Kubernetes names the singular here.
    job_fail_status(me, job, status_not_found(arena, "", "componentstatus", name));
}

const job_type_t components_job = {.run = run};
