// Schemas of custom kinds as clients get them: kubectl validates by version 2 and explains by
// version 3.
#include "actors/gateway/discovery/openapi_custom.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/scheme.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

// The schema of a kind Box that was defined with `json`, as a tree.
static const node_t *published(arena_t *arena, const char *json, bool is_2) {
    Api__Kind box = API__KIND__INIT, *kinds[] = {&box};
    box.group = "example.com", box.version = "v1", box.kind = "Box", box.plural = "boxes";
    box.custom = true;
    box.schema = (char *)json;
    const scheme_t *scheme;
    why_t why;
    cr_assert_eq(scheme_with(&scheme_compiled, kinds, 1, &scheme, &why), ERR_OK, "%s", why.text);
    text_t out = {.arena = arena};
    text_addc(&out, '{');
    openapi_custom_schemas(scheme_find(scheme, "example.com", "v1", "Box"), is_2,
                           "\"$ref\":\"meta\"", "\"$ref\":\"list\"", &out);
    text_addc(&out, '}');
    scheme_unref(&scheme);
    node_t *root;
    cr_assert_eq(node_parse_json(arena, out.at, out.len, CODEC_NODES_MAX, &root, &why), ERR_OK,
                 "%s: %s", why.text, out.at);
    return node_get(root, "com.example.v1.Box");
}

static const char *keys(arena_t *arena, const node_t *map) {
    text_t out = {.arena = arena};
    for (const node_t *c = map ? map->first : NULL; c; c = c->next)
        text_addf(&out, "%s%s", out.len ? " " : "", c->key);
    return text_str(&out);
}

#define KEEPS "\"x-kubernetes-preserve-unknown-fields\":true"

Test(openapi_custom, fields_of_each_object_are_described)
{
    arena_t arena = {0};
    for (int is_2 = 0; is_2 < 2; is_2++) {
        const node_t *box = published(
            &arena, "{\"type\":\"object\",\"properties\":{\"spec\":{\"type\":\"object\"}}}", is_2);
        const node_t *fields = node_get(box, "properties");
        cr_expect_str_eq(keys(&arena, fields), "spec apiVersion kind metadata");
        static const char *const names[] = {"apiVersion", "kind", "metadata"};
        for (size_t i = 0; i < LENGTH_OF(names); i++)
            cr_expect(node_get_str(node_get(fields, names[i]), "description"), "%s", names[i]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// A client that knows some fields refuses all others.
Test(openapi_custom, where_unknown_fields_are_kept_none_is_named)
{
    arena_t arena = {0};
    const char *bare = "type x-kubernetes-group-version-kind";
    const char *root = "{\"type\":\"object\"," KEEPS ",\"properties\":{\"spec\":{}}}";
    const char *nested = "{\"type\":\"object\",\"properties\":{\"spec\":{\"type\":\"object\"," KEEPS
                         ",\"properties\":{\"a\":{}}}}}";
    cr_expect_str_eq(keys(&arena, published(&arena, "", true)), bare);
    cr_expect_str_eq(keys(&arena, published(&arena, "", false)), bare);
    cr_expect_str_eq(keys(&arena, published(&arena, root, true)), bare);
    cr_expect_str_eq(keys(&arena, node_get(published(&arena, root, false), "properties")),
                     "spec apiVersion kind metadata");
    const node_t *spec = node_get(node_get(published(&arena, nested, true), "properties"), "spec");
    cr_expect_str_eq(keys(&arena, spec), "x-kubernetes-preserve-unknown-fields");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
