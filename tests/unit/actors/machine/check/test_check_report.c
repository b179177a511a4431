// What `troupe check` prints about a node and about the probes of its pods.
#include "actors/shared/host/host_check.h"
#include "cli/troupe/check/check_probes.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"

#define FIELD(key, value) "\"" key "\":\"" value "\","
#define CONDITION(type, status, reason)             \
    "{" FIELD("type", type) FIELD("status", status) \
        FIELD("reason", reason) "\"message\":\"m. Act\"}"

Test(check_report, a_node_shows_its_findings)
{
    static const struct {
        const char *conditions, *lines;
        size_t failures;
    } rows[] = {
        {CONDITION("Ready", "True", "") "," CONDITION("DiskPressure", "False", ""),
         "ok       node a: Ready\n", 0},
        {CONDITION("Ready", "True", "") "," CONDITION("ClockWrong", "True", HOST_REASON_WARNING),
         "warning  node a: m. Act\nok       node a: Ready\n", 0},
        {CONDITION("Ready", "False", "") "," CONDITION("ModuleMissing", "True", HOST_REASON_ERROR),
         "FAILED   node a: m. Act\n", 1},
        {CONDITION("Ready", "Unknown", ""),
         "FAILED   node a: not Ready: it sends no reports. Start Troupe there with `sudo troupe up "
         "-d`. If it runs, check the node's network, and whether its data disk hangs. If it is "
         "lost: `sudo troupe token create --replace a`.\n",
         1},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *json =
            arena_printf(&arena, "{\"metadata\":{\"name\":\"a\"},\"status\":{\"conditions\":[%s]}}",
                         rows[i].conditions);
        check_report_t report = {.problems = {.arena = &arena}, .lines = {.arena = &arena}};
        void *node;
        cr_assert_eq(json_read_msg(&arena, node_kind.type, json, strlen(json), true, &node, NULL),
                     ERR_OK);
        cr_expect_eq(check_report_node(&report, node), !rows[i].failures);
        check_report_flush(&report);
        cr_expect_str_eq(text_str(&report.lines), rows[i].lines);
        cr_expect_eq(report.failures, rows[i].failures);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(check_report, only_the_probes_that_a_client_reports_pass)
{
    enum { NODES = 20, PROBES = 13 };
    arena_t arena = {0};
    check_target_t targets[NODES];
    for (size_t i = 0; i < NODES; i++)
        targets[i] = (check_target_t){i == NODES - 1 ? "a" : arena_printf(&arena, "n%zu", i),
                                      "10.0.0.1", "10.1.0.1", i};
    const check_plan_t plan = {"busybox", 1, targets, NODES};
    check_report_t report = {.problems = {.arena = &arena}, .lines = {.arena = &arena}};
    check_probes_report(&report, &arena, &plan, NODES - 1, "[12]\n[10]\n");
    cr_expect_eq(report.failures, PROBES - 2);
    cr_expect(has_suffix(text_str(&report.lines), "ok       node a: pod to the API\n"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
