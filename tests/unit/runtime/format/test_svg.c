// Text in drawings is escaped and cut to the room that it has.
#include "runtime/format/svg.h"
#include "support/leaks.h"

Test(svg, text_is_escaped_and_what_XML_forbids_is_replaced)
{
    static const struct {
        const char *text, *wanted;
    } cases[] = {
        {"a<b>&\"c\"", ">a&#60;b&#62;&#38;&#34;c&#34;<"},
        {"</text><script>", ">&#60;/text&#62;&#60;script&#62;<"},
        {"bell\a tab\t", ">bell\uFFFD tab\uFFFD<"},
        {"\xff knot\xc3\xb6", ">\uFFFD knotö<"},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        text_t out = TEXT_HEAP;
        svg_text(&out, 1, 2, "", cases[i].text);
        cr_assert(strstr(text_str(&out), cases[i].wanted), "%s", text_str(&out));
        text_done(&out);
        svg_box(&out, (svg_box_t){0, 0, 9, 9}, "page", cases[i].text);
        cr_assert(strstr(text_str(&out), cases[i].wanted), "%s", text_str(&out));
        text_done(&out);
    }
    ASSERT_NO_LEAKS();
}

Test(svg, long_text_is_cut_between_characters)
{
    arena_t arena = {0};
    cr_assert_str_eq(svg_text_fit(&arena, "store", 10, 40), "store");
    const char *cut = svg_text_fit(&arena, "öffentlicher-dienst", 10, 40);
    cr_assert_str_eq(cut, "öffen…");
    cr_assert_leq(svg_text_width(cut, 10), 40);
    cr_assert_str_eq(svg_text_fit(&arena, "store", 10, 1), "…");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
