#include "actors/controllers/auth/certificates_plan.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/repeated.h"

enum {
    HOUR_MS = 60 * 60 * 1000,
    PENDING_MS = 24 * HOUR_MS, // a request that is not decided is kept so long
    DECIDED_MS = HOUR_MS,      // … one that is over
    SECONDS_MIN = 10 * 60,
    SECONDS_MAX = 365 * 24 * 60 * 60,
};
#define SIGNER_CLIENT  "kubernetes.io/kube-apiserver-client"
#define SIGNER_KUBELET "kubernetes.io/kube-apiserver-client-kubelet"
#define SIGNER_SERVING "kubernetes.io/kubelet-serving"
#define NODE_PREFIX    "system:node:"

typedef Certificates__CertificateSigningRequestSpec csr_plan_spec_t;
typedef Certificates__CertificateSigningRequestCondition csr_plan_condition_t;

const char *const csr_right_names[CSR_RIGHTS] = {[CSR_OWN_NODE] = "selfnodeclient",
                                                 [CSR_ANY_NODE] = "nodeclient"};

// ---- usages -------------------------------------------------------------------------------------
// Exactly these; "key encipherment" may be missing, as for keys that are not RSA.
static bool has_usages(const csr_plan_spec_t *spec, const char *auth) {
    size_t encipherment = REPEATED_HAS(spec, usages, "key encipherment");
    return REPEATED_HAS(spec, usages, auth) && REPEATED_HAS(spec, usages, "digital signature") &&
           spec->n_usages == 2 + encipherment;
}

// ---- what the signers accept ---------------------------------------------------------------------
static bool is_of_nodes(const pkcs10_t *r) {
    return r->organizations_len == 1 && streq(r->organizations[0], "system:nodes");
}

// NULL: accepted.
static const char *check_client(arena_t *arena, const csr_plan_spec_t *spec, const pkcs10_t *r) {
    for (size_t i = 0; i < spec->n_usages; i++) {
        const char *u = spec->usages[i];
        if (!streq(u, "digital signature") && !streq(u, "key encipherment") &&
            !streq(u, "client auth"))
            return arena_printf(arena, "invalid usage for client certificate: %s", u);
    }
    return REPEATED_HAS(spec, usages, "client auth")
               ? NULL
               : "missing required usage for client certificate: client auth";
}

static const char *check_kubelet(arena_t *arena, const csr_plan_spec_t *spec, const pkcs10_t *r) {
    return !is_of_nodes(r)      ? "subject organization is not system:nodes"
           : r->names_hosts     ? "DNS subjectAltNames are not allowed"
           : r->names_emails    ? "Email subjectAltNames are not allowed"
           : r->names_addresses ? "IP subjectAltNames are not allowed"
           : r->names_uris      ? "URI subjectAltNames are not allowed"
           : !has_prefix(r->common_name, NODE_PREFIX)
               ? "subject common name does not begin with system:node:"
           : !has_usages(spec, "client auth")
               ? "usages did not match [client auth digital signature key encipherment]"
               : NULL;
}

static const char *check_serving(arena_t *arena, const csr_plan_spec_t *spec, const pkcs10_t *r) {
    return !is_of_nodes(r)                          ? "subject organization is not system:nodes"
           : !r->names_hosts && !r->names_addresses ? "DNS or IP subjectAltName is required"
           : r->names_emails                        ? "Email subjectAltNames are not allowed"
           : r->names_uris                          ? "URI subjectAltNames are not allowed"
           : !has_usages(spec, "server auth")
               ? "usages did not match [digital signature key encipherment server auth]"
           : !has_prefix(r->common_name, NODE_PREFIX)
               ? "subject common name does not begin with system:node:"
               : NULL;
}

static const struct {
    const char *name;
    const char *(*check)(arena_t *arena, const csr_plan_spec_t *spec, const pkcs10_t *r);
} signers[] = {
    {SIGNER_CLIENT, check_client},
    {SIGNER_KUBELET, check_kubelet},
    {SIGNER_SERVING, check_serving},
};

// ---- age ----------------------------------------------------------------------------------------
static const csr_plan_condition_t *condition_of(const csr_view_t *v, const char *type) {
    const Certificates__CertificateSigningRequestStatus *status = v->csr->status;
    return CONDITION_OF(status, type);
}

static bool is_signed(const csr_view_t *v) {
    return v->csr->status && v->csr->status->certificate.len > 0;
}

// When it is old; 0: never.
static int64_t old_at_ms(const csr_view_t *v) {
    static const char *const ends[] = {"Denied", "Failed", "Approved"};
    const Certificates__CertificateSigningRequestStatus *status = v->csr->status;
    if (!status || !status->n_conditions)
        return time_wall_ms(object_meta_read(&v->csr->base)->creationtimestamp) + PENDING_MS;
    int64_t at_ms = is_signed(v) ? v->ends_wall_ms : 0;
    for (size_t i = 0; i < LENGTH_OF(ends); i++) {
        const csr_plan_condition_t *c = condition_of(v, ends[i]);
        int64_t since_ms = c ? time_wall_ms(c->lastupdatetime) : 0;
        bool is_over = since_ms && (!streq(ends[i], "Approved") || is_signed(v));
        if (is_over && (!at_ms || since_ms + DECIDED_MS < at_ms)) at_ms = since_ms + DECIDED_MS;
    }
    return at_ms;
}

// ---- the next step ------------------------------------------------------------------------------
static csr_plan_t approve(arena_t *arena, const csr_view_t *v) {
    static const char *const texts[CSR_RIGHTS] = {
        [CSR_OWN_NODE] =
            "Auto approving self kubelet client certificate after SubjectAccessReview.",
        [CSR_ANY_NODE] = "Auto approving kubelet client certificate after SubjectAccessReview."};
    const csr_plan_spec_t *spec = v->csr->spec;
    bool is_kubelet = v->request && streq(or_empty(spec->signername), SIGNER_KUBELET) &&
                      !check_kubelet(arena, spec, v->request);
    for (csr_right_t right = 0; is_kubelet && right < CSR_RIGHTS; right++) {
        if (right == CSR_OWN_NODE && !streq(or_empty(spec->username), v->request->common_name))
            continue;
        if (!v->is_asked[right]) return (csr_plan_t){.step = CSR_ASK, .right = right};
        if (v->may[right]) return (csr_plan_t){.step = CSR_APPROVE, .message = texts[right]};
    }
    return (csr_plan_t){0};
}

static csr_plan_t sign(arena_t *arena, const csr_view_t *v) {
    const csr_plan_spec_t *spec = v->csr->spec;
    size_t i = 0;
    while (i < LENGTH_OF(signers) && !streq(or_empty(spec->signername), signers[i].name)) i++;
    if (i == LENGTH_OF(signers)) return (csr_plan_t){0}; // another program signs it
    const char *fault = v->request ? signers[i].check(arena, spec, v->request) : v->fault;
    if (fault) return (csr_plan_t){.step = CSR_FAIL, .message = fault};
    int64_t seconds = spec->has_expirationseconds ? spec->expirationseconds : SECONDS_MAX;
    return (csr_plan_t){.step = CSR_SIGN,
                        .seconds = seconds < SECONDS_MIN   ? SECONDS_MIN
                                   : seconds > SECONDS_MAX ? SECONDS_MAX
                                                           : seconds};
}

csr_plan_t csr_plan(arena_t *arena, const csr_view_t *view) {
    int64_t old_ms = old_at_ms(view);
    if (old_ms && view->now_wall_ms >= old_ms) return (csr_plan_t){.step = CSR_DELETE};
    csr_plan_t plan = {0};
    bool is_over = is_signed(view) || condition_of(view, "Failed") || condition_of(view, "Denied");
    if (view->csr->spec && !is_over)
        plan = condition_of(view, "Approved") ? sign(arena, view) : approve(arena, view);
    plan.again_ms = old_ms ? old_ms - view->now_wall_ms : 0;
    return plan;
}
