// identity - the user of a request.
#pragma once
#include "runtime/base/check.h"
#include "troupe/api.pb-c.h"

#define GROUP_MASTERS         "system:masters"
#define GROUP_AUTHENTICATED   "system:authenticated"
#define GROUP_UNAUTHENTICATED "system:unauthenticated"
#define GROUP_NODES           "system:nodes"
#define USER_ANONYMOUS        "system:anonymous"
#define USER_NODE             "system:node:"
#define USER_ACCOUNT          "system:serviceaccount:" // NAMESPACE:NAME

typedef struct identity_limit identity_limit_t;
typedef struct {
    const char *user; // "system:node:n1", "kubernetes-admin", …
    const char *uid;  // "" where not given
    const char *const *groups;
    size_t groups_len;
    Api__Extra *const *extra; // what the authenticator adds, by key
    size_t extra_len;
    const char *role;              // of the peer that sent the request: "kubelet", "cli", …
    const char *node;              // a kubelet's node; else NULL
    bool is_elected;               // a role of which one leads: its writes must carry an epoch
    bool is_client;                // of the gateway: it has no rights as a part of the cluster
    const identity_limit_t *limit; // NULL: none
} identity_t;

// `by` acts as another user, but only in requests that one of the modes allows (impersonation.h).
struct identity_limit {
    identity_t by;
    const char *modes[2];
    size_t modes_len; // at least 1
};

bool identity_is_in(const identity_t *who, const char *group);
// Returns whether the request is from an actor of this role itself, and not on behalf of a user.
bool identity_is_role(const identity_t *who, const char *role);
const char *identity_node(const identity_t *who); // by name and groups; NULL: no node
// Returns the node of the pod to which the user's token is bound, or "".
const char *identity_pod_node(const identity_t *who);
