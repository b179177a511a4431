#include "actors/apiserver/auth/bootstrap_users.h"
#include "runtime/api/kinds.h"

#define GROUPS "auth-extra-groups"
enum { GROUP_MAX = 256 }; // characters behind the prefix, as Kubernetes limits them

// "system:bootstrappers:" and small letters, digits, '-' and ':', not at the end. A Secret must not
// make a token that is a member of other groups.
static bool is_group(const char *name) {
    static const char prefix[] = BOOTSTRAP_GROUP ":";
    if (!has_prefix(name, prefix)) return false;
    const char *rest = name + strlen(prefix);
    size_t len = strspn(rest, "abcdefghijklmnopqrstuvwxyz0123456789-:");
    return len && !rest[len] && len <= GROUP_MAX && rest[len - 1] != '-' && rest[len - 1] != ':';
}

static size_t count(const char *list) {
    size_t commas = 0;
    for (const char *c = list; *c; c++) commas += *c == ',';
    return commas + 1;
}

// False: one of them is no group that a token may have.
static bool add_groups(arena_t *arena, const char *list, identity_t *who) {
    enum { COMMON = 2 };
    const char **groups = ARENA_ARRAY(arena, const char *, count(list) + COMMON);
    who->groups = groups;
    groups[who->groups_len++] = BOOTSTRAP_GROUP;
    while (*list) {
        size_t len = strcspn(list, ",");
        const char *group = arena_strndup(arena, list, len);
        if (!is_group(group)) return false;
        if (!identity_is_in(who, group)) groups[who->groups_len++] = group;
        list += len + (list[len] == ',');
    }
    groups[who->groups_len++] = GROUP_AUTHENTICATED;
    return true;
}

bool bootstrap_user(arena_t *arena, const char *token, const Core__Secret *secret,
                    int64_t now_wall_ms, identity_t *ret) {
    if (!secret || !bootstrap_token_opens(secret, token, now_wall_ms)) return false;
    if (object_meta_read(&secret->base)->deletiontimestamp) return false; // a finalizer holds it
    *ret =
        (identity_t){.user = arena_printf(arena, "system:bootstrap:%.*s", BOOTSTRAP_ID_LEN, token),
                     .uid = "",
                     .role = "gateway",
                     .is_client = true};
    return add_groups(arena, bootstrap_token_value(arena, secret, GROUPS), ret);
}
