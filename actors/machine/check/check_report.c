#include "actors/machine/check/check_report.h"
#include "actors/shared/status/node_problems.h"
#include "runtime/api/helpers/pod.h"

static void add_line(check_report_t *report, const char *level, const char *subject,
                     const char *name, const char *text) {
    text_addf(&report->lines, "%-8s %s%s%s: %s\n", level, subject, *name ? " " : "", name, text);
}

void check_report_flush(check_report_t *report) {
    while (report->shown < report->problems.len) {
        const problem_t *p = &report->problems.at[report->shown++];
        report->failures += p->severity == PROBLEM_ERROR;
        add_line(report, p->severity == PROBLEM_ERROR ? "FAILED" : "warning", p->subject, p->name,
                 problem_text(report->problems.arena, p));
    }
}

void check_report_ok(check_report_t *report, const char *subject, const char *name,
                     const char *text) {
    check_report_flush(report);
    add_line(report, "ok", subject, name, text);
}

bool check_report_node(check_report_t *report, const Core__Node *node) {
    const bool is_ready = node_is_ready(node->status);
    node_problems_find(&(cluster_status_t){0}, node, &report->problems);
    if (is_ready) check_report_ok(report, "node", node->metadata->name, "Ready");
    return is_ready;
}
