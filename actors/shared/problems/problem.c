#include "actors/shared/problems/problem.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/base/utf8.h"
#include "runtime/format/json_writer.h"
#include <ctype.h>

// A message may hold a few values of the greatest length.
enum { MESSAGE_BYTES_MAX = 3 * PROBLEM_VALUE_BYTES_MAX };

// These end a line or change the direction of the text.
static bool is_layout_control(uint32_t c) {
    return (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

static const char *escape(arena_t *arena, const char *text, size_t bytes_max) {
    text_t out = {.arena = arena};
    size_t len = strlen(text);
    while (len && isspace((unsigned char)text[len - 1])) len--;
    for (size_t at = 0, step; at < len; at += step) {
        const uint32_t c = utf8_at(text + at, len - at, &step);
        char valid[4];
        if (c == '\n') step = strspn(text + at, "\n ");
        if (c == '\n')
            text_add(&out, !out.len ? "" : strchr(".:;", out.at[out.len - 1]) ? " " : "; ");
        else if (c == '\t')
            text_addc(&out, ' ');
        else if (is_layout_control(c))
            text_addf(&out, "\\u%04x", c);
        else
            utf8_add_for_terminal(&out, valid, utf8_put(c, valid));
        if (out.len > bytes_max)
            return arena_printf(arena, "%.*s…", (int)utf8_cut(out.at, bytes_max - strlen("…")),
                                out.at);
    }
    return text_str(&out);
}

const char *problem_escape(arena_t *arena, const char *text) {
    return escape(arena, or_empty(text), PROBLEM_VALUE_BYTES_MAX);
}

const char *problem_split(arena_t *arena, const char *report, const char **next_step) {
    const char *end = strstr(report, ". ");
    if (!end || !end[2]) return report;
    *next_step = end + 2;
    return arena_strndup(arena, report, (size_t)(end - report));
}

static bool is_same_series(const problem_t *a, const problem_t *b) {
    return streq(a->name, b->name) && streq(a->id, b->id) && a->severity == b->severity &&
           streq(a->subject, b->subject);
}

void problems_add(problems_t *list, problem_t problem) {
    arena_t *arena = list->arena;
    const problem_t safe = {.id = problem_escape(arena, problem.id),
                            .severity = problem.severity,
                            .subject = problem_escape(arena, problem.subject),
                            .name = problem_escape(arena, problem.name),
                            .message = escape(arena, or_empty(problem.message), MESSAGE_BYTES_MAX),
                            .next_step =
                                escape(arena, or_empty(problem.next_step), MESSAGE_BYTES_MAX)};
    for (size_t i = 0; i < list->len; i++)
        if (is_same_series(&list->at[i], &safe) && streq(list->at[i].message, safe.message)) return;
    if (list->len == list->cap) {
        list->cap = 2 * list->cap + 8;
        problem_t *larger = ARENA_ARRAY(arena, problem_t, list->cap);
        if (list->len) memcpy(larger, list->at, list->len * sizeof *larger);
        list->at = larger;
    }
    list->at[list->len++] = safe;
}

void problems_add_all(problems_t *list, const problems_t *more) {
    for (size_t i = 0; i < more->len; i++) problems_add(list, more->at[i]);
}

const problem_t *problems_find(const problems_t *list, const char *id, const char *name) {
    for (size_t i = 0; i < list->len; i++)
        if (streq(list->at[i].id, id) && (!name || streq(list->at[i].name, name)))
            return &list->at[i];
    return NULL;
}

// ---- printing -----------------------------------------------------------------------------------
const char *problem_severity_name(problem_severity_t severity) {
    return severity == PROBLEM_ERROR ? "error" : "warning";
}

const char *problem_text(arena_t *arena, const problem_t *problem) {
    if (is_empty(problem->next_step)) return problem->message;
    return arena_printf(arena, "%s%s %s", problem->message,
                        has_suffix(problem->message, ".") ? "" : ".", problem->next_step);
}

// Returns "Warning on node w1: " for a problem whose sentence does not name its subject.
static const char *heading_of(arena_t *arena, const problem_t *p) {
    const problem_row_t *row = problem_row_find(p->id);
    if (!*p->name || (row && strstr(row->message, "{name}"))) return "";
    return arena_printf(arena, "%s on %s %s: ", p->severity == PROBLEM_ERROR ? "Error" : "Warning",
                        p->subject, p->name);
}

// Counts the problems in [from, to) that have the id and the severity of `like`.
static size_t count_alike(const problem_t *like, const problem_t *from, const problem_t *to) {
    size_t count = 0;
    for (const problem_t *p = from; p < to; p++)
        count += p->severity == like->severity && streq(p->id, like->id);
    return count;
}

static void print_lines(const problems_t *list, problem_severity_t severity, text_t *out) {
    for (size_t i = 0; i < list->len; i++) {
        const problem_t *p = &list->at[i];
        if (p->severity != severity) continue;
        const size_t before = count_alike(p, list->at, p);
        if (before < PROBLEM_LINES_PER_ID_MAX)
            text_addf(out, "%s%s\n", heading_of(list->arena, p), problem_text(list->arena, p));
        else if (before == PROBLEM_LINES_PER_ID_MAX)
            text_addf(out, "… and %zu more of %s. `troupe status -o json` lists all.\n",
                      count_alike(p, p, list->at + list->len), p->id);
    }
}

void problems_print(const problems_t *list, text_t *out) {
    print_lines(list, PROBLEM_ERROR, out);
    print_lines(list, PROBLEM_WARNING, out);
}

void problems_print_json(const problems_t *list, text_t *out) {
    json_addf(out, "[");
    for (size_t i = 0; i < list->len; i++) {
        const problem_t *p = &list->at[i];
        json_addf(out,
                  ",{'id':'%s','severity':'%s','subject':'%s','name':'%s','message':'%s',"
                  "'nextStep':'%s'}",
                  p->id, problem_severity_name(p->severity), p->subject, p->name, p->message,
                  p->next_step);
    }
    json_addf(out, "]");
}

static void add_label(text_t *out, const char *before, const char *value) {
    text_addf(out, "%s=\"", before);
    for (; *value; value++) {
        if (*value == '"' || *value == '\\') text_addc(out, '\\');
        text_addc(out, *value);
    }
    text_addc(out, '"');
}

void problems_print_metric(const problems_t *list, text_t *out) {
    text_add(out, "# TYPE troupe_problems gauge\n");
    for (size_t i = 0; i < list->len; i++) {
        const problem_t *p = &list->at[i];
        size_t first = 0, count = 0; // Prometheus refuses a series that stands twice
        while (!is_same_series(&list->at[first], p)) first++;
        if (first < i) continue;
        for (size_t k = i; k < list->len; k++) count += is_same_series(&list->at[k], p);
        add_label(out, "troupe_problems{id", p->id);
        add_label(out, ",severity", problem_severity_name(p->severity));
        add_label(out, ",subject", p->subject);
        add_label(out, ",name", p->name);
        text_addf(out, "} %zu\n", count);
    }
}
