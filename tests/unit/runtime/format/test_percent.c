#include "runtime/format/number.h"
#include "runtime/format/percent.h"
#include "support/leaks.h"

Test(percent, every_byte_but_nul_comes_back)
{
    char all[256] = "";
    for (int i = 1; i < 256; i++) all[i - 1] = (char)i;
    text_t out = TEXT_HEAP;
    percent_encode(&out, all, strlen(all), "-");
    cr_expect_eq(strcspn(out.at, " +/?&\r\n\xff"), out.len);
    cr_expect_not_null(strstr(out.at, "%2C-%2E"));
    cr_expect_str_eq(percent_decode(out.at, PERCENT_QUERY), all);
    text_done(&out);
}

Test(percent, broken_escapes_stay_and_plus_is_a_space_only_in_a_query)
{
    cr_expect_str_eq(percent_decode((char[]){"a+%00%g1%2f%4"}, PERCENT_PATH), "a+%00%g1/%4");
    cr_expect_str_eq(percent_decode((char[]){"a+%2B%"}, PERCENT_QUERY), "a +%");
}

Test(number, only_a_whole_text_within_the_limits_is_read)
{
    static const char *const refused[] = {NULL,  "",   "-",  "1x",
                                          "1.0", "11", "-3", "99999999999999999999"};
    int64_t value = 7;
    for (size_t i = 0; i < LENGTH_OF(refused); i++)
        cr_expect(!number_parse(refused[i], -2, 10, &value) && value == 7, "row %zu", i);
    cr_expect(number_parse("-2", -2, 10, &value) && value == -2);
}
