#include "actors/apiserver/admission/authorizer.h"
#include "actors/apiserver/admission/matching.h"
#include "runtime/api/cel/cel_authorizer.h"

static identity_t account_of(arena_t *arena, const cel_access_t *access) {
    const token_claims_t claims = {.ns = access->account_ns, .account = {access->account, ""}};
    return token_identity(arena, &claims);
}

static bool allows(const void *arg, const cel_access_t *access, const char **ret_reason) {
    const deciding_t *d = arg;
    const rights_t *rights = d->world->rights;
    if (!rights) return true; // no request is refused either
    const identity_t who = access->account ? account_of(d->arena, access) : d->r->who;
    const access_t what = {.verb = access->verb,
                           .group = or_empty(access->group),
                           .plural = or_empty(access->resource),
                           .subresource = or_empty(access->subresource),
                           .ns = or_empty(access->ns),
                           .name = or_empty(access->name),
                           .path = access->path};
    if (!rights_allow(rights, &who, &what)) return false;
    const rbac_binding_t *by =
        identity_is_in(&who, GROUP_MASTERS) ? NULL : rights_binding(rights, &who, &what);
    if (by)
        *ret_reason =
            arena_printf(d->arena, "RBAC: allowed by %s", rbac_binding_text(d->arena, by, &who));
    return true;
}

cel_value_t authorizer_of(const deciding_t *d) {
    const request_t *r = d->r;
    const cel_authorizer_t authorizer = {.allows = allows,
                                         .arg = d,
                                         .request = {.group = change_version(d)->group,
                                                     .resource = r->asked->plural,
                                                     .subresource = r->sub,
                                                     .ns = r->ns,
                                                     .name = r->name}};
    return cel_of_authorizer(d->arena, &authorizer);
}
