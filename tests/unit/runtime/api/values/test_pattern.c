// Patterns mean what they mean in Go. The error texts are those of Go 1.24.
#include "runtime/api/values/pattern.h"
#include "runtime/base/budget.h"
#include "runtime/base/rng.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include <pthread.h>

static const char *repeated(arena_t *arena, const char *part, size_t count, const char *end) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < count; i++) text_add(&out, part);
    text_add(&out, end);
    return text_str(&out);
}

Test(pattern, finds_what_go_finds)
{
    static const struct {
        const char *pattern, *text, *found; // NULL: nothing
    } rows[] = {
        {"b+", "abbc", "bb"},
        {"a|ab", "ab", "a"}, // the first that matches, not the longest
        {"^(?i)\\.?[a-z_][a-z_0-9]*(\\.[a-z_][a-z_0-9]*)*$", "com.Example.API", "com.Example.API"},
        {"(?s)a.b", "a\nb", "a\nb"},
        {"(?P<year>\\d{4})", "in 2024", "2024"},
        {"(?<year>\\d{4})", "in 2024", "2024"},
        {"[(?<]+", "P(?<", "(?<"},
        {"\\Q(?<\\C\\E", "(?<\\C", "(?<\\C"},
        {"\\p{Lu}", "a\xc3\x89", "\xc3\x89"},
        {"^[\\pL\\pN]{1,64}$", "a1\xc3\x89", "a1\xc3\x89"},
        {"^.{1}$", "\xc3\xa9", "\xc3\xa9"}, // one character of two bytes
        {"[[:alpha:]]+\\z", "12ab", "ab"},
        {"[]a]+", "x]a", "]a"},
        {"^[\\w-.]+$", "a-b.c", "a-b.c"},
        {"^[:alnum:]+$", "lu:", "lu:"},
        {"^\\101$", "A", "A"},
        {"^*$", "", ""},
        {"a$", "a\n", NULL},
        {"^b", "ab", NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        pattern_t *p = NULL;
        why_t why = {{0}};
        size_t at, len, steps = 0;
        cr_assert_eq(pattern_check(rows[i].pattern, &steps, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(pattern_open(rows[i].pattern, &p, NULL, NULL), ERR_OK);
        bool is_found = pattern_find(p, rows[i].text, strlen(rows[i].text), 0, &at, &len);
        cr_expect_eq(is_found, rows[i].found != NULL, "%s", rows[i].pattern);
        if (is_found && rows[i].found)
            cr_expect(len == strlen(rows[i].found) &&
                          !memcmp(rows[i].text + at, rows[i].found, len),
                      "%s: %.*s", rows[i].pattern, (int)len, rows[i].text + at);
        pattern_close(&p);
    }
    ASSERT_NO_LEAKS();
}

Test(pattern, refuses_what_go_refuses)
{
    static const char *const rows[][2] = {
        {"x[a", "missing closing ]: `[a`"},
        {"(a", "missing closing ): `(a`"},
        {"a)", "unexpected ): `a)`"},
        {"*a", "missing argument to repetition operator: `*`"},
        {"a++", "invalid nested repetition operator: `++`"},
        {"a(?=b)", "invalid or unsupported Perl syntax: `(?=`"},
        {"(?<!a)b", "invalid named capture: `(?<!a)b`"},
        {"(?P<1 >a)", "invalid named capture: `(?P<1 >`"},
        {"(a)\\1", "invalid escape sequence: `\\1`"},
        {"\\C", "invalid escape sequence: `\\C`"},
        {"a\\Z", "invalid escape sequence: `\\Z`"},
        {"a\\", "trailing backslash at end of expression: ``"},
        {"a{1001}", "invalid repeat count: `{1001}`"},
        {"a{3,2}", "invalid repeat count: `{3,2}`"},
        {"(a{100}){100}", "invalid repeat count: `{100}`"},
        {"[z-a]", "invalid character class range: `z-a`"},
        {"\\p{Foo}", "invalid character class range: `\\p{Foo}`"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        size_t steps = 0;
        why_t why;
        cr_assert_eq(pattern_check(rows[i][0], &steps, &why), ERR_INVALID, "%s", rows[i][0]);
        cr_expect_str_eq(why.text, rows[i][1]);
    }
    ASSERT_NO_LEAKS();
}

Test(pattern, refuses_a_pattern_that_is_too_large_to_parse)
{
    arena_t arena = {0};
    const char *all[] = {repeated(&arena, "a", 40000, ""), repeated(&arena, "\\pL", 5000, ""),
                         repeated(&arena, "a{0,1000}b", 11, "")};
    for (size_t i = 0; i < LENGTH_OF(all); i++) {
        pattern_t *p;
        why_t why;
        cr_assert_eq(pattern_open(all[i], &p, NULL, &why), ERR_INVALID, "%zu", i);
        cr_expect(has_prefix(why.text, "expression too large: "));
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pattern, repeated_unicode_classes_are_cheap)
{
    arena_t arena = {0};
    const char *pattern = "^[\\p{L}\\p{M}\\p{S}\\p{N}\\p{P}]{1,1000}$";
    size_t steps = 0;
    cr_assert_eq(pattern_check(pattern, &steps, NULL), ERR_OK);
    cr_expect_lt(steps, PATTERN_STEPS_MAX / 4);
    cr_expect(pattern_is_in(pattern, repeated(&arena, "\xe6\x97\xa5", 1000, "")));
    cr_expect_not(pattern_is_in(pattern, repeated(&arena, "\xe6\x97\xa5", 1001, "")));
    cr_expect_not(pattern_is_in(pattern, "a\xc2\xa0"), "a space");
    why_t why;
    cr_assert_eq(pattern_check("\\pL{2}[a", &steps, &why), ERR_INVALID);
    cr_expect_str_eq(why.text, "missing closing ]: `[a`");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const char *found_in(arena_t *arena, const char *pattern, const char *text, size_t from) {
    pattern_t *p CLEANUP(pattern_close) = NULL;
    size_t at, len;
    cr_assert_eq(pattern_open(pattern, &p, NULL, NULL), ERR_OK, "%s", pattern);
    if (!pattern_find(p, text, strlen(text), from, &at, &len)) return "nothing";
    return arena_printf(arena, "%zu bytes at %zu", len, at);
}

// A flag at the end keeps a pattern from being rewritten (pattern_alphabet.h).
Test(pattern, a_rewritten_pattern_finds_the_same)
{
    static const char *const atoms[] = {"\\p{Lu}", "\\PN",       "[\\p{Greek}_-]", "[^a\\pZ]",
                                        ".",       "\\W",        "\\xe9",          "\xc4\x81",
                                        "a",       "\\d",        "[[:^alpha:]]",   "[b-z]",
                                        "\\.",     "(?:a|\\pS)", "\\012",          "(\\b|1)"};
    static const char *const counts[] = {"", "", "?", "+", "*?", "{2}", "{1,3}"};
    static const char *const letters[] = {"a",
                                          "B",
                                          "1",
                                          " ",
                                          "\n",
                                          ".",
                                          "\xc3\xa9",
                                          "\xc4\x80",
                                          "\xc4\x81",
                                          "\xce\xb1",
                                          "\xe2\x82\xac",
                                          "\xf0\x9f\x98\x80",
                                          "\xe2\x84\xaa",
                                          "\xd8\x81"};
    rng_t rng;
    rng_init(&rng, 1);
    size_t matches = 0;
    for (int i = 0; i < 200; i++) {
        arena_t a = {0};
        text_t pattern = {.arena = &a};
        text_addf(&pattern, "%s%s\\p{Sc}{0,1}", i % 3 ? "" : "(?is)", i % 4 ? "" : "^");
        for (int k = 0; k < 3; k++) {
            text_add(&pattern, atoms[rng_below(&rng, LENGTH_OF(atoms))]);
            text_add(&pattern, counts[rng_below(&rng, LENGTH_OF(counts))]);
        }
        for (int k = 0; k < 10; k++) {
            text_t text = {.arena = &a};
            size_t from = 0;
            for (int n = 0; n < 12; n++) {
                if (n == k % 3) from = text.len;
                text_add(&text, letters[rng_below(&rng, LENGTH_OF(letters))]);
            }
            const char *found = found_in(&a, pattern.at, text.at, from);
            cr_assert_str_eq(found,
                             found_in(&a, arena_printf(&a, "%s(?-i)", pattern.at), text.at, from),
                             "%s in %s: %s", pattern.at, text.at, found);
            matches += !streq(found, "nothing");
        }
        arena_done(&a);
    }
    cr_expect(matches > 500 && matches < 1500, "%zu", matches);
    ASSERT_NO_LEAKS();
}

// Backtracking needs minutes for these, or gives up.
Test(pattern, decides_long_and_ambiguous_texts)
{
    arena_t arena = {0};
    cr_expect(pattern_is_in("^(([a-z]+-?)*|[a-z_]+)$", repeated(&arena, "a", 60, "_")));
    cr_expect(pattern_is_in("^(.|\n)*$", repeated(&arena, "a\n", 100000, "")));
    cr_expect(pattern_is_in("^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==)?$",
                            repeated(&arena, "YWJj", 40000, "YQ==")));
    cr_expect_not(
        pattern_is_in("[a-z]([-a-z]*[a-z])?/[A-Z]+$", repeated(&arena, "a", 1000000, "/1")));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pattern, stored_pcre_syntax_keeps_its_meaning)
{
    arena_t a = {0};
    const char *const rows[][3] = {
        // the pattern, a text that matches, one that does not
        {"^a\\Z", "a\n", "ab"},
        {"^a\\h[\\hb]\\H$", "a \tc", "a\n c"},
        {"^\\N\\R\\V$", "a\r\nb", "\n\nb"},
        {"^\\e[\\b]\\b$|^\\e[\\b]$", "\x1b\b", "eb"},
        {"^\\\\Za++[+]*+b{2}+$", "\\Zaa+bb", "\\Zaab"},
        {"^[[:alpha:]{]{2,1500}$", repeated(&a, "{", 1500, ""), repeated(&a, "a", 1501, "")},
        {"^\xc3\xa9{1200,}?$", repeated(&a, "\xc3\xa9", 1300, ""),
         repeated(&a, "\xc3\xa9", 1199, "")},
        {"^a{1,1000}b{1,1000}c{1,1000}d{1,1000}$", "abcd", "abc"}, // too large for a new one
        {"^(?i)\\pL{1,100}$", "ab", "a1"},
        {"^\\x41{1001}\\012{0,1001}$", repeated(&a, "A", 1001, "\n"), repeated(&a, "A", 1000, "")},
        {"^(?<label>[a-z]{1,63}\\.){1,20}$", repeated(&a, "ab.", 20, ""),
         repeated(&a, "ab.", 21, "")},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        size_t steps = 0;
        cr_expect_eq(pattern_check(rows[i][0], &steps, NULL), ERR_INVALID, "%s", rows[i][0]);
        cr_expect(pattern_is_in(rows[i][0], rows[i][1]), "%s", rows[i][0]);
        cr_expect_not(pattern_is_in(rows[i][0], rows[i][2]), "%s", rows[i][0]);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

static size_t steps_to_open(const char *text) {
    pattern_t *p;
    size_t steps = 0;
    cr_assert_eq(pattern_open(text, &p, &steps, NULL), ERR_OK);
    pattern_close(&p);
    return steps;
}

Test(pattern, the_cache_keeps_the_patterns_in_use_and_is_bounded)
{
    arena_t arena = {0};
    cr_expect_gt(steps_to_open("used"), 0);
    cr_expect_gt(steps_to_open("unused"), 0);
    for (int i = 0; i < 1000; i++) {
        cr_assert_gt(steps_to_open(arena_printf(&arena, "other%d", i)), 0);
        cr_assert_eq(steps_to_open("used"), 0);
        cr_assert_leq(pattern_cache_bytes(), PATTERN_CACHE_MAX_BYTES);
    }
    cr_expect_gt(steps_to_open("unused"), 0);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pattern, one_that_is_open_twice_is_compiled_twice_and_never_again)
{
    for (int round = 0; round < 3; round++) {
        pattern_t *first, *second;
        size_t steps = 0;
        cr_assert_eq(pattern_open("^twice$", &first, &steps, NULL), ERR_OK);
        cr_assert_eq(pattern_open("^twice$", &second, &steps, NULL), ERR_OK);
        cr_expect_neq(first, second);
        cr_expect_eq(steps > 0, round == 0);
        pattern_close(&first);
        pattern_close(&second);
    }
}

static void *count_matches(void *arg) {
    for (int i = 0; i < 2000; i++) *(int *)arg += pattern_is_in("^(a|b)+c$", i % 2 ? "abc" : "ab");
    return NULL;
}

Test(pattern, threads_share_the_cache)
{
    pthread_t thread;
    int here = 0, there = 0;
    cr_assert_eq(pthread_create(&thread, NULL, count_matches, &there), 0);
    count_matches(&here);
    pthread_join(thread, NULL);
    cr_expect(here == 1000 && there == 1000);
    ASSERT_NO_LEAKS();
}

static void match_row(void *arg) {
    const char *const *row = arg;
    cr_expect(pattern_is_in(row[0], row[1]), "%s", row[0]);
}

Test(pattern, slow_matches_are_abandoned_and_usual_ones_are_not)
{
    arena_t a = {0};
    text_t mixed = {.arena = &a};
    for (uint32_t i = 0, x = 1; i < 200 * 1000; i++, x = x * 1103515245 + 12345)
        text_addc(&mixed, x >> 16 & 1 ? 'a' : 'b');
    const char *slow[] = {"a[ab]{1000}c", text_str(&mixed)}; // each byte leads to a new state
    cr_expect_eq(budget_run(BUDGET_OF_REQUEST, match_row, slow, NULL), ERR_TOO_LARGE);
    cr_expect_gt(pattern_cache_bytes(), 0, "the pattern is back in the cache");
    const char *usual[][2] = {{slow[0], repeated(&a, "a", 1001, "c")},
                              {"^[a-z0-9+/]*={0,2}$", text_str(&mixed)},
                              {"^.{1,1000}$", repeated(&a, "a", 1000, "")}};
    const budget_t tenth = {BUDGET_OF_REQUEST.bytes, BUDGET_OF_REQUEST.steps / 10};
    for (size_t i = 0; i < LENGTH_OF(usual); i++)
        cr_expect_eq(budget_run(i ? tenth : BUDGET_OF_REQUEST, match_row, usual[i], NULL), ERR_OK,
                     "%s", usual[i][0]);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
