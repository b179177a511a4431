// Budgets. The requests at the end are abandoned at every point, and must leave nothing behind.
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/http/rest/translate.h"
#include "actors/apiserver/write/stages.h"
#include "runtime/base/budget.h"
#include "tests/support/custom_kinds.h"
#include "tests/support/leaks.h"

static void count(int *const *cleanups) { ++**cleanups; }

static void search_for_ever(void *cleanups) {
    int *counted CLEANUP(count) = cleanups;
    while (!streq("a", "b")) {}
    *counted = -1;
}

static void fill_scratch(void *mebibytes) {
    arena_t scratch CLEANUP(arena_done) = {0};
    for (int i = 0; i < *(int *)mebibytes; i++) arena_alloc(&scratch, 1 << 20);
}

static void fill_scratch_often(void *mebibytes) {
    for (int i = 0; i < 4; i++) fill_scratch(mebibytes);
}

static void fill_suspended(void *mebibytes) {
    BUDGET_SUSPEND();
    fill_scratch(mebibytes);
}

Test(budget, ends_a_search_and_runs_cleanups)
{
    int cleanups = 0;
    why_t why;
    cr_assert_eq(budget_run((budget_t){1 << 20, 1000}, search_for_ever, &cleanups, &why),
                 ERR_TOO_LARGE);
    cr_expect_str_eq(why.text, "needs more than 1000 steps of work");
    cr_expect_eq(cleanups, 1);
}

Test(budget, limits_the_memory_in_use_at_one_time)
{
    const budget_t limits = {4 << 20, 100 << 20};
    why_t why;
    cr_expect_eq(budget_run(limits, fill_scratch_often, &(int){3}, &why), ERR_OK);
    cr_expect_eq(budget_run(limits, fill_suspended, &(int){5}, &why), ERR_OK);
    cr_assert_eq(budget_run(limits, fill_scratch, &(int){5}, &why), ERR_TOO_LARGE);
    cr_expect_str_eq(why.text, "needs more than 4 MiB of memory");
    ASSERT_NO_LEAKS();
}

// ---- whole requests -----------------------------------------------------------------------------
typedef struct {
    const char *method, *path, *type, *body;
    bool exists; // as the body of the row before says
} budget_row_t;

typedef struct {
    const budget_row_t *row;
    const scheme_t *scheme;
    arena_t arena;
    allocs_t allocs;
    const ProtobufCMessage *old;
    decision_t decision;
} budget_case_t;

static const char *query(const void *arg, const char *name) {
    return streq(name, "fieldManager") ? "test" : NULL;
}

static void translate_and_decide(void *arg) {
    budget_case_t *c = arg;
    arena_t *arena = &c->arena;
    const rest_route_t route = route_parse(arena, c->row->path);
    const rest_call_t call = {.scheme = c->scheme,
                              .method = c->row->method,
                              .content_type = c->row->type,
                              .body = bytes_of_str(c->row->body),
                              .query = query};
    translated_t translated;
    const Meta__Status *status = translate(arena, &route, &call, &translated);
    const identity_t who = rights_identify(arena, "cli/t", NULL);
    request_t r;
    if (!status)
        status = request_read(arena, c->scheme, &rights_builtin, &who, translated.message, &r);
    if (!status) status = request_name(arena, &r);
    cr_assert_null(status, "%s", status ? status->message : "");
    present_t present = {.is_fresh = true, .exists = c->row->exists, .revision = 7};
    if (present.exists) {
        present.obj = msg_dup(arena, c->old);
        present.version = "v1";
        object_meta(arena, present.obj)->resourceversion = "7";
    }
    world_t world = {.ns = {true, false, 3}, .plugins = admission_plugins, .allocs = &c->allocs};
    cr_assert_eq(alloc_ranges_parse("10.96.0.0/16", "30000-32767", &world.ranges, NULL), ERR_OK);
    request_decide(arena, &r, &present, &world, &c->decision);
}

#define CORE "/api/v1/namespaces/default/"
#define APPS "/apis/apps/v1/namespaces/default/deployments"
#define SPEC                                                                                      \
    "{containers: [{name: c, image: i, ports: [{containerPort: 1, hostPort: 1, name: p}], env: "  \
    "[{name: A, value: b}], volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {cpu: " \
    "'1'}}}], volumes: [{name: v, configMap: {name: m}}], tolerations: [{operator: Exists}]}"
#define WEB(replicas)                                                                            \
    "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, labels: &l {a: b, c: d}}, "     \
    "spec: {replicas: " replicas ", selector: {matchLabels: *l}, template: {metadata: {labels: " \
    "*l}, spec: " SPEC "}}}"
#define YAML "application/yaml"

static const budget_row_t rows[] = {
    {"POST", CORE "pods", YAML, "{metadata: {name: a, finalizers: [a/b]}, spec: " SPEC "}"},
    {"POST", CORE "services", YAML,
     "{metadata: {name: a}, spec: {type: NodePort, ports: [{port: 1}]}}"},
    {"POST", CORE "configmaps", "application/json",
     "{\"metadata\":{\"name\":\"a\"},\"data\":{\"b\":\"\\u0000\",\"a\":\"\"},\"x\":1}"},
    {"POST", "/apis/rbac.authorization.k8s.io/v1/clusterroles", YAML,
     "{metadata: {name: a}, rules: [{verbs: [get], apiGroups: [''], resources: [pods]}]}"},
    {"POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", YAML,
     "{metadata: {name: bs.a.example}, spec: {group: a.example, scope: Cluster, names: {plural: "
     "bs, kind: B}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: "
     "{type: object, properties: {a: {type: string, maxLength: 9, pattern: 'a+', default: a, "
     "x-kubernetes-validations: [{rule: \"self.matches('a')\"}]}}}}}]}}"},
    {"POST", "/apis/example.com/v1/factories", YAML,
     "{apiVersion: example.com/v1, kind: Factory, metadata: {name: a}, spec: {size: 1}}"},
    {"POST", APPS, YAML, WEB("1")},
    {"PUT", APPS "/a", YAML, WEB("2"), true},
    {"PATCH", APPS "/a", "application/apply-patch+yaml", WEB("2"), true},
    {"PATCH", APPS "/a", "application/strategic-merge-patch+json",
     "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"j\"}]}}}}",
     true},
    {"PATCH", APPS "/a", "application/json-patch+json",
     "[{\"op\":\"test\",\"path\":\"/metadata/labels\",\"value\":{\"a\":\"b\",\"c\":\"d\"}},"
     "{\"op\":\"remove\",\"path\":\"/metadata/labels\"}]",
     true},
    {"DELETE", APPS "/a", "application/json", "{}", true},
};

Test(budget, a_request_can_be_abandoned_anywhere)
{
    arena_t kept = {0};
    budget_case_t c = {.scheme = scheme_with_widgets(&scheme_compiled)};
    for (c.row = rows; c.row < rows + LENGTH_OF(rows); c.row++) {
        int64_t steps = 0;
        for (err_t err = ERR_TOO_LARGE; err; steps += 1 + steps / 300) {
            arena_done(&c.arena);
            arena_reserve(&c.arena, 256 << 10); // or most points would be the same few allocations
            c.decision = (decision_t){0};
            err = budget_run((budget_t){64 << 20, steps}, translate_and_decide, &c, NULL);
            blob_unref(&c.decision.value);
        }
        cr_assert_eq(c.decision.kind, DECISION_WRITE, "%s %s: %s", c.row->method, c.row->path,
                     c.decision.status ? c.decision.status->message : "");
        cr_expect_gt(steps, 100);
        c.old = msg_dup(&kept, c.decision.obj);
    }
    arena_done(&c.arena);
    arena_done(&kept);
    allocs_done(&c.allocs);
    scheme_unref(&c.scheme);
    ASSERT_NO_LEAKS();
}
