#include "actors/apiserver/auth/bootstrap.h"
#include "actors/apiserver/auth/rights.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

#define RBAC_GROUP      "rbac.authorization.k8s.io"
#define AUTOUPDATE      "rbac.authorization.kubernetes.io/autoupdate"
#define AGGREGATE       RBAC_GROUP "/aggregate-to-"
#define CONTROLLER_ROLE "system:controller:"

// ---- words --------------------------------------------------------------------------------------
static const char **split(arena_t *arena, const char *words, size_t *ret_len) {
    size_t max = 1;
    for (const char *c = or_empty(words); *c; c++) max += *c == ' ';
    const char **at = ARENA_ARRAY(arena, const char *, max);
    *ret_len = 0;
    for (const char *c = or_empty(words); *c;) {
        size_t len = strcspn(c, " ");
        at[(*ret_len)++] = arena_strndup(arena, c, len);
        c += len + (c[len] == ' ');
    }
    return at;
}

static const char **split_groups(arena_t *arena, const char *words, size_t *ret_len) {
    const char **groups = split(arena, words, ret_len);
    for (size_t i = 0; i < *ret_len; i++)
        if (streq(groups[i], "core")) groups[i] = "";
    return groups;
}

// ---- objects ------------------------------------------------------------------------------------
static void fill_meta(arena_t *arena, ProtobufCMessage *obj, const char *name, const char *ns) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    meta->name = name;
    meta->namespace_ = ns;
    object_set_label(arena, obj, "kubernetes.io/bootstrapping", "rbac-defaults");
    object_set_annotation(arena, obj, AUTOUPDATE, "true");
}

static Rbac__PolicyRule *rule_of(arena_t *arena, const bootstrap_row_t *row) {
    Rbac__PolicyRule *rule = MSG_NEW(arena, Rbac__PolicyRule, rbac__policy_rule__descriptor);
    rule->verbs = split(arena, row->verbs, &rule->n_verbs);
    rule->apigroups = split_groups(arena, row->groups, &rule->n_apigroups);
    rule->resources = split(arena, row->resources, &rule->n_resources);
    rule->resourcenames = split(arena, row->names, &rule->n_resourcenames);
    rule->nonresourceurls = split(arena, row->urls, &rule->n_nonresourceurls);
    return rule;
}

static Rbac__AggregationRule *sum_of(arena_t *arena, const char *what) {
    Rbac__AggregationRule *sum =
        MSG_NEW(arena, Rbac__AggregationRule, rbac__aggregation_rule__descriptor);
    Meta__LabelSelector *selector =
        MSG_NEW(arena, Meta__LabelSelector, meta__label_selector__descriptor);
    Meta__LabelSelector__MatchLabelsEntry *entry =
        MSG_NEW(arena, Meta__LabelSelector__MatchLabelsEntry,
                meta__label_selector__match_labels_entry__descriptor);
    entry->key = arena_printf(arena, AGGREGATE "%s", what);
    entry->value = "true";
    selector->matchlabels = arena_dup(arena, &entry, sizeof(void *));
    selector->n_matchlabels = 1;
    sum->clusterroleselectors = arena_dup(arena, &selector, sizeof(void *));
    sum->n_clusterroleselectors = 1;
    return sum;
}

// `row` begins the role. Returns the number of its rows.
static size_t make_role(arena_t *arena, const bootstrap_row_t *row, ProtobufCMessage **ret_obj,
                        const kind_t **ret_kind) {
    size_t len = 1;
    while (row[len].verbs) len++;
    Rbac__PolicyRule **rules = ARENA_ARRAY(arena, Rbac__PolicyRule *, len);
    for (size_t i = 1; i < len; i++) rules[i - 1] = rule_of(arena, &row[i]);
    *ret_kind = row->ns ? &role_kind : &clusterrole_kind;
    if (row->ns) {
        Rbac__Role *role = MSG_NEW(arena, Rbac__Role, rbac__role__descriptor);
        role->rules = rules;
        role->n_rules = len - 1;
        *ret_obj = &role->base;
    } else {
        Rbac__ClusterRole *role = MSG_NEW(arena, Rbac__ClusterRole, rbac__cluster_role__descriptor);
        role->rules = rules;
        role->n_rules = len - 1;
        if (row->sum_of) role->aggregationrule = sum_of(arena, row->sum_of);
        *ret_obj = &role->base;
    }
    fill_meta(arena, *ret_obj, row->role, row->ns);
    if (row->part_of)
        object_set_label(arena, *ret_obj, arena_printf(arena, AGGREGATE "%s", row->part_of),
                         "true");
    return len;
}

static Rbac__Subject *subject_of(arena_t *arena, const char *word) {
    Rbac__Subject *subject = MSG_NEW(arena, Rbac__Subject, rbac__subject__descriptor);
    bool is_account = *word == 's';
    subject->kind = is_account ? "ServiceAccount" : *word == 'u' ? "User" : "Group";
    subject->apigroup = is_account ? NULL : RBAC_GROUP;
    subject->namespace_ = is_account ? "kube-system" : NULL;
    subject->name = word + 2;
    return subject;
}

static ProtobufCMessage *make_binding(arena_t *arena, const bootstrap_binding_t *row,
                                      const kind_t **ret_kind) {
    *ret_kind = row->ns ? &rolebinding_kind : &clusterrolebinding_kind;
    // Both kinds have the same fields.
    Rbac__RoleBinding *binding = msg_new(arena, (*ret_kind)->type);
    fill_meta(arena, &binding->base, row->name, row->ns);
    binding->roleref = MSG_NEW(arena, Rbac__RoleRef, rbac__role_ref__descriptor);
    binding->roleref->apigroup = RBAC_GROUP;
    binding->roleref->kind = row->ns ? "Role" : "ClusterRole";
    binding->roleref->name = row->role ? row->role : row->name;
    const char **words = split(arena, row->subjects, &binding->n_subjects);
    binding->subjects = ARENA_ARRAY(arena, Rbac__Subject *, binding->n_subjects + 1);
    for (size_t i = 0; i < binding->n_subjects; i++)
        binding->subjects[i] = subject_of(arena, words[i]);
    return &binding->base;
}

ProtobufCMessage *bootstrap_next(arena_t *arena, bootstrap_cursor_t *at, const kind_t **ret_kind) {
    static const bootstrap_row_t *const roles[] = {bootstrap_cluster_roles,
                                                   bootstrap_controller_roles,
                                                   bootstrap_namespace_roles};
    enum { BINDINGS = LENGTH_OF(roles), CONTROLLER_BINDINGS, END };
    while (at->table < END) {
        if (at->table < BINDINGS && roles[at->table][at->row].role) {
            ProtobufCMessage *obj;
            at->row += make_role(arena, &roles[at->table][at->row], &obj, ret_kind);
            return obj;
        }
        if (at->table == BINDINGS && bootstrap_bindings[at->row].name)
            return make_binding(arena, &bootstrap_bindings[at->row++], ret_kind);
        const bootstrap_row_t *row = &bootstrap_controller_roles[at->row];
        if (at->table == CONTROLLER_BINDINGS && (row->role || row->verbs)) {
            at->row++;
            if (!row->role) continue;
            const char *account = row->role + strlen(CONTROLLER_ROLE);
            const bootstrap_binding_t binding = {.name = row->role,
                                                 .subjects = arena_printf(arena, "s:%s", account)};
            return make_binding(arena, &binding, ret_kind);
        }
        *at = (bootstrap_cursor_t){at->table + 1, 0};
    }
    return NULL;
}

// ---- repair -------------------------------------------------------------------------------------
static bool add_rules(arena_t *arena, Rbac__PolicyRule *const *wanted, size_t wanted_len,
                      Rbac__PolicyRule ***rules, size_t *len) {
    size_t count = policy_rights_count(wanted, wanted_len), missing = 0;
    policy_right_t *rights = policy_rights(arena, wanted, wanted_len);
    for (size_t i = 0; i < count; i++)
        if (!rights_cover(arena, *rules, *len, &rights[i])) rights[missing++] = rights[i];
    if (!missing) return false;
    size_t more_len;
    Rbac__PolicyRule **more = policy_rules_of(arena, rights, missing, &more_len);
    Rbac__PolicyRule **all = ARENA_ARRAY(arena, Rbac__PolicyRule *, *len + more_len);
    if (*len) memcpy(all, *rules, *len * sizeof *all);
    memcpy(all + *len, more, more_len * sizeof *all);
    *rules = all;
    *len += more_len;
    return true;
}

// Earlier releases let `edit` and `admin` write Endpoints. With that right a team can lead its own
// Service to the pods of other teams.
static bool remove_endpoints(Rbac__ClusterRole *role) {
    if (!streq(or_empty(role->metadata->name), "system:aggregate-to-edit")) return false;
    bool has_changed = false;
    size_t rules_len = 0;
    for (size_t i = 0; i < role->n_rules; i++) {
        Rbac__PolicyRule *rule = role->rules[i];
        bool has_it =
            REPEATED_HAS(rule, apigroups, "") && REPEATED_HAS(rule, resources, "endpoints");
        size_t kept = 0;
        for (size_t k = 0; has_it && k < rule->n_resources; k++)
            if (!streq(rule->resources[k], "endpoints"))
                rule->resources[kept++] = rule->resources[k];
        if (has_it) rule->n_resources = kept;
        if (!has_it || kept) role->rules[rules_len++] = rule;
        has_changed |= has_it;
    }
    role->n_rules = rules_len;
    return has_changed;
}

static bool add_subjects(arena_t *arena, const Rbac__RoleBinding *wanted, Rbac__RoleBinding *obj) {
    size_t before = obj->n_subjects;
    Rbac__Subject **all =
        ARENA_ARRAY(arena, Rbac__Subject *, obj->n_subjects + wanted->n_subjects + 1);
    if (before) memcpy(all, obj->subjects, before * sizeof *all);
    for (size_t i = 0; i < wanted->n_subjects; i++) {
        bool has_it = false;
        for (size_t k = 0; k < before && !has_it; k++)
            has_it = msg_equal(&all[k]->base, &wanted->subjects[i]->base);
        if (!has_it) all[obj->n_subjects++] = wanted->subjects[i];
    }
    obj->subjects = all;
    return obj->n_subjects > before;
}

// Labels that others have set keep their values.
static bool add_labels(arena_t *arena, const ProtobufCMessage *wanted, ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(wanted);
    bool has_changed = false;
    for (size_t i = 0; i < meta->n_labels; i++) {
        if (object_label(obj, meta->labels[i]->key)) continue;
        object_set_label(arena, obj, meta->labels[i]->key, meta->labels[i]->value);
        has_changed = true;
    }
    if (!object_annotation(obj, AUTOUPDATE)) {
        object_set_annotation(arena, obj, AUTOUPDATE, "true");
        has_changed = true;
    }
    return has_changed;
}

ProtobufCMessage *bootstrap_repair(arena_t *arena, const kind_t *k, const ProtobufCMessage *wanted,
                                   const ProtobufCMessage *old) {
    if (streq(or_empty(object_annotation(old, AUTOUPDATE)), "false")) return NULL;
    ProtobufCMessage *obj = msg_dup(arena, old);
    bool has_changed = add_labels(arena, wanted, obj);
    if (k == &role_kind) {
        const Rbac__Role *want = (const Rbac__Role *)wanted;
        Rbac__Role *role = (Rbac__Role *)obj;
        has_changed |= add_rules(arena, want->rules, want->n_rules, &role->rules, &role->n_rules);
    } else if (k == &clusterrole_kind) {
        const Rbac__ClusterRole *want = (const Rbac__ClusterRole *)wanted;
        Rbac__ClusterRole *role = (Rbac__ClusterRole *)obj;
        if (want->aggregationrule && !role->aggregationrule) {
            role->aggregationrule = want->aggregationrule;
            has_changed = true;
        }
        has_changed |= remove_endpoints(role);
        has_changed |= add_rules(arena, want->rules, want->n_rules, &role->rules, &role->n_rules);
    } else {
        const Rbac__RoleBinding *want = (const Rbac__RoleBinding *)wanted;
        Rbac__RoleBinding *binding = (Rbac__RoleBinding *)obj;
        if (!msg_equal(&binding->roleref->base, &want->roleref->base)) return NULL;
        has_changed |= add_subjects(arena, want, binding);
    }
    return has_changed ? obj : NULL;
}
