// reviews - questions to the API server that look like objects: created, answered, never stored.
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

#define REVIEW(row, group_, name_, plural_, singular_, namespaced_, type_) \
    const kind_t row = {                                                   \
        .group = group_ ".k8s.io",                                         \
        .version = "v1",                                                   \
        .name = (name_),                                                   \
        .plural = (plural_),                                               \
        .singular = (singular_),                                           \
        .verbs = "create",                                                 \
        .namespaced = (namespaced_),                                       \
        .strategy = STRATEGY_ANSWERED,                                     \
        .type = &(type_),                                                  \
        .defaults = meta_defaults,                                         \
        .prepare_create = plain_prepare_create,                            \
        .prepare_update = plain_prepare_update,                            \
    }

REVIEW(selfsubjectreview_kind, "authentication", "SelfSubjectReview", "selfsubjectreviews",
       "selfsubjectreview", false, authentication__self_subject_review__descriptor);
REVIEW(tokenreview_kind, "authentication", "TokenReview", "tokenreviews", "tokenreview", false,
       authentication__token_review__descriptor);
REVIEW(localsubjectaccessreview_kind, "authorization", "LocalSubjectAccessReview",
       "localsubjectaccessreviews", "localsubjectaccessreview", true,
       authorization__local_subject_access_review__descriptor);
REVIEW(selfsubjectaccessreview_kind, "authorization", "SelfSubjectAccessReview",
       "selfsubjectaccessreviews", "selfsubjectaccessreview", false,
       authorization__self_subject_access_review__descriptor);
REVIEW(selfsubjectrulesreview_kind, "authorization", "SelfSubjectRulesReview",
       "selfsubjectrulesreviews", "selfsubjectrulesreview", false,
       authorization__self_subject_rules_review__descriptor);
REVIEW(subjectaccessreview_kind, "authorization", "SubjectAccessReview", "subjectaccessreviews",
       "subjectaccessreview", false, authorization__subject_access_review__descriptor);

static void tokenrequest_defaults(arena_t *arena, ProtobufCMessage *obj) {
    enum { SECONDS_DEFAULT = 3600 };
    Authentication__TokenRequest *request = (Authentication__TokenRequest *)obj;
    object_meta(arena, obj);
    if (!request->spec)
        request->spec = MSG_NEW(arena, Authentication__TokenRequestSpec,
                                authentication__token_request_spec__descriptor);
    if (!request->spec->has_expirationseconds)
        SET_NUM(request->spec, expirationseconds, SECONDS_DEFAULT);
}

const kind_t tokenrequest_kind = {
    .group = "authentication.k8s.io",
    .version = "v1",
    .name = "TokenRequest",
    .singular = "tokenrequest",
    .namespaced = true,
    .type = &authentication__token_request__descriptor,
    .defaults = tokenrequest_defaults,
};
