#include "runtime/base/nul.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"

Test(json_writer, text_is_escaped_between_quotes_and_json_is_copied_outside)
{
    arena_t a = {0};
    cr_expect_str_eq(json_printf(&a, "{'%s':'x/%s','b':%s}", "k\"", "\\\n<'", "{\"c\":\"d\"}"),
                     "{\"k\\\"\":\"x/\\\\\\n\\u003c'\",\"b\":{\"c\":\"d\"}}");
    cr_expect_str_eq(json_printf(&a, "['%.*s','%.*s']", 2, "a\"c", 9, "d"), "[\"a\\\"\",\"d\"]");
    cr_expect_str_eq(json_printf(&a, "{\"a\":\"%s\"}", "\""), "{\"a\":\"\\\"\"}");
    arena_done(&a);
}

Test(json_writer, bytes_that_are_not_utf8_are_replaced)
{
    arena_t a = {0};
    cr_expect_str_eq(json_printf(&a, "'%s'", "ä\xff" NUL_ENCODED "\xc0z\xe2\x80\xa8\xe2"),
                     "\"ä\\ufffd\\u0000\\ufffdz\\u2028\\ufffd\"");
    arena_done(&a);
}

Test(json_writer, numbers_are_those_of_printf)
{
    arena_t a = {0};
    cr_expect_str_eq(json_printf(&a, "[%d,%u,%lld,%zu,%.1f,'%04x%%',%s]", -1, 4000000000U,
                                 -5000000000LL, (size_t)7, 0.25, 255, json_bool(true)),
                     "[-1,4000000000,-5000000000,7,0.2,\"00ff%\",true]");
    arena_done(&a);
}

Test(json_writer, a_comma_is_left_out_before_the_first_value)
{
    text_t out = TEXT_HEAP;
    json_addf(&out, ",{");
    json_addf(&out, ",'a':[");
    for (int i = 0; i < 2; i++) json_addf(&out, ",'%s'", "[");
    json_addf(&out, "]");
    json_addf(&out, ",'b':1}");
    cr_expect_str_eq(out.at, "{\"a\":[\"[\",\"[\"],\"b\":1}");
    text_done(&out);
}
