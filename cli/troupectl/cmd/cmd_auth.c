// auth: who am I, and what may I do? create token: a token of a service account.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/make/make_rbac.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/api/helpers/policy_rules.h"

// ---- whoami -------------------------------------------------------------------------------------
static int whoami(ctl_t *ctl) {
    ProtobufCMessage *review = msg_new(&ctl->arena, selfsubjectreview_kind.type), *answer;
    failure_t failure;
    if (ctl_create(ctl, &selfsubjectreview_kind, "", review, &answer, &failure))
        return refuse_failure(&failure);
    if (ctl->o.output) return print_objects(ctl, &selfsubjectreview_kind, &answer, 1, false);
    const Authentication__SelfSubjectReviewStatus *status =
        ((const Authentication__SelfSubjectReview *)answer)->status;
    const Authentication__UserInfo *user = status ? status->userinfo : NULL;
    if (!user) return refuse("the server named no user");
    text_t groups = {.arena = &ctl->arena};
    policy_words(&groups, user->groups, user->n_groups, false);
    printf("ATTRIBUTE   VALUE\nUsername    %s\n", or_empty(user->username));
    if (!is_empty(user->uid)) printf("UID         %s\n", user->uid);
    printf("Groups      %s\n", text_str(&groups));
    return 0;
}

// ---- can-i --------------------------------------------------------------------------------------
// "pods/web": an object, as kubectl has it; a subresource is a flag.
static Authorization__ResourceAttributes *read_resource(ctl_t *ctl, const char *verb,
                                                        const char *typed) {
    const char *name;
    const kind_t *k = make_resource(&ctl->arena, ctl_scheme(ctl), typed, &name);
    if (!k && !streq(typed, "*"))
        fprintf(stderr, "Warning: the server doesn't have a resource type '%s'\n\n", typed);
    if (k && !k->namespaced)
        fprintf(stderr, "Warning: resource '%s' is not namespace scoped%s%s%s\n\n", k->plural,
                *k->group ? " in group '" : "", k->group, *k->group ? "'" : "");
    Authorization__ResourceAttributes *r = MSG_NEW(&ctl->arena, Authorization__ResourceAttributes,
                                                   authorization__resource_attributes__descriptor);
    r->verb = verb;
    r->group = k ? k->group : streq(typed, "*") ? "*" : "";
    r->resource = k ? k->plural : typed;
    r->subresource = ctl->o.subresource;
    r->name = name;
    r->namespace_ = ctl->o.all_namespaces || (k && !k->namespaced) ? "" : ctl_namespace(ctl);
    return r;
}

static Authorization__NonResourceAttributes *read_path(ctl_t *ctl, const char *verb,
                                                       const char *path) {
    Authorization__NonResourceAttributes *p =
        MSG_NEW(&ctl->arena, Authorization__NonResourceAttributes,
                authorization__non_resource_attributes__descriptor);
    p->verb = verb;
    p->path = path;
    return p;
}

// --as asks for another user: it is in the groups that the API server would give it.
static void set_user(ctl_t *ctl, Authorization__SubjectAccessReviewSpec *spec) {
    static const char account[] = "system:serviceaccount:";
    const words_t *asked = &ctl->o.as_group;
    spec->user = ctl->o.as;
    spec->groups = ARENA_ARRAY(&ctl->arena, const char *, asked->len + 3);
    for (size_t i = 0; i < asked->len; i++) spec->groups[spec->n_groups++] = asked->at[i];
    if (has_prefix(ctl->o.as, account) && !asked->len) {
        const char *ns = ctl->o.as + strlen(account);
        spec->groups[spec->n_groups++] = "system:serviceaccounts";
        spec->groups[spec->n_groups++] =
            arena_printf(&ctl->arena, "system:serviceaccounts:%.*s", (int)strcspn(ns, ":"), ns);
    }
    spec->groups[spec->n_groups++] = "system:authenticated";
}

static int can_i(ctl_t *ctl) {
    if (ctl->words.len != 3)
        return refuse(
            "you must specify two arguments: verb resource or verb resource/resourceName");
    const char *verb = ctl->words.at[1], *what = ctl->words.at[2];
    bool is_path = *what == '/';
    Authorization__SubjectAccessReview *review =
        MSG_NEW(&ctl->arena, Authorization__SubjectAccessReview,
                authorization__subject_access_review__descriptor);
    Authorization__SubjectAccessReviewSpec *spec = review->spec =
        MSG_NEW(&ctl->arena, Authorization__SubjectAccessReviewSpec,
                authorization__subject_access_review_spec__descriptor);
    if (is_path)
        spec->nonresourceattributes = read_path(ctl, verb, what);
    else
        spec->resourceattributes = read_resource(ctl, verb, what);
    const kind_t *k = ctl->o.as ? &subjectaccessreview_kind : &selfsubjectaccessreview_kind;
    ProtobufCMessage *question = &review->base, *answer;
    if (ctl->o.as) {
        set_user(ctl, spec);
    } else {
        Authorization__SelfSubjectAccessReview *self = msg_new(&ctl->arena, k->type);
        self->spec = MSG_NEW(&ctl->arena, Authorization__SelfSubjectAccessReviewSpec,
                             authorization__self_subject_access_review_spec__descriptor);
        self->spec->resourceattributes = spec->resourceattributes;
        self->spec->nonresourceattributes = spec->nonresourceattributes;
        question = &self->base;
    }
    failure_t failure;
    if (ctl_create(ctl, k, "", question, &answer, &failure)) return refuse_failure(&failure);
    const Authorization__SubjectAccessReviewStatus *status =
        ctl->o.as ? ((const Authorization__SubjectAccessReview *)answer)->status
                  : ((const Authorization__SelfSubjectAccessReview *)answer)->status;
    bool is_allowed = status && status->allowed;
    if (!ctl->o.quiet) puts(is_allowed ? "yes" : "no");
    return is_allowed ? 0 : EXIT_FAILED;
}

int cmd_auth(ctl_t *ctl) {
    const char *what = ctl->words.len ? ctl->words.at[0] : "";
    if (streq(what, "whoami")) return whoami(ctl);
    if (streq(what, "can-i")) return can_i(ctl);
    if (streq(what, "reconcile")) return auth_reconcile(ctl);
    return refuse("want: troupectl auth can-i VERB TYPE, auth whoami, or auth reconcile -f FILE");
}

// ---- create token -------------------------------------------------------------------------------
int create_token(ctl_t *ctl) {
    if (ctl->words.len != 2) return refuse("want: troupectl create token SERVICE_ACCOUNT");
    arena_t *arena = &ctl->arena;
    Authentication__TokenRequest *request =
        MSG_NEW(arena, Authentication__TokenRequest, authentication__token_request__descriptor);
    request->spec = MSG_NEW(arena, Authentication__TokenRequestSpec,
                            authentication__token_request_spec__descriptor);
    request->spec->audiences = ctl->o.audience.at;
    request->spec->n_audiences = ctl->o.audience.len;
    int64_t ms;
    if (ctl->o.duration) {
        if (!parse_duration_ms(ctl->o.duration, &ms) || ms < 1000)
            return refuse("--duration must be a time such as 10m or 1h");
        request->spec->has_expirationseconds = true;
        request->spec->expirationseconds = ms / 1000;
    }
    bytes_t packed = msg_pack(arena, &request->base);
    Api__Resource resource;
    resource_fill(&resource, &serviceaccount_kind, ctl_namespace(ctl), ctl->words.at[1]);
    resource.subresource = "token";
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    void *reply;
    failure_t failure;
    if (ctl_ask(ctl, &create.base, &api__reply__descriptor, &reply, &failure))
        return refuse_failure(&failure);
    ProtobufCMessage *answer =
        ctl_unpack(ctl, &tokenrequest_kind, ((const Api__Reply *)reply)->object, &failure);
    if (!answer) return refuse_failure(&failure);
    if (ctl->o.output) return print_objects(ctl, &tokenrequest_kind, &answer, 1, false);
    const Authentication__TokenRequest *made = (const Authentication__TokenRequest *)answer;
    puts(made->status ? or_empty(made->status->token) : "");
    return 0;
}
