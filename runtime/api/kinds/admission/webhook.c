// webhook - what the kinds of admissionregistration.k8s.io share.
#include "runtime/api/kinds/admission/webhook.h"
#include "runtime/api/cel/cel.h"
#include "runtime/api/strict.h"
#include "runtime/base/str_list.h"
#include "runtime/format/url.h"

enum { TIMEOUT_MAX_S = 30, CONDITIONS_MAX = 64, HTTPS_PORT = 443 };

// ---- defaults -----------------------------------------------------------------------------------
void webhook_rule_defaults(admission_rule_t *const *rules, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (rules[i]->rule) FILL_STR_PTR(rules[i]->rule->scope, "*");
}

void webhook_client_defaults(Admissionregistration__WebhookClientConfig *client) {
    if (client && client->service) FILL_PTR(client->service, port, HTTPS_PORT);
}

static void named_defaults(Admissionregistration__NamedRuleWithOperations *const *rules,
                           size_t len) {
    for (size_t i = 0; i < len; i++)
        if (rules[i]->rulewithoperations) webhook_rule_defaults(&rules[i]->rulewithoperations, 1);
}

void match_resources_defaults(arena_t *arena, match_resources_t *match) {
    if (!match) return;
    FILL_STR_PTR(match->matchpolicy, "Equivalent");
    fill_message(arena, match, "namespaceSelector");
    fill_message(arena, match, "objectSelector");
    named_defaults(match->resourcerules, match->n_resourcerules);
    named_defaults(match->excluderesourcerules, match->n_excluderesourcerules);
}

// ---- rules --------------------------------------------------------------------------------------
// "*" stands alone.
static void check_alone(field_errors_t *e, const path_t *path, const char *const *at, size_t len,
                        const char *others) {
    if (!len) tell_required(e, path, NULL);
    if (len > 1 && str_list_has(at, len, "*"))
        tell_invalid_raw(e, path, "[]",
                         arena_printf(e->arena, "if '*' is present, must not specify other %s",
                                      others));
}

static void check_resources(field_errors_t *e, const path_t *path, const char *const *at,
                            size_t len) {
    bool all = false, plain = false, every = str_list_has(at, len, "*/*");
    if (!len) tell_required(e, path, NULL);
    for (size_t i = 0; i < len; i++) {
        const char *slash = strchr(at[i], '/');
        if (!*at[i]) tell_required(e, PATH_AT(path, i), NULL);
        all |= streq(at[i], "*");
        plain |= !slash && !streq(at[i], "*");
        if (!slash || streq(at[i], "*/*")) continue;
        const char *of = arena_printf(e->arena, "%.*s/*", (int)(slash - at[i]), at[i]);
        const char *in_all = arena_printf(e->arena, "*%s", slash);
        if (!streq(at[i], of) && str_list_has(at, i, of))
            tell_invalid(e, PATH_AT(path, i), at[i],
                         arena_printf(e->arena, "if '%s' is present, must not specify %s", of,
                                      at[i]));
        if (!streq(at[i], in_all) && str_list_has(at, i, in_all))
            tell_invalid(e, PATH_AT(path, i), at[i],
                         arena_printf(e->arena, "if '%s' is present, must not specify %s", in_all,
                                      at[i]));
    }
    if (len > 1 && every)
        tell_invalid_raw(e, path, "[]", "if '*/*' is present, must not specify other resources");
    if (all && plain)
        tell_invalid_raw(e, path, "[]",
                         "if '*' is present, must not specify other resources without "
                         "subresources");
}

static void check_admission_rule(field_errors_t *e, const path_t *path,
                                 const admission_rule_t *rule) {
    static const char *const operations[] = {"*", "CONNECT", "CREATE", "DELETE", "UPDATE", NULL};
    static const char *const scopes[] = {"*", "Cluster", "Namespaced", NULL};
    static const Admissionregistration__Rule none = {.base.descriptor =
                                                         &admissionregistration__rule__descriptor};
    const Admissionregistration__Rule *on = rule && rule->rule ? rule->rule : &none;
    size_t len = rule ? rule->n_operations : 0;
    check_alone(e, PATH(path, "operations"), rule ? rule->operations : NULL, len, "operations");
    for (size_t i = 0; i < len; i++)
        if (!is_one_of(rule->operations[i], operations))
            tell_not_supported(e, PATH_AT(PATH(path, "operations"), i), rule->operations[i],
                               operations);
    check_alone(e, PATH(path, "apiGroups"), on->apigroups, on->n_apigroups, "API groups");
    check_alone(e, PATH(path, "apiVersions"), on->apiversions, on->n_apiversions, "API versions");
    for (size_t i = 0; i < on->n_apiversions; i++)
        if (!*on->apiversions[i]) tell_required(e, PATH_AT(PATH(path, "apiVersions"), i), NULL);
    check_resources(e, PATH(path, "resources"), on->resources, on->n_resources);
    if (on->scope && !is_one_of(on->scope, scopes))
        tell_not_supported(e, PATH(path, "scope"), on->scope, scopes);
}

static void check_named_rules(field_errors_t *e, const path_t *path,
                              Admissionregistration__NamedRuleWithOperations *const *at,
                              size_t len) {
    for (size_t i = 0; i < len; i++) {
        const path_t *names = PATH(PATH_AT(path, i), "resourceNames");
        names_t known =
            names_of(e->arena, at[i]->resourcenames, at[i]->n_resourcenames, NAMES_ARE_ITEMS);
        for (size_t n = 0; n < at[i]->n_resourcenames; n++) {
            check_rule(e, PATH_AT(names, n), at[i]->resourcenames[n], rule_path_segment);
            if (names_repeat(&known, n))
                tell_duplicate(e, PATH_AT(names, n), at[i]->resourcenames[n]);
        }
        check_admission_rule(e, PATH_AT(path, i), at[i]->rulewithoperations);
    }
}

// ---- conditions ---------------------------------------------------------------------------------
bool has_expression(const char *text) {
    text = or_empty(text);
    return text[strspn(text, " \t\r\n")] != 0;
}

void check_cel(field_errors_t *e, const path_t *path, const char *text,
               const char *const *variables, const char *wants) {
    const cel_t *cel;
    why_t why;
    if (cel_compile(e->arena, text, variables, &cel, &why)) {
        tell_invalid(e, path, text, arena_printf(e->arena, "compilation failed: %s", why.text));
        return;
    }
    const char *gives = cel_gives(cel);
    if (wants && gives && !streq(wants, gives))
        tell_invalid(e, path, text,
                     arena_printf(e->arena, "must evaluate to %s but got %s", wants, gives));
}

void check_match_conditions(field_errors_t *e, const path_t *path,
                            match_condition_t *const *conditions, size_t len, bool has_params) {
    const char *const variables[] = {
        "object", "oldObject", "request", "authorizer", has_params ? "params" : NULL, NULL};
    names_t names = NAMES(e->arena, conditions, len, match_condition_t, name);
    if (len > CONDITIONS_MAX) tell_too_many(e, path, len, CONDITIONS_MAX);
    for (size_t i = 0; i < len; i++) {
        const path_t *at = PATH_AT(path, i);
        if (!has_expression(conditions[i]->expression))
            tell_required(e, PATH(at, "expression"), NULL);
        else
            check_cel(e, PATH(at, "expression"), conditions[i]->expression, variables, "bool");
        check_required_rule(e, PATH(at, "name"), conditions[i]->name, rule_qualified_name);
        if (!is_empty(conditions[i]->name) && names_repeat(&names, i))
            tell_duplicate(e, PATH(at, "name"), conditions[i]->name);
    }
}

void check_failure_policy(field_errors_t *e, const path_t *path, const char *policy) {
    static const char *const known[] = {"Fail", "Ignore", NULL};
    if (policy && !is_one_of(policy, known)) tell_not_supported(e, path, policy, known);
}

static void check_match_policy(field_errors_t *e, const path_t *path, const char *policy) {
    static const char *const known[] = {"Equivalent", "Exact", NULL};
    if (policy && !is_one_of(policy, known)) tell_not_supported(e, path, policy, known);
}

void check_match_resources(field_errors_t *e, const path_t *path, const match_resources_t *match) {
    check_match_policy(e, PATH(path, "matchPolicy"), match->matchpolicy);
    check_label_selector(e, PATH(path, "namespaceSelector"), match->namespaceselector);
    check_label_selector(e, PATH(path, "objectSelector"), match->objectselector);
    check_named_rules(e, PATH(path, "resourceRules"), match->resourcerules, match->n_resourcerules);
    check_named_rules(e, PATH(path, "excludeResourceRules"), match->excluderesourcerules,
                      match->n_excluderesourcerules);
}

// ---- where a webhook is -------------------------------------------------------------------------
#define URL_FORM "; desired format: https://host[/path]"

void check_webhook_url(field_errors_t *e, const path_t *path, const char *text) {
    url_t url;
    if (!url_parse(e->arena, text, &url))
        return tell_required(strict(e), path, "url must be a valid URL" URL_FORM);
    if (!streq(url.scheme, "https"))
        tell_invalid(e, path, url.scheme, "'https' is the only allowed URL scheme" URL_FORM);
    if (!*url.authority) tell_invalid(e, path, "", "host must be provided" URL_FORM);
    if (url.user) tell_invalid(e, path, url.user, "user information is not permitted in the URL");
    if (*url.fragment)
        tell_invalid(e, path, url.fragment, "fragments are not permitted in the URL");
    if (*url.query)
        tell_invalid(e, path, url.query, "query parameters are not permitted in the URL");
}

static void check_url_path(field_errors_t *e, const path_t *path, const char *value) {
    if (!*value || streq(value, "/")) return;
    if (*value != '/') tell_invalid(e, path, value, "must start with a '/'");
    const char *at = value + 1;
    for (size_t i = 0;; i++) {
        size_t len = strcspn(at, "/");
        const char *step = arena_strndup(e->arena, at, len);
        rule_errors_t faults = {0};
        if (len) faults = rule_dns_subdomain(e->arena, step);
        if (!len)
            tell_invalid(e, path, value,
                         arena_printf(e->arena, "segment[%zu] may not be empty", i));
        for (size_t f = 0; f < faults.len; f++)
            tell_invalid(e, path, value,
                         arena_printf(e->arena, "segment[%zu]: %s", i, faults.at[f]));
        at += len;
        if (!*at || !at[1]) return; // the end, or a slash there
        at++;
    }
}

void check_webhook_service(field_errors_t *e, const path_t *path, int32_t port,
                           const char *url_path) {
    if (port < 1 || port > UINT16_MAX)
        tell_invalid_int(e, PATH(path, "port"), port, "port is not valid: " TEXT_PORT_RANGE);
    if (url_path) check_url_path(e, PATH(path, "path"), url_path);
}

static void check_client(field_errors_t *e, const path_t *path,
                         const Admissionregistration__WebhookClientConfig *client) {
    const Admissionregistration__ServiceReference *service = client ? client->service : NULL;
    const char *url = client ? client->url : NULL;
    if (!url == !service) {
        tell_required(e, path, "exactly one of url or service is required");
    } else if (url) {
        check_webhook_url(e, PATH(path, "url"), url);
    } else {
        const path_t *at = PATH(path, "service");
        if (is_empty(service->name)) tell_required(e, PATH(at, "name"), NULL);
        if (is_empty(service->namespace_)) tell_required(e, PATH(at, "namespace"), NULL);
        check_webhook_service(e, at, service->has_port ? service->port : HTTPS_PORT, service->path);
    }
}

// ---- webhooks -----------------------------------------------------------------------------------
static void check_name(field_errors_t *e, const path_t *path, const char *name) {
    size_t before = e->len, dots = 0;
    check_required_rule(e, path, name, rule_dns_subdomain);
    for (const char *c = or_empty(name); *c; c++) dots += *c == '.';
    if (e->len == before && dots < 2)
        tell_invalid(e, path, name,
                     "should be a domain with at least three segments separated by dots");
}

void check_review_versions(field_errors_t *e, const path_t *path, const char *const *versions,
                           size_t len) {
    bool known = false;
    names_t names = names_of(e->arena, versions, len, NAMES_ARE_ITEMS);
    if (!len) {
        tell_required(e, path, "must specify one of v1, v1beta1");
        return;
    }
    for (size_t i = 0; i < len; i++) {
        const char *version = versions[i];
        if (names_repeat(&names, i)) {
            tell_invalid(e, PATH_AT(path, i), version, "duplicate version");
            continue;
        }
        check_rule(e, PATH_AT(path, i), version, rule_dns1035_label);
        known |= streq(version, "v1") || streq(version, "v1beta1");
    }
    if (!known)
        tell_invalid_raw(e, path, go_strings(e->arena, versions, len),
                         "must include at least one of v1, v1beta1");
}

static void check_webhook(field_errors_t *e, const path_t *path, const webhook_t *hook) {
    static const char *const effects[] = {"None", "NoneOnDryRun", NULL};
    static const char *const again[] = {"IfNeeded", "Never", NULL};
    check_name(e, PATH(path, "name"), hook->name);
    for (size_t i = 0; i < hook->rules_len; i++)
        check_admission_rule(e, PATH_AT(PATH(path, "rules"), i), hook->rules[i]);
    check_failure_policy(e, PATH(path, "failurePolicy"), hook->failure_policy);
    check_match_policy(e, PATH(path, "matchPolicy"), hook->match_policy);
    if (!hook->side_effects)
        tell_required(e, PATH(path, "sideEffects"), "must specify one of None, NoneOnDryRun");
    else if (!is_one_of(hook->side_effects, effects))
        tell_not_supported(e, PATH(path, "sideEffects"), hook->side_effects, effects);
    if (hook->has_timeout && (hook->timeout_s < 1 || hook->timeout_s > TIMEOUT_MAX_S))
        tell_invalid_int(e, PATH(path, "timeoutSeconds"), hook->timeout_s,
                         "the timeout value must be between 1 and 30 seconds");
    check_label_selector(e, PATH(path, "namespaceSelector"), hook->namespaces);
    check_label_selector(e, PATH(path, "objectSelector"), hook->objects);
    if (hook->reinvocation_policy && !is_one_of(hook->reinvocation_policy, again))
        tell_not_supported(e, PATH(path, "reinvocationPolicy"), hook->reinvocation_policy, again);
    check_client(e, PATH(path, "clientConfig"), hook->client);
    check_match_conditions(e, PATH(path, "matchConditions"), hook->conditions, hook->conditions_len,
                           false);
    check_review_versions(e, PATH(path, "admissionReviewVersions"), hook->versions,
                          hook->versions_len);
}

void check_webhooks(field_errors_t *e, const webhook_t *hooks, size_t len) {
    const path_t *path = PATH(ROOT, "webhooks");
    const char **texts = ARENA_ARRAY(e->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) texts[i] = or_empty(hooks[i].name);
    names_t names = names_of(e->arena, texts, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++) {
        check_webhook(e, PATH_AT(path, i), &hooks[i]);
        if (*texts[i] && names_repeat(&names, i))
            tell_duplicate(e, PATH(PATH_AT(path, i), "name"), texts[i]);
    }
}

bool webhook_wants_beta(const char *const *versions, size_t len) {
    for (size_t i = 0; i < len && !streq(versions[i], "v1"); i++)
        if (streq(versions[i], "v1beta1")) return true;
    return false;
}
