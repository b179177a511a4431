// format_print against vsnprintf, with each amount of room.
#include "runtime/base/format.h"
#include <criterion/criterion.h>

PRINTF_LIKE(1, 2) static void expect_same(const char *fmt, ...) {
    enum { ROOM_MAX = 100 };
    for (size_t room = 0; room <= ROOM_MAX; room++) {
        char got[ROOM_MAX + 1], wanted[ROOM_MAX + 1];
        memset(got, '#', sizeof got);
        memset(wanted, '#', sizeof wanted);
        va_list args;
        va_start(args, fmt);
        int len = format_print(room ? got : NULL, room, fmt, args);
        va_end(args);
        va_start(args, fmt);
        cr_assert_eq(len, vsnprintf(wanted, room, fmt, args), "%s", fmt);
        va_end(args);
        cr_assert_arr_eq(got, wanted, sizeof got, "%s in %zu bytes", fmt, room);
    }
}

Test(format, strings_and_numbers_are_printed_as_the_c_library_prints_them)
{
    expect_same("no conversion");
    expect_same("%s", "");
    expect_same("/registry/%s/%s%s.", "pods", "100%d", "é");
    expect_same("%d %d %d %d", 0, -1, INT32_MAX, INT32_MIN);
    expect_same("%lld|%lld|%zu|%zu", (long long)INT64_MIN, (long long)INT64_MAX, (size_t)0,
                SIZE_MAX);
}

Test(format, other_conversions_may_follow_the_fast_ones)
{
    expect_same("%s %d %05x %s", "a", 7, 255U, "b");
    expect_same("%s: 100%% of %.*s", "a", 2, "bcd");
    expect_same("%d %llu %zd %.2f %c", 1, 2ULL, (ssize_t)-3, 0.5, 'x');
}
