// The signals that give an operation up.
#include "actors/steps/call/operation_follow.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include <criterion/criterion.h>
#include <signal.h>

Test(operation_follow, the_two_signals_of_the_program_timeout_count_as_one)
{
    const atomic_bool *is_interrupted = operation_follow_signals();
    cr_assert_eq(raise(SIGTERM), 0);
    cr_assert_eq(raise(SIGTERM), 0);
    cr_expect(*is_interrupted);
}

Test(operation_follow, a_later_signal_ends_the_verb, .signal = SIGTERM)
{
    (void)operation_follow_signals();
    const int64_t end_ms = clock_monotonic_ms() + 5000;
    do cr_assert_eq(raise(SIGTERM), 0);
    while (wait_until(end_ms, 100));
}
