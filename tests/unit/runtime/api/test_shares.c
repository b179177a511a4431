// Which items lose when the namespaces exceed a limit together.
#include "runtime/api/shares.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"

enum { ITEMS_MAX = 8 };
static const share_limit_t limits[] = {{.what = "ports", .max = 100}, {.what = "rules", .max = 10}};

// An item is "NAMESPACE PORTS [RULES [RANK]]", and the namespace "system" is exempt. `wanted` has a
// character for each item: '.' if it is served, else the first letter of the limit.
static void expect(const char *wanted, const char *const *texts) {
    CLEANUP(arena_done) arena_t arena = {0};
    share_item_t items[ITEMS_MAX] = {0};
    size_t len = strlen(wanted);
    for (size_t i = 0; i < len; i++) {
        char *rest = arena_strdup(&arena, texts[i]);
        items[i].namespace_name = strsep(&rest, " ");
        items[i].is_exempt = streq(items[i].namespace_name, "system");
        items[i].costs[0] = strtoull(rest, &rest, 10);
        items[i].costs[1] = strtoull(rest, &rest, 10);
        items[i].rank = strtoll(rest, &rest, 10);
    }
    shares_divide(items, len, limits, LENGTH_OF(limits));
    text_t got = {.arena = &arena};
    for (size_t i = 0; i < len; i++)
        text_addn(&got, items[i].exceeded ? items[i].exceeded->what : ".", 1);
    cr_expect_str_eq(text_str(&got), wanted, "wanted %s, got %s", wanted, text_str(&got));
}
#define EXPECT(wanted, ...) expect(wanted, (const char *const[]){__VA_ARGS__})

static void finish(void) { ASSERT_NO_LEAKS(); }
TestSuite(shares, .fini = finish);

Test(shares, nothing_is_left_out_within_the_limit)
{ EXPECT("...", "a 60", "a 39", "b 1"); }

Test(shares, the_namespace_above_its_share_loses)
{
    EXPECT(".p.", "a 60", "a 40", "b 1");
    EXPECT("..p.p", "a 10", "b 45", "b 5", "c 45", "c 50");
    EXPECT("p..", "a 90 0 1", "b 30 0 2", "c 30 0 3");
}

Test(shares, a_namespace_keeps_its_items_by_rank)
{ EXPECT("p..", "a 50 0 2", "a 50 0 1", "b 10"); }

Test(shares, what_is_still_free_is_used)
{ EXPECT("p.", "a 60 0 2", "b 60 0 1"); }

Test(shares, an_exempt_item_neither_loses_nor_takes_from_others)
{ EXPECT("...p", "system 100", "system 100", "a 100", "a 1"); }

Test(shares, an_item_that_exceeds_a_limit_alone_costs_nothing)
{ EXPECT("r.p", "a 100 11", "a 100", "system 101"); }

Test(shares, an_item_loses_only_at_a_limit_that_it_uses)
{ EXPECT(".r..", "a 1 6", "a 1 6", "a 1 0", "b 1 4"); }
