// A manifest in JSON means what it means in YAML. A space in front of it forces the YAML parser.
#include "actors/apiserver/http/rest/apply.h"
#include "runtime/api/tree/node.h"
#include "support/leaks.h"

static const char *no_query(const void *arg, const char *name) { return NULL; }

static const char *outcome(arena_t *a, const char *body) {
    rest_call_t call = {.body = bytes_of_str(body), .query = no_query};
    translated_t out = {.warnings.arena = a};
    ProtobufCBinaryData json;
    Meta__Status *status = apply_read(a, &call, &json, &out);
    if (status) return status->message;
    node_t *tree;
    text_t text = {.arena = a};
    cr_assert_eq(node_parse_json(a, (char *)json.data, json.len, SIZE_MAX, &tree, NULL), ERR_OK);
    node_write_json(tree, &text);
    text_addf(&text, " with %zu warnings", out.warnings.len);
    return text.at;
}

Test(apply_body, json_is_read_as_yaml_reads_it)
{
    arena_t a = {0};
    text_t deep = {.arena = &a};
    for (int i = 0; i < NODE_DEPTH_MAX - 1; i++) text_addc(&deep, '[');
    text_addc(&deep, '1');
    for (int i = 0; i < NODE_DEPTH_MAX - 1; i++) text_addc(&deep, ']');
    const char *const values[] = {"[1,-2,0,true,null,\"yes\",{},[]]",
                                  "1.0",
                                  "1e3",
                                  "-0",
                                  "18446744073709551616",
                                  "010",
                                  "\"\\u003c\\/\\b\\f\\n\\u0000\\u00e4  #: x \"",
                                  "\"\\ud83d\\ude00\"",
                                  "\"\\uD83D\"",
                                  "\"\x7f\"",
                                  "\"\xc2\x85\"",
                                  "{\"b\":1,\"b\":2}",
                                  "{\"<<\":{\"b\":1}}",
                                  "{\"\":1}",
                                  "{\"b\"\n:1}",
                                  "{b: on}",
                                  deep.at,
                                  arena_printf(&a, "{\"%01100d\":1}", 0)};
    for (size_t i = 0; i < LENGTH_OF(values); i++) {
        const char *body = arena_printf(&a, " {\"a\":%s}\n", values[i]);
        cr_expect_str_eq(outcome(&a, body + 1), outcome(&a, body), "%s", body);
    }
    arena_done(&a);
}
