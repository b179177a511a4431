#include "actors/shared/problems/problem_table.h"
#include "runtime/base/utf8.h"
#include "support/leaks.h"
#include <ctype.h>

static const char *printed(const problems_t *list, void print(const problems_t *, text_t *)) {
    text_t out = {.arena = list->arena};
    print(list, &out);
    return text_str(&out);
}

static problem_t sample(const char *id, problem_severity_t severity, const char *name) {
    return (problem_t){.id = id,
                       .severity = severity,
                       .subject = "node",
                       .name = name,
                       .message = name,
                       .next_step = "Act."};
}

Test(problem, foreign_text_becomes_one_line_that_a_terminal_does_not_obey)
{
    CLEANUP(arena_done) arena_t a = {0};
    static const char *const cases[][2] = {
        {NULL, ""},
        {"plain ä \\n \"x\"", "plain ä \\n \"x\""},
        {"\na\nstore:   m1 leads.\n\n  b\r\n", "a; store:   m1 leads. b"},
        {"\x1b[2J\a\r\tx\x7f", "^[[2J^G\\r x^?"},
        {"\xc2\x9b \x9b \xe2\x80\xae\xe2\x80\xac", "\\u009b \xef\xbf\xbd \\u202e\\u202c"},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        cr_expect_str_eq(problem_escape(&a, cases[i][0]), cases[i][1]);
        cr_expect_str_eq(problem_escape(&a, cases[i][1]), cases[i][1]);
    }
}

Test(problem, a_long_value_is_cut_between_characters_and_the_next_step_stays)
{
    CLEANUP(arena_done) arena_t a = {0};
    text_t text = {.arena = &a};
    while (text.len < 100000) text_add(&text, "ä");
    const char *cut = problem_escape(&a, text.at);
    cr_expect(strlen(cut) <= PROBLEM_VALUE_BYTES_MAX && has_suffix(cut, "ä…"));
    cr_expect(utf8_is_valid(cut, strlen(cut)));
    cr_expect_str_eq(problem_escape(&a, cut), cut);
    problems_t list = {.arena = &a};
    PROBLEMS_REPORT(&list, PROBLEM_COPY_FAILED, .name = "a/b", .cause = text.at);
    cr_expect(has_suffix(printed(&list, problems_print), ": sudo troupe backup\n"));
}

Test(problem, a_report_fills_its_row_with_escaped_values)
{
    CLEANUP(arena_done) arena_t a = {0};
    problems_t list = {.arena = &a};
    PROBLEMS_REPORT(&list, PROBLEM_COPY_FAILED, .name = "a/b", .cause = "{name} %s\n\x1b");
    PROBLEMS_REPORT(&list, PROBLEM_COPY_FAILED, .name = "a/c", .cause = "x", .next_step = "Wait.");
    cr_assert_eq(list.len, 2);
    cr_expect_str_eq(list.at[0].id, "CopyFailed");
    cr_expect_str_eq(list.at[0].subject, "claim");
    cr_expect_str_eq(list.at[0].message, "The last copy of a/b failed: {name} %s; ^[");
    cr_expect_str_eq(list.at[0].next_step, problem_rows[PROBLEM_COPY_FAILED].next_step);
    cr_expect_str_eq(problem_text(&a, &list.at[1]), "The last copy of a/c failed: x. Wait.");
    cr_expect_eq(problems_find(&list, "CopyFailed", "a/c"), &list.at[1]);
    cr_expect_eq(problems_find(&list, "CopyFailed", NULL), &list.at[0]);
    cr_expect_null(problems_find(&list, "BackupFailed", NULL));
}

Test(problem, a_finished_message_keeps_its_own_next_step)
{
    CLEANUP(arena_done) arena_t a = {0};
    problems_t list = {.arena = &a};
    PROBLEMS_REPORT(&list, PROBLEM_COPY_FAILED, .name = "a/b", .report = "x.y is full. Do. This");
    PROBLEMS_REPORT(&list, PROBLEM_MODULE_MISSING, .name = "w1", .report = "no overlay");
    cr_expect_str_eq(list.at[0].message, "The last copy of a/b failed: x.y is full");
    cr_expect_str_eq(list.at[0].next_step, "Do. This");
    cr_expect_str_eq(list.at[1].message, "no overlay");
    cr_expect_str_eq(list.at[1].next_step, problem_rows[PROBLEM_MODULE_MISSING].next_step);
    cr_expect(strstr(printed(&list, problems_print), "\nThe last copy"), "it names its subject");
}

Test(problem, the_same_problem_stands_once_and_errors_come_first)
{
    CLEANUP(arena_done) arena_t a = {0};
    problems_t list = {.arena = &a};
    problems_add(&list, sample("A", PROBLEM_WARNING, "w1"));
    problems_add(&list, sample("A", PROBLEM_WARNING, "w1"));
    problems_add(&list, sample("B", PROBLEM_ERROR, "w2\x1b."));
    cr_expect_str_eq(printed(&list, problems_print), "Error on node w2^[.: w2^[. Act.\n"
                                                     "Warning on node w1: w1. Act.\n");
}

Test(problem, many_problems_of_one_id_are_counted_in_lines_and_listed_in_json)
{
    CLEANUP(arena_done) arena_t a = {0};
    problems_t list = {.arena = &a};
    for (int i = 1; i <= PROBLEM_LINES_PER_ID_MAX + 3; i++)
        problems_add(&list, sample("A", PROBLEM_WARNING, arena_printf(&a, "w%d", i)));
    problems_add(&list, sample("B", PROBLEM_WARNING, "last"));
    cr_expect(has_suffix(printed(&list, problems_print),
                         "w10. Act.\n… and 3 more of A. `troupe status -o json` lists all.\n"
                         "Warning on node last: last. Act.\n"));
    cr_expect(strstr(printed(&list, problems_print_json), "\"w13\""));
}

Test(problem, json_and_the_metric_escape_their_values)
{
    CLEANUP(arena_done) arena_t a = {0};
    problems_t list = {.arena = &a};
    cr_expect_str_eq(printed(&list, problems_print_json), "[]");
    problem_t problem = sample("A", PROBLEM_ERROR, "\"\r1");
    problems_add(&list, problem);
    cr_expect_str_eq(printed(&list, problems_print_json),
                     "[{\"id\":\"A\",\"severity\":\"error\",\"subject\":\"node\",\"name\":"
                     "\"\\\"\\\\r1\",\"message\":\"\\\"\\\\r1\",\"nextStep\":\"Act.\"}]");
    problem.message = "another";
    problems_add(&list, problem);
    cr_expect_str_eq(printed(&list, problems_print_metric),
                     "# TYPE troupe_problems gauge\n"
                     "troupe_problems{id=\"A\",severity=\"error\",subject=\"node\","
                     "name=\"\\\"\\\\r1\"} 2\n");
}

Test(problem, each_row_has_its_own_id_one_sentence_and_a_next_step)
{
    CLEANUP(arena_done) arena_t a = {0};
    for (problem_id_t id = 0; id < PROBLEM_ID_COUNT; id++) {
        const problem_row_t *row = &problem_rows[id];
        problems_t list = {.arena = &a};
        PROBLEMS_REPORT(&list, id, .name = "n");
        cr_expect_eq(problem_row_find(row->id), row, "%s stands twice", row->id);
        cr_expect(isupper(*row->id) && !strchr(row->id, ' ') && *row->subject, "%s", row->id);
        cr_expect(*row->message && !strstr(row->message, ". ") && !has_suffix(row->message, "."),
                  "%s needs one sentence, without its period", row->id);
        cr_expect(*row->next_step, "%s has no next step", row->id);
        cr_expect(!strchr(problem_text(&a, &list.at[0]), '{'), "%s: unknown placeholder", row->id);
    }
    cr_expect_null(problem_row_find("OfALaterVersion"));
}
