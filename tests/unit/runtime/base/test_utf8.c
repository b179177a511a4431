// UTF-8 as RFC 3629 has it.
#include "runtime/base/utf8.h"
#include "support/leaks.h"

Test(utf8, takes_what_is_valid_and_nothing_else)
{
    static const struct {
        const char *text;
        bool valid;
    } ROWS[] = {
        {"", true},
        {"plain ASCII that is longer than eight bytes", true},
        {"ä€😀", true},
        {"12345678ä", true},
        {"\xed\x9f\xbf", true},
        {"\xee\x80\x80", true},
        {"\xf4\x8f\xbf\xbf", true},
        {"\xef\xbf\xbd", true},
        {"\x80", false},
        {"1234567\x80", false},
        {"12345678\xff", false},
        {"\xc3", false},
        {"\xc3(", false},
        {"\xc0\x80", false},
        {"\xc1\xbf", false},
        {"\xe0\x80\x80", false},
        {"\xe0\x9f\xbf", false},
        {"\xed\xa0\x80", false},
        {"\xf0\x80\x80\x80", false},
        {"\xf4\x90\x80\x80", false},
        {"\xf8\x88\x80\x80\x80", false},
        {"\xe2\x82", false},
    };
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++)
        cr_expect_eq(utf8_is_valid(ROWS[i].text, strlen(ROWS[i].text)), ROWS[i].valid, "row %zu",
                     i);
    ASSERT_NO_LEAKS();
}

Test(utf8, every_character_comes_back)
{
    for (uint32_t c = 0; c <= 0x10ffff; c++) {
        if (c >= 0xd800 && c < 0xe000) continue;
        char out[4];
        size_t len = utf8_put(c, out), back;
        cr_assert_eq(utf8_at(out, len, &back), c);
        cr_assert_eq(back, len);
    }
    ASSERT_NO_LEAKS();
}

Test(utf8, a_text_is_cut_between_characters)
{
    static const struct {
        const char *text;
        size_t max, len;
    } rows[] = {
        {"", 3, 0},        {"abc", 2, 2},        {"abc", 9, 3},
        {"a\u00e9", 3, 3}, {"a\u00e9", 2, 1},    {"\u20ac", 2, 0},
        {"\u20ac", 3, 3},  {"\U0001f600", 3, 0}, {"\x80\x80", 1, 1},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(utf8_cut(rows[i].text, rows[i].max), rows[i].len, "row %zu", i);
}

Test(utf8, bad_bytes_are_replaced)
{
    cr_expect_null(utf8_mend("gr\u00fcn"));
    char *mended = utf8_mend("a\xff\u00fc\xc3");
    cr_expect_str_eq(mended, "a\ufffd\u00fc\ufffd");
    free(mended);
    ASSERT_NO_LEAKS();
}

Test(utf8, bytes_become_text)
{
    static const struct {
        const char *bytes;
        size_t len;
        const char *text;
    } ROWS[] = {
        {"", 0, ""},
        {"fine ä€😀", 14, "fine ä€😀"},
        {"a\xff"
         "b",
         3,
         "a\xef\xbf\xbd"
         "b"},
        {"a\0b", 3,
         "a\xef\xbf\xbd"
         "b"},
        {"\xe2\x82", 2, "\xef\xbf\xbd\xef\xbf\xbd"},
    };
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++) {
        text_t out = TEXT_HEAP;
        utf8_add_mended(&out, ROWS[i].bytes, ROWS[i].len);
        cr_expect_str_eq(text_str(&out), ROWS[i].text, "row %zu", i);
        cr_expect(utf8_is_valid(text_str(&out), out.len), "row %zu", i);
        text_done(&out);
    }
    ASSERT_NO_LEAKS();
}

Test(utf8, a_terminal_gets_no_control_characters)
{
    static const char text[] = "a\x1b[31m\r\b\x7f\xc2\x9b\tä\n";
    text_t out = TEXT_HEAP;
    utf8_add_for_terminal(&out, text, strlen(text));
    cr_expect_str_eq(text_str(&out), "a^[[31m\\r^H^?\\u009b\tä\n");
    text_done(&out);
    ASSERT_NO_LEAKS();
}
