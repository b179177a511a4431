// Schemas of other API servers in the OpenAPI 2 document of this cluster.
#include "actors/apiserver/http/discovery/openapi.h"
#include "actors/apiserver/http/discovery/openapi_external.h"
#include "support/leaks.h"

#define KIND(version)                                                                        \
    "\"x-kubernetes-group-version-kind\":[{\"group\":\"a.io\",\"kind\":\"Box\",\"version\":" \
    "\"" version "\"}]"

static const char document[] =
    "{\"definitions\":{"
    "\"Box\":{\"type\":\"object\",\"description\":\"A box.\",\"required\":[\"size\",5],"
    "\"additionalProperties\":{\"type\":\"string\"},\"properties\":{"
    "\"size\":{\"type\":\"integer\",\"format\":\"int32\",\"minimum\":1},"
    "\"lid\":{\"description\":\"Its lid.\",\"$ref\":\"#/definitions/Lid\"},"
    "\"lost\":{\"$ref\":\"#/definitions/Lost\"},"
    "\"list\":{\"type\":\"array\"},\"odd\":{\"type\":[\"string\",\"null\"]},\"no\":7,"
    "\"map\":{\"type\":\"object\",\"additionalProperties\":{\"type\":\"boolean\"}}}," KIND(
        "v1") "},"
              "\"Lid\":{\"type\":\"array\",\"items\":{\"$ref\":\"#/definitions/Lid\"}},"
              "\"Old\":{" KIND("v0") "},\"Other\":{\"type\":\"string\"}}}";

Test(openapi_external, a_kind_comes_with_all_that_it_refers_to)
{
    static const char want[] =
        "\"Box_a.io_v1\":{\"description\":\"A box.\",\"type\":\"object\",\"required\":[\"size\"],"
        "\"properties\":{\"size\":{\"type\":\"integer\",\"format\":\"int32\"},"
        "\"lid\":{\"description\":\"Its lid.\",\"$ref\":\"#/definitions/Lid_a.io_v1\"},"
        "\"lost\":{},\"list\":{},\"odd\":{},\"no\":{},"
        "\"map\":{\"type\":\"object\",\"additionalProperties\":{\"type\":\"boolean\"}}}," KIND(
            "v1") "},"
                  "\"Lid_a.io_v1\":{\"type\":\"array\",\"items\":{\"$ref\":\"#/definitions/"
                  "Lid_a.io_v1\"}}";
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    cr_expect_eq(openapi_external_read(&arena, bytes_of_str(document), "a.io", "v1", &out), ERR_OK);
    cr_expect_str_eq(text_str(&out), want);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(openapi_external, other_documents_are_refused)
{
    static const char *const documents[] = {"", "[]", "{}", "{\"definitions\":[]}"};
    for (size_t i = 0; i < LENGTH_OF(documents); i++) {
        arena_t arena = {0};
        text_t out = {.arena = &arena};
        cr_expect_eq(openapi_external_read(&arena, bytes_of_str(documents[i]), "a", "v1", &out),
                     ERR_MALFORMED);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(openapi_external, they_join_the_document_of_this_cluster)
{
    arena_t arena = {0};
    text_t schemas = {.arena = &arena}, out = TEXT_HEAP, packed = TEXT_HEAP;
    cr_expect_eq(openapi_external_read(&arena, bytes_of_str(document), "a.io", "v1", &schemas),
                 ERR_OK);
    const registered_version_t external = {
        "a.io", "v1", 1, 1, .is_external = true, .schemas = schemas.at};
    group_versions_t all = group_versions_list(&arena, &scheme_compiled, &external, 1);
    openapi_2(&scheme_compiled, &all, &out);
    cr_expect(strstr(out.at, "\"Lid_a.io_v1\":{\"type\":\"array\""));
    cr_expect_eq(openapi_2_pack(&arena, bytes_of_str(out.at), &packed), ERR_OK);
    text_done(&out);
    text_done(&packed);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
