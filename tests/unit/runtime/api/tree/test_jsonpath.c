// JSONPath templates: as kubectl's documentation shows them, and what kubectl printed for many
// more.
#include "runtime/api/tree/jsonpath.h"
#include "support/leaks.h"
#include <criterion/parameterized.h>

static const char tree[] =
    "{\"kind\":\"List\",\"items\":[{\"kind\":\"None\",\"metadata\":{\"name\":\"127.0.0.1\","
    "\"labels\":{\"kubernetes.io/hostname\":\"127.0.0.1\"}},"
    "\"status\":{\"capacity\":{\"cpu\":\"4\"},\"addresses\":[{\"type\":\"LegacyHostIP\","
    "\"address\":\"127.0.0.1\"}]}},"
    "{\"kind\":\"None\",\"metadata\":{\"name\":\"127.0.0.2\"},\"status\":{\"capacity\":{\"cpu\":"
    "\"8\"},"
    "\"addresses\":[{\"type\":\"LegacyHostIP\",\"address\":\"127.0.0.2\"},{\"type\":\"another\","
    "\"address\":\"127.0.0.3\"}]}}],"
    "\"users\":[{\"name\":\"myself\",\"user\":{}},{\"name\":\"e2e\",\"n\":7,\"user\":{\"username\":"
    "\"admin\",\"password\":\"secret\"}}]}";

struct row {
    char path[96];
    char expect[160];
};
ParameterizedTestParameters(jsonpath, table) {
    static struct row rows[] = {
        {"kind is {.kind}", "kind is List"},
        {"{['kind']}", "List"},
        {"{$.kind}", "List"},
        {"{.items[*].metadata.name}", "127.0.0.1 127.0.0.2"},
        {"{.users[0].name}", "myself"},
        {"{.users[-1].name}", "e2e"},
        {"{.items[0:1].metadata.name}", "127.0.0.1"},
        {"{.items[*]['metadata.name']}", "127.0.0.1 127.0.0.2"},
        {"{..name}", "127.0.0.1 127.0.0.2 myself e2e"},
        {"{.users[?(@.name==\"e2e\")].user.password}", "secret"},
        {"{.users[?(@.n>6)].name}", "e2e"},
        {"{.users[?(@.n)].name}", "e2e"},
        {"{.users[?(@.name!='e2e')].name}", "myself"},
        {"{.items[0].metadata.labels.kubernetes\\.io/hostname}", "127.0.0.1"},
        {"{range .items[*]}[{.metadata.name}, {.status.capacity.cpu}]{'\\n'}{end}",
         "[127.0.0.1, 4]\n[127.0.0.2, 8]\n"},
        {"{range .items[*]}{range .status.addresses[*]}{.address} {end};{end}",
         "127.0.0.1 ;127.0.0.2 127.0.0.3 ;"},
        {"{.users[1].user}", "{\"password\":\"secret\",\"username\":\"admin\"}"},
        {"{.nothing.here}", ""},
        {"plain text", "plain text"},
    };
    return cr_make_param_array(struct row, rows, LENGTH_OF(rows));
}
static node_t *parse(arena_t *arena, const char *json) {
    node_t *root = NULL;
    why_t why = {0};
    cr_assert_eq(node_parse_json(arena, json, strlen(json), SIZE_MAX, &root, &why), ERR_OK,
                 "%s: %s", json, why.text);
    return root;
}

ParameterizedTest(struct row *r, jsonpath, table) {
    arena_t arena = {0};
    text_t out = TEXT_HEAP;
    why_t why = {0};
    cr_assert_eq(jsonpath_print(&arena, r->path, parse(&arena, tree), false, &out, &why), ERR_OK,
                 "%s: %s", r->path, why.text);
    cr_assert_str_eq(text_str(&out), r->expect, "%s gave %s", r->path, text_str(&out));
    text_done(&out);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// One line of the table: a template, a tab, and the text as JSON or "-".
static void check_line(arena_t *arena, node_t *root, char *line) {
    char *wanted = strchr(line, '\t');
    cr_assert_not_null(wanted, "%s", line);
    *wanted++ = 0;
    text_t out = {.arena = arena};
    why_t why = {0};
    err_t err = jsonpath_print(arena, line, root, false, &out, &why);
    if (streq(wanted, "-"))
        cr_expect_neq(err, ERR_OK, "%s was taken: %s", line, text_str(&out));
    else if (err)
        cr_expect(false, "%s: %s", line, why.text);
    else
        cr_expect_str_eq(text_str(&out), parse(arena, wanted)->text, "%s gave %s, not %s", line,
                         text_str(&out), wanted);
}

Test(jsonpath, prints_what_kubectl_prints)
{
    arena_t arena = {0};
    FILE *in = fopen(SOURCE_DIR "/tests/golden/jsonpath/kubectl.txt", "re");
    cr_assert_not_null(in);
    char line[4096];
    node_t *root = NULL;
    for (size_t n = 0; fgets(line, sizeof line, in); n++) {
        line[strcspn(line, "\n")] = 0;
        if (n == 1) root = parse(&arena, line);
        if (n > 1) check_line(&arena, root, line);
    }
    fclose(in);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(jsonpath, refuses_what_it_cannot_read)
{
    static const char *const bad[] = {"{.a",
                                      "{.users[}",
                                      "{.users[1}",
                                      "{end}",
                                      "{.users[?(@.name==)]}",
                                      "{.users[?(@.name=='x']}",
                                      "{'x}"};
    arena_t arena = {0};
    node_t *root = parse(&arena, tree);
    for (size_t i = 0; i < LENGTH_OF(bad); i++) {
        text_t out = TEXT_HEAP;
        why_t why = {0};
        cr_assert_eq(jsonpath_print(&arena, bad[i], root, false, &out, &why), ERR_USAGE,
                     "%s was taken", bad[i]);
        cr_assert(has_prefix(why.text, "error parsing jsonpath ") ||
                  has_prefix(why.text, "error executing jsonpath "));
        cr_assert_eq(out.len, 0);
        text_done(&out);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(jsonpath, can_insist_on_a_field)
{
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    why_t why;
    node_t *root = parse(&arena, tree);
    cr_assert_eq(jsonpath_print(&arena, "{.nothing}", root, true, &out, &why), ERR_NOT_FOUND);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(jsonpath, columns_take_a_path_without_braces_and_print_as_go)
{
    static const struct {
        const char *path, *wanted;
        size_t found;
    } ROWS[] = {
        {".items[*].metadata.name", "127.0.0.1,127.0.0.2", 2},
        {"items[*].metadata.name", "127.0.0.1,127.0.0.2", 2},
        {"{.kind}", "List", 1},
        {"{kind}", "List", 1},
        {"users[?(@.n==7)].name", "e2e", 1},
        {"users[1].user", "map[password:secret username:admin]", 1},
        {"items[1].status.addresses[*].type", "LegacyHostIP,another", 2},
        {"nothing", "", 0},
    };
    arena_t arena = {0};
    node_t *root = parse(&arena, tree);
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++) {
        text_t out = {.arena = &arena};
        size_t found = 0;
        why_t why = {0};
        cr_expect_eq(jsonpath_value(&arena, ROWS[i].path, root, ",", &out, &found, &why), ERR_OK,
                     "%s: %s", ROWS[i].path, why.text);
        cr_expect_str_eq(text_str(&out), ROWS[i].wanted, "%s: %s", ROWS[i].path, text_str(&out));
        cr_expect_eq(found, ROWS[i].found);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
