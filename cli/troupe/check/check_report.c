#include "cli/troupe/check/check_report.h"
#include "runtime/linux/host_check.h"

void check_report_add(check_report_t *report, check_level_t level, const char *subject,
                      const char *text) {
    static const char *const words[] = {
        [CHECK_OK] = "ok", [CHECK_WARNING] = "warning", [CHECK_FAILED] = "FAILED"};
    while (*text) {
        size_t len = strcspn(text, "\n");
        text_addf(&report->lines, "%-8s %s: %.*s\n", words[level], subject, (int)len, text);
        report->failures += level == CHECK_FAILED;
        text += len + (text[len] == '\n');
    }
}

bool check_report_node(check_report_t *report, arena_t *arena, const Core__Node *node) {
    const char *subject = arena_printf(arena, "node %s", node->metadata->name);
    const char *cause = "it has not reported its state";
    bool is_ready = false, has_error = false;
    for (size_t i = 0; node->status && i < node->status->n_conditions; i++) {
        const Core__NodeCondition *c = node->status->conditions[i];
        const char *type = or_empty(c->type), *reason = or_empty(c->reason);
        const char *message = is_empty(c->message) ? type : c->message;
        bool is_true = streq(or_empty(c->status), "True");
        if (streq(type, "Ready")) {
            is_ready = is_true;
            cause = message;
        } else if (is_true && streq(reason, HOST_REASON_ERROR)) {
            has_error = true;
            check_report_add(report, CHECK_FAILED, subject, message);
        } else if (is_true &&
                   (streq(reason, HOST_REASON_WARNING) || has_suffix(type, "Pressure"))) {
            check_report_add(report, CHECK_WARNING, subject, message);
        }
    }
    if (is_ready)
        check_report_add(report, CHECK_OK, subject, "Ready");
    else if (!has_error)
        check_report_add(report, CHECK_FAILED, subject,
                         arena_printf(arena, "not Ready (%s); type `troupe check` on that machine",
                                      cause));
    return is_ready;
}
