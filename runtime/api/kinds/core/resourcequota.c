// resourcequota - ResourceQuota: what all objects of a namespace together may use.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/base/str_list.h"

// ---- defaults -----------------------------------------------------------------------------------
static void resourcequota_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__ResourceQuota *quota = (Core__ResourceQuota *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, quota->spec, Core__ResourceQuotaSpec, core__resource_quota_spec__descriptor);
    FILL_MSG(arena, quota->status, Core__ResourceQuotaStatus,
             core__resource_quota_status__descriptor);
    quantity_list_round(arena, quota->spec->hard, quota->spec->n_hard);
    quantity_list_round(arena, quota->status->hard, quota->status->n_hard);
    quantity_list_round(arena, quota->status->used, quota->status->n_used);
}

// ---- validation ---------------------------------------------------------------------------------
static const char *const scopes_of_pods[] = {
    "Terminating",
    "NotTerminating",
    "BestEffort",
    "NotBestEffort",
    "PriorityClass",
    "CrossNamespacePodAffinity",
    NULL,
};
#define SCOPE_OF_VOLUMES "VolumeAttributesClass"

// May a quota of this scope limit the resource?
static bool scope_has(const char *scope, const char *resource) {
    static const char *const compute[] = {
        "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory", NULL};
    static const char *const volumes[] = {"persistentvolumeclaims", "requests.storage", NULL};
    if (streq(scope, "BestEffort")) return streq(resource, "pods");
    if (streq(scope, SCOPE_OF_VOLUMES)) return is_one_of(resource, volumes);
    if (is_one_of(scope, scopes_of_pods))
        return streq(resource, "pods") || is_one_of(resource, compute);
    return true;
}

// `printed`: the value that stands in the text.
static void check_scope_resources(field_errors_t *e, const path_t *path, const char *scope,
                                  const Core__ResourceQuotaSpec *spec, const char *printed) {
    for (size_t i = 0; i < spec->n_hard; i++) {
        const char *resource = or_empty(spec->hard[i]->key);
        if (resource_is_for_quota(resource) && !scope_has(scope, resource))
            tell_invalid_raw(e, path, printed, "unsupported scope applied to resource");
    }
}

static bool is_scope(const char *scope) {
    return is_one_of(scope, scopes_of_pods) || streq(scope, SCOPE_OF_VOLUMES);
}

static void check_conflicts(field_errors_t *e, const path_t *path, const char *const *scopes,
                            size_t len, const char *printed) {
    static const char *const pairs[][2] = {{"BestEffort", "NotBestEffort"},
                                           {"Terminating", "NotTerminating"}};
    names_t names = names_of(e->arena, scopes, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < LENGTH_OF(pairs); i++)
        if (names_has(&names, pairs[i][0]) && names_has(&names, pairs[i][1]))
            tell_invalid_raw(e, path, printed, "conflicting scopes");
}

static void check_scopes(field_errors_t *e, const path_t *path,
                         const Core__ResourceQuotaSpec *spec) {
    const char *printed = go_strings(e->arena, spec->scopes, spec->n_scopes);
    for (size_t i = 0; i < spec->n_scopes; i++) {
        const char *scope = or_empty(spec->scopes[i]);
        if (!is_scope(scope)) tell_invalid_raw(e, path, printed, "unsupported scope");
        check_scope_resources(e, path, scope, spec, printed);
    }
    check_conflicts(e, path, spec->scopes, spec->n_scopes, printed);
}

static void check_scope_operator(field_errors_t *e, const path_t *path,
                                 const Core__ScopedResourceSelectorRequirement *r) {
    static const char *const with_values[] = {"In", "NotIn", NULL};
    static const char *const without[] = {"Exists", "DoesNotExist", NULL};
    const char *operator = or_empty(r->operator_), *scope = or_empty(r->scopename);
    if (is_one_of(scope, scopes_of_pods) && !streq(scope, "PriorityClass") &&
        !streq(operator, "Exists"))
        tell_invalid(e, PATH(path, "operator"), operator,
                     "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
                     "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, "
                     "ResourceQuotaScopeNotBestEffort or "
                     "ResourceQuotaScopeCrossNamespacePodAffinity");
    if (is_one_of(operator, with_values)) {
        if (!r->n_values)
            tell_required(e, PATH(path, "values"),
                          "must be at least one value when `operator` is 'In' or 'NotIn' for scope "
                          "selector");
    } else if (is_one_of(operator, without)) {
        if (r->n_values)
            tell_invalid_raw(e, PATH(path, "values"), go_strings(e->arena, r->values, r->n_values),
                             "must be no value when `operator` is 'Exist' or 'DoesNotExist' for "
                             "scope selector");
    } else {
        tell_invalid(e, PATH(path, "operator"), operator, "not a valid selector operator");
    }
}

static void check_scope_selector(field_errors_t *e, const path_t *spec_path,
                                 const Core__ResourceQuotaSpec *spec) {
    const path_t *path = PATH(PATH(spec_path, "scopeSelector"), "matchExpressions");
    const Core__ScopeSelector *selector = spec->scopeselector;
    const char **scopes = ARENA_ARRAY(e->arena, const char *, selector->n_matchexpressions + 1);
    for (size_t i = 0; i < selector->n_matchexpressions; i++) {
        const Core__ScopedResourceSelectorRequirement *r = selector->matchexpressions[i];
        scopes[i] = or_empty(r->scopename);
        if (!is_scope(scopes[i]))
            tell_invalid(e, PATH(path, "scopeName"), scopes[i], "unsupported scope");
        check_scope_resources(e, path, scopes[i], spec, "core.ScopeSelector{}");
        check_scope_operator(e, path, r);
    }
    check_conflicts(e, path, scopes, selector->n_matchexpressions, "null");
}

static void check_amounts(field_errors_t *e, const path_t *path, const void *entries, size_t len) {
    quantity_entry_t *const *at = entries;
    quantity_t q;
    for (size_t i = 0; i < len; i++) {
        const char *name = or_empty(at[i]->key);
        check_quota_resource(e, PATH_KEY(path, name), name);
        check_resource_amount(e, PATH_KEY(path, name), at[i], &q);
    }
}

static bool same_scopes(arena_t *arena, const Core__ResourceQuotaSpec *a,
                        const Core__ResourceQuotaSpec *b) {
    names_t of_a = names_of(arena, a->scopes, a->n_scopes, NAMES_ARE_ITEMS);
    names_t of_b = names_of(arena, b->scopes, b->n_scopes, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < a->n_scopes; i++)
        if (!names_has(&of_b, a->scopes[i])) return false;
    for (size_t i = 0; i < b->n_scopes; i++)
        if (!names_has(&of_a, b->scopes[i])) return false;
    return true;
}

static const Core__ResourceQuotaSpec *quota_spec(const ProtobufCMessage *obj) {
    static const Core__ResourceQuotaSpec empty = {.base.descriptor =
                                                      &core__resource_quota_spec__descriptor};
    const Core__ResourceQuotaSpec *spec = ((const Core__ResourceQuota *)obj)->spec;
    return spec ? spec : &empty;
}

static void resourcequota_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                   field_errors_t *e) {
    const Core__ResourceQuotaSpec *spec = quota_spec(obj);
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_amounts(e, PATH(path, "hard"), spec->hard, spec->n_hard);
    if (spec->n_scopes) check_scopes(e, PATH(path, "scopes"), spec);
    if (spec->scopeselector) check_scope_selector(e, path, spec);
    if (old && !same_scopes(e->arena, spec, quota_spec(old)))
        tell_invalid_raw(e, PATH(path, "scopes"),
                         go_strings(e->arena, spec->scopes, spec->n_scopes), TEXT_IMMUTABLE);
}

static void resourcequota_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                          field_errors_t *e) {
    const Core__ResourceQuotaStatus *status = ((const Core__ResourceQuota *)obj)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!status) return;
    check_amounts(e, PATH(path, "hard"), status->hard, status->n_hard);
    check_amounts(e, PATH(path, "used"), status->used, status->n_used);
}

// ---- texts --------------------------------------------------------------------------------------
static const char *used_of(const Core__ResourceQuotaStatus *status, const char *resource) {
    const char *used = quantity_entry_find(status->used, status->n_used, resource);
    return used ? used : "0";
}

static const char *amounts_text(arena_t *a, const Core__ResourceQuotaStatus *status, bool limits) {
    text_t out = {.arena = a};
    for (size_t i = 0; status && i < status->n_hard; i++) {
        const char *name = or_empty(status->hard[i]->key);
        if (has_prefix(name, "limits.") != limits) continue;
        text_addf(&out, "%s%s: %s/%s", out.len ? ", " : "", name, used_of(status, name),
                  resource_amount((const quantity_entry_t *)status->hard[i]));
    }
    return text_str(&out);
}

CELL(resourcequota_request, Core__ResourceQuota) { return amounts_text(a, o->status, false); }
CELL(resourcequota_limit, Core__ResourceQuota) { return amounts_text(a, o->status, true); }
static const column_t resourcequota_columns[] = {
    COLUMN_NAME,
    {"Request", "What is used of each resource, and what may be.", 0, resourcequota_request},
    {"Limit", "The same for the sum of limits.", 0, resourcequota_limit},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_scopes(page_t *page, const Core__ResourceQuotaSpec *spec) {
    static const struct {
        const char *scope, *text;
    } texts[] = {
        {"Terminating", "Matches all pods that have an active deadline. These pods have a limited "
                        "lifespan on a node before being actively terminated by the system."},
        {"NotTerminating",
         "Matches all pods that do not have an active deadline. These pods usually include long "
         "running pods whose container command is not expected to terminate."},
        {"BestEffort", "Matches all pods that do not have resource requirements set. These pods "
                       "have a best effort quality of service."},
        {"NotBestEffort",
         "Matches all pods that have at least one resource requirement set. These pods have a "
         "burstable or guaranteed quality of service."},
    };
    if (!spec->n_scopes) return;
    const char **scopes = arena_dup(page->arena, spec->scopes, spec->n_scopes * sizeof *scopes);
    str_list_sort(scopes, spec->n_scopes);
    page_add(page, 0, "Scopes:\t%s\n", page_joined(page, scopes, spec->n_scopes, ", "));
    for (size_t i = 0; i < spec->n_scopes; i++)
        for (size_t j = 0; j < LENGTH_OF(texts); j++)
            if (streq(scopes[i], texts[j].scope)) page_add(page, 0, " * %s\n", texts[j].text);
}

static void describe_resourcequota(page_t *page, const ProtobufCMessage *obj) {
    const Core__ResourceQuotaStatus *status = ((const Core__ResourceQuota *)obj)->status;
    page_head(page, obj);
    describe_scopes(page, quota_spec(obj));
    page_add(page, 0, "Resource\tUsed\tHard\n");
    page_add(page, 0, "--------\t----\t----\n");
    for (size_t i = 0; status && i < status->n_hard; i++) {
        const char *name = or_empty(status->hard[i]->key);
        page_add(page, 0, "%s\t%s\t%s\n", name, used_of(status, name),
                 resource_amount((const quantity_entry_t *)status->hard[i]));
    }
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t resourcequota_kind = {
    .group = "",
    .version = "v1",
    .name = "ResourceQuota",
    .plural = "resourcequotas",
    .singular = "resourcequota",
    .short_names = "quota",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WITH_STATUS | STRATEGY_RETURNS_DELETED,
    .type = &core__resource_quota__descriptor,
    .list_type = &core__resource_quota_list__descriptor,
    .storage_prefix = "resourcequotas",
    .defaults = resourcequota_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .columns = resourcequota_columns,
    .validate = resourcequota_validate,
    .validate_status = resourcequota_validate_status,
    .describe = describe_resourcequota,
    .subresources = with_status,
};
