#include "actors/shared/status/backup_summary.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/print/table.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"

enum { PROBLEMS_MAX = 100, LATE_MS = 6 * 24 * 60 * 60 * 1000 }; // a month, after a round of 25 days

const char *backup_summary_print(arena_t *arena, const backup_summary_t *s) {
    problems_t first = s->problems;
    text_t problems = {.arena = arena};
    if (first.len > PROBLEMS_MAX) first.len = PROBLEMS_MAX;
    problems_print_json(&first, &problems);
    return json_printf(
        arena,
        "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'" BACKUP_SUMMARY_NAME
        "','namespace':'" BACKUP_SUMMARY_NAMESPACE "'},'data':{'place':'%s',"
        "'repository':'%s','number':'%lld','readMillis':'%lld','allReadMillis':'%lld',"
        "'dueMillis':'%lld','damaged':'%s','problems':'%s'}}",
        s->place, s->repository, (long long)s->number, (long long)s->read_ms,
        (long long)s->all_read_ms, (long long)s->due_ms, s->damaged, text_str(&problems));
}

static const char *text_in(const Core__ConfigMap *map, const char *key) {
    return or_empty(str_entry_find(map->data, map->n_data, key));
}

static int64_t number_in(const Core__ConfigMap *map, const char *key) {
    const long long number = strtoll(text_in(map, key), NULL, 10);
    return number > 0 && number < INT64_MAX / 2 ? number : 0;
}

backup_summary_t backup_summary_parse(arena_t *arena, const Core__ConfigMap *map) {
    backup_summary_t s = {.place = text_in(map, "place"),
                          .repository = text_in(map, "repository"),
                          .number = number_in(map, "number"),
                          .read_ms = number_in(map, "readMillis"),
                          .all_read_ms = number_in(map, "allReadMillis"),
                          .due_ms = number_in(map, "dueMillis"),
                          .damaged = text_in(map, "damaged"),
                          .problems.arena = arena};
    const char *text = text_in(map, "problems");
    node_t *all;
    if (node_parse_json(arena, text, strlen(text), SIZE_MAX, &all, NULL) || all->type != NODE_LIST)
        return s;
    for (const node_t *n = all->first; n; n = n->next)
        problems_add(&s.problems, (problem_t){.id = or_empty(node_get_str(n, "id")),
                                              .severity = PROBLEM_ERROR,
                                              .subject = or_empty(node_get_str(n, "subject")),
                                              .name = or_empty(node_get_str(n, "name")),
                                              .message = or_empty(node_get_str(n, "message")),
                                              .next_step = or_empty(node_get_str(n, "nextStep"))});
    return s;
}

static const char *age_of(arena_t *arena, int64_t wall_ms, int64_t now_wall_ms) {
    return human_duration(arena, now_wall_ms > wall_ms ? now_wall_ms - wall_ms : 0);
}

const char *backup_summary_describe(arena_t *arena, const backup_summary_t *s,
                                    int64_t now_wall_ms) {
    if (!s->place) return NULL;
    if (!s->read_ms) return "not verified yet";
    const char *last = age_of(arena, s->read_ms, now_wall_ms);
    if (!s->all_read_ms) return arena_printf(arena, "verified %s ago, so far in part", last);
    return arena_printf(arena, "verified %s ago; all data were read within the last %s", last,
                        age_of(arena, s->all_read_ms, now_wall_ms));
}

void backup_summary_find_problems(const backup_summary_t *s, int64_t now_wall_ms, problems_t *out) {
    problems_add_all(out, &s->problems);
    if (s->due_ms && !s->problems.len && now_wall_ms > s->due_ms + LATE_MS)
        PROBLEMS_REPORT(out, PROBLEM_VERIFICATION_LATE);
}
