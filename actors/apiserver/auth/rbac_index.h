// rbac_index - what the cluster's Roles and bindings allow, ready to be asked.
//
//     RoleBinding, ClusterRoleBinding ──► subject ──► its bindings ──► the rules of their roles
//
// A question looks up the user and its groups, in the namespace and in the whole cluster. Its time
// depends on the bindings of that user, not on how many there are in all. The index follows the
// store: the feed tells it of each object that is written or removed.
#pragma once
#include "actors/apiserver/auth/identity.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"

typedef struct {
    map_t roles, cluster_roles; // path -> rbac_role_t *
    map_t bindings; // "namespace/name", or "/name" in the whole cluster -> rbac_binding_t *
    map_t scopes;   // namespace, or "" -> rbac_scope_t *
} rbac_index_t;

bool rbac_index_has(const kind_t *stored); // is it one of the four kinds?
// `packed` is the object; an earlier one at this path is replaced.
void rbac_index_put(rbac_index_t *x, const kind_t *stored, const char *path, bytes_t packed);
void rbac_index_remove(rbac_index_t *x, const kind_t *stored, const char *path);
void rbac_index_done(rbac_index_t *x); // empty again

// ---- questions ----------------------------------------------------------------------------------
typedef struct rbac_binding rbac_binding_t;
// Each rule that the user has there, with the binding that gives it. False ends the walk.
typedef bool (*rbac_visit_fn)(void *arg, const rbac_binding_t *by, const Rbac__PolicyRule *rule);
// `ns` "": rules for the whole cluster only. Returns false if the walk was ended.
bool rbac_index_visit(const rbac_index_t *x, const identity_t *who, const char *ns,
                      rbac_visit_fn visit, void *arg);
// The rules of the role that a binding in `ns` names; NULL: there is no such role.
Rbac__PolicyRule *const *rbac_index_role(const rbac_index_t *x, const char *ns,
                                         const Rbac__RoleRef *role, size_t *ret_len);
// `RoleBinding "b/default" of Role "r" to User "jane"`
const char *rbac_binding_text(arena_t *arena, const rbac_binding_t *by, const identity_t *who);
