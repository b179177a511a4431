// flowschema - FlowSchema: which requests to the API belong to which priority level.
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/api/helpers/flowcontrol.h"
#include "runtime/api/kinds/cluster/flow.h"

typedef Flowcontrol__FlowSchema flowschema_t;
typedef Flowcontrol__Subject flowschema_subject_t;

enum { PRECEDENCE_DEFAULT = 1000, PRECEDENCE_MAX = 10000 };

static const Flowcontrol__FlowSchemaSpec *spec_of(const flowschema_t *schema) {
    static const Flowcontrol__FlowSchemaSpec nothing = {
        .base.descriptor = &flowcontrol__flow_schema_spec__descriptor};
    return schema->spec ? schema->spec : &nothing;
}

// ---- defaults -----------------------------------------------------------------------------------
static void flowschema_defaults(arena_t *arena, ProtobufCMessage *obj) {
    flowschema_t *schema = (flowschema_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, schema->spec, Flowcontrol__FlowSchemaSpec,
             flowcontrol__flow_schema_spec__descriptor);
    FILL_NUM(schema->spec, matchingprecedence, PRECEDENCE_DEFAULT);
}

// ---- validation: subjects -----------------------------------------------------------------------
static void check_account(field_errors_t *e, const path_t *path,
                          const Flowcontrol__ServiceAccountSubject *account) {
    if (!account) {
        tell_required(e, path, "serviceAccount is required when subject kind is 'ServiceAccount'");
        return;
    }
    if (!streq(or_empty(account->name), "*"))
        check_required_rule(e, PATH(path, "name"), account->name, rule_dns_subdomain);
    if (is_empty(account->namespace_))
        tell_required(e, PATH(path, "namespace"), "must specify namespace for service account");
    else
        check_rule(e, PATH(path, "namespace"), account->namespace_, rule_dns_label);
}

static void check_named(field_errors_t *e, const path_t *path, const void *subject,
                        const char *name, const char *why) {
    if (!subject)
        tell_required(e, path, why);
    else if (is_empty(name))
        tell_required(e, PATH(path, "name"), NULL);
}

static void check_subject(field_errors_t *e, const path_t *path, const flowschema_subject_t *s) {
    static const char *const kinds[] = {"Group", "ServiceAccount", "User", NULL};
    const char *kind = or_empty(s->kind);
    if (!is_one_of(kind, kinds)) {
        tell_not_supported(e, PATH(path, "kind"), kind, kinds);
        return;
    }
    bool is_account = streq(kind, "ServiceAccount"), is_user = streq(kind, "User"),
         is_group = streq(kind, "Group");
    if (is_account) check_account(e, PATH(path, "serviceAccount"), s->serviceaccount);
    if (is_user)
        check_named(e, PATH(path, "user"), s->user, s->user ? s->user->name : NULL,
                    "user is required when subject kind is 'User'");
    if (is_group)
        check_named(e, PATH(path, "group"), s->group, s->group ? s->group->name : NULL,
                    "group is required when subject kind is 'Group'");
    if (!is_account && s->serviceaccount)
        tell_forbidden(e, PATH(path, "serviceAccount"),
                       "serviceAccount is forbidden when subject kind is not 'ServiceAccount'");
    if (!is_user && s->user)
        tell_forbidden(e, PATH(path, "user"), "user is forbidden when subject kind is not 'User'");
    if (!is_group && s->group)
        tell_forbidden(e, PATH(path, "group"),
                       "group is forbidden when subject kind is not 'Group'");
}

// ---- validation: rules --------------------------------------------------------------------------
typedef struct {
    const char *const *at;
    size_t len;
} flowschema_words_t;

// "*" stands alone. True: the words are names that may be checked one by one.
static bool check_words(field_errors_t *e, const path_t *path, flowschema_words_t words,
                        const char *if_none, const char *if_mixed) {
    bool has_any = false;
    for (size_t i = 0; i < words.len; i++) has_any |= streq(words.at[i], "*");
    if (!words.len) tell_required(e, path, if_none);
    if (has_any && words.len > 1)
        tell_invalid_raw(e, path, go_strings(e->arena, words.at, words.len), if_mixed);
    return words.len && !has_any;
}

static void check_verbs(field_errors_t *e, const path_t *path, flowschema_words_t verbs) {
    static const char *const known[] = {"create", "delete", "deletecollection", "get",   "list",
                                        "patch",  "proxy",  "update",           "watch", NULL};
    if (!check_words(e, path, verbs, "verbs must contain at least one value",
                     "if '*' is present, must not specify other verbs"))
        return;
    for (size_t i = 0; i < verbs.len; i++) {
        if (is_one_of(verbs.at[i], known)) continue;
        tell_not_supported(e, path, verbs.at[i], known);
        return;
    }
}

static void check_resource_rule(field_errors_t *e, const path_t *path,
                                const Flowcontrol__ResourcePolicyRule *rule) {
    const path_t *namespaces = PATH(path, "namespaces");
    check_verbs(e, PATH(path, "verbs"), (flowschema_words_t){rule->verbs, rule->n_verbs});
    check_words(e, PATH(path, "apiGroups"),
                (flowschema_words_t){rule->apigroups, rule->n_apigroups},
                "resource rules must supply at least one api group",
                "if '*' is present, must not specify other api groups");
    check_words(e, PATH(path, "resources"),
                (flowschema_words_t){rule->resources, rule->n_resources},
                "resource rules must supply at least one resource",
                "if '*' is present, must not specify other resources");
    if (!rule->n_namespaces && rule->clusterscope) return;
    if (!check_words(e, namespaces, (flowschema_words_t){rule->namespaces, rule->n_namespaces},
                     "resource rules that are not cluster scoped must supply at least one "
                     "namespace",
                     "if '*' is present, must not specify other namespaces"))
        return;
    for (size_t i = 0; i < rule->n_namespaces; i++) {
        rule_errors_t faults = rule_dns_label(e->arena, rule->namespaces[i]);
        for (size_t k = 0; k < faults.len; k++)
            tell_invalid(e, PATH_AT(namespaces, i), rule->namespaces[i],
                         arena_printf(e->arena,
                                      "each member of this list must be '*' or a DNS-1123 label; "
                                      "%s",
                                      faults.at[k]));
    }
}

static const char *url_fault(const char *url) {
    const char *star = strchr(url, '*');
    if (!*url) return "must not be empty";
    if (streq(url, "/")) return NULL;
    if (*url != '/') return "must start with slash";
    if (strchr(url, ' ')) return "must not contain white-space";
    if (strstr(url, "//")) return "must not contain double slash";
    if (star && (star[1] || star[-1] != '/')) return "wildcard can only do suffix matching";
    return NULL;
}

static void check_url_rule(field_errors_t *e, const path_t *path,
                           const Flowcontrol__NonResourcePolicyRule *rule) {
    const path_t *urls = PATH(path, "nonResourceURLs");
    check_verbs(e, PATH(path, "verbs"), (flowschema_words_t){rule->verbs, rule->n_verbs});
    if (!check_words(e, urls, (flowschema_words_t){rule->nonresourceurls, rule->n_nonresourceurls},
                     "nonResourceURLs must contain at least one value",
                     "if '*' is present, must not specify other non-resource URLs"))
        return;
    for (size_t i = 0; i < rule->n_nonresourceurls; i++) {
        const char *fault = url_fault(rule->nonresourceurls[i]);
        if (fault) tell_invalid(e, PATH_AT(urls, i), rule->nonresourceurls[i], fault);
    }
}

static void check_rules(field_errors_t *e, const path_t *path,
                        const Flowcontrol__PolicyRulesWithSubjects *rules) {
    const path_t *subjects = PATH(path, "subjects");
    for (size_t i = 0; i < rules->n_subjects; i++)
        check_subject(e, PATH_AT(subjects, i), rules->subjects[i]);
    if (!rules->n_subjects) tell_required(e, subjects, "subjects must contain at least one value");
    if (!rules->n_resourcerules && !rules->n_nonresourcerules)
        tell_required(e, path,
                      "at least one of resourceRules and nonResourceRules has to be non-empty");
    for (size_t i = 0; i < rules->n_resourcerules; i++)
        check_resource_rule(e, PATH_AT(PATH(path, "resourceRules"), i), rules->resourcerules[i]);
    for (size_t i = 0; i < rules->n_nonresourcerules; i++)
        check_url_rule(e, PATH_AT(PATH(path, "nonResourceRules"), i), rules->nonresourcerules[i]);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_precedence(field_errors_t *e, const path_t *path, const char *name,
                             int32_t precedence) {
    if (precedence <= 0) tell_invalid_int(e, path, precedence, "must be a positive value");
    if (precedence > PRECEDENCE_MAX)
        tell_invalid_int(e, path, precedence, "must not be greater than 10000");
    if (precedence == 1 && !streq(name, "exempt"))
        tell_invalid_int(e, path, precedence,
                         "only the schema named 'exempt' may have matchingPrecedence 1");
}

static void flowschema_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                       field_errors_t *e) {
    const Flowcontrol__FlowSchemaStatus *status = ((const flowschema_t *)obj)->status;
    if (status) check_flow_conditions(e, status->conditions, status->n_conditions);
}

static void flowschema_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    static const char *const methods[] = {"ByNamespace", "ByUser", NULL};
    const Flowcontrol__FlowSchemaSpec *spec = spec_of((const flowschema_t *)obj);
    const char *name = or_empty(object_meta_read(obj)->name);
    const path_t *path = PATH(ROOT, "spec"),
                 *level = PATH(PATH(path, "priorityLevelConfiguration"), "name");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_precedence(e, PATH(path, "matchingPrecedence"), name, spec->matchingprecedence);
    if (spec->distinguishermethod && !is_one_of(spec->distinguishermethod->type, methods))
        tell_not_supported(e, PATH(PATH(path, "distinguisherMethod"), "type"),
                           spec->distinguishermethod->type, methods);
    if (!spec->prioritylevelconfiguration || is_empty(spec->prioritylevelconfiguration->name))
        tell_required(e, level, "must reference a priority level");
    else
        check_rule(e, level, spec->prioritylevelconfiguration->name, rule_dns_subdomain);
    for (size_t i = 0; i < spec->n_rules; i++)
        check_rules(e, PATH_AT(PATH(path, "rules"), i), spec->rules[i]);
    const flowschema_t *fixed =
        (const flowschema_t *)flowcontrol_mandatory(e->arena, &flowschema_kind, name);
    if (fixed && !msg_equal(&fixed->spec->base, &spec->base))
        tell_invalid_raw(e, path, "{}",
                         arena_printf(e->arena, "spec of '%s' must equal the fixed value", name));
    flowschema_validate_status(obj, old, e);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(flowschema_level, flowschema_t) {
    const Flowcontrol__PriorityLevelConfigurationReference *level =
        spec_of(o)->prioritylevelconfiguration;
    return level ? or_empty(level->name) : "";
}
CELL(flowschema_precedence, flowschema_t) { return cell_number(a, spec_of(o)->matchingprecedence); }
CELL(flowschema_distinguisher, flowschema_t) {
    const Flowcontrol__FlowDistinguisherMethod *method = spec_of(o)->distinguishermethod;
    return method ? or_empty(method->type) : "<none>";
}
CELL(flowschema_dangling, flowschema_t) {
    for (size_t i = 0; o->status && i < o->status->n_conditions; i++)
        if (streq(or_empty(o->status->conditions[i]->type), "Dangling"))
            return or_empty(o->status->conditions[i]->status);
    return "?";
}

static const column_t flowschema_columns[] = {
    COLUMN_NAME,
    {"PriorityLevel", "The level of the requests that match.", 0, flowschema_level},
    {"MatchingPrecedence", "Of the schemas that match, the one with the lowest number counts.", 0,
     flowschema_precedence, COLUMN_COUNT},
    {"DistinguisherMethod", "What makes requests one flow.", 0, flowschema_distinguisher},
    COLUMN_AGE,
    {"MissingPL", "Whether the priority level does not exist.", 0, flowschema_dangling},
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t flowschema_kind = {
    .group = "flowcontrol.apiserver.k8s.io",
    .version = "v1",
    .name = "FlowSchema",
    .plural = "flowschemas",
    .singular = "flowschema",
    .verbs = ALL_VERBS,
    .strategy = WORKLOAD,
    .type = &flowcontrol__flow_schema__descriptor,
    .list_type = &flowcontrol__flow_schema_list__descriptor,
    .storage_prefix = "flowschemas",
    .subresources = with_status,
    .defaults = flowschema_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = flow_prepare_status,
    .validate = flowschema_validate,
    .validate_status = flowschema_validate_status,
    .columns = flowschema_columns,
};
