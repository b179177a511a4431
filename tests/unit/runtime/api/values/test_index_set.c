// index_set: sets of numbers as text.
#include "runtime/api/values/index_set.h"
#include "runtime/base/text.h"
#include <criterion/criterion.h>

static arena_t arena;
static void end(void) { arena_done(&arena); }
TestSuite(index_set, .fini = end);

static const char *text_of(index_set_t set) { return index_set_text(&arena, &set); }

Test(index_set, text_is_read_leniently_and_written_shortly)
{
    static const struct {
        const char *text;
        int limit;
        const char *want;
    } rows[] = {
        {"", 9, ""},         {"0,1,2,5", 9, "0-2,5"}, {"3,4", 9, "3,4"}, {"1-7", 5, "1-4"},
        {"1,x,3", 9, "1,3"}, {"1-x,3", 9, "3"},       {"1,7,8", 7, "1"}, {"1-3,2-5", 9, "1-5"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(text_of(index_set_parse(&arena, rows[i].text, rows[i].limit)),
                         rows[i].want, "%s", rows[i].text);
}

Test(index_set, sets_are_joined_and_asked)
{
    int32_t numbers[] = {7, 2, 2, 3};
    index_set_t a = index_set_of(&arena, numbers, LENGTH_OF(numbers)),
                b = index_set_parse(&arena, "0,4-6", 100);
    cr_expect_str_eq(text_of(index_set_union(&arena, &a, &b)), "0,2-7");
    cr_expect_eq(index_set_count(&b), 4);
    index_set_t c = index_set_parse(&arena, "3-7", 100);
    cr_expect_eq(index_set_common(&b, &c), 3);
    cr_expect(index_set_has(&a, 3) && !index_set_has(&a, 4) && !index_set_has(&a, 8));
    int32_t missing[9];
    size_t len = index_set_missing(&a, 9, missing, LENGTH_OF(missing));
    cr_expect_str_eq(text_of(index_set_of(&arena, missing, len)), "0,1,4-6,8");
    cr_expect_eq(index_set_missing(&a, 9, missing, 2), 2);
}

Test(index_set, wrong_text_is_told)
{
    static const char *const rows[][2] = {
        {"1,3-5,7", ""},
        {"1,a", "cannot convert string to integer for index: \"a\""},
        {"1-2-3", "the fragment \"1-2-3\" violates the requirement that an index interval can have "
                  "at most two parts separated by '-'"},
        {"4,12", "too large index: \"12\""},
        {"4-10", "too large index: \"10\""},
        {"4-4", "non-increasing order, previous: 4, current: 4"},
        {"4,2", "non-increasing order, previous: 4, current: 2"},
        {"1,", "cannot convert string to integer for index: \"\""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        why_t why = {{0}};
        int32_t count = 0;
        err_t err = index_set_check(rows[i][0], 10, &count, &why);
        cr_expect_eq(!err, !*rows[i][1], "%s", rows[i][0]);
        cr_expect_str_eq(why.text, rows[i][1], "%s", why.text);
        if (!err) cr_expect_eq(count, 5);
    }
}
