// Audit policies of any text. One that is accepted gives each request a level.
#include "actors/apiserver/http/audit/audit_policy.h"

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    static const char *const groups[] = {"system:authenticated", NULL};
    static const audit_subject_t subjects[] = {
        {"jane", groups, "get", "/version", "", "", "", "", ""},
        {"jane", groups, "list", "", "", "secrets", "", "default", ""},
        {"system:kube-proxy", groups + 1, "patch", "", "apps", "deployments", "status", "a", "b"},
    };
    arena_t arena CLEANUP(arena_done) = {0};
    text_t warnings = {.arena = &arena};
    const audit_policy_t *policy;
    why_t why = {0};
    const char *text = arena_strndup(&arena, (const char *)at, len);
    if (audit_policy_parse(&arena, "policy", text, &policy, &warnings, &why)) {
        assert(has_prefix(why.text, "policy:"));
        return 0;
    }
    for (size_t i = 0; i < LENGTH_OF(subjects); i++) {
        unsigned omitted = 0;
        audit_level_t level = audit_policy_level(policy, &subjects[i], &omitted);
        assert(level <= AUDIT_RESPONSE && omitted < 2 * AUDIT_MANAGED_FIELDS);
    }
    return 0;
}
