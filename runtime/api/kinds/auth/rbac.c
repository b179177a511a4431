// rbac - rules of roles, and bindings: what the four kinds of RBAC share.
#include "runtime/api/kinds/auth/rbac.h"
#include "runtime/api/helpers/policy_rules.h"
#include "runtime/base/budget.h"

// ---- rules --------------------------------------------------------------------------------------
static void check_urls(field_errors_t *e, const path_t *path, const Rbac__PolicyRule *rule,
                       bool namespaced) {
    const path_t *urls = PATH(path, "nonResourceURLs");
    bool has_resources = rule->n_apigroups || rule->n_resources || rule->n_resourcenames;
    if (!namespaced && !has_resources) return;
    const char *printed = go_strings(e->arena, rule->nonresourceurls, rule->n_nonresourceurls);
    if (namespaced)
        tell_invalid_raw(e, urls, printed, "namespaced rules cannot apply to non-resource URLs");
    if (has_resources)
        tell_invalid_raw(e, urls, printed,
                         "rules cannot apply to both regular resources and non-resource URLs");
}

void check_policy_rules(field_errors_t *e, Rbac__PolicyRule *const *rules, size_t len,
                        bool namespaced) {
    for (size_t i = 0; i < len; i++) {
        const Rbac__PolicyRule *rule = rules[i];
        const path_t *path = PATH_AT(PATH(ROOT, "rules"), i);
        if (!rule->n_verbs)
            tell_required(e, PATH(path, "verbs"), "verbs must contain at least one value");
        if (rule->n_nonresourceurls) {
            check_urls(e, path, rule, namespaced);
            continue;
        }
        if (!rule->n_apigroups)
            tell_required(e, PATH(path, "apiGroups"),
                          "resource rules must supply at least one api group");
        if (!rule->n_resources)
            tell_required(e, PATH(path, "resources"),
                          "resource rules must supply at least one resource");
    }
}

// ---- texts of roles -----------------------------------------------------------------------------
static const char *words(arena_t *arena, const char *const *at, size_t len) {
    text_t out = {.arena = arena};
    policy_words(&out, at, len, false);
    return text_str(&out);
}

// "deployments.apps/status"
static const char *resource_of(arena_t *arena, const Rbac__PolicyRule *rule) {
    if (!rule->n_resources) return "";
    const char *resource = rule->resources[0], *group = rule->n_apigroups ? rule->apigroups[0] : "";
    size_t len = strcspn(resource, "/");
    return arena_printf(arena, "%.*s%s%s%s", (int)len, resource, *group ? "." : "", group,
                        resource + len);
}

typedef struct {
    const char *order, *line;
} rule_line_t;

static int by_order(const void *a, const void *b) {
    return strcmp(((const rule_line_t *)a)->order, ((const rule_line_t *)b)->order);
}

static rule_line_t line_of(arena_t *a, const Rbac__PolicyRule *rule) {
    const char *verbs = words(a, rule->verbs, rule->n_verbs);
    const char *urls = words(a, rule->nonresourceurls, rule->n_nonresourceurls);
    const char *names = words(a, rule->resourcenames, rule->n_resourcenames);
    return (rule_line_t){
        .order =
            arena_printf(a, "%s,%s,%s,%s,%s", verbs, words(a, rule->apigroups, rule->n_apigroups),
                         words(a, rule->resources, rule->n_resources), names, urls),
        .line = arena_printf(a, "%s\t%s\t%s\t%s", resource_of(a, rule), urls, names, verbs)};
}

void describe_policy_rules(page_t *page, const ProtobufCMessage *role,
                           Rbac__PolicyRule *const *rules, size_t len) {
    arena_t *arena = page->arena;
    const Meta__ObjectMeta *meta = object_meta_read(role);
    page_add(page, 0, "Name:\t%s\n", or_empty(meta->name));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "PolicyRule:\n");
    page_add(page, 1, "Resources\tNon-Resource URLs\tResource Names\tVerbs\n");
    page_add(page, 1, "---------\t-----------------\t--------------\t-----\n");
    size_t count = policy_rights_count(rules, len), lines_len = len;
    if (count <= POLICY_RIGHTS_MAX) // else as they are written
        rules = policy_rules_of(arena, policy_rights(arena, rules, len), count, &lines_len);
    rule_line_t *lines = ARENA_ARRAY(arena, rule_line_t, lines_len + 1);
    for (size_t i = 0; i < lines_len; i++) lines[i] = line_of(arena, rules[i]);
    budget_sort(lines, lines_len, sizeof *lines, by_order);
    for (size_t i = 0; i < lines_len; i++) page_add(page, 1, "%s\n", lines[i].line);
}

// ---- bindings -----------------------------------------------------------------------------------
// A binding of either kind has the same fields.
static_assert(sizeof(Rbac__RoleBinding) == sizeof(Rbac__ClusterRoleBinding) &&
                  offsetof(Rbac__RoleBinding, roleref) ==
                      offsetof(Rbac__ClusterRoleBinding, roleref) &&
                  offsetof(Rbac__RoleBinding, subjects) ==
                      offsetof(Rbac__ClusterRoleBinding, subjects),
              "one code serves both kinds of bindings");

static binding_parts_t parts_of(const ProtobufCMessage *obj) {
    static const Rbac__RoleRef none = {.base = {&rbac__role_ref__descriptor, 0, NULL}};
    const Rbac__RoleBinding *binding = (const Rbac__RoleBinding *)obj;
    return (binding_parts_t){binding->roleref ? binding->roleref : &none, binding->subjects,
                             binding->n_subjects};
}

void binding_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Rbac__RoleBinding *binding = (Rbac__RoleBinding *)obj;
    object_meta(arena, obj);
    if (!binding->roleref)
        binding->roleref = MSG_NEW(arena, Rbac__RoleRef, rbac__role_ref__descriptor);
    FILL_STR(binding->roleref->apigroup, RBAC_GROUP);
    for (size_t i = 0; i < binding->n_subjects; i++) {
        Rbac__Subject *subject = binding->subjects[i];
        const char *kind = or_empty(subject->kind);
        if (streq(kind, "User") || streq(kind, "Group")) FILL_STR(subject->apigroup, RBAC_GROUP);
    }
}

static void check_subject(field_errors_t *e, const path_t *path, const Rbac__Subject *subject,
                          bool namespaced) {
    static const char *const kinds[] = {"ServiceAccount", "User", "Group", NULL};
    static const char *const group[] = {RBAC_GROUP, NULL}, *const no_group[] = {"", NULL};
    const char *kind = or_empty(subject->kind), *api_group = or_empty(subject->apigroup);
    if (is_empty(subject->name)) tell_required(e, PATH(path, "name"), "");
    if (streq(kind, "ServiceAccount")) {
        if (!is_empty(subject->name))
            check_rule(e, PATH(path, "name"), subject->name, rule_dns_subdomain);
        if (*api_group) tell_not_supported(e, PATH(path, "apiGroup"), api_group, no_group);
        if (!namespaced && is_empty(subject->namespace_))
            tell_required(e, PATH(path, "namespace"), "");
    } else if (streq(kind, "User") || streq(kind, "Group")) {
        if (!streq(api_group, RBAC_GROUP))
            tell_not_supported(e, PATH(path, "apiGroup"), api_group, group);
    } else {
        tell_not_supported(e, PATH(path, "kind"), kind, kinds);
    }
}

// Go's way to show a RoleRef.
static const char *go_role(field_errors_t *e, const Rbac__RoleRef *role) {
    return arena_printf(e->arena, "rbac.RoleRef{APIGroup:%s, Kind:%s, Name:%s}",
                        field_quoted(e, or_empty(role->apigroup)),
                        field_quoted(e, or_empty(role->kind)),
                        field_quoted(e, or_empty(role->name)));
}

static void check_binding(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                          field_errors_t *e, bool namespaced, const char *const *kinds) {
    static const char *const groups[] = {RBAC_GROUP, NULL};
    binding_parts_t parts = parts_of(obj);
    const path_t *role = PATH(ROOT, "roleRef");
    check_meta(e, obj, old, namespaced, rule_path_segment);
    if (!streq(or_empty(parts.role->apigroup), RBAC_GROUP))
        tell_not_supported(e, PATH(role, "apiGroup"), or_empty(parts.role->apigroup), groups);
    if (!is_one_of(or_empty(parts.role->kind), kinds))
        tell_not_supported(e, PATH(role, "kind"), or_empty(parts.role->kind), kinds);
    check_required_rule(e, PATH(role, "name"), or_empty(parts.role->name), rule_path_segment);
    for (size_t i = 0; i < parts.len; i++)
        check_subject(e, PATH_AT(PATH(ROOT, "subjects"), i), parts.subjects[i], namespaced);
    if (old && !msg_equal(&parts.role->base, &parts_of(old).role->base))
        tell_invalid_raw(e, role, go_role(e, parts.role), "cannot change roleRef");
}

void rolebinding_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                          field_errors_t *e) {
    static const char *const kinds[] = {"Role", "ClusterRole", NULL};
    check_binding(obj, old, e, true, kinds);
}

void clusterrolebinding_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                 field_errors_t *e) {
    static const char *const kinds[] = {"ClusterRole", NULL};
    check_binding(obj, old, e, false, kinds);
}

// ---- texts of bindings --------------------------------------------------------------------------
static const char *subjects_of(arena_t *a, const Rbac__RoleBinding *o, const char *kind) {
    text_t out = {.arena = a};
    for (size_t i = 0; i < o->n_subjects; i++) {
        const Rbac__Subject *s = o->subjects[i];
        if (!streq(or_empty(s->kind), kind)) continue;
        if (out.len) text_add(&out, ", ");
        if (streq(kind, "ServiceAccount")) text_addf(&out, "%s/", or_empty(s->namespace_));
        text_add(&out, or_empty(s->name));
    }
    return text_str(&out);
}
CELL(binding_role, Rbac__RoleBinding) {
    const Rbac__RoleRef *role = parts_of(&o->base).role;
    return arena_printf(a, "%s/%s", or_empty(role->kind), or_empty(role->name));
}
CELL(binding_users, Rbac__RoleBinding) { return subjects_of(a, o, "User"); }
CELL(binding_groups, Rbac__RoleBinding) { return subjects_of(a, o, "Group"); }
CELL(binding_accounts, Rbac__RoleBinding) { return subjects_of(a, o, "ServiceAccount"); }
const column_t binding_columns[] = {
    COLUMN_NAME,
    {"Role", "The role whose rights are given.", 0, binding_role},
    COLUMN_AGE,
    {"Users", "The users that get them.", 1, binding_users},
    {"Groups", "The groups that get them.", 1, binding_groups},
    {"ServiceAccounts", "The service accounts that get them.", 1, binding_accounts},
    COLUMNS_END,
};

void describe_binding(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    binding_parts_t parts = parts_of(obj);
    page_add(page, 0, "Name:\t%s\n", or_empty(meta->name));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Role:\n");
    page_add(page, 1, "Kind:\t%s\n", or_empty(parts.role->kind));
    page_add(page, 1, "Name:\t%s\n", or_empty(parts.role->name));
    page_add(page, 0, "Subjects:\n");
    page_add(page, 1, "Kind\tName\tNamespace\n");
    page_add(page, 1, "----\t----\t---------\n");
    for (size_t i = 0; i < parts.len; i++)
        page_add(page, 1, "%s\t%s\t%s\n", or_empty(parts.subjects[i]->kind),
                 or_empty(parts.subjects[i]->name), or_empty(parts.subjects[i]->namespace_));
}
