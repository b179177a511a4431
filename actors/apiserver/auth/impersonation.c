#include "actors/apiserver/auth/impersonation.h"
#include "runtime/api/check.h"
#include "runtime/base/str_list.h"

#define AUTHENTICATION "authentication.k8s.io"

// A service account is a resource of its own: "system:serviceaccount:NAMESPACE:NAME". With
// names that no account can have, it is an ordinary user.
static access_t user_access(arena_t *arena, const char *user) {
    const char *ns = has_prefix(user, USER_ACCOUNT) ? user + strlen(USER_ACCOUNT) : "";
    const char *colon = strchr(ns, ':');
    if (colon) ns = arena_strndup(arena, ns, (size_t)(colon - ns));
    if (!colon || !rule_holds(rule_dns_label, ns) || !rule_holds(rule_dns_subdomain, colon + 1))
        return (access_t){.group = "", .plural = "users", .name = user};
    return (access_t){.group = "", .plural = "serviceaccounts", .ns = ns, .name = colon + 1};
}

// A service account is in the groups of all accounts, and of those in its namespace.
static void add_account_groups(arena_t *arena, identity_t *who, const char **groups) {
    const char *ns = who->groups_len ? NULL : user_access(arena, who->user).ns;
    if (!ns) return;
    groups[who->groups_len++] = "system:serviceaccounts";
    groups[who->groups_len++] = arena_printf(arena, "system:serviceaccounts:%s", ns);
}

static identity_t identity_of(arena_t *arena, const Api__Identity *as, const char *role) {
    enum { MORE = 3 }; // groups that are added
    identity_t who = {.user = as->user,
                      .uid = or_empty(as->uid),
                      .extra = as->extra,
                      .extra_len = as->n_extra,
                      .role = role,
                      .is_client = true};
    const char **groups = ARENA_ARRAY(arena, const char *, as->n_groups + MORE);
    if (as->n_groups) memcpy(groups, as->groups, as->n_groups * sizeof *groups);
    who.groups = groups;
    who.groups_len = as->n_groups;
    add_account_groups(arena, &who, groups);
    const char *all = streq(as->user, USER_ANONYMOUS) ? GROUP_UNAUTHENTICATED : GROUP_AUTHENTICATED;
    if (!identity_is_in(&who, all)) groups[who.groups_len++] = all;
    who.node = identity_node(&who);
    return who;
}

// ---- the parts of an identity -------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const rights_t *rights;
    const identity_t *by;
    const Api__Identity *as;
} impersonation_t;

static Meta__Status *check_part(const impersonation_t *i, const char *verb, access_t what) {
    what.verb = verb;
    return rights_check(i->arena, i->rights, i->by, &what);
}

// Groups are in the same API group as `user`.
static Meta__Status *check_parts(const impersonation_t *i, const char *verb, access_t user) {
    const Api__Identity *as = i->as;
    Meta__Status *refused = check_part(i, verb, user);
    if (!refused && !is_empty(as->uid))
        refused =
            check_part(i, verb,
                       (access_t){.group = AUTHENTICATION, .plural = "uids", .name = as->uid});
    for (size_t k = 0; !refused && k < as->n_groups; k++)
        refused =
            check_part(i, verb,
                       (access_t){.group = user.group, .plural = "groups", .name = as->groups[k]});
    for (size_t k = 0; k < as->n_extra; k++)
        for (size_t v = 0; !refused && v < as->extra[k]->n_values; v++)
            refused = check_part(i, verb,
                                 (access_t){.group = AUTHENTICATION,
                                            .plural = "userextras",
                                            .subresource = as->extra[k]->key,
                                            .name = as->extra[k]->values[v]});
    return refused;
}

// ---- limited identities -------------------------------------------------------------------------
static const char *node_of_user(const char *user) {
    const char *name = has_prefix(user, USER_NODE) ? user + strlen(USER_NODE) : NULL;
    return name && rule_holds(rule_dns_subdomain, name) ? name : NULL;
}

static bool has_plain_parts(const Api__Identity *as) {
    for (size_t k = 0; k < as->n_extra; k++) {
        const Api__Extra *extra = as->extra[k];
        if (!strchr(extra->key, '/') || !extra->n_values ||
            str_list_has(extra->values, extra->n_values, ""))
            return false;
    }
    return !str_list_has(as->groups, as->n_groups, "") &&
           !str_list_has(as->groups, as->n_groups, GROUP_MASTERS);
}

static void try_mode(const impersonation_t *i, const char *mode, access_t user,
                     identity_limit_t *limit) {
    user.group = AUTHENTICATION;
    if (!check_parts(i, arena_printf(i->arena, "impersonate:%s", mode), user))
        limit->modes[limit->modes_len++] = mode;
}

// Returns NULL if no mode allows the identity.
static const identity_limit_t *find_limit(const impersonation_t *i) {
    const Api__Identity *as = i->as;
    identity_limit_t limit = {.by = *i->by};
    access_t user = user_access(i->arena, as->user);
    const char *node = node_of_user(as->user);
    if (!node && !user.ns) {
        if (has_plain_parts(as)) try_mode(i, "user-info", user, &limit);
    } else if (!is_empty(as->uid) || as->n_groups || as->n_extra) {
        return NULL;
    } else if (node) {
        if (user_access(i->arena, i->by->user).ns && streq(identity_pod_node(i->by), node))
            try_mode(i, "associated-node", (access_t){.plural = "nodes", .name = "*"}, &limit);
        try_mode(i, "arbitrary-node", (access_t){.plural = "nodes", .name = node}, &limit);
    } else {
        try_mode(i, "serviceaccount", user, &limit);
    }
    return limit.modes_len ? arena_dup(i->arena, &limit, sizeof limit) : NULL;
}

Meta__Status *impersonation_check(arena_t *arena, const rights_t *rights, const identity_t *peer,
                                  const Api__Identity *as, identity_t *ret) {
    static const char *node_groups[] = {GROUP_NODES};
    *ret = *peer;
    if (!as) return NULL;
    if (!is_empty(as->token))
        return rights->authenticate
                   ? rights->authenticate(rights->authenticate_arg, arena, as->token, ret)
                   : status_new(arena, 401, "Unauthorized", "Unauthorized");
    identity_t by = *peer;
    Meta__Status *status = as->by ? impersonation_check(arena, rights, peer, as->by, &by) : NULL;
    if (status) return status;
    if (is_empty(as->user))
        return status_bad_request(arena, "an identity without a user cannot be impersonated");
    const impersonation_t i = {arena, rights, &by, as};
    status = check_parts(&i, "impersonate", user_access(arena, as->user));
    const identity_limit_t *limit = status ? find_limit(&i) : NULL;
    if (status && !limit) return status;
    Api__Identity granted = *as;
    if (limit && node_of_user(as->user)) {
        granted.groups = node_groups;
        granted.n_groups = LENGTH_OF(node_groups);
    }
    *ret = identity_of(arena, &granted, peer->role);
    ret->limit = limit;
    return NULL;
}
