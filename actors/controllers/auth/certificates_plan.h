// certificates_plan - what happens to a CertificateSigningRequest next. Pure.
//
//     a kubelet's own client certificate ──► has its user the right to it? ──► Approved
//     Approved ──► does it suit its signer? ──► signed
//                                         └──► Failed
//     old ──► deleted
//
// Requests for other signers, and those without a decision, are left alone until they
// are old. Rules, texts and times are those of Kubernetes' controllers.
#pragma once
#include "k8s/certificates_v1.pb-c.h"
#include "runtime/base/text.h"
#include "runtime/crypto/pkcs10.h"

// Rights to have a kubelet's certificate without an administrator: subresources of
// certificatesigningrequests, on which the user needs "create".
typedef enum { CSR_OWN_NODE, CSR_ANY_NODE, CSR_RIGHTS } csr_right_t;
extern const char *const csr_right_names[CSR_RIGHTS];

typedef struct {
    const Certificates__CertificateSigningRequest *csr;
    const pkcs10_t *request;   // NULL: it cannot be read
    const char *fault;         // … because of this
    bool is_asked[CSR_RIGHTS]; // the answer is known
    bool may[CSR_RIGHTS];
    int64_t now_wall_ms;
    int64_t ends_wall_ms; // of the certificate; 0: none
} csr_view_t;

typedef enum { CSR_WAIT, CSR_ASK, CSR_APPROVE, CSR_SIGN, CSR_FAIL, CSR_DELETE } csr_step_t;
typedef struct {
    csr_step_t step;
    csr_right_t right;   // CSR_ASK
    const char *message; // of the condition: CSR_APPROVE, CSR_FAIL
    int64_t seconds;     // CSR_SIGN: how long the certificate is valid
    int64_t again_ms;    // until it is old; 0: it is kept
} csr_plan_t;

csr_plan_t csr_plan(arena_t *arena, const csr_view_t *view);
