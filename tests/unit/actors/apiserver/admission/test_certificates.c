// Requests for certificates: a decision stays, and other changes of the status remain possible.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

// Of O=dev, CN=jane.
#define REQUEST                                                                                \
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWk1JR0FBZ0VBTUI0eERUQUxCZ05WQkFvTUJH" \
    "Umxkbk14RFRBTEJnTlZCQU1NQkdwaGJtVXdXVEFUQmdjcQpoa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJVTU9x" \
    "NTZMdnloZE1CdjRaNm1XSmxsaDVaRkdGa3F0VFFpQ0FOCk5vYllTVnlTNjhHeXRlVmhXTkFyM0g5SzZXdjRWT05J" \
    "dDlnOFphTmtHc2w4VXNrWW9BQXdDZ1lJS29aSXpqMEUKQXdJRFNBQXdSUUlnUDRvOVA0N1BteFVSVlM2U0NjRmdn" \
    "U3A1b29JNlp5R0hRaVlsVTM3OWJUZ0NJUUNaV0dSTAp2V0JHd0JzSW9TdGx5QTJkeUNRNmV0dWVIeWxCMnNtU0dF" \
    "TXJYUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo="
#define CSR "certificates.k8s.io/v1", "CertificateSigningRequest", "", "a"

static const char *patch(api_rig_t *rig, const char *sub, const char *json) {
    return rig_patch(rig, CSR, sub, API__PATCH__TYPE__MERGE, json);
}

Test(certificates, a_decision_stays)
{
    api_rig_t *rig = rig_new(5);
    cr_expect_str_eq(
        rig_create(rig, "{kind: CertificateSigningRequest, apiVersion: certificates.k8s.io/v1, "
                        "metadata: {name: a}, spec: {signerName: example.com/s, usages: [client "
                        "auth], request: " REQUEST "}}"),
        "CREATED");
    cr_expect_str_eq(
        patch(rig, "approval",
              "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\","
              "\"message\":\"m\"}]}}"),
        "CONFIGURED");
    cr_expect_str_eq(patch(rig, "status", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"),
                     "CONFIGURED");
    patch(rig, "status",
          "{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\",\"message\":"
          "\"n\"}]}}");
    cr_expect_eq(rig->err, ERR_INVALID, "only `approval` decides");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
