// serviceaccount - ServiceAccount.
#include "runtime/api/kinds/kind.h"

// ---- preparation --------------------------------------------------------------------------------
// Of a referenced secret only the name is kept.
static void names_only(arena_t *arena, Core__ServiceAccount *account) {
    for (size_t i = 0; i < account->n_secrets; i++) {
        Core__ObjectReference *name =
            MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
        name->name = account->secrets[i]->name;
        account->secrets[i] = name;
    }
}

static void serviceaccount_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    names_only(arena, (Core__ServiceAccount *)obj);
}

static void serviceaccount_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                          const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    names_only(arena, (Core__ServiceAccount *)obj);
}

// ---- validation ---------------------------------------------------------------------------------
static void serviceaccount_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                    field_errors_t *e) {
    check_meta(e, obj, old, true, rule_dns_subdomain);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(serviceaccount_secrets, Core__ServiceAccount) { return cell_number(a, (int64_t)o->n_secrets); }
static const column_t serviceaccount_columns[] = {
    COLUMN_NAME,
    {"Secrets", "The number of secrets.", 0, serviceaccount_secrets, COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_serviceaccount(page_t *page, const ProtobufCMessage *obj) {
    const Core__ServiceAccount *account = (const Core__ServiceAccount *)obj;
    page_meta(page, obj);
    for (size_t i = 0; i < account->n_imagepullsecrets; i++)
        page_add(page, 0, "%s\t%s\n",
                 i ? "" : "Image pull secrets:", or_empty(account->imagepullsecrets[i]->name));
    if (!account->n_imagepullsecrets) page_add(page, 0, "Image pull secrets:\t<none>\n");
    for (size_t i = 0; i < account->n_secrets; i++)
        page_add(page, 0, "%s\t%s\n",
                 i ? "" : "Mountable secrets:", or_empty(account->secrets[i]->name));
    if (!account->n_secrets) page_add(page, 0, "Mountable secrets:\t<none>\n");
    page_add(page, 0, "Tokens:\t<none>\n");
    page_events(page);
}

static const subresource_t serviceaccount_subresources[] = {
    {.name = "token", .verbs = "create", .body = &tokenrequest_kind}, {0}};

// ---- the row ------------------------------------------------------------------------------------
const kind_t serviceaccount_kind = {
    .group = "",
    .version = "v1",
    .name = "ServiceAccount",
    .plural = "serviceaccounts",
    .singular = "serviceaccount",
    .short_names = "sa",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_RETURNS_DELETED,
    .type = &core__service_account__descriptor,
    .list_type = &core__service_account_list__descriptor,
    .storage_prefix = "serviceaccounts",
    .defaults = meta_defaults,
    .prepare_create = serviceaccount_prepare_create,
    .prepare_update = serviceaccount_prepare_update,
    .columns = serviceaccount_columns,
    .validate = serviceaccount_validate,
    .describe = describe_serviceaccount,
    .subresources = serviceaccount_subresources,
};
