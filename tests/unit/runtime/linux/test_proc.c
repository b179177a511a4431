#include "runtime/linux/proc.h"
#include "support/leaks.h"
#include <unistd.h>

#define FIELDS "S 4 5 6 7 -1 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25\n"

Test(proc, a_name_cannot_forge_the_fields)
{
    proc_stat_t stat;
    cr_assert(proc_stat_parse("1 (haproxy) Z 1 (x) " FIELDS, &stat));
    cr_expect_str_eq(stat.name, "haproxy) Z 1 (x");
    cr_expect_eq(stat.state, 'S');
    cr_expect_eq(stat.parent, 4);
    cr_expect_eq(stat.cpu_ticks, 14 + 15);
    cr_expect_eq(stat.start_ticks, 22);
    cr_expect_eq(stat.virtual_bytes, 23);
    cr_expect_eq(stat.resident_pages, 24);
    cr_assert(proc_stat_parse("1 (kworker/u8:0-events_unbound) " FIELDS, &stat));
    cr_expect_str_eq(stat.name, "kworker/u8:0-ev");
    ASSERT_NO_LEAKS();
}

Test(proc, an_incomplete_line_and_a_missing_process_give_nothing)
{
    static const char *const lines[] = {"", "1 (a", "1 (a)", "1 (a) S 4 5", (") (" FIELDS)};
    proc_stat_t stat;
    for (size_t i = 0; i < LENGTH_OF(lines); i++)
        cr_expect_not(proc_stat_parse(lines[i], &stat) || stat.parent, "%s", lines[i]);
    cr_expect_not(proc_stat_read(0, &stat));
    ASSERT_NO_LEAKS();
}

Test(proc, the_walk_finds_this_process_once)
{
    proc_stat_t own, stat = {};
    size_t found = 0;
    cr_assert(proc_stat_read_own(&own));
    proc_walk_t walk = proc_walk_begin();
    for (pid_t pid; (pid = proc_walk_next(&walk));)
        if (pid == getpid()) found += proc_stat_read(pid, &stat);
    proc_walk_done(&walk);
    cr_expect_eq(found, 1);
    cr_expect_eq(stat.parent, getppid());
    cr_expect_gt(stat.start_ticks, 0);
    cr_expect_eq(stat.start_ticks, own.start_ticks);
    ASSERT_NO_LEAKS();
}
