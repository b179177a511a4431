// A service account can limit the Secrets that its pods name.
#include "tests/support/api_rig.h"
#include <criterion/criterion.h>

#define ACCOUNT(name, enforces)                                                       \
    "{apiVersion: v1, kind: ServiceAccount, metadata: {name: " name ", annotations: " \
    "{kubernetes.io/enforce-mountable-secrets: '" enforces "'}}"
#define POD(name, spec)                                                                           \
    "{apiVersion: v1, kind: Pod, metadata: {name: " name "}, spec: {serviceAccountName: a, " spec \
    "}}"
#define PLAIN "containers: [{name: c, image: i}], "

static void expect_answer(const char *answer, bool is_allowed, const char *outcome) {
    const char *wanted = is_allowed ? outcome : "does not reference that secret";
    cr_expect(has_suffix(answer, wanted), "%s", answer);
}

static void try_account(const char *account, bool is_allowed) {
    static const char *const pods[] = {
        POD("a", PLAIN "volumes: [{name: v, secret: {secretName: s}}]"),
        POD("b", PLAIN "imagePullSecrets: [{name: pull}]"),
        POD("c", PLAIN "initContainers: [{name: i, image: i, envFrom: [{secretRef: {name: s}}]}]"),
        POD("d", "containers: [{name: c, image: i, env: [{name: A, valueFrom: "
                 "{secretKeyRef: {name: s, key: k}}}]}]"),
    };
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, account), "CREATED");
    rig_run(rig, 50);
    for (size_t i = 0; i < LENGTH_OF(pods); i++)
        expect_answer(rig_create(rig, pods[i]), is_allowed, "CREATED");
    cr_expect_str_eq(rig_create(rig, POD("e", PLAIN)), "CREATED");
    const char *debugged = POD("e", PLAIN "ephemeralContainers: [{name: e, image: i, "
                                          "envFrom: [{secretRef: {name: s}}]}]");
    expect_answer(rig_update(rig, debugged, "ephemeralcontainers"), is_allowed, "CONFIGURED");
    rig_destroy(&rig);
}

Test(mountable_secrets, a_pod_names_only_those_of_its_account)
{
    try_account(ACCOUNT("a", "false") "}", true);
    try_account(ACCOUNT("a", "true") ", secrets: [{name: s}], imagePullSecrets: [{name: pull}]}",
                true);
    try_account(ACCOUNT("a", "true") ", secrets: [{name: pull}]}", false);
}
