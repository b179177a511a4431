// An only master and its clone do not both take the API's address.
#include "actors/apiserver/http/address/address_guard.h"
#include <criterion/criterion.h>

enum { ROUND_MS = 50, SECOND = 1000, MINUTE = 60 * SECOND };

typedef struct {
    address_guard_t guard;
    int64_t now_ms;
    int probes;
} guard_bench_t;

// Returns the time until the address counts as free, or `ms`.
static int64_t run(guard_bench_t *b, address_probe_t probe, int64_t ms) {
    const int64_t begin_ms = b->now_ms;
    const bool was_free = b->guard.is_free;
    while (b->now_ms < begin_ms + ms && (was_free || !b->guard.is_free)) {
        b->now_ms += ROUND_MS;
        if (!address_guard_is_due(&b->guard, b->now_ms)) continue;
        address_guard_note(&b->guard, probe, b->now_ms);
        b->probes++;
    }
    return b->now_ms - begin_ms;
}

Test(address_guard, a_free_address_is_taken_within_a_second_after_three_probes)
{
    guard_bench_t b = {0};
    cr_expect_lt(run(&b, ADDRESS_PROBE_UNANSWERED, MINUTE), SECOND);
    cr_expect_eq(b.probes, 4, "the last one reads the answers to the third");
    cr_expect(!address_guard_has_conflict(&b.guard, true));
}

Test(address_guard, a_former_leader_delays_it_by_seconds)
{
    guard_bench_t b = {0};
    (void)run(&b, ADDRESS_PROBE_CLAIMED, 2 * (int64_t)SECOND);
    cr_expect_leq(run(&b, ADDRESS_PROBE_UNANSWERED, MINUTE), 3 * (int64_t)SECOND);
}

Test(address_guard, a_clone_leaves_it_to_an_original_that_reboots)
{
    guard_bench_t b = {0};
    cr_expect_eq(run(&b, ADDRESS_PROBE_CLAIMED, 60 * (int64_t)MINUTE), 60 * (int64_t)MINUTE);
    cr_expect_lt(b.probes, 60 * 13);
    cr_expect_eq(run(&b, ADDRESS_PROBE_UNANSWERED, 9 * (int64_t)MINUTE), 9 * (int64_t)MINUTE);
    cr_expect(address_guard_has_conflict(&b.guard, false));
    cr_expect_leq(run(&b, ADDRESS_PROBE_UNANSWERED, 9 * (int64_t)MINUTE), MINUTE + 5 * SECOND);
    cr_expect(!address_guard_has_conflict(&b.guard, false));
}

Test(address_guard, a_holder_reports_a_second_one_only_while_that_answers)
{
    guard_bench_t b = {0};
    (void)run(&b, ADDRESS_PROBE_UNANSWERED, MINUTE);
    (void)run(&b, ADDRESS_PROBE_CLAIMED, 5 * (int64_t)MINUTE);
    cr_expect(address_guard_has_conflict(&b.guard, true));
    (void)run(&b, ADDRESS_PROBE_UNANSWERED, 15 * (int64_t)SECOND);
    cr_expect(!address_guard_has_conflict(&b.guard, true));
}

Test(address_guard, a_probe_without_a_link_shows_nothing)
{
    guard_bench_t b = {0};
    cr_expect_eq(run(&b, ADDRESS_PROBE_NO_LINK, MINUTE), MINUTE);
    cr_expect(!address_guard_has_conflict(&b.guard, false));
    cr_expect_geq(run(&b, ADDRESS_PROBE_UNANSWERED, MINUTE), SECOND / 2);
    cr_expect(b.guard.is_free);
}
