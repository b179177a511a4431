// mutatingwebhookconfiguration - MutatingWebhookConfiguration.
#include "runtime/api/kinds/admission/webhook.h"

typedef Admissionregistration__MutatingWebhookConfiguration mutating_hooks_object_t;

static void hooks_defaults(arena_t *arena, ProtobufCMessage *obj) {
    mutating_hooks_object_t *hooks = (mutating_hooks_object_t *)obj;
    object_meta(arena, obj);
    for (size_t i = 0; i < hooks->n_webhooks; i++) {
        Admissionregistration__MutatingWebhook *hook = hooks->webhooks[i];
        FILL_STR_PTR(hook->failurepolicy, "Fail");
        FILL_STR_PTR(hook->matchpolicy, "Equivalent");
        fill_message(arena, hook, "namespaceSelector");
        fill_message(arena, hook, "objectSelector");
        FILL_PTR(hook, timeoutseconds, 10);
        FILL_STR_PTR(hook->reinvocationpolicy, "Never");
        webhook_client_defaults(hook->clientconfig);
        webhook_rule_defaults(hook->rules, hook->n_rules);
    }
}

static void hooks_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const mutating_hooks_object_t *hooks = (const mutating_hooks_object_t *)obj;
    webhook_t *all = ARENA_ARRAY(e->arena, webhook_t, hooks->n_webhooks + 1);
    for (size_t i = 0; i < hooks->n_webhooks; i++)
        all[i] = (webhook_t){WEBHOOK_OF(hooks->webhooks[i]),
                             .reinvocation_policy = hooks->webhooks[i]->reinvocationpolicy};
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_webhooks(e, all, hooks->n_webhooks);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(hooks_count, mutating_hooks_object_t) { return cell_number(a, (int64_t)o->n_webhooks); }

static const column_t hooks_columns[] = {
    COLUMN_NAME,
    {"Webhooks", "How many webhooks there are.", 0, hooks_count, COLUMN_INTEGER},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t mutatingwebhookconfiguration_kind = {
    .group = "admissionregistration.k8s.io",
    .version = "v1",
    .name = "MutatingWebhookConfiguration",
    .plural = "mutatingwebhookconfigurations",
    .singular = "mutatingwebhookconfiguration",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_GENERATION,
    .type = &admissionregistration__mutating_webhook_configuration__descriptor,
    .list_type = &admissionregistration__mutating_webhook_configuration_list__descriptor,
    .storage_prefix = "mutatingwebhookconfigurations",
    .defaults = hooks_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = hooks_validate,
    .columns = hooks_columns,
};
