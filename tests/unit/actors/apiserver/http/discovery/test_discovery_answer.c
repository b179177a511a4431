// What other API servers tell about their kinds, as clients are told it.
#include "actors/apiserver/http/discovery/discovery_answer.h"
#include "support/leaks.h"

static bytes_t bytes(const char *text) { return (bytes_t){(const uint8_t *)text, strlen(text)}; }

#define POD_KIND "\"responseKind\":{\"group\":\"\",\"version\":\"v1\",\"kind\":\"Pod\"}"

Test(discovery_answer, aggregated_discovery_is_written_anew)
{
    static const struct {
        const char *version, *want; // NULL: refused
    } rows[] = {
        {"v1",
         "[{\"resource\":\"boxes\",\"responseKind\":{\"group\":\"\",\"version\":\"\",\"kind\":"
         "\"Box\"},\"scope\":\"Cluster\",\"verbs\":[\"get\"],\"shortNames\":[\"bx\"],"
         "\"subresources\":[{\"subresource\":\"scale\",\"responseKind\":{\"group\":\"\","
         "\"version\":\"\",\"kind\":\"\"},\"verbs\":[]}]}]"},
        {"v2", "[]"}, // it says nothing of it
    };
    // Fields of a wrong type and unknown ones are left out, and so are resources without a name.
    static const char answer[] =
        "{\"kind\":\"APIGroupDiscoveryList\",\"items\":[{\"metadata\":{\"name\":\"other.io\"}},"
        "{\"metadata\":{\"name\":\"a.io\"},\"versions\":[{\"version\":\"v1\",\"resources\":[7,{},"
        "{\"resource\":\"boxes\",\"responseKind\":{\"kind\":\"Box\"},\"scope\":\"Cluster\","
        "\"singularResource\":5,\"verbs\":[\"get\",1],\"shortNames\":[\"bx\"],\"more\":true,"
        "\"subresources\":[{\"subresource\":\"scale\",\"verbs\":\"get\"}]}]}]}]}";
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        text_t out = {.arena = &arena};
        cr_expect_eq(discovery_answer_aggregated(&arena, bytes(answer), "a.io", rows[i].version,
                                                 &out, NULL),
                     ERR_OK);
        cr_expect_str_eq(text_str(&out), rows[i].want);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(discovery_answer, the_older_form_becomes_the_aggregated_one)
{
    // Adapters of custom metrics have subresources of kinds that others answer.
    static const char answer[] =
        "{\"kind\":\"APIResourceList\",\"resources\":["
        "{\"name\":\"boxes/status\",\"singularName\":\"\",\"namespaced\":true,\"kind\":\"Box\","
        "\"verbs\":[\"get\"]},"
        "{\"name\":\"boxes\",\"singularName\":\"box\",\"namespaced\":true,\"kind\":\"Box\","
        "\"verbs\":[\"list\"],\"categories\":[\"all\"]},"
        "{\"name\":\"pods/speed\",\"namespaced\":true,\"group\":\"\",\"version\":\"v1\","
        "\"kind\":\"Pod\",\"verbs\":[\"get\"]}]}";
    static const char want[] =
        "[{\"resource\":\"boxes\",\"responseKind\":{\"group\":\"\",\"version\":\"\",\"kind\":"
        "\"Box\"},"
        "\"scope\":\"Namespaced\",\"singularResource\":\"box\",\"verbs\":[\"list\"],"
        "\"categories\":[\"all\"],\"subresources\":[{\"subresource\":\"status\",\"responseKind\":{"
        "\"group\":\"\",\"version\":\"\",\"kind\":\"Box\"},\"verbs\":[\"get\"]}]},"
        "{\"resource\":\"pods\",\"responseKind\":{\"group\":\"\",\"version\":\"\",\"kind\":\"\"},"
        "\"scope\":\"Namespaced\",\"verbs\":[],\"subresources\":[{\"subresource\":"
        "\"speed\"," POD_KIND ",\"verbs\":[\"get\"]}]}]";
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    cr_expect_eq(discovery_answer_resources(&arena, bytes(answer), &out, NULL), ERR_OK);
    cr_expect_str_eq(text_str(&out), want);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(discovery_answer, other_documents_are_refused)
{
    static const char *const answers[] = {
        "", "{", "[]", "{}", "{\"kind\":\"Status\"}", "{\"kind\":\"APIGroupList\",\"groups\":[]}"};
    for (size_t i = 0; i < LENGTH_OF(answers); i++) {
        arena_t arena = {0};
        text_t out = {.arena = &arena};
        bytes_t answer = bytes(answers[i]);
        cr_expect_eq(discovery_answer_aggregated(&arena, answer, "a.io", "v1", &out, NULL),
                     ERR_MALFORMED, "%s", answers[i]);
        cr_expect_eq(discovery_answer_resources(&arena, answer, &out, NULL), ERR_MALFORMED, "%s",
                     answers[i]);
        cr_expect_eq(out.len, 0);
        cr_expect_null(discovery_answer_openapi(&arena, answer, "a.io", "v1"));
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

// Clients request the path from this cluster: it may lead nowhere else.
Test(discovery_answer, an_openapi_path_is_that_of_its_group_and_version)
{
    static const struct {
        const char *path;
        bool is_taken;
    } rows[] = {{"/openapi/v3/apis/a.io/v1?hash=5", true}, {"/openapi/v3/apis/a.io/v1", true},
                {"/openapi/v3/apis/a.io/v1beta1", false},  {"/openapi/v3/api/v1", false},
                {"https://example.com/", false},           {"", false}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const char *answer =
            arena_printf(&arena, "{\"paths\":{\"apis/a.io/v1\":{\"serverRelativeURL\":\"%s\"}}}",
                         rows[i].path);
        const char *found = discovery_answer_openapi(&arena, bytes(answer), "a.io", "v1");
        cr_expect_str_eq(or_empty(found), rows[i].is_taken ? rows[i].path : "");
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
