// Audit policies: which level a request has, and what is refused.
#include "actors/apiserver/http/audit/audit_policy.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"

#define HEAD "apiVersion: audit.k8s.io/v1\nkind: Policy\n"

static const char policy[] = HEAD
    "omitStages: [RequestReceived]\n"
    "rules:\n"
    "- {level: None, users: ['system:kube-proxy'], verbs: [watch], resources: [{group: '', "
    "resources: [endpoints, services]}]}\n"
    "- {level: None, userGroups: ['system:authenticated'], nonResourceURLs: ['/api*', "
    "/version]}\n"
    "- {level: Request, namespaces: [kube-system], resources: [{group: '', resources: "
    "[configmaps], resourceNames: [a]}]}\n"
    "- {level: Metadata, resources: [{group: '', resources: [secrets, pods/log, '*/status']}], "
    "omitStages: [ResponseStarted]}\n"
    "- {level: RequestResponse, resources: [{group: apps}]}\n";

Test(audit_policy, the_first_rule_that_matches_decides)
{
    static const char *const all[] = {"system:authenticated", NULL};
    static const struct {
        audit_subject_t subject;
        audit_level_t want;
    } rows[] = {
        {{"system:kube-proxy", all, "watch", "", "", "services", "", "", ""}, AUDIT_NONE},
        {{"jane", all, "get", "/version", "", "", "", "", ""}, AUDIT_NONE},
        {{"jane", all, "get", "", "", "configmaps", "", "kube-system", "a"}, AUDIT_REQUEST},
        {{"jane", all, "get", "", "", "configmaps", "", "default", "a"}, AUDIT_NONE},
        {{"jane", all, "get", "", "", "secrets", "", "default", "s"}, AUDIT_METADATA},
        {{"jane", all, "get", "", "", "pods", "log", "default", "p"}, AUDIT_METADATA},
        {{"jane", all, "patch", "", "", "nodes", "status", "", "n"}, AUDIT_METADATA},
        {{"jane", all, "get", "", "", "pods", "", "default", "p"}, AUDIT_NONE},
        {{"jane", all, "get", "", "apps", "deployments", "scale", "a", "d"}, AUDIT_RESPONSE},
    };
    arena_t arena = {0};
    const audit_policy_t *p;
    why_t why;
    unsigned omitted = 0;
    cr_assert_eq(audit_policy_parse(&arena, "p", policy, &p, NULL, &why), ERR_OK, "%s", why.text);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(audit_policy_level(p, &rows[i].subject, &omitted), rows[i].want, "row %zu", i);
    audit_policy_level(p, &rows[4].subject, &omitted);
    cr_expect_eq(omitted, 1u << AUDIT_RECEIVED | 1u << AUDIT_STARTED);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(audit_policy, mistakes_are_refused)
{
    static const char *const rows[][2] = {
        {"kind: Policy\nrules: [{level: None}]\n",
         "p:1: the file needs \"apiVersion: audit.k8s.io/v1\" and \"kind: Policy\""},
        {HEAD "rules: []\n",
         "p:3: rules: must be a list of at least one rule, such as [{level: Metadata}]"},
        {HEAD "rules:\n- {level: All}\n",
         "p:4: level: must be None, Metadata, Request or RequestResponse"},
        {HEAD "rules:\n- {level: None, users: jane}\n",
         "p:4: users: must be a list, such as [a, b]"},
        {HEAD "rules:\n- {level: None, resources: [{resources: events}]}\n",
         "p:4: resources: must be a list, such as [a, b]"},
        {HEAD "rules:\n- {level: None, resources: [{resourceNames: x}]}\n",
         "p:4: resourceNames: must be a list, such as [a, b]"},
        {HEAD "omitStages: RequestReceived\nrules: [{level: None}]\n",
         "p:3: omitStages: must be a list, such as [a, b]"},
        {HEAD "rules:\n\t- level: None\n",
         "p:4: a tab stands in the indentation, where YAML takes spaces only"},
        {HEAD "rules:\n- {level: None, namespaces: [a], nonResourceURLs: [/b]}\n",
         "p:4: rules cannot apply to both regular resources and non-resource URLs"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const audit_policy_t *p;
        why_t why = {0};
        cr_expect_neq(audit_policy_parse(&arena, "p", rows[i][0], &p, NULL, &why), ERR_OK);
        cr_expect_str_eq(why.text, rows[i][1]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(audit_policy, parts_that_have_no_effect_give_warnings)
{
    static const char *const rows[][2] = {
        {policy, ""},
        {HEAD "omitStages: {}\nomitManagedFields: 1\nrules: [{level: None}]\n",
         "p:4: omitManagedFields: must be true or false\n"
         "p:3: omitStages: must be a list, such as [a, b]\n"},
        {HEAD "rules:\n- level: None\n  user: [jane]\n",
         "p:5: user: unknown key; did you mean users?\n"},
        {HEAD "rules:\n- {level: None, resources: [{kinds: [Pod]}]}\n",
         "p:4: kinds: unknown key; allowed are group, resources, resourceNames\n"},
        {HEAD "rules:\n- {level: None, resources: [{group: apps/v1, resourceNames: [5]}]}\n",
         "p:4: group: must be one API group without a version, such as apps or \"\"\n"
         "p:4: resourceNames: each element must be a string\n"},
        {HEAD "rules:\n- {level: None, nonResourceURLs: [healthz]}\n",
         "p:4: nonResourceURLs: healthz must begin with /, and only its end may be *\n"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const audit_policy_t *p;
        text_t warnings = {.arena = &arena};
        cr_expect_eq(audit_policy_parse(&arena, "p", rows[i][0], &p, &warnings, NULL), ERR_OK);
        cr_expect_str_eq(text_str(&warnings), rows[i][1]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
