// The memory of lists: the pool, the one list outside of it, the reserve, and the order of waiting.
#include "actors/gateway/rest/list_budget.h"
#include "tests/support/leaks.h"

#define MIB ((size_t)1 << 20)
enum { COMMON_BYTES = LIST_POOL_BYTES - LIST_RESERVE_BYTES };

static void finish(list_budget_t *b, list_claim_t *claims, size_t len) {
    for (size_t i = 0; i < len; i++) list_budget_leave(b, &claims[i]);
    cr_expect_eq(map_len(&b->by_user), 0);
    list_budget_done(b);
    ASSERT_NO_LEAKS();
}

Test(list_budget, only_one_list_may_outgrow_the_pool)
{
    list_budget_t b = {0};
    list_claim_t lists[] = {{"anna", 1}, {"anna", 2}, {"anna", 3}};
    cr_assert(list_budget_enter(&b, &lists[0], 4 * MIB));
    cr_assert(list_budget_enter(&b, &lists[1], 4 * MIB));
    cr_assert(list_budget_resize(&b, &lists[0], 1000 * MIB));
    cr_expect_eq(b.pooled_bytes, 4 * MIB);
    cr_expect(list_budget_resize(&b, &lists[1], COMMON_BYTES));
    cr_expect_not(list_budget_resize(&b, &lists[1], COMMON_BYTES + 1));
    cr_expect_eq(lists[1].bytes, COMMON_BYTES);
    cr_expect_not(list_budget_enter(&b, &lists[2], 1));
    list_budget_leave(&b, &lists[0]);
    cr_expect(list_budget_resize(&b, &lists[1], 1000 * MIB));
    finish(&b, lists, LENGTH_OF(lists));
}

Test(list_budget, the_reserve_is_for_users_who_hold_little)
{
    list_budget_t b = {0};
    list_claim_t lists[] = {{"anna", 1}, {"bert", 2}, {"bert", 3}, {"carl", 4}, {"dora", 5}};
    cr_assert(list_budget_enter(&b, &lists[0], COMMON_BYTES));
    cr_expect(list_budget_enter(&b, &lists[1], LIST_SHARE_BYTES));
    cr_expect_not(list_budget_enter(&b, &lists[2], 1));
    cr_expect(list_budget_enter(&b, &lists[3], LIST_SHARE_BYTES));
    cr_expect_not(list_budget_enter(&b, &lists[4], 1), "the pool is full");
    cr_expect(list_budget_resize(&b, &lists[0], COMMON_BYTES - 1), "a list may always shrink");
    cr_expect_null(b.outside);
    finish(&b, lists, LENGTH_OF(lists));
}

Test(list_budget, the_user_who_holds_least_goes_first_and_then_the_oldest_list)
{
    list_budget_t b = {0};
    list_claim_t lists[] = {{"anna", 1}, {"anna", 2}, {"anna", 3},
                            {"anna", 4}, {"bert", 5}, {"carl", 6}};
    cr_assert(list_budget_resize(&b, &lists[0], 1000 * MIB));
    cr_assert(list_budget_enter(&b, &lists[1], MIB));
    cr_assert(list_budget_enter(&b, &lists[2], MIB));
    for (size_t i = 5; i >= 2; i--) list_budget_wait(&b, &lists[i], 1000 * MIB);
    cr_expect_eq(b.pooled_bytes, MIB, "a waiting list holds nothing");
    list_budget_leave(&b, &lists[5]); // its client is gone
    static const size_t order[] = {0, 4, 2, 3};
    for (size_t i = 1; i < LENGTH_OF(order); i++) {
        cr_assert_null(list_budget_next(&b));
        list_budget_leave(&b, &lists[order[i - 1]]);
        cr_assert_eq(list_budget_next(&b), &lists[order[i]], "turn %zu", i);
    }
    cr_expect_eq(b.waiting.len, 0);
    finish(&b, lists, LENGTH_OF(lists));
}

Test(list_budget, a_list_that_fits_the_pool_does_not_wait_for_larger_ones)
{
    list_budget_t b = {0};
    list_claim_t lists[] = {{"anna", 1}, {"anna", 2}, {"anna", 3}};
    cr_assert(list_budget_resize(&b, &lists[0], 1000 * MIB));
    list_budget_wait(&b, &lists[1], 1000 * MIB);
    list_budget_wait(&b, &lists[2], 4 * MIB);
    cr_expect_eq(list_budget_next(&b), &lists[2]);
    cr_expect_eq(b.pooled_bytes, 4 * MIB);
    cr_expect_null(list_budget_next(&b));
    finish(&b, lists, LENGTH_OF(lists));
}
