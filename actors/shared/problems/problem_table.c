#include "actors/shared/problems/problem_table.h"

const problem_row_t problem_rows[PROBLEM_ID_COUNT] = {
#define PROBLEM_ROW(constant, id, severity, subject, message, next_step) \
    {id, PROBLEM_##severity, subject, message, next_step},
#include "actors/shared/problems/problem_rows.h"
#undef PROBLEM_ROW
};

// Values are not searched for placeholders, so foreign text cannot insert another value.
static const char *fill(arena_t *arena, const char *pattern, const problem_values_t *v) {
    const struct {
        const char *placeholder, *value;
    } all[] = {{"{name}", v->name},     {"{cause}", v->cause}, {"{node}", v->node},
               {"{object}", v->object}, {"{path}", v->path},   {"{value}", v->value}};
    text_t out = {.arena = arena};
    while (*pattern) {
        size_t i = 0;
        while (i < LENGTH_OF(all) && !has_prefix(pattern, all[i].placeholder)) i++;
        if (i == LENGTH_OF(all)) {
            text_addc(&out, *pattern++);
            continue;
        }
        text_add(&out, problem_escape(arena, all[i].value));
        pattern += strlen(all[i].placeholder);
    }
    return text_str(&out);
}

void problems_report(problems_t *list, problem_id_t id, problem_values_t values) {
    assert(id < PROBLEM_ID_COUNT);
    const problem_row_t *row = &problem_rows[id];
    const char *message = row->message;
    if (values.report) {
        values.cause = problem_split(list->arena, values.report, &values.next_step);
        if (!strstr(message, "{cause}")) message = "{cause}";
    }
    if (!values.next_step) values.next_step = fill(list->arena, row->next_step, &values);
    problems_add(list, (problem_t){.id = row->id,
                                   .severity = row->severity,
                                   .subject = row->subject,
                                   .name = values.name,
                                   .message = fill(list->arena, message, &values),
                                   .next_step = values.next_step});
}

bool problems_have(const problems_t *list, problem_id_t id, const char *name) {
    return problems_find(list, problem_rows[id].id, name) != NULL;
}

const problem_row_t *problem_row_find(const char *id) {
    for (size_t i = 0; i < PROBLEM_ID_COUNT; i++)
        if (streq(problem_rows[i].id, id)) return &problem_rows[i];
    return NULL;
}
