// How long the cluster waits for a machine after its pauses.
#include "actors/shared/liveness/allowances.h"
#include "tests/support/leaks.h"

#define NOW_MS INT64_C(1767225600000)
enum { HOUR_MS = 3600 * 1000 };

static void note(allowances_t *all, const char *machine, int64_t pause_ms) {
    allowances_note(all, (allowance_t){.machine = machine,
                                       .cause = PAUSE_NODE,
                                       .is_member = *machine == 'm',
                                       .pause_ms = pause_ms,
                                       .paused_wall_ms = NOW_MS});
}

static allowances_t parse(arena_t *arena, const char *setting, const char *adapt,
                          const char *grown) {
    Core__ConfigMap__DataEntry entries[] = {{.key = "adapt", .value = adapt},
                                            {.key = "grown", .value = grown},
                                            {.key = "setting", .value = setting}};
    Core__ConfigMap__DataEntry *data[] = {&entries[0], &entries[1], &entries[2]};
    return allowances_parse(arena, &(Core__ConfigMap){.data = data, .n_data = LENGTH_OF(data)});
}

Test(allowances, grow_with_the_pause_up_to_patient)
{
    static const struct {
        int64_t pause_ms, node_ms, leader_ms;
    } rows[] = {{500, 4000, 4000},    {1250, 10000, 10000},
                {2000, 16000, 10000}, {20000, 20000, 10000},
                {20001, 0, 0},        {0, 0, 0},
                {-1, 0, 0},           {INT64_MAX, 0, 0}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        allowances_t all = {.arena = &arena};
        note(&all, "m1", rows[i].pause_ms);
        cr_expect_eq(allowances_node_ms(&all, "m1"), rows[i].node_ms, "row %zu", i);
        cr_expect_eq(allowances_leader_ms(&all), rows[i].leader_ms, "row %zu", i);
        cr_expect_eq(allowances_node_ms(&all, "m2"), 0);
    }
}

Test(allowances, a_shorter_pause_changes_nothing_and_workers_do_not_count_for_leaders)
{
    CLEANUP(arena_done) arena_t arena = {0};
    allowances_t all = {.arena = &arena};
    note(&all, "w1", 1000);
    note(&all, "w1", 900);
    cr_expect_str_eq(allowances_print(&all), "w1 worker node 1000 1767225600000 8000\n");
    note(&all, "w1", 2000);
    cr_expect_str_eq(allowances_print(&all), "w1 worker node 2000 1767225600000 16000\n");
    cr_expect_eq(allowances_leader_ms(&all), 0);
}

Test(allowances, halve_after_two_calm_days_and_end_at_standard)
{
    static const int64_t steps_ms[] = {20000, 10000, 5000, 2500, 1250};
    CLEANUP(arena_done) arena_t arena = {0};
    allowances_t all = {.arena = &arena};
    int64_t now_ms = NOW_MS;
    note(&all, "w1", 3000);
    for (size_t i = 0; i < LENGTH_OF(steps_ms); i++) {
        cr_expect_eq(allowances_age(&all, now_ms), ALLOWANCE_HALF_LIFE_MS);
        now_ms += ALLOWANCE_HALF_LIFE_MS;
        cr_expect_eq(allowances_age(&all, now_ms - 1), 1);
        cr_expect_eq(allowances_node_ms(&all, "w1"), steps_ms[i]);
    }
    cr_expect_eq(allowances_age(&all, now_ms), INT64_MAX);
    cr_expect_eq(all.len, 0);
}

Test(allowances, a_clock_that_is_set_back_does_not_keep_them_for_ever)
{
    CLEANUP(arena_done) arena_t arena = {0};
    allowances_t all = {.arena = &arena};
    note(&all, "w1", 3000);
    cr_expect_eq(allowances_age(&all, NOW_MS / 2), ALLOWANCE_HALF_LIFE_MS);
    cr_expect_eq(allowances_age(&all, NOW_MS), INT64_MAX);
}

Test(allowances, the_number_of_workers_is_limited_and_a_master_always_gets_one)
{
    CLEANUP(arena_done) arena_t arena = {0};
    allowances_t all = {.arena = &arena};
    for (int i = 0; i <= ALLOWANCE_WORKERS_MAX; i++)
        note(&all, arena_printf(&arena, "w%d", i), 1000);
    note(&all, "m1", 1000);
    cr_expect_eq(all.len, ALLOWANCE_WORKERS_MAX + 1);
    cr_expect_eq(allowances_leader_ms(&all), 8000);
}

Test(allowances, only_standard_has_them_and_wrong_lines_are_left_out)
{
    static const char good[] = "m1 member disk 1500 1767225600000 12000\n";
    CLEANUP(arena_done) arena_t arena = {0};
    const char *grown = arena_printf(&arena,
                                     "\nw1\nw2 worker node 1 1 20001\nw3 worker later 1 1 900\n"
                                     "w4 worker node -1 1 900\nw5 worker node 1 1 9x\n%s",
                                     good);
    const allowances_t all = parse(&arena, "standard", "on", grown);
    cr_expect_str_eq(allowances_print(&all), good);
    cr_expect_str_eq(allowance_describe(&arena, &all.at[0], NOW_MS + 5 * HOUR_MS),
                     "m1 may pause for 12.0 s, and leaders for 10.0 s: its disk did not answer for "
                     "1.5 s, 5 h ago");
    cr_expect_eq(parse(&arena, "standard", "off", good).len, 0);
    cr_expect_eq(parse(&arena, "fast", "on", good).len, 0);
    cr_expect_eq(parse(&arena, "patient", "on", good).len, 0);
    cr_expect(allowances_are_on(NULL));
}
