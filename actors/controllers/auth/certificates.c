// certificates - approves, signs and cleans CertificateSigningRequests (certificates_plan.h). A key
// is a request's name.
#include "actors/controllers/auth/certificates_plan.h"
#include "actors/controllers/rows.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"

enum {
    CA_RETRY_MS = 5 * 1000,      // the first start of a gateway makes the CA
    RIGHTS_AGAIN_MS = 60 * 1000, // a user without the right may be given it
};

enum { REQUESTS };
static const follow_t follows[] = {
    [REQUESTS] = {"certificates.k8s.io", "v1", "CertificateSigningRequest"},
    {0},
};

typedef Certificates__CertificateSigningRequest signer_csr_t;
typedef Certificates__CertificateSigningRequestStatus signer_status_t;
typedef Certificates__CertificateSigningRequestCondition signer_condition_t;

typedef struct {
    bool is_asked[CSR_RIGHTS], may[CSR_RIGHTS];
    csr_right_t asks; // the question that is under way
    int64_t asked_ms;
} signer_memory_t;

static void start(controller_t *c) { controller_touch_each(c, REQUESTS); }

// ---- rights -------------------------------------------------------------------------------------
// May the user that made the request have such a certificate without an administrator?
static void ask_right(controller_t *c, const Certificates__CertificateSigningRequestSpec *spec,
                      csr_right_t right) {
    Authorization__ResourceAttributes what = AUTHORIZATION__RESOURCE_ATTRIBUTES__INIT;
    Authorization__SubjectAccessReviewSpec who = AUTHORIZATION__SUBJECT_ACCESS_REVIEW_SPEC__INIT;
    Authorization__SubjectAccessReview review = AUTHORIZATION__SUBJECT_ACCESS_REVIEW__INIT;
    what.verb = "create";
    what.group = "certificates.k8s.io";
    what.resource = "certificatesigningrequests";
    what.subresource = csr_right_names[right];
    who.resourceattributes = &what;
    who.user = spec->username;
    who.uid = spec->uid;
    who.groups = spec->groups;
    who.n_groups = spec->n_groups;
    review.spec = &who;
    controller_create(c, &subjectaccessreview_kind, &review.base);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->kind != &subjectaccessreview_kind || !obj) return;
    const Authorization__SubjectAccessReview *review =
        (const Authorization__SubjectAccessReview *)obj;
    signer_memory_t *memory = controller_memory(c, w->key);
    memory->is_asked[memory->asks] = true;
    memory->may[memory->asks] = review->status && review->status->allowed;
    memory->asked_ms = actor_now_ms(controller_actor(c));
    controller_touch(c, w->key);
}

// ---- the status ---------------------------------------------------------------------------------
static signer_status_t *with_condition(arena_t *arena, const signer_csr_t *csr, const char *type,
                                       const char *reason, const char *message) {
    signer_status_t *status =
        csr->status ? arena_dup(arena, csr->status, sizeof *csr->status)
                    : MSG_NEW(arena, signer_status_t,
                              certificates__certificate_signing_request_status__descriptor);
    signer_condition_t *c =
        MSG_NEW(arena, signer_condition_t,
                certificates__certificate_signing_request_condition__descriptor);
    c->type = type;
    c->status = "True";
    c->reason = reason;
    c->message = message;
    REPEATED_ADD(arena, status, conditions, c);
    return status;
}

static void approve(controller_t *c, const signer_csr_t *csr, const char *message) {
    signer_csr_t *approved = arena_dup(controller_arena(c), csr, sizeof *csr);
    approved->status =
        with_condition(controller_arena(c), csr, "Approved", "AutoApproved", message);
    controller_update(c, controller_kind(c, REQUESTS), "approval", &approved->base);
}

// ---- signing ------------------------------------------------------------------------------------
// The CA is read for each certificate: a rotation may have replaced it.
static void sign(controller_t *c, const char *key, const signer_csr_t *csr, const pkcs10_t *request,
                 int64_t seconds) {
    if (is_empty(controller_args(c)->pki_dir)) return; // another program may sign it
    CLEANUP(pki_close) pki_ca_t *ca = NULL;
    why_t why;
    if (pki_open(controller_args(c)->pki_dir, &ca, &why)) {
        log_warn("controllers", "no certificate can be signed: %s", why.text);
        controller_touch_after(c, key, CA_RETRY_MS);
        return;
    }
    const pkcs10_terms_t terms = {csr->spec->usages, csr->spec->n_usages, seconds};
    char *pem;
    if (pkcs10_sign(ca, request, &terms, &pem, &why)) {
        log_warn("controllers", "CertificateSigningRequest %s: %s", key, why.text);
        controller_retry(c);
        return;
    }
    signer_status_t *status = arena_dup(controller_arena(c), csr->status, sizeof *csr->status);
    status->has_certificate = true;
    status->certificate = (ProtobufCBinaryData){strlen(pem), (uint8_t *)pem};
    controller_write_status(c, REQUESTS, &csr->base, &status->base);
    free(pem);
}

// ---- one request --------------------------------------------------------------------------------
static void act(controller_t *c, const record_t *r, const csr_view_t *view,
                const csr_plan_t *plan) {
    signer_memory_t *memory = controller_memory(c, r->key);
    const api_delete_options_t options = {.uid = r->uid};
    switch (plan->step) {
    case CSR_WAIT: break;
    case CSR_ASK:
        memory->asks = plan->right;
        ask_right(c, view->csr->spec, plan->right);
        break;
    case CSR_APPROVE: approve(c, view->csr, plan->message); break;
    case CSR_SIGN: sign(c, r->key, view->csr, view->request, plan->seconds); break;
    case CSR_FAIL:
        controller_write_status(c, REQUESTS, r->object,
                                &with_condition(controller_arena(c), view->csr, "Failed",
                                                "SignerValidationFailure", plan->message)
                                     ->base);
        break;
    case CSR_DELETE:
        controller_delete(c, controller_kind(c, REQUESTS), NULL, r->name, &options);
        break;
    }
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, REQUESTS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    arena_t *arena = controller_arena(c);
    signer_memory_t *memory = controller_memory(c, key);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    bool is_refused = memory->is_asked[CSR_ANY_NODE] && !memory->may[CSR_ANY_NODE];
    if (is_refused && now_ms - memory->asked_ms >= RIGHTS_AGAIN_MS) *memory = (signer_memory_t){0};
    const signer_csr_t *csr = RECORD_AS(signer_csr_t, r);
    pkcs10_t request;
    why_t why = {0};
    csr_view_t view = {.csr = csr, .now_wall_ms = actor_wall_ms(controller_actor(c))};
    bool is_readable = csr->spec && !pkcs10_parse(arena, csr->spec->request.data,
                                                  csr->spec->request.len, &request, &why);
    view.request = is_readable ? &request : NULL;
    view.fault = why.text;
    if (csr->status && csr->status->certificate.len)
        view.ends_wall_ms =
            pki_ends_wall_ms(csr->status->certificate.data, csr->status->certificate.len);
    memcpy(view.is_asked, memory->is_asked, sizeof view.is_asked);
    memcpy(view.may, memory->may, sizeof view.may);
    csr_plan_t plan = csr_plan(arena, &view);
    if (plan.again_ms) controller_touch_after(c, key, plan.again_ms);
    if (is_refused && plan.step == CSR_WAIT) controller_touch_after(c, key, RIGHTS_AGAIN_MS);
    act(c, r, &view, &plan);
}

const controller_def_t certificates_controller = {
    .name = "certificate-controller",
    .memory_size = sizeof(signer_memory_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
