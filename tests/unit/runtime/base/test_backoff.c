// The waits of a back-off, and the end of a command's wait.
#include "runtime/base/backoff.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "support/leaks.h"

Test(backoff, the_wait_doubles_up_to_its_limit)
{
    const backoff_t backoff = {.first_ms = 30, .max_ms = 200};
    static const int64_t waits_ms[] = {0, 30, 60, 120, 200, 200};
    for (size_t i = 0; i < LENGTH_OF(waits_ms); i++) {
        cr_expect_eq(backoff_after_ms(backoff, (int64_t)i), waits_ms[i]);
        if (i) cr_expect_eq(backoff_next_ms(backoff, waits_ms[i - 1]), waits_ms[i]);
    }
    cr_expect_eq(backoff_after_ms(backoff, INT64_MAX), 200);
}

Test(backoff, a_command_waits_until_its_deadline)
{
    int64_t deadline_ms = clock_monotonic_ms() + 5;
    while (wait_until(deadline_ms, 1)) continue;
    cr_expect_geq(clock_monotonic_ms(), deadline_ms);
    cr_expect(wait_until(INT64_MAX, 0));
}
