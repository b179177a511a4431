#include "actors/apiserver/http/flow_schemas.h"
#include "runtime/api/kinds.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

static bool is_or_any(const char *pattern, const char *text) {
    return pattern && (streq(pattern, "*") || streq(pattern, text));
}

static bool has_or_any(const char *const *patterns, size_t len, const char *text) {
    for (size_t i = 0; i < len; i++)
        if (is_or_any(patterns[i], text)) return true;
    return false;
}

// Returns what follows `word` and `separator` in the text, or NULL.
static const char *after_word(const char *text, const char *word, char separator) {
    size_t len = strlen(word);
    return strncmp(text, word, len) == 0 && text[len] == separator ? text + len + 1 : NULL;
}

static bool is_account(const Flowcontrol__ServiceAccountSubject *account, const char *user) {
    const char *ns = after_word(user, "system:serviceaccount", ':');
    const char *name = ns ? after_word(ns, or_empty(account->namespace_), ':') : NULL;
    return name && is_or_any(account->name, name);
}

static bool is_subject(const Flowcontrol__Subject *subject, const flow_request_t *r) {
    if (subject->user) return is_or_any(subject->user->name, r->user);
    if (subject->serviceaccount) return is_account(subject->serviceaccount, r->user);
    const char *group = subject->group ? or_empty(subject->group->name) : "";
    return streq(group, "*") || str_list_ended_has(r->groups, group);
}

static bool is_resource(const char *pattern, const flow_request_t *r) {
    if (!*r->sub || streq(pattern, "*")) return is_or_any(pattern, r->plural);
    const char *sub = after_word(pattern, r->plural, '/');
    return sub && streq(sub, r->sub);
}

static bool matches_resource(const Flowcontrol__ResourcePolicyRule *rule, const flow_request_t *r) {
    bool is_in_scope =
        *r->ns ? has_or_any(rule->namespaces, rule->n_namespaces, r->ns) : rule->clusterscope;
    if (!is_in_scope || !has_or_any(rule->verbs, rule->n_verbs, r->verb) ||
        !has_or_any(rule->apigroups, rule->n_apigroups, r->group))
        return false;
    for (size_t i = 0; i < rule->n_resources; i++)
        if (is_resource(rule->resources[i], r)) return true;
    return false;
}

// "/a" and "/a/*" both match all that is below "/a/".
static bool is_url(const char *pattern, const char *path) {
    if (is_or_any(pattern, path)) return true;
    size_t len = strlen(pattern);
    if (len && pattern[len - 1] == '*') len--;
    if (len && pattern[len - 1] == '/') len--;
    return strncmp(pattern, path, len) == 0 && path[len] == '/';
}

static bool matches_path(const Flowcontrol__NonResourcePolicyRule *rule, const flow_request_t *r) {
    if (!has_or_any(rule->verbs, rule->n_verbs, r->verb)) return false;
    for (size_t i = 0; i < rule->n_nonresourceurls; i++)
        if (is_url(rule->nonresourceurls[i], r->path)) return true;
    return false;
}

static bool matches_rules(const Flowcontrol__PolicyRulesWithSubjects *rules,
                          const flow_request_t *r) {
    size_t subject = 0;
    while (subject < rules->n_subjects && !is_subject(rules->subjects[subject], r)) subject++;
    if (subject == rules->n_subjects) return false;
    for (size_t i = 0; *r->path && i < rules->n_nonresourcerules; i++)
        if (matches_path(rules->nonresourcerules[i], r)) return true;
    for (size_t i = 0; !*r->path && i < rules->n_resourcerules; i++)
        if (matches_resource(rules->resourcerules[i], r)) return true;
    return false;
}

bool flow_schema_matches(const Flowcontrol__FlowSchema *schema, const flow_request_t *request) {
    for (size_t i = 0; i < schema->spec->n_rules; i++)
        if (matches_rules(schema->spec->rules[i], request)) return true;
    return false;
}

const char *flow_schema_flow(arena_t *arena, const Flowcontrol__FlowSchema *schema,
                             const flow_request_t *request) {
    const Flowcontrol__FlowDistinguisherMethod *method = schema->spec->distinguishermethod;
    const char *part = "";
    if (method) part = streq(or_empty(method->type), "ByUser") ? request->user : request->ns;
    return arena_printf(arena, "%s/%s", object_meta_read(&schema->base)->name, part);
}

int flow_schema_compare(const Flowcontrol__FlowSchema *a, const Flowcontrol__FlowSchema *b) {
    if (a->spec->matchingprecedence != b->spec->matchingprecedence)
        return a->spec->matchingprecedence < b->spec->matchingprecedence ? -1 : 1;
    return strcmp(object_meta_read(&a->base)->name, object_meta_read(&b->base)->name);
}
