#include "cli/troupectl/make/make_rbac.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/scheme.h"

#define RBAC_GROUP "rbac.authorization.k8s.io"

// Values may be repeated, and be lists: --verb=get,list --verb=watch.
static const char **split(arena_t *arena, const words_t *values, size_t *ret_len) {
    size_t max = 1;
    for (size_t i = 0; i < values->len; i++)
        for (const char *c = values->at[i]; *c; c++) max += *c == ',' || c == values->at[i];
    const char **words = ARENA_ARRAY(arena, const char *, max);
    *ret_len = 0;
    for (size_t i = 0; i < values->len; i++)
        for (const char *c = values->at[i]; *c;) {
            size_t len = strcspn(c, ",");
            if (len) words[(*ret_len)++] = arena_strndup(arena, c, len);
            c += len + (c[len] == ',');
        }
    return words;
}

const kind_t *make_resource(arena_t *arena, const scheme_t *scheme, const char *typed,
                            const char **ret_sub) {
    size_t len = strcspn(typed, "/");
    *ret_sub = typed[len] ? typed + len + 1 : "";
    return scheme_by_typed_name(scheme, arena_strndup(arena, typed, len));
}

// ---- roles --------------------------------------------------------------------------------------
static Rbac__PolicyRule *new_rule(arena_t *arena, const char **verbs, size_t len) {
    Rbac__PolicyRule *rule = MSG_NEW(arena, Rbac__PolicyRule, rbac__policy_rule__descriptor);
    rule->verbs = verbs;
    rule->n_verbs = len;
    return rule;
}

// The rule of an API group; made when it is the first resource of that group.
static Rbac__PolicyRule *rule_of_group(arena_t *arena, Rbac__PolicyRule **rules, size_t *len,
                                       const char *group, size_t max) {
    for (size_t i = 0; i < *len; i++)
        if (streq(rules[i]->apigroups[0], group)) return rules[i];
    Rbac__PolicyRule *rule = rules[(*len)++] = new_rule(arena, NULL, 0);
    rule->apigroups = arena_dup(arena, &group, sizeof group);
    rule->n_apigroups = 1;
    rule->resources = ARENA_ARRAY(arena, const char *, max);
    return rule;
}

ProtobufCMessage *make_role(arena_t *arena, const scheme_t *scheme, const kind_t *kind,
                            const char *name, const flags_t *o, why_t *why) {
    size_t verbs_len, resources_len, names_len, urls_len, len = 0;
    const char **verbs = split(arena, &o->verb, &verbs_len);
    const char **resources = split(arena, &o->resource, &resources_len);
    const char **names = split(arena, &o->resource_name, &names_len);
    const char **urls = split(arena, &o->non_resource_url, &urls_len);
    if (!verbs_len) return why_set(why, ERR_USAGE, "at least one verb must be specified"), NULL;
    if (!resources_len && !urls_len)
        return why_set(why, ERR_USAGE, "at least one resource must be specified"), NULL;
    if (urls_len && kind == &role_kind)
        return why_set(why, ERR_USAGE, "--non-resource-url is for clusterroles only"), NULL;
    Rbac__PolicyRule **rules = ARENA_ARRAY(arena, Rbac__PolicyRule *, resources_len + 1);
    for (size_t i = 0; i < resources_len; i++) {
        const char *sub;
        const kind_t *k = make_resource(arena, scheme, resources[i], &sub);
        bool is_all = streq(resources[i], "*");
        if (!k && !is_all)
            return why_set(why, ERR_USAGE, "the server doesn't have a resource type \"%s\"",
                           resources[i]),
                   NULL;
        Rbac__PolicyRule *rule =
            rule_of_group(arena, rules, &len, is_all ? "*" : k->group, resources_len);
        rule->verbs = verbs;
        rule->n_verbs = verbs_len;
        rule->resourcenames = names;
        rule->n_resourcenames = names_len;
        rule->resources[rule->n_resources++] =
            is_all ? "*" : arena_printf(arena, "%s%s%s", k->plural, *sub ? "/" : "", sub);
    }
    if (urls_len) {
        Rbac__PolicyRule *rule = rules[len++] = new_rule(arena, verbs, verbs_len);
        rule->nonresourceurls = urls;
        rule->n_nonresourceurls = urls_len;
    }
    ProtobufCMessage *obj = msg_new(arena, kind->type);
    object_meta(arena, obj)->name = name;
    if (kind == &role_kind) {
        ((Rbac__Role *)obj)->rules = rules;
        ((Rbac__Role *)obj)->n_rules = len;
    } else {
        ((Rbac__ClusterRole *)obj)->rules = rules;
        ((Rbac__ClusterRole *)obj)->n_rules = len;
    }
    return obj;
}

// ---- bindings -----------------------------------------------------------------------------------
static Rbac__Subject *new_subject(arena_t *arena, const char *kind, const char *name) {
    Rbac__Subject *subject = MSG_NEW(arena, Rbac__Subject, rbac__subject__descriptor);
    subject->kind = kind;
    subject->name = name;
    if (!streq(kind, "ServiceAccount")) subject->apigroup = RBAC_GROUP;
    return subject;
}

ProtobufCMessage *make_binding(arena_t *arena, const kind_t *kind, const char *name,
                               const flags_t *o, why_t *why) {
    if (!o->role == !o->clusterrole || (o->role && kind == &clusterrolebinding_kind))
        return why_set(why, ERR_USAGE, "exactly one of %s must be specified",
                       kind == &rolebinding_kind ? "--clusterrole or --role" : "--clusterrole"),
               NULL;
    size_t users_len, groups_len, accounts_len;
    const char **users = split(arena, &o->user, &users_len);
    const char **groups = split(arena, &o->user_group, &groups_len);
    const char **accounts = split(arena, &o->serviceaccount, &accounts_len);
    // Both kinds have the same fields.
    Rbac__RoleBinding *binding = msg_new(arena, kind->type);
    object_meta(arena, &binding->base)->name = name;
    binding->roleref = MSG_NEW(arena, Rbac__RoleRef, rbac__role_ref__descriptor);
    binding->roleref->apigroup = RBAC_GROUP;
    binding->roleref->kind = o->role ? "Role" : "ClusterRole";
    binding->roleref->name = o->role ? o->role : o->clusterrole;
    binding->subjects =
        ARENA_ARRAY(arena, Rbac__Subject *, users_len + groups_len + accounts_len + 1);
    for (size_t i = 0; i < users_len; i++)
        binding->subjects[binding->n_subjects++] = new_subject(arena, "User", users[i]);
    for (size_t i = 0; i < groups_len; i++)
        binding->subjects[binding->n_subjects++] = new_subject(arena, "Group", groups[i]);
    for (size_t i = 0; i < accounts_len; i++) {
        const char *colon = strchr(accounts[i], ':');
        if (!colon || colon == accounts[i] || !colon[1])
            return why_set(why, ERR_USAGE, "serviceaccount must be <namespace>:<name>"), NULL;
        Rbac__Subject *subject = new_subject(arena, "ServiceAccount", colon + 1);
        subject->namespace_ = arena_strndup(arena, accounts[i], (size_t)(colon - accounts[i]));
        binding->subjects[binding->n_subjects++] = subject;
    }
    return &binding->base;
}
