// rule_program: the time that a program gets after failures.
#include "actors/proxy/rule_program.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

static err_t start(actor_t *me, const void *args, why_t *why) {
    static const int64_t minutes[] = {1, 2, 4, 8, 8};
    rule_program_t program;
    rule_program_init(&program, 1, "iptables");
    for (size_t i = 0; i < LENGTH_OF(minutes); i++) {
        program.child.timed_out = i > 0;
        rule_program_fail(&program, me, "iptables-restore", true);
        rule_program_succeed(&program);
        cr_expect_eq(program.timeout_ms, minutes[i] * 60 * 1000, "failure %zu", i);
    }
    actor_timer_cancel(me, program.retry_tag);
    rule_program_done(&program, me);
    return ERR_OK;
}

static void on_timer(actor_t *me, uint64_t tag) {}

Test(rule_program, each_timeout_doubles_the_time_for_later_runs)
{
    static const handler_t handlers[] = {{NULL}};
    static const actor_def_t owner = {
        .role = "proxy", .start = start, .handlers = handlers, .on_timer = on_timer};
    api_rig_t *rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &owner, "n1", NULL, &(why_t){0}), ERR_OK);
    rig_run(rig, 10);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
