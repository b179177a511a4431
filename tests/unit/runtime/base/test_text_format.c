// text_addv against vsnprintf, with each amount of room that is left in the text.
#include "runtime/base/text.h"
#include <criterion/criterion.h>

PRINTF_LIKE(1, 2) static void expect_same(const char *fmt, ...) {
    enum { BEFORE_MAX = 130, PRINTED_MAX = 100 };
    for (size_t before = 0; before <= BEFORE_MAX; before++) {
        char wanted[BEFORE_MAX + PRINTED_MAX];
        memset(wanted, '#', before);
        text_t got CLEANUP(text_done) = TEXT_HEAP;
        if (before) text_addn(&got, wanted, before);
        va_list args;
        va_start(args, fmt);
        text_addv(&got, fmt, args);
        va_end(args);
        va_start(args, fmt);
        size_t len = (size_t)vsnprintf(wanted + before, PRINTED_MAX, fmt, args);
        va_end(args);
        cr_assert_eq(got.len, before + len, "%s", fmt);
        cr_assert_str_eq(text_str(&got), wanted, "%s behind %zu bytes", fmt, before);
    }
}

Test(text_format, strings_and_numbers_are_printed_as_the_c_library_prints_them)
{
    expect_same("no conversion");
    expect_same("%s", "");
    expect_same("/registry/%s/%s%s.", "pods", "100%d", "é");
    expect_same("%d %d %d %d", 0, -1, INT32_MAX, INT32_MIN);
    expect_same("%lld|%lld|%zu|%zu", (long long)INT64_MIN, (long long)INT64_MAX, (size_t)0,
                SIZE_MAX);
}

Test(text_format, other_conversions_may_follow_the_fast_ones)
{
    expect_same("%s %d %05x %s", "a", 7, 255U, "b");
    expect_same("%s: 100%% of %.*s", "a", 2, "bcd");
    expect_same("%d %llu %zd %.2f %c", 1, 2ULL, (ssize_t)-3, 0.5, 'x');
}
