// Requests of Kubernetes' HTTP API, and the messages that they become.
#include "actors/apiserver/http/rest/apply.h"
#include "actors/apiserver/http/rest/translate.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"
#include "troupe/apply.pb-c.h"

// The request of a test: "a=1&b=2" behind the path is its query.
typedef struct {
    arena_t arena;
    const char *query;
} asked_t;

static const char *query_of(const void *arg, const char *name) {
    asked_t *asked = (asked_t *)arg;
    size_t len = strlen(name);
    for (const char *at = or_empty(asked->query); *at;) {
        size_t part = strcspn(at, "&");
        if (strncmp(at, name, len) == 0 && (at[len] == '=' || len == part))
            return arena_strndup(&asked->arena, at + len + 1, part > len ? part - len - 1 : 0);
        at += part + (at[part] == '&');
    }
    return NULL;
}

static Meta__Status *ask_bytes(asked_t *asked, const char *method, const char *path,
                               const char *type, bytes_t body, translated_t *ret) {
    const char *mark = strchr(path, '?');
    asked->query = mark ? mark + 1 : NULL;
    const char *plain = mark ? arena_strndup(&asked->arena, path, (size_t)(mark - path)) : path;
    rest_route_t route = route_parse(&asked->arena, plain);
    rest_call_t call = {
        .method = method, .content_type = type, .body = body, .query = query_of, .arg = asked};
    return translate(&asked->arena, &route, &call, ret);
}
static Meta__Status *ask(asked_t *asked, const char *method, const char *path, const char *type,
                         const char *body, translated_t *ret) {
    return ask_bytes(asked, method, path, type, bytes_of_str(or_empty(body)), ret);
}

#define PODS "/api/v1/namespaces/a/pods"
#define MAPS "/api/v1/namespaces/a/configmaps"

Test(translate, each_method_is_a_verb_or_refused)
{
    static const struct {
        const char *method, *path, *message; // or the code of the refusal
    } rows[] = {
        {"GET", PODS, "troupe.api.List"},
        {"GET", PODS "/p", "troupe.api.Get"},
        {"GET", PODS "?watch=true", "troupe.api.Watch"},
        {"GET", PODS "?watch=false", "troupe.api.List"},
        {"GET", PODS "?watch=False", "troupe.api.List"},
        {"GET", "/api/v1/watch/namespaces/a/pods", "troupe.api.Watch"},
        {"GET", PODS "/p/log?follow=true", "troupe.api.PodLogs"},
        {"POST", MAPS, "troupe.api.Create"},
        {"PUT", MAPS "/m", "troupe.api.Update"},
        {"PATCH", MAPS "/m", "troupe.api.Patch"},
        {"DELETE", MAPS "/m", "troupe.api.Delete"},
        {"DELETE", MAPS, "troupe.api.DeleteCollection"},
        {"GET", "/apis/apps/v1/namespaces/a/deployments/d/scale", "troupe.api.Get"},
        {"GET", "/api/v1/nothings", "404"},
        {"GET", "/api/v1/pods/p", "404"},               // its namespace is missing
        {"GET", "/api/v1/namespaces/a/nodes/n", "404"}, // it has none
        {"GET", MAPS "/m/status", "404"},
        {"POST", MAPS "/m", "405"},
        {"PUT", MAPS, "405"},
        {"DELETE", "/api/v1/namespaces", "405"},
        {"DELETE", "/api/v1/configmaps", "405"}, // not of all namespaces at once
        {"POST", "/api/v1/configmaps", "405"},
        {"GET", "/api/v1/configmaps", "troupe.api.List"},
        {"BREW", MAPS, "405"},
        {"GET", PODS "?limit=x", "400"},
        {"GET", PODS "?watch=1&timeoutSeconds=x", "400"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        bool patches = streq(rows[i].method, "PATCH");
        Meta__Status *status =
            ask(&asked, rows[i].method, rows[i].path,
                patches ? "application/merge-patch+json" : "application/json", "{}", &out);
        const char *said =
            status ? arena_printf(&asked.arena, "%d", status->code) : out.message->descriptor->name;
        cr_expect_str_eq(said, rows[i].message, "%s %s", rows[i].method, rows[i].path);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(translate, unknown_fields_warn_or_refuse_as_asked)
{
    static const char body[] = "{\"metadata\":{\"name\":\"m\",\"NAME\":\"x\"},\"Data\":{}}";
    asked_t asked = {0};
    translated_t out;
    cr_assert_null(ask(&asked, "POST", MAPS, NULL, body, &out));
    cr_assert_eq(out.warnings.len, 2);
    cr_assert_str_eq(out.warnings.at[0], "unknown field \"metadata.NAME\"");
    cr_assert_str_eq(out.warnings.at[1], "unknown field \"Data\"");
    cr_assert_null(ask(&asked, "POST", MAPS "?fieldValidation=Ignore", NULL, body, &out));
    cr_assert_eq(out.warnings.len, 0);
    Meta__Status *status = ask(&asked, "POST", MAPS "?fieldValidation=Strict", NULL, body, &out);
    cr_assert_not_null(status);
    cr_assert_eq(status->code, 400);
    cr_assert_str_eq(
        status->message,
        "ConfigMap in version \"v1\" cannot be handled as a ConfigMap: strict decoding "
        "error: unknown field \"metadata.NAME\", unknown field \"Data\"");
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, a_body_must_be_what_the_path_names)
{
    static const struct {
        const char *type, *body, *why;
    } rows[] = {
        {NULL, "{",
         "the object provided is unrecognized (must be of type ConfigMap): couldn't get "
         "version/kind; json parse error: unexpected end of JSON input ({)"},
        {NULL, "", "unexpected end of JSON input (<empty>)"},
        {NULL, "[]", "json: cannot unmarshal array into Go value of type struct"},
        {NULL, "{\"kind\":1}", "number into Go struct field .kind of type string ({\"kind\":1})"},
        {NULL, "{\"kind\":\"Pod\",\"apiVersion\":\"v1\"}",
         "Pod in version \"v1\" cannot be handled as a ConfigMap: converting (v1.Pod)"},
        {NULL, "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v9\"}",
         "no kind \"ConfigMap\" is registered"},
        {NULL, "{\"data\":\"x\"}", "json: cannot unmarshal string"},
        {"text/plain", "{}", "the body of the request was in an unknown format"},
        {NULL, "{\"kind\":\"ConfigMap\",\"apiVersion\":\"a/b/c\"}",
         "unexpected GroupVersion string: a/b/c ({\"kind\":"},
        {"application/json;x", "{}", "the body of the request was in an unknown format"},
        {"application/yaml", "a: [", "(must be of type ConfigMap): yaml: line "},
        {"application/yaml", "x", "json parse error: json: cannot unmarshal string into Go value"},
        {"application/vnd.kubernetes.protobuf", "k8s",
         "does not appear to be a protobuf message, expected prefix [107 56 115 0] (6b3873)"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        Meta__Status *status = ask(&asked, "POST", MAPS, rows[i].type, rows[i].body, &out);
        cr_assert_not_null(status, "%s is taken", rows[i].body);
        cr_expect(strstr(status->message, rows[i].why), "%s: %s", rows[i].body, status->message);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(translate, protobuf_without_a_kind_is_what_the_path_names)
{
    static const uint8_t map[] = "k8s\0\x12\x05\n\x03\n\x01x", // named x
        pod[] = "k8s\0\n\t\n\x02v1\x12\x03Pod\x12\x05\n\x03\n\x01x", cut[] = "k8s\0\n\x0f\n";
    const char *type = "application/vnd.kubernetes.protobuf";
    asked_t asked = {0};
    translated_t out;
    cr_assert_null(ask_bytes(&asked, "POST", MAPS, type, (bytes_t){map, sizeof map - 1}, &out));
    Meta__Status *status =
        ask_bytes(&asked, "POST", MAPS, type, (bytes_t){pod, sizeof pod - 1}, &out);
    cr_assert_not_null(status);
    cr_expect(strstr(status->message, "converting (v1.Pod) to (core.ConfigMap)"), "%s",
              status->message);
    status = ask_bytes(&asked, "POST", MAPS, type, (bytes_t){cut, sizeof cut - 1}, &out);
    cr_assert_not_null(status);
    cr_expect(strstr(status->message, "unexpected EOF (6b3873000a0f0a)"), "%s", status->message);
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, protobuf_may_hold_a_version_that_is_not_the_stored_one)
{
    static const uint8_t event[] = "k8s\0\n\x19\n\x10"
                                   "events.k8s.io/v1\x12\x05"
                                   "Event\x12\x05\n\x03\n\x01x"; // named x
    asked_t asked = {0};
    translated_t out;
    bytes_t body = {event, sizeof(event) - 1};
    const char *type = "application/vnd.kubernetes.protobuf";
    const char *path = "/apis/events.k8s.io/v1/namespaces/a/events";
    cr_assert_null(ask_bytes(&asked, "POST", path, type, body, &out));
    cr_assert_str_eq(out.kind->group, "events.k8s.io");
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, options_of_a_deletion_stand_in_body_or_query)
{
    asked_t asked = {0};
    translated_t out;
    cr_assert_null(
        ask(&asked, "DELETE", PODS "/p?gracePeriodSeconds=5&dryRun=All", NULL, "", &out));
    const Api__Delete *one = (const Api__Delete *)out.message;
    cr_assert(one->has_grace && one->grace_seconds == 5 && one->dry_run);
    cr_assert_null(ask(&asked, "DELETE", PODS "/p", "application/json",
                       "{\"gracePeriodSeconds\":0,\"propagationPolicy\":\"Foreground\","
                       "\"preconditions\":{\"uid\":\"u\",\"resourceVersion\":\"7\"}}",
                       &out));
    one = (const Api__Delete *)out.message;
    cr_assert(one->has_grace && one->grace_seconds == 0 && !one->dry_run);
    cr_assert_str_eq(one->propagation, "Foreground");
    cr_assert_str_eq(one->uid, "u");
    cr_assert_str_eq(one->resource_version, "7");
    cr_assert_null(ask(&asked, "DELETE", PODS "/p", NULL, "", &out));
    cr_assert(!((const Api__Delete *)out.message)->has_grace);
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

// A Job's pods stay when a client says nothing about them.
Test(translate, a_deletion_of_a_job_warns_unless_it_says_what_becomes_of_the_pods)
{
    static const struct {
        const char *query, *propagation;
        size_t warnings;
    } rows[] = {{"", "", 1},
                {"?propagationPolicy=Background", "Background", 0},
                {"?orphanDependents=true", "Orphan", 0}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        const char *path =
            arena_printf(&asked.arena, "/apis/batch/v1/namespaces/d/jobs/j%s", rows[i].query);
        cr_assert_null(ask(&asked, "DELETE", path, NULL, "", &out));
        cr_expect_str_eq(((const Api__Delete *)out.message)->propagation, rows[i].propagation);
        cr_expect_eq(out.warnings.len, rows[i].warnings, "%s", path);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}

// The name is stored, and one that is not UTF-8 would make each list of the kind invalid JSON.
Test(translate, the_name_of_a_field_manager_is_valid_utf8)
{
    asked_t asked = {0};
    translated_t out;
    rest_call_t call = {.query = query_of, .arg = &asked, .user_agent = "caf\xe9/1.0"};
    cr_expect_str_eq(apply_manager(&asked.arena, &call), "caf\uFFFD");
    call.user_agent = arena_printf(&asked.arena, "%0127d\u00e9/1.0", 0);
    cr_expect_str_eq(apply_manager(&asked.arena, &call), arena_printf(&asked.arena, "%0127d", 0));
    cr_assert_null(ask(&asked, "POST", MAPS "?fieldManager=caf\xe9", NULL, "{}", &out));
    cr_expect_str_eq(((const Api__Create *)out.message)->field_manager, "caf\uFFFD");
    cr_assert_null(ask(&asked, "PATCH", MAPS "/m?fieldManager=caf\xe9",
                       "application/apply-patch+yaml", "{}", &out));
    cr_expect_str_eq(((const Apply__Manifest *)out.message)->field_manager, "caf\uFFFD");
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, parameters_that_make_no_sense_are_refused)
{
    static const struct {
        const char *method, *path, *why; // NULL: taken
    } rows[] = {
        {"POST", MAPS "?dryRun=Some",
         "CreateOptions.meta.k8s.io \"\" is invalid: dryRun: Unsupported value: [\"Some\"]: "
         "supported values: \"All\""},
        {"POST", MAPS "?fieldValidation=Other", "fieldValidation: Unsupported value: \"Other\""},
        {"PUT", MAPS "/m?fieldManager=a\nb",
         "UpdateOptions.meta.k8s.io \"\" is invalid: fieldManager: Invalid value: \"a\\nb\": "
         "invalid character U+000A (at position 1)"},
        {"PATCH", MAPS "/m?force=true", "force: Forbidden: may not be specified for non-apply"},
        {"GET", MAPS "?sendInitialEvents=true", "sendInitialEvents is forbidden for list"},
        {"GET", MAPS "?watch=1&sendInitialEvents=true", "to NotOlderThan"},
        {"GET", MAPS "?watch=1&resourceVersionMatch=NotOlderThan", "unless sendInitialEvents"},
        {"GET", MAPS "?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan", NULL},
        {"GET", MAPS "?watch=1&resourceVersion=x", "resourceVersion: Invalid value: \"x\""},
        {"GET", MAPS "/m?resourceVersion=-1", "resourceVersion: Invalid value: \"-1\""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        bool patches = streq(rows[i].method, "PATCH");
        const Meta__Status *status =
            ask(&asked, rows[i].method, rows[i].path,
                patches ? "application/merge-patch+json" : "application/json", "{}", &out);
        cr_expect_eq(!status, !rows[i].why, "%s", rows[i].path);
        if (status)
            cr_expect(strstr(status->message, rows[i].why), "%s: %s", rows[i].path,
                      status->message);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(translate, a_proxy_names_a_scheme_and_a_port_around_the_pod)
{
    static const struct {
        const char *method, *path, *verb, *pod, *service, *service_port;
        uint32_t port;
        bool has_tls;
        const char *node;
    } rows[] = {
        {"GET", "/api/v1/nodes/n/proxy/metrics/cadvisor", "get", "", "", "", 0, false, "n"},
        {"GET", "/api/v1/nodes/https:n:10250/proxy/pods", "get", "", "", "", 0, false, "n"},
        {"GET", PODS "/p/proxy/x", "get", "p", "", "", 0, false},
        {"HEAD", PODS "/p:80/proxy/x", "get", "p", "", "", 80, false},
        {"POST", PODS "/https:p:443/proxy/x", "create", "p", "", "", 443, true},
        {"PUT", "/api/v1/namespaces/a/services/http:s:web/proxy/", "update", "", "s", "web", 0,
         false},
        {"DELETE", "/api/v1/namespaces/a/services/https:s:/proxy/", "delete", "", "s", "", 0, true},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        cr_assert_null(ask(&asked, rows[i].method, rows[i].path, NULL, NULL, &out), "%s",
                       rows[i].path);
        const Api__PodExec *proxy = (const Api__PodExec *)out.message;
        cr_expect_str_eq(proxy->proxy_verb, rows[i].verb);
        cr_expect_str_eq(proxy->node, or_empty(rows[i].node));
        cr_expect_str_eq(proxy->pod, rows[i].pod);
        cr_expect_str_eq(proxy->service, rows[i].service);
        cr_expect_str_eq(proxy->service_port, rows[i].service_port);
        cr_expect_eq(proxy->port, rows[i].port);
        cr_expect_eq(out.has_tls, rows[i].has_tls);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(translate, the_query_of_a_deletion_may_have_preconditions)
{
    asked_t asked = {0};
    translated_t out;
    cr_assert_null(ask(&asked, "DELETE", PODS "/p?uid=u&resourceVersion=7", NULL, NULL, &out));
    cr_expect_str_eq(((const Api__Delete *)out.message)->uid, "u");
    cr_expect_str_eq(((const Api__Delete *)out.message)->resource_version, "7");
    cr_assert_null(ask(&asked, "DELETE", PODS "?uid=u", NULL, NULL, &out));
    cr_expect_str_eq(((const Api__DeleteCollection *)out.message)->options->uid, "u");
    cr_expect_not_null(ask(&asked, "DELETE", PODS "/p?dryRun", NULL, NULL, &out));
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, the_query_of_a_deletion_may_forbid_orphans)
{
    asked_t asked = {0};
    translated_t out;
    cr_assert_null(ask(&asked, "DELETE", PODS "/p?orphanDependents=False", NULL, NULL, &out));
    cr_expect_str_eq(((const Api__Delete *)out.message)->propagation, "Background");
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, unusual_requests_pass_as_in_kubernetes_or_with_a_warning)
{
#define MERGE "application/merge-patch+json"
    static const struct {
        const char *method, *path, *type, *body, *warning;
    } rows[] = {{"POST", MAPS, NULL, "{\"data\":{\"a\":\"\xff\"},\"binaryData\":{\"b\":[1,255]}}"},
                {"POST", MAPS, NULL,
                 "{\"metadata\":{\"creationTimestamp\":\"2020-01-01T00:00:00,5Z\"}}"},
                {"DELETE", MAPS "/m", "application/yaml", "gracePeriodSeconds: 1"},
                {"DELETE", MAPS "?resourceVersion=5&resourceVersionMatch=Exact"},
                {"PATCH", MAPS "/m", MERGE, "{\"data\":{\"a\":\"1\",\"a\":\"2\"}}",
                 "duplicate field \"data.a\""},
                {"DELETE", MAPS "/m?dryRun=All", NULL, "{}", "Kubernetes ignores dryRun"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {0};
        translated_t out;
        cr_assert_null(ask(&asked, rows[i].method, rows[i].path, rows[i].type, rows[i].body, &out),
                       "row %zu", i);
        cr_assert_eq(out.warnings.len, !!rows[i].warning, "row %zu", i);
        if (rows[i].warning) cr_expect(has_prefix(out.warnings.at[0], rows[i].warning), "%zu", i);
        arena_done(&asked.arena);
    }
    asked_t asked = {0};
    translated_t out;
    cr_expect_not_null(
        ask(&asked, "PATCH", MAPS "/m?fieldValidation=Strict", MERGE, rows[4].body, &out));
    cr_expect_not_null(ask(&asked, "DELETE", MAPS "?resourceVersionMatch=Exact", NULL, "", &out));
    cr_assert_null(ask(&asked, "DELETE", MAPS "/m?orphanDependents=false", NULL, "", &out));
    cr_expect(out.may_be_pending);
    arena_done(&asked.arena);
    ASSERT_NO_LEAKS();
}

Test(translate, options_that_kubernetes_refuses_are_refused)
{
    static const struct {
        const char *method, *path, *body;
        int code;
    } rows[] = {{"GET", MAPS "/m?export=true", "", 400},
                {"POST", MAPS "?dryRun=", "{}", 422},
                {"DELETE", MAPS "/m?gracePeriodSeconds=", "", 400},
                {"DELETE", MAPS "/m?propagationPolicy=", "", 422},
                {"DELETE", MAPS "/m", "{\"propagationPolicy\":\"\"}", 422},
                {"DELETE", MAPS "/m", "{\"dryRun\":[\"\"]}", 422},
                {"DELETE", MAPS "/m", "{\"kind\":\"ConfigMap\"}", 400}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        asked_t asked = {};
        translated_t out;
        const Meta__Status *status =
            ask(&asked, rows[i].method, rows[i].path, nullptr, rows[i].body, &out);
        cr_expect_eq(status ? status->code : 0, rows[i].code, "row %zu", i);
        arena_done(&asked.arena);
    }
    ASSERT_NO_LEAKS();
}
