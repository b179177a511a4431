// Fields that stay text are written and expanded as the whole tree would be.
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

static text_t random_map(arena_t *a, rng_t *rng, int depth) {
    text_t text = {.arena = a};
    for (const char *key = "abc"; *key; key++) {
        text_addf(&text, "%c\"%c\":", text.len ? ',' : '{', *key);
        add_any(rng, depth, &text);
    }
    text_addc(&text, '}');
    return text;
}

static const char *sorted_text(arena_t *a, const node_t *tree) {
    text_t out = {.arena = a};
    node_write_json_sorted(tree, &out);
    return text_str(&out);
}

static const char *canonical(arena_t *a, text_t text) {
    node_t *tree;
    cr_assert_eq(node_parse_json(a, text.at, text.len, SIZE_MAX, &tree, NULL), ERR_OK);
    return sorted_text(a, tree);
}

// Returns how many fields were text.
static size_t expand_all(arena_t *a, node_t *map) {
    size_t count = 0;
    for (node_t *c = map->type == NODE_MAP ? map->first : NULL; c; c = c->next) {
        count += node_is_text(c);
        node_expand(a, c);
    }
    return count;
}

static void damage(rng_t *rng, int round, text_t *text) {
    if (round % 4 == 0) text->at[rng_below(rng, text->len)] = "\"\\,:{}[]0"[rng_below(rng, 9)];
    if (round % 16 == 1) text->len = rng_below(rng, text->len);
}

Test(node_outline, an_outline_has_the_text_and_the_trees_of_all_fields)
{
    rng_t rng;
    rng_init(&rng, 1);
    size_t kept = 0;
    for (int round = 0; round < 10 * 1000; round++) {
        arena_t a CLEANUP(arena_done) = {0};
        text_t text = {.arena = &a};
        text_add(&text, canonical(&a, random_map(&a, &rng, 1 + round % 3)));
        node_t *whole, *outline;
        bool is_same = !node_parse_json(&a, text.at, text.len, SIZE_MAX, &whole, NULL) &&
                       !node_parse_outline(&a, text.at, text.len, &outline) &&
                       streq(sorted_text(&a, outline), text.at);
        if (is_same) kept += expand_all(&a, outline);
        if (!is_same || !node_equal(whole, outline)) cr_assert_fail("%s", text.at);
        damage(&rng, round, &text); // the result may be anything, but no byte behind it is read
        if (!node_parse_outline(&a, text.at, text.len, &outline)) expand_all(&a, outline);
    }
    cr_expect_gt(kept, 10 * 1000);
}

Test(node_outline, a_changed_text_is_read_and_refused_as_without_the_old_one)
{
    rng_t rng;
    rng_init(&rng, 2);
    size_t kept = 0;
    for (int round = 0; round < 20 * 1000; round++) {
        arena_t a CLEANUP(arena_done) = {0};
        text_t text = random_map(&a, &rng, 1 + round % 3);
        const char *old = canonical(&a, text);
        damage(&rng, round, &text);
        node_t *outline, *whole, *changed;
        if (node_parse_outline(&a, old, strlen(old), &outline)) cr_assert_fail("%s", old);
        err_t err = node_parse_json(&a, text.at, text.len, SIZE_MAX, &whole, NULL);
        if (node_parse_changed(&a, text.at, text.len, outline, &changed) != err)
            cr_assert_fail("%s", text.at);
        if (err) continue;
        bool is_same = streq(sorted_text(&a, whole), sorted_text(&a, changed));
        kept += expand_all(&a, changed);
        if (!is_same || !node_equal(whole, changed)) cr_assert_fail("%s", text.at);
    }
    cr_expect_gt(kept, 5000);
}
