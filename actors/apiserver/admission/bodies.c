#include "actors/apiserver/admission/bodies.h"
#include "actors/apiserver/admission/plugins.h"

static deciding_t decision_on(const deciding_t *d, const admitted_body_t *body) {
    deciding_t on_body = *d;
    on_body.change = body->old ? CHANGE_UPDATE : CHANGE_CREATE;
    on_body.body_kind = body->kind;
    on_body.obj = body->obj;
    on_body.old = body->old;
    return on_body;
}

bool body_mutate(deciding_t *d, admitted_body_t *body) {
    Meta__ObjectMeta *meta = object_meta(d->arena, body->obj);
    if (!is_empty(meta->namespace_) && *d->r->ns && !streq(meta->namespace_, d->r->ns))
        return decide_fail(d, status_bad_request(d->arena,
                                                 "the namespace of the provided object does not "
                                                 "match the namespace sent on the request"));
    if (*d->r->ns) meta->namespace_ = d->r->ns;
    deciding_t on_body = decision_on(d, body);
    bool goes_on = policies_and_webhooks_mutate(&on_body);
    body->obj = on_body.obj;
    d->warnings = on_body.warnings;
    return goes_on;
}

bool body_validate(deciding_t *d, const admitted_body_t *body) {
    deciding_t on_body = decision_on(d, body);
    bool goes_on = policies_validate(&on_body) && webhooks_validate(&on_body);
    d->warnings = on_body.warnings;
    return goes_on;
}
