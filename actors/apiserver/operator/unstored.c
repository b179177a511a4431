#include "actors/apiserver/operator/unstored.h"

void unstored_answer_list(actor_t *me, job_t *job, const kind_t *k, ProtobufCMessage *const *objs,
                          size_t len, const char *label_selector) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const selector_t *labels = NULL;
    why_t why;
    if (selector_parse(arena, label_selector, &labels, &why)) {
        job_fail(me, job, ERR_BAD_REQUEST, why.text);
        return;
    }
    Api__ListReply reply = API__LIST_REPLY__INIT;
    reply.revision = s->cache.revision;
    reply.api_version = kind_api_version(arena, k);
    reply.kind = k->name;
    reply.items = ARENA_ARRAY(arena, ProtobufCBinaryData, len + 1);
    for (size_t i = 0; i < len; i++) {
        if (!selector_matches(labels, objs[i])) continue;
        bytes_t packed = msg_pack(arena, objs[i]);
        reply.items[reply.n_items++] = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    }
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

void unstored_answer(actor_t *me, job_t *job, const kind_t *k, bytes_t packed,
                     Api__Outcome outcome) {
    const server_t *s = actor_state(me);
    Api__Object object = API__OBJECT__INIT;
    object.api_version = kind_api_version(actor_arena(me), k);
    object.kind = k->name;
    object.raw = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    Api__Reply reply = API__REPLY__INIT;
    reply.object = &object;
    reply.revision = s->cache.revision;
    reply.outcome = outcome;
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}
