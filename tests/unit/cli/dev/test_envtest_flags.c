// envtest_flags: a command line of kube-apiserver goes in, options or a refusal come out.
#include "cli/dev/envtest_flags.h"
#include "support/leaks.h"

#define ETCD "--etcd-servers=http://localhost:2379"

Test(envtest_flags, become_options)
{
    const char *const argv[] = {ETCD,
                                "",
                                "--secure-port",
                                "7443",
                                "--allow-privileged",
                                "--service-account-issuer=a\"\nb",
                                "--disable-admission-plugins=ServiceAccount,LimitRanger",
                                "--disable-admission-plugins=PodSecurity",
                                "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
                                "--runtime-config=batch/v1=true,resource.k8s.io/v1beta2=true",
                                "--token-auth-file=/t"};
    arena_t arena = {0};
    envtest_apiserver_flags_t f;
    why_t why = {0};
    cr_assert_eq(envtest_apiserver_flags(&arena, LENGTH_OF(argv), argv, &f, &why), ERR_OK, "%s",
                 why.text);
    cr_expect_str_eq(f.etcd.host, "127.0.0.1");
    cr_expect_eq(f.etcd.port, 2379);
    cr_expect_eq(f.cluster.port, 7443);
    cr_expect_str_eq(f.cluster.apiserver_lines,
                     "serviceAccountIssuer: \"a\\\"\\nb\"\ndisabledAdmissionPlugins: "
                     "[\"ServiceAccount\",\"LimitRanger\",\"PodSecurity\"]\n"
                     "enabledAdmissionPlugins: [OwnerReferencesPermissionEnforcement]\n");
    cr_expect_str_eq(
        f.warnings,
        "warning: --runtime-config: resource.k8s.io/v1beta2 adds no version to Troupe's API\n");
    cr_expect_str_eq(f.cluster.gateway_lines, "tokenFile: \"/t\"\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(envtest_flags, without_an_effect_are_refused_with_a_reason)
{
    static const char *const rows[][2] = {
        {"--authorization-mode=AlwaysAllow", "always uses RBAC"},
        {"--allow-privileged=false", "Pod Security"},
        {"--feature-gates=WatchList=true,Other=true", "Other=true: Troupe has no feature gates"},
        {"--enable-admission-plugins=AlwaysPullImages", "no such plugin"},
        {"--runtime-config=batch/v1=false", "batch/v1: Troupe cannot turn off a version"},
        {"--max-requests-inflight=1", "--max-requests-inflight: Troupe has no such setting"},
        {"--insecure-port=8080", "only HTTPS"},
        {"--secure-port=x", "1 to 65535"},
        {"--secure-port", "needs a value"},
        {"--bind-address=here", "not an IP address"},
        {"--tls-cert-file=a", "go together"},
        {ETCD, "only one value"},
        {"word", "not a flag"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        envtest_apiserver_flags_t f;
        why_t why = {0};
        const char *const argv[] = {ETCD, rows[i][0]};
        cr_expect_eq(envtest_apiserver_flags(&arena, 2, argv, &f, &why), ERR_USAGE, "row %zu", i);
        cr_expect(strstr(why.text, rows[i][1]), "row %zu: %s", i, why.text);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
