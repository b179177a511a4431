#include "actors/apiserver/auth/identity.h"

bool identity_is_in(const identity_t *who, const char *group) {
    for (size_t i = 0; i < who->groups_len; i++)
        if (streq(who->groups[i], group)) return true;
    return false;
}

// A node is a user with the name of one, in the nodes' group.
const char *identity_node(const identity_t *who) {
    return has_prefix(who->user, USER_NODE) && identity_is_in(who, GROUP_NODES)
               ? who->user + strlen(USER_NODE)
               : NULL;
}

bool identity_is_role(const identity_t *who, const char *role) {
    return !who->is_client && streq(or_empty(who->role), role);
}

const char *identity_pod_node(const identity_t *who) {
    for (size_t i = 0; i < who->extra_len; i++)
        if (streq(or_empty(who->extra[i]->key), "authentication.kubernetes.io/node-name"))
            return who->extra[i]->n_values == 1 ? who->extra[i]->values[0] : "";
    return "";
}
