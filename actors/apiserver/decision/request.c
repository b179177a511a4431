#include "actors/apiserver/auth/impersonation.h"
#include "actors/apiserver/cache/selection.h"
#include "actors/apiserver/decision/decide.h"
#include "runtime/api/selector_clause.h"
#include <stddef.h>

// ---- what is asked ------------------------------------------------------------------------------
static Meta__Status *not_allowed(arena_t *arena, const kind_t *k, const char *verb) {
    const char *text = arena_printf(arena, "%s is not supported on resources of kind \"%s\"", verb,
                                    kind_qualified_plural(arena, k));
    return status_new(arena, 405, "MethodNotAllowed", text);
}

static Meta__Status *check_verb(arena_t *arena, const kind_t *k, const char *sub,
                                const char *verb) {
    const char *verbs = k->verbs;
    if (*sub) {
        const subresource_t *below = kind_subresource(kind_is_custom(k) ? k : kind_stored(k), sub);
        if (!below || below->is_stream)
            return status_new(arena, 404, "NotFound",
                              "the server could not find the requested resource");
        verbs = below->verbs;
    }
    return kind_has_word(verbs, verb) ? NULL : not_allowed(arena, k, verb);
}

// Every request has its identity at the same number.
static const Api__Identity *identity_in(const ProtobufCMessage *body) {
    enum { IDENTITY_FIELD = 15 };
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(body->descriptor, IDENTITY_FIELD);
    assert(field && field->descriptor == &api__identity__descriptor);
    return *(Api__Identity *const *)((const char *)body + field->offset);
}

Meta__Status *request_authenticate(arena_t *arena, const rights_t *rights, const char *from,
                                   const char *principal, const ProtobufCMessage *body,
                                   identity_t *ret) {
    identity_t peer = rights_identify(arena, from, principal);
    return impersonation_check(arena, rights, &peer, identity_in(body), ret);
}

Meta__Status *request_resource(arena_t *arena, const scheme_t *scheme, const rights_t *rights,
                               const identity_t *who, const char *verb,
                               const Api__Resource *resource, const char *field_selector,
                               const kind_t **ret_kind) {
    const char *path_name = resource ? resource->name : NULL;
    // A right for one name allows to list and watch by that name, but not to delete a collection.
    if (!streq(verb, "deletecollection"))
        resource = selection_resource(arena, resource, field_selector);
    const kind_t *k =
        resource ? scheme_by_plural(scheme, resource->group, resource->version, resource->plural)
                 : NULL;
    if (!k)
        return status_new(arena, 404, "NotFound",
                          "the server could not find the requested resource");
    const char *sub = or_empty(resource->subresource);
    // A namespace is in itself: its users may read it. A list of namespaces is in none, whatever
    // its field selector names.
    const char *ns = k == &namespace_kind ? path_name : k->namespaced ? resource->namespace_ : "";
    access_t access = {.verb = verb,
                       .group = k->group,
                       .plural = k->plural,
                       .subresource = sub,
                       .ns = ns,
                       .name = resource->name,
                       .on_node = field_selector_value(arena, field_selector, "spec.nodeName")};
    Meta__Status *status = rights ? rights_check(arena, rights, who, &access) : NULL;
    if (!status) status = check_verb(arena, k, sub, verb);
    if (!status) *ret_kind = k;
    return status;
}

static const struct {
    const ProtobufCMessageDescriptor *type;
    size_t resource_at;
    verb_t verb;
    const char *name;
} verbs[] = {
    {&api__get__descriptor, offsetof(Api__Get, resource), VERB_GET, "get"},
    {&api__create__descriptor, offsetof(Api__Create, resource), VERB_CREATE, "create"},
    {&api__update__descriptor, offsetof(Api__Update, resource), VERB_UPDATE, "update"},
    {&api__patch__descriptor, offsetof(Api__Patch, resource), VERB_PATCH, "patch"},
    {&apply__manifest__descriptor, offsetof(Apply__Manifest, resource), VERB_APPLY, "patch"},
    {&api__delete__descriptor, offsetof(Api__Delete, resource), VERB_DELETE, "delete"},
};

static bool may_make_missing(const request_t *r) {
    if (*r->sub) return false;
    return r->verb == VERB_APPLY ||
           (r->verb == VERB_PATCH && r->patch->type == API__PATCH__TYPE__APPLY) ||
           (r->verb == VERB_UPDATE && (r->stored->strategy & STRATEGY_CREATE_ON_UPDATE));
}

static bool is_dry_run(const request_t *r) {
    switch (r->verb) {
    case VERB_GET: return false;
    case VERB_CREATE: return r->create->dry_run;
    case VERB_UPDATE: return r->update->dry_run;
    case VERB_PATCH: return r->patch->dry_run;
    case VERB_APPLY: return r->apply->dry_run;
    case VERB_DELETE: return r->delete_->dry_run;
    }
    return false;
}

// Every write has them by the same name.
static const Api__SentOptions *options_in(const ProtobufCMessage *body) {
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(body->descriptor, "sent");
    return field ? *(Api__SentOptions *const *)((const char *)body + field->offset) : NULL;
}

Meta__Status *request_read(arena_t *arena, const scheme_t *scheme, const rights_t *rights,
                           const identity_t *who, const ProtobufCMessage *body, request_t *ret) {
    size_t v = 0;
    while (v < LENGTH_OF(verbs) && verbs[v].type != body->descriptor) v++;
    assert(v < LENGTH_OF(verbs));
    const Api__Resource *resource =
        *(Api__Resource *const *)((const char *)body + verbs[v].resource_at);
    const kind_t *k;
    Meta__Status *status =
        request_resource(arena, scheme, rights, who, verbs[v].name, resource, NULL, &k);
    if (status) return status;
    request_t r = {.verb = verbs[v].verb, .asked = k, .stored = kind_stored(k), .who = *who};
    r.create = (const Api__Create *)body;
    r.ns = k->namespaced ? or_empty(resource->namespace_) : "";
    r.name = or_empty(resource->name);
    r.sub = or_empty(resource->subresource);
    r.dry_run = is_dry_run(&r);
    r.sent = options_in(body);
    if (identity_is_role(who, "controllers")) r.account = resource->account;
    access_t creation = {.verb = "create",
                         .group = k->group,
                         .plural = k->plural,
                         .subresource = "",
                         .ns = r.ns,
                         .name = r.name};
    r.who.limit = NULL; // it applies to the request's own verb, which is checked
    if (may_make_missing(&r)) r.no_creation = rights_check(arena, rights, &r.who, &creation);
    bool is_plain_create = r.verb == VERB_CREATE && !*r.sub;
    if (k->namespaced && !*r.ns)
        return status_bad_request(
            arena, "an empty namespace may not be set when a resource name is provided");
    if (!is_plain_create && !*r.name) return status_bad_request(arena, "name must be provided");
    *ret = r;
    return NULL;
}

// ---- names --------------------------------------------------------------------------------------
// As Kubernetes' name generator: 5 of these behind the base, which is cut to make room.
const char *decide_name(arena_t *arena, const char *base, uint64_t dice) {
    static const char letters[] = "bcdfghjklmnpqrstvwxz2456789";
    enum { NAME_MAX_BYTES = 63, SUFFIX = 5 };
    rng_t rng;
    rng_init(&rng, dice);
    char suffix[SUFFIX + 1] = {0};
    for (int i = 0; i < SUFFIX; i++) suffix[i] = letters[rng_below(&rng, sizeof letters - 1)];
    return arena_printf(arena, "%.*s%s", NAME_MAX_BYTES - SUFFIX, base, suffix);
}

// Turns a create of the resource "bindings" into one of pods/NAME/binding.
static void bind_named_pod(request_t *r, const char *name) {
    r->asked = r->stored = &pod_kind;
    r->name = name;
    r->sub = "binding";
    r->made = NULL;
    r->via_bindings = true;
}

Meta__Status *request_name(arena_t *arena, request_t *r) {
    if (r->verb != VERB_CREATE || *r->sub) return NULL;
    decision_t decision = {0};
    deciding_t d = {.arena = arena, .r = r, .out = &decision};
    r->made = decide_unpack(&d, r->asked, r->create->object);
    if (!r->made) return decision.status;
    const Meta__ObjectMeta *meta = object_meta_read(r->made);
    if (r->stored == &binding_kind && is_empty(meta->name))
        return status_bad_request(arena, "Name parameter required.");
    r->sent_name = or_empty(meta->name);
    if (r->stored == &binding_kind)
        bind_named_pod(r, meta->name);
    else if (*r->sent_name || !is_empty(meta->generatename))
        request_rename(arena, r, (new_name_t){r->sent_name, or_empty(meta->generatename)});
    else
        r->naming = (new_name_t){"", ""};
    return NULL;
}

void request_rename(arena_t *arena, request_t *r, new_name_t naming) {
    bool is_generated = !*naming.name && *naming.prefix;
    r->naming = naming;
    r->name = is_generated ? decide_name(arena, naming.prefix, r->seed + r->attempt) : naming.name;
}

const ProtobufCMessage *request_answer(arena_t *arena, const request_t *r, ProtobufCMessage *obj,
                                       const kind_t **ret_kind) {
    if (streq(r->sub, "scale")) {
        *ret_kind = &scale_kind;
        return scale_of(arena, decide_scaled_kind(r), obj);
    }
    if (streq(r->sub, "token")) {
        *ret_kind = &tokenrequest_kind;
        return obj;
    }
    *ret_kind = r->asked;
    return r->asked == r->stored ? obj : r->asked->from_stored(arena, obj);
}
