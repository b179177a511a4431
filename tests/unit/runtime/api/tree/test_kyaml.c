// KYAML: kubectl 1.35 printed tests/golden/kyaml/NAME.txt from NAME.json.
#include "runtime/api/tree/kyaml.h"
#include "support/leaks.h"

static char *read_golden(arena_t *arena, const char *name, const char *suffix) {
    FILE *in =
        fopen(arena_printf(arena, SOURCE_DIR "/tests/golden/kyaml/%s%s", name, suffix), "re");
    cr_assert_not_null(in, "%s%s", name, suffix);
    text_t text = {.arena = arena};
    char part[4096];
    for (size_t len; (len = fread(part, 1, sizeof part, in)) > 0;) text_addn(&text, part, len);
    fclose(in);
    return text.at;
}

static void check(const char *name) {
    arena_t arena = {0};
    const char *json = read_golden(&arena, name, ".json");
    node_t *root;
    why_t why = {0};
    cr_assert_eq(node_parse_json(&arena, json, strlen(json), SIZE_MAX, &root, &why), ERR_OK, "%s",
                 why.text);
    text_t out = {.arena = &arena};
    kyaml_write(root, &out);
    cr_expect_str_eq(text_str(&out), read_golden(&arena, name, ".txt"));
    // What is written reads back as the same value.
    nodes_t documents;
    cr_assert_eq(node_parse_yaml(&arena, out.at, out.len, SIZE_MAX, 2, &documents, &why), ERR_OK,
                 "%s", why.text);
    cr_assert_eq(documents.len, 1);
    text_t before = {.arena = &arena}, after = {.arena = &arena};
    node_write_json_sorted(root, &before);
    node_write_json_sorted(documents.at[0], &after);
    cr_expect_str_eq(text_str(&after), text_str(&before));
    arena_done(&arena);
}

Test(kyaml, prints_what_kubectl_prints)
{
    check("strings");
    check("values");
    ASSERT_NO_LEAKS();
}
