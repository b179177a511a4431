// When freed memory goes back to the kernel.
#include "runtime/process/trim.h"
#include "support/leaks.h"

Test(trim, only_after_a_quiet_while_and_not_too_often)
{
    const struct {
        const char *what;
        int64_t now_ms, cpu_ms;
        bool is_quiet;
    } rows[] = {
        {"the first look knows no load", 100000, 500, false},
        {"busy", 110000, 9000, false},
        {"too short a while", 115000, 9000, false},
        {"quiet", 120000, 9100, true},
        {"just done", 130000, 9200, false},
        {"a minute later, busy", 180000, 50000, false},
        {"a steady load", 190000, 55000, true},
    };
    trim_t trim = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(trim_is_quiet(&trim, rows[i].now_ms, rows[i].cpu_ms), rows[i].is_quiet, "%s",
                     rows[i].what);
}

Test(trim, what_the_last_trim_left_is_no_reason_for_another)
{
    const uint64_t mib = 1 << 20;
    trim_t trim = {0};
    cr_expect_not(trim_is_worthwhile(&trim, 4 * mib));
    cr_expect(trim_is_worthwhile(&trim, 100 * mib));
    trim.stuck_bytes = 40 * mib;
    cr_expect_not(trim_is_worthwhile(&trim, 44 * mib));
    cr_expect(trim_is_worthwhile(&trim, 45 * mib));
    cr_expect_not(trim_is_worthwhile(&trim, 5 * mib), "it is in use again");
    cr_expect(trim_is_worthwhile(&trim, 10 * mib));
}
