// certificates - who may approve and sign CertificateSigningRequests, and what none may ask for.
#include "actors/apiserver/admission/plugins.h"
#include "k8s/certificates_v1.pb-c.h"
#include "runtime/crypto/pkcs10.h"

#define GROUP_NAME    "certificates.k8s.io"
#define SIGNER_CLIENT "kubernetes.io/kube-apiserver-client"

typedef Certificates__CertificateSigningRequest admitted_csr_t;

// The right is one to the signer's name, or to all of its domain: "kubernetes.io/*".
static bool may_use(const deciding_t *d, const char *verb, const char *signer) {
    if (!d->world->rights) return true;
    access_t what = {.verb = verb, .group = GROUP_NAME, .plural = "signers", .name = signer};
    if (rights_allow(d->world->rights, &d->r->who, &what)) return true;
    what.name = arena_printf(d->arena, "%.*s/*", (int)strcspn(signer, "/"), signer);
    return rights_allow(d->world->rights, &d->r->who, &what);
}

static bool is_same_status(const admitted_csr_t *a, const admitted_csr_t *b) {
    return a->status && b->status ? msg_equal(&a->status->base, &b->status->base)
                                  : a->status == b->status;
}

static bool check_decider(deciding_t *d) {
    const admitted_csr_t *old = (const admitted_csr_t *)d->old;
    const char *signer = old->spec ? or_empty(old->spec->signername) : "";
    bool approves = streq(d->r->sub, "approval");
    if (!approves && is_same_status(old, (const admitted_csr_t *)d->obj)) return true;
    if (may_use(d, approves ? "approve" : "sign", signer)) return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "user not permitted to %s requests with signerName \"%s\"",
                                         approves ? "approve" : "sign", signer));
}

// A certificate of this group could never be taken back.
static bool check_request(deciding_t *d) {
    const Certificates__CertificateSigningRequestSpec *spec =
        ((const admitted_csr_t *)d->obj)->spec;
    if (!spec || !streq(or_empty(spec->signername), SIGNER_CLIENT)) return true;
    pkcs10_t request;
    why_t why;
    if (pkcs10_parse(d->arena, spec->request.data, spec->request.len, &request, &why))
        return plugin_forbid(d, arena_printf(d->arena, "failed to parse CSR: %s", why.text));
    for (size_t i = 0; i < request.organizations_len; i++)
        if (streq(request.organizations[i], GROUP_MASTERS))
            return plugin_forbid(d, "use of " SIGNER_CLIENT
                                    " signer with system:masters group is not allowed");
    return true;
}

bool certificates_validate(deciding_t *d) {
    if (d->r->stored != &certificatesigningrequest_kind) return true;
    return d->change == CHANGE_CREATE   ? check_request(d)
           : d->change == CHANGE_STATUS ? check_decider(d)
                                        : true;
}
