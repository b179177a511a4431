// The fields behind the scale of a custom object (texts: those of Kubernetes).
#include "runtime/api/custom_scale.h"
#include "support/leaks.h"

static const node_t *tree_of(arena_t *arena, const char *text) {
    node_t *tree = NULL;
    if (!text) return NULL;
    char *json = arena_strdup(arena, text);
    for (char *c = strchr(json, '\''); c; c = strchr(c, '\'')) *c = '"';
    cr_assert_eq(node_parse_json(arena, json, strlen(json), SIZE_MAX, &tree, NULL), ERR_OK);
    return tree;
}

Test(custom_scale, replicas_fit_a_scale_and_the_selector_is_a_text)
{
    static const scale_paths_t paths = {".spec.pool.size", ".status.size", ".status.pods"};
    static const struct {
        const char *object, *old, *says;
    } rows[] = {
        {"{}", NULL, ""},
        {"{'spec':{'pool':null}}", NULL, ""},
        {"{'spec':{'pool':{'size':2147483647}},'status':{'size':0,'pods':'a=b'}}", NULL, ""},
        {"{'spec':{'pool':{'size':-1}}}", NULL,
         ".spec.pool.size: Invalid value: -1: should be a non-negative integer\n"},
        {"{'status':{'size':2147483648}}", NULL,
         ".status.size: Invalid value: 2147483648: should be less than or equal to 2147483647\n"},
        {"{'spec':{'pool':{'size':'3'}}}", NULL,
         ".spec.pool.size: Invalid value: 0: .spec.pool.size accessor error: 3 is of the type "
         "string, expected int64\n"},
        {"{'spec':[]}", NULL,
         ".spec.pool.size: Invalid value: 0: .spec.pool accessor error: [] is of the type "
         "[]interface {}, expected map[string]interface{}\n"},
        {"{'status':{'pods':{'a':'b'}}}", NULL,
         ".status.pods: Invalid value: \"\": .status.pods accessor error: map[a:b] is of the type "
         "map[string]interface {}, expected string\n"},
        {"{'status':{'size':-1}}", "{'status':{'size':-1}}", ""},
        {"{'status':{'size':-2}}", "{'status':{'size':-1}}",
         ".status.size: Invalid value: -2: should be a non-negative integer\n"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        field_errors_t errors = {.arena = &arena};
        text_t said = {.arena = &arena};
        custom_scale_validate(&paths, tree_of(&arena, rows[i].object), tree_of(&arena, rows[i].old),
                              &errors);
        for (size_t e = 0; e < errors.len; e++)
            text_addf(&said, "%s\n", field_error_text(&arena, &errors.at[e]));
        cr_expect_str_eq(text_str(&said), rows[i].says, "%s: %s", rows[i].object, text_str(&said));
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
