// An only master and its clone do not both take the API's address.
#include "actors/gateway/address_guard.h"
#include <criterion/criterion.h>

enum { ROUND_MS = 50, SECOND = 1000, MINUTE = 60 * SECOND };

typedef struct {
    address_guard_t guard;
    int64_t now_ms;
    int probes;
} guard_bench_t;

// Returns the time until the address counts as free, or `ms`.
static int64_t run(guard_bench_t *b, bool is_claimed, int64_t ms) {
    const int64_t begin_ms = b->now_ms;
    const bool was_free = b->guard.is_free;
    while (b->now_ms < begin_ms + ms && (was_free || !b->guard.is_free)) {
        b->now_ms += ROUND_MS;
        if (!address_guard_is_due(&b->guard, b->now_ms)) continue;
        address_guard_note(&b->guard, is_claimed, b->now_ms);
        b->probes++;
    }
    return b->now_ms - begin_ms;
}

Test(address_guard, a_free_address_is_taken_within_a_second_after_three_probes)
{
    guard_bench_t b = {0};
    cr_expect_lt(run(&b, false, MINUTE), SECOND);
    cr_expect_eq(b.probes, 4, "the last one reads the answers to the third");
    cr_expect(!address_guard_has_conflict(&b.guard, true));
}

Test(address_guard, a_former_leader_delays_it_by_seconds)
{
    guard_bench_t b = {0};
    (void)run(&b, true, 2 * (int64_t)SECOND);
    cr_expect_leq(run(&b, false, MINUTE), 3 * (int64_t)SECOND);
}

Test(address_guard, a_clone_leaves_it_to_an_original_that_reboots)
{
    guard_bench_t b = {0};
    cr_expect_eq(run(&b, true, 60 * (int64_t)MINUTE), 60 * (int64_t)MINUTE);
    cr_expect_lt(b.probes, 60 * 13);
    cr_expect_eq(run(&b, false, 9 * (int64_t)MINUTE), 9 * (int64_t)MINUTE);
    cr_expect(address_guard_has_conflict(&b.guard, false));
    cr_expect_leq(run(&b, false, 9 * (int64_t)MINUTE), MINUTE + 5 * SECOND);
    cr_expect(!address_guard_has_conflict(&b.guard, false));
}

Test(address_guard, a_holder_reports_a_second_one_only_while_that_answers)
{
    guard_bench_t b = {0};
    (void)run(&b, false, MINUTE);
    (void)run(&b, true, 5 * (int64_t)MINUTE);
    cr_expect(address_guard_has_conflict(&b.guard, true));
    (void)run(&b, false, 15 * (int64_t)SECOND);
    cr_expect(!address_guard_has_conflict(&b.guard, true));
}
