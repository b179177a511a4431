// Indentation of JSON, as the option `pretty` asks for it.
#include "runtime/format/json_indent.h"
#include <criterion/criterion.h>

Test(json_indent, strings_and_empty_values_stay_on_their_line)
{
    static const char text[] = "{\"a\":[1,{}],\"b\\\\\":\"x,\\\"{:\",\"c\":[]}\n";
    CLEANUP(text_done) text_t out = TEXT_HEAP;
    cr_assert(json_indent(text, strlen(text), 100, &out));
    cr_expect_str_eq(
        text_str(&out),
        "{\n  \"a\": [\n    1,\n    {}\n  ],\n  \"b\\\\\": \"x,\\\"{:\",\n  \"c\": []\n}\n");
    text_reset(&out);
    cr_expect_not(json_indent(text, strlen(text), 40, &out));
}
