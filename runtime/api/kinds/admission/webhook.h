// webhook - what the kinds of admissionregistration.k8s.io share: rules that select requests,
// conditions, and the description of a webhook.
#pragma once
#include "k8s/admissionregistration_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

typedef Admissionregistration__RuleWithOperations admission_rule_t;
typedef Admissionregistration__MatchCondition match_condition_t;
typedef Admissionregistration__MatchResources match_resources_t;

// A webhook of either kind.
typedef struct {
    const char *name;
    Admissionregistration__WebhookClientConfig *client;
    admission_rule_t *const *rules;
    size_t rules_len;
    const char *failure_policy, *match_policy, *side_effects, *reinvocation_policy;
    const Meta__LabelSelector *namespaces, *objects;
    bool has_timeout;
    int32_t timeout_s;
    const char *const *versions; // of AdmissionReview
    size_t versions_len;
    match_condition_t *const *conditions;
    size_t conditions_len;
} webhook_t;

// Returns true if the first known version of reviews in the list is v1beta1.
bool webhook_wants_beta(const char *const *versions, size_t len);
#define WEBHOOK_OF(hook)                                                                      \
    .name = (hook)->name, .client = (hook)->clientconfig, .rules = (hook)->rules,             \
    .rules_len = (hook)->n_rules, .failure_policy = (hook)->failurepolicy,                    \
    .match_policy = (hook)->matchpolicy, .side_effects = (hook)->sideeffects,                 \
    .namespaces = (hook)->namespaceselector, .objects = (hook)->objectselector,               \
    .has_timeout = (hook)->has_timeoutseconds, .timeout_s = (hook)->timeoutseconds,           \
    .versions = (hook)->admissionreviewversions,                                              \
    .versions_len = (hook)->n_admissionreviewversions, .conditions = (hook)->matchconditions, \
    .conditions_len = (hook)->n_matchconditions

void webhook_rule_defaults(admission_rule_t *const *rules, size_t len);
void webhook_client_defaults(Admissionregistration__WebhookClientConfig *client);
void match_resources_defaults(arena_t *arena, match_resources_t *match); // NULL: nothing to do
void check_webhooks(field_errors_t *e, const webhook_t *hooks, size_t len);
// These three also check the conversion webhook of a CustomResourceDefinition.
void check_webhook_url(field_errors_t *e, const path_t *path, const char *text);
void check_webhook_service(field_errors_t *e, const path_t *path, int32_t port,
                           const char *url_path); // `url_path` may be NULL
void check_review_versions(field_errors_t *e, const path_t *path, const char *const *versions,
                           size_t len);
void check_failure_policy(field_errors_t *e, const path_t *path, const char *policy);
void check_match_conditions(field_errors_t *e, const path_t *path,
                            match_condition_t *const *conditions, size_t len, bool has_params);
void check_match_resources(field_errors_t *e, const path_t *path, const match_resources_t *match);
// An expression in CEL that is not compiled is told; `wants`: the type it must give, NULL: any.
void check_cel(field_errors_t *e, const path_t *path, const char *text,
               const char *const *variables, const char *wants);
// A text that is more than white space?
bool has_expression(const char *text);
