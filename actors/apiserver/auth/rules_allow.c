// rules_allow - matches an access against the rules of RBAC. Pure.
#include "actors/apiserver/auth/rights.h"
#include "runtime/base/budget.h"

enum { SCANNED_BYTES_PER_STEP = 64 };

static bool has(const char *const *words, size_t len, const char *word) {
    for (size_t i = 0; i < len; i++)
        if (streq(words[i], "*") || streq(words[i], word)) return true;
    return false;
}

// "*", "pods", "pods/status", "*/status".
static bool is_resource(const char *rule, const access_t *what) {
    const char *sub = or_empty(what->subresource);
    if (streq(rule, "*")) return true;
    if (!*sub) return streq(rule, what->plural);
    size_t len = (size_t)(strchrnul(rule, '/') - rule);
    budget_spend(len / SCANNED_BYTES_PER_STEP);
    if (!rule[len] || !streq(rule + len + 1, sub)) return false;
    return (len == 1 && *rule == '*') ||
           (strncmp(rule, what->plural, len) == 0 && !what->plural[len]);
}

static bool rule_has_path(const Rbac__PolicyRule *rule, const char *path) {
    for (size_t i = 0; i < rule->n_nonresourceurls; i++) {
        const char *url = rule->nonresourceurls[i];
        size_t len = strlen(url);
        budget_spend(1 + len / SCANNED_BYTES_PER_STEP);
        bool is_prefix = len > 0 && url[len - 1] == '*';
        if (is_prefix ? strncmp(path, url, len - 1) == 0 : streq(path, url)) return true;
    }
    return false;
}

static bool rule_allows(const Rbac__PolicyRule *rule, const access_t *what) {
    if (!has(rule->verbs, rule->n_verbs, what->verb)) return false;
    if (what->path) return rule_has_path(rule, what->path);
    if (!has(rule->apigroups, rule->n_apigroups, or_empty(what->group))) return false;
    bool is_named = rule->n_resourcenames == 0;
    for (size_t i = 0; i < rule->n_resourcenames; i++)
        is_named |= streq(rule->resourcenames[i], or_empty(what->name));
    for (size_t i = 0; is_named && i < rule->n_resources; i++)
        if (is_resource(rule->resources[i], what)) return true;
    return false;
}

bool rights_rules_allow(const Rbac__PolicyRule *const *rules, size_t len, const access_t *what) {
    for (size_t i = 0; i < len; i++)
        if (rule_allows(rules[i], what)) return true;
    return false;
}
