// Aliases of YAML count with the bytes and the depth of what they repeat.
#include "runtime/api/tree/node.h"
#include "tests/support/leaks.h"

static const char *parse(arena_t *arena, const text_t *yaml) {
    nodes_t documents;
    why_t why;
    if (!node_parse_yaml(arena, yaml->at, yaml->len, 1000000, 1, &documents, &why)) return "ok";
    return arena_strdup(arena, node_error_text(why.text));
}

// `before` and `after` stand around a text of 1,000 bytes.
static const char *repeat(arena_t *arena, const char *before, const char *after, int times) {
    text_t yaml = {.arena = arena};
    text_addf(&yaml, "- &a %sx%0999d%s\n", before, 0, after);
    for (int i = 0; i < times; i++) text_add(&yaml, "- *a\n");
    return parse(arena, &yaml);
}

Test(yaml_aliases, repeat_at_most_4_mib_of_values_and_keys)
{
    static const char *const forms[][2] = {{"", ""}, {"[[", "]]"}, {"{", ": 1}"}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(forms); i++) {
        cr_expect_str_eq(repeat(&arena, forms[i][0], forms[i][1], 4000), "ok");
        cr_expect_str_eq(repeat(&arena, forms[i][0], forms[i][1], 4400),
                         "aliases repeat more than 4 MiB of text");
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(yaml_aliases, make_no_tree_deeper_than_the_limit)
{
    arena_t arena = {0};
    text_t yaml = {.arena = &arena};
    text_add(&yaml, "- &a0 x\n");
    for (int i = 1; i < NODE_DEPTH_MAX - 1; i++) text_addf(&yaml, "- &a%d [*a%d]\n", i, i - 1);
    cr_expect_str_eq(parse(&arena, &yaml), "ok");
    text_addf(&yaml, "- [*a%d]\n", NODE_DEPTH_MAX - 2);
    cr_expect_str_eq(parse(&arena, &yaml), "nested too deeply");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const char *with_directives(arena_t *arena, int count, int prefix_bytes) {
    text_t yaml = {.arena = arena};
    for (int i = 0; i < count; i++) text_addf(&yaml, "%%TAG !t%d! %0*d\n", i, prefix_bytes, 0);
    text_add(&yaml, "---\na: !t0!b []\n");
    return parse(arena, &yaml);
}

Test(yaml_tags, directives_are_few_and_short)
{
    arena_t arena = {0};
    cr_expect_str_eq(with_directives(&arena, 64, 1024), "ok");
    cr_expect_str_eq(with_directives(&arena, 65, 1), "more than 64 %TAG directives");
    cr_expect_str_eq(with_directives(&arena, 20 * 1000, 1), "more than 64 %TAG directives");
    cr_expect_str_eq(with_directives(&arena, 1, 1025),
                     "the prefix of a %TAG directive has more than 1024 bytes");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
