// Go templates: kubectl printed the table in tests/golden/gotemplate/kubectl.txt.
#include "cli/troupectl/gotemplate/gotemplate.h"
#include "support/leaks.h"

static node_t *parse(arena_t *arena, const char *json) {
    node_t *root = NULL;
    why_t why = {0};
    cr_assert_eq(node_parse_json(arena, json, strlen(json), SIZE_MAX, &root, &why), ERR_OK,
                 "%s: %s", json, why.text);
    return root;
}

// A template, a tab, and the text as JSON or "-".
static void check_line(const node_t *root, char *line) {
    arena_t arena = {0};
    char *wanted = strchr(line, '\t');
    cr_assert_not_null(wanted, "%s", line);
    *wanted++ = 0;
    text_t out = {.arena = &arena};
    why_t why = {0};
    err_t err = gotemplate_print(&arena, line, root, &out, &why);
    if (streq(wanted, "-"))
        cr_expect_neq(err, ERR_OK, "%s was taken: %s", line, text_str(&out));
    else if (err)
        cr_expect(false, "%s: %s", line, why.text);
    else
        cr_expect_str_eq(text_str(&out), parse(&arena, wanted)->text, "%s gave %s, not %s", line,
                         text_str(&out), wanted);
    arena_done(&arena);
}

Test(gotemplate, prints_what_kubectl_prints)
{
    arena_t arena = {0};
    FILE *in = fopen(SOURCE_DIR "/tests/golden/gotemplate/kubectl.txt", "re");
    cr_assert_not_null(in);
    char line[8192];
    const node_t *root = NULL;
    for (size_t n = 0; fgets(line, sizeof line, in); n++) {
        line[strcspn(line, "\n")] = 0;
        if (n == 1) root = parse(&arena, line);
        if (n > 1) check_line(root, line);
    }
    fclose(in);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(gotemplate, bounds_what_a_template_may_cost)
{
    static const char *const endless[] = {
        "{{define \"a\"}}{{template \"a\" .}}{{end}}{{template \"a\" .}}",
        "{{define \"a\"}}{{range .}}{{.}}{{template \"a\" $}}{{end}}{{end}}{{template \"a\" .}}",
    };
    arena_t arena = {0};
    const node_t *root = parse(&arena, "[1]");
    for (size_t i = 0; i < LENGTH_OF(endless); i++) {
        text_t out = {.arena = &arena};
        why_t why = {0};
        cr_expect_eq(gotemplate_print(&arena, endless[i], root, &out, &why), ERR_INVALID);
        cr_expect_str_eq(why.text, "template \"a\" uses itself without end");
    }
    text_t deep = {.arena = &arena}, out = {.arena = &arena};
    text_add(&deep, "{{");
    for (int i = 0; i < 5000; i++) text_addc(&deep, '(');
    why_t why = {0};
    cr_expect_eq(gotemplate_print(&arena, text_str(&deep), root, &out, &why), ERR_INVALID);
    cr_expect_str_eq(why.text, "template line 1: nested too deeply");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
