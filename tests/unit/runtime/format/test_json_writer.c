#include "runtime/api/tree/node.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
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

// A single character is too short for the vector code.
Test(json_writer, a_character_is_written_and_read_alike_at_each_place_of_a_long_string)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMN";
    for (uint32_t c = 0; c < 0x2030; c = c == 0x100 ? 0x2020 : c + 1) {
        char one[5] = NUL_ENCODED;
        if (c) one[utf8_put(c, one)] = 0;
        arena_t a = {0};
        text_t alone = {.arena = &a};
        json_write_string(&alone, one, strlen(one));
        for (int at = 0; at <= (int)strlen(letters); at++) {
            const char *text = arena_printf(&a, "%.*s%s%s%s", at, letters, one, letters + at, one);
            int len = (int)alone.len - 2;
            text_t json = {.arena = &a};
            json_write_string(&json, text, strlen(text));
            cr_assert(streq(json.at, arena_printf(&a, "\"%.*s%.*s%s%.*s\"", at, letters, len,
                                                  alone.at + 1, letters + at, len, alone.at + 1)),
                      "%s", json.at);
            node_t *read;
            cr_assert(node_parse_json(&a, json.at, json.len, 1, &read, NULL) == ERR_OK);
            cr_assert(streq(read->text, text), "%s", json.at);
            if (c >= ' ') continue;
            const char *raw = arena_printf(&a, "\"%.*s%s%s\"", at, letters, one, letters + at);
            cr_assert(node_parse_json(&a, raw, strlen(raw), 1, &read, NULL) == ERR_MALFORMED);
        }
        arena_done(&a);
    }
}

Test(json_writer, a_quote_or_a_bracket_is_escaped_at_each_place_of_a_string_of_each_length)
{
    for (int len = 1; len < 140; len++) {
        arena_t a CLEANUP(arena_done) = {0};
        char *plain = memset(arena_alloc(&a, (size_t)len + 1), 'x', (size_t)len);
        for (int at = 0; at < len; at++) {
            const char *escape = at % 3 == len % 3 ? "\\u003c" : "\\\"";
            char *text = mem_resize(NULL, (size_t)len); // a sanitizer finds a read behind it
            memcpy(text, plain, (size_t)len);
            text[at] = escape[1] == 'u' ? '<' : '"';
            text_t json = {.arena = &a};
            json_write_string(&json, text, (size_t)len);
            free(text);
            if (!streq(json.at,
                       arena_printf(&a, "\"%.*s%s%s\"", at, plain, escape, plain + at + 1)))
                cr_assert_fail("%s", json.at);
        }
    }
}
