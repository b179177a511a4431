// Priority and fairness: schemas choose a level; flows share its seats; no seat is lost.
#include "actors/apiserver/http/fairness_queues.h"
#include "actors/apiserver/http/flow_schemas.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/helpers/flowcontrol.h"
#include "runtime/format/json_writer.h"
#include "tests/support/leaks.h"

static void *read_object(arena_t *arena, const kind_t *k, const char *json) {
    void *object;
    why_t why;
    cr_assert_eq(json_read_msg(arena, k->type, json, strlen(json), false, &object, &why), ERR_OK,
                 "%s", why.text);
    return object;
}

static const char *default_level(arena_t *arena, const flow_request_t *request) {
    const Flowcontrol__FlowSchema *best = NULL, *schema;
    for (size_t i = 0; (schema = (void *)flowcontrol_default(arena, &flowschema_kind, i)); i++)
        if (flow_schema_matches(schema, request) &&
            (!best || flow_schema_compare(schema, best) < 0))
            best = schema;
    return best ? best->spec->prioritylevelconfiguration->name : "none";
}

Test(flow_schemas, requests_match_by_subject_and_rule)
{
    static const char *const people[] = {"system:authenticated", NULL};
    static const char *const nodes[] = {"system:nodes", "system:authenticated", NULL};
    static const char *const accounts[] = {"system:serviceaccounts", "system:authenticated", NULL};
#define ACCOUNT(name) "system:serviceaccount:" name, accounts
    static const struct {
        flow_request_t request;
        const char *level;
        bool matches_own;
    } rows[] = {
        {{"n", nodes, "update", "", "", "nodes", "status", ""}, "node-high"},
        {{"n", nodes, "update", "", "", "nodes", "proxy", ""}, "system"},
        {{ACCOUNT("kube-system:a"), "get", "", "", "configmaps", "", "x"}, "leader-election"},
        {{ACCOUNT("kube-system:a"), "list", "", "", "configmaps", "", "x"}, "workload-high"},
        {{ACCOUNT("kube-system2:a"), "get", "", "", "configmaps", "", "x"}, "workload-low"},
        {{"jane", people, "get", "/readyz", "", "", "", ""}, "exempt"},
        {{"jane", people, "get", "/apis/apps", "", "", "", ""}, "global-default", true},
        {{"jane", people, "get", "/apisx", "", "", "", ""}, "global-default"},
        {{"jane", people, "get", "", "", "pods", "log", "a"}, "global-default", true},
        {{"jane", people, "get", "", "", "pods", "", "a"}, "global-default"},
        {{"jane", people, "get", "", "", "pods", "log", "b"}, "global-default"},
        {{"jane", people, "get", "", "", "pods", "log", ""}, "global-default"},
        {{"joe", people, "get", "", "", "pods", "log", "a"}, "global-default"},
    };
    arena_t arena = {0};
    const Flowcontrol__FlowSchema *own = read_object(
        &arena, &flowschema_kind,
        json_printf(
            &arena,
            "{'metadata':{'name':'own'},'spec':{'distinguisherMethod':{'type':'ByNamespace'},"
            "'rules':[{'subjects':[{'kind':'User','user':{'name':'jane'}}],"
            "'nonResourceRules':[{'verbs':['get'],'nonResourceURLs':['/apis/*']}],"
            "'resourceRules':[{'verbs':['*'],'apiGroups':[''],'resources':['pods/log'],"
            "'namespaces':['a']}]}]}}"));
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_expect_str_eq(default_level(&arena, &rows[i].request), rows[i].level, "row %zu", i);
        cr_expect_eq(flow_schema_matches(own, &rows[i].request), rows[i].matches_own, "row %zu", i);
    }
    cr_expect_str_eq(flow_schema_flow(&arena, own, &rows[8].request), "own/a");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Of 6 seats, "queue" has 1 and may borrow 1; "reject" has 1; "lender" has 4 and lends 2.
static void configure(fairness_t *f, size_t len) {
    static const char *const specs[][2] = {
        {"lender", "\"nominalConcurrencyShares\":4,\"lendablePercent\":50"},
        {"reject", "\"nominalConcurrencyShares\":1,\"limitResponse\":{\"type\":\"Reject\"}"},
        {"queue", "\"nominalConcurrencyShares\":1,\"borrowingLimitPercent\":100,\"limitResponse\":"
                  "{\"queuing\":{\"queues\":3,\"handSize\":2,\"queueLengthLimit\":2}}"}};
    arena_t arena = {0};
    const Flowcontrol__PriorityLevelConfiguration *levels[LENGTH_OF(specs)];
    for (size_t i = 0; i < len; i++)
        levels[i] =
            read_object(&arena, &prioritylevelconfiguration_kind,
                        json_printf(&arena, "{'metadata':{'name':'%s'},'spec':{'limited':{%s}}}",
                                    specs[i][0], specs[i][1]));
    fairness_configure(f, 6, levels, len);
    arena_done(&arena);
}

static size_t enter_all(fairness_t *f, const char *name) {
    size_t count = 0;
    while (fairness_enter(f, fairness_find(f, name))) count++;
    return count;
}

Test(fairness_queues, levels_borrow_and_flows_take_turns)
{
    fairness_t f = {0};
    configure(&f, 3);
    fairness_level_t *queue = fairness_find(&f, "queue");
    cr_expect_eq(enter_all(&f, "queue"), 2, "its limit of borrowing");
    cr_expect_eq(enter_all(&f, "reject"), 2, "the rest of what is lent");
    cr_expect_eq(enter_all(&f, "lender"), 4, "it gets its own seats at once");
    cr_expect_not(fairness_wait(&f, fairness_find(&f, "reject"), "jane", 1, 0));
    for (uint64_t id = 1; id <= 5; id++)
        cr_expect_eq(fairness_wait(&f, queue, "jane", id, 0), id < 5);
    for (uint64_t id = 11; id <= 13; id++)
        cr_expect_eq(fairness_wait(&f, queue, "joe", id, 5), id < 13);
    fairness_leave(&f, queue);
    cr_expect_eq(fairness_next(&f), 0, "nothing is lent now");
    fairness_forget(&f, queue, "jane", 2);
    configure(&f, 2);
    cr_expect_null(fairness_find(&f, "queue"), "it is deleted, but serves those that wait");
    cr_expect(!fairness_late(&f, FAIRNESS_WAIT_MAX_MS - 1) &&
              fairness_late(&f, FAIRNESS_WAIT_MAX_MS) == 1);
    static const uint64_t order[] = {1, 11, 3, 12, 4, 0};
    for (size_t i = 0; i < LENGTH_OF(order); i++) {
        fairness_leave(&f, queue);
        cr_expect_eq(fairness_next(&f), order[i]);
    }
    configure(&f, 2);
    cr_expect(f.levels.len == 2 && f.taken == 6 && !f.waiting);
    fairness_done(&f);
    ASSERT_NO_LEAKS();
}
