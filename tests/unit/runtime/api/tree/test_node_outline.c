// An outline is written as the whole tree would be, and is refused when that is.
#include "runtime/api/tree/node_outline.h"
#include "runtime/base/rng.h"
#include "support/leaks.h"

static void add_any(rng_t *rng, int depth, text_t *out) {
    static const char *const strings[] = {
        "",        "a",       "a!",  "a#",  "a\\\"",        "a\\\"b",
        "a\\\\",   "a]",      "b",   "\\n", "\\t",          "<",
        "\\u003c", "\\u0061", "\\/", "ä",   "\xe2\x80\xa8", "0123456789abcdefg"};
    static const char *const others[] = {"null", "true", "-1.5e3", "0", " 1", "{}", "[]"};
    uint64_t sort = rng_below(rng, depth < 4 ? 5 : 2);
    if (sort == 0) text_add(out, others[rng_below(rng, LENGTH_OF(others))]);
    if (sort == 1) text_addf(out, "\"%s\"", strings[rng_below(rng, LENGTH_OF(strings))]);
    if (sort < 2) return;
    for (uint64_t i = 0, len = 1 + rng_below(rng, 2); i < len; i++) {
        text_add(out, i ? "," : sort == 2 ? "[" : "{");
        if (sort > 2) text_addf(out, "\"%s\":", strings[rng_below(rng, LENGTH_OF(strings))]);
        add_any(rng, depth + 1, out);
    }
    text_add(out, sort == 2 ? "]" : "}");
}

Test(node_outline, random_and_damaged_texts_give_the_same_result)
{
    rng_t rng;
    rng_init(&rng, 1);
    size_t kept = 0;
    for (int round = 0; round < 100 * 1000; round++) {
        arena_t a = {0};
        text_t text = {.arena = &a}, whole = text, outline = text;
        text_addc(&text, '[');
        add_any(&rng, 1 + round % 3, &text);
        text_addc(&text, ']');
        if (round % 4 == 0) text.at[rng_below(&rng, text.len)] = "\"\\,:{}[]0"[rng_below(&rng, 9)];
        if (round % 16 == 1) text.len = rng_below(&rng, text.len);
        node_t *x, *y;
        err_t err = node_parse_json(&a, text.at, text.len, SIZE_MAX, &x, NULL);
        if (node_parse_outline(&a, text.at, text.len, 1, &y) != err) cr_assert_fail("%s", text.at);
        if (!err) {
            node_write_json_sorted(x, &whole);
            node_write_json_sorted(y, &outline);
            if (!streq(whole.at, outline.at)) cr_assert_fail("%s: %s", text.at, outline.at);
            kept += !node_equal(x, y);
        }
        arena_done(&a);
    }
    cr_expect_gt(kept, 5000);
}
