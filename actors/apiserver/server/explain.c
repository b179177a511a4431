#include "actors/apiserver/server/explain.h"
#include "actors/apiserver/auth/impersonation.h"
#include "actors/apiserver/cache/selection.h"
#include "runtime/api/selector_clause.h"

static Api__Identity *identity_message(arena_t *arena, const identity_t *who) {
    Api__Identity *user = MSG_NEW(arena, Api__Identity, api__identity__descriptor);
    user->user = who->user;
    user->uid = or_empty(who->uid);
    user->groups = (const char **)who->groups;
    user->n_groups = who->groups_len;
    user->extra = (Api__Extra **)who->extra;
    user->n_extra = who->extra_len;
    return user;
}

static access_t access_of(arena_t *arena, const Audit__Explain *request) {
    const Api__Resource *asked = request->resource;
    if (!asked) return (access_t){.verb = request->verb, .path = request->path};
    bool has_selector = kind_has_word("list watch deletecollection", request->verb);
    const char *selector = has_selector ? request->field_selector : "";
    bool is_namespace = !*asked->group && streq(asked->plural, "namespaces");
    const char *name = selection_resource(arena, asked, selector)->name;
    if (streq(asked->subresource, "proxy")) { // NAME, NAME:PORT or SCHEME:NAME:PORT
        if (strchr(name, ':') != strrchr(name, ':')) name = strchr(name, ':') + 1;
        name = arena_strndup(arena, name, strcspn(name, ":"));
    }
    bool is_session = kind_has_word("exec attach portforward", asked->subresource);
    return (access_t){.verb = is_session ? "create" : request->verb,
                      .group = asked->group,
                      .plural = asked->plural,
                      .subresource = asked->subresource,
                      .ns = is_namespace ? asked->name : asked->namespace_,
                      .name = name,
                      .on_node = field_selector_value(arena, selector, "spec.nodeName")};
}

const Meta__Status *explain_request(arena_t *arena, const rights_t *rights, const char *from,
                                    const char *principal, const Audit__Explain *request,
                                    Audit__Decision *ret) {
    identity_t peer = rights_identify(arena, from, principal), sender = peer, who;
    const Api__Identity *as = request->as;
    const Meta__Status *status = NULL;
    if (identity_is_role(&peer, "gateway"))
        status = impersonation_check(arena, rights, &peer, as && as->by ? as->by : as, &sender);
    if (status) return status;
    *ret = (Audit__Decision)AUDIT__DECISION__INIT;
    ret->user = identity_message(arena, &sender);
    status = impersonation_check(arena, rights, &peer, as, &who);
    if (status) {
        ret->reason = or_empty(status->message);
        return NULL;
    }
    access_t access = access_of(arena, request);
    ret->allowed = !rights_check(arena, rights, &who, &access);
    const rbac_binding_t *by = ret->allowed && !identity_is_in(&who, GROUP_MASTERS)
                                   ? rights_binding(rights, &who, &access)
                                   : NULL;
    if (by)
        ret->reason =
            arena_printf(arena, "RBAC: allowed by %s", rbac_binding_text(arena, by, &who));
    return NULL;
}

void explain_on_ask(actor_t *me, const message_t *msg, const void *body) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    Audit__Decision decision;
    const Meta__Status *status =
        explain_request(arena, &s->rights, msg->from, msg->principal, body, &decision);
    if (status)
        actor_fail_status(me, msg, status_err(status), or_empty(status->message),
                          msg_pack(arena, &status->base));
    else
        actor_reply(me, msg, &decision.base);
}
