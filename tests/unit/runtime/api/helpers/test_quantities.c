#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/msg.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static quantity_t amount(const char *text) {
    quantity_t q;
    cr_assert_eq(quantity_parse(text, &q), ERR_OK, "%s", text);
    return q;
}

static const char *text_of(const quantities_t *a, const char *name) {
    return quantities_text(a->arena, quantities_find(a, name));
}

Test(quantities, sums)
{
    arena_t arena = {0};
    quantities_t a = {.arena = &arena}, b = {.arena = &arena};
    quantities_add(&a, "memory", amount("1Gi"), "1Gi");
    quantities_add(&a, "cpu", amount("500m"), "500m");
    quantities_add(&a, "cpu", amount("1"), "1");
    quantities_add_count(&a, "pods", 3);
    cr_assert_eq(a.len, 3);
    cr_expect_str_eq(a.at[0].name, "cpu");
    cr_expect_str_eq(text_of(&a, "cpu"), "1500m");
    cr_expect_str_eq(text_of(&a, "memory"), "1Gi");
    cr_expect_str_eq(text_of(&a, "pods"), "3");
    cr_expect_str_eq(text_of(&a, "gpu"), "0");
    quantities_add(&b, "cpu", amount("1"), "1");
    quantities_add(&b, "memory", amount("2Gi"), "2Gi");
    quantities_raise_all(&a, &b);
    cr_expect_str_eq(text_of(&a, "cpu"), "1500m");
    cr_expect_str_eq(text_of(&a, "memory"), "2Gi");
    quantities_add_all(&a, &b);
    cr_expect_str_eq(text_of(&a, "cpu"), "2500m");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(quantities, to_entries_and_back)
{
    arena_t arena = {0};
    quantities_t a = {.arena = &arena};
    quantities_add(&a, "cpu", amount("250m"), "250m");
    void *entries = quantities_write(&a, &core__pod_spec__overhead_entry__descriptor);
    quantities_t again = quantities_read(&arena, entries, a.len);
    cr_assert_eq(again.len, 1);
    cr_expect_str_eq(text_of(&again, "cpu"), "250m");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
