// Any text as an expression: refused with a reason, or checked and evaluated within its cost.
#include "runtime/api/cel/cel_check.h"

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    static const char json[] = "{\"a\":[1,2.5,\"x\",null],\"b\":{\"c\":true}}";
    arena_t arena = {0};
    const cel_t *cel;
    node_t *tree;
    cel_value_t value;
    why_t why;
    const char *text = arena_strndup(&arena, (const char *)at, len);
    err_t err = node_parse_json(&arena, json, strlen(json), 100, &tree, &why);
    assert(!err);
    if (!cel_compile(&arena, text, (const char *[]){"self", NULL}, &cel, &why)) {
        const cel_decl_t *decl = cel_decl(CEL_DECL_DYN);
        cel_checked_t checked;
        if (cel_check(&arena, cel, &decl, &(size_t){0}, &checked, &why)) assert(*why.text);
        cel_value_t self = cel_of_node(&arena, tree);
        if (cel_eval(&arena, cel, &self, &value, &why)) assert(*why.text);
    }
    arena_done(&arena);
    return 0;
}
