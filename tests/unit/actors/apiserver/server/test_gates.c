#include "actors/apiserver/server/gates.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

Test(gates, one_at_a_time_in_order)
{
    gates_t g = {0};
    cr_expect(gates_enter(&g, "a", 1));
    cr_expect(gates_enter(&g, "a", 1));
    cr_expect_not(gates_enter(&g, "a", 2));
    cr_expect_not(gates_enter(&g, "a", 3));
    cr_expect(gates_enter(&g, "b", 4));
    cr_expect_eq(gates_leave(&g, "a", 1), 2);
    cr_expect(gates_enter(&g, "a", 2));
    cr_expect_eq(gates_leave(&g, "a", 1), 0);
    cr_expect_eq(gates_leave(&g, "a", 2), 3);
    cr_expect_eq(gates_leave(&g, "a", 3), 0);
    cr_expect(gates_enter(&g, "a", 5));
    gates_done(&g);
    ASSERT_NO_LEAKS();
}
