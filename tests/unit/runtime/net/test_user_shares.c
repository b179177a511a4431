// shares: how an amount is divided among users.
#include "runtime/net/shares.h"
#include "tests/support/leaks.h"

// Each of 100 users takes all that it gets. Returns how much they hold together.
static size_t held_by_many(const char *prefix) {
    shares_t shares = {.max = 64};
    for (int i = 0; i < 100; i++) {
        CLEANUP(free_charp) char *user = str_printf("%s%d", prefix, i);
        while (shares_has_room(&shares, user, SHARES_USER, 1)) shares_change(&shares, user, 0, 1);
    }
    size_t used = shares.used;
    shares_done(&shares);
    return used;
}

Test(user_shares, the_accounts_of_a_namespace_have_one_share)
{
    cr_expect_eq(held_by_many("system:serviceaccount:shop:robot-"), 32);
    cr_expect_eq(held_by_many("system:serviceaccount:kube-system:robot-"), 64);
    cr_expect_eq(held_by_many("person-"), 64);
    ASSERT_NO_LEAKS();
}
