// Answers of the API server as the bytes that clients get, and documents about no object.
#include "actors/apiserver/http/discovery/documents.h"
#include "actors/apiserver/http/discovery/openapi.h"
#include "actors/apiserver/http/rest/answer.h"
#include "k8s/autoscaling_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"
#include "support/leaks.h"

static Api__Object object_of(arena_t *arena, const kind_t *k, const char *json) {
    void *obj;
    why_t why;
    cr_assert_eq(json_read_msg(arena, k->type, json, strlen(json), true, &obj, &why), ERR_OK, "%s",
                 why.text);
    bytes_t packed = msg_pack(arena, obj);
    Api__Object object = API__OBJECT__INIT;
    object.api_version = kind_api_version(arena, k);
    object.kind = k->name;
    object.raw = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    return object;
}

static const node_t *table_of(arena_t *arena, const kind_t *k, const char *json, bool is_beta) {
    answer_form_t form = {.media = {MEDIA_JSON, SHAPE_TABLE, is_beta}, .include = INCLUDE_NONE};
    Api__Object object = object_of(arena, k, json);
    pieces_t out = {.own = {.arena = arena}};
    cr_assert_eq(answer_object(arena, &form, &object, &out), ERR_OK);
    node_t *tree;
    cr_assert_eq(node_parse_json(arena, text_str(&out.own), out.own.len, SIZE_MAX, &tree, NULL),
                 ERR_OK);
    return tree;
}

static const node_t *child(const node_t *parent, size_t i) {
    const node_t *n = parent->first;
    while (i--) n = n->next;
    return n;
}

Test(answer, counts_are_numbers_in_the_cells_of_a_table)
{
    arena_t arena = {0};
    const node_t *table = table_of(&arena, &configmap_kind,
                                   "{\"metadata\":{\"name\":\"7\"},\"data\":{\"a\":\"b\"}}", false);
    cr_expect_str_eq(node_get_str(table, "apiVersion"), "meta.k8s.io/v1");
    const node_t *cells = node_get(child(node_get(table, "rows"), 0), "cells");
    cr_expect_eq(child(cells, 0)->type, NODE_STRING); // a name, whatever it looks like
    cr_expect_eq(child(cells, 1)->type, NODE_NUMBER);
    // Kubernetes declares this column as text, others as numbers.
    const node_t *columns = node_get(table, "columnDefinitions");
    cr_expect_str_eq(node_get_str(child(columns, 1), "type"), "string");
    table = table_of(&arena, &replicaset_kind, "{\"metadata\":{\"name\":\"r\"}}", true);
    cr_expect_str_eq(node_get_str(table, "apiVersion"), "meta.k8s.io/v1beta1");
    columns = node_get(table, "columnDefinitions");
    cr_expect_str_eq(node_get_str(child(columns, 1), "type"), "integer");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(answer, a_table_of_any_kind_is_json)
{
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++) {
        arena_t arena = {0};
        table_of(&arena, k, "{}", false); // it reads what was written
        arena_done(&arena);
    }
    arena_t arena = {0};
    const node_t *table = table_of(&arena, &prioritylevelconfiguration_kind,
                                   "{\"spec\":{\"type\":\"Exempt\"}}", false);
    const node_t *cells = node_get(child(node_get(table, "rows"), 0), "cells");
    cr_expect_str_eq(child(cells, 2)->text, "<none>");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static bytes_t list_and_event(arena_t *arena, const answer_form_t *form, const kind_t *k,
                              const Api__Object *objects, size_t len) {
    text_t out = {.arena = arena};
    pieces_t pieces = {0};
    Api__ListReply page = API__LIST_REPLY__INIT;
    list_items_t items = {0};
    for (size_t i = 0; i < len; i++) { // a page for each
        page.items = arena_dup(arena, &objects[i].raw, sizeof objects[i].raw);
        page.n_items = 1;
        cr_assert_eq(answer_items_add(form, k, &page, &items), ERR_OK);
    }
    answer_list(arena, form, k, &page, &items, &pieces);
    cr_expect_eq(pieces.shared.len, form->written ? len : 0);
    pieces_join(&pieces, &out);
    cr_expect_eq(pieces_len(&pieces), out.len);
    pieces_done(&pieces);
    for (size_t i = 0; i < len; i++) {
        Api__WatchEvent event = API__WATCH_EVENT__INIT;
        event.object = objects[i].raw;
        cr_assert_eq(answer_event(arena, form, k, &event, false, false, &pieces), ERR_OK);
        cr_assert_eq(answer_object(arena, form, &objects[i], &pieces), ERR_OK);
        bool is_shared = form->written && form->media.type == MEDIA_JSON &&
                         objects[i].raw.len > ANSWER_SHARED_MIN_BYTES;
        cr_expect_eq(pieces.shared.len, is_shared ? 2 : 0);
        pieces_join(&pieces, &out);
        pieces_done(&pieces);
    }
    return (bytes_t){(const uint8_t *)text_str(&out), out.len};
}

Test(answer, what_others_were_sent_is_what_would_be_written_anew)
{
    const kind_t *k;
    encode_cache_t written = {0};
    for (size_t i = 0; (k = kind_at(i)); i++) {
        arena_t arena = {0};
        const char *large =
            arena_printf(&arena, "{\"metadata\":{\"name\":\"%*s\"}}", ANSWER_SHARED_MIN_BYTES, "c");
        const Api__Object objects[] = {object_of(&arena, k, "{}"), object_of(&arena, k, large),
                                       object_of(&arena, k, "{\"metadata\":{\"name\":\"a\"}}"),
                                       object_of(&arena, k, "{\"metadata\":{\"name\":\"b\"}}")};
        for (int round = 0; round < 6; round++) {
            answer_form_t form = {
                .media = {round % 2 ? MEDIA_PROTOBUF : MEDIA_JSON, SHAPE_OBJECT, false}};
            bytes_t wanted = list_and_event(&arena, &form, k, objects, LENGTH_OF(objects));
            form.written = &written;
            cr_expect(
                bytes_eq(list_and_event(&arena, &form, k, objects, LENGTH_OF(objects)), wanted));
            if (round == 3) encode_cache_age(&written);
        }
        arena_done(&arena);
    }
    Api__WatchEvent event = API__WATCH_EVENT__INIT;
    event.object = (ProtobufCBinaryData){3, (uint8_t *)"\xff\xff\xff"};
    const answer_form_t form = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}, .written = &written};
    pieces_t out = {0};
    cr_expect_eq(answer_event(NULL, &form, &pod_kind, &event, false, false, &out), ERR_CORRUPT);
    cr_expect_eq(pieces_len(&out), 0);
    pieces_done(&out);
    encode_cache_done(&written);
    ASSERT_NO_LEAKS();
}

Test(answer, a_scale_has_columns_of_its_own)
{
    arena_t arena = {0};
    const node_t *table = table_of(
        &arena, &scale_kind,
        "{\"metadata\":{\"name\":\"d\"},\"spec\":{\"replicas\":3},\"status\":{\"replicas\":2}}",
        false);
    const node_t *cells = node_get(child(node_get(table, "rows"), 0), "cells");
    int64_t desired = 0, available = 0;
    cr_expect(node_is_int(child(cells, 1), &desired) && desired == 3);
    cr_expect(node_is_int(child(cells, 2), &available) && available == 2);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- documents ----------------------------------------------------------------------------------
typedef struct {
    const char *name, *value; // the only parameter
} parameter_t;

static const char *query_of(const void *arg, const char *name) {
    const parameter_t *p = arg;
    return p->name && streq(p->name, name) ? p->value : NULL;
}

static document_result_t document(arena_t *arena, const char *method, const char *path,
                                  parameter_t parameter, const char *etag, http_document_t *ret) {
    rest_route_t route = route_parse(arena, path);
    document_ask_t ask = {.method = method,
                          .path = path,
                          .if_none_match = etag,
                          .query = query_of,
                          .arg = &parameter,
                          .shape = etag ? SHAPE_DISCOVERY : SHAPE_OBJECT,
                          .server_address = "10.0.0.1:6443"};
    return document_make(arena, &route, &ask, ret);
}

Test(documents, lists_of_kinds_may_be_yaml)
{
    arena_t arena = {0};
    rest_route_t route = route_parse(&arena, "/apis/scheduling.k8s.io");
    const document_ask_t ask = {.method = "GET", .path = "/apis", .wants_yaml = true};
    http_document_t made;
    cr_assert_eq(document_make(&arena, &route, &ask, &made), DOCUMENT_FOUND);
    cr_expect_str_eq(made.content_type, "application/yaml");
    cr_expect(has_prefix(text_str(&made.body), "apiVersion: v1\nkind: APIGroup\nname: "), "%s",
              text_str(&made.body));
    text_done(&made.body);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(documents, each_path_has_its_answer)
{
    static const struct {
        const char *method, *path;
        parameter_t parameter;
        document_result_t result;
        int code;
        const char *begin;
    } rows[] = {
        {"GET", "/", {0}, DOCUMENT_FOUND, 200, "{\n  \"paths\": ["},
        {"GET", "/version", {0}, DOCUMENT_FOUND, 200, "{\n  \"major\": \"1\""},
        {"POST", "/version", {0}, DOCUMENT_NO_METHOD, 0, NULL},
        {"PUT", "/healthz", {0}, DOCUMENT_FOUND, 500, "[+]ping ok"}, // no API server is there
        {"GET", "/livez", {0}, DOCUMENT_FOUND, 200, "ok"},
        {"GET", "/livez", {"verbose", ""}, DOCUMENT_FOUND, 200, "[+]ping ok"},
        {"GET", "/readyz", {"exclude", "etcd"}, DOCUMENT_FOUND, 200, "ok"},
        {"GET", "/metrics/slis", {0}, DOCUMENT_FOUND, 200, "# HELP kubernetes_healthcheck"},
        {"GET", "/readyz/ping", {0}, DOCUMENT_FOUND, 200, "ok"},
        {"GET", "/livez/none", {0}, DOCUMENT_NO_PATH, 0, NULL},
        {"GET", "/none", {0}, DOCUMENT_NO_PATH, 0, NULL},
        {"GET", "/apis/none.io/v1", {0}, DOCUMENT_NO_PATH, 0, NULL},
        {"GET", "/apis/apps/v9", {0}, DOCUMENT_NO_RESOURCE, 0, NULL},
        {"GET", "/apis/apps", {0}, DOCUMENT_FOUND, 200, "{\"kind\":\"APIGroup\""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        http_document_t made;
        document_result_t result =
            document(&arena, rows[i].method, rows[i].path, rows[i].parameter, NULL, &made);
        cr_expect_eq(result, rows[i].result, "%s", rows[i].path);
        if (result == DOCUMENT_FOUND) {
            cr_expect_eq(made.code, rows[i].code, "%s: %d", rows[i].path, made.code);
            cr_expect(has_prefix(text_str(&made.body), rows[i].begin), "%s: %s", rows[i].path,
                      text_str(&made.body));
            if (has_suffix(rows[i].path, "slis"))
                cr_expect(strstr(made.body.at, "\"etcd\",type=\"livez\"} 1\n") &&
                          strstr(made.body.at, "\"etcd\",type=\"readyz\"} 0\n"));
            text_done(&made.body);
        }
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(documents, an_unchanged_one_is_not_sent_again)
{
    arena_t arena = {0};
    http_document_t made;
    cr_assert_eq(document(&arena, "GET", "/apis", (parameter_t){0}, "\"0\"", &made),
                 DOCUMENT_FOUND);
    cr_expect_eq(made.code, 200);
    cr_expect_str_eq(made.headers[0].name, "ETag");
    text_done(&made.body);
    const char *etag = made.headers[0].value;
    cr_assert_eq(document(&arena, "GET", "/apis", (parameter_t){0}, etag, &made), DOCUMENT_FOUND);
    cr_expect_eq(made.code, 304);
    cr_expect_eq(made.body.len, 0);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(openapi, every_document_is_json_without_open_references)
{
    arena_t arena = {0};
    text_t out = TEXT_HEAP;
    openapi_2(&scheme_compiled, NULL, &out);
    node_t *tree;
    why_t why = {0};
    cr_assert_eq(node_parse_json(&arena, out.at, out.len, SIZE_MAX, &tree, &why), ERR_OK, "%s",
                 why.text);
    const node_t *definitions = node_get(tree, "definitions");
    static const char mark[] = "\"$ref\":\"#/definitions/";
    for (const char *at = out.at; (at = strstr(at, mark)); at++) {
        const char *name = at + strlen(mark);
        char *copy = arena_strndup(&arena, name, strcspn(name, "\""));
        cr_assert(node_get(definitions, copy), "%s is missing", copy);
        at = name;
    }
    cr_expect(node_get(node_get(tree, "paths"), "/api/v1/pods"));
    text_done(&out);
    cr_assert(openapi_3(&scheme_compiled, "apps", "v1", &out).paths_end);
    cr_assert_eq(node_parse_json(&arena, out.at, out.len, SIZE_MAX, &tree, &why), ERR_OK, "%s",
                 why.text);
    text_done(&out);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(openapi, the_packed_form_holds_the_same)
{
    static const char json[] =
        "{\"swagger\":\"2.0\",\"definitions\":{\"A\":{\"type\":\"object\",\"x-b\":[1]}}}";
    static const uint8_t packed[] = {
        0x0a, 3,    '2',  '.',  '0',                                  // swagger
        0x4a, 33,   0x0a, 31,   0x0a, 1,   'A', 0x12, 26,             // definitions, of a name
        0xb2, 0x01, 8,    0x0a, 6,    'o', 'b', 'j',  'e',  'c', 't', // type
        0xfa, 0x01, 12,   0x0a, 3,    'x', '-', 'b',  0x12, 5,   0x12, 3, '[', '1', ']'};
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    cr_assert_eq(openapi_2_pack(&arena, bytes_of_str(json), &out), ERR_OK);
    cr_expect_eq(out.len, sizeof packed, "%zu bytes", out.len);
    cr_expect(out.len == sizeof packed && memcmp(out.at, packed, out.len) == 0);
    cr_expect_eq(openapi_2_pack(&arena, bytes_of_str("[]"), &out), ERR_MALFORMED);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(documents, a_step_of_the_start_fails_only_until_an_api_server_has_answered)
{
    arena_t arena = {0};
    const parameter_t none = {"", ""};
    document_ask_t ask = {.method = "GET",
                          .path = "/readyz/poststarthook/bootstrap-controller",
                          .query = query_of,
                          .arg = &none};
    rest_route_t route = route_parse(&arena, ask.path);
    for (int is_starting = 0; is_starting < 2; is_starting++) {
        http_document_t made;
        ask.is_starting = is_starting;
        cr_assert_eq(document_make(&arena, &route, &ask, &made), DOCUMENT_FOUND);
        cr_expect_eq(made.code, is_starting ? 500 : 200);
        text_done(&made.body);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
