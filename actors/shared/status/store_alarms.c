#include "actors/shared/status/store_alarms.h"
#include "actors/shared/previous/previous.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/message/repeated.h"

void store_alarms_write(const problems_t *problems, Store__StatusReply *reply) {
    arena_t *arena = problems->arena;
    for (size_t i = 0; i < problems->len; i++) {
        const problem_t *p = &problems->at[i];
        Store__Problem *packed = MSG_NEW(arena, Store__Problem, store__problem__descriptor);
        packed->id = p->id;
        packed->is_error = p->severity == PROBLEM_ERROR;
        packed->subject = p->subject;
        packed->name = p->name;
        packed->message = p->message;
        packed->next_step = p->next_step;
        REPEATED_ADD(arena, reply, problems, packed);
    }
    previous_add_alarms(problems, reply);
}

problem_t store_alarms_unpack(const Store__Problem *p) {
    return (problem_t){.id = p->id,
                       .severity = p->is_error ? PROBLEM_ERROR : PROBLEM_WARNING,
                       .subject = p->subject,
                       .name = p->name,
                       .message = p->message,
                       .next_step = p->next_step};
}

void store_alarms_read(const Store__StatusReply *reply, problems_t *out) {
    for (size_t i = 0; i < reply->n_problems; i++) {
        const Store__Problem *p = reply->problems[i];
        if (problems_find(out, or_empty(p->id), or_empty(p->name))) continue;
        problems_add(out, store_alarms_unpack(p));
    }
}

bool store_alarms_report_damage(const Store__StatusReply *reply) {
    for (size_t i = 0; i < reply->n_problems; i++)
        if (streq(or_empty(reply->problems[i]->id), problem_rows[PROBLEM_STORE_DAMAGED].id))
            return true;
    return false;
}
