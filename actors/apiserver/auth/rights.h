// rights - the user of a request, and what that user may do.
//
// The bus has proved which role a peer has; a role is shown as a user with groups, as Kubernetes
// names them. A peer that may impersonate, like the gateway, sends the identity of its client with
// each request (impersonation.h).
//
// Rights are rules in the form of RBAC's PolicyRule, bound to users and groups: those of the
// cluster's own parts are written here, all others are objects (rbac_index.h). They are a value
// that is passed to the decision. Beside them, node authorization gives a kubelet what its node
// needs (node_rights.h).
#pragma once
#include "actors/apiserver/auth/node_uses.h"
#include "actors/apiserver/auth/rbac_index.h"
#include "runtime/api/helpers/policy_rules.h"

typedef struct {
    const char *verb; // get list watch create update patch delete deletecollection impersonate
    const char *group, *plural, *subresource;
    const char *ns, *name;
    const char *path; // of what is no resource: "/version"; else NULL
    const char *on_node; // the spec.nodeName that the field selector of a list or watch demands
} access_t;

// What a user, or a group, may do. *borrowed* rules.
typedef struct {
    const char *user, *group; // one of them; NULL: the other counts
    const char *ns;           // only there; NULL: everywhere
    const Rbac__PolicyRule *const *rules;
    size_t len;
} binding_t;

// The user of a token. NULL: `ret` is filled, else the Status to fail with.
typedef Meta__Status *(*rights_authenticate_fn)(void *arg, arena_t *arena, const char *token,
                                                identity_t *ret);
typedef struct {
    const binding_t *bindings;
    size_t len;
    const rbac_index_t *rbac;            // NULL: no objects
    const node_uses_t *nodes;            // NULL: no pod uses anything
    const cache_t *cache;                // NULL: no Ingress names a Secret
    bool is_loading;                     // not all objects are in the index yet
    rights_authenticate_fn authenticate; // NULL: no token is known
    void *authenticate_arg;
} rights_t;
extern const rights_t rights_builtin; // of the cluster's own parts, and of administrators

// The peer itself. `from` is a full address, `principal` what the bus says (NULL: this process).
identity_t rights_identify(arena_t *arena, const char *from, const char *principal);

bool rights_allow(const rights_t *rights, const identity_t *who, const access_t *what);
// NULL: allowed. Else the Status to fail with: Forbidden; or unavailable, while it cannot be known.
// Every request passes this check. Unlike rights_allow, it obeys the limit of an identity.
Meta__Status *rights_check(arena_t *arena, const rights_t *rights, const identity_t *who,
                           const access_t *what);
// The binding that allows it; NULL: none does.
const rbac_binding_t *rights_binding(const rights_t *rights, const identity_t *who,
                                     const access_t *what);
bool rights_rules_allow(const Rbac__PolicyRule *const *rules, size_t len, const access_t *what);
// Is this right among the rules?
bool rights_cover(arena_t *arena, Rbac__PolicyRule *const *rules, size_t len,
                  const policy_right_t *right);
// A single right of a rule as the access that needs it; `ns` is where.
access_t rights_access(arena_t *arena, const policy_right_t *right, const char *ns);
// `User "u" cannot get resource "pods" in API group "" in the namespace "default"`.
const char *rights_refusal(arena_t *arena, const identity_t *who, const access_t *what);
