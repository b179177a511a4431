#include "actors/apiserver/write/reviews.h"
#include "actors/apiserver/admission/bodies.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/auth/bootstrap_users.h"
#include "actors/apiserver/auth/node_rights.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/selector_clause.h"
#include "runtime/base/budget.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

#define AUTHORIZATION "authorization.k8s.io"

static bool answer(deciding_t *d, ProtobufCMessage *obj) {
    return decide_reply(d, obj, API__OUTCOME__CREATED);
}

// ---- access -------------------------------------------------------------------------------------
// Kubernetes names no kind here.
static bool refuse(deciding_t *d, const field_errors_t *errors) {
    return errors->len == 0 ||
           decide_fail(d, status_invalid(d->arena, AUTHORIZATION, "", "", errors));
}

static void check_selector(field_errors_t *e, const char *name, const char *raw,
                           size_t requirements) {
    const char *path = field_path(e, "spec.resourceAttributes.%s", name);
    if (!is_empty(raw) && requirements)
        field_invalid_str(e, field_path(e, "%s.rawSelector", path), raw,
                          "may not specified at the same time as requirements");
    if (is_empty(raw) && !requirements)
        field_required(e, field_path(e, "%s.requirements", path),
                       arena_printf(e->arena,
                                    "when %s is specified, requirements or rawSelector is required",
                                    path));
}

static void check_selectors(field_errors_t *e, const Authorization__ResourceAttributes *of) {
    const Authorization__FieldSelectorAttributes *fields = of->fieldselector;
    const Authorization__LabelSelectorAttributes *labels = of->labelselector;
    if (fields) check_selector(e, "fieldSelector", fields->rawselector, fields->n_requirements);
    if (labels) check_selector(e, "labelSelector", labels->rawselector, labels->n_requirements);
}

static void check_attributes(field_errors_t *e, const Authorization__ResourceAttributes *resource,
                             const Authorization__NonResourceAttributes *path) {
    if (resource && path)
        field_invalid_raw(e, "spec.nonResourceAttributes",
                          arena_printf(e->arena, "{\"path\":%s,\"verb\":%s}",
                                       field_quoted(e, or_empty(path->path)),
                                       field_quoted(e, or_empty(path->verb))),
                          "cannot be specified in combination with resourceAttributes");
    else if (!resource && !path)
        field_invalid_raw(e, "spec.resourceAttributes", "null",
                          "exactly one of nonResourceAttributes or resourceAttributes must be "
                          "specified");
    if (resource) check_selectors(e, resource);
}

// Only a LocalSubjectAccessReview may say in which namespace it is.
static void check_meta_is_empty(field_errors_t *e, const ProtobufCMessage *obj, bool namespaced) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    bool is_empty_meta = is_empty(meta->name) && is_empty(meta->generatename) &&
                         (namespaced || is_empty(meta->namespace_)) && !meta->n_labels &&
                         !meta->n_annotations && is_empty(meta->uid) && !meta->n_finalizers &&
                         !meta->n_ownerreferences;
    if (!is_empty_meta) field_invalid_raw(e, "metadata", "{}", "must be empty");
}

// Returns the node that the field selector demands, or NULL. No other right depends on a selector.
static const char *read_selectors(deciding_t *d, const Authorization__ResourceAttributes *of) {
    const Authorization__FieldSelectorAttributes *fields = of->fieldselector;
    if (!fields) return NULL;
    for (size_t i = 0; i < fields->n_requirements; i++) {
        const Meta__FieldSelectorRequirement *r = fields->requirements[i];
        if (streq(or_empty(r->key), "spec.nodeName") && streq(or_empty(r->operator_), "In") &&
            r->n_values == 1)
            return r->values[0];
    }
    return field_selector_value(d->arena, fields->rawselector, "spec.nodeName");
}

static Authorization__SubjectAccessReviewStatus *
decide_access(deciding_t *d, const identity_t *who,
              const Authorization__ResourceAttributes *resource,
              const Authorization__NonResourceAttributes *path) {
    access_t what = {0};
    if (resource)
        what = (access_t){.verb = or_empty(resource->verb),
                          .group = resource->group,
                          .plural = or_empty(resource->resource),
                          .subresource = resource->subresource,
                          .ns = resource->namespace_,
                          .name = resource->name,
                          .on_node = read_selectors(d, resource)};
    else if (path)
        what = (access_t){.verb = or_empty(path->verb), .path = or_empty(path->path)};
    Authorization__SubjectAccessReviewStatus *status =
        MSG_NEW(d->arena, Authorization__SubjectAccessReviewStatus,
                authorization__subject_access_review_status__descriptor);
    const rights_t *rights = d->world->rights;
    status->has_allowed = true;
    status->allowed = rights_allow(rights, who, &what);
    const rbac_binding_t *by =
        identity_is_in(who, GROUP_MASTERS) ? NULL : rights_binding(rights, who, &what);
    if (by)
        status->reason =
            arena_printf(d->arena, "RBAC: allowed by %s", rbac_binding_text(d->arena, by, who));
    const char *why =
        !status->allowed && who->node ? node_refusal(rights->nodes, who, &what) : NULL;
    if (!is_empty(why)) status->reason = node_why_text(d->arena, who, &what, why);
    return status;
}

static bool review_self(deciding_t *d, ProtobufCMessage *obj) {
    Authorization__SelfSubjectAccessReview *review = (Authorization__SelfSubjectAccessReview *)obj;
    const Authorization__SelfSubjectAccessReviewSpec *spec = review->spec;
    const Authorization__ResourceAttributes *resource = spec ? spec->resourceattributes : NULL;
    const Authorization__NonResourceAttributes *path = spec ? spec->nonresourceattributes : NULL;
    field_errors_t errors = {.arena = d->arena};
    check_attributes(&errors, resource, path);
    check_meta_is_empty(&errors, obj, false);
    if (!refuse(d, &errors)) return false;
    review->status = decide_access(d, &d->r->who, resource, path);
    return answer(d, obj);
}

static bool review_subject(deciding_t *d, ProtobufCMessage *obj) {
    static const Authorization__SubjectAccessReviewSpec none = {0};
    // The local one has the same fields.
    Authorization__SubjectAccessReview *review = (Authorization__SubjectAccessReview *)obj;
    const Authorization__SubjectAccessReviewSpec *spec = review->spec ? review->spec : &none;
    const Authorization__ResourceAttributes *resource = spec->resourceattributes;
    bool is_local = d->r->stored == &localsubjectaccessreview_kind;
    field_errors_t errors = {.arena = d->arena};
    if (is_local && resource && !streq(or_empty(resource->namespace_), d->r->ns)) {
        field_invalid_str(&errors, "spec.resourceAttributes.namespace",
                          or_empty(resource->namespace_), "must match metadata.namespace");
        return refuse(d, &errors);
    }
    check_attributes(&errors, resource, spec->nonresourceattributes);
    if (is_local && spec->nonresourceattributes)
        field_invalid_raw(&errors, "spec.nonResourceAttributes", "{}",
                          "disallowed on this kind of request");
    if (is_empty(spec->user) && !spec->n_groups)
        field_invalid_str(&errors, "spec.user", "",
                          "at least one of user or group must be specified");
    check_meta_is_empty(&errors, obj, is_local);
    if (!refuse(d, &errors)) return false;
    if (is_local) object_meta(d->arena, obj)->namespace_ = d->r->ns;
    identity_t who = {.user = or_empty(spec->user),
                      .uid = or_empty(spec->uid),
                      .groups = spec->groups,
                      .groups_len = spec->n_groups,
                      .role = "gateway",
                      .is_client = true};
    who.node = identity_node(&who);
    review->status = decide_access(d, &who, resource, spec->nonresourceattributes);
    return answer(d, obj);
}

// ---- rules --------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    Authorization__ResourceRule **resources;
    Authorization__NonResourceRule **paths;
    size_t resources_len, paths_len; // counted first, then filled
} review_rules_t;

static bool count_rule(void *arg, const rbac_binding_t *by, const Rbac__PolicyRule *rule) {
    review_rules_t *rules = arg;
    rules->resources_len += rule->n_resources > 0;
    rules->paths_len += rule->n_nonresourceurls > 0;
    return true;
}

// The rules belong to the index, which lives longer than this decision.
static bool add_rule(void *arg, const rbac_binding_t *by, const Rbac__PolicyRule *rule) {
    review_rules_t *rules = arg;
    if (rule->n_resources) {
        Authorization__ResourceRule *r = MSG_NEW(rules->arena, Authorization__ResourceRule,
                                                 authorization__resource_rule__descriptor);
        r->verbs = rule->verbs, r->n_verbs = rule->n_verbs;
        r->apigroups = rule->apigroups, r->n_apigroups = rule->n_apigroups;
        r->resources = rule->resources, r->n_resources = rule->n_resources;
        r->resourcenames = rule->resourcenames, r->n_resourcenames = rule->n_resourcenames;
        rules->resources[rules->resources_len++] = r;
    }
    if (rule->n_nonresourceurls) {
        Authorization__NonResourceRule *r = MSG_NEW(rules->arena, Authorization__NonResourceRule,
                                                    authorization__non_resource_rule__descriptor);
        r->verbs = rule->verbs, r->n_verbs = rule->n_verbs;
        r->nonresourceurls = rule->nonresourceurls, r->n_nonresourceurls = rule->n_nonresourceurls;
        rules->paths[rules->paths_len++] = r;
    }
    return true;
}

static bool review_rules(deciding_t *d, ProtobufCMessage *obj) {
    Authorization__SelfSubjectRulesReview *review = (Authorization__SelfSubjectRulesReview *)obj;
    const char *ns = review->spec ? or_empty(review->spec->namespace_) : "";
    if (!*ns) return decide_fail(d, status_bad_request(d->arena, "no namespace on request"));
    review_rules_t rules = {.arena = d->arena};
    const rbac_index_t *rbac = d->world->rights->rbac;
    if (rbac) rbac_index_visit(rbac, &d->r->who, ns, count_rule, &rules);
    rules.resources = ARENA_ARRAY(d->arena, Authorization__ResourceRule *, rules.resources_len + 1);
    rules.paths = ARENA_ARRAY(d->arena, Authorization__NonResourceRule *, rules.paths_len + 1);
    rules.resources_len = rules.paths_len = 0;
    if (rbac) rbac_index_visit(rbac, &d->r->who, ns, add_rule, &rules);
    Authorization__SubjectRulesReviewStatus *status =
        MSG_NEW(d->arena, Authorization__SubjectRulesReviewStatus,
                authorization__subject_rules_review_status__descriptor);
    status->resourcerules = rules.resources, status->n_resourcerules = rules.resources_len;
    status->nonresourcerules = rules.paths, status->n_nonresourcerules = rules.paths_len;
    review->status = status;
    object_meta(d->arena, obj)->n_managedfields = 0; // it is another object, without the question
    review->spec = MSG_NEW(d->arena, Authorization__SelfSubjectRulesReviewSpec,
                           authorization__self_subject_rules_review_spec__descriptor);
    return answer(d, obj);
}

// ---- users --------------------------------------------------------------------------------------
static int by_key(const void *a, const void *b) {
    return strcmp((*(Api__Extra *const *)a)->key, (*(Api__Extra *const *)b)->key);
}

static Authentication__UserInfo *user_info(arena_t *arena, const identity_t *who) {
    Authentication__UserInfo *user =
        MSG_NEW(arena, Authentication__UserInfo, authentication__user_info__descriptor);
    user->username = who->user;
    user->uid = who->uid;
    user->groups = (const char **)who->groups;
    user->n_groups = who->groups_len;
    user->n_extra = who->extra_len;
    user->extra = ARENA_ARRAY(arena, Authentication__UserInfo__ExtraEntry *, who->extra_len + 1);
    Api__Extra **sorted = ARENA_ARRAY(arena, Api__Extra *, who->extra_len + 1);
    for (size_t i = 0; i < who->extra_len; i++) sorted[i] = who->extra[i];
    budget_sort(sorted, who->extra_len, sizeof *sorted, by_key);
    for (size_t i = 0; i < who->extra_len; i++) {
        Authentication__UserInfo__ExtraEntry *entry =
            MSG_NEW(arena, Authentication__UserInfo__ExtraEntry,
                    authentication__user_info__extra_entry__descriptor);
        entry->key = sorted[i]->key;
        entry->value =
            MSG_NEW(arena, Authentication__ExtraValue, authentication__extra_value__descriptor);
        entry->value->items = sorted[i]->values;
        entry->value->n_items = sorted[i]->n_values;
        user->extra[i] = entry;
    }
    return user;
}

static bool review_user(deciding_t *d, ProtobufCMessage *obj) {
    Authentication__SelfSubjectReview *review = (Authentication__SelfSubjectReview *)obj;
    object_meta(d->arena, obj)->creationtimestamp = time_new(d->arena, d->world->now_wall_ms);
    review->status = MSG_NEW(d->arena, Authentication__SelfSubjectReviewStatus,
                             authentication__self_subject_review_status__descriptor);
    review->status->userinfo = user_info(d->arena, &d->r->who);
    return answer(d, obj);
}

// The audiences that both the token and the question name.
static void set_audiences(arena_t *arena, Authentication__TokenReviewStatus *status,
                          const Authentication__TokenReviewSpec *spec, const token_claims_t *claims,
                          config_strings_t api) {
    status->audiences = ARENA_ARRAY(arena, const char *, claims->audiences_len + 1);
    names_t asked = names_of(arena, spec->audiences, spec->n_audiences, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < claims->audiences_len; i++) {
        bool is_asked = !spec->n_audiences && str_list_has(api.at, api.len, claims->audiences[i]);
        is_asked &= !status->n_audiences || !streq(claims->audiences[i], TOKEN_ALIAS);
        is_asked |= names_has(&asked, claims->audiences[i]);
        if (is_asked) status->audiences[status->n_audiences++] = claims->audiences[i];
    }
}

static const char *other_audience(arena_t *arena, const Authentication__TokenReviewSpec *spec,
                                  const token_claims_t *claims) {
    static const char *const api[] = {TOKEN_ISSUER};
    text_t out = {.arena = arena};
    text_add(&out, "[invalid bearer token, token audiences ");
    policy_words(&out, claims->audiences, claims->audiences_len, true);
    text_add(&out, " is invalid for the target audiences ");
    if (spec->n_audiences)
        policy_words(&out, spec->audiences, spec->n_audiences, true);
    else
        policy_words(&out, api, LENGTH_OF(api), true);
    text_addc(&out, ']');
    return text_str(&out);
}

// Finds the user of a token that names no audience: a bootstrap token, or one that the gateway
// knows.
static bool find_api_user(deciding_t *d, const char *token, identity_t *ret_who) {
    const world_t *world = d->world;
    const Api__Identity *known = d->r->create->reviewed;
    if (known) {
        *ret_who = (identity_t){.user = known->user,
                                .uid = known->uid,
                                .groups = known->groups,
                                .groups_len = known->n_groups,
                                .extra = known->extra,
                                .extra_len = known->n_extra};
        return true;
    }
    if (!bootstrap_token_is(token)) return false;
    const ProtobufCMessage *secret = world->find(world->lookup_arg, &secret_kind, "kube-system",
                                                 bootstrap_token_object(d->arena, token));
    return bootstrap_user(d->arena, token, (const Core__Secret *)secret, world->now_wall_ms,
                          ret_who);
}

static token_check_t check_token(deciding_t *d, const Authentication__TokenReviewSpec *spec,
                                 token_claims_t *ret_claims, identity_t *ret_who) {
    if (find_api_user(d, spec->token, ret_who)) {
        const config_strings_t api = tokens_api_audiences(d->arena, d->world->tokens);
        *ret_claims = (token_claims_t){.audiences = api.at, .audiences_len = api.len};
        bool is_for_api = !spec->n_audiences;
        for (size_t i = 0; i < spec->n_audiences; i++)
            is_for_api |= str_list_has(api.at, api.len, spec->audiences[i]);
        return is_for_api ? TOKEN_OK : TOKEN_OTHER_AUDIENCE;
    }
    if (!d->world->tokens) return TOKEN_INVALID;
    token_check_t check = tokens_check(d->arena, d->world->tokens, spec->token, spec->audiences,
                                       spec->n_audiences, ret_claims);
    if (check == TOKEN_OK) *ret_who = token_identity(d->arena, ret_claims);
    return check;
}

static bool review_token(deciding_t *d, ProtobufCMessage *obj) {
    Authentication__TokenReview *review = (Authentication__TokenReview *)obj;
    const Authentication__TokenReviewSpec *spec = review->spec;
    if (!spec || is_empty(spec->token))
        return decide_fail(d, status_bad_request(d->arena, "token is required for TokenReview in "
                                                           "authentication"));
    Authentication__TokenReviewStatus *status =
        MSG_NEW(d->arena, Authentication__TokenReviewStatus,
                authentication__token_review_status__descriptor);
    review->status = status;
    status->user =
        MSG_NEW(d->arena, Authentication__UserInfo, authentication__user_info__descriptor);
    token_claims_t claims;
    identity_t who;
    token_check_t check = check_token(d, spec, &claims, &who);
    if (check == TOKEN_OK) {
        status->has_authenticated = status->authenticated = true;
        status->user = user_info(d->arena, &who);
        set_audiences(d->arena, status, spec, &claims,
                      tokens_api_audiences(d->arena, d->world->tokens));
    } else {
        status->error = check == TOKEN_INVALID ? "invalid bearer token"
                                               : other_audience(d->arena, spec, &claims);
    }
    return answer(d, obj);
}

// ---- all of them --------------------------------------------------------------------------------
bool review_answer(deciding_t *d) {
    static const struct {
        const kind_t *kind;
        bool (*answer)(deciding_t *d, ProtobufCMessage *obj);
    } rows[] = {{&selfsubjectreview_kind, review_user},
                {&tokenreview_kind, review_token},
                {&selfsubjectaccessreview_kind, review_self},
                {&selfsubjectrulesreview_kind, review_rules},
                {&subjectaccessreview_kind, review_subject},
                {&localsubjectaccessreview_kind, review_subject}};
    ProtobufCMessage *obj = d->r->made;
    if (!obj) obj = decide_unpack(d, d->r->asked, d->r->create->object);
    if (!obj) return false;
    object_meta(d->arena, obj);
    own_update(d, d->r->asked, NULL, obj);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].kind == d->r->stored) return rows[i].answer(d, obj);
    return decide_fail_err(d, ERR_INTERNAL, "a review that has no answer");
}

bool review_token_request(deciding_t *d) {
    ProtobufCMessage *obj = decide_unpack(d, &tokenrequest_kind, d->r->create->object);
    if (!obj) return false;
    decide_defaults(d, &tokenrequest_kind, obj);
    own_update(d, &tokenrequest_kind, NULL, obj);
    admitted_body_t body = {&tokenrequest_kind, obj};
    if (!body_mutate(d, &body)) return false;
    obj = body.obj;
    if (!node_restriction_check_token(d, (const Authentication__TokenRequest *)obj)) return false;
    if (!d->present->exists) return decide_not_found(d);
    const Meta__ObjectMeta *account = object_meta_read(d->present->obj);
    const token_request_t of = {
        .ns = d->r->ns, .account = d->r->name, .account_uid = account->uid, .id = decide_uuid(d)};
    Meta__Status *status = tokens_prepare(d->arena, &of, (Authentication__TokenRequest *)obj);
    if (status) return decide_fail(d, status);
    if (!body_validate(d, &body)) return false;
    static const tokens_t none = {0};
    const tokens_t *tokens = d->world->tokens ? d->world->tokens : &none;
    status = tokens_request(d->arena, tokens, &of, (Authentication__TokenRequest *)obj);
    return status ? decide_fail(d, status) : answer(d, obj);
}
