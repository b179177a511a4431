// Requests for certificates: which are approved, signed, refused and deleted.
#include "actors/controllers/auth/certificates_plan.h"
#include "runtime/api/kinds.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define NOW_MS  1767225600000 // 2026-01-01T00:00:00Z
#define HOUR_MS 3600000

typedef struct {
    const char *signer, *usages, *user;
    const char *name, *group; // of the subject
    bool has_host;
    const char *status; // YAML
    const char *rights; // by CSR_OWN_NODE and CSR_ANY_NODE: '+' has it, '-' has it not, '?' unknown
    const char *want;
} certificates_plan_row_t;

static const char *print(arena_t *arena, const csr_plan_t *plan) {
    switch (plan->step) {
    case CSR_WAIT: return "wait";
    case CSR_ASK: return arena_printf(arena, "ask %s", csr_right_names[plan->right]);
    case CSR_APPROVE: return "approve";
    case CSR_SIGN: return arena_printf(arena, "sign %lld", (long long)plan->seconds);
    case CSR_FAIL: return arena_printf(arena, "fail: %s", plan->message);
    case CSR_DELETE: return "delete";
    }
    return "";
}

static const char *step(arena_t *arena, const certificates_plan_row_t *row, int64_t now_ms) {
    const char *yaml =
        arena_printf(arena,
                     "apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\n"
                     "metadata: {name: a, creationTimestamp: '2026-01-01T00:00:00Z'}\n"
                     "spec: {signerName: %s, usages: [%s], username: %s, expirationSeconds: 3600}\n"
                     "status: %s\n",
                     row->signer, row->usages, row->user, row->status);
    const char *const groups[] = {row->group};
    const pkcs10_t request = {.common_name = row->name,
                              .organizations = groups,
                              .organizations_len = 1,
                              .names_hosts = row->has_host};
    csr_view_t view = {.csr = (Certificates__CertificateSigningRequest *)valid_object(arena, yaml),
                       .request = &request,
                       .now_wall_ms = now_ms};
    for (size_t i = 0; i < CSR_RIGHTS; i++) {
        view.is_asked[i] = row->rights[i] != '?';
        view.may[i] = row->rights[i] == '+';
    }
    csr_plan_t plan = csr_plan(arena, &view);
    return print(arena, &plan);
}

#define KUBELET "kubernetes.io/kube-apiserver-client-kubelet"
#define CLIENT  "kubernetes.io/kube-apiserver-client"
#define SERVING "kubernetes.io/kubelet-serving"
#define USAGES  "client auth, digital signature"
#define APPROVED \
    "{conditions: [{type: Approved, status: 'True', lastUpdateTime: '2026-01-01T00:00:00Z'}]}"
#define DENIED \
    "{conditions: [{type: Denied, status: 'True', lastUpdateTime: '2026-01-01T00:00:00Z'}]}"

Test(certificates_plan, rows)
{
    static const certificates_plan_row_t rows[] = {
        {KUBELET, USAGES, "'system:node:n'", "system:node:n", "system:nodes", false, "{}", "??",
         "ask selfnodeclient"},
        {KUBELET, USAGES, "'system:node:n'", "system:node:n", "system:nodes", false, "{}", "+?",
         "approve"},
        {KUBELET, USAGES, "'system:node:n'", "system:node:n", "system:nodes", false, "{}", "-?",
         "ask nodeclient"},
        {KUBELET, USAGES, "'system:node:n'", "system:node:n", "system:nodes", false, "{}", "--",
         "wait"},
        // Another node's certificate takes the right to any.
        {KUBELET, USAGES, "'system:node:m'", "system:node:n", "system:nodes", false, "{}", "+?",
         "ask nodeclient"},
        {KUBELET, USAGES, "'system:node:n'", "system:node:n", "system:masters", false, "{}", "++",
         "wait"},
        {CLIENT, USAGES, "jane", "jane", "dev", false, "{}", "++", "wait"},
        {CLIENT, USAGES, "jane", "jane", "dev", false, APPROVED, "??", "sign 3600"},
        {CLIENT, "server auth", "jane", "jane", "dev", false, APPROVED, "??",
         "fail: invalid usage for client certificate: server auth"},
        {CLIENT, "digital signature", "jane", "jane", "dev", false, APPROVED, "??",
         "fail: missing required usage for client certificate: client auth"},
        {KUBELET, USAGES, "jane", "system:node:n", "dev", false, APPROVED, "??",
         "fail: subject organization is not system:nodes"},
        {KUBELET, USAGES, "jane", "system:node:n", "system:nodes", true, APPROVED, "??",
         "fail: DNS subjectAltNames are not allowed"},
        {KUBELET, "client auth", "jane", "system:node:n", "system:nodes", false, APPROVED, "??",
         "fail: usages did not match [client auth digital signature key encipherment]"},
        {SERVING, "server auth, digital signature, key encipherment", "jane", "system:node:n",
         "system:nodes", true, APPROVED, "??", "sign 3600"},
        {SERVING, "server auth, digital signature", "jane", "system:node:n", "system:nodes", false,
         APPROVED, "??", "fail: DNS or IP subjectAltName is required"},
        {"example.com/other", USAGES, "jane", "jane", "dev", false, APPROVED, "??", "wait"},
        {CLIENT, USAGES, "jane", "jane", "dev", false, DENIED, "??", "wait"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(step(&arena, &rows[i], NOW_MS), rows[i].want, "row %zu", i);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(certificates_plan, old_requests_are_deleted)
{
    certificates_plan_row_t row = {CLIENT, USAGES, "jane", "jane", "dev", false, "{}", "??", ""};
    arena_t arena = {0};
    cr_expect_str_eq(step(&arena, &row, NOW_MS + 23 * HOUR_MS), "wait");
    cr_expect_str_eq(step(&arena, &row, NOW_MS + 24 * HOUR_MS), "delete");
    row.status = DENIED;
    cr_expect_str_eq(step(&arena, &row, NOW_MS + HOUR_MS - 1), "wait");
    cr_expect_str_eq(step(&arena, &row, NOW_MS + HOUR_MS), "delete");
    row.status = APPROVED; // and not signed yet
    cr_expect_str_eq(step(&arena, &row, NOW_MS + HOUR_MS), "sign 3600");
    row.signer = "example.com/other";
    cr_expect_str_eq(step(&arena, &row, NOW_MS + 100 * HOUR_MS), "wait");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
