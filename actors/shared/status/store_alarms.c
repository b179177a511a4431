#include "actors/shared/status/store_alarms.h"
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
        REPEATED_ADD(arena, reply, alarms, problem_text(arena, p));
    }
}

static bool is_about_damage(const char *alarm) {
    return has_prefix(alarm, "The store of ") && strstr(alarm, " is damaged: ");
}

static void read_lines(const Store__StatusReply *reply, problems_t *out) {
    for (size_t i = 0; i < reply->n_alarms; i++) {
        const char *alarm = reply->alarms[i];
        if (is_about_damage(alarm))
            PROBLEMS_REPORT(out, PROBLEM_STORE_DAMAGED, .name = reply->member,
                            .report = strstr(alarm, ": ") + 2);
        else
            PROBLEMS_REPORT(out, PROBLEM_STORE_ALARM, .name = reply->member, .report = alarm);
    }
}

void store_alarms_read(const Store__StatusReply *reply, problems_t *out) {
    if (!reply->n_problems) return read_lines(reply, out);
    for (size_t i = 0; i < reply->n_problems; i++) {
        const Store__Problem *p = reply->problems[i];
        if (problems_find(out, or_empty(p->id), or_empty(p->name))) continue;
        problems_add(out, (problem_t){.id = p->id,
                                      .severity = p->is_error ? PROBLEM_ERROR : PROBLEM_WARNING,
                                      .subject = p->subject,
                                      .name = p->name,
                                      .message = p->message,
                                      .next_step = p->next_step});
    }
}

// Members of earlier releases send only the lines.
bool store_alarms_report_damage(const Store__StatusReply *reply) {
    for (size_t i = 0; i < reply->n_alarms; i++)
        if (is_about_damage(reply->alarms[i])) return true;
    return false;
}
