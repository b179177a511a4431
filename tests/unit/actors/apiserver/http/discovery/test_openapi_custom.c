// Schemas of custom kinds as clients get them: kubectl validates by version 2 and explains by
// version 3.
#include "actors/apiserver/http/discovery/openapi_cache.h"
#include "actors/apiserver/http/discovery/openapi_custom.h"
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

static const scheme_t *scheme_of_boxes(arena_t *arena, size_t len) {
    Api__Kind **kinds = ARENA_ARRAY(arena, Api__Kind *, len);
    for (size_t i = 0; i < len; i++) {
        Api__Kind *box = kinds[i] = MSG_NEW(arena, Api__Kind, api__kind__descriptor);
        box->group = "example.com", box->version = "v1";
        box->kind = arena_printf(arena, "Box%zu", i);
        box->plural = arena_printf(arena, "boxes%zu", i);
        box->schema = arena_printf(arena, "{\"description\":\"%0400000zu\"}", i);
        if (i == 1) box->spec_replicas_path = ".spec.len";
    }
    const scheme_t *scheme;
    cr_assert_eq(scheme_with(&scheme_compiled, kinds, len, &scheme, NULL), ERR_OK);
    return scheme;
}

static const char *build_document(arena_t *arena, openapi_cache_t *cache, const openapi_ask_t *ask,
                                  size_t *ret_steps) {
    openapi_build_t build CLEANUP(openapi_build_done) = {0};
    text_t text = {.arena = arena};
    for (*ret_steps = 1; !openapi_build_step(&build, cache, ask);) ++*ret_steps;
    uint8_t block[1000];
    for (size_t len; (len = openapi_build_read(&build, block, sizeof block));)
        text_addn(&text, block, len);
    return text_str(&text);
}

Test(openapi_custom, documents_are_built_in_steps_and_each_piece_once)
{
    arena_t arena = {0};
    const scheme_t *fewer = scheme_of_boxes(&arena, 4), *more = scheme_of_boxes(&arena, 5);
    const group_versions_t all = group_versions_list(&arena, more, NULL, 0);
    for (int is_2 = 0; is_2 < 2; is_2++) {
        openapi_cache_t cache CLEANUP(openapi_cache_done) = {0};
        openapi_ask_t ask = {fewer, is_2 ? OPENAPI_2_JSON : OPENAPI_3_JSON, "example.com", "v1",
                             &all};
        size_t steps;
        uint64_t hash = openapi_cache_hash(&ask);
        build_document(&arena, &cache, &ask, &steps);
        cr_expect_gt(steps, 1);
        uint64_t built = cache.built;
        ask.scheme = more;
        cr_expect_neq(openapi_cache_hash(&ask), hash);
        const char *json = build_document(&arena, &cache, &ask, &steps);
        cr_expect_eq(cache.built - built, is_2 ? 1 : 2,
                     "the new kind, and the small base of version 3");

        node_t *root;
        cr_assert_eq(node_parse_json(&arena, json, strlen(json), SIZE_MAX, &root, NULL), ERR_OK);
        const node_t *schemas = is_2 ? node_get(root, "definitions")
                                     : node_get(node_get(root, "components"), "schemas");
        cr_expect(node_get(node_get(root, "paths"), "/apis/example.com/v1/boxes4"));
        const char *mark = is_2 ? "#/definitions/com." : "#/components/schemas/",
                   *end = json + strlen(json);
        for (const char *at = json; (at = memchr(at, '#', (size_t)(end - at))); at++) {
            if (strncmp(at, mark, strlen(mark)) != 0) continue;
            const char *name = strrchr(arena_strndup(&arena, at, strcspn(at, "\"")), '/') + 1;
            if (!node_get(schemas, name)) cr_assert_fail("%s is missing", name);
        }
        openapi_cache_age(&cache);
        openapi_cache_age(&cache);
        cr_expect_eq(cache.bytes, 0);
    }
    scheme_unref(&fewer);
    scheme_unref(&more);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
