// JSONPath templates of any text, over one object.
#include "runtime/api/tree/jsonpath.h"
#include "runtime/base/budget.h"

static const char object[] =
    "{\"kind\":\"List\",\"items\":[{\"metadata\":{\"name\":\"a\",\"labels\":{\"a.b/c\":\"d\"}},"
    "\"spec\":{\"ports\":[80,1.5,-1],\"on\":true,\"none\":null}},{\"metadata\":{\"name\":\"b\"}}]}";

static void print(void *template_) {
    arena_t arena CLEANUP(arena_done) = {0};
    text_t out = {.arena = &arena};
    node_t *root;
    why_t why;
    if (node_parse_json(&arena, object, strlen(object), 100, &root, &why)) abort();
    bool is_strict_ok = !jsonpath_print(&arena, template_, root, true, &out, &why);
    bool is_ok = !jsonpath_print(&arena, template_, root, false, &out, &why);
    assert(is_ok || !is_strict_ok);
    jsonpath_first(&arena, template_, root);
}

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    char *text CLEANUP(free_charp) = str_dup_n((const char *)at, len);
    (void)!budget_run(BUDGET_OF_REQUEST, print, text, NULL); // nested ranges multiply
    return 0;
}
