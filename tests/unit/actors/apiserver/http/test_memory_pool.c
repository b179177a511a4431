// Shares and pools: no user takes all, the reserve stays free, and all that is taken comes back.
#include "actors/apiserver/http/memory_pool.h"
#include "tests/support/leaks.h"

Test(shares, each_user_gets_half_of_what_is_free_and_ranks_get_the_reserve)
{
    static const struct {
        const char *user;
        shares_rank_t rank;
        size_t gets;
    } rows[] = {{"a", SHARES_USER, 8},   {"b", SHARES_USER, 4},    {"c", SHARES_USER, 2},
                {"d", SHARES_USER, 1},   {"e", SHARES_USER, 1},    {"f", SHARES_USER, 0},
                {"n", SHARES_SYSTEM, 2}, {"root", SHARES_ADMIN, 6}};
    shares_t s = {.max = 24, .reserve = 8};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        while (shares_has_room(&s, rows[i].user, rows[i].rank, 1))
            shares_change(&s, rows[i].user, 0, 1);
        cr_expect_eq(shares_of(&s, rows[i].user), rows[i].gets, "%s", rows[i].user);
    }
    for (size_t i = 0; i < LENGTH_OF(rows); i++) shares_change(&s, rows[i].user, rows[i].gets, 0);
    cr_expect(!s.used && !map_len(&s.by_user));
    shares_done(&s);
    ASSERT_NO_LEAKS();
}

Test(memory_pool, claims_wait_and_the_user_who_holds_least_is_first)
{
    memory_pool_t pool = {.shares = {.max = 12}};
    memory_claim_t a[] = {{"a"}, {"a"}, {"a"}}, b = {"b"}, c = {"c"};
    cr_expect(memory_pool_take(&pool, &a[0], 3) && memory_pool_take(&pool, &a[1], 3));
    cr_expect_not(memory_pool_take(&pool, &a[2], 3));
    memory_pool_wait(&pool, &a[2], 3, 10);
    cr_expect_null(memory_pool_next(&pool));
    cr_expect_not(memory_pool_take(&pool, &b, 1), "it would pass a claim that waits");
    memory_pool_wait(&pool, &b, 1, 20);
    memory_pool_wait(&pool, &c, 13, 30);
    cr_expect(!memory_pool_late(&pool, 10) && memory_pool_late(&pool, 11) == &a[2]);
    memory_pool_set(&pool, &a[0], 1);
    cr_expect_eq(memory_pool_next(&pool), &b);
    cr_expect_eq(memory_pool_next(&pool), &a[2]);
    cr_expect_null(memory_pool_next(&pool));
    cr_expect_eq(pool.shares.used, 8);
    memory_claim_t *all[] = {&a[0], &a[1], &a[2], &b, &c, &c};
    for (size_t i = 0; i < LENGTH_OF(all); i++) memory_pool_leave(&pool, all[i]);
    memory_pool_done(&pool);
    ASSERT_NO_LEAKS();
}
